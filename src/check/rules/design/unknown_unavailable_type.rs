use std::collections::BTreeSet;

use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule!(
    "design/unknown-unavailable-type",
    Design,
    Warning,
    CloudProfile(check),
    "A zone marks an unknown machine type or volume type as unavailable."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let machines: BTreeSet<&str> = view
        .written
        .machine_types
        .iter()
        .map(|machine_type| *machine_type.name)
        .collect();
    let volumes: BTreeSet<&str> = view
        .written
        .volume_types
        .iter()
        .map(|volume_type| *volume_type.name)
        .collect();
    // Report each name once, since it usually appears in several zones.
    let mut reported = BTreeSet::new();
    let spec = Path::new("spec");
    let regions = spec.field("regions");
    for (index, region) in view.written.regions.iter().enumerate() {
        let path = regions.index(index);
        let zones = path.field("zones");
        for (index, zone) in region.zones.iter().enumerate() {
            let path = zones.index(index);
            let lists = [
                (
                    "machine type",
                    "unavailableMachineTypes",
                    &zone.unavailable_machine_types,
                    &machines,
                ),
                (
                    "volume type",
                    "unavailableVolumeTypes",
                    &zone.unavailable_volume_types,
                    &volumes,
                ),
            ];
            for (what, field, list, known) in lists {
                let path = path.field(field);
                for (index, name) in list
                    .iter()
                    .enumerate()
                    .filter(|(_, name)| !name.is_empty() && !known.contains(name.value))
                {
                    if reported.insert((what, name.value)) {
                        let fresh = || {
                            known
                                .iter()
                                .copied()
                                .filter(|known| list.iter().all(|name| name.value != *known))
                        };
                        let path = path.index(index);
                        let report = report(what, *name, &path, *zone.name, fresh());
                        let intended = messages::unique_closest_match(name.value, fresh());
                        let text = view.item.text;
                        reporter.report(edit::write_instead(report, text, *name, intended));
                    }
                }
            }
        }
    }
}

fn report<'a>(
    what: &str,
    name: Spanned<&str>,
    path: &Path<'_>,
    zone: &str,
    known: impl Iterator<Item = &'a str>,
) -> FindingBuilder {
    let message = format!(
        "zone {} marks {what} {} as unavailable, but the profile does not list that type. If \
         this is a typo, the real type is still offered in this zone",
        messages::quoted(zone),
        messages::quoted(name.value)
    );
    let near = messages::closest_match(name.value, known);
    FindingBuilder::new(
        name.span,
        path,
        message.replace(
            "get no machines",
            if what == "volume type" {
                "get no volumes"
            } else {
                "get no machines"
            },
        ),
    )
    .value(name.value)
    .help(format!(
        "{}use a {what} listed in the profile, or remove the entry",
        messages::did_you_mean(near)
    ))
}
