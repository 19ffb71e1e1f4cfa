//! Decides whether a source that does not render stops the command, or is only left out.

use cpcap_base::coverage::UNRENDERED;
use cpcap_base::source::FileId;
use cpcap_host::{CliError, CliResult};

use super::NamedLoader;
use super::needs::{Need, Needs};
use crate::landscapes::workspace::parts::{LandscapePart, PartFailure};

impl NamedLoader<'_> {
    /// Fails if a renderer rejects a named input. A source that is unavailable, or only context, is left out.
    pub(super) fn report_failures(
        &mut self,
        part: &mut LandscapePart,
        needs: &Needs,
        is_used: bool,
        needs_all: bool,
    ) -> CliResult<()> {
        let sources = self.files.sources;
        for mut failure in part.failures.drain(..) {
            let is_input = |file: &FileId| {
                self.find_real_path(sources.get(*file).path())
                    .is_some_and(|path| failure.inputs.contains(&path))
            };
            let inputs: Vec<FileId> = needs.by_file.keys().copied().filter(is_input).collect();
            let unchecked = inputs.iter().filter(|file| needs.by_file[*file] != Need::Profile);
            let names: Vec<&str> = unchecked.map(|file| sources.get(*file).name()).collect();
            let is_unusable = failure.error.causes.is_none()
                && self.workspace.loader.options.is_unusable(&failure.error.error);
            failure.is_rejection &= !is_unusable;
            let is_to_blame = failure.is_rejection && !self.is_other_mistake(&failure, &inputs);
            if needs_all || !names.is_empty() && (is_to_blame || self.files.must_render) {
                if !failure.is_rejection && !names.is_empty() {
                    failure.error.source =
                        format!("{} in {}", names.join(", "), failure.error.source);
                }
                return Err(CliError::operation(failure.error));
            }
            let messages =
                if is_unusable { &mut self.missing_renderers } else { &mut self.unrendered };
            if !names.is_empty() {
                let error = failure.error.error;
                messages.insert(format!("skipped the objects of {}: {error}", names.join(", ")));
            } else if is_used || !inputs.is_empty() {
                messages
                    .insert(format!("skipped a source that may have a profile: {}", failure.error));
            }
        }
        Ok(())
    }

    /// Whether the renderer fails because of mistakes in other files than the `named` ones. A
    /// template can fail because of any of its values.
    fn is_other_mistake(&self, failure: &PartFailure, named: &[FileId]) -> bool {
        let Some(causes) = &failure.error.causes else { return false };
        causes.findings.iter().all(|finding| {
            let path = self.find_real_path(causes.sources.get(finding.place.file).path());
            let is_named =
                |file: &FileId| self.find_real_path(self.files.sources.get(*file).path()) == path;
            finding.rule != UNRENDERED.name && !named.iter().any(is_named)
        })
    }
}
