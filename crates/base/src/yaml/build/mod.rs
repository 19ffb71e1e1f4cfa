//! Builds a tree from the general parser's events and corrects their spans. Checks that need the
//! whole tree are in `merge`, `alias` and `portable`.

mod end;

use std::borrow::Cow;

use granit_parser::{
    ErrorKind, Event, Parser, ScalarKind, ScanError, Span as EventSpan, StructureStyle,
    Tag as EventTag,
};

use super::repair::{self, RepairSet, RepairedInput, SyntaxRepair};
use super::tree::{Anchor, NodeId, NodeKind, Style, Tag, Tree};
use super::{ProblemKind, SyntaxProblem, YamlDocument, merge, portable, resolve, tokens};
use crate::text::Span;

/// The maximum nesting depth.
pub(super) const MAX_DEPTH: usize = 100;

/// An open collection.
struct OpenCollection {
    id: NodeId,
    /// The position of its first child among the pending ones.
    first: usize,
    sequence: bool,
    flow: bool,
}

struct TreeBuilder<'s> {
    /// The whole file, which spans refer to.
    text: &'s str,
    chunk: Span,
    tree: Tree<'s>,
    problems: Vec<SyntaxProblem>,
    frames: Vec<OpenCollection>,
    /// Children of all open collections, in order.
    pending: Vec<NodeId>,
    /// Nodes by the parser's anchor numbers.
    anchors: Vec<Option<NodeId>>,
    /// The end of the last token seen.
    last_end: usize,
    /// Maps with merge keys, innermost first. They are resolved after the alias budget is checked.
    merging: Vec<NodeId>,
    aliases: bool,
    done: bool,
    /// Edits that make the parser read as kubectl does.
    new_repairs: Vec<SyntaxRepair>,
}

pub(super) fn build_document(text: &str, chunk: Span) -> YamlDocument<'_> {
    let mut repairs = RepairSet::default();
    loop {
        let mut builder = TreeBuilder::new(text, chunk);
        let mut result = builder.run(chunk, &repairs);
        let mut new_repairs = std::mem::take(&mut builder.new_repairs);
        let mut repairable = false;
        if let Err(failure) = &mut result {
            repairable = !failure.new_repairs.is_empty();
            new_repairs.append(&mut failure.new_repairs);
        }
        new_repairs.extend(repair::repair_line_breaks(
            portable::line_ends(text, chunk, &builder.tree).into_iter(),
        ));
        if !repairs.add(new_repairs, chunk.len()) {
            if let Err(failure) = &mut result
                && repairable
                && repairs.gave_up
            {
                failure.problem.kind = ProblemKind::GaveUp;
            }
            return builder.conclude(result, &repairs);
        }
    }
}

struct ParseFailure {
    problem: SyntaxProblem,
    offset: usize,
    /// A shorter prefix of the input may parse.
    readable: bool,
    /// Edits that make the parser get further.
    new_repairs: Vec<SyntaxRepair>,
}

impl<'s> TreeBuilder<'s> {
    fn new(text: &'s str, chunk: Span) -> Self {
        Self {
            text,
            chunk,
            tree: Tree::with_capacity(text, chunk.len(), false),
            problems: Vec::new(),
            frames: Vec::new(),
            pending: Vec::new(),
            anchors: Vec::new(),
            last_end: chunk.start as usize
                + if text[chunk.range()].starts_with('\u{feff}') { 3 } else { 0 },
            merging: Vec::new(),
            aliases: false,
            done: false,
            new_repairs: Vec::new(),
        }
    }

    /// Reads the first document of a range, and returns its end.
    fn run(&mut self, range: Span, repairs: &RepairSet) -> Result<usize, ParseFailure> {
        let repaired = &repairs.apply(self.text, range);
        let options = granit_parser::options! {
            emit_comments: false,
            emit_anchor_events: true,
            emit_unresolved_aliases: true,
            disallow_directives: true,
            flow_nesting_limit: MAX_DEPTH,
            block_nesting_limit: MAX_DEPTH,
        };
        for event in Parser::new_from_str_with_options(&repaired.text, options) {
            let (event, span) = event.map_err(|error| self.failure(&error, repaired))?;
            let tag_span = || span.tag_span().map(|tag| original_span(&tag, repaired));
            let event_span = original_span(&span, repaired);
            match event {
                Event::Scalar { value, style, anchor_id, tag, .. } => {
                    let tag = tag.as_deref().zip(tag_span());
                    self.scalar(value, style.kind(), anchor_id, tag, event_span);
                }
                Event::SequenceStart { style, anchor_id, tag, .. } => {
                    self.open(true, style, anchor_id, tag.as_deref().zip(tag_span()), event_span)?;
                }
                Event::MappingStart { style, anchor_id, tag, .. } => {
                    self.open(false, style, anchor_id, tag.as_deref().zip(tag_span()), event_span)?;
                }
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                    self.close(Some(event_span));
                }
                Event::Alias { anchor_id, .. } => {
                    let target = self.anchors.get(anchor_id).copied().flatten();
                    self.alias(target, event_span);
                }
                Event::UnresolvedAlias { name, .. } => {
                    self.new_repairs
                        .extend(repair::repair_alias_key(self.bytes(), event_span.start as usize));
                    self.problem(ProblemKind::UnknownAnchor(name.into_owned()), event_span);
                    self.alias(None, event_span);
                }
                Event::Anchor { name, .. } => self.anchor(name.into_owned(), event_span),
                Event::DocumentEnd { .. } => return Ok(event_span.start as usize),
                _ => {}
            }
        }
        Ok(range.end as usize)
    }

    fn failure(&self, error: &ScanError, repaired: &RepairedInput<'_>) -> ParseFailure {
        let end = self.chunk.end as usize;
        let offset = repaired.original(error.marker().byte_offset().unwrap_or(0)).min(end);
        let new_repairs =
            repair::repair_parse_error(self.text, error.kind(), offset, end, self.is_in_flow());
        let (kind, readable) = match error.kind() {
            ErrorKind::DirectiveDisallowed => (ProblemKind::Directive, false),
            ErrorKind::RecursionLimitExceeded => (ProblemKind::Depth, false),
            _ => (ProblemKind::Syntax(error.info().clone()), true),
        };
        let span = if matches!(kind, ProblemKind::Directive) {
            let line = &self.text[offset..];
            Span::new(offset, offset + line.find(['\n', '\r']).unwrap_or(line.len()))
        } else {
            Span::at(offset)
        };
        ParseFailure { problem: SyntaxProblem::new(kind, span), offset, readable, new_repairs }
    }

    fn problem(&mut self, kind: ProblemKind, span: Span) {
        self.problems.push(SyntaxProblem::new(kind, span));
    }

    fn bytes(&self) -> &'s [u8] {
        self.text.as_bytes()
    }

    fn is_in_flow(&self) -> bool {
        self.frames.last().is_some_and(|frame| frame.flow)
    }

    /// Whether the next node is a key.
    fn at_key(&self) -> bool {
        self.frames.last().is_some_and(|frame| {
            !frame.sequence && (self.pending.len() - frame.first).is_multiple_of(2)
        })
    }

    fn push(&mut self, id: NodeId) {
        if self.frames.is_empty() {
            self.tree.root = Some(id);
        }
        self.pending.push(id);
    }

    fn push_scalar(&mut self, text: Cow<'_, str>, style: Style, span: Span) -> NodeId {
        let id = self.tree.push_scalar(text, style, span);
        self.push(id);
        id
    }

    /// Adds the properties of a node: its anchor number and its tag.
    fn properties(&mut self, id: NodeId, anchor: usize, tag: Option<(&EventTag, Span)>) {
        if anchor != 0 {
            if self.anchors.len() <= anchor {
                self.anchors.resize(anchor + 1, None);
            }
            self.anchors[anchor] = Some(id);
        }
        if let Some((tag, span)) = tag {
            self.problems.extend(portable::check_tag(self.bytes(), span));
            self.tree
                .side_tables_mut()
                .tags
                .insert(id, Tag { name: format!("{}{}", tag.handle(), tag.suffix()), span });
        }
    }

    fn anchor(&mut self, name: String, span: Span) {
        if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-')) {
            if !self.is_in_flow() {
                self.new_repairs.extend(repair::repair_anchor(self.bytes(), span.start as usize));
            }
            self.problem(
                ProblemKind::Unportable(
                    "an anchor name with characters other than letters, digits, `_` and `-`",
                ),
                span,
            );
        }
        self.last_end = self.last_end.max(span.end as usize);
        // The event follows its node's.
        if let Some(last) = self.tree.ids().next_back() {
            self.tree.side_tables_mut().anchors.insert(last, Anchor { name, span });
        }
    }

    fn scalar(
        &mut self,
        value: Cow<'_, str>,
        style: ScalarKind,
        anchor: usize,
        tag: Option<(&EventTag, Span)>,
        event_span: Span,
    ) {
        let key = self.at_key();
        let flow = self.is_in_flow();
        let start = event_span.start as usize;
        let end = event_span.end as usize;
        let missing = style == ScalarKind::Plain && start == end;
        let (text, span, style) = if missing {
            let offset =
                if anchor != 0 || tag.is_some() { start } else { self.empty_value_offset(start) };
            (Cow::Borrowed(""), Span::at(offset.max(self.last_end)), Style::Plain)
        } else {
            let (span, style) = match style {
                // These quotes were inserted by a repair.
                ScalarKind::SingleQuoted | ScalarKind::DoubleQuoted
                    if !matches!(self.bytes()[start], b'\'' | b'"') =>
                {
                    (event_span, Style::Plain)
                }
                ScalarKind::SingleQuoted => (event_span, Style::SingleQuoted),
                ScalarKind::DoubleQuoted => (event_span, Style::DoubleQuoted),
                ScalarKind::Literal => (self.block_scalar(event_span), Style::Literal),
                ScalarKind::Folded => (self.block_scalar(event_span), Style::Folded),
                _ => (event_span, Style::Plain),
            };
            (value, span, style)
        };
        portable::check_scalar(
            &self.text[span.range()],
            &text,
            style,
            flow,
            span,
            &mut self.problems,
        );
        if matches!(style, Style::Literal | Style::Folded) {
            self.problems.extend(portable::leading_tab_in_block(self.text, span.start as usize));
        }
        let plain = style == Style::Plain;
        if plain && flow && !missing {
            self.new_repairs
                .extend(repair::repair_flow_scalar(&self.bytes()[..self.chunk.end as usize], span));
        }
        let id = self.push_scalar(text, style, span);
        self.last_end = self.last_end.max(span.end as usize);
        if anchor != 0 || tag.is_some() {
            self.properties(id, anchor, tag);
        }
        if tag.is_some() || plain {
            self.check_scalar(id, key);
        }
        if self.frames.is_empty() {
            self.done = true;
        }
        if key && flow {
            self.check_flow_key(span);
        }
    }

    /// The offset of an empty value: after its colon or dash.
    fn empty_value_offset(&self, offset: usize) -> usize {
        match self.frames.last() {
            Some(frame) if frame.sequence => {
                tokens::after_dash(self.bytes(), self.last_end, offset)
            }
            Some(_) if !self.at_key() => {
                tokens::after_colon(self.bytes(), self.last_end, self.chunk.end as usize)
            }
            _ => offset,
        }
    }

    /// From the header to the last character of the content.
    fn block_scalar(&self, event_span: Span) -> Span {
        let bytes = self.bytes();
        let end = event_span.end as usize;
        // A repaired line break or `...` may precede the header.
        let before =
            &bytes[self.last_end.min(event_span.start as usize)..event_span.start as usize];
        let Some(start) = tokens::block_header(bytes, self.last_end, end).or_else(|| {
            let back = memchr::memrchr2(b'|', b'>', before)?;
            Some(event_span.start as usize - before.len() + back)
        }) else {
            return event_span;
        };
        Span::new(
            start,
            tokens::block_end(bytes, start, end.max(start + 1)).min(self.chunk.end as usize),
        )
    }

    /// Reports mismatched tags and numbers that JSON cannot represent.
    fn check_scalar(&mut self, id: NodeId, key: bool) {
        let NodeKind::Scalar { text, style } = self.tree.node(id).kind else {
            return;
        };
        let span = self.tree.span(id);
        if let Some(tag) = self.tree.side_tables().tags.get(&id) {
            if resolve::core_type(&tag.name) == Some("binary") {
                match resolve::decode_binary(text) {
                    Some(decoded) => drop(self.tree.side_tables_mut().decoded.insert(id, decoded)),
                    None => self.problem(ProblemKind::Tag("binary".to_owned()), span),
                }
                return;
            }
            if let Err(name) = resolve::resolve_tagged(&tag.name, text) {
                let name = name.to_owned();
                self.problem(ProblemKind::Tag(name), span);
                return;
            }
        }
        if matches!(text.as_bytes().first(), Some(b'.' | b'+' | b'-')) && !key {
            let resolved = self.tree.scalar(id, text, style);
            if matches!(resolved, Some(resolve::ResolvedScalar::Float(value)) if !value.is_finite())
            {
                self.problem(ProblemKind::NotFinite, span);
            }
        }
    }

    /// An implicit key must be on the same line as its colon.
    fn check_flow_key(&mut self, key: Span) {
        let bytes = self.bytes();
        let colon = tokens::after_colon(bytes, key.end as usize, self.chunk.end as usize);
        let broken = memchr::memchr2(b'\n', b'\r', &bytes[key.start as usize..colon]).is_some();
        if broken && colon > key.end as usize {
            let before =
                bytes[..key.start as usize].iter().rposition(|byte| !byte.is_ascii_whitespace());
            if before.is_none_or(|index| bytes[index] != b'?') {
                self.problem(
                    ProblemKind::Unportable("a key that is not on the same line as its colon"),
                    key,
                );
            }
        }
    }

    fn alias(&mut self, target: Option<NodeId>, span: Span) {
        self.aliases = true;
        let inside = target.filter(|target| self.frames.iter().any(|frame| frame.id == *target));
        if let Some(outer) = inside {
            let anchor = self.tree.side_tables().anchors.get(&outer);
            let name = anchor.map(|anchor| anchor.name.clone());
            self.problems.push(SyntaxProblem {
                kind: ProblemKind::SelfReference(name.unwrap_or_default()),
                span,
                related: anchor.map(|anchor| anchor.span),
            });
        }
        let target = if inside.is_some() { None } else { target };
        let id = self.tree.push_alias(target, span);
        self.push(id);
        self.last_end = self.last_end.max(span.end as usize);
        self.done |= self.frames.is_empty();
    }

    fn open(
        &mut self,
        sequence: bool,
        style: StructureStyle,
        anchor: usize,
        tag: Option<(&EventTag, Span)>,
        event_span: Span,
    ) -> Result<(), ParseFailure> {
        if self.frames.len() >= MAX_DEPTH {
            let offset = event_span.start as usize;
            return Err(ParseFailure {
                problem: SyntaxProblem::new(ProblemKind::Depth, Span::at(offset)),
                offset,
                readable: false,
                new_repairs: Vec::new(),
            });
        }
        let flow = style == StructureStyle::Flow;
        let mut start = event_span.start as usize;
        let under_key = self.frames.last().is_some_and(|frame| !frame.sequence && !frame.flow);
        if sequence && !flow && under_key {
            // The parser puts an unindented list where its first item is.
            start = tokens::first_dash(self.bytes(), self.last_end, start).unwrap_or(start);
        }
        let span = Span::new(start, event_span.end as usize).to(Span::at(start));
        let id = self.tree.push_collection(sequence, span);
        self.push(id);
        if flow {
            self.last_end = self.last_end.max(event_span.end as usize);
        }
        self.frames.push(OpenCollection { id, first: self.pending.len(), sequence, flow });
        self.properties(id, anchor, tag);
        Ok(())
    }

    /// Closes the innermost collection. `event_span` is `None` if the input is truncated.
    fn close(&mut self, event_span: Option<Span>) {
        let Some(frame) = self.frames.pop() else {
            return;
        };
        let children = self.pending.split_off(frame.first);
        let mut span = self.tree.span(frame.id);
        for child in [children.first(), children.last()].into_iter().flatten() {
            span = span.to(self.tree.span(*child));
        }
        // A flow collection ends at its bracket. A single pair in a flow sequence has none.
        if let Some(event_span) =
            event_span.filter(|event_span| frame.flow && !event_span.is_empty())
        {
            span = span.to(event_span);
        }
        self.last_end = self.last_end.max(span.end as usize);
        self.tree.set_children(frame.id, &children, span);
        if !frame.sequence && !merge::check_keys(&mut self.tree, frame.id, &mut self.problems) {
            self.merging.push(frame.id);
        }
        self.done |= self.frames.is_empty() && event_span.is_some();
        if self.at_key_before_last() && self.is_in_flow() && event_span.is_some() {
            self.check_flow_key(span);
        }
    }

    /// Whether the node that was just completed is a key.
    fn at_key_before_last(&self) -> bool {
        self.frames
            .last()
            .is_some_and(|frame| !frame.sequence && (self.pending.len() - frame.first) % 2 == 1)
    }
}

/// Converts an event's span to offsets in the original file.
fn original_span(span: &EventSpan, repaired: &RepairedInput<'_>) -> Span {
    span.byte_range().map_or(Span::at(repaired.original(0)), |range| {
        Span::new(repaired.original(range.start), repaired.original(range.end))
    })
}
