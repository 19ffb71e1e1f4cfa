//! The three kinds of wildcard patterns in Argo CD's objects.

use glob::{MatchOptions, Pattern};

/// Limits the patterns that `{a,b}` expands to.
const MAX_ALTERNATIVES: usize = 1024;

/// A compiled pattern. An invalid one matches nothing.
pub(super) struct PathPattern {
    alternatives: Vec<Pattern>,
    options: MatchOptions,
}

impl PathPattern {
    /// A pattern in which `*` also matches `/`, as in a git pathspec.
    pub(crate) fn across_directories(pattern: &str) -> Self {
        Self::new(&[collapse_stars(pattern)], false)
    }

    /// Like [`Self::across_directories`], with `{a,b}`.
    pub(crate) fn with_alternatives(pattern: &str) -> Self {
        let patterns = expand_braces(pattern);
        let patterns: Vec<String> = patterns.iter().map(|text| collapse_stars(text)).collect();
        Self::new(&patterns, false)
    }

    /// A pattern in which no wildcard matches `/`.
    pub(crate) fn within_directories(pattern: &str) -> Self {
        Self::new(&[collapse_stars(pattern)], true)
    }

    /// A pattern in which only `**` matches `/`.
    pub(crate) fn recursive(pattern: &str) -> Self {
        Self::new(&expand_braces(pattern), true)
    }

    fn new(patterns: &[String], require_literal_separator: bool) -> Self {
        let compile = |pattern: &String| Pattern::new(&pattern.replace("[^", "[!")).ok();
        Self {
            alternatives: patterns.iter().filter_map(compile).collect(),
            options: MatchOptions { require_literal_separator, ..MatchOptions::new() },
        }
    }

    pub(crate) fn matches(&self, path: &str) -> bool {
        self.alternatives.iter().any(|pattern| pattern.matches_with(path, self.options))
    }
}

fn collapse_stars(pattern: &str) -> String {
    let mut characters: Vec<char> = pattern.chars().collect();
    characters.dedup_by(|next, previous| *next == '*' && *previous == '*');
    characters.into_iter().collect()
}

fn expand_braces(pattern: &str) -> Vec<String> {
    let mut pending = vec![pattern.to_owned()];
    let mut expanded = Vec::new();
    for _ in 0..MAX_ALTERNATIVES {
        let Some(pattern) = pending.pop() else { break };
        let innermost = pattern
            .split_once('}')
            .and_then(|(start, suffix)| Some((start.rsplit_once('{')?, suffix)));
        match innermost {
            Some(((prefix, choices), suffix)) => {
                let choices = choices.split(',').take(MAX_ALTERNATIVES - pending.len());
                pending.extend(choices.map(|choice| format!("{prefix}{choice}{suffix}")));
            }
            None => expanded.push(pattern),
        }
    }
    expanded
}
