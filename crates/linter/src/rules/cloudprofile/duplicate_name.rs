use std::collections::HashSet;

use cpcap_base::model::cloudprofile::Zone;
use cpcap_base::model::path::Path;
use cpcap_edit::remove_duplicate_item;

use crate::rules::cloudprofile::duplicates::{self, DuplicateName};
use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart};

rule! {
    name: "cloudprofile/duplicate-name",
    summary: "A machine type, volume type, region or zone is listed twice.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let profile = view.profile;
    if !view.part.has_all_lists() {
        return;
    }
    let spec = view.spec();
    let machine_types = spec.field("machineTypes");
    let names = profile.machine_types.iter().map(|entry| entry.name);
    for repeated in duplicates::find_duplicates(names) {
        let path = machine_types.index(repeated.index);
        reporter.report(
            report(view, "machine type", &repeated, &path)
                .help("remove or rename one of the two entries"),
        );
    }
    let volume_types = spec.field("volumeTypes");
    let names = profile.volume_types.iter().map(|entry| entry.name);
    // The API server stops at the first duplicate.
    if let Some(repeated) = duplicates::find_duplicates(names).first() {
        let remaining = profile.volume_types.len() - repeated.index - 1;
        let remark = if remaining == 0 {
            String::new()
        } else {
            format!(". Until then, the rest of the list ({remaining} more) is not validated")
        };
        let path = volume_types.index(repeated.index);
        reporter.report(
            report(view, "volume type", repeated, &path)
                .help(format!("remove or rename one of the two entries{remark}")),
        );
    }
    if !matches!(view.part, ValidatedPart::CloudProfile) {
        return;
    }
    let regions = spec.field("regions");
    let without_zones: HashSet<&str> = profile
        .regions
        .iter()
        .filter(|region| region.zones.is_empty())
        .map(|region| *region.name)
        .collect();
    // Unnamed regions and zones are reported as missing names, not as duplicates.
    for repeated in duplicates::find_duplicates(profile.regions.iter().map(|region| region.name))
        .iter()
        .filter(is_named)
    {
        let path = regions.index(repeated.index);
        let help = if without_zones.contains(repeated.name.value) {
            "remove or rename one of the two entries"
        } else {
            "merge the zones of both into one entry"
        };
        reporter.report(report(view, "region", repeated, &path).help(help));
    }
    for (index, region) in profile.regions.iter().enumerate() {
        let path = regions.index(index);
        let zones = path.field("zones");
        let has_unavailable_types = |zone: &&Zone<'_>| {
            !zone.unavailable_machine_types.is_empty() || !zone.unavailable_volume_types.is_empty()
        };
        let limited: HashSet<&str> =
            region.zones.iter().filter(has_unavailable_types).map(|zone| *zone.name).collect();
        for repeated in duplicates::find_duplicates(region.zones.iter().map(|zone| zone.name))
            .iter()
            .filter(is_named)
        {
            let path = zones.index(repeated.index);
            let help = if limited.contains(repeated.name.value) {
                "merge the two entries, including their unavailable machine types and volume \
                     types"
            } else {
                "remove or rename one of the two entries"
            };
            reporter.report(report(view, "zone", repeated, &path).help(help));
        }
    }
}

fn is_named(repeated: &&DuplicateName<'_>) -> bool {
    !repeated.name.is_empty()
}

fn report(
    view: &ProfileView<'_>,
    noun: &str,
    repeated: &DuplicateName<'_>,
    path: &Path<'_>,
) -> FindingBuilder {
    let name = repeated.name;
    let message = if name.is_empty() {
        format!("two {noun}s have no name, so they count as duplicates")
    } else {
        format!("{noun} `{}` is listed twice, but names must be unique", *name)
    };
    let report = repeated.report(path.field("name"), message);
    // The entry may be a copy that was meant to get another name.
    let edit = remove_duplicate_item(view.item, &path.into(), name.span);
    report.maybe_unsafe_fix("remove the repetition", edit)
}
