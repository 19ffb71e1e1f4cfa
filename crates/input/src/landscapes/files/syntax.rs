//! The syntax error in a YAML file that is not linted, such as a file of parameters.

use std::fmt;

use cpcap_base::yaml;
use cpcap_linter::rules::yaml::parse_failure;

#[derive(Clone, Debug)]
pub(crate) struct SyntaxError {
    /// Counted from 1.
    pub line: usize,
    reason: String,
}

impl SyntaxError {
    /// Returns the first error in `text`.
    pub(crate) fn find(text: &str) -> Option<Self> {
        let (span, reason) =
            yaml::read(text).iter().find_map(|document| parse_failure(document, text))?;
        let line = text.get(..span.range().start)?.matches('\n').count() + 1;
        Some(Self { line, reason })
    }
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a syntax error in line {}: {}", self.line, self.reason)
    }
}
