//! Embeds command output in Markdown code blocks.

use cpcap_analysis::profile_errors::ProfileError;
use cpcap_output::Document;
use cpcap_output::markdown::escape_paragraph;
use cpcap_output::views::match_::MatchDisplayOptions;
use cpcap_output::views::unknown::describe_error;

/// The number of columns that fit in a hover window.
const WIDTH: usize = 80;

/// The display options for hovers.
pub(super) const HOVER_OPTIONS: MatchDisplayOptions =
    MatchDisplayOptions { width: WIDTH, expand: false, explain: false };

/// Renders a document as a fenced code block.
pub(super) fn format_code_block(document: &Document) -> String {
    let text = document.text(cpcap_output::TerminalOptions { width: WIDTH, color: false });
    format!("```text\n{}\n```", text.trim().replace("```", "'''"))
}

/// Replaces an answer that depends on an invalid entry.
pub(super) fn format_error(error: &ProfileError) -> String {
    escape_paragraph(&format!("Unknown, because of an error at {}", describe_error(error)))
}
