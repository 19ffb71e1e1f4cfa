//! Decides which files `.helmignore` keeps out of a chart. Its rules differ from git's.

use glob::{MatchOptions, Pattern};

use crate::repository::{list_parents, split_path};

pub(super) const IGNORE_FILE: &str = ".helmignore";

pub(super) struct HelmIgnore(Vec<IgnoreRule>);

struct IgnoreRule {
    pattern: Pattern,
    /// The rule ignores everything that it does not match. It restores nothing.
    is_negated: bool,
    needs_directory: bool,
    matches_whole_path: bool,
}

impl HelmIgnore {
    /// Ignores nothing if a rule is invalid, because Helm then rejects the chart.
    pub(super) fn parse(text: &str) -> Self {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
        let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        Self(lines.map(IgnoreRule::parse).collect::<Option<_>>().unwrap_or_default())
    }

    /// `file` is relative to the chart.
    pub(super) fn ignores(&self, file: &str) -> bool {
        self.0.iter().any(|rule| {
            rule.ignores(file, false)
                || list_parents(file).skip(1).any(|parent| rule.ignores(parent, true))
        })
    }
}

impl IgnoreRule {
    fn parse(line: &str) -> Option<Self> {
        if line.contains("**") {
            return None;
        }
        let glob = line.trim_prefix('!').trim_end_matches('/');
        Some(Self {
            pattern: Pattern::new(&glob.trim_start_matches('/').replace("[^", "[!")).ok()?,
            is_negated: line.starts_with('!'),
            needs_directory: line.ends_with('/'),
            matches_whole_path: glob.contains('/'),
        })
    }

    fn ignores(&self, path: &str, is_directory: bool) -> bool {
        let name = if self.matches_whole_path { path } else { split_path(path).1 };
        let options = MatchOptions { require_literal_separator: true, ..MatchOptions::new() };
        let is_match =
            (is_directory || !self.needs_directory) && self.pattern.matches_with(name, options);
        is_match != self.is_negated
    }
}
