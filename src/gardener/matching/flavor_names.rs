//! Gives each flavor of a profile one short name, such as `amd64 nvidia`.
//!
//! A flavor is identified by its effective capabilities, so it has the same name in every version.
//! The name starts with the architecture. The flavors of an architecture are then split by one
//! capability after another until each stands alone. Optional features, such as an accelerator, come
//! first, and then the other capabilities in the order of `machineCapabilities`. Every
//! split adds the flavor's values to its name, except in the one group that is the ordinary case.
//! Two flavors part at some split, so their names differ. A value that only one flavor has can stand
//! for several splits.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use super::{IndexedImageVersion, Matcher};
use crate::base::grouping::group_by_key;
use crate::base::model::cloudprofile::{Capabilities, Capability};
use crate::base::model::cursor::Spanned;
use crate::base::source::Span;
use crate::gardener::capability::{ARCHITECTURE, BitLayout, CapabilityRow, traits};

/// If a name would have more capabilities than this, brevity outranks clarity.
const MAX_CAPABILITIES: usize = 5;
/// A longer list of values is named by the values that it lacks, if those are fewer.
const MAX_VALUES: usize = 3;

/// The name of a flavor that nothing sets apart.
const UNRESTRICTED: &str = "any";

#[derive(Debug)]
pub(super) struct FlavorNames {
    flavors: Vec<NamedFlavor>,
    /// Indices into `flavors`, by version class and flavor index.
    by_class: Vec<Vec<usize>>,
}

#[derive(Debug)]
struct NamedFlavor {
    /// The index of a version that has the flavor, and the flavor's index in it.
    origin: (usize, usize),
    /// The capabilities in the name.
    capabilities: Vec<usize>,
    name: String,
}

impl<'t> Matcher<'_, 't> {
    /// Returns the name of a version's flavor.
    pub(crate) fn flavor_name(&self, version: &IndexedImageVersion<'_, '_>, index: usize) -> &str {
        let names = self.flavor_names();
        &names.flavors[names.by_class[version.class][index]].name
    }

    /// Names a flavor as it is written, whether or not a version of the profile has it.
    pub(crate) fn name_capabilities(&self, flavor: &Capabilities<'t>) -> String {
        if self.vocabulary.is_empty() {
            Self::name_implied(flavor)
        } else {
            self.name_row(&self.layout.row(flavor))
        }
    }

    /// Like [`Self::name_capabilities`], for capabilities without a location.
    pub(crate) fn name_values(&self, flavor: &[(&'t str, Vec<&'t str>)]) -> String {
        let span = Span::default();
        let capabilities = flavor.iter().map(|(name, values)| Capability {
            name: Spanned::new(*name, span),
            values: Spanned::new(
                values.iter().map(|value| Spanned::new(*value, span)).collect(),
                span,
            ),
        });
        self.name_capabilities(&capabilities.collect())
    }

    /// Names an entry in the legacy format by the values that its provider derives from it.
    pub(crate) fn name_implied(flavor: &[Capability<'_>]) -> String {
        let values = flavor.iter().flat_map(|capability| capability.values.iter());
        let values: Vec<&str> = values.map(|value| value.value).collect();
        if values.is_empty() { UNRESTRICTED.to_owned() } else { values.join(" ") }
    }

    /// Names any flavor. One that the profile lacks is named after the most similar one that it has,
    /// plus the differences.
    pub(crate) fn name_row(&self, row: &CapabilityRow<'t>) -> String {
        let flavors = &self.flavor_names().flavors;
        let list_differences = |flavor: &NamedFlavor| {
            let (version, index) = flavor.origin;
            self.layout.differing(row, &self.versions[version].flavors[index])
        };
        let formatter = NameFormatter::new(&self.layout);
        let Some(mut similar) = flavors.iter().min_by_key(|flavor| list_differences(flavor).len())
        else {
            let capabilities = self.layout.differing(row, &self.layout.row(&Capabilities::new()));
            return formatter.format(row, &capabilities);
        };
        let mut capabilities = similar.capabilities.clone();
        loop {
            let differences = list_differences(similar);
            if differences.is_empty() {
                return similar.name.clone();
            }
            capabilities.extend(differences);
            capabilities.sort_unstable();
            capabilities.dedup();
            let name = formatter.format(row, &capabilities);
            let is_new = |index: &usize| !capabilities.contains(index);
            match flavors.iter().find(|flavor| flavor.name == name) {
                Some(namesake) if list_differences(namesake).iter().any(is_new) => {
                    similar = namesake;
                }
                _ => return name,
            }
        }
    }

    fn flavor_names(&self) -> &FlavorNames {
        self.flavor_names.get_or_init(|| FlavorNames::new(self))
    }
}

impl FlavorNames {
    fn new(matcher: &Matcher<'_, '_>) -> Self {
        let mut positions = HashMap::new();
        let mut origins = Vec::new();
        let mut tree = FlavorTree {
            layout: &matcher.layout,
            rows: Vec::new(),
            versions: Vec::new(),
            images: matcher.versions.iter().map(|version| version.image_index).collect(),
        };
        let mut by_class = Vec::new();
        for &version in &matcher.version_classes {
            let rows = matcher.versions[version].flavors.iter().enumerate();
            let indices = rows.map(|(index, row)| {
                *positions.entry(row).or_insert_with(|| {
                    origins.push((version, index));
                    tree.rows.push(row);
                    tree.versions.push(Vec::new());
                    origins.len() - 1
                })
            });
            by_class.push(indices.collect::<Vec<_>>());
        }
        for (index, version) in matcher.versions.iter().enumerate() {
            by_class[version.class].iter().for_each(|flavor| tree.versions[*flavor].push(index));
        }
        // Flavors that tie are one flavor.
        tree.versions.iter_mut().for_each(Vec::dedup);
        let formatter = NameFormatter::new(&matcher.layout);
        let mut selections = tree.select_capabilities(true);
        tree.prefer_unique_values(&mut selections, &formatter);
        if selections.iter().any(|capabilities| capabilities.len() > MAX_CAPABILITIES) {
            selections = tree.select_capabilities(false);
        }
        let flavors = origins.into_iter().zip(selections).zip(&tree.rows).map(
            |((origin, capabilities), row)| {
                let name = formatter.format(row, &capabilities);
                NamedFlavor { origin, capabilities, name }
            },
        );
        Self { flavors: flavors.collect(), by_class }
    }
}

/// The distinct flavors of a profile.
struct FlavorTree<'m, 't> {
    layout: &'m BitLayout<'t>,
    rows: Vec<&'m CapabilityRow<'t>>,
    /// The versions that have each flavor.
    versions: Vec<Vec<usize>>,
    /// The image of each version.
    images: Vec<usize>,
}

/// Flavors that have the same values of one capability.
type FlavorGroup<'t> = (Vec<&'t str>, Vec<usize>);

impl<'t> FlavorTree<'_, 't> {
    /// Returns the capabilities that name each flavor. Without `prefers_neutral`, the largest group
    /// of a split is always the ordinary one, so n flavors need at most log₂ n besides the architecture.
    fn select_capabilities(&self, prefers_neutral: bool) -> Vec<Vec<usize>> {
        let architecture = self.layout.position(ARCHITECTURE);
        let (features, others): (Vec<_>, Vec<_>) = (0..self.layout.capabilities())
            .filter(|index| Some(*index) != architecture)
            .partition(|index| self.layout.is_feature(*index));
        let mut selections = vec![Vec::new(); self.rows.len()];
        let mut groups = vec![Vec::from_iter(0..self.rows.len())];
        for capability in architecture.into_iter().chain(features).chain(others) {
            let is_architecture = Some(capability) == architecture;
            for flavors in std::mem::take(&mut groups) {
                let values = |flavor: usize| self.layout.values(self.rows[flavor], capability);
                let parts =
                    group_by_key(flavors.into_iter().map(|flavor| (values(flavor), flavor)));
                let ordinary = if is_architecture {
                    None
                } else {
                    self.find_ordinary(&parts, capability, prefers_neutral)
                };
                for (index, (_, flavors)) in parts.into_iter().enumerate() {
                    if Some(index) != ordinary {
                        flavors.iter().for_each(|flavor| selections[*flavor].push(capability));
                    }
                    if flavors.len() > 1 {
                        groups.push(flavors);
                    }
                }
            }
        }
        selections.iter_mut().for_each(|capabilities| capabilities.sort_unstable());
        selections
    }

    /// Names a flavor after a value that no other one of its architecture has, if that shortens its
    /// name, or shows that it is not the ordinary one.
    fn prefer_unique_values(
        &self,
        selections: &mut [Vec<usize>],
        formatter: &NameFormatter<'_, 't>,
    ) {
        let layout = self.layout;
        let architecture = layout.position(ARCHITECTURE);
        let list_architectures = |row| architecture.map(|index| layout.values(row, index));
        let is_detail = |index: &usize| Some(*index) != architecture && !layout.is_feature(*index);
        let details: Vec<usize> = (0..layout.capabilities()).filter(is_detail).collect();
        let keyed =
            self.rows.iter().zip(0..).map(|(row, flavor)| (list_architectures(row), flavor));
        for (_, flavors) in group_by_key(keyed).into_iter().filter(|(_, own)| own.len() > 1) {
            let mut counts: HashMap<&str, usize> = HashMap::new();
            for row in flavors.iter().map(|flavor: &usize| self.rows[*flavor]) {
                let stated = details.iter().filter_map(|index| {
                    Some(layout.values(row, *index))
                        .filter(|values| *values != layout.defined_values(*index))
                });
                for value in stated.flatten() {
                    *counts.entry(value).or_default() += 1;
                }
            }
            for flavor in flavors {
                let find_unique = |index: usize| match layout.values(self.rows[flavor], index)[..] {
                    [value] if counts.get(value) == Some(&1) && formatter.is_clear(value) => {
                        Some(value)
                    }
                    _ => None,
                };
                let selection = &mut selections[flavor];
                let is_bare = selection.iter().all(|index| Some(*index) == architecture);
                let is_long = selection.iter().filter(|index| is_detail(index)).count() > 1;
                let unique = details.iter().copied().find(|index| {
                    find_unique(*index).is_some_and(|value| {
                        is_long && selection.contains(index)
                            || is_bare
                                && layout
                                    .defined_values(*index)
                                    .iter()
                                    .skip(1)
                                    .any(|other| *other == value)
                    })
                });
                if let Some(unique) = unique {
                    selection.retain(|index| !is_detail(index));
                    selection.push(unique);
                    selection.sort_unstable();
                }
            }
        }
    }

    /// Finds the group whose values are left out of its names: one that lacks the feature, or else the
    /// one that a profile treats as the normal case. A slip in one version thus renames no other flavor.
    fn find_ordinary(
        &self,
        groups: &[FlavorGroup<'t>],
        capability: usize,
        prefers_neutral: bool,
    ) -> Option<usize> {
        if groups.len() == 1 {
            return Some(0);
        }
        let omitted = self.layout.values(&self.layout.row(&Capabilities::new()), capability);
        let is_absence =
            |index: usize| matches!(groups[index].0[..], [only] if traits::is_absence(only));
        let uses = |index: usize| {
            groups[index].1.iter().map(|flavor| self.versions[*flavor].len()).sum::<usize>()
        };
        let rank = |index: &usize| {
            (groups[*index].1.len(), uses(*index), is_absence(*index), Reverse(&groups[*index].0))
        };
        let indices = || 0..groups.len();
        if !prefers_neutral {
            return indices().max_by_key(rank);
        }
        let is_indifferent =
            |index: usize| groups[index].0 == omitted && self.is_established(&groups[index].1);
        let neutral = indices().filter(|index| is_absence(*index) || is_indifferent(*index));
        neutral.max_by_key(rank).or_else(|| self.find_normal(groups, capability))
    }

    /// Returns each version that has some of `flavors`, with their number.
    fn count_by_version(&self, flavors: &[usize]) -> Vec<(usize, usize)> {
        let versions = flavors.iter().flat_map(|flavor| &self.versions[*flavor]);
        let groups = group_by_key(versions.map(|version| (*version, ()))).into_iter();
        groups.map(|(version, members)| (version, members.len())).collect()
    }

    /// Whether most versions of some image have one of `flavors`.
    fn is_established(&self, flavors: &[usize]) -> bool {
        let versions = self.count_by_version(flavors).into_iter();
        let by_image = group_by_key(versions.map(|(version, _)| (self.images[version], ())));
        by_image.iter().any(|(image, members)| {
            2 * members.len() > self.images.iter().filter(|other| *other == image).count()
        })
    }

    /// Finds the group that has the most preferred value, if it also has more flavors per version than
    /// any other, or more values than any other.
    fn find_normal(&self, groups: &[FlavorGroup<'t>], capability: usize) -> Option<usize> {
        let defined = self.layout.defined_values(capability);
        let is_stated = |(values, _): &FlavorGroup<'t>| *values != defined;
        let preferred = defined.iter().find_map(|value| {
            groups.iter().position(|group| is_stated(group) && group.0.contains(value))
        })?;
        let measure = |(values, flavors): &FlavorGroup<'t>| {
            let breadth = if *values == defined { 0 } else { values.len() };
            let counts = self.count_by_version(flavors).into_iter().map(|(_, count)| count);
            (counts.max(), breadth)
        };
        let own = measure(&groups[preferred]);
        let mut others = groups.iter().enumerate().filter(|(index, _)| *index != preferred);
        others.all(|(_, group)| measure(group) < own).then_some(preferred)
    }
}

struct NameFormatter<'m, 't> {
    layout: &'m BitLayout<'t>,
    /// The values that several capabilities define.
    shared: HashSet<&'t str>,
}

impl<'m, 't> NameFormatter<'m, 't> {
    fn new(layout: &'m BitLayout<'t>) -> Self {
        let mut seen = HashSet::new();
        let values = layout.bits().map(|(_, bit)| bit.value);
        Self { layout, shared: values.filter(|value| !seen.insert(*value)).collect() }
    }

    fn format(&self, row: &CapabilityRow<'t>, capabilities: &[usize]) -> String {
        let (architecture, others): (Vec<usize>, Vec<usize>) =
            capabilities.iter().partition(|index| self.layout.name(**index) == ARCHITECTURE);
        let parts: Vec<String> = architecture
            .into_iter()
            .chain(others)
            .map(|index| self.format_values(row, index))
            .collect();
        if parts.is_empty() { UNRESTRICTED.to_owned() } else { parts.join(" ") }
    }

    /// Whether a value is understood without its capability.
    fn is_clear(&self, value: &str) -> bool {
        value.len() > 1
            && value.contains(char::is_alphabetic)
            && !traits::is_boolean(value)
            && !traits::is_absence(value)
            && !self.shared.contains(value)
    }

    /// Returns `nvidia` or `NVMe+SCSI`. Values that mean nothing alone get the capability's name.
    fn format_values(&self, row: &CapabilityRow<'t>, capability: usize) -> String {
        let name = self.layout.name(capability);
        let values = self.layout.values(row, capability);
        let defined = self.layout.defined_values(capability);
        let is_defined = |value: &&str| defined.contains(value);
        let lacking: Vec<&str> =
            defined.iter().copied().filter(|value| !values.contains(value)).collect();
        let is_clear = |value: &&str| is_defined(value) && self.is_clear(value);
        if values.is_empty() {
            format!("{name}=[]")
        } else if values.len() > 1 && values == defined && name != ARCHITECTURE {
            format!("{name}=any")
        } else if values.len() > MAX_VALUES.max(lacking.len()) && values.iter().all(is_defined) {
            format!("{name}!={}", lacking.join("+"))
        } else if values.iter().all(is_clear) {
            values.join("+")
        } else {
            format!("{name}={}", values.join("+"))
        }
    }
}
