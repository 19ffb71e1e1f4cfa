//! The YAML tree: an arena in which every key, value and collection has a source span.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::resolve::may_be_typed;
use crate::short_strings::bytes_equal;
use crate::text::{KnownSecrets, Span, Substitution};

/// A node of one [`Tree`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u32);

/// How a scalar is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Without quotes: only this style has types.
    Plain,
    /// `'…'`
    SingleQuoted,
    /// `"…"`, also every JSON string.
    DoubleQuoted,
    /// `|`
    Literal,
    /// `>`
    Folded,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tag {
    /// The tag with its handle resolved: `tag:yaml.org,2002:int` for `!!int`, `!local` for
    /// `!local`.
    pub name: String,
    pub span: Span,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anchor {
    /// Its name, without `&`.
    pub name: String,
    pub span: Span,
}

/// The content of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NodeKind<'t> {
    /// A scalar with its text after unescaping and folding.
    Scalar {
        text: &'t str,
        style: Style,
    },
    Sequence(&'t [NodeId]),
    /// Pairs of key and value as written, in order.
    Mapping(&'t [(NodeId, NodeId)]),
    /// `*name`: another node of the tree, or none when the anchor is unknown.
    Alias(Option<NodeId>),
}

/// The public view of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Node<'t> {
    pub kind: NodeKind<'t>,
    /// Its bytes: a quoted scalar with its quotes; a block collection up to the end of its last
    /// child; a missing value is empty.
    pub span: Span,
}

/// The compact storage of a node. Its contents are kept in side tables.
#[derive(Clone, Copy, Debug)]
struct PackedNode {
    start: u32,
    content: PackedContent,
}

impl PackedNode {
    /// The source range of a borrowed plain scalar.
    #[inline]
    fn plain_range(self) -> Option<Range<usize>> {
        let start = self.start as usize;
        (self.content.style_code() <= PackedContent::PLAIN)
            .then_some(start..start + self.content.length() as usize)
    }

    /// The text between the quotes of a scalar without escapes, such as a key in JSON.
    #[inline]
    fn double_quoted_range(self) -> Option<Range<usize>> {
        let start = self.start as usize;
        let length = self.content.length() as usize;
        (self.content.style() == Style::DoubleQuoted && length >= 2)
            .then(|| start + 1..start + length - 1)
    }

    /// The text of a plain or double-quoted scalar without escapes.
    #[inline]
    fn verbatim_range(self) -> Option<Range<usize>> {
        self.plain_range().or_else(|| self.double_quoted_range())
    }
}

/// A landscape has millions of them.
const _: () = assert!(size_of::<PackedNode>() == 8);

/// A node's kind in the upper bits, and an index or length in the rest.
#[derive(Clone, Copy, Debug)]
struct PackedContent(u32);

impl PackedContent {
    const BITS: u32 = 29;
    /// The largest index. Reaching it would take over 0.5 GB of input and 6 GB of tree.
    const MAX_INDEX: u32 = (1 << Self::BITS) - 1;
    /// A scalar borrowed from the source: its style and length.
    const SOURCE: u32 = 0;
    /// An owned or very long scalar: its index in [`Tree::owned_scalars`].
    const OWNED: u32 = 1;
    /// A sequence or a mapping: its position in [`Tree::ranges`].
    const ITEMS: u32 = 2;
    const PAIRS: u32 = 3;
    /// An alias: its position in [`Tree::aliases`].
    const ALIAS: u32 = 4;

    const LENGTH_BITS: u32 = 26;
    /// The smallest scalar length that cannot be packed with the style.
    const LONG: u32 = 1 << Self::LENGTH_BITS;

    /// The style code of a plain scalar that is certainly a string, unless it has a tag.
    const PLAIN_TEXT: u32 = 0;
    /// The style code of any other plain scalar.
    const PLAIN: u32 = 1;

    fn new(kind_code: u32, number: u32) -> Self {
        Self(kind_code << Self::BITS | number.min(Self::MAX_INDEX))
    }

    /// `length`: less than [`PackedContent::LONG`].
    fn source(style: Style, is_text: bool, length: u32) -> Self {
        let style = match style {
            Style::Plain if is_text => Self::PLAIN_TEXT,
            Style::Plain => Self::PLAIN,
            Style::SingleQuoted => 5,
            Style::DoubleQuoted => 2,
            Style::Literal => 3,
            Style::Folded => 4,
        };
        Self::new(Self::SOURCE, style << Self::LENGTH_BITS | length)
    }

    fn kind_code(self) -> u32 {
        self.0 >> Self::BITS
    }

    fn number(self) -> u32 {
        self.0 & Self::MAX_INDEX
    }

    /// The style code of a borrowed scalar. Other nodes yield a value above all style codes.
    fn style_code(self) -> u32 {
        self.0 >> Self::LENGTH_BITS
    }

    /// The style of a borrowed scalar.
    fn style(self) -> Style {
        match self.style_code() {
            5 => Style::SingleQuoted,
            2 => Style::DoubleQuoted,
            3 => Style::Literal,
            4 => Style::Folded,
            _ => Style::Plain,
        }
    }

    /// The length of such a scalar, with its quotes.
    fn length(self) -> u32 {
        self.0 & (Self::LONG - 1)
    }
}

/// A collection's range in the shared child list, and its end offset in the source.
#[derive(Clone, Copy, Debug, Default)]
struct ChildRange {
    first: u32,
    count: u32,
    end: u32,
    /// For a mapping, the union of the [`key_bit`] of its keys.
    key_bits: u32,
}

/// Most lookups are for a field that is absent. If a mapping lacks this bit, it lacks the key.
#[inline(always)]
pub(crate) fn key_bit(key: &[u8]) -> u32 {
    let first = key.first().map_or(0, |byte| usize::from(*byte));
    1 << ((first + 5 * key.len()) % u32::BITS as usize)
}

/// A scalar whose length or text does not fit into its node.
#[derive(Clone, Debug)]
struct OwnedScalar {
    style: Style,
    /// `None` if the value is borrowed from the source.
    text: Option<Box<str>>,
    end: u32,
}

/// The data of an alias that does not fit in its node.
#[derive(Clone, Debug)]
struct AliasData {
    target: Option<NodeId>,
    end: u32,
}

impl Style {
    /// The length of the quote at each end.
    fn quote(self) -> u32 {
        match self {
            Self::SingleQuoted | Self::DoubleQuoted => 1,
            Self::Plain | Self::Literal | Self::Folded => 0,
        }
    }
}

/// The meaning of a node for kubectl and the API server, after aliases, tags and scalar typing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NodeValue<'t> {
    /// `null`, `~` or nothing.
    Null,
    /// A boolean: `true`, but also plain `yes`, `on`, `y`.
    Bool(bool),
    /// An integer from -2⁶³ to 2⁶⁴-1.
    Int(i128),
    Float(f64),
    String(&'t str),
    /// A list; read it with [`Tree::items`].
    Sequence,
    /// A map; read it with [`Tree::entries`].
    Mapping,
    /// A value that kubectl cannot send: an undefined alias, a mismatched tag or `.nan`. It has
    /// been reported.
    Invalid,
}

/// A mapping entry after merge keys and duplicates are resolved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MappingEntry {
    pub key: NodeId,
    /// The value's node (maybe an alias).
    pub value: NodeId,
}

/// Side tables for rarely used YAML features.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct SideTables {
    pub(super) tags: BTreeMap<NodeId, Tag>,
    pub(super) anchors: BTreeMap<NodeId, Anchor>,
    /// The decoded text of `!!binary` scalars.
    pub(super) decoded: BTreeMap<NodeId, String>,
    /// Effective entries of the mappings in which they differ from the written ones.
    pub(super) effective: BTreeMap<NodeId, Vec<MappingEntry>>,
    /// Keys whose text differs from what the server reads (`yes:` is `"true"`).
    pub(super) key_texts: BTreeMap<NodeId, String>,
    /// The nodes left incomplete by truncated input.
    pub(super) open: Vec<NodeId>,
}

static EMPTY_SIDE_TABLES: SideTables = SideTables {
    tags: BTreeMap::new(),
    anchors: BTreeMap::new(),
    decoded: BTreeMap::new(),
    effective: BTreeMap::new(),
    key_texts: BTreeMap::new(),
    open: Vec::new(),
};

/// It owns its lists, or borrows those of the tree that a source has kept.
#[derive(Debug, Default)]
pub struct Tree<'s> {
    /// The source that spans refer to.
    text: &'s str,
    nodes: Cow<'s, [PackedNode]>,
    /// The items of all sequences, contiguous per sequence.
    items: Cow<'s, [NodeId]>,
    /// The entries of all mappings in the same way.
    pairs: Cow<'s, [(NodeId, NodeId)]>,
    ranges: Cow<'s, [ChildRange]>,
    owned_scalars: Cow<'s, [OwnedScalar]>,
    aliases: Cow<'s, [AliasData]>,
    pub(crate) root: Option<NodeId>,
    /// Read as JSON: numbers keep their text, and no plain scalar is typed by YAML's rules.
    pub(crate) json: bool,
    /// Whether it was built from another tree, so that its nodes can differ from its text.
    pub(super) is_copy: bool,
    /// Which placeholders stand for unknown values.
    pub substitution: Substitution,
    pub known_secrets: KnownSecrets,
    side_tables: Option<Arc<SideTables>>,
}

/// Releases spare capacity. Short vectors are reallocated, because shrinking thousands of them in
/// place fragments the heap.
fn release_capacity<T: Copy>(list: &mut Vec<T>) {
    if list.len() < list.capacity() && size_of_val(list.as_slice()) < 1 << 16 {
        *list = list.as_slice().to_vec();
    } else {
        list.shrink_to_fit();
    }
}

/// The position of the next element.
fn next_index<T>(list: &[T]) -> u32 {
    Span::at(list.len()).start
}

impl<'s> Tree<'s> {
    /// Creates an empty tree with capacity for `bytes` of input.
    pub(super) fn with_capacity(text: &'s str, bytes: usize, json: bool) -> Self {
        Self {
            text,
            json,
            // Typical manifests have a node every 8 to 12 bytes, and half of the nodes are keys.
            nodes: Vec::with_capacity(bytes / 8 + 2).into(),
            pairs: Vec::with_capacity(bytes / 16 + 2).into(),
            ranges: Vec::with_capacity(bytes / 40 + 2).into(),
            ..Self::default()
        }
    }

    /// Moves the tree to a text that differs only inside the scalars for which `differs` is true.
    pub(super) fn with_text<'t>(
        mut self,
        text: &'t str,
        differs: &dyn Fn(Span) -> bool,
    ) -> Tree<'t> {
        for node in self.nodes.iter() {
            if node.content.kind_code() == PackedContent::OWNED
                && let Some(scalar) =
                    self.owned_scalars.to_mut().get_mut(node.content.number() as usize)
                && differs(Span { start: node.start, end: scalar.end })
            {
                scalar.text = None;
            }
        }
        // Keys are scalars too.
        for range in self.ranges.to_mut() {
            range.key_bits = u32::MAX;
        }
        self.move_to(text)
    }

    /// Returns the same nodes for another text. With an empty one, the tree borrows nothing.
    pub(super) fn move_to(self, text: &str) -> Tree<'_> {
        Tree {
            text,
            nodes: self.nodes.into_owned().into(),
            items: self.items.into_owned().into(),
            pairs: self.pairs.into_owned().into(),
            ranges: self.ranges.into_owned().into(),
            owned_scalars: self.owned_scalars.into_owned().into(),
            aliases: self.aliases.into_owned().into(),
            root: self.root,
            json: self.json,
            is_copy: self.is_copy,
            substitution: self.substitution,
            known_secrets: self.known_secrets,
            side_tables: self.side_tables,
        }
    }

    /// Returns a tree that borrows the nodes of this one. `text` is what they were parsed from.
    pub(super) fn borrow_for(&'s self, text: &'s str) -> Self {
        Self {
            text,
            nodes: Cow::Borrowed(&self.nodes),
            items: Cow::Borrowed(&self.items),
            pairs: Cow::Borrowed(&self.pairs),
            ranges: Cow::Borrowed(&self.ranges),
            owned_scalars: Cow::Borrowed(&self.owned_scalars),
            aliases: Cow::Borrowed(&self.aliases),
            root: self.root,
            json: self.json,
            is_copy: self.is_copy,
            substitution: self.substitution,
            known_secrets: self.known_secrets.clone(),
            side_tables: self.side_tables.clone(),
        }
    }

    /// The text that spans refer to.
    pub(super) fn text(&self) -> &'s str {
        self.text
    }

    /// Whether the text of a node says everything about it, which an alias or an edit would not.
    pub(super) fn is_verbatim(&self) -> bool {
        self.is_plain() && !self.is_copy
    }

    /// Whether the tree has no tags, anchors, merges or incomplete nodes.
    #[inline]
    pub(super) fn is_plain(&self) -> bool {
        self.side_tables.is_none()
    }

    #[inline]
    pub(super) fn side_tables(&self) -> &SideTables {
        self.side_tables.as_deref().unwrap_or(&EMPTY_SIDE_TABLES)
    }

    pub(super) fn side_tables_mut(&mut self) -> &mut SideTables {
        Arc::make_mut(self.side_tables.get_or_insert_default())
    }

    /// Releases spare capacity.
    pub(super) fn trim(&mut self) {
        release_capacity(self.nodes.to_mut());
        release_capacity(self.items.to_mut());
        release_capacity(self.pairs.to_mut());
        release_capacity(self.ranges.to_mut());
        self.owned_scalars.to_mut().shrink_to_fit();
        self.aliases.to_mut().shrink_to_fit();
    }

    #[inline(always)]
    fn push(&mut self, content: PackedContent, start: u32) -> NodeId {
        let id = self.next();
        self.nodes.to_mut().push(PackedNode { start, content });
        id
    }

    /// The id of the node that comes next.
    pub(super) fn next(&self) -> NodeId {
        NodeId(next_index(&self.nodes))
    }

    pub(super) fn push_scalar(&mut self, text: Cow<'_, str>, style: Style, span: Span) -> NodeId {
        let quote = style.quote();
        let start = span.start + quote;
        let end = span.end.saturating_sub(quote);
        // The pointer comparison is only a fast path for the equality test.
        let is_verbatim = self
            .text
            .get(Span { start, end }.range())
            .is_some_and(|source| std::ptr::eq(source, &*text) || source == text);
        if is_verbatim {
            return self.push_written(style, span);
        }
        self.push_own(style, Some(text.into()), span)
    }

    /// Adds a scalar borrowed from the source.
    #[inline(always)]
    pub(super) fn push_written(&mut self, style: Style, span: Span) -> NodeId {
        let length = span.end - span.start;
        if length >= PackedContent::LONG {
            return self.push_own(style, None, span);
        }
        let written = self.text.as_bytes().get(span.range());
        let is_text = !self.json && written.is_some_and(|written| !may_be_typed(written));
        self.push(PackedContent::source(style, is_text, length), span.start)
    }

    #[cold]
    fn push_own(&mut self, style: Style, text: Option<Box<str>>, span: Span) -> NodeId {
        let end = span.end;
        self.owned_scalars.to_mut().push(OwnedScalar { style, text, end });
        self.push(
            PackedContent::new(PackedContent::OWNED, next_index(&self.owned_scalars) - 1),
            span.start,
        )
    }

    /// A collection whose children come later: see [`Tree::set_children`].
    pub(super) fn push_collection(&mut self, sequence: bool, span: Span) -> NodeId {
        let kind_code = if sequence { PackedContent::ITEMS } else { PackedContent::PAIRS };
        self.ranges.to_mut().push(ChildRange { end: span.end, ..ChildRange::default() });
        self.push(PackedContent::new(kind_code, next_index(&self.ranges) - 1), span.start)
    }

    pub(super) fn push_alias(&mut self, target: Option<NodeId>, span: Span) -> NodeId {
        let end = span.end;
        self.aliases.to_mut().push(AliasData { target, end });
        let number = next_index(&self.aliases) - 1;
        self.push(PackedContent::new(PackedContent::ALIAS, number), span.start)
    }

    /// Fills a collection: a mapping with keys and values in turn. Returns `true` if the keys, if
    /// any, are evidently distinct strings, none of which is a merge key.
    pub(super) fn set_children(&mut self, id: NodeId, children: &[NodeId], span: Span) -> bool {
        let nodes = self.nodes.to_mut();
        let Some(node) = nodes.get_mut(id.0 as usize) else {
            return true;
        };
        node.start = span.start;
        let content = node.content;
        let Some(range) = self.ranges.to_mut().get_mut(content.number() as usize) else {
            return true;
        };
        range.end = span.end;
        if content.kind_code() == PackedContent::ITEMS {
            range.first = next_index(&self.items);
            range.count = next_index(children);
            self.items.to_mut().extend_from_slice(children);
            return true;
        }
        let pairs = self.pairs.to_mut();
        range.first = next_index(pairs);
        let mut key_bits = 0;
        let mut are_distinct = true;
        for &[key, value] in children.as_chunks().0 {
            pairs.push((key, value));
            let key = nodes[key.0 as usize];
            let written = key.verbatim_range().and_then(|range| self.text.as_bytes().get(range));
            let bit = written.map_or(u32::MAX, key_bit);
            are_distinct &= key.content.style_code() == PackedContent::PLAIN_TEXT;
            are_distinct &= key_bits & bit == 0;
            key_bits |= bit;
        }
        range.count = next_index(pairs) - range.first;
        range.key_bits = key_bits;
        are_distinct && key_bits & key_bit(b"<<") == 0
    }

    /// Replaces the last node with a plain scalar at `span`.
    pub(super) fn cut_last(&mut self, span: Span) {
        if self.nodes.to_mut().pop().is_some() {
            self.push_written(Style::Plain, span);
        }
    }

    /// Disconnects every alias from its target.
    pub(super) fn cut_aliases(&mut self) {
        for alias in self.aliases.to_mut() {
            alias.target = None;
        }
    }

    /// The node as written: an alias stays an alias.
    ///
    /// # Panics
    /// When the id belongs to another, larger tree.
    #[must_use]
    #[inline(always)] // Most callers use only part of the result.
    pub fn node(&self, id: NodeId) -> Node<'_> {
        let span = self.span(id);
        if let Some((text, style)) = self.borrowed_scalar(id) {
            let kind = NodeKind::Scalar { text, style };
            return Node { kind, span };
        }
        let content = self.nodes[id.0 as usize].content;
        let range = || self.ranges.get(content.number() as usize).copied();
        let kind = match content.kind_code() {
            PackedContent::OWNED => self.own_scalar(content, span),
            PackedContent::ITEMS => NodeKind::Sequence(slice_children(&self.items, range())),
            PackedContent::PAIRS => NodeKind::Mapping(slice_children(&self.pairs, range())),
            _ => NodeKind::Alias(self.alias(content)),
        };
        Node { kind, span }
    }

    fn own_scalar(&self, content: PackedContent, span: Span) -> NodeKind<'_> {
        let scalar = self.owned_scalars.get(content.number() as usize);
        let style = scalar.map_or(Style::Plain, |scalar| scalar.style);
        let text = match scalar.and_then(|scalar| scalar.text.as_deref()) {
            Some(text) => text,
            None => self.inside(span, style),
        };
        NodeKind::Scalar { text, style }
    }

    /// The text of the source between the quotes of a scalar.
    #[inline]
    fn inside(&self, span: Span, style: Style) -> &'s str {
        let start = span.start as usize;
        let end = span.end as usize;
        let quote = style.quote() as usize;
        self.text.get(start + quote..end - quote).unwrap_or_default()
    }

    /// Whether a node is a list or a map, and which.
    #[inline]
    pub(super) fn collection(&self, id: NodeId) -> Option<NodeValue<'static>> {
        match self.nodes[id.0 as usize].content.kind_code() {
            PackedContent::ITEMS => Some(NodeValue::Sequence),
            PackedContent::PAIRS => Some(NodeValue::Mapping),
            _ => None,
        }
    }

    /// The target of an alias.
    fn alias(&self, content: PackedContent) -> Option<NodeId> {
        self.aliases.get(content.number() as usize)?.target
    }

    /// The value and style of a scalar borrowed from the source, which is the common case.
    #[inline(always)]
    pub(super) fn borrowed_scalar(&self, id: NodeId) -> Option<(&'s str, Style)> {
        let node @ PackedNode { start, content } = self.nodes[id.0 as usize];
        if let Some(range) = node.plain_range() {
            return Some((self.text.get(range).unwrap_or_default(), Style::Plain));
        }
        if content.kind_code() != PackedContent::SOURCE {
            return None;
        }
        let end = start + content.length();
        let style = content.style();
        Some((self.inside(Span { start, end }, style), style))
    }

    /// The fast path for borrowed scalars that are obviously strings.
    #[inline(always)]
    pub(crate) fn obvious_string(&self, id: NodeId) -> Option<&'s str> {
        let may_be_typed = self.nodes[id.0 as usize].content.style_code() == PackedContent::PLAIN;
        if may_be_typed || !self.is_plain() && !self.side_tables().tags.is_empty() {
            return None;
        }
        Some(self.borrowed_scalar(id)?.0)
    }

    /// Follows an alias. Any other node, or an alias without a target, is returned unchanged.
    ///
    /// # Panics
    /// When the id belongs to another, larger tree.
    #[must_use]
    #[inline]
    pub fn target(&self, id: NodeId) -> NodeId {
        // An alias cannot have an anchor, so one step is enough.
        let content = self.nodes[id.0 as usize].content;
        if content.kind_code() == PackedContent::ALIAS {
            self.alias(content).unwrap_or(id)
        } else {
            id
        }
    }

    /// The source span of a node. For an alias, this is `*name`.
    ///
    /// # Panics
    /// When the id belongs to another, larger tree.
    #[must_use]
    #[inline(always)]
    pub fn span(&self, id: NodeId) -> Span {
        let PackedNode { start, content } = self.nodes[id.0 as usize];
        let index = content.number() as usize;
        let end = match content.kind_code() {
            PackedContent::SOURCE => Some(start + content.length()),
            PackedContent::OWNED => self.owned_scalars.get(index).map(|scalar| scalar.end),
            PackedContent::ALIAS => self.aliases.get(index).map(|alias| alias.end),
            _ => self.ranges.get(index).map(|range| range.end),
        };
        Span { start, end: end.unwrap_or(start) }
    }

    /// Compares a plain or double-quoted scalar without escapes with `text`. Otherwise returns `None`.
    #[inline(always)]
    pub(super) fn plain_scalar_equals(&self, id: NodeId, text: &str) -> Option<bool> {
        let range = self.nodes[id.0 as usize].verbatim_range()?;
        Some(
            range.len() == text.len() && bytes_equal(&self.text.as_bytes()[range], text.as_bytes()),
        )
    }

    /// The entries of a map as written. Empty for any other node, including an alias.
    #[inline]
    pub fn written_pairs(&self, id: NodeId) -> &[(NodeId, NodeId)] {
        let content = self.nodes[id.0 as usize].content;
        if content.kind_code() != PackedContent::PAIRS {
            return &[];
        }
        slice_children(&self.pairs, self.ranges.get(content.number() as usize).copied())
    }

    /// Includes the [`key_bit`] of each key that [`Self::get`] can find in a node.
    #[inline(always)]
    pub(crate) fn key_bits(&self, id: NodeId) -> u32 {
        let content = self.nodes[id.0 as usize].content;
        match content.kind_code() {
            PackedContent::SOURCE | PackedContent::OWNED | PackedContent::ITEMS => 0,
            PackedContent::PAIRS if self.is_plain() => {
                self.ranges.get(content.number() as usize).map_or(0, |range| range.key_bits)
            }
            _ => u32::MAX,
        }
    }

    /// Whether a node is written as a scalar.
    #[inline]
    pub(crate) fn is_scalar(&self, id: NodeId) -> bool {
        self.nodes[id.0 as usize].content.kind_code() <= PackedContent::OWNED
    }

    /// How many nodes there are.
    pub(crate) fn len(&self) -> usize {
        self.nodes.len()
    }

    /// Whether there is no node.
    pub(crate) fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// All nodes, every collection before what it contains. Keys are nodes too.
    pub fn ids(&self) -> impl DoubleEndedIterator<Item = NodeId> + use<> {
        (0..next_index(&self.nodes)).map(NodeId)
    }
}

fn slice_children<T>(list: &[T], range: Option<ChildRange>) -> &[T] {
    let ChildRange { first, count, .. } = range.unwrap_or_default();
    let first = first as usize;
    list.get(first..first + count as usize).unwrap_or_default()
}

/// Compares contents, regardless of how they are stored.
impl PartialEq for Tree<'_> {
    fn eq(&self, other: &Self) -> bool {
        (self.root, self.json, self.len()) == (other.root, other.json, other.len())
            && self.side_tables() == other.side_tables()
            && self.ids().all(|id| self.node(id) == other.node(id))
    }
}
