use std::collections::BTreeSet;

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::provider::{region_setting, unknown_region};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter};

use super::names::{describe_names, is_or_are};

rule! {
    name: "provider/unused-setting",
    summary: "`providerConfig` has a setting for a region, zone or machine type that is not in the \
     profile.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    role: Unused,
    check: Provided(check),
}

/// Maximum number of names shown.
const NAMED: usize = 5;

/// The `providerConfig` lists whose entries are named after a profile entry.
const NAMED_LISTS: [(&str, SettingTarget); 4] = [
    ("regions", SettingTarget::Region),
    ("regionConfigs", SettingTarget::Region),
    ("machineTypes", SettingTarget::MachineType),
    ("machineTypeOptions", SettingTarget::MachineType),
];

#[derive(Clone, Copy)]
enum SettingTarget {
    Region,
    Zone,
    MachineType,
}

impl SettingTarget {
    fn noun(self) -> &'static str {
        match self {
            Self::Region => "region",
            Self::Zone => "zone",
            Self::MachineType => "machine type",
        }
    }

    fn list(self) -> &'static str {
        match self {
            Self::Region => "spec.regions",
            Self::Zone => "spec.regions[].zones",
            Self::MachineType => "spec.machineTypes",
        }
    }

    fn known_names<'a>(self, view: &ProviderConfigView<'a>) -> BTreeSet<&'a str> {
        let regions = &view.whole.regions;
        let machine_types = &view.whole.machine_types;
        match self {
            Self::Region => view.region_names().collect(),
            Self::Zone => {
                let zones = regions.iter().flat_map(|region| region.zones.iter());
                zones.map(|zone| *zone.name).collect()
            }
            Self::MachineType => machine_types.iter().map(|entry| *entry.name).collect(),
        }
    }
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(config) = view.cloud_profile_config() else {
        return;
    };
    for list in region_setting::find_lists(view) {
        let typos = unknown_region::find_typos(view, &list);
        let entries = list
            .entries
            .iter()
            .filter(|(_, region)| !typos.contains_key(region.value))
            .map(|(index, region)| (list.path.clone().index(*index).field("region"), *region))
            .collect();
        report(view, list.name, SettingTarget::Region, entries, reporter);
    }
    // Some extensions already reject unknown machine types.
    let is_rejected = view
        .faults
        .iter()
        .any(|error| matches!(error.what, WebhookErrorKind::MachineTypeNotInProfile(_)));
    for (field, target) in NAMED_LISTS {
        if is_rejected && matches!(target, SettingTarget::MachineType) {
            continue;
        }
        let path = FieldPath::from("spec.providerConfig").field(field);
        let entries = list_names(config.field(field), &path);
        report(view, field, target, entries, reporter);
    }
    let zones = config.field("regions").list(|region| region.field("zones"));
    let zones = zones.iter().enumerate().flat_map(|(index, zones)| {
        let region = FieldPath::from("spec.providerConfig.regions").index(index);
        list_names(*zones, &region.field("zones"))
    });
    let zones = zones.collect();
    report(view, "regions[].zones", SettingTarget::Zone, zones, reporter);
}

/// The names in a list, with their paths.
fn list_names<'t>(list: Cursor<'t>, path: &FieldPath) -> Vec<(FieldPath, Spanned<&'t str>)> {
    let names = list.list(|entry| entry.field("name").string());
    names
        .iter()
        .enumerate()
        .map(|(index, name)| (path.clone().index(index).field("name"), *name))
        .collect()
}

/// Reports one finding per list, since settings often cover an entire cloud.
fn report(
    view: &ProviderConfigView<'_>,
    list: &str,
    target: SettingTarget,
    entries: Vec<(FieldPath, Spanned<&str>)>,
    reporter: &mut Reporter<'_>,
) {
    let known = target.known_names(view);
    if known.is_empty() {
        return;
    }
    let unused: Vec<_> = entries
        .into_iter()
        .filter(|(_, name)| !name.is_empty() && !known.contains(name.value))
        .collect();
    let Some((path, first)) = unused.first() else {
        return;
    };
    let names: BTreeSet<&str> = unused.iter().map(|(_, name)| name.value).collect();
    let entry = match list {
        "floatingPools" => "no Shoot can use the floating pool",
        _ => "no Shoot uses the setting",
    };
    let message = format!(
        "{} in `{list}` {} not in `{}`: {entry}{}",
        describe_names(target.noun(), names.iter().copied(), NAMED),
        is_or_are(names.len()),
        target.list(),
        if unused.len() == 1 { "" } else { "s" }
    );
    reporter.report(FindingBuilder::new(first.span, path, message).value(first.value).help(
        "remove unused settings, or add the missing region, zone or machine type to the \
                 profile",
    ));
}
