//! Assigns the rows of an artifact table to the regions and flavors of the copied version.

use std::collections::{BTreeSet, HashMap};

use super::artifact_cells::{
    VERSION_COLUMNS, describe_invalid_reference, describe_missing_column, find_duplicate_column,
    find_other_version,
};
use super::artifact_table::{ArtifactError, ArtifactRow, ArtifactTable};
use super::new_flavors::{FlavorKey, NewFlavors, has_flavors};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::image_locations::ImageReferenceField;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::base::yaml::NodeValue;
use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use crate::gardener::matching::Matcher;

const MAX_LISTED: usize = 5;

type CapabilityValues<'a> = Vec<(&'a str, Vec<&'a str>)>;

/// A combination of region and flavor, which needs exactly one row.
struct ArtifactTarget<'a> {
    slots: &'a [ImageReferenceField<'a>],
    capabilities: CapabilityValues<'a>,
    /// The line of the row that was assigned to it.
    line: Option<u32>,
}

fn contains_ignoring_case(names: &[&str], name: &str) -> bool {
    names.iter().any(|known| known.eq_ignore_ascii_case(name))
}

fn find_values<'a>(capabilities: &'a CapabilityValues<'a>, name: &str) -> Option<&'a [&'a str]> {
    capabilities
        .iter()
        .find(|(known, _)| known.eq_ignore_ascii_case(name))
        .map(|(_, values)| &values[..])
}

fn describe_target(region: Option<&str>, capabilities: &CapabilityValues<'_>) -> String {
    let region =
        region.map_or_else(|| "the global image".to_owned(), |name| format!("region {name}"));
    capabilities
        .iter()
        .fold(region, |text, (name, values)| format!("{text}, {name}={}", values.join(" ")))
}

impl<'a> ArtifactTarget<'a> {
    fn new(item: &'a DecodedObject<'_>, slots: &'a [ImageReferenceField<'a>]) -> Self {
        let tree = &item.document.tree;
        let mut node = Some(item.object.node);
        let flavor = slots[0].path.steps().iter().find_map(|step| {
            node = step.node(tree, node?);
            tree.get(node?, "capabilities")
        });
        let strings = |list| {
            tree.items(list).iter().filter_map(|value| match tree.value(*value) {
                NodeValue::String(text) => Some(text),
                _ => None,
            })
        };
        let capabilities = match flavor {
            Some(flavor) => tree
                .entries(flavor.value)
                .map(|entry| (tree.key(entry.key), strings(entry.value).collect()))
                .collect(),
            None => {
                slots[0].flavor.iter().map(|name| (ARCHITECTURE, vec![name.as_str()])).collect()
            }
        };
        Self { slots, capabilities, line: None }
    }

    /// Whether the flavor has all requested values. An omitted capability has every defined value.
    fn supports(&self, requested: &CapabilityValues<'_>, defined: &CapabilityValues<'_>) -> bool {
        requested.iter().all(|(name, values)| {
            let supported =
                find_values(&self.capabilities, name).or_else(|| find_values(defined, name));
            supported.is_none_or(|supported| {
                values.iter().all(|value| contains_ignoring_case(supported, value))
            })
        })
    }

    /// Whether a flavor that supports the requested values lists exactly those.
    fn is_exactly(&self, requested: &CapabilityValues<'_>) -> bool {
        self.capabilities.len() == requested.len()
            && requested.iter().all(|(name, values)| {
                find_values(&self.capabilities, name).is_some_and(|own| own.len() == values.len())
            })
    }
}

/// Returns the capabilities of the flavor that a reference belongs to.
pub(super) fn read_flavor_key(
    item: &DecodedObject<'_>,
    slot: &ImageReferenceField<'_>,
) -> FlavorKey {
    ArtifactTarget::new(item, std::slice::from_ref(slot))
        .capabilities
        .into_iter()
        .map(|(name, values)| (name.to_owned(), values.into_iter().map(str::to_owned).collect()))
        .collect()
}

struct ArtifactMatcher<'a> {
    table: &'a ArtifactTable,
    targets: Vec<ArtifactTarget<'a>>,
    /// Indices into `targets`, by lower-case region.
    regions: HashMap<Option<String>, Vec<usize>>,
    defined: CapabilityValues<'a>,
    /// The provider's reference fields, such as `ami`.
    fields: Vec<&'a str>,
    values: HashMap<FieldPath, String>,
    /// The architectures that a new flavor can have. Empty in the legacy format.
    architectures: Vec<&'a str>,
    new_flavors: NewFlavors,
}

/// The result of matching a table with a version.
#[derive(Default)]
pub(super) struct MatchedArtifacts {
    /// The new value of each slot.
    pub values: HashMap<FieldPath, String>,
    pub new_flavors: NewFlavors,
    /// The mappings to leave out, in file order: those without a row whose region is not offered.
    pub omitted: Vec<FieldPath>,
    pub errors: Vec<ArtifactError>,
    /// The columns and rows that were ignored.
    pub notes: Vec<String>,
}

impl ArtifactMatcher<'_> {
    fn is_capability(&self, column: &str) -> bool {
        column.eq_ignore_ascii_case(ARCHITECTURE) || find_values(&self.defined, column).is_some()
    }

    fn is_known_column(&self, column: &str) -> bool {
        contains_ignoring_case(&["profile", "region"], column)
            || contains_ignoring_case(&VERSION_COLUMNS, column)
            || contains_ignoring_case(&self.fields, column)
            || self.is_capability(column)
    }

    /// Returns a row's region if neither the profile nor the copied version has it.
    fn unused_region<'r>(&self, row: &'r ArtifactRow, available: &[&str]) -> Option<&'r str> {
        row.get("region").filter(|region| {
            !contains_ignoring_case(available, region)
                && !self.regions.contains_key(&Some(region.to_lowercase()))
        })
    }

    /// Returns a row's architecture if it is valid, but neither a copied nor a new flavor can have it.
    fn unused_architecture<'r>(&self, row: &'r ArtifactRow) -> Option<&'r str> {
        row.get(ARCHITECTURE).filter(|architecture| {
            let requested = vec![(ARCHITECTURE, vec![*architecture])];
            let is_supported =
                |target: &ArtifactTarget<'_>| target.supports(&requested, &self.defined);
            contains_ignoring_case(&ARCHITECTURES, architecture)
                && !contains_ignoring_case(&self.architectures, architecture)
                && !self.targets.iter().any(is_supported)
        })
    }

    /// Reports the targets that need a row and have none. Returns the regions that are left out
    /// instead, because they are not `available`.
    fn check_missing_rows(
        &self,
        available: &[&str],
        matched: &mut MatchedArtifacts,
    ) -> BTreeSet<&str> {
        let mut omitted = BTreeSet::new();
        for target in self.targets.iter().filter(|target| target.line.is_none()) {
            let slot = &target.slots[0];
            if let Some(region) = slot.region
                && !available.is_empty()
                && !contains_ignoring_case(available, region)
                && let Some(mapping) = slot.path.parent()
                && mapping.parent().is_some_and(|list| list.last_name() == "regions")
            {
                omitted.insert(region);
                matched.omitted.push(mapping);
            } else if target.slots.iter().any(|slot| !slot.value.is_empty()) {
                let key = describe_target(slot.region, &target.capabilities);
                matched.errors.push(self.table.error(None, format!("missing row for {key}")));
            }
        }
        omitted
    }

    /// Records a row that no flavor of the copied version supports.
    fn add_flavor(
        &mut self,
        row: &ArtifactRow,
        requested: &CapabilityValues<'_>,
    ) -> Result<(), ArtifactError> {
        let table = self.table;
        let error = |message: String| table.error(Some(row.line), message);
        let key = describe_target(row.get("region"), requested);
        let unknown = || error(format!("unknown row: the copied version has no entry for {key}"));
        let mut flavor = FlavorKey::new();
        for (name, defined) in &self.defined {
            let values = find_values(requested, name).unwrap_or_default();
            // An omitted capability would claim every value.
            if values.is_empty()
                && defined.len() > 1
                && self
                    .targets
                    .iter()
                    .all(|target| find_values(&target.capabilities, name).is_some())
            {
                return Err(error(format!("missing `{name}` for the new flavor in {key}")));
            }
            for value in values {
                let value = defined
                    .iter()
                    .find(|known| known.eq_ignore_ascii_case(value))
                    .ok_or_else(|| {
                        error(format!(
                            "unknown row: `machineCapabilities` does not define {name}={value}"
                        ))
                    })?;
                flavor.entry((*name).to_owned()).or_default().insert((*value).to_owned());
            }
        }
        let siblings =
            self.regions.get(&row.get("region").map(str::to_lowercase)).ok_or_else(unknown)?;
        let region = self.targets[siblings[0]].slots[0].region;
        let fields: BTreeSet<&str> = siblings
            .iter()
            .flat_map(|index| self.targets[*index].slots)
            .map(|slot| slot.field)
            .collect();
        if fields.iter().all(|field| row.get(field).is_none()) {
            return Err(error(format!("missing image reference for {key}")));
        }
        for field in &self.fields {
            let Some(value) = row.get(field) else { continue };
            if !fields.contains(field) {
                return Err(error(format!("the copied version has no `{field}` for {key}")));
            }
            if !self.new_flavors.insert(&flavor, region, field, value) {
                return Err(error(format!("duplicate row for {key}")));
            }
        }
        Ok(())
    }

    fn assign(&mut self, row: &ArtifactRow) -> Result<(), ArtifactError> {
        let table = self.table;
        let error = |message: String| table.error(Some(row.line), message);
        let cells = row.cells.iter().filter(|(name, _)| self.is_capability(name));
        let requested: CapabilityValues<'_> = cells
            .map(|(name, values)| {
                let values = values.split([',', ';', ' ']);
                (name.as_str(), values.filter(|value| !value.is_empty()).collect())
            })
            .collect();
        let region = row.get("region");
        let key = describe_target(region, &requested);
        if !self.architectures.is_empty()
            && !self.targets.iter().any(|target| target.supports(&requested, &self.defined))
        {
            return self.add_flavor(row, &requested);
        }
        let mut candidates =
            self.regions.get(&region.map(str::to_lowercase)).cloned().unwrap_or_default();
        candidates.retain(|index| self.targets[*index].supports(&requested, &self.defined));
        let exact = candidates.iter().find(|index| self.targets[**index].is_exactly(&requested));
        let target = match (exact, &candidates[..]) {
            (Some(index), _) | (None, [index]) => &mut self.targets[*index],
            (None, []) => {
                return Err(error(format!(
                    "unknown row: the copied version has no entry for {key}"
                )));
            }
            (None, several) => {
                return Err(error(format!(
                    "ambiguous row: {key} matches {} flavors; add their capability values",
                    several.len()
                )));
            }
        };
        if let Some(first) = target.line {
            return Err(error(format!("duplicate row for {key} (first on line {first})")));
        }
        target.line = Some(row.line);
        for field in &self.fields {
            match (target.slots.iter().find(|slot| slot.field == *field), row.get(field)) {
                (Some(slot), Some(value)) => {
                    self.values.insert(slot.path.clone(), value.to_owned());
                }
                (Some(slot), None) if !slot.value.is_empty() => {
                    return Err(error(format!("missing `{field}` for {key}")));
                }
                (None, Some(_)) => {
                    return Err(error(format!("the copied version has no `{field}` for {key}")));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Matches the table for the new `version` with the `slots` of the copied one. `effective` is the
/// profile merged with its parent.
pub(super) fn match_artifacts(
    table: &ArtifactTable,
    version: &str,
    item: &DecodedObject<'_>,
    slots: &[ImageReferenceField<'_>],
    effective: Option<&CloudProfile<'_>>,
    provider: &str,
) -> MatchedArtifacts {
    let mut matched = MatchedArtifacts::default();
    let profile = *item.object.meta.name;
    let rows: Vec<_> = table
        .rows
        .iter()
        .filter(|row| row.get("profile").is_none_or(|name| name.eq_ignore_ascii_case(profile)))
        .collect();
    if rows.is_empty() && !slots.is_empty() {
        let message = format!("no row has `{profile}` in the column `profile`");
        matched.errors.push(table.error(None, message));
        return matched;
    }
    if slots.is_empty() && !rows.is_empty() {
        let message = "the copied version has no image references in `providerConfig`, or the \
                       provider is not supported";
        matched.errors.push(table.error(None, message));
        return matched;
    }
    for row in &rows {
        if let Some(other) = find_other_version(row, version) {
            let message = format!(
                "the row is for version {}; keep only the rows for {}",
                messages::quoted(other),
                messages::quoted(version)
            );
            matched.errors.push(table.error(Some(row.line), message));
            return matched;
        }
    }
    matched.notes.clone_from(&table.notes);
    if let Some(message) = describe_missing_column(&rows, slots) {
        matched.errors.push(table.error(None, message));
        return matched;
    }
    let defined = effective
        .iter()
        .flat_map(|profile| profile.machine_capabilities.iter())
        .map(|definition| {
            (*definition.name, definition.values.iter().map(|value| value.value).collect())
        })
        .collect();
    let mut matcher = ArtifactMatcher {
        table,
        targets: Vec::new(),
        regions: HashMap::new(),
        defined,
        fields: Vec::new(),
        values: HashMap::new(),
        architectures: effective
            .filter(|_| has_flavors(slots))
            .map(list_architectures)
            .unwrap_or_default(),
        new_flavors: NewFlavors::default(),
    };
    for group in slots.chunk_by(|left, right| left.path.parent() == right.path.parent()) {
        matcher
            .regions
            .entry(group[0].region.map(str::to_lowercase))
            .or_default()
            .push(matcher.targets.len());
        matcher.targets.push(ArtifactTarget::new(item, group));
        for slot in group {
            if !matcher.fields.contains(&slot.field) {
                matcher.fields.push(slot.field);
            }
        }
    }
    let available: Vec<&str> = effective
        .iter()
        .flat_map(|profile| profile.regions.iter())
        .map(|region| *region.name)
        .collect();
    let [mut columns, mut regions, mut architectures] = [const { BTreeSet::new() }; 3];
    for row in rows {
        if let Some(name) = find_duplicate_column(row, |name| matcher.is_known_column(name)) {
            matched.errors.push(table.error(Some(row.line), format!("duplicate column `{name}`")));
            return matched;
        }
        let names = row.cells.iter().map(|(name, _)| name.as_str());
        columns.extend(names.filter(|name| !matcher.is_known_column(name)));
        if let Some(region) = matcher.unused_region(row, &available) {
            regions.insert(region);
        } else if let Some(architecture) = matcher.unused_architecture(row) {
            architectures.insert(architecture);
        } else {
            matched.errors.extend(matcher.assign(row).err());
            let invalid = describe_invalid_reference(row, slots, provider);
            matched.errors.extend(invalid.map(|message| table.error(Some(row.line), message)));
        }
    }
    let omitted = matcher.check_missing_rows(&available, &mut matched);
    for (names, subject) in [
        (
            omitted,
            format!("left out the regions that have no row and that `{profile}` does not offer"),
        ),
        (columns, "ignored unknown columns".to_owned()),
        (regions, format!("skipped the regions that `{profile}` does not offer")),
        (architectures, "skipped the architectures that the copied version lacks".to_owned()),
    ] {
        if !names.is_empty() {
            let names = messages::quoted_short_list(names, MAX_LISTED);
            matched.notes.push(format!("{}: {subject}: {names}", table.file));
        }
    }
    matched.values = matcher.values;
    matched.new_flavors = matcher.new_flavors;
    matched
}

/// Returns the architectures of a profile's machine types.
fn list_architectures<'t>(profile: &CloudProfile<'t>) -> Vec<&'t str> {
    let names: BTreeSet<_> = Matcher::new(profile)
        .machines()
        .iter()
        .filter_map(|machine| machine.architecture)
        .collect();
    Vec::from_iter(names)
}
