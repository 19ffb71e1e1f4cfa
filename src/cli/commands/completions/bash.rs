//! Completion for Bash, which splits words at `=` and `:` and inserts candidates without quoting.

use std::ffi::OsString;
use std::io;

use clap::Command;
use clap_complete::engine;
use cpcap_host::Io;

use crate::cli::commands::completions::quoting::{quote_for_bash, remove_quotes};

/// A completion request whose words have been rejoined.
#[derive(Debug, Default)]
pub(super) struct BashRequest {
    pub words: Vec<OsString>,
    /// The index of the word that is being completed.
    pub cursor: usize,
    /// The start of that word that Bash split off. Candidates must not repeat it.
    prefix: String,
}

impl BashRequest {
    pub(crate) fn new(words: Vec<OsString>, cursor: usize) -> Self {
        let mut request = Self::default();
        let mut after_separator = false;
        for (index, word) in words.into_iter().enumerate() {
            let text = word.to_string_lossy();
            let is_separator = !text.is_empty() && text.chars().all(|c| matches!(c, '=' | ':'));
            let mut prefix = String::new();
            match request.words.last_mut() {
                Some(last) if (is_separator || after_separator) && index - 1 != cursor => {
                    prefix = last.to_string_lossy().into_owned();
                    if is_separator {
                        prefix.push_str(&text);
                    }
                    last.push(&word);
                }
                _ => request.words.push(word),
            }
            if index <= cursor {
                request.cursor = request.words.len() - 1;
                request.prefix = prefix;
            }
            after_separator = is_separator;
        }
        request
    }

    /// Returns the quoted candidates, separated as the script expects.
    pub(crate) fn complete(self, command: &mut Command, io: &Io<'_>) -> io::Result<String> {
        let (_, open_quote) = remove_quotes(&(io.env)("_CPCAP_LINE").unwrap_or_default());
        let words =
            self.words.iter().map(|word| OsString::from(remove_quotes(&word.to_string_lossy()).0));
        let (prefix, _) = remove_quotes(&self.prefix);
        let quoted: Vec<String> =
            engine::complete(command, words.collect(), self.cursor, Some(&io.cwd))?
                .iter()
                .filter_map(|candidate| {
                    let value = candidate.get_value().to_string_lossy();
                    quote_for_bash(
                        value.strip_prefix(prefix.as_str()).unwrap_or(&value),
                        open_quote,
                    )
                })
                .collect();
        Ok(quoted.join(&(io.env)("_CLAP_IFS").unwrap_or_else(|| "\n".to_owned())))
    }
}

#[cfg(test)]
mod tests {
    use super::BashRequest;

    #[test]
    fn split_words_are_joined() {
        let join = |words: &[&str]| {
            let request = BashRequest::new(words.iter().map(Into::into).collect(), words.len() - 1);
            let words: Vec<String> =
                request.words.iter().map(|word| word.to_string_lossy().into_owned()).collect();
            (words.join(" "), request.prefix)
        };
        let is = |words: &str, prefix: &str| (words.to_owned(), prefix.to_owned());
        assert_eq!(
            join(&["cpcap", "lint", "--format", "=", "s"]),
            is("cpcap lint --format=s", "--format=")
        );
        assert_eq!(
            join(&["cpcap", "lint", "--format", "="]),
            is("cpcap lint --format=", "--format=")
        );
        assert_eq!(
            join(&["cpcap", "--severity", "a/b", "=", "no"]),
            is("cpcap --severity a/b=no", "a/b=")
        );
        assert_eq!(
            join(&["cpcap", "--severity", "=", "a/b", "=", "no"]),
            is("cpcap --severity=a/b=no", "--severity=a/b=")
        );
        assert_eq!(join(&["cpcap", "--a", "=", "b", "c"]), is("cpcap --a=b c", ""));
    }
}
