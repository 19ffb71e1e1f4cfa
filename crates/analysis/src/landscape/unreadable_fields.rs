//! Tracks the unreadable fields of an object. Their values are unknown rather than absent, so rules
//! must not report them as missing or draw conclusions from them.

use std::collections::BTreeSet;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, Path, PathStep};
use cpcap_base::model::shape::{ActualValue, ExpectedType, ShapeKind, ShapeProblem};
use cpcap_base::yaml::{NodeId, NodeValue, Tree, YamlDocument};
use cpcap_gardener::merge::DroppedVersions;

use crate::landscape::placeholders::is_always_invalid;
use crate::landscape::rejected_fields::RejectedFields;

/// The unreadable fields of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnreadableFields {
    values: RejectedFields,
    /// The lists and maps that were still open when parsing stopped.
    open: BTreeSet<FieldPath>,
    /// Whether parsing stopped inside the object.
    incomplete: bool,
}

/// Marks a whole object as unreadable.
pub static ALL_UNREADABLE: UnreadableFields =
    UnreadableFields { values: RejectedFields::NOTHING, open: BTreeSet::new(), incomplete: true };

impl UnreadableFields {
    /// Finds the unreadable fields. `templated` says whether the file contains template syntax.
    pub(super) fn new(
        document: &YamlDocument<'_>,
        object: NodeId,
        shape: &[ShapeProblem],
        templated: bool,
    ) -> Self {
        let mut fields = Self {
            values: RejectedFields::from_problems(
                shape.iter().filter(|problem| is_unreadable(problem)),
            ),
            ..Self::default()
        };
        if document.readable() && !templated {
            return fields;
        }
        let rejecting = document.problems.iter().filter(|problem| problem.kind.rejects());
        let mut problems: Vec<u32> = rejecting.map(|problem| problem.span.start).collect();
        problems.sort_unstable();
        let kind = document.tree.get(object, "kind");
        let kind = kind.map(|entry| document.tree.value(entry.value));
        let mut walk = UnreadableFieldFinder {
            is_shoot: kind == Some(NodeValue::String(ObjectKind::Shoot.as_str())),
            tree: &document.tree,
            problems,
            templated,
            values: Vec::new(),
            open: BTreeSet::new(),
        };
        walk.visit(object, document.tree.span(object).start, &Path::ROOT);
        // An unreadable top-level key could be any field.
        fields.incomplete = document.incomplete || walk.values.iter().any(FieldPath::is_root);
        fields.values = fields.values.and(walk.values.into_iter());
        fields.open = walk.open;
        fields
    }

    /// Returns a copy with additional unreadable fields.
    pub(crate) fn and(&self, paths: impl Iterator<Item = FieldPath>) -> Self {
        Self { values: self.values.and(paths), ..self.clone() }
    }

    /// Returns a copy that includes further decoding problems, such as those in `providerConfig`.
    pub(crate) fn with(&self, problems: &[ShapeProblem]) -> Self {
        self.and(
            problems
                .iter()
                .filter(|problem| is_unreadable(problem))
                .map(|problem| problem.field.clone()),
        )
    }

    /// Adjusts list indices for the versions that the API server drops on create.
    #[must_use]
    pub fn without(&self, dropped: &DroppedVersions) -> Self {
        Self { values: self.values.without(dropped), ..self.clone() }
    }

    /// The values that could not be read.
    pub fn values(&self) -> impl Iterator<Item = &FieldPath> {
        self.values.paths()
    }

    /// Whether everything could be read.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.incomplete && self.values.is_empty()
    }

    /// Whether everything except labels, annotations and the metadata of SOPS is readable.
    #[must_use]
    pub fn is_settled(&self) -> bool {
        let is_annotation = |path: &FieldPath| {
            ["annotations", "labels"]
                .into_iter()
                .any(|name| path.after(["metadata", name]).is_some())
        };
        self.hides_only(|path| is_annotation(path) || path.after(["sops"]).is_some())
    }

    /// Whether every unreadable value is at a path that satisfies `predicate`.
    pub fn hides_only(&self, predicate: impl Fn(&FieldPath) -> bool) -> bool {
        !self.incomplete && self.values().all(predicate)
    }

    /// Whether the list of worker pools or a pool name is unreadable.
    #[must_use]
    pub fn hides_pools(&self) -> bool {
        let names = |path: &FieldPath| {
            let below = path.after(["spec", "provider", "workers"]);
            below.is_some_and(|below| match below {
                [] | [_] => true,
                [_, field, ..] => field.name() == Some("name"),
            })
        };
        let list = FieldPath::from("spec.provider.workers");
        self.covers(&list) || self.values().any(names)
    }

    /// Whether parsing stopped inside the object.
    #[must_use]
    pub fn is_incomplete(&self) -> bool {
        self.incomplete
    }

    /// Whether this field, an ancestor or a descendant is unreadable.
    #[must_use]
    pub fn hides(&self, path: &FieldPath) -> bool {
        let steps = path.steps();
        self.values.covers(steps) || self.values.has_below(steps) || self.open.contains(path)
    }

    /// Whether this field or an ancestor is unreadable.
    #[must_use]
    pub fn covers(&self, path: &FieldPath) -> bool {
        self.incomplete || self.values.covers(path.steps())
    }

    /// Whether a list entry along the path has an unreadable `name` or `version`.
    #[must_use]
    pub fn hides_name_of(&self, path: &FieldPath) -> bool {
        let steps = path.steps();
        // Filter first, so that paths are only built for the few affected entries.
        let is_unread = |index: &usize| {
            matches!(steps[*index], PathStep::Index(_))
                && (self.values.covers(&steps[..=*index])
                    || self.values.has_below(&steps[..=*index])
                    || !self.open.is_empty())
        };
        let entries =
            (0..steps.len()).filter(is_unread).map(|index| FieldPath::of(&steps[..=index]));
        !self.values.is_empty()
            && entries
                .flat_map(|entry| ["name", "version"].map(|name| entry.clone().field(name)))
                .any(|path| self.hides(&path))
    }

    /// The first of `paths` that is at least partly unreadable.
    pub(crate) fn first(&self, mut paths: impl Iterator<Item = FieldPath>) -> Option<FieldPath> {
        if self.is_empty() { None } else { paths.find(|path| self.incomplete || self.hides(path)) }
    }

    /// Whether any of `paths` is at least partly unreadable.
    #[must_use]
    pub fn hides_any(&self, paths: impl IntoIterator<Item = FieldPath>) -> bool {
        self.first(paths.into_iter()).is_some()
    }
}

/// Whether the intended value is unknown. An unquoted number in a string field is still understood.
fn is_unreadable(problem: &ShapeProblem) -> bool {
    match problem.kind {
        ShapeKind::UnknownField { .. } => false,
        ShapeKind::WrongType { expected, found } => {
            !(expected == ExpectedType::String
                && matches!(found, ActualValue::Bool(_) | ActualValue::Number))
        }
        ShapeKind::OutOfRange { .. }
        | ShapeKind::Time(_)
        | ShapeKind::Duration(_)
        | ShapeKind::Quantity(_) => true,
    }
}

struct UnreadableFieldFinder<'a> {
    tree: &'a Tree<'a>,
    /// The sorted offsets of the syntax errors that kubectl rejects.
    problems: Vec<u32>,
    templated: bool,
    is_shoot: bool,
    values: Vec<FieldPath>,
    open: BTreeSet<FieldPath>,
}

impl UnreadableFieldFinder<'_> {
    /// Visits a value. `from` is the offset just after its key.
    fn visit(&mut self, id: NodeId, from: u32, path: &Path<'_>) {
        let tree = self.tree;
        let target = tree.target(id);
        let span = tree.span(id);
        let before = self.problems_between(from, span.start) > 0;
        let unread = match tree.value(id) {
            NodeValue::Invalid => true,
            // A value that is invalid in any case is validated as it is written.
            NodeValue::String(text) if self.templated && tree.is_unknown_text(text) => {
                !(self.is_shoot && is_always_invalid(&path.into(), text))
            }
            NodeValue::Sequence | NodeValue::Mapping => self.visit_children(target, path),
            // A syntax error directly after a scalar probably truncated it.
            _ => self.problems_between(span.start, span.end.max(span.start) + 1) > 0,
        };
        if unread || before {
            self.values.push(path.into());
        }
        if tree.is_open(target) {
            self.open.insert(path.into());
        }
    }

    /// Visits a collection's children. Returns whether it has an error outside all of them.
    fn visit_children(&mut self, id: NodeId, path: &Path<'_>) -> bool {
        let tree = self.tree;
        let span = self.tree.span(id);
        let mut known = 0;
        let mut from = span.start;
        for (index, item) in tree.items(id).iter().enumerate() {
            let end = tree.span(*item).end;
            known += self.problems_between(from, end);
            self.visit(*item, from, &path.index(index));
            from = end;
        }
        for entry in tree.entries(id) {
            // The value of a merged entry is defined elsewhere in the document.
            let key = tree.span(entry.key);
            let value = tree.span(entry.value);
            let from = if key.end <= value.start { key.end } else { value.start };
            known += self.problems_between(from, value.end);
            self.visit(entry.value, from, &path.field(tree.key(entry.key)));
        }
        // In a truncated collection, the values before the error remain usable.
        !tree.is_open(id) && self.problems_between(span.start, span.end) > known
    }

    /// How many problems begin between two offsets.
    fn problems_between(&self, start: u32, end: u32) -> usize {
        let before = |offset| self.problems.partition_point(|problem| *problem < offset);
        before(end).saturating_sub(before(start))
    }
}

#[cfg(test)]
mod tests {
    use crate::landscape::printed_paths::parse_printed_path;

    use super::*;

    fn unread(text: &str) -> UnreadableFields {
        let documents = cpcap_base::yaml::read(text);
        UnreadableFields::new(
            &documents[0],
            documents[0].tree.root().unwrap(),
            &[],
            cpcap_base::yaml::template(text).is_some(),
        )
    }

    #[test]
    fn only_the_broken_field_is_unreadable() {
        for (text, hidden, known) in [
            ("a: *b\nc: {d: 1}\n", "a", "c.d"),
            ("a: [1, *b]\nc: 2\n", "a[1]", "a[0]"),
            ("a: {<<: *b, c: 1}\nd: 1\n", "a.c", "d"),
            ("a: !!int x\nb: 1\n", "a", "b"),
            ("a: [.nan, 1]\n", "a[0]", "a[1]"),
            ("a: \"{{ .b }}\"\nc: d\n", "a", "c"),
            ("a: {{ .b }}\nc: d\n", "a", "c"),
            ("a: {b: ${c}-d}\ne: f\n", "a", "e"),
            ("a:\n  b: 1\n  ? [x]\n  : 1\nc: 1\n", "a.b", "c"),
            ("a:\n  \tb: 1\nc: 1\n", "a.b", "c"),
            ("a:\n- \tb: 1\n- c\n", "a[0].b", "a[1]"),
        ] {
            let found = unread(text);
            assert!(found.hides(&parse_printed_path(hidden)), "{text}: {hidden} in {found:?}");
            assert!(!found.hides(&parse_printed_path(known)), "{text}: {known} in {found:?}");
        }
    }

    #[test]
    fn truncated_collections_are_unreadable() {
        let found = unread("a: [1]\nb:\n  c: 1\n  d: @e\n");
        assert!(
            found.is_incomplete()
                && found.hides(&"b".into())
                && !found.hides(&"b.c".into())
                && !found.hides(&"a".into()),
            "{found:?}"
        );
        // The last key's value is unknown, and so is a truncated scalar.
        assert!(found.hides(&"b.d".into()) && unread("a: x: 1\n").hides(&"a".into()), "{found:?}");
    }

    #[test]
    fn valid_yaml_has_no_unreadable_fields() {
        assert!(unread("a: {b: [1, x]}\nc: *c\n").hides(&"c".into()));
        assert!(unread("a: &b {b: [1, x]}\nc: *b\nd: null\n").is_empty());
    }
}
