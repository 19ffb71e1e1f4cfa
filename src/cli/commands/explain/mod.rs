//! `cpcap explain`: prints the documentation of a rule, risk or code, formatted on a terminal and as
//! Markdown otherwise.

pub(in crate::cli) mod args;

use cpcap_base::config::risk::{RISK_NAMES, RiskKind};
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_linter::rules;
use cpcap_linter::rules::suggestions::did_you_mean;
use cpcap_output::findings::codes::CODES;
use cpcap_output::views::codes::{code_index, code_page, select_codes};
use cpcap_output::views::risks::{risk_index, risk_page};
use cpcap_output::views::rule_page::adapt_page;
use cpcap_output::wrap::{LongWordPolicy, wrap_text};
use cpcap_output::{Color, Document, StyledText, TerminalOptions, TextStyle};

use crate::cli::commands::rules::args::{RulesArgs, RulesFormat};

use args::ExplainArgs;

/// Longer lines are hard to read.
const MAX_WIDTH: usize = 100;

pub(in crate::cli) fn run(args: &ExplainArgs, io: &mut Io<'_>) -> CliResult {
    let name = args.rule.as_str();
    if let Some(kind) = RiskKind::from_code(name) {
        return print_page(args, kind.summary(), &risk_page(kind), io);
    }
    if matches!(name, "risks" | "check/risk") {
        return print_page(args, &RISK_NAMES.join(", "), &risk_index(), io);
    }
    match &select_codes(name)[..] {
        [] => {}
        [code] => return print_page(args, code.title, &code_page(code), io),
        codes => {
            let names: Vec<&str> = codes.iter().map(|entry| entry.code).collect();
            return print_page(args, &names.join(", "), &code_index(codes), io);
        }
    }
    let Some(rule) = rules::find(name) else {
        if rules::all().any(|rule| rule.group() == name) {
            // Groups have no documentation, so list their rules instead.
            let group = RulesArgs {
                rules: vec![name.to_owned()],
                format: RulesFormat::default(),
                display: args.display,
            };
            return super::rules::run(&group, io);
        }
        let names = rules::all()
            .flat_map(|rule| [rule.name, rule.group()])
            .chain(CODES.iter().map(|entry| entry.code));
        let hint =
            did_you_mean(name, names.chain(RISK_NAMES.iter().copied()).chain(["risks", "codes"]));
        let hint = hint.unwrap_or_else(|| {
            "run `cpcap rules`, `cpcap explain risks` or `cpcap explain codes` for a list"
                .to_owned()
        });
        return Err(CliError::usage(format!("unknown rule, group or risk `{name}`; {hint}")));
    };
    print_page(args, rule.summary, &rule.page(), io)
}

fn print_page(args: &ExplainArgs, summary: &str, page: &str, io: &mut Io<'_>) -> CliResult {
    let color = io.color(io.stdout_terminal, args.display.color);
    if args.display.quiet {
        let summary = Document::from_line([summary]).text(io.render_options(color));
        io.stdout.write_all(summary.as_bytes())?;
        return Ok(Exit::Success);
    }
    let page = &adapt_page(page);
    if !color && io.width.is_none() {
        io.stdout.write_all(page.as_bytes())?;
        return Ok(Exit::Success);
    }
    let width = io.render_options(color).width.min(MAX_WIDTH);
    for block in parse_blocks(page) {
        match block {
            MarkdownBlock::Code(lines) => io.stdout.write_all(lines.as_bytes())?,
            MarkdownBlock::Fence(line) if !color => io.stdout.write_all(line.as_bytes())?,
            MarkdownBlock::Fence(_) => {}
            MarkdownBlock::Text(text) if color => {
                let options = TerminalOptions { width, color };
                io.stdout.write_all(format_block(&text).text(options).as_bytes())?;
            }
            MarkdownBlock::Text(text) => {
                let item = text.starts_with("- ");
                let rest = width - if item { LIST_INDENT.len() } else { 0 };
                for (index, line) in
                    wrap_text(&text, width, rest, LongWordPolicy::Overflow).iter().enumerate()
                {
                    let indent = if item && index > 0 { LIST_INDENT } else { "" };
                    writeln!(io.stdout, "{indent}{line}")?;
                }
            }
        }
    }
    Ok(Exit::Success)
}

/// The indentation of a list item's continuation lines.
const LIST_INDENT: &str = "  ";

enum MarkdownBlock<'a> {
    /// The opening or closing line of a code block.
    Fence(&'a str),
    /// A line of a code block, printed verbatim.
    Code(&'a str),
    /// A paragraph, list item, heading or blank line, joined into one line.
    Text(String),
}

/// Formats a text block for the terminal.
fn format_block(text: &str) -> Document {
    let mut document = Document::default();
    if text.is_empty() {
        document.blank();
    } else if let Some(heading) = text.strip_prefix('#') {
        document.heading(heading.trim_start_matches(['#', ' ']));
    } else if text.starts_with("- ") {
        document.line(parse_inline(text));
    } else {
        document.flow(parse_inline(text));
    }
    document
}

/// Converts code spans and bold text into styled spans.
fn parse_inline(text: &str) -> Vec<StyledText> {
    let mut spans = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(['`', '*']) {
        let (before, marked) = rest.split_at(start);
        let sign = &marked[..1];
        let mark = &marked[..marked.len() - marked.trim_start_matches(sign).len()];
        let inside = &marked[mark.len()..];
        let style = match mark {
            "**" => TextStyle::BOLD,
            _ => TextStyle::new(Color::Cyan),
        };
        let end = if mark == "*" { None } else { inside.find(mark) };
        let (shown, style, next) = match end {
            Some(end) if sign == "`" && mark.len() > 1 => (inside[..end].trim(), style, end),
            Some(end) => (&inside[..end], style, end),
            // An unmatched marker is literal text.
            None => (mark, TextStyle::PLAIN, 0),
        };
        spans.extend([StyledText::new(before, TextStyle::PLAIN), StyledText::new(shown, style)]);
        rest = &inside[next + end.map_or(0, |_| mark.len())..];
    }
    spans.push(StyledText::new(rest, TextStyle::PLAIN));
    spans
}

/// Splits Markdown into blocks, and unwraps paragraphs so that they can be rewrapped.
fn parse_blocks(page: &str) -> Vec<MarkdownBlock<'_>> {
    let mut blocks = Vec::new();
    let mut code = false;
    let mut in_paragraph = false;
    for line in page.split_inclusive('\n') {
        if line.starts_with("```") {
            code = !code;
            in_paragraph = false;
            blocks.push(MarkdownBlock::Fence(line));
            continue;
        }
        if code {
            blocks.push(MarkdownBlock::Code(line));
            continue;
        }
        let text = line.trim();
        let continues = in_paragraph && !text.is_empty() && !text.starts_with(['#', '|']);
        match blocks.last_mut() {
            Some(MarkdownBlock::Text(before)) if continues && !text.starts_with("- ") => {
                before.push(' ');
                before.push_str(text);
            }
            _ => blocks.push(MarkdownBlock::Text(text.to_owned())),
        }
        in_paragraph = !text.is_empty() && !text.starts_with(['#', '|']);
    }
    blocks
}

#[cfg(test)]
mod tests {
    use cpcap_output::TerminalOptions;

    use super::format_block;

    fn render(text: &str) -> String {
        let width = 30;
        let color = true;
        format_block(text).text(TerminalOptions { width, color })
    }

    #[test]
    fn markup_is_rendered_as_colours() {
        for (text, expected) in [
            ("", "\n"),
            ("## A `b`", "\u{1b}[1mA `b`\u{1b}[0m\n"),
            ("a `b c` d", "a \u{1b}[36mb c\u{1b}[0m d\n"),
            ("a `` `b` `` c", "a \u{1b}[36m`b`\u{1b}[0m c\n"),
            ("a **b** c", "a \u{1b}[1mb\u{1b}[0m c\n"),
            ("a * b `c", "a * b `c\n"),
            (
                "- a text of some words `that goes on` below",
                "- a text of some words \u{1b}[36mthat\u{1b}[0m\n  \u{1b}[36mgoes on\u{1b}[0m below\n",
            ),
            ("a text of words that simply goes on", "a text of words that simply\ngoes on\n"),
        ] {
            assert_eq!(render(text), expected, "{text:?}");
        }
    }
}
