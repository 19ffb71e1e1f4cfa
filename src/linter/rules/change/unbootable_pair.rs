use std::collections::{BTreeSet, HashSet};

use crate::analysis::messages::answers::{describe_answer, describe_limit};
use crate::analysis::messages::machine_types::MachineTypeList;
use crate::analysis::messages::{group_by_key, pluralize, quoted_list, quoted_short_list};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::indexed_profile::IndexedProfile;
use crate::base::message::Message;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::base::source::Span;
use crate::gardener::flavor_map::new_conflicts::{
    ConflictCause, NewConflict, ProjectConflict, list_new_conflicts,
};
use crate::gardener::flavor_map::{Answer, list_regions};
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

/// A message names about this many NamespacedCloudProfiles.
const NAMED_PROJECTS: usize = 3;

/// `written` is the manifest of `new`. `projects` are the conflicts of its unchanged children.
pub(crate) fn check<'a>(
    old: Option<&'a EffectiveProfile<'a>>,
    new: &'a EffectiveProfile<'a>,
    written: &CloudProfile<'_>,
    projects: &[ProjectConflict],
    now: Time,
) -> Vec<FindingBuilder> {
    let parents = old.and_then(|old| old.parent).zip(new.parent);
    let has_same_parent =
        parents.is_some_and(|(old, new)| old.is_same_object(new) || old.is_equivalent(new));
    let images = (new.item.name_at().span, FieldPath::from("spec.machineImages"));
    let new = IndexedProfile::new(new);
    let old = old.map(IndexedProfile::new);
    let regions = list_regions(&new.matcher);
    let map = new.build_map(regions.clone());
    let old = old.as_ref().map(|old| old.build_map(regions));
    let conflicts = list_new_conflicts(old.as_ref(), &map, &|_| true, now);
    let in_projects = check_projects(written, &images, projects, &conflicts);
    let mut reports = Vec::new();
    // `lint` reports a machine type of an edited profile that claims too much.
    let conflicts = conflicts.into_iter().filter(|(found, _)| !found.is_declared);
    for (found, mut names) in group_by_key(conflicts) {
        let mut place = locate_version(written, &found);
        if has_same_parent {
            place = place.or_else(|| Some(images.clone()));
        }
        // An edited parent reports its machine types itself.
        if place.is_none() || found.cause == ConflictCause::NewMachineType {
            names.retain(|name| locate_machine_type(written, name).is_some());
            place = names.first().and_then(|name| locate_machine_type(written, name));
        }
        let subject = MachineTypeList::new(map.matcher.profile(), names.clone()).describe();
        reports.extend(place.map(|place| build_report(place, &found, &names, &subject)));
    }
    reports.extend(in_projects);
    reports
}

/// Reports the conflicts of `projects` that are not among those of their `parent`. `images` is the
/// location for a version that the parent does not have.
fn check_projects(
    parent: &CloudProfile<'_>,
    images: &(Span, FieldPath),
    projects: &[ProjectConflict],
    in_parent: &[(NewConflict, &str)],
) -> Vec<FindingBuilder> {
    let known: HashSet<_> =
        in_parent.iter().map(|(found, name)| (&*found.image, &*found.version, *name)).collect();
    let pairs = projects.iter().flat_map(|own| {
        own.machine_types
            .iter()
            .map(move |name| (&own.found, (name.as_str(), own.profile.as_str())))
    });
    let groups =
        group_by_key(pairs.filter(|(found, (name, _))| {
            !known.contains(&(&*found.image, &*found.version, *name))
        }));
    let report = |(found, group): (&NewConflict, Vec<(&str, &str)>)| {
        let (names, profiles): (BTreeSet<&str>, BTreeSet<&str>) = group.into_iter().unzip();
        let names = Vec::from_iter(names);
        let subject = format!(
            "{} in {}",
            quoted_list(names.iter().copied()),
            quoted_short_list(profiles, NAMED_PROJECTS)
        );
        let place = locate_version(parent, found).unwrap_or_else(|| images.clone());
        build_report(place, found, &names, &subject)
    };
    groups.into_iter().map(report).collect()
}

/// `subject` describes the machine types with these `names`.
fn build_report(
    (span, path): (Span, FieldPath),
    found: &NewConflict,
    names: &[&str],
    subject: &str,
) -> FindingBuilder {
    let image = format!("{} {}", found.image, found.version);
    let affected = match names {
        [only] => format!("{only}, which {}", describe_limit(&found.conflict)),
        _ => pluralize(names.len(), "machine type"),
    };
    let (summary, lead) = match found.cause {
        ConflictCause::NewMachineType => {
            (format!("{image} does not boot on {affected}"), "the default version ")
        }
        ConflictCause::ChangedImage => (format!("{image} does not boot on {affected}"), ""),
        ConflictCause::NoVersionLeft => (
            format!("no remaining version of {} boots on {affected}", found.image),
            "the last version that booted is gone, and ",
        ),
    };
    let help = if found.is_declared {
        "state the capability on the machine type; `cpcap migrate` does that for a project"
    } else if found.cause == ConflictCause::NoVersionLeft {
        "keep a version that boots, or retire the machine type"
    } else {
        "check the provider image; `cpcap migrate` labels its flavor, so that Gardener rejects such pools"
    };
    let answer = describe_answer(&Answer::Doubtful(found.conflict.clone()));
    let message = Message::new(format!("on {subject}, {lead}{image} {answer}"));
    FindingBuilder::new(span, path, message.summarize(summary)).value(image).help(help)
}

pub(crate) fn locate_machine_type(
    written: &CloudProfile<'_>,
    name: &str,
) -> Option<(Span, FieldPath)> {
    let index = written.machine_types.iter().position(|entry| *entry.name == name)?;
    Some((
        written.machine_types[index].name.span,
        FieldPath::from("spec.machineTypes").index(index),
    ))
}

fn locate_version(written: &CloudProfile<'_>, found: &NewConflict) -> Option<(Span, FieldPath)> {
    let images = &written.machine_images;
    let image = images.iter().position(|entry| *entry.name == found.image)?;
    let versions = &images[image].versions;
    let index = versions.iter().position(|entry| *entry.version() == found.version)?;
    let path = FieldPath::from("spec.machineImages").index(image).field("versions").index(index);
    Some((versions[index].version().span, path))
}
