//! Writes running versions to the source files of rendered manifests.
//!
//! A version is replaced at its origin, or overridden in a more specific file if other objects share
//! that.

use std::collections::{BTreeMap, HashMap};

use cpcap_base::sort::StableSort as _;
use cpcap_base::source::FileId;
use cpcap_edit::{SourceEdit, ValueOrigin, changed_paths, replaced_paths};
use cpcap_input::landscapes::RenderedLandscape;

use super::proposals::Proposal;
use super::{FixTarget, SourceEditor};
use crate::cli::fixes::unfixed::{SideEffect, UnfixedField};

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

fn propose(proposals: &mut Vec<Proposal>, edit: SourceEdit, version: usize) {
    match proposals.iter_mut().find(|proposal| proposal.edits[0] == edit) {
        Some(proposal) => proposal.goals.push(version),
        None => proposals.push(Proposal { edits: vec![edit], goals: vec![version] }),
    }
}

/// Writes the versions of `targets`, and returns those that remain by manifest.
pub(super) fn write_versions(
    editor: &mut SourceEditor<'_>,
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

struct VersionPass<'p, 'a> {
    editor: &'p mut SourceEditor<'a>,
    versions: &'p [Version<'p>],
}

impl VersionPass<'_, '_> {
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
        origins.stable_sort_by_key(|origin| editor.count_users(origin.replacement.0));
        let mut origin = origins.into_iter().nth(rank)?;
        origin.overrides.stable_sort_by_key(|(file, _)| editor.count_users(*file));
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
                lines.insert(index, (origin.replacement.0, origin.line));
                propose(&mut proposals, origin.replacement, index);
            }
        }
        (proposals, lines)
    }

    /// Where Shoots need different values in one place, the most common value gets that place. Lists
    /// the other versions.
    fn list_outvoted(&self, proposals: &[Proposal]) -> Vec<usize> {
        let manifest = |index: &usize| self.versions[*index].target.file;
        let locate = |proposal: &Proposal| (proposal.edits[0].0, proposal.edits[0].1.span);
        let mut outvoted = Vec::new();
        for proposal in proposals {
            let winner = proposals
                .iter()
                .filter(|other| locate(other) == locate(proposal))
                .max_by_key(|other| other.goals.len());
            if let Some(winner) = winner.filter(|winner| winner.edits != proposal.edits) {
                // The pools of one Shoot more likely have separate origins with equal values.
                outvoted.extend(proposal.goals.iter().filter(|index| {
                    winner.goals.iter().any(|other| manifest(other) != manifest(index))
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
                if proposals
                    .iter()
                    .all(|other| other.edits[0].0 != edit.0 || other.edits[0] == edit)
                {
                    propose(&mut proposals, edit, *index);
                    *attempt += 1;
                }
                true
            });
            self.try_proposals(&proposals);
        }
    }

    fn try_proposals(&mut self, proposals: &[Proposal]) -> BTreeMap<usize, SideEffect> {
        self.editor.try_proposals(proposals, &|index, before, after| {
            self.versions[index].is_written(after) && !self.versions[index].is_written(before)
        })
    }
}
