use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::answers::{describe_answer, describe_limit};
use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_analysis::messages::{pluralize, quoted_list, quoted_short_list};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_gardener::flavor_map::losses::{Loss, LossKind};
use cpcap_gardener::flavor_map::{Answer, list_regions};

use crate::rules::FindingBuilder;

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

/// A loss in which Gardener admits a version that does not boot.
pub struct UnbootablePair<'p> {
    pub loss: &'p Loss,
    pub machine_types: MachineTypeList,
    /// The unchanged NamespacedCloudProfiles that have the loss, if their parent does not.
    pub projects: &'p [String],
}

/// Checks the default versions of the machine types that an added profile defines.
pub fn check_new_profile<'a>(
    profile: &'a EffectiveProfile<'a>,
    written: &CloudProfile<'_>,
    now: Time,
) -> Vec<FindingBuilder> {
    let indexed = IndexedProfile::new(profile);
    let map = indexed.build_map(list_regions(&indexed.matcher));
    let machines = indexed.matcher.machines().iter();
    let own = machines.filter(|machine| machine.is_usable() && !machine.is_inherited());
    let losses = own.flat_map(|machine| {
        let losses = map.list_unbootable_defaults(machine, now).into_iter();
        losses.map(|loss| (loss, *machine.machine_type.name))
    });
    // `lint` reports a machine type that claims too much.
    let losses = losses
        .filter(|(loss, _)| loss.failure.as_ref().is_some_and(|failure| !failure.is_declared));
    let reports = group_by_key(losses).into_iter().filter_map(|(loss, names)| {
        let machine_types = MachineTypeList::new(&profile.profile, names);
        report(profile.item, written, &UnbootablePair { loss: &loss, machine_types, projects: &[] })
    });
    reports.collect()
}

/// `written` is the manifest of `item`.
pub fn report(
    item: &DecodedObject<'_>,
    written: &CloudProfile<'_>,
    pair: &UnbootablePair<'_>,
) -> Option<FindingBuilder> {
    let UnbootablePair { loss, machine_types, projects } = pair;
    let found = loss.failure.as_ref()?;
    let names: Vec<&str> = machine_types.names.iter().map(String::as_str).collect();
    let place = match loss.kind {
        LossKind::Default { is_new_machine_type: true } => locate_machine_type(written, &names),
        _ => locate_version(written, &loss.image, &found.version)
            .or_else(|| locate_machine_type(written, &names)),
    };
    let (span, path) = place.unwrap_or_else(|| (item.name_at().span, "spec.machineImages".into()));
    let subject = match projects {
        [] => machine_types.describe(),
        _ => format!(
            "{} in {}",
            quoted_list(names.iter().copied()),
            quoted_short_list(projects.iter().map(String::as_str), NAMED_PROJECTS)
        ),
    };
    let image = format!("{} {}", loss.image, found.version);
    let affected = match names[..] {
        [only] => format!("{only}, which {}", describe_limit(&found.conflict)),
        _ => pluralize(names.len(), "machine type"),
    };
    let is_last = matches!(loss.kind, LossKind::LastImage(_) | LossKind::LastVersion(_));
    let (summary, lead) = match loss.kind {
        LossKind::Default { is_new_machine_type: true } => {
            (format!("{image} does not boot on {affected}"), "the default version ")
        }
        _ if !is_last => (format!("{image} does not boot on {affected}"), ""),
        _ => (
            format!("no remaining version of {} boots on {affected}", loss.image),
            "the last version that booted is gone, and ",
        ),
    };
    let help = if found.is_declared {
        "state the capability on the machine type; `cpcap migrate` does that for a project"
    } else if is_last {
        "keep a version that boots, or retire the machine type"
    } else {
        "check the provider image; `cpcap migrate` labels its flavor, so that Gardener rejects such pools"
    };
    let answer = describe_answer(&Answer::Doubtful(found.conflict.clone()));
    let message = Message::new(format!("on {subject}, {lead}{image} {answer}"));
    Some(FindingBuilder::new(span, path, message.summarize(summary)).value(image).help(help))
}

pub fn locate_machine_type(
    written: &CloudProfile<'_>,
    names: &[&str],
) -> Option<(Span, FieldPath)> {
    let index = written.machine_types.iter().position(|entry| names.contains(&*entry.name))?;
    Some((
        written.machine_types[index].name.span,
        FieldPath::from("spec.machineTypes").index(index),
    ))
}

fn locate_version(
    written: &CloudProfile<'_>,
    image: &str,
    version: &str,
) -> Option<(Span, FieldPath)> {
    let images = &written.machine_images;
    let image = images.iter().position(|entry| *entry.name == image)?;
    let versions = &images[image].versions;
    let index = versions.iter().position(|entry| *entry.version() == version)?;
    let path = FieldPath::from("spec.machineImages").index(image).field("versions").index(index);
    Some((versions[index].version().span, path))
}
