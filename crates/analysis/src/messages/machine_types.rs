//! Abbreviates long lists of machine types with patterns such as `n2-*`.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::sort::StableSort as _;
use foldhash::HashMap;

/// Lists up to this length name every machine type.
pub const MAX_UNABBREVIATED: usize = 4;

/// A list shows this many patterns.
const MAX_PATTERNS: usize = 3;

/// The names that start with the first part and end with the second.
type Pattern<'t> = (&'t str, &'t str);

/// The number of a profile's machine types that match each pattern.
pub struct MachineTypePatterns<'t>(HashMap<Pattern<'t>, usize>);

impl<'t> MachineTypePatterns<'t> {
    pub fn new(profile: &CloudProfile<'t>) -> Self {
        Self::for_names(profile.machine_types.iter().map(|machine| *machine.name))
    }

    fn for_names(names: impl Iterator<Item = &'t str>) -> Self {
        Self(count_patterns(names))
    }

    /// Replaces `names` with patterns that match no other machine type of the profile. The patterns
    /// come first, the broadest one leading, and then the names that none of them matches.
    pub fn abbreviate(&self, names: &[&'t str]) -> Vec<String> {
        let counts = count_patterns(names.iter().copied());
        let is_whole = |pattern: &Pattern<'t>| {
            counts[pattern] > 1 && self.0.get(pattern) == Some(&counts[pattern])
        };
        let mut seen = HashSet::new();
        let mut patterns = Vec::new();
        let mut others = Vec::new();
        for name in names {
            match list_patterns(name).find(is_whole) {
                Some(pattern) if seen.insert(pattern) => patterns.push(pattern),
                Some(_) => {}
                None => others.push((*name).to_owned()),
            }
        }
        patterns.stable_sort_by_key(|pattern| Reverse(counts[pattern]));
        patterns.iter().map(|(prefix, suffix)| format!("{prefix}*{suffix}")).chain(others).collect()
    }
}

/// Machine types of one or more profiles, with the patterns that abbreviate them there.
#[derive(Clone, Debug, Default)]
pub struct MachineTypeList {
    pub names: BTreeSet<String>,
    patterns: Vec<String>,
}

impl MachineTypeList {
    pub fn new<'t>(profile: &CloudProfile<'t>, names: impl IntoIterator<Item = &'t str>) -> Self {
        Self::among(profile.machine_types.iter().map(|machine| *machine.name), names)
    }

    /// `all` are the machine types of the profile.
    pub fn among<'t>(
        all: impl Iterator<Item = &'t str>,
        names: impl IntoIterator<Item = &'t str>,
    ) -> Self {
        let names = Vec::from_iter(names);
        let patterns = if names.len() > 1 {
            MachineTypePatterns::for_names(all).abbreviate(&names)
        } else {
            names.iter().copied().map(str::to_owned).collect()
        };
        Self { names: names.into_iter().map(str::to_owned).collect(), patterns }
    }

    pub fn merge(&mut self, other: Self) {
        self.names.extend(other.names);
        let mut known: HashSet<String> = self.patterns.iter().cloned().collect();
        self.patterns.extend(other.patterns.into_iter().filter(|new| known.insert(new.clone())));
    }

    /// Returns `a, b and c` for a few names, and otherwise `a2-*, g2-*, … (17)`.
    pub fn format(&self) -> String {
        match self.names.len() {
            count if count > MAX_UNABBREVIATED => format!("{} ({count})", self.format_patterns()),
            _ => super::join_with_and(&Vec::from_iter(&self.names)),
        }
    }

    /// Returns `a2-*, g2-*, …`.
    pub fn format_patterns(&self) -> String {
        match self.patterns.split_at_checked(MAX_PATTERNS) {
            Some((first, [_, ..])) => format!("{}, …", first.join(", ")),
            _ => self.patterns.join(", "),
        }
    }

    /// Like [`Self::format`], with a noun. A name such as `small` is unclear on its own.
    pub fn describe(&self) -> String {
        let suffix = if self.names.len() == 1 { "" } else { "s" };
        format!("machine type{suffix} {}", self.format())
    }

    /// The suffix of a verb that has the list as its subject.
    pub fn verb_suffix(&self) -> &'static str {
        if self.names.len() == 1 { "s" } else { "" }
    }
}

fn count_patterns<'t>(names: impl Iterator<Item = &'t str>) -> HashMap<Pattern<'t>, usize> {
    let mut counts = HashMap::default();
    for pattern in names.flat_map(list_patterns) {
        *counts.entry(pattern).or_default() += 1;
    }
    counts
}

/// Returns `c3-*`, `c3-standard-*` and `c3-*-metal` for `c3-standard-192-metal`.
fn list_patterns(name: &str) -> impl Iterator<Item = Pattern<'_>> {
    const SEPARATORS: [char; 3] = ['.', '-', '_'];
    let prefixes = name.match_indices(SEPARATORS).take(2).map(|(index, _)| (&name[..=index], ""));
    let ends = name.find(SEPARATORS).zip(name.rfind(SEPARATORS));
    let both_ends = ends
        .filter(|(first, last)| first < last && name[last + 1..].starts_with(char::is_alphabetic));
    prefixes.chain(both_ends.map(|(first, last)| (&name[..=first], &name[last..])))
}
