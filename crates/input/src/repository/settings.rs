//! The git configuration that cpcap needs, read by one process.

/// Selects the keys that [`GitSettings`] holds. git prints them in lower case.
pub(super) const KEYS: &str =
    r"^(core\.autocrlf|extensions\.partialclone|remote\..*\.(promisor|url|pushurl))$";

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct GitSettings {
    /// Whether `core.autocrlf` makes git store all text files with LF.
    pub converts_line_endings: bool,
    pub is_partial_clone: bool,
    pub remote_urls: Vec<String>,
}

impl GitSettings {
    /// Parses the output of `git config --null --get-regexp`.
    pub(super) fn parse(listing: &str) -> Self {
        let mut settings = Self::default();
        for entry in listing.split_terminator('\0') {
            // A key without a value is true.
            let (key, value) = entry.split_once('\n').unwrap_or((entry, "true"));
            match key.rsplit('.').next() {
                Some("autocrlf") => settings.converts_line_endings = !is_false(value),
                Some("url" | "pushurl") => settings.remote_urls.push(value.to_owned()),
                _ => settings.is_partial_clone = true,
            }
        }
        settings
    }
}

fn is_false(value: &str) -> bool {
    ["false", "no", "off", "0", ""].iter().any(|word| value.eq_ignore_ascii_case(word))
}

#[cfg(test)]
mod tests {
    use super::GitSettings;

    #[test]
    fn the_last_value_of_autocrlf_counts() {
        let converts = |listing| GitSettings::parse(listing).converts_line_endings;
        assert!(converts("core.autocrlf\nfalse\0core.autocrlf\ninput\0"));
        assert!(converts("core.autocrlf\0"));
        assert!(!converts("core.autocrlf\ntrue\0core.autocrlf\nOff\0"));
        assert!(!converts(""));
    }

    #[test]
    fn a_remote_may_have_dots_in_its_name() {
        let listing = "remote.a.b.url\nhttps://git.example/a\0remote.a.b.promisor\ntrue\0";
        let expected = GitSettings {
            converts_line_endings: false,
            is_partial_clone: true,
            remote_urls: vec!["https://git.example/a".to_owned()],
        };
        assert_eq!(GitSettings::parse(listing), expected);
    }
}
