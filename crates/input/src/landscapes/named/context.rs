//! Lets the paths of `--with` choose the landscape that supplies a profile.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages::suggestion::suggest_landscapes;
use cpcap_base::source::FileId;
use cpcap_host::CliResult;

use super::needs::{Need, Needs};
use super::{NamedLoader, NamedPart, Outline};
use crate::landscapes::files::content::object_identities;
use crate::landscapes::loading::job_filter::WantedObject;

impl NamedLoader<'_> {
    /// A profile that is rendered from the context takes the place of the one that a manifest gets
    /// from its own landscape. Context that several landscapes render differently selects none.
    pub(super) fn select_by_context(
        &mut self,
        parts: &mut Vec<NamedPart>,
        landscapes: &[Outline<'_>],
        needs: &Needs,
    ) -> CliResult<()> {
        let unresolved = needs.list_unresolved(self.files);
        let is_in_repository = |input: &InputFile| {
            let path = self.find_real_path(self.files.sources.get(input.file).path());
            path.is_some_and(|path| self.tree.contains(&path))
        };
        // The only landscape also supplies the profiles of the manifests that it does not list.
        if let ([only], []) = (landscapes, &parts[..])
            && unresolved.iter().any(is_in_repository)
        {
            parts.extend(self.load_landscape(only.config, needs, &unresolved)?);
            return Ok(());
        }
        let mut context = self.files.context.iter();
        if unresolved.is_empty() || context.all(|input| self.selects_no_landscape(input.file)) {
            return Ok(());
        }
        if !parts.iter().any(|part| part.uses_context) {
            let mut candidates = Vec::new();
            let users = self.list_context_users(landscapes);
            for landscape in &users {
                let part = self.load_landscape(landscape.config, needs, &unresolved)?;
                candidates
                    .extend(part.filter(|part| self.renders_from_context(part, &needs.missing)));
                if candidates.len() > 1 {
                    let names: Vec<&str> = users.iter().map(|user| &*user.config.name).collect();
                    self.unrendered.insert(format!(
                        "the profile in --with was not rendered, because several landscapes use it; {}",
                        suggest_landscapes(&names)
                    ));
                    return Ok(());
                }
            }
            parts.append(&mut candidates);
        }
        if parts.iter().any(|part| self.renders_from_context(part, &needs.missing)) {
            parts.retain(|part| part.is_rendered || part.uses_context);
        }
        Ok(())
    }

    /// Whether `lint` has found a file by a search of the whole repository, as a git hook may ask for.
    /// Without a path, it would not select a landscape for an unlisted manifest either.
    pub(super) fn selects_no_landscape(&self, file: FileId) -> bool {
        let directory = self.tree.root.join(&self.workspace.config_directory);
        let root = self.files.sources.get(file).search_root();
        self.files.are_validated && root.is_some_and(|root| directory.starts_with(root))
    }

    /// Lists the landscapes that may render a file of the context.
    fn list_context_users<'o, 'c>(
        &mut self,
        landscapes: &'o [Outline<'c>],
    ) -> Vec<&'o Outline<'c>> {
        let mut users = Vec::new();
        for landscape in landscapes {
            let mut files = self.files.context.iter().map(|input| input.file);
            if files.any(|file| self.may_meet(Need::Renderer, file, landscape.files.as_ref())) {
                users.push(landscape);
            }
        }
        users
    }

    /// Whether a file of the context is an input of one of the `wanted` profiles.
    fn renders_from_context(&self, part: &NamedPart, wanted: &BTreeSet<WantedObject>) -> bool {
        let sources = &*self.workspace.loader.sources;
        let context: HashSet<&str> =
            self.files.context.iter().map(|input| sources.get(input.file).path()).collect();
        part.manifests.new.iter().any(|input| {
            let manifest = sources.get(input.file);
            let mut origins = manifest.rendered_from().unwrap_or_default().iter();
            origins.any(|file| context.contains(sources.get(*file).path()))
                && object_identities(manifest.text())
                    .into_iter()
                    .any(|(kind, _, name)| wanted.contains(&(kind, name)))
        })
    }
}
