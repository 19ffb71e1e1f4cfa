//! User-supplied patterns: exact names, globs, versions and version prefixes.

use std::fmt;

use cpcap_base::model::version::Version;
use glob::{Pattern, PatternError};

use crate::matching::VersionPrefix;

/// A pattern that contains glob metacharacters but is not a valid glob.
#[derive(Debug)]
pub struct InvalidGlob {
    text: String,
    reason: &'static str,
}

impl fmt::Display for InvalidGlob {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` is not a glob: {}", self.text, self.reason)
    }
}

impl std::error::Error for InvalidGlob {}

/// An exact name or a glob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamePattern {
    text: String,
    glob: Option<Pattern>,
}

impl NamePattern {
    /// Parses a name or a glob.
    ///
    /// # Errors
    /// Fails if the text contains glob metacharacters but is not a valid glob.
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::new(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::parse`], with a typed error.
    #[doc(hidden)]
    pub fn new(text: &str) -> Result<Self, InvalidGlob> {
        let text = text.to_owned();
        let glob = text.contains(['*', '?', '[']).then(|| Pattern::new(&text));
        match glob.transpose() {
            Ok(glob) => Ok(Self { text, glob }),
            Err(PatternError { msg: reason, .. }) => Err(InvalidGlob { text, reason }),
        }
    }

    /// The pattern as the user wrote it.
    #[must_use]
    #[doc(hidden)]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Whether the pattern is a glob.
    #[must_use]
    #[doc(hidden)]
    pub fn is_glob(&self) -> bool {
        self.glob.is_some()
    }

    /// Whether the pattern matches `name`.
    #[must_use]
    #[doc(hidden)]
    pub fn matches(&self, name: &str) -> bool {
        self.text == name || self.glob.as_ref().is_some_and(|glob| glob.matches(name))
    }
}

/// A version, a version prefix as allowed in a Shoot (`1592`, `v1592.9`), or a glob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionPattern {
    name: NamePattern,
    prefix: Option<VersionPrefix>,
    image: Option<NamePattern>,
}

impl VersionPattern {
    /// Parses a version, a version prefix or a glob.
    ///
    /// # Errors
    /// Fails if the text contains glob metacharacters but is not a valid glob.
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::new(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::parse`], with a typed error.
    pub fn new(text: &str) -> Result<Self, InvalidGlob> {
        let name = NamePattern::new(text)?;
        let bare = text.trim_prefix('v');
        // Three components form a full version, not a prefix.
        let prefix = if name.is_glob() || bare.split('.').count() == 3 {
            None
        } else {
            VersionPrefix::parse(bare)
        };
        Ok(Self { name, prefix, image: None })
    }

    /// Restricts the pattern to the versions of the matching images.
    #[must_use]
    pub fn for_image(self, image: NamePattern) -> Self {
        Self { image: Some(image), ..self }
    }

    /// Whether the pattern applies to the versions of this image.
    #[must_use]
    pub fn applies_to(&self, image: &str) -> bool {
        self.image.as_ref().is_none_or(|pattern| pattern.matches(image))
    }

    /// The pattern as the user wrote it.
    #[must_use]
    pub fn text(&self) -> &str {
        self.name.text()
    }

    /// Whether the pattern is a glob, which is not valid in a Shoot.
    pub(crate) fn is_glob(&self) -> bool {
        self.name.is_glob()
    }

    /// Returns the indices of the matching versions. An exact match takes precedence over prefix
    /// matches.
    #[must_use]
    pub fn among(&self, versions: &[&str]) -> Vec<usize> {
        let named = list_positions(versions, |version| self.name.matches(version));
        match self.prefix {
            Some(prefix) if named.is_empty() => list_positions(versions, |version| {
                Version::parse(version).is_some_and(|number| prefix.matches(&number))
            }),
            _ => named,
        }
    }
}

fn list_positions(versions: &[&str], is_wanted: impl Fn(&str) -> bool) -> Vec<usize> {
    (0..versions.len()).filter(|index| is_wanted(versions[*index])).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_globs() {
        let matches = |pattern: &str, name: &str| {
            NamePattern::parse(pattern).is_ok_and(|pattern| pattern.matches(name))
        };
        assert!(matches("m5.*", "m5.large"));
        assert!(
            matches("a[1]", "a[1]") && matches("a[1]", "a1"),
            "a name that looks like a glob is still a name"
        );
        assert!(!matches("m5.*", "m6.large"));
        assert!(NamePattern::parse("m[").is_err());
    }

    #[test]
    fn versions_and_their_beginnings() {
        let versions = ["1592.9.0", "1592.10.1", "1443.2.0", "1592", "12.0"];
        let among = |pattern: &str| {
            VersionPattern::parse(pattern)
                .map(|pattern| pattern.among(&versions))
                .unwrap_or_default()
        };
        assert_eq!(among("1592.9.0"), [0]);
        assert_eq!(among("1592.9"), [0]);
        assert_eq!(among("1592"), [3], "a version of that name wins");
        assert_eq!(among("v1592"), [0, 1, 3]);
        assert_eq!(among("12.0"), [4]);
        assert_eq!(among("15*.1*"), [1]);
        assert_eq!(among(""), [0, 1, 2, 3, 4]);
        assert_eq!(
            among("v1592.9.0"),
            [0; 0],
            "three parts are a version, and the exact string counts"
        );
    }
}
