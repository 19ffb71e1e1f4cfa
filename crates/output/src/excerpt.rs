//! Draws labelled source excerpts. This is the only module that uses miette.

use std::borrow::Cow;
use std::collections::HashMap;
use std::fmt;
use std::io;

use cpcap_base::finding::Severity;
use cpcap_base::sanitize;
use cpcap_base::secrets::{FileKind, MaskedSource};
use cpcap_base::source::{FileId, Place, Source, Sources, Span};
use cpcap_base::text::KnownSecrets;
use miette::{
    Diagnostic, GraphicalReportHandler, GraphicalTheme, LabeledSpan, MietteError,
    MietteSpanContents, Severity as MietteSeverity, SourceCode, SourceSpan, SpanContents,
    ThemeCharacters, ThemeStyles,
};
use textwrap::core::Word;
use textwrap::{WordSeparator, WordSplitter};

use crate::TerminalOptions;
use crate::runner_commands::escape_runner_commands;
use crate::wrap::{LongWordPolicy, display_width, split_words, wrap_text};

/// Lines of context around a label.
const CONTEXT_LINES: usize = 1;
/// Longer context lines are omitted, and longer labelled lines are cropped around the label.
pub(crate) const LONG_LINE: usize = 400;
/// The width of the line number gutter.
const GUTTER: usize = 8;
/// The width of the gutter and the connector before a label.
const LABEL_GUTTER: usize = 12;
/// The minimum wrapping width for labels.
const MIN_LABEL_WIDTH: usize = 12;
/// The minimum width of an excerpt, in columns.
const MIN_WIDTH: usize = 60;

/// A message with the source location to show.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Excerpt<'e> {
    pub message: &'e str,
    /// A title, such as the path to a value.
    pub title: Option<ExcerptTitle<'e>>,
    pub severity: Severity,
    pub help: Option<&'e str>,
    pub place: Place,
    /// Additional labels in the same file.
    pub labels: &'e [(Span, &'e str)],
}

impl<'e> Excerpt<'e> {
    /// Creates an excerpt without a title or help, for a related location.
    pub(crate) fn note(message: &'e str, place: Place, labels: &'e [(Span, &'e str)]) -> Self {
        Self { message, title: None, severity: Severity::Note, help: None, place, labels }
    }
}

/// An excerpt title, with a trusted prefix that may contain a hyperlink.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExcerptTitle<'e> {
    pub prefix: &'e str,
    /// The display width of the prefix.
    pub prefix_width: usize,
    /// The untrusted part, which comes from a manifest.
    pub path: &'e str,
}

impl ExcerptTitle<'_> {
    /// Formats the title, wrapping it if necessary.
    fn text(self, limit: usize) -> String {
        let input_text = sanitize::escape_line(self.path);
        if self.prefix.is_empty() || input_text.is_empty() {
            return format!("{}{input_text}", self.prefix);
        }
        if self.prefix_width + 1 + display_width(&input_text) <= limit {
            return format!("{} {input_text}", self.prefix);
        }
        let available = limit.saturating_sub(2);
        let lines = wrap_text(&input_text, available, available, LongWordPolicy::Overflow);
        format!("{}\n  {}", self.prefix, lines.join("\n  "))
    }
}

pub(crate) struct ExcerptRenderer<'a> {
    sources: &'a Sources,
    handler: GraphicalReportHandler,
    width: usize,
    texts: HashMap<FileId, QuotedFile<'a>>,
    /// Set if all files are of one kind.
    kind: Option<FileKind>,
    /// Hidden in every file.
    secrets: KnownSecrets,
}

struct QuotedFile<'a> {
    masked: MaskedSource<'a>,
    /// Has no unsafe characters, but the same byte offsets.
    sanitized: Cow<'a, str>,
}

impl<'a> ExcerptRenderer<'a> {
    pub(crate) fn new(sources: &'a Sources, options: TerminalOptions) -> Self {
        let theme = GraphicalTheme {
            characters: ThemeCharacters::unicode(),
            styles: if options.color { ThemeStyles::ansi() } else { ThemeStyles::none() },
        };
        let handler = GraphicalReportHandler::new_themed(theme)
            .with_width(options.width)
            .with_links(false)
            .with_context_lines(CONTEXT_LINES)
            .with_wrap_lines(true)
            // Do not split names, dates, paths or commands.
            .with_word_separator(WordSeparator::Custom(|line| {
                Box::new(split_words(line).map(Word::from))
            }))
            .with_break_words(false)
            .with_word_splitter(WordSplitter::NoHyphenation)
            .without_cause_chain();
        let secrets = sources.list_message_secrets();
        Self { sources, handler, width: options.width, texts: HashMap::new(), kind: None, secrets }
    }

    /// Creates a renderer for cpcap's own files, all of whose fields it knows.
    pub(crate) fn for_settings(sources: &'a Sources, options: TerminalOptions) -> Self {
        Self { kind: Some(FileKind::Known), ..Self::new(sources, options) }
    }

    /// Appends a rendered excerpt to `out`.
    pub(crate) fn draw(&mut self, excerpt: &Excerpt<'_>, out: &mut String) -> io::Result<()> {
        let source = self.sources.get(excerpt.place.file);
        let file = self.texts.entry(excerpt.place.file).or_insert_with(|| {
            let kind = self.kind.unwrap_or_else(|| source.classify_for_excerpts());
            let mut known = self.sources.find_known_secrets(excerpt.place.file);
            known.extend(self.secrets.values().to_vec());
            QuotedFile {
                masked: MaskedSource::new(source, kind, known),
                sanitized: sanitize::mask_unsafe_characters(source.text()),
            }
        });
        let concealed = conceal_values(file, source, excerpt);
        let text = concealed.as_deref().unwrap_or(&file.sanitized);
        let window = self.width.max(MIN_WIDTH).saturating_sub(GUTTER);
        let label = |(span, text): &(Span, &str)| {
            let hook = span.start as usize + first_line_span(source, *span).len() / 2;
            let line = source.line_span(source.line_index(span.start)).range();
            // In a cropped line, columns count from the start of the visible part.
            let cut = crop_start(source, excerpt.place.span, window)
                .filter(|start| line.contains(start))
                .unwrap_or(line.start);
            let column = source.text().get(cut..hook).map_or(0, display_width);
            let available = self.width.saturating_sub(LABEL_GUTTER + column);
            let available = available.max(MIN_LABEL_WIDTH);
            let text = sanitize::escape_text(text);
            let lines = wrap_text(&text, available, available, LongWordPolicy::Overflow);
            LabeledSpan::new_with_span(Some(lines.join("\n")), first_line_span(source, *span))
        };
        let first =
            LabeledSpan::new_primary_with_span(None, first_line_span(source, excerpt.place.span));
        let diagnostic = ExcerptDiagnostic {
            message: sanitize::escape_text(excerpt.message).into_owned(),
            code: excerpt.title.map(|title| title.text(self.width)),
            severity: excerpt.severity,
            help: excerpt.help.map(|help| sanitize::escape_text(help).into_owned()),
            source: IndexedSource { source, text, window },
            labels: std::iter::once(first).chain(excerpt.labels.iter().map(label)).collect(),
        };
        let start = out.len();
        self.handler
            .render_report(out, &diagnostic)
            .map_err(|_| io::Error::other("an excerpt could not be drawn"))?;
        // Remove miette's blank line after the title, to keep long reports compact.
        if excerpt.title.is_some()
            && let Some(blank) = out[start..].find("\n\n")
        {
            out.remove(start + blank);
        }
        let drawn = escape_runner_commands(out.split_off(start));
        out.push_str(&drawn);
        Ok(())
    }

    /// Renders only the location and source lines. Returns `None` if rendering fails.
    pub(crate) fn render_lines(&mut self, place: Place, labels: &[(Span, &str)]) -> Option<String> {
        let excerpt = Excerpt::note("", place, labels);
        let mut text = String::new();
        self.draw(&excerpt, &mut text).ok()?;
        let (lines, _) = text.split_once('╭')?.1.rsplit_once('╰')?;
        let (place, lines) = lines.trim_end().split_once('\n')?;
        let place = place.trim_matches(['─', '[', ']']);
        Some(format!("{place}\n{lines}"))
    }
}

/// Clips a span to its first line.
fn first_line_span(source: &Source, span: Span) -> SourceSpan {
    let line_end = source.line_span(source.line_index(span.start)).end;
    let end = span.end.min(line_end).max(span.start);
    (span.start as usize, (end - span.start) as usize).into()
}

#[derive(Debug)]
struct ExcerptDiagnostic<'a> {
    message: String,
    code: Option<String>,
    severity: Severity,
    help: Option<String>,
    source: IndexedSource<'a>,
    labels: Vec<LabeledSpan>,
}

impl fmt::Display for ExcerptDiagnostic<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for ExcerptDiagnostic<'_> {}

impl Diagnostic for ExcerptDiagnostic<'_> {
    fn code<'a>(&'a self) -> Option<Box<dyn fmt::Display + 'a>> {
        self.code.as_ref().map(|code| Box::new(code) as Box<dyn fmt::Display>)
    }

    fn severity(&self) -> Option<MietteSeverity> {
        Some(match self.severity {
            Severity::Error => MietteSeverity::Error,
            Severity::Warning => MietteSeverity::Warning,
            Severity::Note => MietteSeverity::Advice,
        })
    }

    fn help<'a>(&'a self) -> Option<Box<dyn fmt::Display + 'a>> {
        self.help.as_ref().map(|help| Box::new(help) as Box<dyn fmt::Display>)
    }

    fn source_code(&self) -> Option<&dyn SourceCode> {
        Some(&self.source)
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        Some(Box::new(self.labels.iter().cloned()))
    }
}

/// Overwrites the hidden values in the lines that an excerpt can show. Byte offsets are preserved.
/// Returns `None` if there is no such value.
fn conceal_values(
    file: &mut QuotedFile<'_>,
    source: &Source,
    excerpt: &Excerpt<'_>,
) -> Option<String> {
    let spans = excerpt.labels.iter().map(|(span, _)| *span);
    let marked: Vec<Span> = spans.chain([excerpt.place.span]).collect();
    let mut hidden = Vec::new();
    for span in &marked {
        let line = source.line_index(span.start);
        // miette joins excerpts that touch.
        let reach = if marked.len() > 1 { CONTEXT_LINES + 1 } else { CONTEXT_LINES };
        for shown in line.saturating_sub(reach)..source.line_starts().len().min(line + reach + 1) {
            hidden.extend(file.masked.find_hidden(source.line_span(shown).range(), &marked));
        }
    }
    if hidden.is_empty() {
        return None;
    }
    let mut bytes = file.sanitized.as_bytes().to_vec();
    for range in hidden {
        bytes.get_mut(range).unwrap_or_default().fill(b'*');
    }
    Some(String::from_utf8(bytes).unwrap_or_else(|_| "*".repeat(file.sanitized.len())))
}

/// A miette source that uses the line table. The built-in sources rescan the file for every span.
#[derive(Debug)]
struct IndexedSource<'a> {
    source: &'a Source,
    /// The sanitized text, with the same byte offsets as the source.
    text: &'a str,
    /// The number of source columns that can be displayed.
    window: usize,
}

impl SourceCode for IndexedSource<'_> {
    fn read_span<'a>(
        &'a self,
        span: &SourceSpan,
        before: usize,
        after: usize,
    ) -> Result<Box<dyn SpanContents<'a> + 'a>, MietteError> {
        let source = self.source;
        let text = self.text;
        let from = span.offset();
        let to = span.offset() + span.len();
        if to > text.len() {
            return Err(MietteError::OutOfBounds);
        }
        let line_of = |offset: usize| source.line_index(Span::at(offset).start);
        let bounds = |line: usize| source.line_span(line).range();
        let first = line_of(from);
        let last = line_of(to.saturating_sub(1).max(from));
        // The text of a stored object lacks some lines of its export.
        let number =
            |line: usize| source.position(Span::at(bounds(line).start).start).line as usize;
        let is_short = |line: &usize| {
            bounds(*line).len() <= LONG_LINE && number(*line) + first == number(first) + *line
        };
        let above = (first.saturating_sub(before)..first)
            .rev()
            .take_while(is_short)
            .last()
            .unwrap_or(first);
        let below = (last + 1..=last + after)
            .take_while(|line| *line < source.line_starts().len())
            .take_while(is_short)
            .last();
        let mut line = above;
        // Without context miette asks for the position of the span itself.
        let mut start = if before == 0 { from } else { bounds(above).start };
        let mut end = bounds(below.unwrap_or(last)).end;
        // A line that is too long is shown as a window around the span.
        if before > 0
            && let Some(cut) = crop_start(source, Span::new(from, to), self.window)
        {
            start = cut;
            line = first;
        }
        if bounds(last).len() > LONG_LINE {
            let window_end = start.max(bounds(last).start) + self.window;
            end = text.floor_char_boundary(window_end.max(to).min(bounds(last).end));
        }
        let column = source.position(Span::at(start).start).column as usize - 1;
        let data = &text.as_bytes()[start..end];
        // miette uses the line count to merge overlapping excerpts.
        let lines = below.unwrap_or(last) + 1 - line;
        Ok(Box::new(MietteSpanContents::new_named(
            sanitize::escape_line(source.name()).into_owned(),
            data,
            (start, end - start).into(),
            number(line) - 1,
            column,
            lines,
        )))
    }
}

/// Returns where to crop a line so that the span is visible, or `None` if no cropping is needed.
fn crop_start(source: &Source, span: Span, window: usize) -> Option<usize> {
    let line = source.line_span(source.line_index(span.start)).range();
    let end = (span.end as usize).min(line.end);
    if line.len() <= window || end.saturating_sub(line.start) <= window {
        return None;
    }
    let start = (span.start as usize).saturating_sub(window / 3);
    Some(source.text().floor_char_boundary(start.max(line.start)))
}
