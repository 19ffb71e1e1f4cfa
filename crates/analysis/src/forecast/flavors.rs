//! Compares the flavor that a pool runs with the one that it gets in another image version.

use std::sync::Arc;

use cpcap_base::config::risk::RiskKind;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::maintenance::MaintainedPool;
use cpcap_gardener::node_setup::ACCELERATED_NETWORKING;
use cpcap_gardener::shoot::ImageVersion;

use super::images::{FlavorValues, SelectedImage, sort_capabilities};
use super::{Forecast, Forecaster};

/// How the flavor of a pool changes with an update.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FlavorChange {
    /// In the order of `machineCapabilities`. Never empty.
    pub values: Vec<ValueChange>,
    /// The changed capabilities that the machine type omits, so that it claims the new value.
    pub omitted_by_machine: Vec<String>,
    /// The new flavor. Empty in the legacy format.
    pub flavor: Vec<(String, Vec<String>)>,
    /// The names of both flavors, as in `amd64 uefi → amd64 bios`, or else the values that differ.
    pub transition: String,
}

/// A capability for which a pool gets another value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ValueChange {
    pub capability: String,
    /// The most preferred value that the flavor shares with the machine type. `None` if the flavor
    /// omits the capability.
    pub value: Revisions<Option<String>>,
    pub risk: Option<RiskKind>,
}

impl FlavorChange {
    /// The most severe risk of the change.
    pub fn risk(&self) -> Option<RiskKind> {
        self.values.iter().filter_map(|change| change.risk).min()
    }

    /// Whether `known` has the same kinds of difference. Names do not count, because a change may
    /// rename them.
    pub fn is_covered_by(&self, known: &Self) -> bool {
        let count = |change: &Self, risk: Option<RiskKind>| {
            change.values.iter().filter(|value| value.risk == risk).count()
        };
        self.values.iter().all(|value| count(self, value.risk) <= count(known, value.risk))
    }
}

/// Returns `bootMode: uefi → bios`.
pub fn format_value_changes(changes: &[ValueChange]) -> String {
    let changes = changes.iter().map(|change| {
        let Revisions { old, new } =
            change.value.as_ref().map(|value| value.as_deref().unwrap_or("any"));
        format!("{}: {old} → {new}", change.capability)
    });
    changes.collect::<Vec<_>>().join(", ")
}

impl<'a> Forecast<'a> {
    /// The image of a pool at its current version, or at the target of one of its updates.
    pub(super) fn find_image(&self, pool: usize, version: &str) -> Option<&Arc<SelectedImage<'a>>> {
        self.images.get(pool)?.iter().find(|image| image.version.1 == version)
    }

    pub(super) fn compare_flavors(
        &self,
        forecaster: &Forecaster<'_, 'a>,
        pool: usize,
        from: &'a str,
        to: &str,
    ) -> Option<Arc<FlavorChange>> {
        let new = self.find_image(pool, to)?;
        let worker = self.cluster.pools.get(pool)?;
        let select = || forecaster.select_image(worker, (new.version.0, from), self.region);
        let old = self.find_image(pool, from).cloned().unwrap_or_else(select);
        forecaster.compare_flavors(worker.machine_type, &old, new)
    }
}

impl<'a> Forecaster<'_, 'a> {
    /// Compares the preferred flavors of two versions of an image. Returns `None` if no region has
    /// both.
    pub fn compare_version_flavors(
        &self,
        pool: &MaintainedPool<'a>,
        versions: Revisions<ImageVersion<'a>>,
    ) -> Option<Arc<FlavorChange>> {
        let images = self
            .profile
            .profile
            .regions
            .iter()
            .map(|region| versions.map(|version| self.select_image(pool, version, *region.name)))
            .find(|images| {
                images.old.missing_flavor.is_none() && images.new.missing_flavor.is_none()
            })?;
        self.compare_flavors(pool.machine_type, &images.old, &images.new)
    }

    /// Returns the flavor that a pool prefers, if `region` has no provider image for it.
    pub fn find_missing_flavor(
        &self,
        pool: &MaintainedPool<'a>,
        version: ImageVersion<'a>,
        region: &'a str,
    ) -> Option<FlavorValues<'a>> {
        self.select_image(pool, version, region).missing_flavor.clone()
    }

    /// Returns `None` if the machine type gets the same value of every capability.
    fn compare_flavors(
        &self,
        machine_type: &str,
        old: &SelectedImage<'a>,
        new: &SelectedImage<'a>,
    ) -> Option<Arc<FlavorChange>> {
        let mut values = self.compare_values(machine_type, old, new).unwrap_or_default();
        values.retain(|change| !is_only_labelled(change, old, new));
        let is_omitted = |name: &String| {
            self.find_machine_capabilities(machine_type)
                .is_some_and(|machine| find_values(&machine, name).is_none())
        };
        let omitted_by_machine =
            values.iter().map(|value| value.capability.clone()).filter(is_omitted).collect();
        if let Some(networking) = compare_networking(old, new)
            && values.iter().all(|value| value.risk != networking.risk)
        {
            values.push(networking);
        }
        if values.is_empty() {
            return None;
        }
        let to_owned = |(name, values): &(&str, Vec<&str>)| {
            ((*name).to_owned(), values.iter().map(|value| (*value).to_owned()).collect())
        };
        let flavor = new.flavors.first().into_iter().flatten().map(to_owned).collect();
        let matcher = self.maintenance.matcher();
        let flavors =
            Revisions::new(old, new).map(|image| image.flavors.first().map(Vec::as_slice));
        let names = flavors.transpose().map(|flavors| matcher.name_value_pair(flavors));
        let transition = match names.filter(Revisions::is_changed) {
            Some(Revisions { old, new }) => format!("{old} → {new}"),
            None => format_value_changes(&values),
        };
        Some(Arc::new(FlavorChange { values, omitted_by_machine, flavor, transition }))
    }

    fn compare_values(
        &self,
        machine_type: &str,
        old: &SelectedImage<'a>,
        new: &SelectedImage<'a>,
    ) -> Option<Vec<ValueChange>> {
        if old.flavors == new.flavors || !old.is_compatible || !new.is_compatible {
            return None;
        }
        // A version without flavors supports every value. Flavors that tie have the same values.
        let unrestricted = FlavorValues::new();
        let flavors =
            Revisions::new(old, new).map(|image| image.flavors.first().unwrap_or(&unrestricted));
        let machine = self.find_machine_capabilities(machine_type)?;
        let siblings = self.list_flavors(new.version);
        let changes = self.profile.profile.machine_capabilities.iter().filter_map(|definition| {
            let capability = Capability {
                name: *definition.name,
                values: definition.values.iter().map(|value| value.value).collect(),
                machine: &machine,
            };
            capability.compare(flavors, &siblings)
        });
        Some(changes.collect())
    }

    fn find_machine_capabilities(&self, machine_type: &str) -> Option<FlavorValues<'a>> {
        let machine = self.maintenance.machine(machine_type)?;
        Some(sort_capabilities(&machine.machine_type.capabilities))
    }

    /// Finds a flavor for the machine type that the manifest declares, but that the provider's
    /// webhook drops because `providerConfig` does not have it.
    pub fn find_unmapped_flavor(
        &self,
        machine_type: &str,
        (image, version): ImageVersion<'a>,
    ) -> Option<(FlavorValues<'a>, Place)> {
        self.profile.artifacts.as_ref()?.provider.derive?;
        let machine = self.find_machine_capabilities(machine_type)?;
        let mapped = self.list_flavors((image, version));
        std::iter::once(self.profile.item).chain(self.profile.parent).find_map(|item| {
            let images = &item.body.profile()?.machine_images;
            let versions = &images.iter().find(|entry| *entry.name == image)?.versions;
            let entry = versions.iter().find(|entry| *entry.version() == version)?;
            entry.capability_flavors.iter().find_map(|flavor| {
                let declared = sort_capabilities(&flavor.capabilities);
                let is_unmapped = overlaps(&declared, &machine, None)
                    && !mapped.iter().any(|other| overlaps(&declared, other, None));
                is_unmapped.then_some((declared, Place { file: item.file, span: flavor.at }))
            })
        })
    }
}

/// An entry of `machineCapabilities`, as one machine type sees it.
struct Capability<'c, 'a> {
    name: &'a str,
    /// Most preferred first.
    values: Vec<&'a str>,
    machine: &'c FlavorValues<'a>,
}

impl<'a> Capability<'_, 'a> {
    /// `siblings` are the flavors of the new version.
    fn compare(
        &self,
        flavors: Revisions<&FlavorValues<'a>>,
        siblings: &[FlavorValues<'a>],
    ) -> Option<ValueChange> {
        let ranks = flavors.map(|flavor| self.find_best_rank(flavor)).transpose()?;
        let is_dropped = self.is_restricted(flavors.old) && !self.is_stated(flavors.new);
        let risk = if is_dropped && self.may_be_other_image(self.values[ranks.old], siblings) {
            let is_exception = siblings.iter().any(|sibling| self.is_stated(sibling));
            is_exception.then_some(RiskKind::CapabilityOmitted)
        } else if ranks.is_changed() {
            (ranks.new > ranks.old).then_some(RiskKind::FlavorDowngraded)
        } else {
            return None;
        };
        let value = flavors
            .zip(ranks)
            .map(|(flavor, rank)| self.is_stated(flavor).then(|| self.values[rank].to_owned()));
        Some(ValueChange { capability: self.name.to_owned(), value, risk })
    }

    /// Whether a flavor that omits the capability may be built for another value than `current`.
    fn may_be_other_image(&self, current: &str, siblings: &[FlavorValues<'a>]) -> bool {
        let has_own_flavor = |value: &str| {
            siblings.iter().any(|sibling| {
                self.is_stated(sibling)
                    && self.supports(sibling, value)
                    && overlaps(sibling, self.machine, Some(self.name))
            })
        };
        let is_possible_mismatch =
            |value: &&str| !self.supports(self.machine, value) && !has_own_flavor(value);
        has_own_flavor(current) || self.values.iter().any(is_possible_mismatch)
    }

    fn find_best_rank(&self, flavor: &FlavorValues<'a>) -> Option<usize> {
        self.values
            .iter()
            .position(|value| self.supports(flavor, value) && self.supports(self.machine, value))
    }

    fn supports(&self, capabilities: &FlavorValues<'a>, value: &str) -> bool {
        find_values(capabilities, self.name).is_none_or(|values| values.contains(&value))
    }

    fn is_stated(&self, flavor: &FlavorValues<'a>) -> bool {
        find_values(flavor, self.name).is_some()
    }

    fn is_restricted(&self, flavor: &FlavorValues<'a>) -> bool {
        self.values.iter().any(|value| !self.supports(flavor, value))
    }
}

fn find_values<'f, 'a>(capabilities: &'f FlavorValues<'a>, name: &str) -> Option<&'f [&'a str]> {
    let (_, values) = capabilities.iter().find(|(stated, _)| *stated == name)?;
    Some(values)
}

/// Whether two sets of capabilities share a value of each one, apart from the `ignored` one.
fn overlaps(first: &FlavorValues<'_>, second: &FlavorValues<'_>, ignored: Option<&str>) -> bool {
    first.iter().filter(|(name, _)| Some(*name) != ignored).all(|(name, values)| {
        find_values(second, name)
            .is_none_or(|others| values.iter().any(|value| others.contains(value)))
    })
}

fn compare_networking(old: &SelectedImage<'_>, new: &SelectedImage<'_>) -> Option<ValueChange> {
    let is_accelerated =
        Revisions::new(old.setup()?, new.setup()?).map(|setup| setup.accelerated_networking);
    is_accelerated.is_changed().then(|| ValueChange {
        capability: ACCELERATED_NETWORKING.to_owned(),
        value: is_accelerated.map(|is_on| Some(if is_on { "on" } else { "off" }.to_owned())),
        risk: is_accelerated.old.then_some(RiskKind::FlavorDowngraded),
    })
}

/// Whether the new flavor states a value that the old image had without saying so in its flavor.
fn is_only_labelled(
    change: &ValueChange,
    old: &SelectedImage<'_>,
    new: &SelectedImage<'_>,
) -> bool {
    let Revisions { old: None, new: Some(value) } = &change.value else {
        return false;
    };
    let is_in_suffix =
        old.version.1.split('-').skip(1).any(|word| word.eq_ignore_ascii_case(value));
    is_in_suffix || old.has_same_build(new)
}
