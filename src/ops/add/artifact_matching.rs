//! Assigns the rows of an artifact table to the regions and flavors of the copied version.

use std::collections::{BTreeSet, HashMap};

use super::artifact_cells::{
    VERSION_COLUMNS, describe_ignored_columns, describe_invalid_reference, describe_missing_column,
    find_duplicate_column, find_other_version,
};
use super::artifact_table::{ArtifactError, ArtifactRow, ArtifactTable};
use super::flavor_edits::FlavorEdits;
use super::flavor_keys::{
    FlavorKey, format_values, has_flavors, read_definitions, read_flavor_key,
};
use super::row_flavors::{CopiedFlavor, FlavorResolver, RowFlavor, RowFlavorError};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::image_locations::ImageReferenceField;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use crate::gardener::matching::Matcher;

const MAX_LISTED: usize = 5;

/// The table for a new version, and the version that it is matched with.
#[derive(Clone, Copy)]
pub(super) struct ArtifactRequest<'a> {
    pub table: &'a ArtifactTable,
    pub version: &'a str,
    pub item: &'a DecodedObject<'a>,
    /// The references of the copied version.
    pub slots: &'a [ImageReferenceField<'a>],
    /// The profile merged with its parent.
    pub effective: Option<&'a CloudProfile<'a>>,
    pub provider: &'a str,
    pub allows_missing_flavors: bool,
}

/// What was ignored in an artifact table.
#[derive(Clone, Debug, Default)]
pub(crate) struct ArtifactRemarks {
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
    /// The mappings to leave out, in file order.
    pub omitted: Vec<FieldPath>,
    pub errors: Vec<ArtifactError>,
    pub remarks: ArtifactRemarks,
}

/// A region of a copied flavor. It needs exactly one row for each flavor that continues that one.
struct ArtifactTarget<'a> {
    slots: &'a [ImageReferenceField<'a>],
    /// An index into the resolver's flavors.
    flavor: usize,
    /// The flavor and line of each row that was assigned to it.
    rows: Vec<(FlavorKey, u32)>,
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

fn describe_target(region: Option<&str>, flavor: &FlavorKey) -> String {
    let region =
        region.map_or_else(|| "the global image".to_owned(), |name| format!("region {name}"));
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
            format!("unknown row: `machineCapabilities` does not define {capability}={value}")
        }
        RowFlavorError::MissingCapability(name) => {
            format!("missing `{name}` for the new flavor in {key}")
        }
    }
}

impl<'a> ArtifactMatcher<'a> {
    fn new(request: ArtifactRequest<'a>) -> Self {
        let ArtifactRequest { item, slots, effective, .. } = request;
        let with_flavors = effective.filter(|_| has_flavors(slots));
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

    fn report(&mut self, line: Option<u32>, message: String) {
        self.matched.errors.push(self.request.table.error(line, message));
    }

    fn note(&mut self, subject: &str, names: BTreeSet<&str>) {
        if !names.is_empty() {
            let names = messages::quoted_short_list(names, MAX_LISTED);
            let file = &self.request.table.file;
            self.matched.remarks.notes.push(format!("{file}: {subject}: {names}"));
        }
    }

    fn match_rows(&mut self, rows: &[&ArtifactRow]) {
        let ArtifactRequest { table, item, slots, effective, provider, .. } = self.request;
        let [mut columns, mut regions, mut architectures] = [const { BTreeSet::new() }; 3];
        let mut used = Vec::new();
        for &row in rows {
            if let Some(name) = find_duplicate_column(row, |name| self.is_known_column(name)) {
                return self.report(Some(row.line), format!("duplicate column `{name}`"));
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
                self.report(Some(row.line), message);
            }
        }
        let omitted = self.check_missing_rows();
        let profile = *item.object.meta.name;
        let unoffered = format!("that `{profile}` does not offer");
        self.note(&format!("left out the regions that have no row and {unoffered}"), omitted);
        self.note(&format!("skipped the regions {unoffered}"), regions);
        self.note("skipped the architectures that the copied version lacks", architectures);
        let ignored = describe_ignored_columns(columns, effective, has_flavors(slots));
        let warnings = ignored.into_iter().map(|message| format!("{}: {message}", table.file));
        self.matched.remarks.warnings = warnings.collect();
    }

    fn assign(
        &mut self,
        row: &ArtifactRow,
        flavor: Result<RowFlavor, RowFlavorError>,
    ) -> Result<(), String> {
        let key = describe_target(row.get("region"), &self.resolver.read_values(row));
        let flavor = flavor.map_err(|error| describe_flavor_error(error, &key))?;
        let unknown = || describe_flavor_error(RowFlavorError::Unknown, &key);
        let region = row.get("region").map(str::to_lowercase);
        let siblings = self.regions.get(&region).ok_or_else(unknown)?.clone();
        let Some(origin) = flavor.origin else {
            return self.add_flavor(row, &flavor.key, &siblings, &key);
        };
        let index = siblings.into_iter().find(|index| self.targets[*index].flavor == origin);
        let target = &mut self.targets[index.ok_or_else(unknown)?];
        if let Some((_, first)) = target.rows.iter().find(|(other, _)| *other == flavor.key) {
            return Err(format!("duplicate row for {key} (first on line {first})"));
        }
        target.rows.push((flavor.key.clone(), row.line));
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

    /// Returns the mapping of a target if its region is not offered, so that it needs no row.
    fn find_unoffered_mapping(&self, target: &ArtifactTarget<'_>) -> Option<FieldPath> {
        let slot = &target.slots[0];
        let is_offered =
            self.offered.is_empty() || contains_ignoring_case(&self.offered, slot.region?);
        let mapping = slot.path.parent()?;
        (!is_offered && mapping.parent()?.last_name() == "regions").then_some(mapping)
    }

    fn needs_row(&self, target: &ArtifactTarget<'_>) -> bool {
        self.find_unoffered_mapping(target).is_none()
            && target.slots.iter().any(|slot| !slot.value.is_empty())
    }

    /// Returns the copied flavors that the table leaves out as a whole. A row with an error may be
    /// meant for any of them.
    fn list_missing_flavors(&self) -> Vec<usize> {
        let has_rows = !self.matched.flavors.is_empty() || !self.matched.values.is_empty();
        let is_missing = |index: &usize| {
            self.successors[*index].is_empty()
                // The global image of a legacy version belongs to no architecture.
                && !self.resolver.copied[*index].key.is_empty()
                && self.targets.iter().any(|target| target.flavor == *index && self.needs_row(target))
        };
        let is_certain = has_rows && self.matched.errors.is_empty();
        (0..self.successors.len()).filter(|index| is_certain && is_missing(index)).collect()
    }

    /// Reports the targets that need a row and have none, and removes the flavors that are not
    /// continued as they are. Returns the regions that are left out because they are not offered.
    fn check_missing_rows(&mut self) -> BTreeSet<&'a str> {
        let missing = self.list_missing_flavors();
        let mut errors = Vec::new();
        for (index, copied) in self.resolver.copied.iter().enumerate() {
            let successors = &self.successors[index];
            let is_missing = missing.contains(&index);
            if is_missing || !successors.is_empty() && !successors.contains(&copied.key) {
                self.matched.flavors.remove(&copied.key);
            }
            if is_missing && !self.request.allows_missing_flavors {
                errors.push(format!(
                    "missing rows for the flavor with {}; add them, or use --allow-missing-flavors \
                     to release the version without it",
                    format_values(&copied.key)
                ));
            }
        }
        let mut regions = BTreeSet::new();
        for target in &self.targets {
            let slot = &target.slots[0];
            if missing.contains(&target.flavor) {
                self.matched.omitted.extend(slot.path.parent());
                continue;
            }
            let copied = &self.resolver.copied[target.flavor].key;
            let flavors = match &self.successors[target.flavor][..] {
                [] => std::slice::from_ref(copied),
                successors => successors,
            };
            let lacks_row = |flavor: &&FlavorKey| target.rows.iter().all(|(own, _)| own != *flavor);
            for flavor in flavors.iter().filter(lacks_row) {
                if let Some(mapping) = self.find_unoffered_mapping(target) {
                    regions.extend(slot.region);
                    self.matched.omitted.extend((flavor == copied).then_some(mapping));
                } else if self.needs_row(target) {
                    errors
                        .push(format!("missing row for {}", describe_target(slot.region, flavor)));
                }
            }
        }
        for message in errors {
            self.report(None, message);
        }
        regions
    }
}

/// Matches the table for a new version with the references of the copied one.
pub(super) fn match_artifacts(request: ArtifactRequest<'_>) -> MatchedArtifacts {
    let ArtifactRequest { table, version, item, slots, .. } = request;
    let fail = |line: Option<u32>, message: String| MatchedArtifacts {
        errors: vec![table.error(line, message)],
        ..MatchedArtifacts::default()
    };
    let profile = *item.object.meta.name;
    let rows: Vec<_> = table
        .rows
        .iter()
        .filter(|row| row.get("profile").is_none_or(|name| name.eq_ignore_ascii_case(profile)))
        .collect();
    if rows.is_empty() && !slots.is_empty() {
        return fail(None, format!("no row has `{profile}` in the column `profile`"));
    }
    if slots.is_empty() && !rows.is_empty() {
        let message = "the copied version has no image references in `providerConfig`, or the \
                       provider is not supported";
        return fail(None, message.to_owned());
    }
    for row in &rows {
        if let Some(other) = find_other_version(row, version) {
            let message = format!(
                "the row is for version {}; keep only the rows for {}",
                messages::quoted(other),
                messages::quoted(version)
            );
            return fail(Some(row.line), message);
        }
    }
    let mut matcher = ArtifactMatcher::new(request);
    matcher.matched.remarks.notes.clone_from(&table.notes);
    match describe_missing_column(&rows, slots) {
        Some(message) => matcher.report(None, message),
        None => matcher.match_rows(&rows),
    }
    matcher.matched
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
