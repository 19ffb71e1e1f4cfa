//! Assigns the rows of an artifact table to the regions and flavors of the copied version.

mod missing_rows;

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::secrets::mask_cell;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::matching::Matcher;

use super::artifact_cells::{
    VERSION_COLUMNS, describe_ignored_columns, describe_invalid_reference, describe_missing_column,
    find_duplicate_column,
};
use super::artifact_table::{ArtifactError, ArtifactRow, ArtifactTable};
use super::build_selection::{BuildSelector, complete_row};
use super::copied_variant::CopiedVariant;
use super::flavor_edits::FlavorEdits;
use super::flavor_keys::{
    FlavorKey, format_values, has_flavors, read_definitions, read_flavor_key,
};
use super::region_edits::{AddedRegion, RegionEdits};
use super::release_manifest::{BuildFacts, PublishedBuild};
use super::row_flavors::{CopiedFlavor, FlavorResolver, RowFlavor, RowFlavorError};

const MAX_LISTED: usize = 5;

/// The table for a new version, and the version that it is matched with.
#[derive(Clone, Copy)]
pub(super) struct ArtifactRequest<'a> {
    pub table: &'a ArtifactTable,
    pub image: &'a str,
    pub like: &'a str,
    pub version: &'a str,
    pub item: &'a DecodedObject<'a>,
    /// The references of the copied version.
    pub slots: &'a [ImageReferenceField<'a>],
    /// The profile merged with its parent.
    pub effective: Option<&'a CloudProfile<'a>>,
    pub provider: &'a str,
    pub allows_missing_flavors: bool,
    pub allows_missing_regions: bool,
}

/// What was ignored in an artifact table.
#[derive(Clone, Debug, Default)]
pub struct ArtifactRemarks {
    /// The columns that have no effect.
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
}

/// The result of matching a table with a version.
#[derive(Default)]
pub(super) struct MatchedArtifacts {
    /// The new value of each slot.
    pub values: HashMap<FieldPath, String>,
    pub flavors: FlavorEdits,
    pub regions: RegionEdits,
    /// What the publisher says about each image, by its reference.
    pub published: HashMap<String, BuildFacts>,
    pub errors: Vec<ArtifactError>,
    pub remarks: ArtifactRemarks,
}

/// A region of a copied flavor. It needs exactly one row for each flavor that continues that one.
struct ArtifactTarget<'a> {
    slots: &'a [ImageReferenceField<'a>],
    /// An index into the resolver's flavors.
    flavor: usize,
    /// Each row that was assigned to it, with its flavor.
    rows: Vec<(FlavorKey, &'a ArtifactRow)>,
}

struct ArtifactMatcher<'a> {
    request: ArtifactRequest<'a>,
    resolver: FlavorResolver,
    targets: Vec<ArtifactTarget<'a>>,
    /// Indices into `targets`, by lower-case region.
    regions: HashMap<Option<String>, Vec<usize>>,
    /// The regions that the profile offers.
    offered: Vec<&'a str>,
    /// The provider's reference fields, such as `ami`.
    fields: Vec<&'a str>,
    /// The architectures that a new flavor can have. Empty in the legacy format.
    architectures: Vec<&'a str>,
    /// For each copied flavor, those that continue it.
    successors: Vec<Vec<FlavorKey>>,
    matched: MatchedArtifacts,
}

fn contains_ignoring_case(names: &[&str], name: &str) -> bool {
    names.iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// Returns the item of a version's `regions` that has a reference.
fn find_regional_mapping(slot: &ImageReferenceField<'_>) -> Option<FieldPath> {
    let mapping = slot.path.parent()?;
    (mapping.parent()?.last_name() == "regions").then_some(mapping)
}

pub(super) fn describe_target(region: Option<&str>, flavor: &FlavorKey) -> String {
    let region = region.map_or_else(
        || "the global image".to_owned(),
        |name| format!("region {}", mask_cell(name)),
    );
    if flavor.is_empty() { region } else { format!("{region}, {}", format_values(flavor)) }
}

fn describe_flavor_error(error: RowFlavorError, key: &str) -> String {
    match error {
        RowFlavorError::Unknown => {
            format!("unknown row: the copied version has no entry for {key}")
        }
        RowFlavorError::Ambiguous(count) => {
            format!("ambiguous row: {key} matches {count} flavors; add their capability values")
        }
        RowFlavorError::UndefinedValue { capability, value } => {
            format!(
                "unknown row: `machineCapabilities` does not define {capability}={}",
                mask_cell(&value)
            )
        }
        RowFlavorError::MissingCapability(name) => {
            format!("missing `{name}` for the new flavor in {key}")
        }
    }
}

impl<'a> ArtifactMatcher<'a> {
    fn new(request: ArtifactRequest<'a>) -> Self {
        let ArtifactRequest { item, slots, effective, .. } = request;
        let with_flavors = if has_flavors(slots) { effective } else { None };
        let flavors = FlavorEdits::new(item, slots);
        let copied = flavors.copied().iter().cloned();
        let mut copied: Vec<_> =
            copied.map(|key| CopiedFlavor { key, regions: Vec::new() }).collect();
        let mut targets = Vec::new();
        let mut regions: HashMap<_, Vec<usize>> = HashMap::new();
        let mut fields = Vec::new();
        for group in slots.chunk_by(|left, right| left.path.parent() == right.path.parent()) {
            let key = read_flavor_key(item, &group[0]);
            let flavor = copied.iter().position(|flavor| flavor.key == key).unwrap_or_default();
            let region = group[0].region.map(str::to_lowercase);
            copied[flavor].regions.push(region.clone());
            regions.entry(region).or_default().push(targets.len());
            targets.push(ArtifactTarget { slots: group, flavor, rows: Vec::new() });
            for slot in group {
                if !fields.contains(&slot.field) {
                    fields.push(slot.field);
                }
            }
        }
        let offered = effective.iter().flat_map(|profile| profile.regions.iter());
        Self {
            request,
            successors: vec![Vec::new(); copied.len()],
            resolver: FlavorResolver {
                copied,
                defined: with_flavors.map(read_definitions).unwrap_or_default(),
            },
            targets,
            regions,
            offered: offered.map(|region| *region.name).collect(),
            fields,
            architectures: with_flavors.map(list_architectures).unwrap_or_default(),
            matched: MatchedArtifacts { flavors, ..MatchedArtifacts::default() },
        }
    }

    fn is_known_column(&self, column: &str) -> bool {
        contains_ignoring_case(&["profile", "region"], column)
            || contains_ignoring_case(&VERSION_COLUMNS, column)
            || contains_ignoring_case(&self.fields, column)
            || self.resolver.find_capability(column).is_some()
    }

    /// Returns a row's region if neither the profile nor the copied version has it.
    fn unused_region<'r>(&self, row: &'r ArtifactRow) -> Option<&'r str> {
        row.get("region").filter(|region| {
            !contains_ignoring_case(&self.offered, region)
                && !self.regions.contains_key(&Some(region.to_lowercase()))
        })
    }

    /// Returns a row's architecture if it is valid, but neither a copied nor a new flavor can have it.
    fn unused_architecture<'r>(&self, row: &'r ArtifactRow) -> Option<&'r str> {
        row.get(ARCHITECTURE).filter(|architecture| {
            contains_ignoring_case(&ARCHITECTURES, architecture)
                && !contains_ignoring_case(&self.architectures, architecture)
                && !self.resolver.has_architecture(architecture)
        })
    }

    fn report(&mut self, message: String) {
        self.matched.errors.push(self.request.table.error(None, message));
    }

    /// Adds the name of the file, if there is only one.
    fn locate(&self, message: String) -> String {
        self.request.table.error(None, message).to_string()
    }

    fn note(&mut self, subject: &str, names: BTreeSet<&str>) {
        if !names.is_empty() {
            let names: Vec<String> = names.into_iter().map(mask_cell).collect();
            let names = messages::quoted_short_list(names.iter().map(String::as_str), MAX_LISTED);
            self.matched.remarks.notes.push(self.locate(format!("{subject}: {names}")));
        }
    }

    /// Returns the rows for the `builds` that the profile takes. `listed` are the rows from other files.
    fn select_builds(
        &mut self,
        builds: Vec<PublishedBuild>,
        listed: &[&ArtifactRow],
    ) -> Vec<ArtifactRow> {
        let ArtifactRequest { item, image, like, version, slots, effective, .. } = self.request;
        let Some(profile) = effective else {
            return Vec::new();
        };
        if builds.is_empty() {
            return Vec::new();
        }
        let mut references = vec![Vec::new(); self.resolver.copied.len()];
        for target in &self.targets {
            references[target.flavor].extend(target.slots.iter().map(|slot| slot.value));
        }
        let selector = BuildSelector {
            variant: CopiedVariant { profile, image, like, version },
            resolver: &self.resolver,
            index: item.hardware(profile).index_images(profile, profile),
            slots,
            references,
            listed: self
                .resolver
                .resolve(listed)
                .into_iter()
                .filter_map(|flavor| flavor.ok()?.origin)
                .collect(),
            architectures: &self.architectures,
        };
        let selected = selector.select(builds).unwrap_or_else(|errors| {
            errors.into_iter().for_each(|message| self.report(message));
            Default::default()
        });
        self.matched.published = selected.facts;
        self.matched.remarks.notes.extend(selected.notes);
        self.matched.remarks.warnings.extend(selected.warnings);
        selected.rows
    }

    fn match_rows(&mut self, rows: &[&'a ArtifactRow]) {
        let ArtifactRequest { item, slots, effective, provider, .. } = self.request;
        let [mut columns, mut regions, mut architectures] = [const { BTreeSet::new() }; 3];
        let mut used = Vec::new();
        for &row in rows {
            if let Some(name) = find_duplicate_column(row, |name| self.is_known_column(name)) {
                return self.matched.errors.push(row.error(format!("duplicate column `{name}`")));
            }
            let names = row.cells.iter().map(|(name, _)| name.as_str());
            columns.extend(names.filter(|name| !self.is_known_column(name)));
            if let Some(region) = self.unused_region(row) {
                regions.insert(region);
            } else if let Some(architecture) = self.unused_architecture(row) {
                architectures.insert(architecture);
            } else {
                used.push(row);
            }
        }
        for (row, flavor) in used.iter().zip(self.resolver.resolve(&used)) {
            let problems =
                [self.assign(row, flavor).err(), describe_invalid_reference(row, slots, provider)];
            for message in problems.into_iter().flatten() {
                self.matched.errors.push(row.error(message));
            }
        }
        let omitted = self.check_missing_rows();
        let profile = *item.object.meta.name;
        let unoffered = format!("that `{profile}` does not offer");
        self.note(&format!("left out the regions that have no row and {unoffered}"), omitted);
        self.note(&format!("skipped the regions {unoffered}"), regions);
        self.note("skipped the architectures that the copied version lacks", architectures);
        for message in describe_ignored_columns(columns, effective, has_flavors(slots)) {
            self.matched.remarks.warnings.push(self.locate(message));
        }
    }

    fn assign(
        &mut self,
        row: &'a ArtifactRow,
        flavor: Result<RowFlavor, RowFlavorError>,
    ) -> Result<(), String> {
        let key = describe_target(row.get("region"), &self.resolver.read_values(row));
        let flavor = flavor.map_err(|error| describe_flavor_error(error, &key))?;
        let unknown = || describe_flavor_error(RowFlavorError::Unknown, &key);
        let region = row.get("region").map(str::to_lowercase);
        let siblings = self.regions.get(&region).cloned().unwrap_or_default();
        if flavor.origin.is_none() && !siblings.is_empty() {
            return self.add_flavor(row, &flavor.key, &siblings, &key);
        }
        let index =
            siblings.into_iter().find(|index| Some(self.targets[*index].flavor) == flavor.origin);
        let Some((index, origin)) = index.zip(flavor.origin) else {
            let is_new = self.add_region(row, &flavor).ok_or_else(unknown)?;
            return if is_new { Ok(()) } else { Err(format!("duplicate row for {key}")) };
        };
        let target = &mut self.targets[index];
        if let Some((_, first)) = target.rows.iter().find(|(other, _)| *other == flavor.key) {
            let file =
                if first.file == row.file { String::new() } else { format!(" of {}", first.file) };
            return Err(format!("duplicate row for {key} (first on line {}{file})", first.line));
        }
        target.rows.push((flavor.key.clone(), row));
        if !self.successors[origin].contains(&flavor.key) {
            self.successors[origin].push(flavor.key.clone());
        }
        let copied = &self.resolver.copied[origin].key;
        for field in &self.fields {
            match (target.slots.iter().find(|slot| slot.field == *field), row.get(field)) {
                (Some(slot), Some(value)) if flavor.key == *copied => {
                    self.matched.values.insert(slot.path.clone(), value.to_owned());
                }
                (Some(slot), Some(value)) => {
                    let flavors = &mut self.matched.flavors;
                    if !flavors.insert(&flavor.key, Some(copied), slot.region, field, value) {
                        return Err(format!("duplicate row for {key}"));
                    }
                }
                (Some(slot), None) if !slot.value.is_empty() => {
                    return Err(format!("missing `{field}` for {key}"));
                }
                (None, Some(_)) => {
                    return Err(format!("the copied version has no `{field}` for {key}"));
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Records a row for a region that the copied flavor lacks. Returns whether it is the first such row,
    /// or `None` if the flavor has no list of regions.
    fn add_region(&mut self, row: &ArtifactRow, flavor: &RowFlavor) -> Option<bool> {
        let name = row.get("region")?;
        let targets = self
            .targets
            .iter()
            .filter(|target| flavor.origin.is_none_or(|origin| target.flavor == origin));
        let (model, slot) = targets
            .map(|target| &target.slots[0])
            .find_map(|slot| Some((find_regional_mapping(slot)?, slot)))?;
        let value = row.get(slot.field)?;
        // The copied version may map a region that is not offered for another flavor.
        let Some(region) =
            self.offered.iter().copied().find(|region| region.eq_ignore_ascii_case(name))
        else {
            return Some(true);
        };
        self.matched.regions.gained.insert(region.to_owned());
        let copied = flavor.origin.map(|origin| &self.resolver.copied[origin].key);
        Some(if copied == Some(&flavor.key) {
            self.matched.regions.add(AddedRegion {
                model,
                region: region.to_owned(),
                field: slot.field,
                value: value.to_owned(),
            })
        } else {
            self.matched.flavors.insert(&flavor.key, copied, Some(region), slot.field, value)
        })
    }

    /// Records a row that continues no copied flavor. `siblings` are the targets in its region.
    fn add_flavor(
        &mut self,
        row: &ArtifactRow,
        flavor: &FlavorKey,
        siblings: &[usize],
        key: &str,
    ) -> Result<(), String> {
        let region = self.targets[siblings[0]].slots[0].region;
        let slots = siblings.iter().flat_map(|index| self.targets[*index].slots);
        let fields: Vec<&str> = slots.map(|slot| slot.field).collect();
        if fields.iter().all(|field| row.get(field).is_none()) {
            return Err(format!("missing image reference for {key}"));
        }
        for field in &self.fields {
            let Some(value) = row.get(field) else { continue };
            if !fields.contains(field) {
                return Err(format!("the copied version has no `{field}` for {key}"));
            }
            if !self.matched.flavors.insert(flavor, None, region, field, value) {
                return Err(format!("duplicate row for {key}"));
            }
        }
        Ok(())
    }
}

/// Matches the `rows` and `builds` of one profile with the references of the copied version.
pub(super) fn match_artifacts(
    request: ArtifactRequest<'_>,
    rows: &[&ArtifactRow],
    builds: Vec<PublishedBuild>,
) -> MatchedArtifacts {
    let mut matcher = ArtifactMatcher::new(request);
    matcher.matched.remarks.notes.clone_from(&request.table.notes);
    let published = matcher.select_builds(builds, rows);
    let listed: Vec<_> =
        rows.iter().map(|row| complete_row(row, &published, &matcher.resolver)).collect();
    if let Some(message) = describe_missing_column(rows, request.slots) {
        matcher.report(message);
    } else if matcher.matched.errors.is_empty() {
        matcher.match_rows(&Vec::from_iter(published.iter().chain(&listed)));
    }
    matcher.matched
}

/// Returns the architectures of a profile's machine types.
pub(super) fn list_architectures<'t>(profile: &CloudProfile<'t>) -> Vec<&'t str> {
    let names: BTreeSet<_> = Matcher::new(profile)
        .machines()
        .iter()
        .filter_map(|machine| machine.architecture)
        .collect();
    Vec::from_iter(names)
}
