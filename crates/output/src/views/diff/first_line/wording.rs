//! Chooses the wording of a statement that fits the first line. No sentence is ever cut.

/// `✓ Passed` and `✗ Failed`.
const LEAD_CHARS: usize = 8;

/// Where a statement is printed.
#[derive(Clone, Copy)]
pub(super) enum Room {
    /// In the first line of a report, whose entries have the rest.
    FirstLine,
    /// In the result of an editing command, which may say nothing else about it.
    Sentence,
}

impl Room {
    fn max_chars(self) -> usize {
        match self {
            Self::FirstLine => 120,
            Self::Sentence => 200,
        }
    }
}

/// Complete wordings of one statement, the most informative first.
#[derive(Clone, Debug, Default)]
pub(super) struct Wordings {
    texts: Vec<String>,
    /// These leave out a part that is worth more than the best ending, such as a cause.
    fallbacks: Vec<String>,
}

impl From<String> for Wordings {
    fn from(text: String) -> Self {
        Self::from(vec![text])
    }
}

impl From<Vec<String>> for Wordings {
    fn from(texts: Vec<String>) -> Self {
        Self { texts, fallbacks: Vec::new() }
    }
}

impl Wordings {
    pub(super) fn or(mut self, text: String) -> Self {
        self.texts.push(text);
        self
    }

    pub(super) fn or_any(mut self, others: Self) -> Self {
        self.texts.extend(others.texts);
        self
    }

    pub(super) fn with_fallbacks(self, fallbacks: Vec<String>) -> Self {
        Self { fallbacks, ..self }
    }

    /// Puts `fallbacks` before the present ones.
    pub(super) fn prefer_fallbacks(mut self, fallbacks: impl IntoIterator<Item = String>) -> Self {
        self.fallbacks.splice(..0, fallbacks);
        self
    }

    /// Prefers to start each wording with `prefix`.
    pub(super) fn with_optional_prefix(mut self, prefix: &str) -> Self {
        let texts = self.texts.into_iter().flat_map(|text| [format!("{prefix}{text}"), text]);
        self.texts = texts.collect();
        self
    }

    /// Prefers to add `suffix` to the best wording and the best fallback.
    pub(super) fn with_optional_suffix(mut self, suffix: &str) -> Self {
        for texts in [&mut self.texts, &mut self.fallbacks] {
            let extended = texts.first().map(|text| format!("{text}{suffix}"));
            texts.splice(..0, extended);
        }
        self
    }

    pub(super) fn map(self, update: impl Fn(&str) -> String) -> Self {
        let [texts, fallbacks] = [self.texts, self.fallbacks]
            .map(|texts| texts.iter().map(|text| update(text)).collect());
        Self { texts, fallbacks }
    }

    /// Returns `link`, a wording and one of the `endings`, which are ordered like the wordings.
    /// If long names let none of them fit, returns the shortest.
    pub(super) fn select(&self, link: &str, endings: &[String], room: Room) -> String {
        let mut lines = Vec::new();
        for texts in [&self.texts, &self.fallbacks] {
            for ending in endings {
                for text in texts {
                    let words: Vec<&str> = text.split_whitespace().collect();
                    lines.push(format!("{link}{}{ending}", words.join(" ")));
                }
            }
        }
        let measure = |line: &&String| LEAD_CHARS + line.chars().count();
        let fitting = lines.iter().find(|line| measure(line) <= room.max_chars());
        fitting.or_else(|| lines.iter().min_by_key(measure)).cloned().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn select(texts: &[usize], fallbacks: &[usize], endings: &[&str]) -> String {
        let repeat = |letter: &str, counts: &[usize]| -> Vec<String> {
            counts.iter().map(|count| letter.repeat(*count)).collect()
        };
        let endings: Vec<String> = endings.iter().map(ToString::to_string).collect();
        let wordings = Wordings::from(repeat("ä", texts)).with_fallbacks(repeat("f", fallbacks));
        wordings.select(": ", &endings, Room::FirstLine)
    }

    #[test]
    fn takes_the_first_wording_that_fits() {
        assert_eq!(select(&[111, 110, 5], &[], &[""]), format!(": {}", "ä".repeat(110)));
    }

    #[test]
    fn gives_up_the_wording_then_the_ending_and_then_the_cause() {
        let endings = [" (1 more edit)", " (1)"];
        assert_eq!(select(&[105, 2], &[1], &endings), ": ää (1 more edit)");
        assert_eq!(select(&[105], &[1], &endings), format!(": {} (1)", "ä".repeat(105)));
        assert_eq!(select(&[107], &[1], &endings), ": f (1 more edit)");
    }

    #[test]
    fn keeps_a_long_sentence_whole() {
        assert_eq!(select(&[150, 130], &[], &[""]), format!(": {}", "ä".repeat(130)));
    }

    #[test]
    fn puts_a_message_on_one_line() {
        let wordings = Wordings::from("1.33 is\n  gone".to_owned());
        assert_eq!(wordings.select(": ", &[String::new()], Room::FirstLine), ": 1.33 is gone");
    }
}
