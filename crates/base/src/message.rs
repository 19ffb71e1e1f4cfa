//! A message together with its short form, so that no report has to cut one out of the other.

/// The text of a finding, and the summary of it that the first line of a report shows.
///
/// The summary is what the message was created with, unless [`Self::summarize`] replaces it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    pub text: String,
    /// `None` if the whole text is the summary.
    pub summary: Option<String>,
}

impl Message {
    /// Starts a message with a clause that is true on its own.
    pub fn new(summary: impl Into<String>) -> Self {
        Self { text: summary.into(), summary: None }
    }

    /// Adds sentences that the summary leaves out.
    pub fn explain(self, sentences: impl AsRef<str>) -> Self {
        self.append(". ").append(sentences)
    }

    /// Continues the text, such as with `, so …`. The summary leaves that out.
    pub fn append(mut self, suffix: impl AsRef<str>) -> Self {
        let suffix = suffix.as_ref();
        if !suffix.is_empty() {
            self.summary.get_or_insert_with(|| self.text.clone());
            self.text.push_str(suffix);
        }
        self
    }

    /// Puts a condition or a context before both the text and the summary.
    pub fn prepend(mut self, prefix: &str) -> Self {
        self.text.insert_str(0, prefix);
        if let Some(summary) = &mut self.summary {
            summary.insert_str(0, prefix);
        }
        self
    }

    /// Sets a summary that is worded independently of the text. It must name its subject.
    pub fn summarize(self, summary: impl Into<String>) -> Self {
        Self { summary: Some(summary.into()), ..self }
    }

    pub fn summary(&self) -> &str {
        self.summary.as_deref().unwrap_or(&self.text)
    }
}

impl<T: Into<String>> From<T> for Message {
    fn from(text: T) -> Self {
        Self::new(text)
    }
}
