//! The keys and values of a values file, template or patch, and how well each fits a rendered one.

use std::collections::HashMap;
use std::ops::Range;

use cpcap_base::source::Span;
use cpcap_base::yaml::{self, NodeId, NodeKind, NodeValue, Tree};

use super::changed_lines::ChangedLines;
use super::rendered_value::{RenderedValue, Word, find_identity};
use crate::embedded::string_field;

/// With more candidates than this, only those near a matching name are rated.
const MAX_CANDIDATES: usize = 128;
/// How many levels of YAML inside strings are parsed, such as a patch in a Flux Kustomization.
const MAX_NESTING: usize = 2;
const OTHER_KIND_SCORE: i32 = -8;
/// The kinds whose values can end up in an object of any kind.
const CARRIER_KINDS: [&str; 7] = [
    "Application",
    "ApplicationSet",
    "Component",
    "ConfigMap",
    "HelmRelease",
    "Kustomization",
    "Secret",
];

pub(super) struct SourceScalar {
    pub span: Span,
    pub text: Word,
    pub is_key: bool,
    /// The key of a value, or a key itself.
    pub key: Option<Word>,
    /// Whether it is on a changed line.
    pub is_edited: bool,
    scope: Option<usize>,
}

#[derive(Clone, Copy, PartialEq)]
enum ScopeKind {
    /// The value of a key.
    Key,
    /// A list item with a name or version.
    Item,
    /// Another map with a name, which need not be that of anything rendered.
    Named,
    /// A manifest or patch of one kind.
    Kind,
    /// A manifest or patch for the object of one name.
    Object,
}

struct Scope {
    kind: ScopeKind,
    label: Word,
    parent: Option<usize>,
    scalars: Range<usize>,
}

/// How the surroundings of a source scalar compare with those of a rendered value.
#[derive(Clone, Copy, Default)]
pub(super) struct ContextFit {
    pub score: i32,
    /// It is in an object of a different kind, from which Kustomize can copy a value.
    pub is_in_other_kind: bool,
    /// It is in a list item that does not enclose the rendered value.
    pub is_in_other_item: bool,
    /// It is in an object of a different name, which an overlay may have changed.
    pub is_in_other_object: bool,
}

#[derive(Default)]
pub(super) struct SourceIndex {
    scalars: Vec<SourceScalar>,
    scopes: Vec<Scope>,
    by_text: HashMap<Word, Vec<usize>>,
    scopes_by_label: HashMap<Word, Vec<usize>>,
    edited: Vec<usize>,
    /// The names of the objects that the file defines or patches.
    pub(super) object_names: Vec<Word>,
    /// Whether a document is not about one named object.
    pub(super) has_shared_values: bool,
}

impl SourceIndex {
    pub(super) fn new(text: &str, lines: Option<&ChangedLines<'_>>) -> Self {
        let mut builder = IndexBuilder {
            index: Self::default(),
            text,
            masked: &yaml::mask_expressions(text),
            lines,
            offset: 0,
            nesting: 0,
            scope: None,
            key: None,
        };
        builder.add_documents(Span::new(0, text.len()));
        let mut index = builder.index;
        index.has_shared_values |= index.object_names.is_empty();
        index
    }

    /// The scalars that have the text of `value`.
    pub(super) fn find_equal(
        &self,
        value: &RenderedValue<'_>,
    ) -> impl Iterator<Item = &SourceScalar> + use<'_> {
        // A renderer prints `2023041` as `2.023041e+06`.
        let number = value.text.parse::<f64>().map(|number| Word::new(&number.to_string()));
        let equal = self.by_text.get(&Word::new(value.text));
        let equal = equal.or_else(|| self.by_text.get(&number.ok()?));
        self.select(equal.map_or(&[], Vec::as_slice), value)
    }

    /// Whether a scalar has this text.
    pub(super) fn mentions(&self, text: &str) -> bool {
        self.by_text.contains_key(&Word::new(text))
    }

    /// The scalars on changed lines.
    pub(super) fn find_edited(
        &self,
        value: &RenderedValue<'_>,
    ) -> impl Iterator<Item = &SourceScalar> + use<'_> {
        self.select(&self.edited, value)
    }

    /// Keeps the search linear in a file with hundreds of similar entries.
    fn select<'i>(
        &'i self,
        candidates: &[usize],
        value: &RenderedValue<'_>,
    ) -> impl Iterator<Item = &'i SourceScalar> + use<'i> {
        let mut selected = candidates[..candidates.len().min(MAX_CANDIDATES)].to_vec();
        if candidates.len() > MAX_CANDIDATES {
            let scopes = value.labels().filter_map(|label| self.scopes_by_label.get(&label));
            for scope in scopes.filter(|scopes| scopes.len() <= MAX_CANDIDATES).flatten() {
                let Range { start, end } = self.scopes[*scope].scalars;
                let position = |bound: usize| candidates.partition_point(|index| *index < bound);
                let inside = &candidates[position(start)..position(end)];
                if inside.len() <= MAX_CANDIDATES {
                    selected.extend(inside);
                }
            }
            selected.sort_unstable();
            selected.dedup();
        }
        selected.into_iter().map(|index| &self.scalars[index])
    }

    pub(super) fn rate(&self, scalar: &SourceScalar, value: &RenderedValue<'_>) -> ContextFit {
        let mut fit = ContextFit::default();
        let scopes = std::iter::successors(scalar.scope, |scope| self.scopes[*scope].parent);
        for Scope { kind, label, .. } in scopes.map(|scope| &self.scopes[scope]) {
            fit.score += match kind {
                ScopeKind::Kind if *label != value.kind => {
                    fit.is_in_other_kind = true;
                    OTHER_KIND_SCORE
                }
                ScopeKind::Kind => 0,
                ScopeKind::Key if value.keys.contains(label) => 1,
                _ if *label == value.object_name => 4,
                ScopeKind::Key | ScopeKind::Item | ScopeKind::Named
                    if value.names.contains(label) =>
                {
                    3
                }
                _ if value.name_parts.contains(label) => 2,
                ScopeKind::Key => -1,
                ScopeKind::Named => 0,
                ScopeKind::Item => {
                    fit.is_in_other_item = true;
                    -4
                }
                ScopeKind::Object => {
                    fit.is_in_other_object = true;
                    -4
                }
            };
        }
        fit
    }
}

struct IndexBuilder<'b> {
    index: SourceIndex,
    text: &'b str,
    /// The text with blanks in place of template expressions.
    masked: &'b str,
    lines: Option<&'b ChangedLines<'b>>,
    /// The position in the file of the text that is being parsed.
    offset: u32,
    nesting: usize,
    scope: Option<usize>,
    key: Option<Word>,
}

impl IndexBuilder<'_> {
    fn add_documents(&mut self, span: Span) {
        let masked = self.masked;
        let outer = self.offset;
        self.offset = span.start;
        for document in yaml::read(masked.get(span.range()).unwrap_or_default()) {
            if let Some(root) = document.tree.root() {
                self.add_document(&document.tree, root);
            }
        }
        self.offset = outer;
    }

    fn add_document(&mut self, tree: &Tree<'_>, root: NodeId) {
        let metadata = tree.get(root, "metadata");
        let name =
            tree.follow(root, &["metadata", "name"]).and_then(|name| self.read_label(tree, name));
        let kind = string_field(tree, root, "kind").filter(|kind| {
            metadata.is_some() && !CARRIER_KINDS.contains(kind) && !kind.ends_with("List")
        });
        match name {
            Some(name) if kind.is_some() => self.index.object_names.push(name),
            _ => self.index.has_shared_values = true,
        }
        let naming = kind.map_or(ScopeKind::Named, |_| ScopeKind::Object);
        self.within(ScopeKind::Kind, kind.map(Word::new), |builder| {
            builder.within(naming, name, |builder| builder.add_node(tree, root));
        });
    }

    fn locate(&self, tree: &Tree<'_>, node: NodeId) -> Span {
        let span = tree.span(node);
        Span { start: span.start + self.offset, end: span.end + self.offset }
    }

    /// Returns a name, unless a template computes a part of it.
    fn read_label(&self, tree: &Tree<'_>, node: NodeId) -> Option<Word> {
        let span = self.locate(tree, node).range();
        let before = self.text.get(..span.start)?;
        let rest = self.text.get(span.end..)?;
        let written = self.text.get(span)?;
        let is_computed = ["{{", "${"].iter().any(|start| written.contains(start))
            || before.ends_with("}}")
            || rest.starts_with("{{");
        (!written.is_empty() && !is_computed).then(|| Word::new(tree.key(node)))
    }

    fn within(&mut self, kind: ScopeKind, label: Option<Word>, add: impl FnOnce(&mut Self)) {
        let Some(label) = label else {
            return add(self);
        };
        let number = self.index.scopes.len();
        let start = self.index.scalars.len();
        let parent = self.scope.replace(number);
        self.index.scopes.push(Scope { kind, label, parent, scalars: start..start });
        let same_label = self.index.scopes_by_label.entry(label).or_default();
        same_label.push(number);
        add(self);
        self.index.scopes[number].scalars.end = self.index.scalars.len();
        self.scope = parent;
    }

    fn add_node(&mut self, tree: &Tree<'_>, node: NodeId) {
        match tree.node(node).kind {
            NodeKind::Mapping(pairs) => {
                for &(key, value) in pairs {
                    let label = Word::new(tree.key(key));
                    let outer = self.key.replace(label);
                    self.add_scalar(tree, key, true);
                    let is_parameter =
                        tree.key(key) == "name" && outer == Some(Word::new("parameters"));
                    if (is_parameter || tree.key(key) == "targetPath")
                        && let Some((_, last_key)) = tree.key(value).rsplit_once('.')
                    {
                        self.add_ending(tree, value, last_key, true);
                    }
                    let name = match tree.get(value, "name") {
                        Some(name) if tree.key(key) != "metadata" => {
                            self.read_label(tree, name.value)
                        }
                        _ => None,
                    };
                    self.within(ScopeKind::Key, Some(label), |builder| {
                        builder.within(ScopeKind::Named, name, |builder| {
                            builder.add_node(tree, value);
                        });
                    });
                    self.key = outer;
                }
            }
            NodeKind::Sequence(items) => {
                for &item in items {
                    // A Kustomize patch names its object in `target`. A generator's name is not that of a rendered item.
                    let (kind, map) = match tree.get(item, "target") {
                        Some(target) => (ScopeKind::Named, target.value),
                        None if tree.get(item, "literals").is_some() => (ScopeKind::Named, item),
                        None => (ScopeKind::Item, item),
                    };
                    let name =
                        find_identity(tree, map).and_then(|name| self.read_label(tree, name));
                    self.within(kind, name, |builder| builder.add_node(tree, item));
                }
            }
            NodeKind::Scalar { .. } => {
                self.add_scalar(tree, node, false);
                if self.key == Some(Word::new("literals"))
                    && let Some((_, value)) = tree.key(node).split_once('=')
                {
                    self.add_ending(tree, node, value, false);
                }
                // It may have YAML, such as an inline patch.
                if let Some(block) = tree.find_block(node).filter(|_| self.nesting < MAX_NESTING) {
                    self.nesting += 1;
                    self.add_documents(Span {
                        start: block.start + self.offset,
                        end: block.end + self.offset,
                    });
                    self.nesting -= 1;
                }
            }
            NodeKind::Alias(_) => {}
        }
    }

    /// Adds the end of a scalar: the value of a generator's literal, or the last key in a path of values.
    fn add_ending(&mut self, tree: &Tree<'_>, node: NodeId, ending: &str, is_key: bool) {
        let span = self.locate(tree, node).range();
        if let Some(offset) = self.text.get(span.clone()).and_then(|text| text.rfind(ending)) {
            let start = span.start + offset;
            self.push_scalar(Span::new(start, start + ending.len()), Word::new(ending), is_key);
        }
    }

    fn add_scalar(&mut self, tree: &Tree<'_>, node: NodeId, is_key: bool) {
        let span = self.locate(tree, node);
        if span.is_empty() {
            return;
        }
        let text = Word::new(tree.key(node));
        // A renderer prints `4.10` as `4.1`, and `off` as `false`.
        if matches!(tree.value(node), NodeValue::Bool(_) | NodeValue::Int(_) | NodeValue::Float(_))
            && let printed = Word::new(tree.to_json(node).to_string().trim_end_matches(".0"))
            && printed != text
        {
            self.index.by_text.entry(printed).or_default().push(self.index.scalars.len());
        }
        self.push_scalar(span, text, is_key);
    }

    fn push_scalar(&mut self, span: Span, text: Word, is_key: bool) {
        let number = self.index.scalars.len();
        let is_edited = self.lines.is_some_and(|lines| lines.touches(span));
        self.index.by_text.entry(text).or_default().push(number);
        self.index.edited.extend(is_edited.then_some(number));
        self.index.scalars.push(SourceScalar {
            span,
            text,
            is_key,
            key: self.key,
            is_edited,
            scope: self.scope,
        });
    }
}
