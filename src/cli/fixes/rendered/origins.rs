//! Makes a fix in the text that its finding shows, and keeps it from changing any other.

use std::collections::{BTreeMap, BTreeSet};

use similar::ChangeTag;

use super::{FixTarget, SourceEditor};
use crate::analysis::source_map::SourceFix;
use crate::base::finding::Edit;
use crate::base::line_diff::diff_lines;
use crate::base::source::{FileId, Source, Span};
use crate::cli::fixes::unfixed::{SideEffect, UnfixedField};
use crate::cli::fixes::users::AllowedChanges;
use crate::edit::patch::apply_edits;
use crate::edit::{FileTexts, first_difference};

impl SourceEditor<'_, '_> {
    /// Replaces the keys and values that the findings of `targets` show. They are tried together,
    /// and split if that does harm.
    pub(super) fn edit_origins(
        &mut self,
        targets: &[&FixTarget<'_>],
        failures: &mut BTreeMap<FileId, Vec<UnfixedField>>,
    ) {
        let Some(texts) = self.replace_texts(targets).filter(|texts| *texts != self.texts) else {
            return;
        };
        let allowed =
            AllowedChanges { intended: Some(&self.intended), ..AllowedChanges::default() };
        let after = self.render(&texts);
        let result = after.map(|after| self.verify(&texts, &after, &allowed).map(|()| after));
        match (result, targets) {
            (Some(Ok(after)), _)
                if targets
                    .iter()
                    .any(|target| self.has_changed(target, after.text(&target.key))) =>
            {
                self.texts = texts;
                self.current = after;
            }
            (result, [target]) => {
                failures.insert(
                    target.file,
                    vec![self.explain_refusal(target, result.and_then(Result::err))],
                );
            }
            _ => {
                let (first, second) = targets.split_at(targets.len() / 2);
                self.edit_origins(first, failures);
                self.edit_origins(second, failures);
            }
        }
    }

    fn has_changed(&self, target: &FixTarget<'_>, rendered: &str) -> bool {
        self.current.text(&target.key) != rendered
    }

    fn explain_refusal(
        &self,
        target: &FixTarget<'_>,
        side_effect: Option<SideEffect>,
    ) -> UnfixedField {
        let sources = self.users.sources;
        let field = first_difference(self.current.text(&target.key), target.intended);
        let origin = list_edits(target)
            .next()
            .map(|(file, edit)| (file, sources.get(file).line_index(edit.span.start) + 1));
        UnfixedField {
            side_effect,
            ..self.describe_failure(target, field.unwrap_or_default(), origin)
        }
    }

    /// Skips an edit whose line has changed, as when another manifest shares it.
    fn replace_texts(&self, targets: &[&FixTarget<'_>]) -> Option<FileTexts> {
        let mut edits: BTreeMap<FileId, BTreeMap<Span, &str>> = BTreeMap::new();
        for (file, edit) in targets.iter().flat_map(|target| list_edits(target)) {
            edits.entry(file).or_default().entry(edit.span).or_insert(&edit.text);
        }
        let mut texts = self.texts.clone();
        for (file, edits) in edits {
            let source = self.users.sources.get(file);
            let current = self.texts.get(&file).map_or(source.text(), String::as_str);
            let starts = locate_lines(source, current);
            let relocate = |(span, text): (Span, &str)| {
                let line = source.line_index(span.start);
                let start = (*starts.get(line)?)? + span.range().start
                    - source.line_span(line).range().start;
                Some(Edit::new(Span::new(start, start + span.len()), text))
            };
            let edits: Vec<Edit> = edits.into_iter().filter_map(relocate).collect();
            if !edits.is_empty() {
                texts.insert(file, apply_edits(current, edits)?);
            }
        }
        Some(texts)
    }

    /// Whether `trial` changes only the maps and lists that the findings of a target show.
    pub(super) fn is_at_origins(&self, target: &FixTarget<'_>, trial: &FileTexts) -> bool {
        let Some(fixes) = target.source_fixes else { return true };
        trial.iter().filter(|(file, text)| self.texts.get(file) != Some(text)).all(
            |(file, text)| {
                let source = self.users.sources.get(*file);
                let earlier = self
                    .texts
                    .get(file)
                    .map(|text| list_changed_lines(source, text))
                    .unwrap_or_default();
                let is_shown = |line: &usize| {
                    fixes.iter().any(|fix| {
                        let (shown, span) = match fix {
                            SourceFix::Text(file, edit) => (*file, edit.span),
                            SourceFix::Entries(place) => (place.file, place.span),
                        };
                        shown == *file
                            && (source.line_index(span.start)..=source.line_index(span.end) + 1)
                                .contains(line)
                    })
                };
                list_changed_lines(source, text).difference(&earlier).all(is_shown)
            },
        )
    }
}

fn list_edits<'t>(target: &'t FixTarget<'_>) -> impl Iterator<Item = (FileId, &'t Edit)> {
    target.source_fixes.into_iter().flatten().filter_map(|fix| match fix {
        SourceFix::Text(file, edit) => Some((*file, edit)),
        SourceFix::Entries(_) => None,
    })
}

fn compare_lines<'t>(source: &'t Source, edited: &'t str) -> Vec<(ChangeTag, &'t str)> {
    let [old, new] = [source.text(), edited].map(|text| Vec::from_iter(text.split_inclusive('\n')));
    diff_lines(&old, &new)
}

/// Returns for each line of a source where it starts in the `edited` text, unless it has changed.
fn locate_lines(source: &Source, edited: &str) -> Vec<Option<usize>> {
    let mut starts = Vec::new();
    let mut offset = 0;
    for (tag, line) in compare_lines(source, edited) {
        if tag != ChangeTag::Insert {
            starts.push((tag == ChangeTag::Equal).then_some(offset));
        }
        if tag != ChangeTag::Delete {
            offset += line.len();
        }
    }
    starts
}

/// Lists the lines of a source that are deleted, or above which something is inserted.
fn list_changed_lines(source: &Source, edited: &str) -> BTreeSet<usize> {
    let mut changed = BTreeSet::new();
    let mut index = 0;
    for (tag, _) in compare_lines(source, edited) {
        if tag != ChangeTag::Equal {
            changed.insert(index);
        }
        index += usize::from(tag != ChangeTag::Insert);
    }
    changed
}
