//! Suggests capabilities to replace version suffixes, machine type naming conventions and
//! provider-specific fields.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value as Json;

use super::capability_options::{CapabilityAssignment, CapabilitySpec};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::extension::ProfileExtension;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::version::Version;
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::capability::traits::{self, FAMILIAR};
use crate::gardener::provider::azure::{ACCELERATED, BASIC, NETWORKING};

const HOST_TYPE: &str = "machineHostType";

/// Selects the suggestions to apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SuggestionSelection<'r> {
    #[default]
    Nothing,
    All,
    /// Only the suggestions with these names.
    Named(&'r [String]),
}

impl SuggestionSelection<'_> {
    pub(super) fn takes(self, name: &str) -> bool {
        match self {
            Self::Nothing => false,
            Self::All => true,
            Self::Named(names) => names.iter().any(|known| known == name),
        }
    }
}

/// A capability that a profile could have.
#[derive(Clone, Debug)]
pub struct CapabilitySuggestion {
    /// Its name and values.
    pub axis: CapabilitySpec,
    /// For each value, the machine types whose names imply it.
    pub machine_types: Vec<(String, Vec<String>)>,
    /// The versions that become flavors of one version.
    pub united: Vec<VersionMerge>,
    /// The ambiguities that prevent applying it.
    pub hurdles: Vec<String>,
    /// Whether it is applied.
    pub is_taken: bool,
}

/// Versions that become flavors of one version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionMerge {
    pub image: String,
    /// The resulting version.
    pub version: String,
    /// The original versions, each with its capability value.
    pub members: Vec<(String, String)>,
    /// The objects that use a suffixed version.
    pub users: Vec<String>,
}

impl VersionMerge {
    /// Whether the suffixed versions remain after their flavors are copied, because they are in use.
    pub(crate) fn keeps_variants(&self) -> bool {
        !self.users.is_empty() && self.has(&self.image, &self.version)
    }

    /// Whether a version is part of this merge.
    pub(super) fn has(&self, image: &str, version: &str) -> bool {
        self.image == image && self.members.iter().any(|(member, _)| member == version)
    }
}

impl CapabilitySuggestion {
    fn new(axis: CapabilitySpec) -> Self {
        Self {
            axis,
            machine_types: Vec::new(),
            united: Vec::new(),
            hurdles: Vec::new(),
            is_taken: false,
        }
    }

    /// Returns the values to assign to machine types.
    pub(super) fn given(&self) -> impl Iterator<Item = CapabilityAssignment> {
        self.machine_types.iter().flat_map(|(value, names)| {
            let assign = |name: &String| {
                CapabilityAssignment::for_machine_type(&self.axis.name, value, name)
            };
            names.iter().filter_map(assign)
        })
    }
}

/// A capability, and the keywords that imply its values.
struct CapabilityKeywords {
    axis: CapabilitySpec,
    /// The value for names without a keyword, if known.
    plain: Option<String>,
    words: Vec<(String, String)>,
    /// The keywords that also apply to machine type names.
    of_machine_types: Vec<String>,
    /// Whether a machine type without a keyword has only the default value. Most machine types
    /// support several generations, boot modes and storage interfaces.
    is_exclusive: bool,
    /// Whether machine types have their values already.
    is_set: bool,
}

/// The inputs for one profile's suggestions.
pub(super) struct SuggestionContext<'a> {
    pub item: &'a DecodedObject<'a>,
    pub written: &'a CloudProfile<'a>,
    pub provided: Option<&'a ProfileExtension<'a>>,
    /// The capabilities from the command line.
    pub axes: &'a [CapabilitySpec],
    pub given: &'a [CapabilityAssignment],
    /// Whether the migration adds the networking capability anyway.
    pub accelerates: bool,
}

/// The suggestions for a CloudProfile.
pub(super) fn suggest_capabilities(about: &SuggestionContext<'_>) -> Vec<CapabilitySuggestion> {
    let all = known_keywords(about);
    let mut found: Vec<CapabilitySuggestion> = Vec::new();
    suggest_from_suffixes(about, &all, &mut found);
    for words in all.iter().filter(|words| !words.is_set) {
        let (named, hurdles) = by_name(about, words);
        if named.is_empty() && hurdles.is_empty() {
            continue;
        }
        let suggestion = suggestion_for(&mut found, &words.axis);
        suggestion.machine_types = named;
        suggestion.hurdles.extend(hurdles);
    }
    found.retain(|suggestion| {
        !(suggestion.machine_types.is_empty()
            && suggestion.united.is_empty()
            && suggestion.hurdles.is_empty())
    });
    found.extend(networking(about));
    found
}

fn suggestion_for<'f>(
    found: &'f mut Vec<CapabilitySuggestion>,
    axis: &CapabilitySpec,
) -> &'f mut CapabilitySuggestion {
    let at = found
        .iter()
        .position(|suggestion| suggestion.axis.name == axis.name)
        .unwrap_or(found.len());
    if at == found.len() {
        found.push(CapabilitySuggestion::new(axis.clone()));
    }
    &mut found[at]
}

/// Returns the requested and defined capabilities, followed by the well-known ones.
fn known_keywords(about: &SuggestionContext<'_>) -> Vec<CapabilityKeywords> {
    let given = |name: &str| about.given.iter().any(|assignment| assignment.axis == name);
    let mut all: Vec<CapabilityKeywords> = Vec::new();
    let defined = about
        .written
        .machine_capabilities
        .iter()
        .map(|definition| CapabilitySpec {
            name: (*definition.name).to_owned(),
            values: definition
                .values
                .iter()
                .map(|value| value.value.to_owned())
                .collect(),
        });
    let defined: Vec<CapabilitySpec> = defined.collect();
    for axis in about.axes.iter().chain(&defined) {
        let is_known = all.iter().any(|keywords| keywords.axis.name == axis.name);
        if is_known || axis.name == NETWORKING || axis.name == ARCHITECTURE {
            continue;
        }
        let familiar = FAMILIAR.iter().find(|familiar| familiar.name == axis.name);
        let lower = |value: &String| (value.to_ascii_lowercase(), value.clone());
        let mut words: Vec<(String, String)> = axis.values.iter().map(lower).collect();
        let plain = familiar
            .map(|familiar| familiar.plain.to_owned())
            .filter(|plain| axis.values.contains(plain));
        let more = familiar.map_or(&[][..], |familiar| familiar.words).iter();
        let more = more.filter(|(_, value)| axis.values.iter().any(|known| known == value));
        let more = more.map(|(word, value)| ((*word).to_owned(), (*value).to_owned()));
        words.extend(more);
        words.sort();
        words.dedup();
        all.push(CapabilityKeywords {
            axis: axis.clone(),
            plain,
            of_machine_types: words
                .iter()
                .map(|(word, _)| word.clone())
                .filter(|word| {
                    axis.values
                        .iter()
                        .any(|value| value.eq_ignore_ascii_case(word))
                        || familiar
                            .is_some_and(|familiar| familiar.of_machine_types.contains(&&**word))
                })
                .filter(|word| !is_size_or_series(word))
                .collect(),
            is_exclusive: familiar.is_none_or(|familiar| familiar.name == HOST_TYPE),
            words,
            is_set: given(&axis.name) || defined.contains(axis),
        });
    }
    for familiar in &FAMILIAR {
        if all.iter().any(|words| words.axis.name == familiar.name) {
            continue;
        }
        let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
        let taken = |word: &str| {
            all.iter()
                .any(|keywords| keywords.words.iter().any(|(known, _)| known == word))
        };
        let words = familiar.words.iter().filter(|(word, _)| !taken(word));
        let words: Vec<(String, String)> = words
            .map(|(word, value)| ((*word).to_owned(), (*value).to_owned()))
            .collect();
        // If the value of unsuffixed versions is preferred, a merge does not change their images.
        let mut values: Vec<String> = owned(familiar.values);
        values.sort_by_key(|value| value != familiar.plain);
        all.push(CapabilityKeywords {
            axis: CapabilitySpec {
                name: familiar.name.to_owned(),
                values,
            },
            plain: Some(familiar.plain.to_owned()),
            words,
            of_machine_types: owned(familiar.of_machine_types),
            is_exclusive: familiar.name == HOST_TYPE,
            is_set: given(familiar.name),
        });
    }
    all
}

/// Whether a word looks like the `G2` in `Standard_G2` or the `v2` in `Standard_F4s_v2`.
fn is_size_or_series(word: &str) -> bool {
    word.bytes().skip(1).all(|byte| byte.is_ascii_digit())
}

/// Returns the capability keywords in a version's suffix.
fn trait_words(version: &str, values: &BTreeSet<String>) -> BTreeSet<String> {
    let pre = Version::parse(version).map_or("", |parsed| parsed.pre);
    let all = traits::words(pre);
    all.filter(|word| traits::is_trait(word, values)).collect()
}

/// Removes a keyword from a suffix, turning `1.0.0-gen2-rc1` into `1.0.0-rc1`.
fn strip_keyword(version: &str, word: &str) -> Option<String> {
    let pre = Version::parse(version)?.pre;
    let start = version.find('-')? + 1;
    let end = start + pre.len();
    let mut at = start;
    for part in pre.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
        let bare = part.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        let (from, to) = (at, at + part.len());
        at = to;
        if !bare.eq_ignore_ascii_case(word) {
            continue;
        }
        // Remove the following separator or, for the last word, the preceding one.
        let from = if to == end { from - 1 } else { from };
        let text = format!("{}{}", version.get(..from)?, version.get(to..)?);
        return Version::parse(&text).is_some().then_some(text);
    }
    None
}

/// A placeholder capability for a keyword whose alternative value is unknown.
fn unknown(word: &str) -> CapabilitySpec {
    CapabilitySpec {
        name: word.to_owned(),
        values: vec![word.to_owned()],
    }
}

/// Versions of an image that differ only in one capability.
struct VariantGroup {
    image: usize,
    base: String,
    axis: usize,
    /// The index of each version, with the value that its suffix implies.
    members: Vec<(usize, String)>,
}

/// Finds the versions that differ only by a capability keyword.
fn suggest_from_suffixes(
    about: &SuggestionContext<'_>,
    all: &[CapabilityKeywords],
    found: &mut Vec<CapabilitySuggestion>,
) {
    let values: BTreeSet<String> = all
        .iter()
        .flat_map(|keywords| keywords.words.iter().map(|(word, _)| word.clone()))
        .collect();
    let mut groups: BTreeMap<(usize, String, usize), VariantGroup> = BTreeMap::new();
    for (i, image) in about.written.machine_images.iter().enumerate() {
        let texts: BTreeSet<&str> = image
            .versions
            .iter()
            .map(|version| *version.version())
            .collect();
        for (j, version) in image.versions.iter().enumerate() {
            let text: &str = *version.version();
            let subject = || {
                let image = messages::quoted(*image.name);
                format!("version {} of image {image}", messages::quoted(text))
            };
            let (mut found_traits, mut shorter) = (BTreeSet::new(), text.to_owned());
            for word in trait_words(text, &values) {
                let Some(base) = strip_keyword(text, &word) else {
                    continue;
                };
                shorter = strip_keyword(&shorter, &word).unwrap_or(shorter);
                let has_base = texts.contains(base.as_str());
                let claims: Vec<usize> = (0..all.len())
                    .filter(|at| all[*at].words.iter().any(|(known, _)| *known == word))
                    .collect();
                match claims[..] {
                    [] if has_base => suggestion_for(found, &unknown(&word)).hurdles.push(format!(
                        "{} has the suffix `{word}`, but the value for versions without it \
                         is unknown: define the capability with --capability \
                         NAME=OTHER,{word}",
                        subject()
                    )),
                    [at] => {
                        let value = all[at].words.iter().find(|(known, _)| *known == word);
                        let value = value.map(|(_, value)| value.clone()).unwrap_or_default();
                        let new = || VariantGroup {
                            image: i,
                            base: base.clone(),
                            axis: at,
                            members: Vec::new(),
                        };
                        let group = groups.entry((i, base.clone(), at)).or_insert_with(new);
                        group.members.push((j, value));
                        found_traits.insert((at, word));
                    }
                    [at, ..] if has_base => {
                        suggestion_for(found, &all[at].axis).hurdles.push(format!(
                            "`{word}` in the suffix of {} is a value of the capabilities {}; use \
                         it in only one of them",
                            subject(),
                            messages::quoted_list(
                                claims.iter().map(|at| all[*at].axis.name.as_str())
                            )
                        ));
                    }
                    _ => {}
                }
            }
            // There is no intermediate version with just one keyword fewer.
            let alone = || {
                let bases = found_traits
                    .iter()
                    .filter_map(|(_, word)| strip_keyword(text, word));
                bases.into_iter().all(|base| !texts.contains(base.as_str()))
            };
            if let Some((at, _)) = found_traits.first().filter(|_| found_traits.len() > 1)
                && texts.contains(shorter.as_str())
                && alone()
            {
                suggestion_for(found, &all[*at].axis).hurdles.push(format!(
                    "{} differs from `{shorter}` in several capabilities: {}; add an \
                     intermediate version, or remove one of them from the suffix",
                    subject(),
                    messages::quoted_list(found_traits.iter().map(|(_, word)| word.as_str()))
                ));
            }
        }
    }
    for group in groups.into_values() {
        suggest_merge(about, all, group, found);
    }
}

fn suggest_merge(
    about: &SuggestionContext<'_>,
    all: &[CapabilityKeywords],
    group: VariantGroup,
    found: &mut Vec<CapabilitySuggestion>,
) {
    let (keywords, image) = (&all[group.axis], &about.written.machine_images[group.image]);
    let text = |at: usize| *image.versions[at].version();
    let base = (0..image.versions.len()).find(|at| text(*at) == group.base);
    let mut members = group.members;
    if base.is_none() && members.len() < 2 {
        return;
    }
    let suggestion = suggestion_for(found, &keywords.axis);
    let of_image = format!("of image {}", messages::quoted(*image.name));
    if let Some(base) = base {
        let implied: Vec<&String> = members.iter().map(|(_, value)| value).collect();
        let mut others = keywords
            .axis
            .values
            .iter()
            .filter(|value| !implied.contains(value));
        let plain = keywords.plain.clone().or_else(|| {
            others
                .next()
                .filter(|_| keywords.axis.values.len() == 2)
                .cloned()
        });
        let Some(plain) = plain else {
            return suggestion.hurdles.push(format!(
                "version {} {of_image} has no suffix, and `{}` has more than two values: add \
                 a suffix, or limit the capability to two values",
                messages::quoted(&group.base),
                keywords.axis.name
            ));
        };
        members.push((base, plain));
    }
    members.sort();
    for (at, (position, value)) in members.iter().enumerate() {
        let mut before = members.iter().take(at);
        if let Some((other, _)) = before.find(|(_, known)| known == value) {
            return suggestion.hurdles.push(format!(
                "versions {} and {} {of_image} would both have the value `{value}` of `{}`: remove \
                 or rename one of them",
                messages::quoted(text(*other)),
                messages::quoted(text(*position)),
                keywords.axis.name
            ));
        }
    }
    if let Some((field, one, other)) = conflicting_field(about, group.image, &members) {
        return suggestion.hurdles.push(format!(
            "versions {} and {} {of_image} differ in `{field}`; set the same value in both \
             first",
            messages::quoted(text(one)),
            messages::quoted(text(other)),
        ));
    }
    suggestion.united.push(VersionMerge {
        image: (*image.name).to_owned(),
        version: group.base,
        members: members
            .into_iter()
            .map(|(at, value)| (text(at).to_owned(), value))
            .collect(),
        users: Vec::new(),
    });
}

/// The fields that a merge combines.
const FLAVOR_FIELDS: [&str; 3] = ["version", "architectures", "capabilityFlavors"];
/// The fields that a merged version takes from the unsuffixed one. Only one version per minor can
/// be `supported`, so they usually differ.
pub(super) const LIFECYCLE_FIELDS: [&str; 3] = ["classification", "expirationDate", "lifecycle"];

/// Finds a field whose values prevent a merge.
fn conflicting_field(
    about: &SuggestionContext<'_>,
    image: usize,
    members: &[(usize, String)],
) -> Option<(String, usize, usize)> {
    let tree = &about.item.document.tree;
    let spec = tree.get(about.item.object.node, "spec")?.value;
    let images = tree.get(spec, "machineImages")?.value;
    let versions = tree.get(*tree.items(images).get(image)?, "versions")?.value;
    let version_at = |at: usize| Some(tree.to_json(*tree.items(versions).get(at)?));
    let ((first, _), rest) = members.split_first()?;
    let one = version_at(*first)?;
    for (at, _) in rest {
        let other = version_at(*at)?;
        let fields = |version: &Json| -> Vec<String> {
            version
                .as_object()
                .into_iter()
                .flatten()
                .filter(|(name, value)| !FLAVOR_FIELDS.contains(&name.as_str()) && !value.is_null())
                .filter(|(name, _)| !LIFECYCLE_FIELDS.contains(&name.as_str()))
                .map(|(name, _)| name.clone())
                .collect()
        };
        let mut names = fields(&one).into_iter().chain(fields(&other));
        if let Some(name) = names.find(|name| one.get(name) != other.get(name)) {
            return Some((name, *first, *at));
        }
    }
    None
}

/// Groups machine types by the value that their names imply, and lists ambiguous names.
fn by_name(
    about: &SuggestionContext<'_>,
    keywords: &CapabilityKeywords,
) -> (Vec<(String, Vec<String>)>, Vec<String>) {
    let mut hurdles = Vec::new();
    let mut named: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut others = Vec::new();
    for machine in about.written.machine_types.iter() {
        let mut values: BTreeSet<&String> = BTreeSet::new();
        for word in traits::words(*machine.name) {
            if keywords.of_machine_types.contains(&word) {
                let value = keywords.words.iter().find(|(known, _)| *known == word);
                values.extend(value.map(|(_, value)| value));
            }
        }
        let name = (*machine.name).to_owned();
        if values.len() > 1 {
            hurdles.push(format!(
                "the name of machine type {} implies several values of `{}`: {}; assign the \
                 values with --capability and --set",
                messages::quoted(&name),
                keywords.axis.name,
                messages::quoted_list(values.iter().map(|value| value.as_str()))
            ));
        }
        match values.into_iter().next() {
            Some(value) => named.entry(value.clone()).or_default().push(name),
            None => others.push(name),
        }
    }
    if named.is_empty() || (named.len() < 2 && others.is_empty()) {
        return (Vec::new(), hurdles);
    }
    let plain = keywords.plain.clone().or_else(|| {
        let mut rest = keywords
            .axis
            .values
            .iter()
            .filter(|value| !named.contains_key(*value));
        let one = rest.next().cloned();
        one.filter(|_| rest.next().is_none())
    });
    if let Some(plain) = plain.filter(|_| keywords.is_exclusive && !others.is_empty()) {
        named.entry(plain).or_default().extend(others);
    }
    (named.into_iter().collect(), hurdles)
}

/// Suggests the networking capability if only machine types enable acceleration.
fn networking(about: &SuggestionContext<'_>) -> Option<CapabilitySuggestion> {
    let provided = about.provided?;
    provided.provider.accelerates?;
    if about.accelerates || !about.written.machine_capabilities.is_empty() {
        return None;
    }
    let marked = provided.part.as_ref()?.config.machine_types.iter();
    let names: Vec<String> = marked
        .filter(|machine| machine.accelerated_networking.value == Some(true))
        .map(|machine| (*machine.name).to_owned())
        .collect();
    if names.is_empty() {
        return None;
    }
    let mut suggestion = CapabilitySuggestion::new(CapabilitySpec {
        name: NETWORKING.to_owned(),
        values: [ACCELERATED, BASIC].map(str::to_owned).to_vec(),
    });
    suggestion
        .machine_types
        .push((ACCELERATED.to_owned(), names));
    Some(suggestion)
}

/// Whether the migration adds this capability automatically.
pub(super) fn is_built_in(name: &str) -> bool {
    name == ARCHITECTURE || name == NETWORKING
}
