//! Syntax problems and their locations.

use super::TextError;
use crate::text::Span;

/// A problem found while parsing.
#[derive(Clone, Debug, PartialEq)]
pub struct SyntaxProblem {
    pub kind: ProblemKind,
    pub span: Span,
    /// A related location, such as the first of two duplicate keys.
    pub related: Option<Span>,
}

impl SyntaxProblem {
    pub(super) fn new(kind: ProblemKind, span: Span) -> Self {
        Self { kind, span, related: None }
    }
}

/// The kinds of problems. `docs/gardener/reading.md` says which of them kubectl or the API server
/// reject.
#[derive(Clone, Debug, PartialEq)]
pub enum ProblemKind {
    /// The bytes are not UTF-8.
    Encoding(TextError),
    /// Invalid YAML, with the parser's message.
    Syntax(String),
    /// The repair budget is exhausted. kubectl may still accept the document.
    GaveUp,
    /// JSON was tried first (the text begins with `{`) and failed too; the reason of the JSON
    /// reader.
    JsonSyntax(String),
    /// A line that begins with `---` carries more than a comment.
    Separator,
    /// `%YAML` or `%TAG`, which kubectl cannot read.
    Directive,
    /// Text after the end of the first document of a chunk (after `...`): kubectl drops it
    /// silently.
    IgnoredContent,
    /// Describes a construct that cpcap can parse but kubectl rejects.
    Unportable(&'static str),
    /// A NUL or another control character that YAML forbids.
    ControlCharacter(char),
    /// A key that appears twice in a mapping after conversion to a string.
    DuplicateKey {
        key: String,
        /// The two are spelled differently (`1` and `"1"`): which one wins is random.
        random: bool,
    },
    /// A merge key `<<` that overrides earlier explicit keys.
    LateMerge { keys: Vec<String> },
    /// A merge key whose value is not a mapping (nor a list of mappings).
    MergeValue,
    /// An invalid key: null, a collection, or an integer above 2⁶³-1.
    Key(&'static str),
    /// An alias to an anchor that does not exist (before it).
    UnknownAnchor(String),
    /// A node that contains itself through an alias.
    SelfReference(String),
    /// Alias expansion exceeds kubectl's budget.
    AliasBudget,
    /// An explicit tag that does not match its value.
    Tag(String),
    /// `.nan` or `.inf`, which JSON cannot represent.
    NotFinite,
    /// The nesting limit is exceeded.
    Depth,
}

impl ProblemKind {
    /// Whether the problem makes kubectl reject the document.
    #[must_use]
    pub fn rejects(&self) -> bool {
        !matches!(self, Self::IgnoredContent | Self::DuplicateKey { .. } | Self::LateMerge { .. })
    }
}
