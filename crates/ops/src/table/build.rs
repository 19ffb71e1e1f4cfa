//! Builds the requested tables of a profile.

use std::borrow::Cow;
use std::collections::HashSet;

use cpcap_analysis::messages::artifacts;
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::{CloudProfile, Region};
use cpcap_gardener::flavor_map::{FlavorMap, MapEvidence, list_regions};
use cpcap_gardener::matching::{Matcher, NamePattern, regions_without_machine_type};
use cpcap_gardener::provider::lookup::Catalog;

use crate::table::cells::CellBuilder;
use crate::table::{
    EmptyTable, ProfileTable, TableError, TableFailure, TableFilters, TableKind, TableOptions,
    TableRegion, TableStyle, TableSubject, availability, compatibility, filter, hardware, images,
    regions, summary,
};

/// Everything that determines a table, apart from the profile.
#[derive(Clone, Copy)]
pub struct TableRequest<'r, 't> {
    pub subject: TableSubject<'t>,
    pub filters: &'r TableFilters,
    pub options: TableOptions,
    pub style: TableStyle,
    pub errors: &'r ProfileErrors,
}

impl<'r, 't> TableRequest<'r, 't> {
    /// Builds the tables for the regions that match a pattern, or for all if there is none. With
    /// patterns, each region gets its own compatibility table.
    pub fn build_all(
        self,
        profile: &EffectiveProfile<'t>,
        patterns: &[NamePattern],
    ) -> Vec<Result<ProfileTable<'t>, TableFailure>> {
        let mut core = Cow::Borrowed(&profile.profile);
        if !patterns.is_empty() {
            let regions = core.to_mut().regions.value.to_mut();
            regions.retain(|region| filter::matches_any(patterns, *region.name));
            if regions.is_empty() {
                let flags = filter::format_flags("--region", patterns);
                return vec![Err(TableFailure::Unavailable(TableError::Empty(EmptyTable {
                    what: "region",
                    flags,
                })))];
            }
        }
        if patterns.is_empty() || !self.options.kind.is_compatibility() {
            return vec![self.build_with_data(&|request| {
                request.build_validated(&core, false, |core| {
                    request.build_across_regions(profile, core)
                })
            })];
        }
        let build = |region| self.build_with_data(&|request| request.build_in(profile, region));
        core.regions.iter().map(build).collect()
    }

    /// Builds the compatibility table of one region, without [`ProfileTable::data`].
    pub fn build_in(
        self,
        profile: &EffectiveProfile<'t>,
        region: &Region<'t>,
    ) -> Result<ProfileTable<'t>, TableFailure> {
        let mut core = profile.profile.clone();
        core.regions.value = vec![region.clone()].into();
        self.build_validated(&core, true, |core| {
            self.build_for_region(profile, core).map_err(TableError::Empty)
        })
    }

    /// Adds what a page embeds to its table.
    fn build_with_data(
        self,
        build: &dyn Fn(Self) -> Result<ProfileTable<'t>, TableFailure>,
    ) -> Result<ProfileTable<'t>, TableFailure> {
        let mut table = build(self)?;
        if self.style == TableStyle::Page {
            // A page shows all rows and columns of a region table.
            let data = match self.options.kind {
                TableKind::Regions => table.clone(),
                _ => build(Self { style: TableStyle::Data, ..self })?,
            };
            table.data = Some(Box::new(data));
        }
        Ok(table)
    }

    fn build_across_regions(
        self,
        profile: &EffectiveProfile<'t>,
        core: &CloudProfile<'t>,
    ) -> Result<ProfileTable<'t>, TableError> {
        let catalog = match self.style {
            _ if self.options.kind == TableKind::Regions => Some(index_images(profile, core)?),
            TableStyle::Summary | TableStyle::Page => index_for_answers(profile, core),
            TableStyle::Data => None,
        };
        self.build(core, catalog.as_ref(), Some(profile)).map_err(TableError::Empty)
    }

    /// `core` has exactly one region. Machine types that none of its zones offers are left out.
    fn build_for_region(
        self,
        profile: &EffectiveProfile<'t>,
        core: &CloudProfile<'t>,
    ) -> Result<ProfileTable<'t>, EmptyTable> {
        let name = *core.regions[0].name;
        let matcher = Matcher::new(core);
        let selected = self.filters.select_machines(&matcher)?;
        let first_zone = core.regions[0].zones.iter().take(1);
        let lacking: HashSet<&str> = first_zone
            .flat_map(|zone| zone.unavailable_machine_types.iter().map(|name| name.value))
            .filter(|name| regions_without_machine_type(core, name).next().is_some())
            .collect();
        let is_offered = |name: &str| !lacking.contains(name);
        let unavailable_types: Vec<&str> = selected
            .iter()
            .map(|machine| *machine.machine_type.name)
            .filter(|name| !is_offered(name))
            .collect();
        if unavailable_types.len() == selected.len() {
            let mut flags = filter::format_flags("--machine-type", &self.filters.machine_types);
            flags.push(format!("--region '{name}'"));
            return Err(EmptyTable { what: "available machine type", flags });
        }
        let mut offered = core.clone();
        offered.machine_types.value.to_mut().retain(|machine| is_offered(*machine.name));
        let (catalog, unknown_images) = match index_images(profile, &offered) {
            Ok(catalog) => (Some(catalog), None),
            Err(_) if self.style != TableStyle::Data && profile.catalog().is_some() => {
                (index_for_answers(profile, &offered), None)
            }
            Err(error) => (None, Some(error.to_string())),
        };
        let mut table = self.build(&offered, catalog.as_ref(), Some(profile))?;
        if self.style != TableStyle::Data {
            summary::abbreviate_rows(&mut table, &matcher);
        }
        table.region = Some(TableRegion { name, unavailable_types, unknown_images });
        Ok(table)
    }

    fn build(
        self,
        profile: &CloudProfile<'t>,
        catalog: Option<&Catalog<'_, 't>>,
        effective: Option<&EffectiveProfile<'t>>,
    ) -> Result<ProfileTable<'t>, EmptyTable> {
        let Self { subject, filters, options, style, .. } = self;
        let matcher = &Matcher::new(profile);
        let boot_index = match effective {
            Some(profile) if style != TableStyle::Data && options.kind.is_compatibility() => {
                Some(profile.index_hardware(matcher))
            }
            _ => None,
        };
        let decode_error = effective.and_then(EffectiveProfile::decode_error);
        let evidence = MapEvidence { catalog, decode_error, boot_index: boot_index.as_ref() };
        let map = FlavorMap::new(matcher, evidence, list_regions(matcher));
        let builder = CellBuilder::new(map, style);
        let mut table = match options.kind {
            TableKind::Versions | TableKind::Flavors => {
                compatibility::build_compatibility_table(&builder, filters, options)?
            }
            TableKind::Images => images::build_image_table(&builder, filters, options)?,
            TableKind::MachineTypes => {
                availability::build_machine_type_table(matcher, filters, options)?
            }
            TableKind::VolumeTypes => {
                availability::build_volume_type_table(matcher, filters, options)?
            }
            TableKind::Regions => {
                let catalog = catalog.ok_or_else(|| EmptyTable::new("provider image"))?;
                return regions::build(catalog, subject, filters, options, style);
            }
        };
        table.subject = subject;
        if style != TableStyle::Data && options.kind.is_compatibility() {
            summary::merge_equivalent_rows(&mut table);
        }
        if style != TableStyle::Data && options.kind != TableKind::VolumeTypes {
            summary::abbreviate_rows(&mut table, matcher);
        }
        if style != TableStyle::Data && options.kind.is_compatibility() {
            hardware::describe_rows(&mut table, matcher);
        }
        Ok(table)
    }
}

/// Indexes the provider images of `profile` for `core`, which may have fewer entries.
fn index_images<'c, 't>(
    profile: &'c EffectiveProfile<'t>,
    core: &'c CloudProfile<'t>,
) -> Result<Catalog<'c, 't>, TableError> {
    if let Some(reason) = artifacts::describe_unavailable_lookup(profile) {
        return Err(TableError::UnknownArtifacts(reason));
    }
    let references = profile.artifacts.as_ref().filter(|references| references.is_there);
    let catalog = profile.catalog().and(references).map(|references| references.catalog(core));
    catalog.ok_or(TableError::NoProviderConfig)
}

/// Like [`index_images`], but a missing `providerConfig` is one without images, as it is for `match`.
fn index_for_answers<'c, 't>(
    profile: &'c EffectiveProfile<'t>,
    core: &'c CloudProfile<'t>,
) -> Option<Catalog<'c, 't>> {
    if artifacts::describe_unavailable_lookup(profile).is_some() {
        return None;
    }
    Some(profile.artifacts.as_ref()?.catalog(core))
}
