use std::collections::BTreeSet;

use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::FieldPath;
use crate::check::rules::provider::{region_setting, unknown_region};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::fault::WebhookErrorKind;

rule!(
    "provider/unused-setting",
    Design,
    Note,
    Provided(check),
    "`providerConfig` has a setting for a region, zone or machine type that is not in the \
     profile."
);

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

    fn known<'a>(self, view: &ProviderConfigView<'a>) -> BTreeSet<&'a str> {
        match self {
            Self::Region => view
                .whole
                .regions
                .iter()
                .map(|region| *region.name)
                .collect(),
            Self::Zone => view
                .whole
                .regions
                .iter()
                .flat_map(|region| region.zones.iter())
                .map(|zone| *zone.name)
                .collect(),
            Self::MachineType => view
                .whole
                .machine_types
                .iter()
                .map(|machine_type| *machine_type.name)
                .collect(),
        }
    }
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = view
        .provided
        .part
        .as_ref()
        .filter(|part| view.parent.is_none() && !part.is_foreign())
    else {
        return;
    };
    for list in region_setting::lists(view) {
        let misspelt = unknown_region::misspelt(view, &list);
        let entries: Vec<_> = list
            .entries
            .iter()
            .map(|(at, region)| (list.path.clone().index(*at).field("region"), *region))
            .collect();
        let entries = entries
            .into_iter()
            .filter(|(_, region)| !misspelt.contains_key(region.value))
            .collect();
        report(view, list.name, SettingTarget::Region, entries, reporter);
    }
    // Some extensions already reject unknown machine types.
    let is_rejected = view
        .faults_of(|fault| matches!(fault.what, WebhookErrorKind::MachineTypeNotInProfile(_)))
        .next()
        .is_some();
    for (field, target) in NAMED_LISTS {
        if is_rejected && matches!(target, SettingTarget::MachineType) {
            continue;
        }
        let path = FieldPath::from("spec.providerConfig").field(field);
        report(
            view,
            field,
            target,
            names(part.cursor.field(field), &path),
            reporter,
        );
    }
    let zones = part
        .cursor
        .field("regions")
        .list(|region| region.field("zones"));
    let zones = zones.iter().enumerate().flat_map(|(at, zones)| {
        let region = FieldPath::from("spec.providerConfig.regions").index(at);
        names(*zones, &region.field("zones"))
    });
    report(
        view,
        "regions[].zones",
        SettingTarget::Zone,
        zones.collect(),
        reporter,
    );
}

/// The names in a list, with their paths.
fn names<'t>(list: Cursor<'t>, path: &FieldPath) -> Vec<(FieldPath, Spanned<&'t str>)> {
    let names = list.list(|entry| entry.field("name").string());
    names
        .iter()
        .enumerate()
        .map(|(at, name)| (path.clone().index(at).field("name"), *name))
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
    let known = target.known(view);
    let unused: Vec<_> = entries
        .into_iter()
        .filter(|(_, name)| !name.is_empty() && !known.contains(name.value))
        .collect();
    let Some((path, first)) = unused.first().filter(|_| !known.is_empty()) else {
        return;
    };
    let names: BTreeSet<&str> = unused.iter().map(|(_, name)| name.value).collect();
    let (plural, verb) = if names.len() == 1 {
        ("", "is")
    } else {
        ("s", "are")
    };
    let entry = match list {
        "floatingPools" => "no Shoot can use the floating pool",
        _ => "no Shoot uses the setting",
    };
    let message = format!(
        "{}{plural} {} in `{list}` {verb} not in `{}`: {entry}{}",
        target.noun(),
        messages::quoted_short_list(names.iter().copied(), NAMED),
        target.list(),
        if unused.len() == 1 { "" } else { "s" }
    );
    reporter.report(
        FindingBuilder::new(first.span, path, message)
            .value(first.value)
            .help("remove unused settings, or add the missing region, zone or machine type to the profile"),
    );
}
