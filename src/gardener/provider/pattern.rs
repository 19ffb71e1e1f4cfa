//! A partial RE2 syntax check covering brackets, repetitions and escapes. Doubtful patterns are
//! accepted.

/// Returns the pattern's syntax error, if any.
#[must_use]
pub fn pattern_error(pattern: &str) -> Option<&'static str> {
    let mut open = 0_usize;
    // Whether the previous token can be repeated, and whether it is itself a repetition.
    let mut operand = false;
    let mut repeated = false;
    let mut chars = pattern.chars().peekable();
    while let Some(letter) = chars.next() {
        match letter {
            '\\' => match chars.next() {
                None => return Some("nothing follows the last backslash"),
                Some('1'..='9') => {
                    return Some("it refers back to a group, which RE2 does not know");
                }
                // `\Q` starts literal text, so stop checking.
                Some('Q') => return None,
                Some(_) => (operand, repeated) = (true, false),
            },
            '[' => {
                if chars.peek() == Some(&'^') {
                    chars.next();
                }
                // A bracket at the start of a character class is literal.
                let mut first = true;
                loop {
                    match chars.next() {
                        None => return Some("a bracket is not closed"),
                        Some(']') if !first => break,
                        Some('\\') => drop(chars.next()),
                        Some('[') if chars.peek() == Some(&':') => return None,
                        Some(_) => {}
                    }
                    first = false;
                }
                operand = true;
                repeated = false;
            }
            '(' => {
                open += 1;
                operand = false;
                repeated = false;
                if chars.peek() == Some(&'?') {
                    chars.next();
                    match chars.peek() {
                        Some('=' | '!') => return Some("it looks ahead, which RE2 does not know"),
                        // Flags and named groups.
                        _ => {
                            while chars
                                .next_if(|letter| !matches!(letter, ':' | '>' | ')'))
                                .is_some()
                            {}
                            chars.next_if(|letter| *letter != ')');
                        }
                    }
                }
            }
            ')' => {
                open = match open.checked_sub(1) {
                    Some(open) => open,
                    None => return Some("a parenthesis is closed that was not opened"),
                };
                operand = true;
                repeated = false;
            }
            '*' | '+' | '?' => {
                if !operand {
                    return Some("a repetition has nothing to repeat");
                }
                if repeated && letter != '?' {
                    return Some("a repetition is repeated");
                }
                repeated = true;
            }
            '|' => (operand, repeated) = (false, false),
            _ => (operand, repeated) = (true, false),
        }
    }
    (open > 0).then_some("a parenthesis is not closed")
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::pattern_error as fault;

#[cfg(test)]
mod tests {
    use super::pattern_error;

    #[test]
    fn tells_regular_expressions_from_others() {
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
        ] {
            assert_eq!(pattern_error(valid), None, "{valid}");
        }
        for invalid in
            ["(", "a)", "[a", "*", "a|*b", "a**", "+", r"a\", "(a", "[", "(?=a)", r"(a)\1", "a++"]
        {
            assert!(pattern_error(invalid).is_some(), "{invalid}");
        }
    }
}
