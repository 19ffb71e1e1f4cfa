//! Finishes a document: handles truncation, trailing content and checks that need the whole tree.

use std::borrow::Cow;

use granit_parser::{Event, Parser};

use super::{ParseFailure, RepairSet, TreeBuilder};
use crate::text::Span;
use crate::yaml::tree::{Node, NodeKind, Style};
use crate::yaml::{ProblemKind, YamlDocument, alias, merge, portable, tokens};

impl<'s> TreeBuilder<'s> {
    /// Finishes parsing the chunk, successfully or not.
    pub(super) fn conclude(
        mut self,
        result: Result<usize, ParseFailure>,
        repairs: &RepairSet,
    ) -> YamlDocument<'s> {
        let mut incomplete = false;
        match result {
            Ok(end) => drop(self.report_ignored_content(end, false)),
            Err(failure) => {
                let mut offset = failure.offset;
                // A flow collection may turn out to be a key, so the parser holds it back; read it
                // without what follows.
                if self.tree.is_empty() && failure.readable {
                    let mut shorter = TreeBuilder::new(self.text, self.chunk);
                    let clean =
                        shorter.run(Span::new(self.chunk.start as usize, offset), repairs).is_ok();
                    if clean && shorter.done && !shorter.has_block_root() {
                        offset = shorter.last_end;
                        self = shorter;
                    }
                }
                if !(self.done && self.report_ignored_content(offset, true)) {
                    incomplete = true;
                    self.cut_last(offset);
                    self.problems.push(failure.problem);
                    self.close_all();
                }
            }
        }
        self.finish(incomplete)
    }

    /// Shortens a multi-line plain scalar before a syntax error to its first line. The other lines
    /// are unlikely to belong to it.
    fn cut_last(&mut self, offset: usize) {
        let text = self.text;
        let Some(last) = self.tree.ids().next_back() else {
            return;
        };
        let Node { kind, span } = self.tree.node(last);
        let NodeKind::Scalar { style: Style::Plain, .. } = kind else {
            return;
        };
        let raw = &text[span.range()];
        let reaches_error =
            text.get(span.end as usize..offset).is_some_and(|between| between.trim().is_empty());
        if reaches_error && let Some((first, _)) = raw.split_once(['\n', '\r']) {
            let start = span.start as usize;
            let length = first.trim_end().len();
            self.tree.cut_last(Span::new(start, start + length));
        }
    }

    /// Closes all open collections. A trailing key gets an empty value.
    fn close_all(&mut self) {
        while let Some(frame) = self.frames.last() {
            self.tree.side_tables_mut().open.push(frame.id);
            if self.at_key_before_last() {
                let offset = self.empty_value_offset(self.last_end).max(self.last_end);
                let missing = self.push_scalar(Cow::Borrowed(""), Style::Plain, Span::at(offset));
                self.tree.side_tables_mut().open.push(missing);
                self.last_end = offset;
            }
            self.close(None);
        }
    }

    /// Whether the root is a block collection: what follows one is read as its next entry, not as
    /// the end of the document.
    fn has_block_root(&self) -> bool {
        let Some(root) = self.tree.root else {
            return true;
        };
        !matches!(self.tree.node(root).kind, NodeKind::Scalar { .. } | NodeKind::Alias(_))
            && !matches!(self.bytes().get(self.tree.span(root).start as usize), Some(b'[' | b'{'))
    }

    /// Reports content after the end of the document, which kubectl drops. After an unmarked end
    /// kubectl still looks at the next token; returns whether kubectl can read that one.
    fn report_ignored_content(&mut self, from: usize, unmarked: bool) -> bool {
        let bytes = self.bytes();
        let end = self.chunk.end as usize;
        let offset = tokens::next_token(bytes, from, end);
        if unmarked && !can_scan_token(&self.text[..end], offset) {
            return false;
        }
        if let Some(dropped) = tokens::trailing_content(self.text, offset, end) {
            self.problem(ProblemKind::IgnoredContent, dropped);
        }
        true
    }

    /// go-yaml ends a document only where one began.
    fn check_lone_end(&mut self) {
        let end = self.chunk.end as usize;
        let offset = tokens::next_token(self.bytes(), self.last_end, end);
        if self.text[offset..end].starts_with("...") {
            self.problem(
                ProblemKind::Unportable("`...` before any content"),
                Span::new(offset, offset + 3),
            );
        }
    }

    fn finish(mut self, incomplete: bool) -> YamlDocument<'s> {
        if self.tree.is_empty() {
            self.check_lone_end();
        }
        if self.aliases {
            alias::enforce_budget(&mut self.tree, &mut self.problems);
        }
        for mapping in std::mem::take(&mut self.merging) {
            merge::apply_merge_keys(&mut self.tree, mapping, &mut self.problems);
        }
        if let Some(dropped) = portable::empty_collection_as_key(&self.tree) {
            // go-yaml forgets that an empty collection may be a key: the document ends after it.
            self.problems.retain(|problem| !matches!(problem.kind, ProblemKind::Key(_)));
            let rest = self.tree.span(dropped).end as usize;
            self.tree.root = Some(dropped);
            let length = self.text[rest..self.chunk.end as usize].trim_end().len();
            self.problem(ProblemKind::IgnoredContent, Span::new(rest, rest + length));
        }
        portable::check_characters(self.text, self.chunk, &self.tree, &mut self.problems);
        portable::check_tabs(self.text, self.chunk, &self.tree, &mut self.problems);
        self.tree.trim();
        YamlDocument {
            index: 0,
            span: self.chunk,
            tree: self.tree,
            problems: self.problems,
            json: false,
            incomplete,
            quick: false,
        }
    }
}

/// Whether kubectl can scan the token at `offset` without an error.
fn can_scan_token(text: &str, offset: usize) -> bool {
    let rest = &text[offset..];
    let bytes = text.as_bytes();
    let before = &bytes[offset - tokens::byte_column(bytes, offset)..offset];
    match rest.as_bytes().first() {
        Some(b'@' | b'`' | b'%') => false,
        // Block indicators need a line of their own here.
        Some(b':' | b'-' | b'?') if rest.as_bytes().get(1).is_none_or(u8::is_ascii_whitespace) => {
            before.iter().all(|byte| *byte == b' ')
        }
        Some(b'"' | b'\'') => Parser::new_from_str(rest)
            .take_while(|event| !matches!(event, Ok((Event::Scalar { .. }, _))))
            .all(|event| event.is_ok()),
        _ => !before.contains(&b'\t'),
    }
}
