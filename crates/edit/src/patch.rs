//! Applies a set of text edits, and maps offsets from the old text to the new one.

use cpcap_base::finding::Edit;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;

/// A sorted set of non-overlapping edits to one text.
#[derive(Clone, Debug, Default)]
pub struct Patch<'e> {
    edits: Vec<&'e Edit>,
    /// The cumulative change in length after each edit.
    shifts: Vec<i64>,
}

impl<'e> Patch<'e> {
    /// Sorts and deduplicates edits. Returns `None` if two overlap or insert at the same offset.
    #[must_use]
    pub fn new(edits: impl IntoIterator<Item = &'e Edit>) -> Option<Self> {
        let mut edits: Vec<&Edit> = edits.into_iter().collect();
        edits.stable_sort_by(|a, b| (a.span, &a.text).cmp(&(b.span, &b.text)));
        edits.dedup();
        let are_disjoint =
            edits.array_windows().all(|[first, second]| !spans_conflict(first.span, second.span));
        let mut shift = 0;
        let shifts = edits.iter().map(|edit| {
            shift += to_signed_length(edit.text.len()) - to_signed_length(edit.span.len());
            shift
        });
        let shifts = shifts.collect();
        are_disjoint.then_some(Self { edits, shifts })
    }

    /// Applies the edits. Returns `None` if one is out of bounds or splits a character.
    #[must_use]
    pub fn apply(&self, text: &str) -> Option<String> {
        let mut out = String::with_capacity(text.len() + 64);
        let mut from = 0;
        for edit in &self.edits {
            let range = edit.span.range();
            if range.end < range.start {
                return None;
            }
            out.push_str(text.get(from..range.start)?);
            text.get(range.clone())?;
            out.push_str(&edit.text);
            from = range.end;
        }
        out.push_str(text.get(from..)?);
        Some(out)
    }

    /// Maps an offset to the new text. A deleted byte maps to the next surviving one.
    #[must_use]
    pub fn moved(&self, offset: u32) -> u32 {
        let before = self.edits.partition_point(|edit| {
            edit.span.start < offset || (edit.span.start == offset && edit.span.is_empty())
        });
        let Some(last) = before.checked_sub(1) else {
            return offset;
        };
        let offset = offset.max(self.edits[last].span.end);
        u32::try_from(i64::from(offset) + self.shifts[last]).unwrap_or(0)
    }

    /// Maps a non-empty, unedited span to the new text.
    pub(crate) fn moved_span(&self, span: Span) -> Span {
        let start = self.moved(span.start);
        Span::new(start as usize, start as usize + span.len())
    }

    /// The edits that change something inside a span.
    pub(crate) fn inside(&self, span: Span) -> impl Iterator<Item = &'e Edit> + '_ {
        self.near(span).filter(move |edit| edit.span.start < span.end && edit.span.end > span.start)
    }

    /// The edits that overlap a span or are adjacent to it.
    pub(crate) fn near(&self, span: Span) -> impl Iterator<Item = &'e Edit> + '_ {
        let from = self.edits.partition_point(|edit| edit.span.end < span.start);
        self.edits[from..].iter().copied().take_while(move |edit| edit.span.start <= span.end)
    }

    /// Returns the range of an edit's replacement in the new text.
    #[must_use]
    pub fn written_for(&self, edit: Span) -> (u32, u32) {
        let end = self.moved(edit.end);
        let index = self.edits.partition_point(|other| other.span < edit);
        let text = self.edits.get(index).map_or(0, |edit| Span::at(edit.text.len()).start);
        (end.saturating_sub(text), end)
    }

    /// Returns the spans of all replacements in the new text.
    pub(crate) fn written(&self) -> Vec<Span> {
        let mut before = 0;
        let span = |(edit, after): (&&Edit, &i64)| {
            let start = usize::try_from(i64::from(edit.span.start) + before).unwrap_or(0);
            before = *after;
            Span::new(start, start + edit.text.len())
        };
        self.edits.iter().zip(&self.shifts).map(span).collect()
    }
}

/// Applies edits that may be adjacent, or overlapping deletions. Insertions at the same offset keep
/// their order. Returns `None` if other edits overlap.
pub(crate) fn apply_edits(text: &str, mut edits: Vec<Edit>) -> Option<String> {
    edits.stable_sort_by_key(|edit| edit.span);
    edits.dedup_by(|edit, previous| {
        let are_deletions = previous.text.is_empty() && edit.text.is_empty();
        let can_merge = previous.span.end == edit.span.start
            || (previous.span.end > edit.span.start && are_deletions);
        if can_merge {
            previous.span = previous.span.to(edit.span);
            previous.text.push_str(&edit.text);
        }
        can_merge
    });
    Patch::new(&edits)?.apply(text)
}

/// Whether two edits conflict. Adjacent edits only conflict if one is an insertion.
pub fn spans_conflict(a: Span, b: Span) -> bool {
    if a.is_empty() || b.is_empty() {
        a.start <= b.end && b.start <= a.end
    } else {
        a.start < b.end && b.start < a.end
    }
}

fn to_signed_length(bytes: usize) -> i64 {
    i64::try_from(bytes).unwrap_or(i64::MAX)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn edit(start: usize, end: usize, text: &str) -> Edit {
        Edit::new(Span::new(start, end), text)
    }

    #[test]
    fn all_edits_are_made_at_once() {
        let edits = [edit(6, 6, "++"), edit(0, 1, ""), edit(2, 4, "xyz"), edit(0, 1, "")];
        let patch = Patch::new(&edits).unwrap();
        assert_eq!(patch.apply("abcdefg").unwrap(), "bxyzef++g");
        assert_eq!([1, 4, 5, 6, 7].map(|at| patch.moved(at)), [0, 4, 5, 8, 9]);
        assert_eq!(patch.written(), [Span::at(0), Span::new(1, 4), Span::new(6, 8)]);
    }

    #[test]
    fn rejects_overlapping_edits() {
        assert!(Patch::new(&[edit(0, 2, ""), edit(1, 3, "")]).is_none());
        assert!(Patch::new(&[edit(1, 1, "a"), edit(1, 1, "b")]).is_none());
        assert!(Patch::new(&[edit(1, 2, "a"), edit(2, 2, "b")]).is_none());
        assert!(Patch::new(&[edit(1, 2, "a"), edit(2, 3, "b")]).is_some());
    }

    #[test]
    fn rejects_invalid_offsets() {
        assert_eq!(Patch::new(&[edit(3, 9, "")]).unwrap().apply("abc"), None);
        assert_eq!(Patch::new(&[edit(1, 2, "")]).unwrap().apply("ü"), None);
    }
}
