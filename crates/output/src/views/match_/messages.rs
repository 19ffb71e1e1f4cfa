//! The messages of `match` output.

use cpcap_analysis::messages::answers::OTHER_VARIANT;
use cpcap_analysis::messages::artifacts::describe_consequence;
use cpcap_analysis::messages::kubelets::{
    NO_KUBERNETES, describe_restriction, name_restricted_versions,
};
use cpcap_analysis::messages::{capitalize, format_document, join_with_and, quoted};
use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::flavor_map::versions::NoDefaultVersion;
use cpcap_gardener::matching::{
    CapabilityComparison, DefaultFault, DefaultImageVersion, FlavorSide, ImageAnswer, MachineGroup,
};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::artifacts;
use crate::views::match_::printer::{MatchStatus, machine_name, version_name, write_status_line};
use crate::{Document, StyledText, TextStyle};

/// Writes the heading for a profile.
pub(super) fn write_heading(view: &MappedResult<'_>, migration: Option<&str>, out: &mut Document) {
    let mut place = format_document(view.file, view.document);
    if !view.prefix.is_root() {
        place += &format!(", {}", view.prefix);
    }
    let heading = format!("{} ({place}) as of {}", view.name, view.answers.now);
    out.paragraph(0, StyledText::new(heading, TextStyle::BOLD));
    if let Some(demand) = view.matcher.demand() {
        let requested: Vec<String> =
            demand.values().map(|(name, value)| format!("{name} {value}")).collect();
        let requested = join_with_and(&requested);
        let text = format!("For a worker pool that requires {requested} (preview feature).");
        out.paragraph(0, text);
    }
    if view.matcher.vocabulary().is_empty() {
        out.paragraph(
            0,
            "Legacy format (no machineCapabilities): only the architecture is compared.",
        );
    }
    if let Some(advice) = migration {
        out.paragraph(0, format!("{advice}."));
    }
}

/// Names the constraints that exclude an offered Kubernetes version.
pub(super) fn write_restrictions(view: &MappedResult<'_>, expand: bool, out: &mut Document) {
    let restrictions = view.list_restrictions();
    if !restrictions.is_empty() {
        out.blank();
    }
    for restriction in &restrictions {
        let status =
            if restriction.allowed.is_empty() { MatchStatus::No } else { MatchStatus::Caveat };
        let versions = name_restricted_versions(restriction, expand);
        let text = format!("{versions}: {}.", describe_restriction(restriction, expand));
        write_status_line(out, 0, status, &text);
    }
}

/// Returns the machine type names of a group.
pub(super) fn plain_machine_names<'t>(
    view: &MappedResult<'t>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<&'t str> {
    group.machines.iter().map(|index| *view.matcher.machines()[*index].machine_type.name).collect()
}

/// Returns the machine type names of a group, with duplicates numbered.
pub(super) fn machine_names(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<String> {
    group.machines.iter().map(|index| machine_name(view.matcher, *index)).collect()
}

/// Returns the capabilities in which a flavor has no value in common with the machine type.
pub(super) fn clashing_capabilities<'t>(
    comparison: &CapabilityComparison<'t>,
    flavor: &FlavorSide<'_>,
) -> Vec<&'t str> {
    let names = comparison.capabilities.iter().zip(&flavor.clashes);
    let clashing = names.filter(|(_, clashes)| **clashes);
    clashing.map(|(name, _)| *name).collect()
}

/// Describes how a pool's image or version is defaulted. `image` is the name in the Shoot, if any.
/// Returns `None` if nothing is defaulted.
pub(super) fn describe_default(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
) -> Option<(MatchStatus, String)> {
    let pool = match (image, view.version.filter(|version| !version.is_empty())) {
        (Some(image), None) => format!("A pool with image `{image}` and no version"),
        (Some(image), Some(version)) => {
            format!("A pool with image `{image}` and version {version}")
        }
        (None, None) => "A pool without an image".to_owned(),
        (None, Some(version)) => format!("A pool with version {version} and no image name"),
    };
    let (version, only_deprecated) = match default {
        Ok(DefaultImageVersion::Kept) => return None,
        Ok(DefaultImageVersion::Chosen { version, only_deprecated }) => (version, *only_deprecated),
        Err(problem) => {
            let reason = describe_rejection(view, problem, image.is_some());
            return Some((MatchStatus::No, format!("{pool} is rejected: {reason}.")));
        }
    };
    let machine = group.machines[0];
    let index = view.matcher.position_of(version);
    let state = version.version.expirable.classification_at(view.answers.now);
    let (status, caveat) = match view.answer(machine, index) {
        _ if state == Classification::Expired || state == Classification::Unavailable => {
            (MatchStatus::No, format!(", which is {state}, so the API server rejects it"))
        }
        _ if view.lacks_kubernetes(index) => {
            (MatchStatus::No, format!(", which is {NO_KUBERNETES}"))
        }
        Answer::Ambiguous(tie) => {
            let consequence = describe_consequence(tie.webhook);
            (MatchStatus::Caveat, format!(", whose flavors are ambiguous, so {consequence}"))
        }
        _ if !view.can_start(machine, index) => describe_start_failure(view, machine, index),
        Answer::NoImage(_) => (MatchStatus::No, ", which has no provider image".to_owned()),
        Answer::Incompatible(_) => (MatchStatus::No, ", which is incompatible".to_owned()),
        Answer::Doubtful(_) => (MatchStatus::Caveat, ", which does not boot".to_owned()),
        Answer::Runs if only_deprecated => {
            (MatchStatus::Caveat, format!(", which is {state}: no supported version is compatible"))
        }
        Answer::Runs => match view.find_restriction(index) {
            Some(restriction) => (
                MatchStatus::Caveat,
                format!(", which needs Kubernetes {}", quoted(restriction.constraint)),
            ),
            None => (MatchStatus::Yes, String::new()),
        },
    };
    let image = *version.image.name;
    let version = *version.version.version();
    Some((status, format!("{pool} gets {image} {version}{caveat}.")))
}

/// Returns the clause that explains why a version cannot start in any requested region.
fn describe_start_failure(
    view: &MappedResult<'_>,
    machine: usize,
    version: usize,
) -> (MatchStatus, String) {
    let regions = view.regions.join(", ");
    let no_image = |effect| format!(", which has no provider image in {regions}: {effect}");
    if view.regions.is_empty() {
        let clause = ", but the profile has none of the requested regions";
        (MatchStatus::No, clause.to_owned())
    } else if view.regions_without_type(machine).len() == view.regions.len() {
        let effect = "the API server rejects the Shoot in every zone";
        let clause = format!(", but the machine type is not available in {regions}: {effect}");
        (MatchStatus::No, clause)
    } else if artifacts::is_rejected_by_webhook(view, machine, version) {
        (MatchStatus::No, no_image("the provider webhook rejects the Shoot"))
    } else {
        (MatchStatus::Caveat, no_image("machine creation fails"))
    }
}

fn describe_rejection(view: &MappedResult<'_>, problem: &DefaultFault, has_image: bool) -> String {
    let (image, previews) = match problem {
        DefaultFault::NoImages => return "the profile has no images".to_owned(),
        DefaultFault::NoSuchImage => return "the image is not in the profile".to_owned(),
        DefaultFault::NoImageFits => return "no image has a compatible version".to_owned(),
        DefaultFault::NotAVersion => return "this is not a version or a version prefix".to_owned(),
        DefaultFault::NoCandidate { image, preview } => (image.as_str(), *preview),
    };
    let prefix = view.version.unwrap_or_default();
    let scope = if prefix.is_empty() { "" } else { " with this prefix" };
    let (subject, of_image, others) = if has_image {
        ("the image", String::new(), "")
    } else {
        (image, format!(" of {image}"), ", and the API server does not try other images")
    };
    match NoDefaultVersion::new(view.matcher, image, prefix, previews) {
        NoDefaultVersion::Absent => format!("{subject} has no version{scope}{others}"),
        NoDefaultVersion::Incompatible if prefix.is_empty() => {
            format!("{subject} has no compatible version{others}")
        }
        NoDefaultVersion::Incompatible => {
            format!("no version{of_image}{scope} is compatible{others}")
        }
        NoDefaultVersion::OnlyPreviews => format!(
            "only preview versions{of_image}{scope} are compatible, and they must be specified \
             explicitly"
        ),
    }
}

/// Names the version to use instead of one that does not run, if there is one.
pub(super) fn describe_nearest(
    view: &MappedResult<'_>,
    machine: usize,
    version: usize,
) -> Option<String> {
    let entry = &view.matcher.versions()[version];
    let sentence =
        describe_replacement(view, machine, entry.image_index, *entry.version.version())?;
    Some(format!("{}.", capitalize(&sentence)))
}

/// Like [`describe_nearest`], for a version that the image does not have.
pub fn describe_replacement(
    view: &MappedResult<'_>,
    machine: usize,
    image: usize,
    requested: &str,
) -> Option<String> {
    let nearest = view.find_replacement(machine, image, requested)?;
    let name = version_name(view.matcher, nearest.version);
    let state = view.matcher.current(nearest.version, view.answers.now);
    let remark =
        if nearest.is_other_variant { format!(", {OTHER_VARIANT}") } else { String::new() };
    Some(format!("the nearest version that runs is {name} ({state}){remark}"))
}

/// Like [`describe_nearest`], if none of the requested versions of an image runs.
pub(super) fn describe_alternative(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> Option<String> {
    let machine = group.machines[0];
    if !group.usable || image.fitting.iter().any(|version| view.runs(machine, *version)) {
        return None;
    }
    describe_nearest(view, machine, image.groups.first()?.versions[0])
}
