//! Status symbols and formatting helpers for `match` output.

use std::borrow::Borrow;

use cpcap_analysis::messages::{numbered_name, truncate_list};
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::Matcher;

use crate::views::match_::MatchDisplayOptions;
use crate::{Color, Document, StyledText, TextStyle};

/// Longer lists of names are abbreviated.
const SHOWN_NAMES: usize = 6;

/// A compatibility status. Each has its own symbol, so the output is readable without colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MatchStatus {
    Yes,
    /// Compatible, with a caveat.
    Caveat,
    /// Compatible, but expired or not yet available.
    Inactive,
    No,
    /// It depends on an invalid entry.
    Unknown,
}

impl MatchStatus {
    pub(super) fn for_answer(answer: &Answer<'_>) -> Self {
        match answer {
            Answer::Runs => Self::Yes,
            Answer::Doubtful(_) | Answer::Ambiguous(_) => Self::Caveat,
            Answer::Incompatible(_) | Answer::NoImage(_) => Self::No,
        }
    }

    pub(crate) fn symbol(self) -> &'static str {
        match self {
            Self::Yes => "✓",
            Self::Caveat => "!",
            Self::Inactive => "–",
            Self::No => "✗",
            Self::Unknown => "?",
        }
    }

    pub(crate) fn style(self) -> TextStyle {
        match self {
            Self::Yes => TextStyle::new(Color::Green).bold(),
            Self::Caveat | Self::Unknown => TextStyle::new(Color::Yellow).bold(),
            Self::Inactive => TextStyle::DIMMED,
            Self::No => TextStyle::new(Color::Red).bold(),
        }
    }

    pub(crate) fn span(self) -> StyledText {
        StyledText::new(self.symbol(), self.style())
    }
}

impl MatchDisplayOptions {
    /// Joins names, abbreviating a long list unless `--expand` is set.
    pub(super) fn join_names<S: Borrow<str>>(self, names: &[S]) -> String {
        if names.len() <= SHOWN_NAMES || self.expand {
            return names.join(", ");
        }
        let mut parts = truncate_list(names.iter().map(S::borrow), SHOWN_NAMES / 2, "… and ");
        let omitted = parts.pop().unwrap_or_default();
        format!("{} {omitted}", parts.join(", "))
    }
}

/// Writes a paragraph with a status symbol and a hanging indent.
pub(super) fn write_status_line(
    out: &mut Document,
    indent: usize,
    status: MatchStatus,
    text: &str,
) {
    out.hanging_paragraph(indent, vec![status.span(), " ".into()], text);
}

/// Writes an indented line.
pub(super) fn write_line(out: &mut Document, indent: usize, line: &str) {
    out.line([" ".repeat(indent) + line]);
}

/// Returns a machine type's name, numbered if it is a duplicate.
pub(super) fn machine_name(matcher: &Matcher<'_, '_>, index: usize) -> String {
    let machine = &matcher.machines()[index];
    numbered_name(*machine.machine_type.name, machine.nth).into_owned()
}

/// Returns a version string, numbered if it is a duplicate.
pub(super) fn version_name(matcher: &Matcher<'_, '_>, index: usize) -> String {
    let version = &matcher.versions()[index];
    numbered_name(*version.version.version(), version.nth).into_owned()
}
