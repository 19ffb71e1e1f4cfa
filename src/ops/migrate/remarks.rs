//! Finds the machine types of a migrated profile that `--set` or the catalog did not decide.

use std::collections::{BTreeMap, BTreeSet};

use super::{MigrationInputs, MigrationPlan, MigrationRequest, MigrationStep};
use crate::analysis::landscape::parse_files;
use crate::analysis::machine_catalog::coverage::{CoverageRecorder, index_hardware};
use crate::analysis::messages::{pluralize, quoted};
use crate::analysis::{Manifests, Snapshot};
use crate::base::config::Settings;
use crate::base::grouping::group_by_key;
use crate::base::machine_catalog::{BOOT_MODE, GENERATION};
use crate::base::model::cloudprofile::CloudProfile;
use crate::gardener::capability::{ARCHITECTURE, declared_values};
use crate::gardener::hardware::{Authority, HardwareIndex};
use crate::gardener::matching::Matcher;
use crate::gardener::provider::azure::{ACCELERATED, NETWORKING};

/// Also records the `coverage` of the migrated profiles, which define the new capabilities.
pub(crate) fn list_remarks(
    plan: &MigrationPlan,
    inputs: MigrationInputs<'_>,
    request: MigrationRequest<'_>,
    settings: &Settings,
    coverage: Option<&CoverageRecorder>,
) -> Vec<String> {
    if request.given.is_empty() && coverage.is_none() {
        return Vec::new();
    }
    let mut sources = inputs.sources.clone();
    for (input, text) in inputs.inputs.iter().zip(&plan.texts) {
        sources.replace(input.file, text);
    }
    let files = parse_files(&sources, inputs.inputs);
    let context = parse_files(&sources, inputs.context);
    let manifests = Manifests::new(&files, &context);
    let snapshot = manifests.snapshot(&sources, &settings.provider_rules);
    if let Some(coverage) = coverage {
        coverage.record(&snapshot, &settings.choice);
    }
    if request.stage == Some(MigrationStep::Vocabulary) || !plan.refused.is_empty() {
        return Vec::new();
    }
    describe_profiles(&snapshot, request)
}

fn describe_profiles(snapshot: &Snapshot<'_>, request: MigrationRequest<'_>) -> Vec<String> {
    let options = request.capability_options();
    let mut skipped: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut undecided = skipped.clone();
    let mut hints = BTreeSet::new();
    let mut unaccelerated = BTreeSet::new();
    let mut contradicted = BTreeSet::new();
    for item in &snapshot.input.items {
        let Some((own, (root, index))) = item.body.profile().zip(index_hardware(item, snapshot))
        else {
            continue;
        };
        let names = root.machine_capabilities.iter().map(|definition| *definition.name);
        for name in names.clone().filter(|name| *name != ARCHITECTURE) {
            let is_listed = index.lists_capability(name);
            if !is_listed && !index.catalogs.is_empty() && !options.assigns(name) {
                hints.insert(format!(
                    "the catalog does not describe {}; use --set, or the setting \
                     `catalog-capabilities`",
                    quoted(name)
                ));
            }
            if is_listed && name != NETWORKING && is_omitted_by_all_flavors(own, name) {
                hints.insert(format!(
                    "no flavor sets {}, so every image claims all of its values; set the \
                     ones that each image supports",
                    quoted(name)
                ));
            }
            for machine in own.machine_types.iter() {
                let values: BTreeSet<&str> = declared_values(&machine.capabilities, name)
                    .iter()
                    .map(|value| value.value)
                    .collect();
                let list = match options.find_explicit(name, *machine.name) {
                    Some(assignment)
                        if !values.is_empty()
                            && values != assignment.values.iter().map(String::as_str).collect() =>
                    {
                        &mut skipped
                    }
                    None if is_listed && !index.look_up(*machine.name).is_listed_with(name) => {
                        &mut undecided
                    }
                    _ => continue,
                };
                list.entry(name).or_default().insert(*machine.name);
            }
        }
        unaccelerated.extend(list_unaccelerated(own, &index));
        if !index.catalogs.is_empty()
            && let Ok(profile) = snapshot.locate_profile(item)
        {
            let names =
                snapshot.with_merged(profile, |merged| list_contradicted(&merged.profile, &index));
            contradicted.extend(names.into_iter().flatten());
        }
        // These decide whether an image boots.
        for feature in [&GENERATION, &BOOT_MODE] {
            let is_defined = names
                .clone()
                .filter_map(|name| index.find_mapping(name))
                .any(|mapping| mapping.feature == feature.name);
            if !is_defined && index.lists_feature(feature.name) {
                hints.insert(format!(
                    "to fill in `{0}` from the catalog too, add `--capability {0}={1}`",
                    feature.name,
                    feature.list_values().join(",")
                ));
            }
        }
    }
    let list = |types: BTreeSet<&str>| {
        format!("{}: {}", pluralize(types.len(), "machine type"), Vec::from_iter(types).join(", "))
    };
    let skipped = skipped.into_iter().map(|(name, types)| {
        format!(
            "a glob in --set keeps the existing restriction of {}; to correct \
             it, use the exact name. Skipped {}",
            quoted(name),
            list(types)
        )
    });
    let undecided = group_by_key(undecided.into_iter().map(|(name, types)| (types, quoted(name))));
    let undecided = undecided.into_iter().map(|(types, names)| {
        format!("the catalog does not decide {} for {}", names.join(" and "), list(types))
    });
    let unaccelerated = (!unaccelerated.is_empty()).then(|| {
        format!(
            "accelerated networking stays off, although the catalog allows it, for {}",
            list(unaccelerated)
        )
    });
    let contradicted = (!contradicted.is_empty()).then(|| {
        format!("the catalog contradicts {}; run `cpcap lint` with it", list(contradicted))
    });
    skipped.chain(contradicted).chain(undecided).chain(unaccelerated).chain(hints).collect()
}

fn is_omitted_by_all_flavors(profile: &CloudProfile<'_>, capability: &str) -> bool {
    let versions = profile.machine_images.iter().flat_map(|image| image.versions.iter());
    let mut flavors = versions.flat_map(|version| version.capability_flavors.iter()).peekable();
    flavors.peek().is_some()
        && flavors.all(|flavor| declared_values(&flavor.capabilities, capability).is_empty())
}

fn list_unaccelerated<'t>(profile: &CloudProfile<'t>, index: &HardwareIndex<'_>) -> Vec<&'t str> {
    let machine_types = profile.machine_types.iter().filter(|machine| {
        let hardware = index.look_up(*machine.name);
        matches!(declared_values(&machine.capabilities, NETWORKING), [only] if only.value != ACCELERATED)
            && hardware.capability(NETWORKING).is_some_and(|actual| actual.supported.contains(&ACCELERATED))
    });
    machine_types.map(|machine| *machine.name).collect()
}

/// The migration changes no architecture or size, and `--set` overrides the catalog.
fn list_contradicted<'t>(profile: &CloudProfile<'t>, index: &HardwareIndex<'_>) -> Vec<&'t str> {
    let matcher = Matcher::new(profile);
    let machines = matcher.machines().iter().filter(|machine| {
        let entry = machine.machine_type;
        let hardware = index.look_up(*entry.name);
        let contradictions = hardware.list_contradictions(
            entry,
            machine.architecture,
            matcher.vocabulary(),
            Authority::Catalog,
        );
        machine.is_usable() && !entry.name.span.is_elsewhere() && !contradictions.is_empty()
    });
    machines.map(|machine| *machine.machine_type.name).collect()
}
