use cpcap_base::model::cloudprofile::Zone;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, messages, paths, walk};

rule! {
    name: "design/type-available-nowhere",
    summary: "A machine type or volume type is unavailable in every zone.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Remark,
    check: Effective(check),
}

type Unavailable<'z, 't> = &'z [Spanned<&'t str>];

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let profile = view.profile;
    // A region without zones cannot mark types as unavailable.
    if profile.regions.is_empty() || profile.regions.iter().any(|region| region.zones.is_empty()) {
        return;
    }
    let zones: Vec<&Zone<'_>> =
        profile.regions.iter().flat_map(|region| region.zones.iter()).collect();
    let remedy = match view.part {
        ValidatedPart::Merged => "ask the parent's owner to make it available in a zone",
        _ => "make it available in a zone",
    };
    if zones.iter().all(|zone| !zone.unavailable_machine_types.is_empty()) {
        walk::machine_types(profile, |path, entry| {
            if *entry.usable != Some(false) {
                let lists = zones.iter().map(|zone| &zone.unavailable_machine_types[..]);
                report_if_unavailable("machine type", remedy, entry.name, path, lists, reporter);
            }
        });
    }
    for (index, entry) in profile.volume_types.iter().enumerate() {
        if *entry.usable != Some(false) {
            let lists = zones.iter().map(|zone| &zone.unavailable_volume_types[..]);
            let path = paths::VOLUME_TYPES.index(index);
            report_if_unavailable("volume type", remedy, entry.name, &path, lists, reporter);
        }
    }
}

fn report_if_unavailable<'z, 't: 'z>(
    noun: &str,
    remedy: &str,
    name: Spanned<&str>,
    path: &Path<'_>,
    zones: impl Iterator<Item = Unavailable<'z, 't>>,
    reporter: &mut Reporter<'_>,
) {
    let entries: Option<Vec<_>> = zones
        .map(|unavailable| unavailable.iter().find(|entry| entry.value == name.value))
        .collect();
    let Some([first, ..]) = entries.as_deref() else {
        return;
    };
    let message = format!(
        "{noun} {} is marked as unavailable in every zone of every region",
        messages::quoted(name.value)
    );
    reporter.report(
        FindingBuilder::new(name.span, path.field("name"), message)
            .value(name.value)
            .also(first.span, "one of the zones that mark the type as unavailable")
            .help(format!("remove the {noun}, set `usable: false`, or {remedy}")),
    );
}
