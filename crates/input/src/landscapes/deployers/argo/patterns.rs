//! The four kinds of wildcard patterns in Argo CD's objects, each of which another library evaluates.

use std::iter::Peekable;
use std::ops::RangeInclusive;
use std::str::Chars;

use globset::{GlobBuilder, GlobSet, GlobSetBuilder};

use crate::repository::{is_within, join_path};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Dialect {
    /// `*` also matches `/`. `[!a]` and `[^a]` negate.
    GitPathspec,
    /// `*` also matches `/`, and `{a,b}` lists alternatives. Only `[!a]` negates, and a class is
    /// either one range or a list of characters.
    Filter,
    /// No wildcard matches `/`. Only `[^a]` negates.
    Directory,
    /// Only `**` matches `/`, and `{a,b}` lists alternatives. `[!a]` and `[^a]` negate.
    ValuesFiles,
}

/// A compiled pattern. An invalid one matches nothing.
pub(super) struct PathPattern(Option<GlobSet>);

impl PathPattern {
    /// The `include` or `exclude` of a directory source, or a group or kind in `ignoreDifferences`.
    pub(crate) fn filter(pattern: &str) -> Self {
        Self::new(pattern, Dialect::Filter)
    }

    /// The `path` of a git directory generator.
    pub(crate) fn directory(pattern: &str) -> Self {
        Self::new(pattern, Dialect::Directory)
    }

    fn new(pattern: &str, dialect: Dialect) -> Self {
        Self(compile(pattern, dialect))
    }

    pub(crate) fn matches(&self, path: &str) -> bool {
        self.0.as_ref().is_some_and(|set| set.is_match(path))
    }
}

/// Selects the `files` that the `path` of a git file generator names, as `git ls-files` does.
pub(super) fn select_by_pathspec<'f>(pathspec: &str, files: &[&'f str]) -> Vec<&'f str> {
    let Some(path) = join_path("", pathspec) else {
        return Vec::new();
    };
    let mut selected = files.to_vec();
    if pathspec.ends_with('/') {
        selected.retain(|file| is_within(file, &path) && *file != path);
    } else {
        let pattern = PathPattern::new(&path, Dialect::GitPathspec);
        selected.retain(|file| is_within(file, &path) || pattern.matches(file));
    }
    selected
}

/// Selects the `files` that a pattern in `valueFiles` matches, in the order in which Helm gets them.
pub(super) fn expand_values_pattern<'f>(pattern: &str, files: &[&'f str]) -> Vec<&'f str> {
    let whole = PathPattern::new(pattern, Dialect::ValuesFiles);
    let order = ValuesOrder::new(pattern);
    let matches = files.iter().copied().filter(|file| whole.matches(file));
    let mut ranked: Vec<_> = matches.map(|file| (order.rank(file), file)).collect();
    ranked.sort_unstable();
    ranked.into_iter().map(|(_, file)| file).collect()
}

/// The order of the files that a pattern in `valueFiles` matches.
struct ValuesOrder {
    /// In a pattern with both `**` and `{a,b}`, the segments up to the last alternatives. The paths
    /// that they match are compared as text.
    head: Option<PathPattern>,
    tail: PathPattern,
    /// The segments of the tail, split at each `**`.
    runs: Vec<Vec<PathPattern>>,
}

impl ValuesOrder {
    fn new(pattern: &str) -> Self {
        let compile_part = |part: &str| PathPattern::new(part, Dialect::ValuesFiles);
        let segments: Vec<&str> = pattern.split('/').collect();
        let head_length = match segments.iter().rposition(|segment| segment.contains('}')) {
            Some(last) if pattern.trim_end_matches('*').contains("**") => last + 1,
            _ => 0,
        };
        let (head, tail) = segments.split_at(head_length);
        let runs = tail.split(|segment| *segment == "**");
        Self {
            head: (!head.is_empty()).then(|| compile_part(&head.join("/"))),
            tail: compile_part(&tail.join("/")),
            runs: runs.map(|run| run.iter().copied().map(compile_part).collect()).collect(),
        }
    }

    fn rank<'p>(&self, path: &'p str) -> (&'p str, Vec<Vec<&'p str>>) {
        let Some(head) = &self.head else {
            return ("", split_at_runs(path, &self.runs));
        };
        for (slash, _) in path.match_indices('/') {
            let (start, rest) = (&path[..slash], &path[slash + 1..]);
            if head.matches(start) && self.tail.matches(rest) {
                return (start, split_at_runs(rest, &self.runs));
            }
        }
        (path, Vec::new())
    }
}

/// Splits the names in `path` into those that each `**` matches, and those of the `runs` of segments
/// around them. Sorting by the result puts a directory's files before those of its subdirectories.
fn split_at_runs<'p>(path: &'p str, runs: &[Vec<PathPattern>]) -> Vec<Vec<&'p str>> {
    let names: Vec<&str> = path.split('/').collect();
    let mut rest = &names[..];
    let mut parts = Vec::new();
    for (index, run) in runs.iter().enumerate() {
        // Alternatives that contain `/` match fewer names than they have segments.
        let Some(last_start) = rest.len().checked_sub(run.len()) else { break };
        let is_match = |start: &usize| {
            run.iter().zip(&rest[*start..]).all(|(pattern, name)| pattern.matches(name))
        };
        let start = if index == 0 {
            0
        } else if index + 1 == runs.len() {
            last_start
        } else {
            (0..last_start).find(is_match).unwrap_or(last_start)
        };
        let end = start + run.len();
        parts.extend([rest[..start].to_vec(), rest[start..end].to_vec()]);
        rest = &rest[end..];
    }
    parts
}

fn compile(pattern: &str, dialect: Dialect) -> Option<GlobSet> {
    let text = translate(pattern, dialect)?;
    let glob = GlobBuilder::new(&text)
        .literal_separator(matches!(dialect, Dialect::Directory | Dialect::ValuesFiles))
        .backslash_escape(true)
        .empty_alternates(true)
        .build()
        .ok()?;
    // Unlike a single matcher, a set reports an excessive pattern instead of panicking.
    GlobSetBuilder::new().add(glob).build().ok()
}

/// Rewrites a pattern in the syntax of `globset`. Returns `None` if it is invalid.
fn translate(pattern: &str, dialect: Dialect) -> Option<String> {
    let has_alternatives = matches!(dialect, Dialect::Filter | Dialect::ValuesFiles);
    let mut text = String::new();
    let mut characters = pattern.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '\\' => text.extend(['\\', characters.next()?]),
            '{' | '}' if !has_alternatives => text.extend(['\\', character]),
            '*' if dialect != Dialect::ValuesFiles && characters.peek() == Some(&'*') => {}
            // `globset` reads a class as git does.
            '[' if dialect != Dialect::GitPathspec => {
                text += &CharacterClass::parse(&mut characters, dialect)?.format();
            }
            _ => text.push(character),
        }
    }
    Some(text)
}

struct CharacterClass {
    is_negated: bool,
    ranges: Vec<RangeInclusive<char>>,
}

impl CharacterClass {
    /// Reads the text after `[`, including the closing bracket.
    fn parse(characters: &mut Peekable<Chars<'_>>, dialect: Dialect) -> Option<Self> {
        let negations = match dialect {
            Dialect::Filter => "!",
            Dialect::Directory => "^",
            Dialect::GitPathspec | Dialect::ValuesFiles => "!^",
        };
        let is_negated = characters.next_if(|first| negations.contains(*first)).is_some();
        let mut ranges = Vec::new();
        while characters.next_if_eq(&']').is_none() {
            let low = read_member(characters, dialect)?;
            let mut ahead = characters.clone();
            let is_range = ahead.next() == Some('-')
                && match dialect {
                    Dialect::Filter => ranges.is_empty(),
                    _ => ahead.next() != Some(']'),
                };
            let mut high = low;
            if is_range {
                characters.next();
                high = read_member(characters, dialect)?;
                if dialect == Dialect::Filter && (high < low || characters.peek() != Some(&']')) {
                    return None;
                }
            }
            ranges.push(low..=high);
        }
        (!ranges.is_empty()).then_some(Self { is_negated, ranges })
    }

    /// Lists the members. `globset` compares single bytes, so only ASCII characters can match.
    fn format(&self) -> String {
        let contains = |member: &char| self.ranges.iter().any(|range| range.contains(member));
        let mut text = String::from(if self.is_negated { "[!" } else { "[" });
        // A class has no escapes: `]` must be first, `-` last, and `!` and `^` must not be first.
        if contains(&']') {
            text.push(']');
        }
        text.push('\0');
        text.extend((' '..='~').filter(|member| contains(member) && !"]-".contains(*member)));
        if contains(&'-') {
            text.push('-');
        }
        text + "]"
    }
}

fn read_member(characters: &mut Peekable<Chars<'_>>, dialect: Dialect) -> Option<char> {
    match characters.next()? {
        '\\' => characters.next(),
        '-' if dialect == Dialect::Directory => None,
        member => Some(member),
    }
}

#[cfg(test)]
mod tests {
    use super::{PathPattern, expand_values_pattern, select_by_pathspec};

    #[test]
    fn each_dialect_has_its_own_classes() {
        let names = ["a", "b", "1", "^", "!", "-", "]"];
        let select = |pattern: PathPattern| -> String {
            names.into_iter().filter(|name| pattern.matches(name)).collect()
        };
        for (pattern, filter, directory, values) in [
            ("[a-z]", "ab", "ab", "ab"),
            ("[^a]", "a^", "b1^!-]", "!-1]^b"),
            ("[!1]", "ab^!-]", "1!", "!-]^ab"),
            ("[a-z0-9]", "", "ab1", "1ab"),
            ("[1a-z]", "a1-", "ab1", "1ab"),
            (r"[\]a]", "a]", "a]", "]a"),
            ("[a", "", "", ""),
        ] {
            assert_eq!(select(PathPattern::filter(pattern)), filter, "{pattern}");
            assert_eq!(select(PathPattern::directory(pattern)), directory, "{pattern}");
            assert_eq!(expand_values_pattern(pattern, &names).concat(), values, "{pattern}");
        }
    }

    #[test]
    fn values_files_are_ordered_by_each_part_of_the_pattern() {
        let files = ["e/a-b/v", "e/a/live/v", "e/a/v", "e/live/v", "e/v"];
        let expand = |pattern| expand_values_pattern(pattern, &files).join(" ");
        assert_eq!(expand("e/**/*"), "e/v e/a/v e/a/live/v e/a-b/v e/live/v");
        assert_eq!(expand("e/*/v"), "e/a/v e/a-b/v e/live/v");
        assert_eq!(expand("e/**/live/*"), "e/live/v e/a/live/v");
        assert_eq!(expand("e/{live,a}/*v"), "e/a/v e/live/v");
        assert_eq!(expand("e/**/{v,w}"), files.join(" "));
    }

    #[test]
    fn a_pathspec_may_name_a_directory() {
        let files = ["a/b/c.json", "a/d.json", "ab.json"];
        let select = |pathspec| select_by_pathspec(pathspec, &files).join(" ");
        for pathspec in ["a", "a/", "./a//", "a/*.json"] {
            assert_eq!(select(pathspec), "a/b/c.json a/d.json", "{pathspec}");
        }
        for pathspec in ["a/*/", "ab.json/", "../a"] {
            assert_eq!(select(pathspec), "", "{pathspec}");
        }
    }
}
