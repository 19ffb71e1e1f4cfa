//! Makes a fix in the text that its finding shows, and keeps it from changing any other.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::source_map::{SourceFix, compare_sources};
use cpcap_base::finding::Edit;
use cpcap_base::line_diff::follow_line;
use cpcap_base::source::{FileId, Place, Source, Span};
use cpcap_edit::{FileTexts, SourceEdit, first_difference};

use super::proposals::Proposal;
use super::{FixTarget, SourceEditor};
use crate::cli::fixes::unfixed::UnfixedField;

impl SourceEditor<'_> {
    /// Replaces the keys and values that the findings of `targets` show.
    pub(super) fn edit_origins(
        &mut self,
        targets: &[&FixTarget<'_>],
        failures: &mut BTreeMap<FileId, Vec<UnfixedField>>,
    ) {
        let sources = self.users.sources;
        let mut proposals = self.propose_origins(targets);
        proposals.retain(|proposal| !proposal.edits.is_empty());
        let unfixed =
            Vec::from_iter(targets.iter().map(|target| self.current.text(&target.key).to_owned()));
        let mut harmful = self.try_proposals(&proposals, &|index, before, after| {
            before.text(&targets[index].key) != after.text(&targets[index].key)
        });
        for index in proposals.into_iter().flat_map(|proposal| proposal.goals) {
            let target = targets[index];
            if self.current.text(&target.key) == unfixed[index] {
                let field = first_difference(&unfixed[index], target.intended).unwrap_or_default();
                let place = list_edits(target).next().map(|fix| fix.place);
                let origin = place.map(|Place { file, span }| {
                    (file, sources.get(file).line_index(span.start) + 1)
                });
                let failure = self.describe_failure(target, field, origin);
                let side_effect = harmful.remove(&index);
                failures.insert(target.file, vec![UnfixedField { side_effect, ..failure }]);
            }
        }
    }

    /// Skips an edit whose line has changed, as when another landscape shares it.
    fn propose_origins(&self, targets: &[&FixTarget<'_>]) -> Vec<Proposal> {
        let sources = self.users.sources;
        let mut edited = BTreeMap::new();
        for (file, text) in &self.texts {
            let current = Source::new("", text);
            edited.insert(*file, (compare_sources(sources.get(*file), &current), current));
        }
        let relocate = |fix: &SourceFix| -> Option<SourceEdit> {
            let Place { file, mut span } = fix.place;
            if let Some((hunks, current)) = edited.get(&file) {
                let line = sources.get(file).line_index(span.start);
                let column = span.start - sources.get(file).line_span(line).start;
                let start = current.line_span(follow_line(hunks, line)?).start + column;
                span = Span { start, end: start + (span.end - span.start) };
            }
            Some((file, Edit::new(span, fix.text.as_ref()?)))
        };
        let edits = targets.iter().map(|target| list_edits(target).filter_map(relocate).collect());
        edits.enumerate().map(|(index, edits)| Proposal { edits, goals: vec![index] }).collect()
    }

    /// Whether `trial` changes only the maps and lists that the findings of a target show.
    pub(super) fn is_at_origins(&self, target: &FixTarget<'_>, trial: &FileTexts) -> bool {
        let Some(fixes) = &target.source_fixes else { return true };
        let mut edited = trial.iter().filter(|(file, text)| self.texts.get(file) != Some(text));
        edited.all(|(file, text)| {
            let source = self.users.sources.get(*file);
            let earlier = self.texts.get(file).map_or(source.text(), String::as_str);
            let mut allowed = list_changed_lines(source, earlier);
            for place in fixes.iter().map(|fix| fix.place).filter(|place| place.file == *file) {
                allowed.extend(
                    source.line_index(place.span.start)..=source.line_index(place.span.end) + 1,
                );
            }
            list_changed_lines(source, text).is_subset(&allowed)
        })
    }
}

fn list_edits<'t>(target: &'t FixTarget<'_>) -> impl Iterator<Item = &'t SourceFix> {
    target.source_fixes.iter().flatten().copied().filter(|fix| fix.text.is_some())
}

/// Lists the lines of a source that are replaced, or above which something is inserted.
fn list_changed_lines(source: &Source, edited: &str) -> BTreeSet<usize> {
    let hunks = compare_sources(source, &Source::new("", edited)).into_iter();
    hunks.flat_map(|hunk| hunk.old.start..hunk.old.end.max(hunk.old.start + 1)).collect()
}
