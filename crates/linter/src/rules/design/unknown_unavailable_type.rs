use std::cell::LazyCell;
use std::collections::{BTreeSet, HashSet};

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, paths};

rule! {
    name: "design/unknown-unavailable-type",
    summary: "A zone marks an unknown machine type or volume type as unavailable.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let profile = view.written;
    let machines = BTreeSet::from_iter(profile.machine_types.iter().map(|entry| *entry.name));
    let volumes = BTreeSet::from_iter(profile.volume_types.iter().map(|entry| *entry.name));
    // Report each name once, since it usually appears in several zones.
    let mut reported = HashSet::new();
    for (index, region) in profile.regions.iter().enumerate() {
        let path = paths::REGIONS.index(index);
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
                ("volume type", "unavailableVolumeTypes", &zone.unavailable_volume_types, &volumes),
            ];
            for (noun, field, list, known) in lists {
                let path = path.field(field);
                let listed =
                    LazyCell::new(|| BTreeSet::from_iter(list.iter().map(|name| name.value)));
                for (index, name) in list
                    .iter()
                    .enumerate()
                    .filter(|(_, name)| !name.is_empty() && !known.contains(name.value))
                {
                    if reported.insert((noun, name.value)) {
                        let intended = messages::closest_unused_match(
                            name.value,
                            known.iter().copied(),
                            |near| listed.contains(near),
                        );
                        let report = report(noun, *name, &path.index(index), *zone.name, intended);
                        let text = view.item.text;
                        reporter.report(edit::propose_reference(report, text, *name, intended));
                    }
                }
            }
        }
    }
}

fn report(
    noun: &str,
    name: Spanned<&str>,
    path: &Path<'_>,
    zone: &str,
    intended: Option<&str>,
) -> FindingBuilder {
    let message = Message::new(format!(
        "zone {} marks {noun} {} as unavailable, but the profile does not list that type",
        messages::quoted(zone),
        messages::quoted(name.value)
    ))
    .explain("If this is a typo, the real type is still offered in this zone");
    FindingBuilder::new(name.span, path, message).value(name.value).help(format!(
        "{}use a {noun} listed in the profile, or remove the entry",
        messages::did_you_mean(intended)
    ))
}
