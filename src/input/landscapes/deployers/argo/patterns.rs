//! The three kinds of wildcard patterns in Argo CD's objects.

use globset::{GlobBuilder, GlobSet, GlobSetBuilder};

/// A compiled pattern. An invalid one matches nothing.
pub(super) struct PathPattern(Option<GlobSet>);

impl PathPattern {
    /// A pattern in which `*` also matches `/`, as in a git pathspec.
    pub(crate) fn across_directories(pattern: &str) -> Self {
        Self::new(&escape_braces(&collapse_stars(pattern)), false)
    }

    /// Like [`Self::across_directories`], with `{a,b}`.
    pub(crate) fn with_alternatives(pattern: &str) -> Self {
        Self::new(&collapse_stars(pattern), false)
    }

    /// A pattern in which no wildcard matches `/`.
    pub(crate) fn within_directories(pattern: &str) -> Self {
        Self::new(&escape_braces(&collapse_stars(pattern)), true)
    }

    /// A pattern in which only `**` matches `/`.
    pub(crate) fn recursive(pattern: &str) -> Self {
        Self::new(pattern, true)
    }

    fn new(pattern: &str, has_literal_separator: bool) -> Self {
        let glob = GlobBuilder::new(pattern)
            .literal_separator(has_literal_separator)
            .backslash_escape(true)
            .empty_alternates(true)
            .build()
            .ok();
        // Unlike a single matcher, a set reports an excessive pattern instead of panicking.
        Self(glob.and_then(|glob| GlobSetBuilder::new().add(glob).build().ok()))
    }

    pub(crate) fn matches(&self, path: &str) -> bool {
        self.0.as_ref().is_some_and(|set| set.is_match(path))
    }
}

fn collapse_stars(pattern: &str) -> String {
    let mut characters: Vec<char> = pattern.chars().collect();
    characters.dedup_by(|next, previous| *next == '*' && *previous == '*');
    characters.into_iter().collect()
}

fn escape_braces(pattern: &str) -> String {
    pattern.replace('{', "\\{").replace('}', "\\}")
}
