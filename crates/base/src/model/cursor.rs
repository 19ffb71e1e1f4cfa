//! Lenient typed access to a YAML tree. A value of the wrong type is read as probably intended (an
//! unquoted version as a string) or as absent; `shape` reports it.

use std::fmt;
use std::ops::Deref;

use crate::model::duration::Duration;
use crate::model::quantity::Quantity;
use crate::model::time::Time;
use crate::source::Span;
use crate::yaml::{NodeId, NodeValue, Tree, key_bit};

/// A value and its source span. An absent value has the span of the nearest enclosing key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spanned<T> {
    pub value: T,
    pub span: Span,
}

impl<T> Spanned<T> {
    /// A value and its bytes.
    pub const fn new(value: T, span: Span) -> Self {
        Self { value, span }
    }
}

impl<T> Deref for Spanned<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

/// The value of a timestamp field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimestampField {
    /// The field is absent, or `null`.
    #[default]
    Unset,
    /// An invalid timestamp, which strict decoding reports.
    Unreadable,
    At(Time),
}

impl TimestampField {
    /// The time, where there is one.
    #[must_use]
    pub fn time(self) -> Option<Time> {
        match self {
            Self::At(time) => Some(time),
            Self::Unset | Self::Unreadable => None,
        }
    }

    /// Whether the field is present and not null.
    #[must_use]
    pub fn is_set(self) -> bool {
        self != Self::Unset
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IntOrString<'t> {
    Int(i64),
    String(&'t str),
}

impl fmt::Display for IntOrString<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Int(number) => number.fmt(f),
            Self::String(text) => text.fmt(f),
        }
    }
}

/// A position in a tree. The field at that position may be absent.
#[derive(Clone, Copy, Debug)]
pub struct Cursor<'t> {
    tree: &'t Tree<'t>,
    text: &'t str,
    node: Option<NodeId>,
    /// The key that leads here, or the nearest enclosing one that exists.
    at: Span,
    /// Rules out most absent fields without a search: see [`Tree::key_bits`].
    key_bits: u32,
    /// Whether spans are marked as belonging to another file.
    elsewhere: bool,
}

impl<'t> Cursor<'t> {
    /// The root of an object.
    #[must_use]
    pub fn new(tree: &'t Tree<'t>, text: &'t str, node: NodeId) -> Self {
        let at = item_span(tree, node);
        Self { tree, text, node: Some(node), at, key_bits: tree.key_bits(node), elsewhere: false }
    }

    /// Marks all spans from this cursor as belonging to another file.
    #[must_use]
    pub fn elsewhere(self) -> Self {
        Self { at: self.at.elsewhere(), elsewhere: true, ..self }
    }

    /// The key's bytes (of a list element: of its first entry); for an absent field, those of the
    /// nearest enclosing key.
    #[must_use]
    pub fn at(self) -> Span {
        self.at
    }

    /// Whether the field is present and not null.
    #[must_use]
    #[inline]
    pub fn is_set(self) -> bool {
        !matches!(self.value(), NodeValue::Null)
    }

    /// The underlying tree.
    #[must_use]
    pub fn tree(self) -> &'t Tree<'t> {
        self.tree
    }

    /// The node, where the field is present.
    #[must_use]
    pub fn node(self) -> Option<NodeId> {
        self.node
    }

    /// The field of that name.
    #[must_use]
    #[inline(always)] // Lets the compiler find the bit of a literal name.
    pub fn field(self, name: &str) -> Self {
        if self.may_have(name) { self.search_field(name) } else { self.absent() }
    }

    /// Returns `false` only if there is no field of that name.
    #[must_use]
    #[inline(always)]
    pub fn may_have(&self, name: &str) -> bool {
        self.key_bits & key_bit(name.as_bytes()) != 0
    }

    #[inline(never)]
    fn search_field(&self, name: &str) -> Self {
        match self.node.and_then(|node| self.tree.search(node, name)) {
            Some(entry) => self.entry(entry.key, entry.value),
            None => self.absent(),
        }
    }

    #[inline(always)]
    fn absent(self) -> Self {
        Self { node: None, key_bits: 0, ..self }
    }

    /// Whether the map has any field not in `names`.
    #[must_use]
    pub fn has_others(self, names: &[&str]) -> bool {
        let mut keys = self
            .node
            .into_iter()
            .flat_map(|node| self.tree.entries(node))
            .map(|entry| self.tree.key(entry.key));
        keys.any(|key| !names.contains(&key))
    }

    /// A non-pointer Go string, for which absent and empty are equivalent.
    #[must_use]
    pub fn string(self) -> Spanned<&'t str> {
        let value = self.optional_string();
        Spanned::new(value.value.unwrap_or_default(), value.span)
    }

    /// An optional string. Other scalars yield their source text, so `1.30` becomes `"1.30"`.
    #[must_use]
    pub fn optional_string(self) -> Spanned<Option<&'t str>> {
        let Some(node) = self.node else {
            return Spanned::new(None, self.at);
        };
        let span = self.span();
        if let Some(text) = self.tree.obvious_string(node) {
            return Spanned::new(Some(text), span);
        }
        let value = match self.value() {
            NodeValue::String(text) => Some(text),
            NodeValue::Bool(_) | NodeValue::Int(_) | NodeValue::Float(_) | NodeValue::Invalid => {
                self.raw_scalar()
            }
            NodeValue::Null | NodeValue::Sequence | NodeValue::Mapping => None,
        };
        Spanned::new(value, span)
    }

    /// A boolean that may be absent.
    #[must_use]
    pub fn boolean(self) -> Spanned<Option<bool>> {
        let value = if let NodeValue::Bool(value) = self.value() { Some(value) } else { None };
        Spanned::new(value, self.span())
    }

    /// An integer that may be absent. A float without a fraction is one too.
    #[must_use]
    pub fn integer(self) -> Spanned<Option<i64>> {
        let value = match self.value() {
            NodeValue::Int(value) => i64::try_from(value).ok(),
            NodeValue::Float(value) if value.fract() == 0.0 => i64::try_from(value as i128).ok(),
            _ => None,
        };
        Spanned::new(value, self.span())
    }

    /// A number that may be absent.
    #[must_use]
    pub fn number(self) -> Spanned<Option<f64>> {
        let value = match self.value() {
            NodeValue::Int(value) => Some(value as f64),
            NodeValue::Float(value) => Some(value),
            _ => None,
        };
        Spanned::new(value, self.span())
    }

    /// An integer or text that may be absent.
    pub(crate) fn int_or_string(self) -> Spanned<Option<IntOrString<'t>>> {
        let value = match self.value() {
            NodeValue::String(text) => Some(IntOrString::String(text)),
            _ => self.integer().map(IntOrString::Int),
        };
        Spanned::new(value, self.span())
    }

    /// A duration that may be absent.
    #[must_use]
    pub fn duration(self) -> Spanned<Option<Duration>> {
        let value = if let NodeValue::String(text) = self.value() {
            Duration::parse(text).ok()
        } else {
            None
        };
        Spanned::new(value, self.span())
    }

    /// Whether both values are absent or equal.
    #[must_use]
    pub fn same_as(self, other: Cursor<'_>) -> bool {
        match (self.node, other.node) {
            (Some(node), Some(other_node)) => self.tree.has_same_json(node, other.tree, other_node),
            (None, None) => true,
            _ => self.is_set() == other.is_set(),
        }
    }

    /// Whether both are collections with the same text. If not, they may still be equal.
    pub fn has_same_text(self, other: Cursor<'_>) -> bool {
        let nodes = self.node.zip(other.node);
        nodes
            .is_some_and(|(node, other_node)| self.tree.has_same_text(node, other.tree, other_node))
    }

    /// The text of a field with its key, which is empty if the field is absent. Returns `None` if
    /// another field with the same text can have another value.
    pub fn field_text(self, name: &str) -> Option<&'t str> {
        match self.tree.get(self.node?, name) {
            Some(entry) => self.tree.entry_text(entry),
            None => Some(""),
        }
    }

    /// A time that may be absent.
    #[must_use]
    pub fn moment(self) -> Spanned<TimestampField> {
        let moment = match self.value() {
            NodeValue::Null => TimestampField::Unset,
            NodeValue::String(text) => {
                Time::parse(text).map_or(TimestampField::Unreadable, TimestampField::At)
            }
            _ => TimestampField::Unreadable,
        };
        Spanned::new(moment, self.span())
    }

    /// A quantity that may be absent.
    #[must_use]
    pub fn quantity(self) -> Spanned<Option<Quantity>> {
        let value = match self.value() {
            NodeValue::String(text) => Quantity::decode(text).ok(),
            // The API server receives kubectl's JSON encoding of the number, not its spelling.
            NodeValue::Int(_) | NodeValue::Float(_) => {
                self.node.and_then(|node| Quantity::parse(&self.tree.number_text(node)).ok())
            }
            _ => None,
        };
        Spanned::new(value, self.span())
    }

    /// A list; absent, null and empty are the same. The span is that of the key.
    #[must_use]
    pub fn list<T>(self, read: impl FnMut(Self) -> T) -> Spanned<Vec<T>> {
        let list = self.optional_list(read);
        Spanned::new(list.value.unwrap_or_default(), list.span)
    }

    /// A list that may be absent.
    #[must_use]
    pub fn optional_list<T>(self, mut read: impl FnMut(Self) -> T) -> Spanned<Option<Vec<T>>> {
        let node = match self.node {
            Some(node) if self.value() == NodeValue::Sequence => node,
            _ => return Spanned::new(None, self.at),
        };
        let items = self.tree.items(node).iter().map(|item| read(self.item(*item)));
        Spanned::new(Some(items.collect()), self.at)
    }

    /// The entries of a map with free keys. The span is that of the key.
    #[must_use]
    pub fn map<T>(self, mut read: impl FnMut(Spanned<&'t str>, Self) -> T) -> Spanned<Vec<T>> {
        let node = match self.node {
            Some(node) if self.value() == NodeValue::Mapping => node,
            _ => return Spanned::new(Vec::new(), self.at),
        };
        let entries = self.tree.entries(node).map(|entry| {
            let value = self.entry(entry.key, entry.value);
            read(Spanned::new(self.tree.key(entry.key), value.at), value)
        });
        Spanned::new(entries.collect(), self.at)
    }

    /// The entries of a string-to-string map.
    pub fn string_map(self) -> Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>> {
        self.map(|key, value| (key, value.string()))
    }

    /// An optional object. Null and non-map values count as absent.
    #[must_use]
    pub fn object<T>(self, read: impl FnOnce(Self) -> T) -> Option<T> {
        (self.value() == NodeValue::Mapping).then(|| read(self))
    }

    /// The bytes of the value, or of the key where there is none.
    #[must_use]
    #[inline]
    pub fn span(self) -> Span {
        match self.node.map(|node| self.tree.span(node)) {
            Some(span) if !span.is_empty() => self.mark(span),
            _ => self.at,
        }
    }

    /// Moves to an item of this list.
    #[inline]
    pub fn item(self, node: NodeId) -> Self {
        self.enter(node, item_span(self.tree, node))
    }

    /// Moves to an entry of this map.
    #[inline(always)]
    pub fn entry(self, key: NodeId, value: NodeId) -> Self {
        self.enter(value, self.tree.span(key))
    }

    #[inline(always)]
    fn enter(self, node: NodeId, at: Span) -> Self {
        Self { node: Some(node), at: self.mark(at), key_bits: self.tree.key_bits(node), ..self }
    }

    #[inline]
    fn mark(self, span: Span) -> Span {
        if self.elsewhere { span.elsewhere() } else { span }
    }

    /// The value; null where there is none.
    #[must_use]
    #[inline]
    pub fn value(self) -> NodeValue<'t> {
        self.node.map_or(NodeValue::Null, |node| self.tree.value(node))
    }

    fn raw_scalar(self) -> Option<&'t str> {
        let node = self.tree.target(self.node?);
        self.tree.is_scalar(node).then(|| self.tree.raw(node, self.text))
    }
}

/// The span that represents a list item: the first entry of a map, otherwise the item itself.
fn item_span(tree: &Tree<'_>, node: NodeId) -> Span {
    match tree.written_pairs(node).first() {
        Some(&(key, value)) if tree.is_scalar(value) => tree.span(key).to(tree.span(value)),
        Some(&(key, _)) => tree.span(key),
        None => tree.span(node),
    }
}
