//! The first line of a check that fails: an effect and its cause, in two terminal lines.

/// Two lines of 100 columns, less the verdict and what wrapping usually leaves empty.
const MAX_CHARS: usize = 176;
/// The room after `✗ Failed: ` in the first of these lines.
const FIRST_LINE_CHARS: usize = 90;
/// The room after the indentation in the second one.
const SECOND_LINE_CHARS: usize = 98;
/// A cause gets this much room even after a long effect.
const MIN_CAUSE_CHARS: usize = 50;

/// What a change does, and why. `link` is the text between the two.
pub(super) enum FailureLine {
    EffectFirst {
        effect: String,
        link: &'static str,
        cause: String,
    },
    CauseFirst {
        cause: String,
        link: &'static str,
        effect: String,
    },
    /// The cause is the subject, as in "linux 1.1.0 moves 1 pool to a less preferred flavor".
    Sentence(String),
}

impl FailureLine {
    pub(super) fn effect_first(effect: String, link: &'static str, cause: &str) -> Self {
        Self::EffectFirst { effect, link, cause: cause.to_owned() }
    }

    pub(super) fn cause_first(cause: String, link: &'static str, effect: String) -> Self {
        Self::CauseFirst { cause, link, effect }
    }

    /// Whether the line and `suffix` need no shortening.
    pub(super) fn fits(&self, suffix: &str) -> bool {
        self.count_excess(suffix) == 0
    }

    /// Shortens the cause so that `suffix` fits too.
    pub(super) fn format(&self, suffix: &str) -> String {
        self.join(self.count_excess(suffix)) + suffix
    }

    fn count_excess(&self, suffix: &str) -> usize {
        count_overflow(&(self.join(0) + suffix))
    }

    /// Joins the parts, and takes `excess` characters from the cause.
    fn join(&self, excess: usize) -> String {
        let trim = |cause: &str| {
            elide(cause, cause.chars().count().saturating_sub(excess).max(MIN_CAUSE_CHARS))
        };
        match self {
            Self::EffectFirst { effect, link, cause } => format!("{effect}{link}{}", trim(cause)),
            Self::CauseFirst { cause, link, effect } => format!("{}{link}{effect}", trim(cause)),
            Self::Sentence(sentence) => trim(sentence),
        }
    }
}

/// Counts the characters that do not fit. A long word can end the first line early.
fn count_overflow(text: &str) -> usize {
    let chars: Vec<char> = text.chars().collect();
    let line_break = chars.iter().take(FIRST_LINE_CHARS + 1).rposition(|c| *c == ' ');
    let room = line_break.map_or(MAX_CHARS, |index| index + 1 + SECOND_LINE_CHARS);
    chars.len().saturating_sub(room.min(MAX_CHARS))
}

/// Appends a location to a formatted line, if there is room.
pub(super) fn add_location(line: String, location: &str) -> String {
    let located = format!("{line} ({location})");
    if location.is_empty() || count_overflow(&located) > 0 { line } else { located }
}

/// Puts a text on one line, and replaces the words that do not fit with `…`.
pub(super) fn elide(text: &str, max_chars: usize) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let Some((limit, _)) = line.char_indices().nth(max_chars) else {
        return line;
    };
    let words = line[..limit].rfind(' ').unwrap_or(limit);
    format!("{} …", &line[..words])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elides_whole_words() {
        assert_eq!(elide("1.33 is gone.\n  Add it", 20), "1.33 is gone. Add it");
        assert_eq!(elide("the key `a: b` is not known here", 20), "the key `a: b` is …");
        assert_eq!(elide("ääääää", 3), "äää …");
    }
}
