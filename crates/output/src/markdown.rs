//! Writes documents as Markdown, and escapes text for it.

use std::ops::Range;

use comfy_table::ContentArrangement;
use comfy_table::presets::ASCII_MARKDOWN;
use cpcap_base::sanitize;

use super::{DocumentBlock, DocumentTable, ListMarker, TableCell};

/// The maximum size of a pull request comment in bytes, safely below GitHub's limit.
pub(crate) const COMMENT_LIMIT: usize = 60_000;

/// Renders blocks, separated by blank lines.
pub(super) fn render_blocks(blocks: &[DocumentBlock]) -> String {
    let mut out = String::new();
    let mut in_list = false;
    let mut margin = 0;
    for (index, block) in blocks.iter().enumerate() {
        // The next block adds its own blank line.
        if matches!(block, DocumentBlock::Blank) && index + 1 < blocks.len() {
            continue;
        }
        let is_item = matches!(block, DocumentBlock::Item(..));
        if index > 0 && !(in_list && is_item) {
            out.push('\n');
        }
        in_list = is_item;
        match block {
            DocumentBlock::Item(marker, content) => {
                let marker = match marker {
                    ListMarker::Bullet => "- ".to_owned(),
                    ListMarker::Number(number) => format!("{number}. "),
                    ListMarker::Below => " ".repeat(margin),
                };
                margin = marker.len();
                out.extend([marker, render_blocks(std::slice::from_ref(&**content))]);
            }
            DocumentBlock::Heading(text) => out.extend(["## ", &escape_paragraph(text), "\n"]),
            DocumentBlock::Line(spans)
            | DocumentBlock::Verbatim(spans)
            | DocumentBlock::Flow(spans) => {
                let text: String = spans.iter().map(|span| span.text.as_str()).collect();
                out.extend([&escape_paragraph(&text), "\n"]);
            }
            DocumentBlock::Paragraph(content) => {
                out.extend([&escape_paragraph(&content.text.text), "\n"]);
            }
            DocumentBlock::List(entries) => entries.iter().for_each(|entry| {
                let text = if entry.is_symbol {
                    format!("`{}`: {}", entry.term, escape_paragraph(&entry.text))
                } else {
                    escape_paragraph(&format!("{}: {}", entry.term, entry.text))
                };
                out.extend(["- ", &text, "\n"]);
            }),
            DocumentBlock::Table(content) => write_table(content, &mut out),
            DocumentBlock::Remark(blocks) => out.push_str(&render_blocks(blocks)),
            // Grids are terminal-only, and a trailing blank line was written above.
            DocumentBlock::Grid(_) | DocumentBlock::Blank => {}
        }
    }
    out
}

fn write_table(source: &DocumentTable, out: &mut String) {
    let cells = |cells: &[TableCell]| {
        cells.iter().map(|cell| escape_cell(&cell.lines.replace('\n', " "))).collect::<Vec<_>>()
    };
    if source.aligned {
        let mut table = comfy_table::Table::new();
        table
            .load_style(ASCII_MARKDOWN)
            .set_content_arrangement(ContentArrangement::Disabled)
            .force_no_tty();
        table.set_header(cells(&source.header));
        table.add_rows(source.rows.iter().map(|row| cells(row)));
        return out.extend([&table.to_string(), "\n"]);
    }
    let mut line = |cells: &[String]| out.extend(["| ", &cells.join(" | "), " |\n"]);
    line(&cells(&source.header));
    line(&vec!["---".to_owned(); source.header.len()]);
    source.rows.iter().for_each(|row| line(&cells(row)));
}

/// Escapes all markup except single-backtick code spans.
pub fn escape_paragraph(text: &str) -> String {
    let text = sanitize::escape_line(text);
    let text = text.trim();
    escape_markup(text, &find_code_spans(text), false)
}

/// Escapes all markup in a table cell.
fn escape_cell(text: &str) -> String {
    escape_markup(sanitize::escape_line(text).trim(), &[], true)
}

/// Escapes only the characters that would act as markup, so that the source stays readable.
fn escape_markup(text: &str, code: &[Range<usize>], is_cell: bool) -> String {
    let (text, code) = quote_references(text, code);
    let text = text.as_str();
    let mut plain = vec![true; text.len()];
    code.iter().for_each(|range| plain[range.clone()].fill(false));
    let flanks = emphasis_delimiters(text);
    let count = |c: char| {
        text.char_indices()
            .filter(|(offset, other)| *other == c && plain[*offset] && flanks[*offset])
            .nth(1)
    };
    // Emphasis needs at least two delimiters.
    let pairs = ['*', '_', '~'].map(|c| (c, count(c).is_some()));
    let backticks = !code.is_empty() || text.matches('`').nth(1).is_some();
    let first = if is_cell { None } else { block_marker_offset(text) };
    let mut out = String::with_capacity(text.len());
    for (offset, c) in text.char_indices() {
        let next = text[offset + c.len_utf8()..].chars().next();
        let needed = match c {
            '\\' => next.is_none_or(|next| next.is_ascii_punctuation()),
            '|' => is_cell,
            '`' => backticks,
            '*' | '_' | '~' => pairs.contains(&(c, true)) && flanks[offset],
            '<' => next.is_some_and(|next| next.is_ascii_alphabetic() || "/!?".contains(next)),
            '[' => next == Some('^'),
            ']' => next.is_some_and(|next| "([:".contains(next)),
            '&' => next.is_some_and(|next| next == '#' || next.is_ascii_alphanumeric()),
            _ => false,
        };
        if plain[offset] && (needed || first == Some(offset)) {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

/// Marks the offsets of `*`, `_` and `~` runs that could open or close emphasis. Runs between
/// spaces cannot, nor can `_` inside a word.
fn emphasis_delimiters(text: &str) -> Vec<bool> {
    let is_word = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    let is_blank = |c: Option<char>| c.is_none_or(char::is_whitespace);
    let mut flanks = vec![false; text.len()];
    let mut offset = 0;
    let mut before = None;
    while let Some(c) = text[offset..].chars().next() {
        let rest = text[offset..].trim_start_matches(c);
        let end = text.len() - rest.len();
        if matches!(c, '*' | '_' | '~') {
            let after = rest.chars().next();
            let in_word = c == '_' && is_word(before) && is_word(after);
            flanks[offset..end].fill(!(is_blank(before) && is_blank(after) || in_word));
        }
        offset = end;
        before = Some(c);
    }
    flanks
}

/// Returns the offset of a character that would start a heading, quote, list item or rule.
fn block_marker_offset(text: &str) -> Option<usize> {
    let after = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let digits = text.len() - after.len();
    let is_end = |rest: &str| rest.is_empty() || rest.starts_with(' ');
    let is_opener = match text.chars().next()? {
        '#' | '>' => true,
        c @ ('-' | '+' | '*' | '_' | '~') => {
            is_end(&text[1..])
                || text.chars().all(|other| other == c || other == ' ')
                || text.starts_with("~~~")
        }
        '[' => ["[ ]", "[x]", "[X]"].iter().any(|task| text.starts_with(task)),
        _ if digits > 0 && after.starts_with(['.', ')']) && is_end(&after[1..]) => {
            return Some(digits);
        }
        _ => false,
    };
    is_opener.then_some(0)
}

/// Escapes text for a pull request comment. Code spans are kept, because escapes do not work inside
/// them.
pub(crate) fn escape_comment(text: &str) -> String {
    let text = sanitize::escape_prose(text);
    let (text, spans) = quote_references(&text, &find_code_spans(&text));
    let mut escaped = String::with_capacity(text.len());
    let mut offset = 0;
    for code in spans {
        escape_plain(&text[offset..code.start], &mut escaped);
        escaped.push_str(&text[code.clone()]);
        offset = code.end;
    }
    escape_plain(&text[offset..], &mut escaped);
    escaped
}

/// Escapes text for a table cell in a pull request comment. A `|` would end the cell even inside a
/// code span, so text that has one loses its code spans.
pub(crate) fn escape_comment_cell(text: &str) -> String {
    if text.contains('|') { escape_comment(&text.replace('`', "'")) } else { escape_comment(text) }
}

/// Wraps mentions, issue references and URLs in code spans, and returns the new text with all its
/// code spans. Escaping is not enough, because GitHub and GitLab link them after rendering.
fn quote_references(text: &str, code: &[Range<usize>]) -> (String, Vec<Range<usize>>) {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"@#!_-./:".contains(c);
    let mut out = String::with_capacity(text.len());
    let mut spans = Vec::new();
    let mut position = 0;
    for span in code.iter().cloned().chain(std::iter::once(text.len()..text.len())) {
        for piece in text[position..span.start].split_inclusive(is_separator) {
            let word = piece.trim_end_matches(|c| is_separator(c) || matches!(c, '.' | ':'));
            if is_reference(word) {
                // Adjacent backticks would merge into a longer delimiter.
                if out.ends_with('`') {
                    out.push(' ');
                }
                spans.push(out.len()..out.len() + word.len() + 2);
                out.extend(["`", word, "`"]);
                if text[position + word.len()..].starts_with('`') {
                    out.push(' ');
                }
                out.push_str(&piece[word.len()..]);
            } else {
                out.push_str(piece);
            }
            position += piece.len();
        }
        position = span.end;
        if !span.is_empty() {
            spans.push(out.len()..out.len() + span.len());
            out.push_str(&text[span]);
        }
    }
    (out, spans)
}

/// Returns whether a word contains `@name`, `#1`, `!1`, `GH-1` or a URL.
fn is_reference(word: &str) -> bool {
    let bytes = word.as_bytes();
    (0..bytes.len()).any(|start| {
        matches!(
            bytes[start..],
            [b'@', _, ..]
                | [b'#' | b'!', b'0'..=b'9', ..]
                | [b'G' | b'g', b'H' | b'h', b'-', b'0'..=b'9', ..]
                | [b':', b'/', b'/', ..]
                | [b'w', b'w', b'w', b'.', ..]
        )
    })
}

/// Returns the ranges of single-backtick code spans, including their delimiters.
pub(super) fn find_code_spans(text: &str) -> Vec<Range<usize>> {
    let mut spans = Vec::new();
    let mut offset = 0;
    while let Some(start) = text[offset..].find('`').map(|start| offset + start) {
        let run = text[start..].len() - text[start..].trim_start_matches('`').len();
        offset = start + run;
        let end = if run == 1 { find_lone_backtick(&text[offset..]) } else { None };
        if let Some(end) = end.filter(|end| !text[offset..offset + end].contains('\n')) {
            offset += end + 1;
            spans.push(start..offset);
        }
    }
    spans
}

/// Finds the first backtick that is not part of a longer run.
fn find_lone_backtick(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let is_backtick = |offset: usize| bytes.get(offset) == Some(&b'`');
    (0..bytes.len()).find(|offset| {
        is_backtick(*offset)
            && !is_backtick(offset + 1)
            && !(*offset > 0 && is_backtick(offset - 1))
    })
}

fn escape_plain(text: &str, escaped: &mut String) {
    for c in text.chars() {
        match c {
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            '\\' | '|' | '*' | '_' | '[' | ']' | '#' | '`' | '~' | '$' => escaped.extend(['\\', c]),
            _ => escaped.push(c),
        }
    }
}

#[cfg(test)]
mod tests {
    use pulldown_cmark::{Event, Options, Parser, Tag};

    use super::*;

    #[test]
    fn names_keep_their_notation() {
        for text in [
            "Standard_D4s_v5",
            "1.33.6*",
            "[NVMe, SCSI]*",
            "spec.machineImages[0].versions[1]",
            "`capabilityFlavors[n]` of `a_*_b`",
            ">= 1.33, < 2",
            "a \\ b",
            "C:\\temp",
            "a < b & c",
        ] {
            assert_eq!(escape_paragraph(text).replace("\\>", ">"), text);
        }
        assert_eq!(escape_cell("größe|groß"), "größe\\|groß");
        assert_eq!(escape_cell("a `b` c"), "a \\`b\\` c");
    }

    /// Returns the rendered text, and whether it has markup other than code spans.
    fn rendered(markdown: &str) -> (String, bool) {
        let options = Options::ENABLE_TABLES
            | Options::ENABLE_STRIKETHROUGH
            | Options::ENABLE_TASKLISTS
            | Options::ENABLE_FOOTNOTES;
        let mut text = String::new();
        let mut is_markup = false;
        for event in Parser::new_ext(markdown, options) {
            match event {
                Event::Text(content) | Event::Code(content) => text.push_str(&content),
                Event::Start(tag) => {
                    is_markup |= !matches!(
                        tag,
                        Tag::Paragraph
                            | Tag::List(None)
                            | Tag::Item
                            | Tag::Table(_)
                            | Tag::TableHead
                            | Tag::TableRow
                            | Tag::TableCell
                    );
                }
                Event::End(_) => {}
                _ => is_markup = true,
            }
        }
        (text, is_markup)
    }

    #[test]
    #[ignore = "slow sweep"]
    fn a_reader_sees_what_was_written() {
        let mut random = fastrand::Rng::with_seed(7);
        let characters: Vec<char> = " ab1*_`<>[]()!&;#~-+|\\.:=^/x".chars().collect();
        for _ in 0..50_000 {
            let text: String =
                (0..random.usize(1..12)).filter_map(|_| random.choice(&characters)).collect();
            let text = text.trim();
            let seen = |text: &str| text.replace(['`', ' '], "");
            let block = escape_paragraph(text);
            for (form, markdown) in [
                ("paragraph", block.clone()),
                ("list", format!("- {block}")),
                ("cell", format!("| h |\n| --- |\n| {} |", escape_cell(text))),
            ] {
                let (found, is_markup) = rendered(&markdown);
                let found = if form == "cell" { found.trim_prefix('h') } else { &found };
                assert!(
                    !is_markup && seen(found) == seen(text),
                    "{form}: {text:?} {markdown:?} {found:?}"
                );
            }
        }
    }

    #[test]
    fn code_is_kept_and_all_else_is_escaped() {
        for (text, escaped) in [
            ("image `Standard_D4s_v5`: a_b", "image `Standard_D4s_v5`: a\\_b"),
            ("constraint `>= 1.33`, a < b", "constraint `>= 1.33`, a &lt; b"),
            ("`a` and `b`", "`a` and `b`"),
            ("an open `<img>", "an open \\`&lt;img&gt;"),
            ("two ``<b>`` of them", "two \\`\\`&lt;b&gt;\\`\\` of them"),
            ("`a``<b>`", "`a``<b>`"),
            ("@me `@you`", "`@me` `@you`"),
        ] {
            assert_eq!(escape_comment(text), escaped, "{text}");
        }
    }
}
