use crate::analysis::messages::answers::{describe_answer, describe_limit};
use crate::analysis::messages::machine_types::MachineTypeList;
use crate::analysis::messages::{group_by_key, pluralize};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::indexed_profile::IndexedProfile;
use crate::base::message::Message;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::base::source::Span;
use crate::gardener::flavor_map::new_conflicts::list_new_conflicts;
use crate::gardener::flavor_map::{Answer, list_regions};
use crate::gardener::matching::IndexedImageVersion;
use crate::linter::rules::FindingBuilder;

rule! {
    name: "change/unbootable-pair",
    summary: "A change gives a machine type an image that it cannot boot.",
    since: "1.3.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Change,
    check: Apply,
}

/// `written` is the manifest of `new`. What it inherits is reported for its parent.
pub(crate) fn check<'a>(
    old: Option<&'a EffectiveProfile<'a>>,
    new: &'a EffectiveProfile<'a>,
    written: &CloudProfile<'_>,
    now: Time,
) -> Vec<FindingBuilder> {
    let new = IndexedProfile::new(new);
    let old = old.map(IndexedProfile::new);
    let regions = list_regions(&new.matcher);
    let map = new.build_map(regions.clone());
    let old = old.as_ref().map(|old| old.build_map(regions));
    let conflicts = list_new_conflicts(old.as_ref(), &map, now);
    let matcher = map.matcher;
    let keyed = conflicts.into_iter().map(|found| {
        let name = *matcher.machines()[found.machine].machine_type.name;
        ((found.version, found.is_new_machine_type, found.conflict), name)
    });
    let mut reports = Vec::new();
    for ((version, is_new_machine_type, conflict), mut names) in group_by_key(keyed) {
        let version = &matcher.versions()[version];
        if is_new_machine_type {
            names.retain(|name| locate_machine_type(written, name).is_some());
        }
        let place = match names.first() {
            Some(name) if is_new_machine_type => locate_machine_type(written, name),
            Some(_) => locate_version(written, version),
            None => None,
        };
        let Some((span, path)) = place else { continue };
        let image = format!("{} {}", *version.image.name, *version.version.version());
        let summary = match names[..] {
            [only] => {
                format!("{image} does not boot on {only}, which {}", describe_limit(&conflict))
            }
            _ => format!("{image} does not boot on {}", pluralize(names.len(), "machine type")),
        };
        let message = Message::new(format!(
            "on {}, {}{image} {}",
            MachineTypeList::new(matcher.profile(), names).describe(),
            if is_new_machine_type { "the default version " } else { "" },
            describe_answer(&Answer::Doubtful(conflict))
        ));
        reports.push(
            FindingBuilder::new(span, path, message.summarize(summary)).value(image).help(
                "check the provider image; `cpcap migrate` labels its flavor, so that Gardener rejects such pools",
            ),
        );
    }
    reports
}

fn locate_machine_type(written: &CloudProfile<'_>, name: &str) -> Option<(Span, FieldPath)> {
    let index = written.machine_types.iter().position(|entry| *entry.name == name)?;
    Some((
        written.machine_types[index].name.span,
        FieldPath::from("spec.machineTypes").index(index),
    ))
}

fn locate_version(
    written: &CloudProfile<'_>,
    version: &IndexedImageVersion<'_, '_>,
) -> Option<(Span, FieldPath)> {
    let images = &written.machine_images;
    let image = images.iter().position(|entry| *entry.name == *version.image.name)?;
    let versions = &images[image].versions;
    let index = versions.iter().position(|entry| *entry.version() == *version.version.version())?;
    let path = FieldPath::from("spec.machineImages").index(image).field("versions").index(index);
    Some((versions[index].version().span, path))
}
