use std::ops::Range;

use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::bastion as bastion_messages;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{
    BastionSelection, IndexedMachineType, Matcher, NoBastion, PairVerdict, find_bastion_version,
    select_bastion,
};

use crate::rules::cloudprofile::bastion::{
    BastionRequirements, requested_image, requested_machine_type,
};
use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, paths};

use super::answers::with_flavor_map;
use super::classes::{ProfileClasses, has_known_architectures};
use super::names;

rule! {
    name: "selection/bastion-fails",
    summary: "No image version is compatible with the bastion's machine type.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Effective(check),
    sizes: [Cpu],
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(matcher) = view.matcher else {
        return;
    };
    if !is_readable(view) || !has_known_architectures(view) {
        return;
    }
    let bastion = select_bastion(matcher, view.settings.now);
    let Some(message) = explain_failure(view, matcher, &bastion) else {
        return;
    };
    let (span, field) = locate_cause(matcher, &bastion);
    let mut report = FindingBuilder::new(span, field, format!("no bastion can start: {message}"));
    let machine =
        bastion.machine.map(|chosen| matcher.machines()[chosen.index].machine_type.name.span);
    if let Some(machine) = machine.filter(|machine| *machine != span) {
        report = report.also(machine, "the bastion's machine type");
    }
    let lists = ["machineTypes", "machineImages", "machineCapabilities"];
    let report =
        lists.into_iter().fold(report, |report, list| report.needs(view.spec().field(list)));
    reporter.report(report.help(suggest_remedy(view, matcher, &bastion)));
}

/// Whether all fields that bastion selection depends on are present and decodable.
pub(super) fn is_readable(view: &ProfileView<'_>) -> bool {
    let fields = ["bastion", "machineTypes", "machineImages", "machineCapabilities", "regions"];
    let has_architectures =
        view.vocabulary.is_empty() || view.vocabulary.get(ARCHITECTURE).is_some();
    let profile = view.profile;
    has_architectures
        && !profile.machine_types.is_empty()
        && profile.machine_images.iter().any(|image| !image.versions.is_empty())
        && !fields.iter().any(|field| view.refused.touches(&paths::SPEC.field(field)))
}

/// Explains why no bastion can start. Returns `None` on success, or if the cause is already a
/// validation error.
fn explain_failure<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    bastion: &BastionSelection<'_>,
) -> Option<String> {
    let already_reported = match bastion.fault {
        None => {
            return describe_incompatible_version(view, matcher, bastion)
                .or_else(|| describe_unbootable_version(view, matcher, bastion));
        }
        Some(NoBastion::NoImage) => false,
        // A machine type without an architecture is already a validation error.
        Some(NoBastion::NoMachineType) => {
            matcher.machines().iter().any(IndexedMachineType::is_usable)
        }
        Some(NoBastion::NoVersion) => bastion.image.is_none_or(|image| {
            let requirements = BastionRequirements::new(view);
            let image = view.profile.machine_images.get(image.index);
            let mut versions = image.into_iter().flat_map(|image| image.versions.iter());
            versions.all(|version| requirements.find_problem(version).is_some())
        }),
        Some(
            NoBastion::UnknownMachineType(_)
            | NoBastion::NoArchitecture
            | NoBastion::UnknownImage(_)
            | NoBastion::UnknownVersion(_)
            | NoBastion::UnsupportedVersion(_),
        ) => true,
    };
    if already_reported || may_be_compatible(view, matcher, bastion) {
        None
    } else {
        bastion_messages::describe_failure(matcher, bastion, view.settings.now)
    }
}

/// Whether a version might be compatible once the validation errors are fixed.
fn may_be_compatible<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    bastion: &BastionSelection<'_>,
) -> bool {
    let (Some(classes), Some(machine)) = (
        ProfileClasses::new(view),
        bastion.machine.map(|chosen| &matcher.machines()[chosen.index]),
    ) else {
        return false;
    };
    let may_match = |index: usize| {
        let version = &classes.matcher.versions()[index];
        matches!(matcher.current(index, view.settings.now), CurrentClassification::Unknown(_))
            || (0..version.flavors.len())
                .any(|flavor| classes.may_be_compatible(machine, version, flavor))
    };
    machine.architecture.is_some_and(|name| !ARCHITECTURES.contains(&name))
        || find_candidate_versions(matcher, bastion).any(may_match)
}

/// The candidate versions.
fn find_candidate_versions(
    matcher: &Matcher<'_, '_>,
    bastion: &BastionSelection<'_>,
) -> Range<usize> {
    bastion.image.map_or(0..matcher.versions().len(), |image| matcher.range_of(image.index))
}

/// Reports an explicitly set version that passes validation but is incompatible.
fn describe_incompatible_version<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    bastion: &BastionSelection<'_>,
) -> Option<String> {
    let machine = bastion.machine?;
    let version = bastion.version?;
    let criterion = bastion_messages::describe_criterion(machine.by);
    let machine = &matcher.machines()[machine.index];
    let version = &matcher.versions()[version.index];
    let compatible = matcher.verdict(machine, version) == PairVerdict::Fits
        || BastionRequirements::new(view).find_problem(version.version).is_some();
    (!compatible && !may_be_compatible(view, matcher, bastion)).then(|| {
        format!(
            "{}, set in `spec.bastion`, is incompatible with {}, {criterion}",
            names::format_versions(&[version]),
            bastion_messages::describe_machine_type(machine)
        )
    })
}

/// Reports a version that does not boot. A profile without `spec.bastion` may not use bastions at all.
fn describe_unbootable_version<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    bastion: &BastionSelection<'_>,
) -> Option<String> {
    matcher.profile().bastion.as_ref()?;
    let machine = &matcher.machines()[bastion.machine?.index];
    let version = bastion.version?.index;
    match with_flavor_map(view, matcher, |map| map.answer(machine, version)) {
        Answer::Doubtful(conflict) if !conflict.is_misnamed_image() => Some(format!(
            "{} does not boot on {}: {}",
            names::format_versions(&[&matcher.versions()[version]]),
            bastion_messages::describe_machine_type(machine),
            describe_conflict(&conflict)
        )),
        _ => None,
    }
}

/// The span and path of the field that determines the selection.
fn locate_cause(matcher: &Matcher<'_, '_>, bastion: &BastionSelection<'_>) -> (Span, FieldPath) {
    let profile = matcher.profile();
    if bastion.image.is_some()
        && let Some((name, version)) = requested_image(profile)
    {
        return if version.is_some() {
            (version.span, "spec.bastion.machineImage.version".into())
        } else {
            (name.span, "spec.bastion.machineImage.name".into())
        };
    }
    match (bastion.machine, requested_machine_type(profile)) {
        (_, Some(name)) => (name.span, "spec.bastion.machineType.name".into()),
        (Some(machine), None) => (
            profile.machine_types[machine.index].name.span,
            paths::MACHINE_TYPES.index(machine.index).into(),
        ),
        (None, None) => (profile.machine_types.span, paths::MACHINE_TYPES.into()),
    }
}

/// Finds a usable machine type that runs the version which a bastion would get on it.
fn find_working_machine_type<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
) -> Option<&'a str> {
    // Building the map decodes `providerConfig`, so do that only if there is a version to ask about.
    matcher.machine_class_ids().find_map(|class| {
        find_bastion_version(matcher, matcher.representative(class), view.settings.now)
    })?;
    with_flavor_map(view, matcher, |map| {
        let classes = matcher.classify_machine_types(0..matcher.machines().len(), |index| {
            let machine = &matcher.machines()[index];
            (machine.is_usable(), map.hardware_group(machine))
        });
        let mut machines =
            classes.iter().map(|class| class.first).filter(|machine| machine.is_usable());
        machines
            .find(|machine| {
                find_bastion_version(matcher, machine, view.settings.now)
                    .is_some_and(|version| map.answer(machine, version) == Answer::Runs)
            })
            .map(|machine| *machine.machine_type.name)
    })
}

fn suggest_remedy<'a>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    bastion: &BastionSelection<'_>,
) -> String {
    match find_working_machine_type(view, matcher) {
        Some(name) => format!(
            "set `spec.bastion.machineType.name` to a compatible machine type such as {}, or add a \
             compatible supported version",
            messages::quoted(name)
        ),
        None if bastion.machine.is_none() => {
            "set `spec.bastion.machineType.name`. Gardener uses that machine type even if it has \
             `usable: false`"
                .to_owned()
        }
        None => {
            "add a supported image version that is compatible with a usable machine type".to_owned()
        }
    }
}
