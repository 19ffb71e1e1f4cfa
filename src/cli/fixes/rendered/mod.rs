//! Moves the fixes of rendered manifests to their source files.
//!
//! Each edit is verified by rendering again, and is kept only if every other field that it changes
//! gets the value that its own fix intends. So one manifest that cannot be fixed does not block the
//! others, and a shared value changes only if all of its users need that.

mod origins;
mod proposals;
mod versions;

use std::collections::btree_map::Entry;
use std::collections::{HashMap, HashSet};

use cpcap_analysis::source_map::SourceFix;
use cpcap_base::source::FileId;
use cpcap_edit::{FileTexts, KeptComments, Transfer, first_difference};
use cpcap_host::CliResult;
use cpcap_input::landscapes::{RenderedLandscape, name_manifest};

use super::unfixed::{SideEffect, UnfixedField};
use super::users::{AllowedChanges, FixUsers};
use crate::cli::edits::verifier::EditedLandscape;

/// A rendered manifest with fixes.
pub(super) struct FixTarget<'a> {
    pub file: FileId,
    /// Its key in a [`RenderedLandscape`], once [`transfer_fixes`] has rendered that.
    pub key: String,
    pub inputs: Vec<FileId>,
    pub intended: &'a str,
    /// Whether it gets running versions, each of which is useful without its other fixes.
    pub has_versions: bool,
    /// What its other fixes may change. `None` if no renderer makes it, so that it is its own origin.
    pub source_fixes: Option<Vec<&'a SourceFix>>,
}

/// The result of [`transfer_fixes`].
pub(super) struct TransferredFixes {
    /// The edited files on disk.
    pub texts: FileTexts,
    /// What the manifests are rendered as afterwards.
    pub rendered: FileTexts,
    pub failures: Vec<UnfixedField>,
}

/// Edits the source files of `targets`, starting from the edits so far in `texts`.
pub(super) fn transfer_fixes(
    users: &FixUsers<'_>,
    mut targets: Vec<FixTarget<'_>>,
    texts: FileTexts,
) -> CliResult<TransferredFixes> {
    let sources = users.sources;
    let landscape = users.find_owner(targets[0].file);
    let current = users.verifier.render(landscape, &texts)?;
    for target in &mut targets {
        target.key = current.find_key(sources.get(target.file));
    }
    let mut counts = HashMap::new();
    for file in sources.iter().filter_map(|(_, source)| source.rendered_from()).flatten() {
        *counts.entry(sources.get(*file).path()).or_default() += 1;
    }
    let intended = targets.iter().map(|target| (target.key.clone(), target.intended)).collect();
    let mut editor = SourceEditor { users, landscape, intended, counts, texts, current };
    let drifted: Vec<_> = targets.iter().filter(|target| target.has_versions).collect();
    let mut failures = versions::write_versions(&mut editor, &drifted);
    // The other fixes of a manifest may rely on the version that could not be written.
    let open: Vec<_> =
        targets.iter().filter(|target| !failures.contains_key(&target.file)).collect();
    editor.edit_origins(&open, &mut failures);
    for target in open {
        if let Entry::Vacant(entry) = failures.entry(target.file)
            && let Err(failure) = editor.transfer_manifest(target)
        {
            entry.insert(vec![*failure]);
        }
    }
    Ok(TransferredFixes {
        rendered: targets
            .iter()
            .map(|target| (target.file, editor.current.text(&target.key).to_owned()))
            .collect(),
        texts: editor.texts,
        failures: failures.into_values().flatten().collect(),
    })
}

struct SourceEditor<'a> {
    users: &'a FixUsers<'a>,
    landscape: Option<&'a str>,
    /// The fixed manifests by key.
    intended: HashMap<String, &'a str>,
    /// How many manifests are rendered from each file.
    counts: HashMap<&'a str, usize>,
    /// The edits that were kept.
    texts: FileTexts,
    /// The result of `texts`.
    current: RenderedLandscape,
}

impl SourceEditor<'_> {
    fn render(&self, texts: &FileTexts) -> Option<RenderedLandscape> {
        let mut landscape = self.users.verifier.render(self.landscape, texts).ok()?;
        landscape.restore_keys(&self.current);
        Some(landscape)
    }

    fn transfer<'t>(&'t self, target: &'t FixTarget<'_>) -> Transfer<'t> {
        Transfer {
            kept_comments: KeptComments::Unrelated,
            sources: self.users.sources,
            inputs: &target.inputs,
            intended: target.intended,
            manifest: self.users.sources.get(target.file),
            models: &[],
        }
    }

    /// Checks that `texts`, which render as `after`, change only what is `allowed`.
    fn verify(
        &self,
        texts: &FileTexts,
        after: &RenderedLandscape,
        allowed: &AllowedChanges<'_>,
    ) -> Result<(), SideEffect> {
        self.users.compare(
            EditedLandscape { name: self.landscape, before: &self.current, after, texts },
            allowed,
        )?;
        let mut edited: Vec<FileId> = texts.keys().copied().collect();
        edited.retain(|file| self.texts.get(file) != texts.get(file));
        self.users.check_users(texts, &edited, &|name| (name != self.landscape).then(HashSet::new))
    }

    /// A file that fewer manifests use is more specific, and so more likely to take precedence.
    fn count_users(&self, file: FileId) -> usize {
        self.counts.get(self.users.sources.get(file).path()).copied().unwrap_or_default()
    }

    /// Makes all remaining changes of a manifest, or none. A source that only it uses is preferred.
    fn transfer_manifest(&mut self, target: &FixTarget<'_>) -> Result<(), Box<UnfixedField>> {
        let (texts, after) = match self.find_edits(target, None) {
            Err(failure) if failure.side_effect.is_some() && self.intended.len() > 1 => {
                self.find_edits(target, Some(&self.intended))?
            }
            result => result?,
        };
        self.texts = texts;
        if let Some(after) = after {
            self.current = after;
        }
        Ok(())
    }

    /// Returns the edited files, and their rendering if they changed. The other manifests may only
    /// change as `intended` has them.
    fn find_edits(
        &self,
        target: &FixTarget<'_>,
        intended: Option<&HashMap<String, &str>>,
    ) -> Result<(FileTexts, Option<RenderedLandscape>), Box<UnfixedField>> {
        let allowed = AllowedChanges { intended, exempt: HashSet::from([target.key.as_str()]) };
        let mut texts = self.texts.clone();
        let mut last = None;
        let mut side_effect = None;
        let read = |landscape: &RenderedLandscape, texts: &FileTexts| {
            let rendered = landscape.text(&target.key);
            self.users.verifier.normalize(self.landscape, texts, rendered, target.intended)
        };
        let mut render = |trial: &FileTexts| {
            if !self.is_at_origins(target, trial) {
                return None;
            }
            let after = self.render(trial)?;
            let text = Some(read(&after, trial)).filter(|text| !text.is_empty())?;
            if let Err(effect) = self.verify(trial, &after, &allowed) {
                side_effect.get_or_insert(effect);
                return None;
            }
            last = Some(after);
            Some(text)
        };
        let rendered = read(&self.current, &self.texts);
        if rendered.is_empty() {
            let field =
                first_difference(self.users.sources.get(target.file).text(), target.intended);
            let failure = self.describe_failure(target, field.unwrap_or_default(), None);
            // A here-document has no job that another could include.
            let origins = self.users.sources.get(target.file).rendered_from().unwrap_or_default();
            let side_effect = (!origins.is_empty()).then_some(SideEffect::Base);
            return Err(Box::new(UnfixedField { side_effect, ..failure }));
        }
        match self.transfer(target).run(&mut texts, rendered, &mut render) {
            Ok(()) => Ok((texts, last)),
            Err(mut changes) => {
                let change = changes.swap_remove(0);
                let failure = self.describe_failure(target, change.path, change.origin);
                Err(Box::new(UnfixedField { side_effect, ..failure }))
            }
        }
    }

    /// Without an `origin`, names the most specific source file.
    fn describe_failure(
        &self,
        target: &FixTarget<'_>,
        field: String,
        origin: Option<(FileId, usize)>,
    ) -> UnfixedField {
        let sources = self.users.sources;
        let source = sources.get(target.file);
        let specific = target.inputs.iter().copied().min_by_key(|file| self.count_users(*file));
        let location = match (origin, specific) {
            (Some((file, line)), _) => format!("{}:{line}", sources.get(file).name()),
            (None, Some(file)) if sources.get(file).path() == source.path() => {
                format!("{} or the variable that it uses", source.name())
            }
            (None, Some(file)) => sources.get(file).name().to_owned(),
            (None, None) => "its source".to_owned(),
        };
        UnfixedField {
            manifest: name_manifest(source),
            field,
            location,
            side_effect: None,
            is_running_version: false,
        }
    }
}
