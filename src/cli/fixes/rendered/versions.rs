//! Writes running versions to the source files of rendered manifests.
//!
//! A version is replaced at its origin, or overridden in a more specific file if other objects share
//! that. The edits for all Shoots are tried together, and are only split if they do harm.

use std::collections::{BTreeMap, HashMap};

use super::{FixTarget, SourceEditor};
use crate::base::sort::StableSort as _;
use crate::base::source::FileId;
use crate::cli::fixes::unfixed::{SideEffect, UnfixedField};
use crate::cli::fixes::users::AllowedChanges;
use crate::edit::{
    FileTexts, SourceEdit, ValueOrigin, apply_source_edits, changed_paths, replaced_paths,
};
use crate::input::landscapes::RenderedLandscape;

/// The number of origins or overrides that are tried for one version.
const MAX_ATTEMPTS: usize = 16;

/// A string to replace in a rendered manifest.
struct Version<'a> {
    target: &'a FixTarget<'a>,
    path: String,
}

impl Version<'_> {
    fn is_written(&self, landscape: &RenderedLandscape) -> bool {
        let rendered = landscape.text(&self.target.key);
        !rendered.is_empty() && !changed_paths(rendered, self.target.intended).contains(&self.path)
    }
}

/// An edit, and the positions of the versions that it is meant to write.
struct Proposal {
    edit: SourceEdit,
    versions: Vec<usize>,
}

fn propose(proposals: &mut Vec<Proposal>, edit: SourceEdit, version: usize) {
    match proposals.iter_mut().find(|proposal| proposal.edit == edit) {
        Some(proposal) => proposal.versions.push(version),
        None => proposals.push(Proposal { edit, versions: vec![version] }),
    }
}

/// The progress of one set of proposals.
struct Batch {
    /// The texts that the edits refer to.
    start: FileTexts,
    kept: Vec<SourceEdit>,
    /// The versions whose edit works, but does harm.
    harmful: BTreeMap<usize, SideEffect>,
}

/// Writes the versions of `targets`, and returns those that remain by manifest.
pub(super) fn write_versions(
    editor: &mut SourceEditor<'_, '_>,
    targets: &[&FixTarget<'_>],
) -> BTreeMap<FileId, Vec<UnfixedField>> {
    let mut versions = Vec::new();
    for &target in targets {
        let paths = replaced_paths(editor.current.text(&target.key), target.intended);
        versions.extend(paths.into_iter().map(|path| Version { target, path }));
    }
    // An override can leave a shared origin to a Shoot that could not edit it before.
    loop {
        let mut shared = VersionPass { editor, versions: &versions }.run();
        let count = versions.len();
        versions.retain(|version| !version.is_written(&editor.current));
        if versions.len() < count {
            continue;
        }
        let mut failures: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (index, Version { target, path }) in versions.into_iter().enumerate() {
            let (origin, side_effect) = shared.remove(&index).unzip();
            failures.entry(target.file).or_default().push(UnfixedField {
                side_effect,
                is_running_version: true,
                ..editor.describe_failure(target, path, origin)
            });
        }
        return failures;
    }
}

/// A file and a line in it.
type SourceLine = (FileId, usize);

struct VersionPass<'p, 'a, 'io> {
    editor: &'p mut SourceEditor<'a, 'io>,
    versions: &'p [Version<'p>],
}

impl VersionPass<'_, '_, '_> {
    /// Tries the origins of each version, most likely first. Returns those that are shared.
    fn run(&mut self) -> HashMap<usize, (SourceLine, SideEffect)> {
        let mut shared = HashMap::new();
        let mut pending: Vec<usize> = (0..self.versions.len()).collect();
        for rank in 0..MAX_ATTEMPTS {
            let (proposals, _) = self.propose_replacements(&pending, rank);
            self.write_overrides(self.list_outvoted(&proposals), rank);
            let (proposals, lines) = self.propose_replacements(&pending, rank);
            let harmful = self.try_proposals(&proposals);
            pending.retain(|index| lines.contains_key(index) && !harmful.contains_key(index));
            self.write_overrides(harmful.keys().copied().collect(), rank);
            for (index, effect) in harmful {
                shared.insert(index, (lines[&index], effect));
            }
        }
        shared
    }

    /// Returns a possible origin of a version, unless that is written already.
    fn find_origin(&self, index: usize, rank: usize) -> Option<ValueOrigin> {
        let editor = &*self.editor;
        let Version { target, path } = &self.versions[index];
        let rendered = editor.current.text(&target.key);
        let mut origins = editor.transfer(target).find_value_origins(&editor.texts, rendered, path);
        origins.stable_sort_by_key(|origin| editor.count_users(origin.replacement.file));
        let mut origin = origins.into_iter().nth(rank)?;
        origin.overrides.stable_sort_by_key(|edit| editor.count_users(edit.file));
        origin.overrides.truncate(MAX_ATTEMPTS);
        Some(origin)
    }

    fn propose_replacements(
        &self,
        pending: &[usize],
        rank: usize,
    ) -> (Vec<Proposal>, HashMap<usize, SourceLine>) {
        let mut proposals = Vec::new();
        let mut lines = HashMap::new();
        for &index in pending {
            if let Some(origin) = self.find_origin(index, rank) {
                lines.insert(index, (origin.replacement.file, origin.line));
                propose(&mut proposals, origin.replacement, index);
            }
        }
        (proposals, lines)
    }

    /// Where Shoots need different values in one place, the most common value gets that place. Lists
    /// the other versions.
    fn list_outvoted(&self, proposals: &[Proposal]) -> Vec<usize> {
        let manifest = |index: &usize| self.versions[*index].target.file;
        let mut outvoted = Vec::new();
        for proposal in proposals {
            let winner = proposals
                .iter()
                .filter(|other| other.edit.has_same_place(&proposal.edit))
                .max_by_key(|other| other.versions.len());
            if let Some(winner) = winner.filter(|winner| winner.edit != proposal.edit) {
                // The pools of one Shoot more likely have separate origins with equal values.
                outvoted.extend(proposal.versions.iter().filter(|index| {
                    winner.versions.iter().any(|other| manifest(other) != manifest(index))
                }));
            }
        }
        outvoted.sort_unstable();
        outvoted
    }

    fn write_overrides(&mut self, versions: Vec<usize>, rank: usize) {
        let mut attempts: Vec<(usize, usize)> =
            versions.into_iter().map(|index| (index, 0)).collect();
        while !attempts.is_empty() {
            let mut proposals: Vec<Proposal> = Vec::new();
            attempts.retain_mut(|(index, attempt)| {
                let origin = self.find_origin(*index, rank);
                let Some(edit) =
                    origin.and_then(|origin| origin.overrides.into_iter().nth(*attempt))
                else {
                    return false;
                };
                // Two insertions into one file could add the same key, so the second one waits.
                if proposals.iter().all(|other| other.edit.file != edit.file || other.edit == edit)
                {
                    propose(&mut proposals, edit, *index);
                    *attempt += 1;
                }
                true
            });
            self.try_proposals(&proposals);
        }
    }

    /// Keeps the proposals that write a version and do no harm. Returns [`Batch::harmful`].
    fn try_proposals(&mut self, proposals: &[Proposal]) -> BTreeMap<usize, SideEffect> {
        let mut batch =
            Batch { start: self.editor.texts.clone(), kept: Vec::new(), harmful: BTreeMap::new() };
        self.try_together(&Vec::from_iter(proposals), &mut batch);
        batch.harmful
    }

    fn try_together(&mut self, proposals: &[&Proposal], batch: &mut Batch) {
        if proposals.is_empty() {
            return;
        }
        let editor = &*self.editor;
        let mut edits = batch.kept.clone();
        edits.extend(proposals.iter().map(|proposal| proposal.edit.clone()));
        let texts = apply_source_edits(editor.users.sources, &batch.start, &edits);
        let Some((after, texts)) = texts.and_then(|texts| Some((editor.render(&texts)?, texts)))
        else {
            return self.try_halves(proposals, batch);
        };
        let is_newly_written = |index: &usize| {
            let version = &self.versions[*index];
            version.is_written(&after) && !version.is_written(&editor.current)
        };
        let allowed =
            AllowedChanges { intended: Some(&editor.intended), ..AllowedChanges::default() };
        if let Err(effect) = editor.verify(&texts, &after, &allowed) {
            if let [proposal] = proposals {
                let written = proposal.versions.iter().copied().filter(is_newly_written);
                batch.harmful.extend(written.map(|index| (index, effect.clone())));
            }
            return self.try_halves(proposals, batch);
        }
        let mut effective = proposals.to_vec();
        effective.retain(|proposal| proposal.versions.iter().any(is_newly_written));
        if effective.len() < proposals.len() {
            return self.try_together(&effective, batch);
        }
        self.editor.texts = texts;
        self.editor.current = after;
        batch.kept = edits;
    }

    fn try_halves(&mut self, proposals: &[&Proposal], batch: &mut Batch) {
        if proposals.len() > 1 {
            let (first, second) = proposals.split_at(proposals.len() / 2);
            self.try_together(first, batch);
            self.try_together(second, batch);
        }
    }
}
