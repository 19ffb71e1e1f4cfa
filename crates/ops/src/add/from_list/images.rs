//! Finds the images in `--artifacts` that a version does not have yet.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages::{quoted, quoted_list};
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::secrets::mask_cell;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::config::ArchitectureAt;
use cpcap_gardener::provider::lookup::syntax::{ReferenceSyntax, find_defect};

use crate::add::artifact_cells::{VERSION_COLUMNS, describe_ignored_columns, find_other_version};
use crate::add::artifact_matching::{
    ArtifactRemarks, ArtifactRequest, describe_target, list_architectures,
};
use crate::add::artifact_table::{ArtifactError, ArtifactRow};
use crate::add::build_selection::BuildSelector;
use crate::add::copied_variant::CopiedVariant;
use crate::add::flavor_keys::{
    FlavorKey, find_undefined, format_values, has_flavors, has_several_values, list_conflicts,
    read_definitions, read_flavor_key,
};
use crate::add::release_manifest::BuildFacts;
use crate::add::row_flavors::{CopiedFlavor, FlavorResolver};

/// An image reference to write.
pub(super) struct ImageMapping {
    pub flavor: FlavorKey,
    pub is_new_flavor: bool,
    /// `None` for a global image.
    pub region: Option<String>,
    pub field: &'static str,
    pub value: String,
}

impl ImageMapping {
    pub(super) fn architecture(&self) -> &str {
        let values = self.flavor.get(ARCHITECTURE);
        values.and_then(BTreeSet::first).map_or(DEFAULT_ARCHITECTURE, String::as_str)
    }
}

#[derive(Default)]
pub(super) struct NewImages {
    pub mappings: Vec<ImageMapping>,
    /// Whether `providerConfig` has the version in the capability format.
    pub has_flavors: bool,
    /// The offered regions that a new flavor lacks.
    pub lacking_regions: BTreeSet<String>,
    pub published: HashMap<String, BuildFacts>,
    pub errors: Vec<ArtifactError>,
    pub remarks: ArtifactRemarks,
}

impl NewImages {
    pub(super) fn list_gained_regions(&self) -> Vec<String> {
        let existing = self.mappings.iter().filter(|mapping| !mapping.is_new_flavor);
        Vec::from_iter(
            existing.filter_map(|mapping| mapping.region.clone()).collect::<BTreeSet<_>>(),
        )
    }

    pub(super) fn list_added_flavors(&self) -> BTreeSet<String> {
        let added = self.mappings.iter().filter(|mapping| mapping.is_new_flavor);
        added.map(|mapping| format_values(&mapping.flavor)).collect()
    }
}

pub(super) fn list_new_images(
    request: ArtifactRequest<'_>,
    profile: &CloudProfile<'_>,
    provider: &'static Provider,
) -> NewImages {
    let has_flavors = !profile.machine_capabilities.is_empty()
        && provider.lookup.is_by_flavor()
        && (request.slots.is_empty() || has_flavors(request.slots));
    let mut defined = read_definitions(profile);
    if !has_flavors {
        let has_field = provider.fields.architecture != ArchitectureAt::Nowhere;
        let names: &[&str] = if has_field { &ARCHITECTURES } else { &[DEFAULT_ARCHITECTURE] };
        let architectures = defined.remove(ARCHITECTURE);
        let architectures =
            architectures.unwrap_or_else(|| names.iter().map(|name| (*name).to_owned()).collect());
        defined = FlavorKey::from([(ARCHITECTURE.to_owned(), architectures)]);
    }
    let listed =
        group_by_key(request.slots.iter().map(|slot| (read_flavor_key(request.item, slot), slot)));
    let copied = listed.iter().map(|(key, slots)| CopiedFlavor {
        key: key.clone(),
        regions: slots.iter().map(|slot| slot.region.map(str::to_lowercase)).collect(),
    });
    let mut collector = ImageCollector {
        request,
        profile,
        provider,
        resolver: FlavorResolver { copied: copied.collect(), defined },
        slots: listed.into_iter().map(|(_, slots)| slots).collect(),
        images: NewImages { has_flavors, ..NewImages::default() },
    };
    let rows = collector.list_rows();
    let stated = rows.iter().map(|row| (collector.resolver.read_values(row), row));
    for (values, rows) in group_by_key(stated.collect::<Vec<_>>()) {
        collector.add_flavor(values, &rows);
    }
    collector.images
}

struct ImageCollector<'a> {
    request: ArtifactRequest<'a>,
    profile: &'a CloudProfile<'a>,
    provider: &'static Provider,
    resolver: FlavorResolver,
    /// The references of each flavor that the version has.
    slots: Vec<Vec<&'a ImageReferenceField<'a>>>,
    images: NewImages,
}

impl<'a> ImageCollector<'a> {
    fn list_fields(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.provider.fields.references.iter().chain(&self.provider.fields.in_region).copied()
    }

    /// Returns the architectures of the machine types or, without any, all that are possible.
    fn list_needed_architectures(&self) -> Vec<&str> {
        let possible =
            self.resolver.defined.get(ARCHITECTURE).into_iter().flatten().map(String::as_str);
        let used = list_architectures(self.profile);
        possible.filter(|name| used.is_empty() || used.contains(name)).collect()
    }

    fn find_region(&self, name: &str) -> Option<&'a str> {
        let mut offered = self.profile.regions.iter().map(|region| *region.name);
        offered.find(|region| region.eq_ignore_ascii_case(name))
    }

    /// Returns the listed rows and the published images that the profile can use.
    fn list_rows(&mut self) -> Vec<ArtifactRow> {
        let table = self.request.table;
        let name = *self.request.item.object.meta.name;
        let mut rows = table.rows.clone();
        rows.retain(|row| {
            row.get("profile").is_none_or(|profile| profile.eq_ignore_ascii_case(name))
                && self.list_fields().any(|field| row.get(field).is_some())
        });
        let is_known = |column: &str| {
            let mut names = self.list_fields().chain(["profile", "region"]).chain(VERSION_COLUMNS);
            names.any(|name| name.eq_ignore_ascii_case(column))
                || self.resolver.find_capability(column).is_some()
        };
        let columns = rows.iter().flat_map(|row| &row.cells).map(|(name, _)| name.as_str());
        let ignored = columns.filter(|column| !is_known(column)).collect();
        let warnings =
            describe_ignored_columns(ignored, Some(self.profile), self.images.has_flavors);
        self.images.remarks = ArtifactRemarks { warnings, notes: table.notes.clone() };
        let published = self.select_published(&Vec::from_iter(&rows));
        rows.extend(published);
        rows.retain(|row| {
            row.get("region").is_none_or(|region| self.find_region(region).is_some())
        });
        rows
    }

    fn select_published(&mut self, listed: &[&ArtifactRow]) -> Vec<ArtifactRow> {
        let ArtifactRequest { item, image, version, slots, table, .. } = self.request;
        let builds = self.request.select_builds(listed);
        if builds.is_empty() {
            return Vec::new();
        }
        let profile = self.profile;
        let selector = BuildSelector {
            variant: CopiedVariant { profile, image, like: version, version },
            resolver: &self.resolver,
            index: item.hardware(profile).index_images(profile, profile),
            slots,
            references: self
                .slots
                .iter()
                .map(|own| own.iter().map(|slot| slot.value).collect())
                .collect(),
            listed: Vec::new(),
            architectures: &self.list_needed_architectures(),
        };
        match selector.select_without_template(builds) {
            Ok(selected) => {
                self.images.published = selected.facts;
                self.images.remarks.notes.extend(selected.notes);
                self.images.remarks.warnings.extend(selected.warnings);
                selected.rows
            }
            Err(errors) => {
                self.images
                    .errors
                    .extend(errors.into_iter().map(|message| table.error(None, message)));
                Vec::new()
            }
        }
    }

    /// Collects the `rows` that state the same capabilities.
    fn add_flavor(&mut self, stated: FlavorKey, rows: &[&ArtifactRow]) {
        let found = self.find_listed_flavor(&stated, rows).and_then(|listed| match listed {
            Some(index) => Ok(Some((self.resolver.copied[index].key.clone(), listed))),
            None => Ok(self.complete_flavor(stated)?.map(|flavor| (flavor, None))),
        });
        let (flavor, listed) = match found {
            Ok(Some(found)) => found,
            Ok(None) => return,
            Err(message) => return self.images.errors.push(rows[0].error(message)),
        };
        for row in rows {
            if let Err(message) = self.add_row(row, &flavor, listed) {
                self.images.errors.push(row.error(message));
            }
        }
        if listed.is_none() && rows.iter().all(|row| row.get("region").is_some()) {
            self.check_regions(&flavor, rows);
        }
    }

    /// Returns the flavor of the version that has the `stated` values, or an image of the `rows`.
    fn find_listed_flavor(
        &self,
        stated: &FlavorKey,
        rows: &[&ArtifactRow],
    ) -> Result<Option<usize>, String> {
        let flavors = || self.resolver.copied.iter().map(|flavor| &flavor.key).enumerate();
        let shares_image = |index: &usize| {
            self.slots[*index]
                .iter()
                .any(|slot| rows.iter().any(|row| row.get(slot.field) == Some(slot.value)))
        };
        let equal = flavors().find(|(_, key)| *key == stated).map(|(index, _)| index);
        let fitting = flavors().filter(|(_, key)| list_conflicts(key, stated).is_empty());
        let fitting: Vec<usize> = fitting.map(|(index, _)| index).collect();
        // The publisher may give an image more values than its flavor has.
        let is_narrower = |(_, key): &(usize, &FlavorKey)| list_conflicts(stated, key).is_empty();
        let narrower = flavors().filter(is_narrower).map(|(index, _)| index);
        let same_image = fitting.iter().copied().chain(narrower).find(shares_image);
        match (equal.or(same_image), &fitting[..]) {
            (None, [_, _, ..]) => Err(format!(
                "ambiguous row: it matches {} flavors; add their capability values",
                fitting.len()
            )),
            (found, _) => Ok(found.or(fitting.first().copied())),
        }
    }

    /// Checks the capabilities of a new flavor. Returns `None` if the profile has no use for it.
    fn complete_flavor(&mut self, mut flavor: FlavorKey) -> Result<Option<FlavorKey>, String> {
        let defined = &self.resolver.defined;
        let all = defined.get(ARCHITECTURE).cloned().unwrap_or_default();
        let architectures = flavor.entry(ARCHITECTURE.to_owned()).or_insert_with(|| all.clone());
        let (Some(architecture), 1) = (architectures.first().cloned(), architectures.len()) else {
            return Err(format!("the row needs one value in the column `{ARCHITECTURE}`"));
        };
        if ARCHITECTURES.contains(&architecture.as_str()) && !all.contains(&architecture) {
            let note =
                format!("skipped the images for {architecture}, which the profile cannot have");
            self.images.remarks.notes.push(note);
            return Ok(None);
        }
        if let Some((name, value)) = find_undefined(&flavor, defined) {
            return Err(format!(
                "unknown row: the profile does not define {name}={}",
                mask_cell(value)
            ));
        }
        let mut omitted = Vec::from_iter(defined.keys().map(String::as_str));
        omitted.retain(|name| !flavor.contains_key(*name) && has_several_values(defined, name));
        let warning = format!(
            "--artifacts does not give {}, so a new flavor claims every value; restrict it by hand if that is wrong",
            quoted_list(omitted.iter().copied())
        );
        if !omitted.is_empty() && !self.images.remarks.warnings.contains(&warning) {
            self.images.remarks.warnings.push(warning);
        }
        Ok(Some(flavor))
    }

    /// `listed` is the position of the flavor, if the version has it.
    fn add_row(
        &mut self,
        row: &ArtifactRow,
        flavor: &FlavorKey,
        listed: Option<usize>,
    ) -> Result<(), String> {
        if let Some(other) = find_other_version(row, self.request.version) {
            return Err(format!(
                "the row is for version {}; keep only the rows for {}",
                quoted(other),
                quoted(self.request.version)
            ));
        }
        let fields = &self.provider.fields;
        let region = row.get("region").and_then(|name| self.find_region(name));
        let regional =
            fields.in_region.filter(|field| region.is_some() && row.get(field).is_some());
        let global = || fields.references.iter().copied().find(|field| row.get(field).is_some());
        let field = regional.or_else(global).ok_or("the column `region` is missing or empty")?;
        let region = regional.and(region);
        let value = row.get(field).unwrap_or_default();
        let shown = quoted(&mask_cell(value));
        if let Some(defect) = find_defect(value, ReferenceSyntax::new(self.provider.name, field)) {
            return Err(format!("{shown} in column `{field}` cannot be an image: it {defect}"));
        }
        let target = describe_target(region, flavor);
        let slots = listed.map_or(&[][..], |index| &self.slots[index]);
        if let Some(slot) =
            slots.iter().find(|slot| slot.region == region && !slot.value.is_empty())
        {
            return if slot.value == value {
                Ok(())
            } else {
                Err(format!(
                    "the version has {} for {target}, and `add` does not replace it with {shown}",
                    quoted(&mask_cell(slot.value))
                ))
            };
        }
        let mut added = self.images.mappings.iter();
        match added.find(|other| other.flavor == *flavor && other.region.as_deref() == region) {
            Some(other) if other.value == value => {}
            Some(_) => return Err(format!("duplicate row for {target}")),
            None => self.images.mappings.push(ImageMapping {
                flavor: flavor.clone(),
                is_new_flavor: listed.is_none(),
                region: region.map(str::to_owned),
                field,
                value: value.to_owned(),
            }),
        }
        Ok(())
    }

    /// A new flavor needs an image in every region of the profile.
    fn check_regions(&mut self, flavor: &FlavorKey, rows: &[&ArtifactRow]) {
        if self.provider.fields.in_region.is_none() {
            return;
        }
        let mapped: BTreeSet<_> =
            rows.iter().filter_map(|row| self.find_region(row.get("region")?)).collect();
        let offered = self.profile.regions.iter().map(|region| *region.name);
        let lacking: Vec<&str> = offered.filter(|region| !mapped.contains(region)).collect();
        if !lacking.is_empty() && !self.request.allows_missing_regions {
            let message = format!(
                "the flavor with {} has no image in {}; use --allow-missing-regions to release it without",
                format_values(flavor),
                quoted_list(lacking.iter().copied())
            );
            self.images.errors.push(self.request.table.error(None, message));
        }
        self.images.lacking_regions.extend(lacking.into_iter().map(str::to_owned));
    }
}
