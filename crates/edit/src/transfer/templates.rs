//! Finds the template that has to pass a field on. This only words an error: rendering has already shown
//! that no edit of the values has the intended effect.

use cpcap_analysis::embedded::string_field;
use cpcap_base::source::{FileId, Source, Span};

use super::changes::{Change, Operation, Step};
use super::{Transfer, TransferObstacle, UnresolvedChange};

pub fn is_template(source: &Source) -> bool {
    source.path().rsplit(['/', '\\']).any(|part| part == "templates")
        && source.text().contains("{{")
}

impl Transfer<'_> {
    /// Returns `None` unless `change`, which is one of `changes`, is about a field of a template.
    pub(super) fn blame_template<'c>(
        &self,
        mut change: &'c Change<'c>,
        changes: &'c [Change<'c>],
    ) -> Option<UnresolvedChange> {
        // A field that moves into a new one cannot go until the template writes that.
        if matches!(change.operation, Operation::Remove(_)) {
            let find_map = |change: &Change<'_>| change.ancestors.last().map(|(_, map)| *map);
            let mut additions = changes.iter().filter(|other| other.adds_field());
            change = additions.find(|other| find_map(other) == find_map(change)).unwrap_or(change);
        }
        let field = change.field()?;
        let (file, mut offset) = self.find_template(change)?;
        let source = self.sources.get(file);
        for (step, _) in &change.ancestors {
            if let Step::Key(key) = step {
                let Some(found) = find_key(source.text(), offset, key) else { break };
                offset = found;
            }
        }
        let (obstacle, offset) = match find_key(source.text(), offset, field) {
            Some(written) => (TransferObstacle::WrittenByTemplate, written),
            None if change.adds_field() => (TransferObstacle::MissingFromTemplate, offset),
            None => return None,
        };
        let origin = Some((file, source.line_index(Span::at(offset).start) + 1));
        Some(UnresolvedChange { path: change.path.clone(), origin, obstacle })
    }

    /// Returns the template or helper that writes the object of a change, with the offset of its kind.
    fn find_template(&self, change: &Change<'_>) -> Option<(FileId, usize)> {
        let kind = string_field(change.current, change.ancestors.first()?.1, "kind")?;
        let named = self.sources.find_helm_origin(self.manifest);
        let (directory, _) = named.and_then(|path| path.rsplit_once('/')).unwrap_or_default();
        let templates =
            self.inputs.iter().rev().filter(|file| is_template(self.sources.get(**file)));
        let candidates = templates.filter_map(|file| {
            let path = self.sources.get(*file).path();
            let is_named = named.is_some_and(|named| path.ends_with(named));
            let start = self.sources.get(*file).text().find(&format!("kind: {kind}"));
            // The named template may only include a helper, but never the template of another subchart.
            let rank = (
                is_named || path.ends_with(".tpl"),
                start.is_some(),
                path.contains(directory),
                is_named,
            );
            Some((rank, (*file, start.or(is_named.then_some(0))?)))
        });
        candidates.max_by_key(|(rank, _)| *rank).map(|(_, position)| position)
    }
}

/// Finds the next line with a key.
fn find_key(text: &str, start: usize, key: &str) -> Option<usize> {
    let key = format!("{key}:");
    let mut offsets = text[start..].match_indices(&key).map(|(offset, _)| start + offset);
    offsets.find(|offset| text[..*offset].ends_with([' ', '\n', '{']))
}
