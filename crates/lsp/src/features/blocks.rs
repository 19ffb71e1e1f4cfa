//! Embeds command output in Markdown code blocks.

use crate::analysis::profile_errors::ProfileError;
use crate::output::markdown::escape_paragraph;
use crate::output::views::match_::MatchDisplayOptions;
use crate::output::views::unknown::describe_error;
use crate::output::{self, Document};

/// The number of columns that fit in a hover window.
const WIDTH: usize = 80;

/// The display options for hovers.
pub(super) const HOVER_OPTIONS: MatchDisplayOptions =
    MatchDisplayOptions { width: WIDTH, expand: false, explain: false };

/// Renders a document as a fenced code block.
pub(super) fn format_code_block(document: &Document) -> String {
    let text = document.text(output::TerminalOptions { width: WIDTH, color: false });
    format!("```text\n{}\n```", text.trim().replace("```", "'''"))
}

/// Replaces an answer that depends on an invalid entry.
pub(super) fn format_error(error: &ProfileError) -> String {
    escape_paragraph(&format!("Unknown, because of an error at {}", describe_error(error)))
}
