//! Says how much of the profiles the catalogs verify.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use cpcap_base::config::RuleSelection;
use cpcap_base::hardware_words::ACCELERATION;
use cpcap_base::machine_catalog::MachineCatalog;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::hardware::{Authority, HardwareIndex, Size};

use super::ignored_facts::IgnoredFacts;
use super::unused::{CapabilityUsage, CatalogProblem};
use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::messages::{join_truncated, pluralize};

const MAX_PROFILES: usize = 3;

/// A profile is not verified if one of these fields is partly unreadable.
pub const VERIFIED_FIELDS: &[&str] =
    &["spec.type", "spec.parent", "spec.machineCapabilities", "spec.machineTypes"];

/// Collects the coverage of all landscapes, from the snapshots that a command builds for its own work.
#[derive(Debug, Default)]
pub struct CoverageRecorder(Mutex<CatalogCoverage>);

impl CoverageRecorder {
    /// Call it once for each landscape. `rule` is the one that does the verification.
    pub fn record(&self, snapshot: &Snapshot<'_>, selection: &RuleSelection, rule: &'static str) {
        let mut coverage = self.coverage();
        coverage.rule = rule;
        coverage.add_profiles(snapshot, selection);
    }

    pub fn coverage(&self) -> MutexGuard<'_, CatalogCoverage> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Clone, Debug, Default)]
pub struct CatalogCoverage {
    /// The number of landscapes that were recorded.
    pub landscapes: usize,
    pub usage: CapabilityUsage,
    /// The names of the catalogs that describe some profile.
    pub catalogs: BTreeSet<String>,
    /// The catalogs that share names with a profile but list another cloud, and that profile.
    pub coincidences: Vec<(String, String)>,
    ignored_facts: IgnoredFacts,
    pub has_profiles: bool,
    /// Whether a catalog may describe a profile that could not be read.
    pub is_uncertain: bool,
    /// The profiles in the input with unreadable [`VERIFIED_FIELDS`].
    unreadable: BTreeSet<String>,
    /// Each machine type with its profile. Landscapes can share them.
    counted: BTreeSet<(String, String)>,
    verified: usize,
    unverified: usize,
    /// For each field or capability, the number of listed types for which the catalogs lack it.
    gaps: BTreeMap<String, usize>,
    /// The profiles that no catalog describes.
    uncovered: BTreeSet<String>,
    /// The rule that does the verification.
    rule: &'static str,
    /// The profiles for which it is disabled.
    disabled: BTreeSet<String>,
}

/// Returns the CloudProfile that defines the capabilities of a profile, and the facts about its types.
pub fn index_hardware<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Option<(&'a CloudProfile<'a>, HardwareIndex<'a>)> {
    let profile = item.body.profile()?;
    let Ok(parent) = snapshot.parent_of(item) else {
        if profile.provider_type.is_empty() {
            return None;
        }
        return Some((profile, item.hardware(profile)));
    };
    let root = parent.item.body.profile()?;
    Some((root, HardwareIndex::for_child(root, profile, item.source.machine_catalogs.as_deref())))
}

fn has_unreadable_fields(item: &DecodedObject<'_>) -> bool {
    item.body.profile().is_some()
        && item.unread.hides_any(VERIFIED_FIELDS.iter().map(|field| (*field).into()))
}

impl CatalogCoverage {
    /// Counts the usable machine types that the input defines.
    fn add_profiles(&mut self, snapshot: &Snapshot<'_>, selection: &RuleSelection) {
        self.landscapes += 1;
        let inputs = snapshot.input.items.len();
        self.is_uncertain |= snapshot.input.hides_objects;
        for (position, item) in snapshot.objects().iter().enumerate() {
            if let Some(profile) = item.body.profile() {
                self.usage.add_definitions(profile);
            }
            if has_unreadable_fields(item)
                || item.body.profile().is_some()
                    && snapshot
                        .parent_of(item)
                        .is_ok_and(|parent| has_unreadable_fields(parent.item))
            {
                self.is_uncertain = true;
                self.unreadable.extend((position < inputs).then(|| item.object.qualified()));
                continue;
            }
            let Some(profile) =
                item.body.profile().filter(|profile| !profile.machine_types.is_empty())
            else {
                continue;
            };
            self.has_profiles = true;
            let indexed = index_hardware(item, snapshot);
            // Without its parent, the provider of a NamespacedCloudProfile is unknown.
            self.is_uncertain |= indexed.is_none();
            for catalog in indexed.iter().flat_map(|(_, index)| &index.coincidences) {
                self.coincidences.push((catalog.name.clone(), item.object.qualified()));
            }
            let indexed = indexed.filter(|(_, index)| !index.catalogs.is_empty());
            let catalogs = indexed.iter().flat_map(|(_, index)| &index.catalogs);
            self.catalogs.extend(catalogs.map(|catalog| catalog.name.clone()));
            if let Some((_, index)) = &indexed {
                self.usage.add_mappings(index);
            }
            if position >= inputs {
                continue;
            }
            let Some((root, index)) = indexed else {
                self.uncovered.insert(item.object.qualified());
                continue;
            };
            self.ignored_facts.add_profile(&index, &profile.machine_types);
            if !selection.shows(self.rule, item.file) {
                self.disabled.insert(item.object.qualified());
                continue;
            }
            for machine_type in
                profile.machine_types.iter().filter(|machine| *machine.usable != Some(false))
            {
                if self.counted.insert((item.object.qualified(), (*machine_type.name).to_owned())) {
                    self.add_machine_type(machine_type, root, &index);
                }
            }
        }
    }

    fn add_machine_type(
        &mut self,
        machine_type: &MachineType<'_>,
        root: &CloudProfile<'_>,
        index: &HardwareIndex<'_>,
    ) {
        let hardware = index.look_up(*machine_type.name);
        let is_unknown = |size: &Size| {
            hardware
                .verify_size(*size, machine_type)
                .is_none_or(|verdict| verdict.authority != Authority::Catalog)
        };
        let names = root.machine_capabilities.iter().map(|definition| *definition.name);
        if Size::ALL.iter().all(is_unknown)
            && !names.chain([ARCHITECTURE]).any(|name| hardware.is_listed_with(name))
            && hardware.listed_values(ACCELERATION.name).is_none()
        {
            self.unverified += 1;
            return;
        }
        self.verified += 1;
        let mut gaps: BTreeSet<String> =
            Size::ALL.into_iter().filter(is_unknown).map(|size| size.field().to_owned()).collect();
        gaps.extend((!hardware.is_listed_with(ARCHITECTURE)).then(|| ARCHITECTURE.to_owned()));
        for definition in root.machine_capabilities.iter() {
            let name = *definition.name;
            if !hardware.is_listed_with(name) {
                gaps.insert(name.to_owned());
            } else if let Some(mapping) = index.find_mapping(name) {
                let unmapped = definition
                    .values
                    .iter()
                    .filter(|value| mapping.values.iter().all(|(mapped, _)| mapped != value.value));
                gaps.extend(unmapped.map(|value| format!("{name}={}", value.value)));
            }
        }
        for gap in gaps {
            *self.gaps.entry(gap).or_default() += 1;
        }
    }

    /// Lists the ignored parts of a catalog that describes a profile. Unless the run `is_complete`,
    /// another profile may use a column.
    pub fn list_problems(
        &self,
        catalog: &MachineCatalog,
        is_complete: bool,
    ) -> Vec<CatalogProblem> {
        let mut problems = self.ignored_facts.list_problems(&catalog.name);
        for column in &catalog.columns {
            if !column.values.is_empty()
                && !self.ignored_facts.has_column(&catalog.name, &column.name)
            {
                problems.extend(self.usage.check_column(catalog, column, is_complete));
            }
        }
        problems
    }

    /// Says why a catalog that describes no profile was not used for one that shares names with it.
    pub fn describe_coincidence(&self, catalog: &str) -> Option<CatalogProblem> {
        let (file, profile) = self.coincidences.iter().find(|(name, _)| name == catalog)?;
        let message = format!(
            "the file is ignored, because it seems to list another cloud than that of the profile \
             {profile}, although they share some names"
        );
        Some(CatalogProblem { file: file.clone(), line: 1, message })
    }

    /// Returns `None` if the input has no machine types.
    pub fn describe(&self) -> Option<String> {
        let total = self.verified + self.unverified;
        let gaps = self.gaps.iter().map(|(name, count)| {
            if *count == self.verified {
                name.clone()
            } else {
                format!("{name} of {}", pluralize(*count, "type"))
            }
        });
        let mut clauses = Vec::new();
        if total > 0 {
            clauses.push(format!(
                "verified {} of {} against {}",
                self.verified,
                pluralize(total, "machine type"),
                join_truncated(&self.catalogs, MAX_PROFILES, MAX_PROFILES)
            ));
        }
        if !self.gaps.is_empty() {
            clauses.push(format!("not verified: {}", gaps.collect::<Vec<_>>().join(", ")));
        }
        if !self.uncovered.is_empty() {
            clauses.push(format!(
                "no machine catalog describes {}",
                join_truncated(&self.uncovered, MAX_PROFILES, MAX_PROFILES)
            ));
        }
        if !self.disabled.is_empty() {
            clauses.push(format!(
                "the machine types of {} were not verified, because {} is disabled",
                join_truncated(&self.disabled, MAX_PROFILES, MAX_PROFILES),
                self.rule
            ));
        }
        if !self.unreadable.is_empty() {
            clauses.push(format!(
                "unreadable values prevent verifying the machine types of {}",
                join_truncated(&self.unreadable, MAX_PROFILES, MAX_PROFILES)
            ));
        }
        (!clauses.is_empty()).then(|| clauses.join("; "))
    }
}
