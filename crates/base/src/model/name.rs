//! Validates Kubernetes DNS names, qualified names and label values.

use std::fmt;

/// The longest DNS-1123 subdomain, in bytes.
pub(crate) const MAX_SUBDOMAIN_BYTES: usize = 253;
/// The longest DNS-1123 label, label value or name part of a qualified name, in bytes.
pub(crate) const MAX_LABEL_BYTES: usize = 63;

/// A problem with a name (`docs/gardener/cloudprofile.md#names`). Displays as a clause, such as "is
/// longer than 63 bytes (70)".
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameFault {
    /// There is nothing, or nothing after the `/`.
    Empty {
        /// Which part of the name.
        part: NamePart,
    },
    TooLong {
        /// Which part of the name.
        part: NamePart,
        /// Its length in bytes.
        bytes: usize,
        /// The longest possible length in bytes.
        most: usize,
    },
    /// A character that is not allowed.
    BadCharacter {
        /// Which part of the name.
        part: NamePart,
        found: char,
        /// The characters that are allowed.
        allowed: Alphabet,
    },
    /// A character that is not allowed at the start or end of a name or DNS label.
    BadEdge {
        /// Which part of the name.
        part: NamePart,
        found: char,
        /// The characters that are allowed there.
        allowed: Alphabet,
    },
    /// Two dots in a row in a subdomain, or one at its beginning or end.
    EmptyLabel {
        /// Which part of the name.
        part: NamePart,
    },
    /// More than one `/`.
    SeveralSlashes,
    /// A prefix where none is allowed.
    Prefixed,
}

/// The part of a name that is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NamePart {
    /// The name as a whole.
    Whole,
    /// The part before the `/` of a qualified name.
    Prefix,
    /// The part after the `/` of a qualified name.
    Name,
}

/// The characters that a kind of name allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Alphabet {
    /// Lower-case letters, digits and `-`: DNS-1123 labels.
    Label,
    /// The same and `.`: DNS-1123 subdomains.
    Subdomain,
    /// Letters of either case, digits, `-`, `_` and `.`: qualified names and label values.
    Qualified,
}

impl Alphabet {
    fn may_be_edge(self, c: char) -> bool {
        match self {
            Alphabet::Label | Alphabet::Subdomain => c.is_ascii_lowercase() || c.is_ascii_digit(),
            Alphabet::Qualified => c.is_ascii_alphanumeric(),
        }
    }

    fn contains(self, c: char) -> bool {
        self.may_be_edge(c)
            || match self {
                Alphabet::Label => c == '-',
                Alphabet::Subdomain => matches!(c, '-' | '.'),
                Alphabet::Qualified => matches!(c, '-' | '_' | '.'),
            }
    }
}

impl fmt::Display for NamePart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            NamePart::Whole => "",
            NamePart::Prefix => "is invalid because the part before `/` ",
            NamePart::Name => "is invalid because the part after `/` ",
        })
    }
}

impl fmt::Display for NameFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NameFault::Empty { part } => write!(f, "{part}is empty"),
            NameFault::TooLong { part, bytes, most: max_bytes } => {
                write!(f, "{part}is longer than {max_bytes} bytes ({bytes})")
            }
            NameFault::BadCharacter { part, found, allowed } => {
                let allowed = match allowed {
                    Alphabet::Label => "lower-case letters, digits and `-`",
                    Alphabet::Subdomain => "lower-case letters, digits, `-` and `.`",
                    Alphabet::Qualified => "letters, digits, `-`, `_` and `.`",
                };
                let found = match found {
                    ' ' => "a space".to_owned(),
                    _ => format!("`{}`", found.escape_debug()),
                };
                write!(f, "{part}contains {found}, but may contain only {allowed}")
            }
            NameFault::BadEdge { part, found, allowed } => {
                let (subject, allowed) = match allowed {
                    Alphabet::Label => ("", "a lower-case letter or a digit"),
                    Alphabet::Subdomain => {
                        ("has a DNS label that ", "a lower-case letter or a digit")
                    }
                    Alphabet::Qualified => ("", "a letter or a digit"),
                };
                write!(f, "{part}{subject}begins or ends with `{found}` instead of {allowed}")
            }
            NameFault::EmptyLabel { part } => {
                write!(f, "{part}has a leading, trailing or repeated dot")
            }
            NameFault::SeveralSlashes => f.write_str("contains more than one `/`"),
            NameFault::Prefixed => f.write_str("must not contain `/`"),
        }
    }
}

/// Validates a DNS-1123 subdomain, such as an object name (`docs/gardener/cloudprofile.md#names`).
pub fn subdomain_faults(name: &str) -> Vec<NameFault> {
    check_subdomain_part(name, NamePart::Whole).collect()
}

/// Validates a DNS-1123 label: up to 63 characters of `[a-z0-9-]`, alphanumeric at both ends.
pub fn label_faults(name: &str) -> Vec<NameFault> {
    let part = NamePart::Whole;
    let empty = name.is_empty().then_some(NameFault::Empty { part });
    check_length(name, part, MAX_LABEL_BYTES)
        .into_iter()
        .chain(empty.or_else(|| check_characters(name, part, Alphabet::Label)))
        .collect()
}

/// Validates a label value, which may be empty (`docs/gardener/cloudprofile.md#names`).
pub fn label_value_faults(value: &str) -> Vec<NameFault> {
    let part = NamePart::Whole;
    check_length(value, part, MAX_LABEL_BYTES)
        .into_iter()
        .chain(check_characters(value, part, Alphabet::Qualified))
        .collect()
}

/// Validates a qualified name, such as a label key (`docs/gardener/cloudprofile.md#names`). An
/// empty name part yields two errors: empty and malformed.
pub fn qualified_name_faults(name: &str) -> Vec<NameFault> {
    let mut problems = Vec::new();
    let (name, part) = match name.split_once('/') {
        Some((_, rest)) if rest.contains('/') => return vec![NameFault::SeveralSlashes],
        Some((prefix, rest)) => {
            if prefix.is_empty() {
                problems.push(NameFault::Empty { part: NamePart::Prefix });
            } else {
                problems.extend(check_subdomain_part(prefix, NamePart::Prefix));
            }
            (rest, NamePart::Name)
        }
        None => (name, NamePart::Whole),
    };
    if name.is_empty() {
        problems.extend([NameFault::Empty { part }; 2]);
    } else {
        problems.extend(check_length(name, part, MAX_LABEL_BYTES));
        problems.extend(check_characters(name, part, Alphabet::Qualified));
    }
    problems
}

/// Validates an annotation key, which is a case-insensitive qualified name.
pub fn annotation_key_faults(key: &str) -> Vec<NameFault> {
    // Go lowercases `İ` to one character, whereas Unicode specifies two.
    qualified_name_faults(&key.replace('\u{130}', "i").to_lowercase())
}

/// The first problem of an unprefixed qualified name. The API server reports only one.
pub fn unprefixed_fault(name: &str) -> Option<NameFault> {
    let part = NamePart::Whole;
    if name.is_empty() {
        return Some(NameFault::Empty { part });
    }
    if name.contains('/') {
        // Report the prefix only if the name is otherwise valid.
        return Some(qualified_name_faults(name).first().copied().unwrap_or(NameFault::Prefixed));
    }
    check_length(name, part, MAX_LABEL_BYTES)
        .or_else(|| check_characters(name, part, Alphabet::Qualified))
}

fn check_subdomain_part(name: &str, part: NamePart) -> impl Iterator<Item = NameFault> {
    let form = if name.is_empty() {
        Some(NameFault::Empty { part })
    } else {
        check_characters(name, part, Alphabet::Subdomain)
    };
    check_length(name, part, MAX_SUBDOMAIN_BYTES).into_iter().chain(form)
}

fn check_length(name: &str, part: NamePart, max_bytes: usize) -> Option<NameFault> {
    (name.len() > max_bytes).then_some(NameFault::TooLong {
        part,
        bytes: name.len(),
        most: max_bytes,
    })
}

/// The first invalid character. Any number of them counts as one error.
fn check_characters(name: &str, part: NamePart, allowed: Alphabet) -> Option<NameFault> {
    if let Some(found) = name.chars().find(|c| !allowed.contains(*c)) {
        return Some(NameFault::BadCharacter { part, found, allowed });
    }
    if name.is_empty() {
        return None;
    }
    // The first and last characters are checked for each label of a subdomain.
    let separator = if allowed == Alphabet::Subdomain { '.' } else { '/' };
    for label in name.split(separator) {
        if label.is_empty() {
            return Some(NameFault::EmptyLabel { part });
        }
        if let Some(found) = label
            .chars()
            .next()
            .into_iter()
            .chain(label.chars().next_back())
            .find(|c| !allowed.may_be_edge(*c))
        {
            return Some(NameFault::BadEdge { part, found, allowed });
        }
    }
    None
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn counts_the_errors_of_each_rule() {
        let long = |n| "x".repeat(n);
        let table = [
            // name, qualified name, label value, subdomain, label
            (String::new(), [2, 0, 1, 1]),
            ("m5.large".to_owned(), [0, 0, 0, 1]),
            ("Standard_D4s_v5".to_owned(), [0, 0, 1, 1]),
            ("a/b".to_owned(), [0, 1, 1, 1]),
            ("/".to_owned(), [3, 1, 1, 1]),
            ("a-/".to_owned(), [3, 1, 1, 1]),
            ("a//b".to_owned(), [1, 1, 1, 1]),
            ("A/-".to_owned(), [2, 1, 1, 1]),
            ("a..b".to_owned(), [0, 0, 1, 1]),
            ("a.-b".to_owned(), [0, 0, 1, 1]),
            ("-a".to_owned(), [1, 1, 1, 1]),
            ("é".to_owned(), [1, 1, 1, 1]),
            ("a\n".to_owned(), [1, 1, 1, 1]),
            (long(63), [0, 0, 0, 0]),
            (long(64), [1, 1, 0, 1]),
            (long(253), [1, 1, 0, 1]),
            (long(254), [1, 1, 1, 1]),
            (format!("{}-", long(254)), [2, 2, 2, 2]),
            (format!("{}/{}", long(253), long(63)), [0, 2, 2, 2]),
            (format!("{}-/{}_", long(253), long(63)), [4, 2, 2, 2]),
        ];
        for (name, expected) in table {
            let counts =
                [qualified_name_faults, label_value_faults, subdomain_faults, label_faults]
                    .map(|problems| problems(&name).len());
            assert_eq!(counts, expected, "{name:?}");
        }
    }

    #[test]
    fn knows_unprefixed_qualified_names() {
        for name in ["a", "m5.large", "Standard_D4s_v5", "a..b", &"x".repeat(63)] {
            assert!(unprefixed_fault(name).is_none(), "{name:?}");
        }
        let table = [
            ("", "is empty"),
            ("example.org/a", "must not contain `/`"),
            ("/a", "is invalid because the part before `/` is empty"),
            ("a/", "is invalid because the part after `/` is empty"),
            ("a/b/c", "contains more than one `/`"),
            ("a b", "contains a space, but may contain only letters, digits, `-`, `_` and `.`"),
            ("a\n", "contains `\\n`, but may contain only letters, digits, `-`, `_` and `.`"),
            ("a-", "begins or ends with `-` instead of a letter or a digit"),
        ];
        for (name, clause) in table {
            assert_eq!(
                unprefixed_fault(name).map(|fault| fault.to_string()).as_deref(),
                Some(clause),
                "{name:?}"
            );
        }
        assert_eq!(
            unprefixed_fault(&"x".repeat(64)).unwrap().to_string(),
            "is longer than 63 bytes (64)"
        );
        assert_eq!(
            subdomain_faults("a.-b")[0].to_string(),
            "has a DNS label that begins or ends with `-` instead of a lower-case letter or a digit"
        );
    }
}
