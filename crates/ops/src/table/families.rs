//! Finds patterns for the largest families in a row. A pattern matches no machine type of another row.

use std::cmp::Reverse;
use std::collections::HashSet;

use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;

const MAX_FAMILIES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Pattern<'t> {
    /// `*metal*`
    Word(&'t str),
    /// `m5.*` or `Standard_D*ps_v5`
    Ends(&'t str, &'t str),
    /// `Standard_D*p*_v5`
    Letter(&'t str, char, &'t str),
}

/// Returns patterns or names, each with the number of `members` that it matches. `all` are the
/// machine types of the profile.
pub(super) fn list_families(members: &[&str], all: &[&str]) -> Vec<(String, usize)> {
    let member_names: HashSet<&str> = members.iter().copied().collect();
    let mut others: Vec<&str> =
        all.iter().copied().filter(|name| !member_names.contains(name)).collect();
    others.sort_unstable();
    let mut sorted = members.to_vec();
    sorted.sort_unstable();
    let candidates =
        members.iter().flat_map(|name| list_patterns(name)).map(|pattern| (pattern, ()));
    let mut exclusive: Vec<(Pattern<'_>, Vec<&str>)> = group_by_key(candidates)
        .into_iter()
        .filter(|(pattern, _)| pattern.select(&others).next().is_none())
        .map(|(pattern, _)| (pattern, pattern.select(&sorted).collect()))
        .collect();
    // A word identifies a row only if many of its members have it.
    exclusive.retain(|(pattern, names)| match pattern {
        Pattern::Word(_) => !others.is_empty() && 3 * names.len() >= members.len(),
        Pattern::Ends(..) | Pattern::Letter(..) => names.len() > 1,
    });
    exclusive.stable_sort_by_key(|(_, names)| Reverse(names.len()));
    let mut covered = HashSet::new();
    let mut families = Vec::new();
    for (pattern, names) in exclusive {
        if families.len() < MAX_FAMILIES && !names.iter().any(|name| covered.contains(name)) {
            families.push((pattern.format(), names.len()));
            covered.extend(names);
        }
    }
    let singles = members.iter().filter(|name| !covered.contains(*name));
    families
        .extend(singles.map(|name| ((*name).to_owned(), 1)).take(MAX_FAMILIES - families.len()));
    families
}

impl Pattern<'_> {
    /// Lists the `sorted` names that match.
    fn select<'n>(self, sorted: &[&'n str]) -> impl Iterator<Item = &'n str> {
        let start = match self {
            Self::Word(_) => "",
            Self::Ends(start, _) | Self::Letter(start, ..) => start,
        };
        let rest = sorted[sorted.partition_point(|name| *name < start)..].iter().copied();
        rest.take_while(move |name| name.starts_with(start)).filter(move |name| self.matches(name))
    }

    fn matches(self, name: &str) -> bool {
        match self {
            Self::Word(word) => name.contains(word),
            Self::Letter(start, letter, end) => name
                .strip_prefix(start)
                .and_then(|rest| rest.strip_suffix(end))
                .is_some_and(|middle| middle.contains(letter)),
            Self::Ends(start, "") => name.starts_with(start),
            Self::Ends(start, end) => {
                name.strip_prefix(start).is_some_and(|rest| rest.ends_with(end))
            }
        }
    }

    fn format(self) -> String {
        match self {
            Self::Word(word) => format!("*{word}*"),
            Self::Ends(start, end) => format!("{start}*{end}"),
            Self::Letter(start, letter, end) => format!("{start}*{letter}*{end}"),
        }
    }
}

/// Returns `m5.*` for `m5.large`, `ecs.g6.*` for `ecs.g6.large`, and `Standard_D*_v5`,
/// `Standard_D*ps_v5` and `Standard_D*p*_v5` for `Standard_D4ps_v5`. Its words after the first follow.
fn list_patterns(name: &str) -> Vec<Pattern<'_>> {
    let digit = name.find(|next: char| next.is_ascii_digit()).unwrap_or(0);
    let (start, rest) = name.split_at(digit);
    let mut patterns = Vec::new();
    if start.contains('_') {
        let features = rest.trim_start_matches(|next: char| next.is_ascii_digit() || next == '-');
        let version = rest.rfind('_').map_or("", |index| &rest[index..]);
        patterns.extend([Pattern::Ends(start, version), Pattern::Ends(start, features)]);
        let letter = features.chars().next().filter(char::is_ascii_lowercase);
        patterns.extend(letter.map(|letter| Pattern::Letter(start, letter, version)));
    } else if let Some(end) = rest.find(['.', '-'])
        && !start.ends_with(['.', '-'])
    {
        patterns.push(Pattern::Ends(&name[..=digit + end], ""));
    } else if !start.is_empty() {
        patterns.push(Pattern::Ends(start, ""));
    }
    let words = name.split(['.', '-', '_']).skip(1);
    let words = words.filter(|word| word.len() > 2 && word.chars().all(char::is_alphabetic));
    patterns.extend(words.map(Pattern::Word));
    patterns
}
