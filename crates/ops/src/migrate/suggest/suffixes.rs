//! Finds image versions that differ only by a capability keyword, such as `1.0.0` and `1.0.0-gen2`.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages::{quoted, quoted_list};
use cpcap_base::hardware_words::IN_PLACE_SUFFIXES;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::version::Version;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values, traits};
use cpcap_gardener::hardware::{BootProperty, Property};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::ImageReference;

use super::keywords::CapabilityKeywords;
use super::{CapabilitySuggestion, LIFECYCLE_FIELDS, SuggestionContext, VersionMerge, find_or_add};
use crate::migrate::CapabilitySpec;

/// The fields that a merge combines.
const FLAVOR_FIELDS: [&str; 3] = ["version", "architectures", "capabilityFlavors"];

/// The index of a version, and the capability value that its suffix implies.
type Variant = (usize, String);

/// Suggests a merge for each group of variants, or records why it is ambiguous.
pub(super) fn suggest_merges(
    context: &SuggestionContext<'_>,
    capabilities: &[CapabilityKeywords],
    suggestions: &mut Vec<CapabilitySuggestion>,
) {
    for (index, image) in context.spec.machine_images.iter().enumerate() {
        let versions = ImageVersions {
            context,
            index,
            name: *image.name,
            versions: image.versions.iter().map(|item| *item.version()).collect(),
        };
        for ((base, capability), variants) in versions.group_variants(capabilities, suggestions) {
            versions.suggest_merge(&capabilities[capability], base, variants, suggestions);
        }
    }
}

/// Returns the value of the first version in a profile that has a variant for the capability.
pub(super) fn find_unsuffixed_value(
    profile: &CloudProfile<'_>,
    keywords: &CapabilityKeywords,
) -> Option<String> {
    for image in profile.machine_images.iter() {
        let versions = image.versions.iter().map(|entry| *entry.version());
        for (keyword, value) in &keywords.values {
            let mut bases = versions.clone().filter_map(|version| strip_keyword(version, keyword));
            if bases.any(|base| versions.clone().any(|version| version == base)) {
                return keywords.remaining_value(|other| other == value);
            }
        }
    }
    None
}

/// The versions of one image.
struct ImageVersions<'a> {
    context: &'a SuggestionContext<'a>,
    index: usize,
    name: &'a str,
    versions: Vec<&'a str>,
}

impl ImageVersions<'_> {
    fn position(&self, version: &str) -> Option<usize> {
        self.versions.iter().position(|listed| *listed == version)
    }

    /// Groups the suffixed versions by their name without a keyword, and by that keyword's capability.
    fn group_variants(
        &self,
        capabilities: &[CapabilityKeywords],
        suggestions: &mut Vec<CapabilitySuggestion>,
    ) -> BTreeMap<(String, usize), Vec<Variant>> {
        let known = capabilities.iter().flat_map(|keywords| keywords.values.keys());
        let known: BTreeSet<String> = known.cloned().collect();
        let mut groups: BTreeMap<_, Vec<Variant>> = BTreeMap::new();
        for (position, version) in self.versions.iter().enumerate() {
            let subject = || format!("version {} of image {}", quoted(version), quoted(self.name));
            let mut matched = BTreeSet::new();
            let mut bare = (*version).to_owned();
            let mut has_neighbour = false;
            for keyword in suffix_keywords(version, &known) {
                let Some(base) = strip_keyword(version, &keyword) else {
                    continue;
                };
                bare = strip_keyword(&bare, &keyword).unwrap_or(bare);
                let has_base = self.position(&base).is_some();
                let owners: Vec<usize> = (0..capabilities.len())
                    .filter(|index| capabilities[*index].values.contains_key(&keyword))
                    .collect();
                let (capability, problem) = match owners[..] {
                    [owner] => {
                        let value = capabilities[owner].values[&keyword].clone();
                        groups.entry((base, owner)).or_default().push((position, value));
                        matched.insert((owner, keyword));
                        has_neighbour |= has_base;
                        continue;
                    }
                    _ if !has_base => continue,
                    [] if IN_PLACE_SUFFIXES.contains(&keyword.as_str()) => continue,
                    [] => (
                        CapabilitySpec { name: keyword.clone(), values: vec![keyword.clone()] },
                        format!(
                            "{} has the suffix `{keyword}`, but the value for versions without it \
                             is unknown: define the capability with --capability \
                             NAME=OTHER,{keyword}",
                            subject()
                        ),
                    ),
                    [first, ..] => (
                        capabilities[first].capability.clone(),
                        format!(
                            "`{keyword}` in the suffix of {} is a value of the capabilities {}; \
                             use it in only one of them",
                            subject(),
                            quoted_list(
                                owners
                                    .iter()
                                    .map(|index| capabilities[*index].capability.name.as_str())
                            )
                        ),
                    ),
                };
                find_or_add(suggestions, &capability).hurdles.push(problem);
            }
            // A version is merged one keyword at a time.
            if let Some((owner, _)) = matched.first()
                && matched.len() > 1
                && self.position(&bare).is_some()
                && !has_neighbour
            {
                let suggestion = find_or_add(suggestions, &capabilities[*owner].capability);
                suggestion.hurdles.push(format!(
                    "{} differs from `{bare}` in several capabilities: {}; add an intermediate \
                     version, or remove one of them from the suffix",
                    subject(),
                    quoted_list(matched.iter().map(|(_, keyword)| keyword.as_str()))
                ));
            }
        }
        groups
    }

    fn suggest_merge(
        &self,
        keywords: &CapabilityKeywords,
        base: String,
        mut variants: Vec<Variant>,
        suggestions: &mut Vec<CapabilitySuggestion>,
    ) {
        let unsuffixed = self.position(&base);
        if unsuffixed.is_none() && variants.len() < 2 {
            return;
        }
        let is_generation = BootProperty::for_values(&keywords.capability.values)
            .is_some_and(|row| row.property == Property::Generation);
        let positions = variants.iter().map(|(position, _)| *position).chain(unsuffixed);
        if is_generation && self.share_an_image(positions) {
            return;
        }
        let suggestion = find_or_add(suggestions, &keywords.capability);
        let image = quoted(self.name);
        let capability = &keywords.capability.name;
        if let Some(position) = unsuffixed {
            let is_used = |value: &String| variants.iter().any(|(_, used)| used == value);
            let Some(value) = keywords.remaining_value(is_used) else {
                return suggestion.hurdles.push(format!(
                    "version {} of image {image} has no suffix, and `{capability}` has more than \
                     two values: add a suffix, or limit the capability to two values",
                    quoted(&base)
                ));
            };
            variants.push((position, value));
        }
        variants.sort();
        let pair = |left: usize, right: usize| {
            let [left, right] = [left, right].map(|position| quoted(self.versions[position]));
            format!("versions {left} and {right} of image {image}")
        };
        for (index, (position, value)) in variants.iter().enumerate() {
            if let Some((other, _)) = variants[..index].iter().find(|(_, used)| used == value) {
                return suggestion.hurdles.push(format!(
                    "{} would both have the value `{value}` of `{capability}`: remove or rename \
                     one of them",
                    pair(*other, *position)
                ));
            }
        }
        let first = variants[0].0;
        for (other, _) in &variants[1..] {
            if let Some(field) = self.conflicting_field(first, *other) {
                return suggestion.hurdles.push(format!(
                    "{} differ in `{field}`; set the same value in both first",
                    pair(first, *other)
                ));
            }
        }
        let member = |(position, value): Variant| (self.versions[position].to_owned(), value);
        suggestion.united.push(VersionMerge {
            image: self.name.to_owned(),
            version: base,
            members: variants.into_iter().map(member).collect(),
            users: Vec::new(),
        });
    }

    /// Whether two of some versions have the same amd64 images, so that they cannot differ in them.
    fn share_an_image(&self, positions: impl Iterator<Item = usize>) -> bool {
        let mut seen = BTreeSet::new();
        let all = positions.map(|position| self.list_amd64_images(self.versions[position]));
        all.filter(|images| !images.is_empty()).any(|images| !seen.insert(images))
    }

    fn list_amd64_images(&self, version: &str) -> BTreeSet<&str> {
        let part = self.context.extension.and_then(|extension| extension.part.as_ref());
        let mut references: Vec<&ImageReference<'_>> = Vec::new();
        for (_, image, entry) in part.iter().flat_map(|part| part.config.entries()) {
            if *image.name != self.name || *entry.version != version {
                continue;
            }
            if entry.architecture() == DEFAULT_ARCHITECTURE {
                references.extend(&entry.references);
            }
            for flavor in entry.flavors.iter() {
                let architectures = declared_values(&flavor.capabilities, ARCHITECTURE);
                if architectures
                    .iter()
                    .all(|architecture| architecture.value == DEFAULT_ARCHITECTURE)
                {
                    references.extend(&flavor.references);
                }
            }
        }
        references
            .into_iter()
            .map(|reference| *reference.value)
            .filter(|value| !value.is_empty())
            .collect()
    }

    /// Finds a field whose values prevent merging two versions.
    fn conflicting_field(&self, left: usize, right: usize) -> Option<String> {
        let item = self.context.item;
        let tree = &self.context.item.document.tree;
        let image = FieldPath::from("spec.machineImages").index(self.index);
        let versions = tree.items(item.find_node(&image.field("versions"))?);
        let left = tree.to_json(*versions.get(left)?);
        let right = tree.to_json(*versions.get(right)?);
        let mut names = left.as_object()?.keys().chain(right.as_object()?.keys());
        let is_conflict = |name: &&String| {
            let name = name.as_str();
            !FLAVOR_FIELDS.contains(&name)
                && !LIFECYCLE_FIELDS.contains(&name)
                && left[name] != right[name]
        };
        names.find(is_conflict).cloned()
    }
}

/// Returns the words of a version's suffix that name a feature.
fn suffix_keywords(version: &str, known: &BTreeSet<String>) -> BTreeSet<String> {
    let suffix = Version::parse(version).map_or("", |parsed| parsed.pre);
    let words = traits::words(suffix);
    words.filter(|word| traits::is_trait(word, known)).collect()
}

/// Removes a keyword from a suffix, turning `1.0.0-gen2-rc1` into `1.0.0-rc1`.
fn strip_keyword(version: &str, keyword: &str) -> Option<String> {
    let suffix = Version::parse(version)?.pre;
    let mut end = version.find('-')? + 1;
    let suffix_end = end + suffix.len();
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    for word in suffix.split_inclusive(is_separator) {
        end += word.len();
        if word.trim_end_matches(is_separator).eq_ignore_ascii_case(keyword) {
            // Remove the following separator or, for the last word, the preceding one.
            let start = end - word.len() - usize::from(end == suffix_end);
            let stripped = format!("{}{}", version.get(..start)?, version.get(end..)?);
            return Version::parse(&stripped).is_some().then_some(stripped);
        }
    }
    None
}
