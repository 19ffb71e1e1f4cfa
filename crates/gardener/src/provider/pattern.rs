//! Finds the syntax errors for which Go rejects a regular expression. Its grammar differs from that
//! of `regex-syntax` in details, so only the errors that both have are reported.

use regex_syntax::ast::parse::Parser;
use regex_syntax::ast::{self, Ast, ErrorKind, RepetitionKind, RepetitionRange};

/// Go's limit for the count of a repetition.
const MAX_COUNT: u32 = 1000;

/// Returns the pattern's syntax error, if any.
pub fn pattern_error(pattern: &str) -> Option<&'static str> {
    match Parser::new().parse(pattern) {
        Ok(tree) => ast::visit(&tree, RepetitionChecker).err(),
        Err(error) => describe_shared_error(error.kind(), &pattern[error.span().start.offset..]),
    }
}

/// `rest` is the pattern from the error on.
fn describe_shared_error(kind: &ErrorKind, rest: &str) -> Option<&'static str> {
    Some(match kind {
        // Go has no nested classes, so any `]` may close this one.
        ErrorKind::ClassUnclosed if !rest.contains(']') => "a bracket is not closed",
        ErrorKind::ClassRangeInvalid => "a range of characters ends before it starts",
        ErrorKind::GroupUnclosed => "a parenthesis is not closed",
        ErrorKind::GroupUnopened => "a parenthesis is closed that was not opened",
        ErrorKind::GroupNameEmpty | ErrorKind::GroupNameUnexpectedEof => {
            "a group has no valid name"
        }
        ErrorKind::FlagUnrecognized | ErrorKind::FlagUnexpectedEof => "`(?` starts no valid group",
        // Go reads a brace without a count as text.
        ErrorKind::RepetitionMissing
            if rest.starts_with(['*', '+', '?']) && !rest.starts_with("?)") =>
        {
            "a repetition has nothing to repeat"
        }
        ErrorKind::RepetitionCountInvalid => "the minimum of a repetition exceeds its maximum",
        ErrorKind::EscapeUnexpectedEof if rest.is_empty() || rest == "\\" => {
            "nothing follows the last backslash"
        }
        ErrorKind::EscapeUnrecognized if !rest.starts_with("\\Q") => "it has an unknown escape",
        ErrorKind::UnsupportedBackreference if !is_octal_escape(rest) => {
            "it refers back to a group, which RE2 does not know"
        }
        ErrorKind::UnsupportedLookAround if rest.starts_with("(?<") => {
            "it looks behind, which RE2 does not know"
        }
        ErrorKind::UnsupportedLookAround => "it looks ahead, which RE2 does not know",
        _ => return None,
    })
}

fn is_octal_escape(text: &str) -> bool {
    matches!(text.as_bytes(), [_, b'0', ..] | [_, b'1'..=b'7', b'0'..=b'7', ..])
}

/// Finds the repetitions that only Go rejects.
struct RepetitionChecker;

impl ast::Visitor for RepetitionChecker {
    type Output = ();
    type Err = &'static str;

    fn finish(self) -> Result<(), Self::Err> {
        Ok(())
    }

    fn visit_pre(&mut self, node: &Ast) -> Result<(), Self::Err> {
        let Ast::Repetition(repetition) = node else { return Ok(()) };
        if matches!(*repetition.ast, Ast::Repetition(_)) {
            return Err("a repetition is repeated");
        }
        match repetition.op.kind {
            RepetitionKind::Range(
                RepetitionRange::Exactly(count)
                | RepetitionRange::AtLeast(count)
                | RepetitionRange::Bounded(_, count),
            ) if count > MAX_COUNT => Err("a repetition has a count above 1000"),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::pattern_error;

    #[test]
    fn accepts_what_go_accepts() {
        for valid in [
            "",
            "^fp-.*$",
            "a|b",
            "(a|b)+?",
            "[]a]x*",
            "[^]]",
            r"\.",
            "(?i)fp",
            "(?P<n>a)*",
            "a{2}",
            r"\d+",
            "x??",
            r"\Q(\E",
            r"[\w-.]",
            "[a[b]",
            "{a",
            "a{",
            r"\012",
            "(?P<1>a)",
            "(?)",
        ] {
            assert_eq!(pattern_error(valid), None, "{valid}");
        }
    }

    #[test]
    fn rejects_what_go_rejects() {
        for invalid in [
            "(", "a)", "[a", "*", "a|*b", "a**", "+", r"a\", "(a", "[", "(?=a)", r"(a)\1", "a++",
            "[z-a]", "(?<!a)b", "a{2,1}", "a{1001}", r"\y", "(?P<>a)", "(?>a)", "(?#a)",
        ] {
            assert!(pattern_error(invalid).is_some(), "{invalid}");
        }
    }
}
