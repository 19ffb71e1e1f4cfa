//! Gives each flavor of a profile one short name, such as `amd64 nvidia`.
//!
//! A flavor is identified by its effective capabilities, so it has the same name in every version.
//! The name starts with the architecture. The flavors of an architecture are then split by one
//! capability after another until each stands alone. Optional features, such as an accelerator, come
//! first, and then the other capabilities in the order of `machineCapabilities`. Every
//! split adds the flavor's values to its name, except in the one group that is the ordinary case.
//! Two flavors part at some split, so their names differ.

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
        let mut tree = FlavorTree { layout: &matcher.layout, rows: Vec::new(), uses: Vec::new() };
        let mut by_class = Vec::new();
        for &version in &matcher.version_classes {
            let rows = matcher.versions[version].flavors.iter().enumerate();
            let indices = rows.map(|(index, row)| {
                *positions.entry(row).or_insert_with(|| {
                    origins.push((version, index));
                    tree.rows.push(row);
                    tree.uses.push(0);
                    origins.len() - 1
                })
            });
            by_class.push(indices.collect::<Vec<_>>());
        }
        for flavor in matcher.versions.iter().flat_map(|version| &by_class[version.class]) {
            tree.uses[*flavor] += 1;
        }
        let mut selections = tree.select_capabilities(true);
        if selections.iter().any(|capabilities| capabilities.len() > MAX_CAPABILITIES) {
            selections = tree.select_capabilities(false);
        }
        let formatter = NameFormatter::new(&matcher.layout);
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
    /// The number of versions that have each flavor.
    uses: Vec<usize>,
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

    /// Finds the group whose values are left out of its names: one that lacks the feature or does not
    /// care about it, or else the largest.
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
        let size = |index: usize| groups[index].1.len();
        let rank = |index: &usize| {
            let uses: usize = groups[*index].1.iter().map(|flavor| self.uses[*flavor]).sum();
            (size(*index), uses, is_absence(*index), Reverse(&groups[*index].0))
        };
        let largest = (0..groups.len()).max_by_key(rank)?;
        if !prefers_neutral {
            return Some(largest);
        }
        let neutral =
            (0..groups.len()).filter(|index| is_absence(*index) || groups[*index].0 == omitted);
        let stands_out =
            (0..groups.len()).all(|index| index == largest || size(index) < size(largest));
        neutral.max_by_key(rank).or(stands_out.then_some(largest))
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

    /// Returns `nvidia` or `NVMe+SCSI`. Values that mean nothing alone get the capability's name.
    fn format_values(&self, row: &CapabilityRow<'t>, capability: usize) -> String {
        let name = self.layout.name(capability);
        let values = self.layout.values(row, capability);
        let defined = self.layout.defined_values(capability);
        let is_defined = |value: &&str| defined.contains(value);
        let lacking: Vec<&str> =
            defined.iter().copied().filter(|value| !values.contains(value)).collect();
        let is_clear = |value: &&str| {
            is_defined(value)
                && value.len() > 1
                && value.contains(char::is_alphabetic)
                && !traits::is_boolean(value)
                && !traits::is_absence(value)
                && !self.shared.contains(*value)
        };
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
