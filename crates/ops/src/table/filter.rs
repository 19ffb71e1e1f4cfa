//! Filters the machine types, images and versions of a table.

use std::collections::{BTreeSet, HashSet};
use std::fmt;

use cpcap_analysis::messages::{join_truncated, join_with_and};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::spelling::near;
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::matching::{
    CapabilitySelector, IndexedImageVersion, IndexedMachineType, Matcher, NamePattern,
    VersionPattern,
};

use crate::table::TableKind;

/// The number of names that an error lists when it has no suggestion.
const NAMES: usize = 5;
/// Limits the cost of searching for a suggestion.
const MAX_CANDIDATES: usize = 2000;

/// The table filters. An empty list matches everything.
#[derive(Clone, Debug, Default)]
pub struct TableFilters {
    pub machine_types: Vec<NamePattern>,
    pub selector: CapabilitySelector,
    pub images: Vec<NamePattern>,
    /// Image versions or version prefixes.
    pub versions: Vec<VersionPattern>,
    pub classifications: Vec<Classification>,
    /// The architecture of machine types and versions.
    pub architecture: Option<String>,
    /// Exclude types with `usable: false`.
    pub usable: bool,
}

/// The table would have no rows or no columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmptyTable {
    /// The kind of entry that is missing, such as `machine type`.
    pub what: &'static str,
    /// The flags that excluded all entries. Empty if the profile has none.
    pub flags: Vec<String>,
}

impl EmptyTable {
    /// The profile has no entries of this kind.
    pub(super) fn new(what: &'static str) -> Self {
        Self { what, flags: Vec::new() }
    }
}

impl fmt::Display for EmptyTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.flags[..] {
            [] => write!(f, "it has no {}s", self.what),
            flags => write!(f, "no {} matches {}", self.what, join_with_and(flags)),
        }
    }
}

impl TableFilters {
    /// Returns the first flag that does not apply to this kind of table, with the reason.
    #[must_use]
    pub fn out_of_place(&self, kind: TableKind) -> Option<(&'static str, &'static str)> {
        let (unsupported, reason): (&[&str], _) = match kind {
            TableKind::Versions | TableKind::Flavors => return None,
            TableKind::Images => (
                &["--version", "--classification"],
                "--by image always selects the default from all versions",
            ),
            TableKind::MachineTypes => (
                &["--image", "--version", "--classification"],
                "availability does not depend on images",
            ),
            TableKind::VolumeTypes => (
                &[
                    "--machine-type",
                    "--selector",
                    "--architecture",
                    "--image",
                    "--version",
                    "--classification",
                ],
                "the table shows volume types",
            ),
            TableKind::Regions => {
                (&["--machine-type", "--selector", "--usable"], "the table shows image versions")
            }
        };
        let set = [
            ("--machine-type", !self.machine_types.is_empty()),
            ("--selector", !self.selector.is_empty()),
            ("--architecture", self.architecture.is_some()),
            ("--image", !self.images.is_empty()),
            ("--version", !self.versions.is_empty()),
            ("--classification", !self.classifications.is_empty()),
            ("--usable", self.usable),
        ];
        let (flag, _) =
            set.into_iter().find(|(flag, is_set)| *is_set && unsupported.contains(flag))?;
        Some((flag, reason))
    }

    /// Returns the matching machine types.
    pub(super) fn select_machines<'m, 'a, 't>(
        &self,
        matcher: &'m Matcher<'a, 't>,
    ) -> Result<Vec<&'m IndexedMachineType<'a, 't>>, EmptyTable> {
        let passes = |machine: &&IndexedMachineType<'a, 't>| {
            matches_any(&self.machine_types, *machine.machine_type.name)
                && self.selector.selects(machine.machine_type, matcher.vocabulary())
                && self
                    .architecture
                    .as_deref()
                    .is_none_or(|name| has_architecture(matcher, machine, name))
                && (!self.usable || is_usable(machine.machine_type.usable.value))
        };
        let selected: Vec<&IndexedMachineType<'a, 't>> =
            matcher.machines().iter().filter(passes).collect();
        if !selected.is_empty() {
            return Ok(selected);
        }
        let mut flags = Vec::new();
        if !matcher.machines().is_empty() {
            flags.extend(format_flags("--machine-type", &self.machine_types));
            if !self.selector.is_empty() {
                flags.push(format!("--selector '{}'", self.selector));
            }
            flags.extend(self.architecture_flag());
            flags.extend(self.usable.then(|| "--usable".to_owned()));
        }
        Err(EmptyTable { what: "machine type", flags })
    }

    /// Returns the indexes of the matching versions.
    pub(super) fn select_versions(
        &self,
        matcher: &Matcher<'_, '_>,
        now: Time,
    ) -> Result<Vec<usize>, EmptyTable> {
        let listed = matcher.versions();
        let named = self.named_versions(listed);
        let passes = |index: usize, version: &IndexedImageVersion<'_, '_>| {
            matches_any(&self.images, *version.image.name)
                && named.as_ref().is_none_or(|named| named.contains(&index))
                && self
                    .architecture
                    .as_deref()
                    .is_none_or(|name| version.architectures.contains(&name))
                && self.has_classification(version.version.expirable.classification_at(now))
        };
        let selected: Vec<usize> =
            (0..listed.len()).filter(|index| passes(*index, &listed[*index])).collect();
        if !selected.is_empty() {
            return Ok(selected);
        }
        let mut flags = Vec::new();
        if !listed.is_empty() {
            flags.extend(format_flags("--image", &self.images));
            flags.extend(
                self.versions.iter().map(|pattern| format!("--version '{}'", pattern.text())),
            );
            flags.extend(self.architecture_flag());
            if !self.classifications.is_empty() {
                let words: Vec<&str> =
                    self.classifications.iter().map(|word| word.as_str()).collect();
                flags.push(format!("--classification {}", words.join(",")));
            }
        }
        Err(EmptyTable { what: "image version", flags })
    }

    /// Applies `--version` to each image separately. Returns `None` if the flag is absent.
    fn named_versions(&self, all: &[IndexedImageVersion<'_, '_>]) -> Option<BTreeSet<usize>> {
        if self.versions.is_empty() {
            return None;
        }
        let mut named = BTreeSet::new();
        let mut start = 0;
        for versions in all.chunk_by(|left, right| left.image_index == right.image_index) {
            let names: Vec<&str> =
                versions.iter().map(|listed| *listed.version.version()).collect();
            for pattern in &self.versions {
                if pattern.applies_to(*versions[0].image.name) {
                    named.extend(pattern.among(&names).into_iter().map(|index| start + index));
                }
            }
            start += versions.len();
        }
        Some(named)
    }

    pub(super) fn architecture_flag(&self) -> Option<String> {
        Some(format!("--architecture {}", self.architecture.as_ref()?))
    }

    fn has_classification(&self, current: CurrentClassification<'_>) -> bool {
        self.classifications.is_empty()
            || self.classifications.iter().any(|wanted| current == *wanted)
    }
}

/// Formats patterns as they appear on the command line.
pub(super) fn format_flags(flag: &str, patterns: &[NamePattern]) -> Vec<String> {
    let format = |pattern: &NamePattern| format!("{flag} '{}'", pattern.text());
    patterns.iter().map(format).collect()
}

/// Returns whether any pattern matches. An empty list matches every name.
pub(super) fn matches_any(patterns: &[NamePattern], name: &str) -> bool {
    patterns.is_empty() || patterns.iter().any(|pattern| pattern.matches(name))
}

/// `usable` defaults to true.
pub(super) fn is_usable(usable: Option<bool>) -> bool {
    usable != Some(false)
}

/// Whether a machine type has, or may have, an architecture.
fn has_architecture(
    matcher: &Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    name: &str,
) -> bool {
    match machine.architecture {
        Some(architecture) => architecture == name,
        None => {
            let values =
                matcher.vocabulary().defaulted(&machine.machine_type.capabilities, ARCHITECTURE);
            values.is_some_and(|values| values.iter().any(|value| value.value == name))
        }
    }
}

/// The names in a profile that a filter can match.
pub struct FilterableNames<'t> {
    machine_types: Vec<&'t str>,
    /// Each with its versions.
    images: Vec<(&'t str, Vec<&'t str>)>,
    pub regions: Vec<&'t str>,
}

impl<'t> FilterableNames<'t> {
    pub fn new(profile: &CloudProfile<'t>) -> Self {
        let images = profile.machine_images.iter().map(|image| {
            (*image.name, image.versions.iter().map(|version| *version.version()).collect())
        });
        Self {
            machine_types: profile.machine_types.iter().map(|machine| *machine.name).collect(),
            images: images.collect(),
            regions: profile.regions.iter().map(|region| *region.name).collect(),
        }
    }
}

/// Returns an error message, with suggestions, for each pattern that matches nothing in any profile.
pub fn describe_unmatched_filters(
    filters: &TableFilters,
    profiles: &[FilterableNames<'_>],
) -> Vec<String> {
    let images = || profiles.iter().flat_map(|profile| &profile.images);
    let machine_types: Vec<&str> =
        profiles.iter().flat_map(|profile| &profile.machine_types).copied().collect();
    let image_names: Vec<&str> = images().map(|(name, _)| *name).collect();

    let mut messages = Vec::new();
    for (noun, patterns, names) in [
        ("machine type", &filters.machine_types, &machine_types),
        ("image", &filters.images, &image_names),
    ] {
        let unknown =
            patterns.iter().filter(|pattern| !names.iter().any(|name| pattern.matches(name)));
        messages.extend(unknown.map(|pattern| describe_unmatched(noun, pattern.text(), names)));
    }
    for pattern in &filters.versions {
        let versions: Vec<&str> = images()
            .filter(|(name, _)| matches_any(&filters.images, name) && pattern.applies_to(name))
            .flat_map(|(_, versions)| versions.iter().copied())
            .collect();
        // If no image matches, `versions` is empty and only the image is reported.
        if pattern.among(&versions).is_empty() {
            messages.push(describe_unmatched("version", pattern.text(), &versions));
        }
    }
    messages.into_iter().flatten().collect()
}

/// Describes an unmatched pattern. Returns `None` if there were no candidates.
fn describe_unmatched(noun: &str, pattern: &str, names: &[&str]) -> Option<String> {
    let lead = if pattern.contains(['*', '?', '[']) {
        format!("no {noun} matches `{pattern}`")
    } else {
        format!("unknown {noun} `{pattern}`")
    };
    (!names.is_empty()).then(|| format!("{lead}; {}", suggest_name(pattern, noun, names)))
}

/// Suggests the closest name, or lists some available ones.
fn suggest_name(pattern: &str, noun: &str, names: &[&str]) -> String {
    let candidates = || names.iter().copied().take(MAX_CANDIDATES).filter(|name| !name.is_empty());
    let plain: String = pattern.chars().filter(|c| !matches!(c, '*' | '?' | '[' | ']')).collect();
    let whole = near(&plain, candidates()).or_else(|| candidates().find(|name| *name == plain));
    let beginning = pattern.split(['*', '?', '[']).next().unwrap_or_default();
    let length = beginning.chars().count();
    let start =
        |name: &'_ str| name.char_indices().nth(length).map_or(name.len(), |(index, _)| index);
    let begins = || {
        if length > 1 {
            near(beginning, candidates().map(|name| &name[..start(name)]))
        } else {
            None
        }
    };
    if let Some(name) =
        whole.or_else(|| begins().and_then(|near| candidates().find(|name| name.starts_with(near))))
    {
        return format!("did you mean `{name}`?");
    }
    let mut seen = HashSet::new();
    let names = candidates().filter(|name| seen.insert(*name));
    let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
    format!("available {noun}s: {}", join_truncated(names, NAMES, NAMES))
}
