//! The messages of `match` output.

use crate::analysis::messages::artifacts::{describe_ambiguity, format_flavor_indices};
use crate::analysis::messages::{format_document, join_with_and};
use crate::base::model::lifecycle::Classification;
use crate::gardener::capability::{EliminationStep, FlavorSelection, SelectionOutcome};
use crate::gardener::matching::{
    CapabilityComparison, DefaultFault, DefaultImageVersion, FlavorSide, MachineGroup, TieBreak,
    ValuesOrigin,
};
use crate::output::views::match_::printer::{MatchStatus, machine_name, write_status_line};
use crate::output::views::match_::versions::default_index;
use crate::output::views::match_::{MappedView, artifacts, regions};
use crate::output::{Document, StyledText, TextStyle};

/// Writes the heading for a profile.
pub(super) fn write_heading(view: &MappedView<'_>, out: &mut Document) {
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
}

/// Returns the machine type names of a group.
pub(super) fn plain_machine_names<'t>(
    view: &MappedView<'t>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<&'t str> {
    group.machines.iter().map(|index| *view.matcher.machines()[*index].machine_type.name).collect()
}

/// Returns the machine type names of a group, with duplicates numbered.
pub(super) fn machine_names(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<String> {
    group.machines.iter().map(|index| machine_name(view.matcher, *index)).collect()
}

/// Formats values as a YAML flow sequence.
pub(super) fn format_values(values: &[&str]) -> String {
    format!("[{}]", values.join(", "))
}

fn capitalize_first(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}

/// Explains in one clause why no flavor is compatible.
pub(super) fn describe_incompatibility(
    comparison: &CapabilityComparison<'_>,
    legacy: bool,
) -> String {
    if comparison.flavors.is_empty() && comparison.worker.is_some() {
        return "the version has no flavors, so it has only the default worker capabilities"
            .to_owned();
    }
    let everywhere = |index: &usize| comparison.flavors.iter().all(|flavor| flavor.clashes[*index]);
    let common: Vec<String> = (0..comparison.capabilities.len())
        .filter(everywhere)
        .map(|index| {
            let name = comparison.capabilities[index];
            let machine = &comparison.machine[index].values;
            let requested = comparison.worker.as_ref().and_then(|requested| requested[index]);
            if let Some(requested) = requested {
                if machine.contains(&requested) {
                    format!("no flavor has {name} {requested}, which the worker pool requires")
                } else {
                    format!(
                        "the machine type has no {name} {requested}, which the worker pool requires"
                    )
                }
            } else if machine.is_empty() && legacy {
                "the machine type has no architecture".to_owned()
            } else if machine.is_empty() {
                format!("the machine type's {name} is an empty list, which matches nothing")
            } else if legacy {
                let version = comparison
                    .flavors
                    .first()
                    .map_or(&[][..], |flavor| &flavor.values[index].values);
                format!("{name} {} is not in {}", machine.join(", "), format_values(version))
            } else {
                format!("no flavor has {name} {}", format_values(machine))
            }
        })
        .collect();
    if !common.is_empty() {
        return join_with_and(&common);
    }
    let describe = |(index, flavor)| {
        let names = join_with_and(&clashing_capabilities(comparison, flavor));
        format!("flavor {index} differs in {names}")
    };
    let flavors = comparison.flavors.iter().enumerate();
    let differences: Vec<_> = flavors.map(describe).collect();
    format!("no flavor matches: {}", join_with_and(&differences))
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

/// Explains flavor selection step by step, and warns if the operator guide predicts a different
/// result.
pub(super) fn write_selection(
    view: &MappedView<'_>,
    machine: usize,
    version: usize,
    comparison: &CapabilityComparison<'_>,
    has_fallback: bool,
    out: &mut Document,
) {
    let selection = &comparison.selection;
    match &selection.compatible[..] {
        [] => {}
        [index] => {
            out.paragraph(2, format!("Gardener selects flavor {index}, the only compatible one."));
        }
        _ if selection.steps.is_empty() => write_outcome(&selection.selected, has_fallback, out),
        several => {
            let text = format!(
                "{} are compatible; their values are compared in the order of \
                 machineCapabilities:",
                capitalize_first(&format_flavor_indices(several))
            );
            out.paragraph(2, text);
            for (number, step) in selection.steps.iter().enumerate() {
                let text = self::describe_step(view, machine, version, step);
                out.paragraph(4, format!("{}. {text}", number + 1));
            }
            write_outcome(&selection.selected, has_fallback, out);
        }
    }
    if let Some(documented) = &comparison.documented {
        write_guide_difference(selection, documented, out);
    }
}

fn write_outcome(selected: &SelectionOutcome, has_fallback: bool, out: &mut Document) {
    match selected {
        SelectionOutcome::Nothing => {}
        SelectionOutcome::One(index) if has_fallback => out.paragraph(
            2,
            format!(
                "Gardener prefers flavor {index}, but uses another where it has no provider image."
            ),
        ),
        SelectionOutcome::One(index) => {
            out.paragraph(2, format!("Gardener selects flavor {index}."));
        }
        SelectionOutcome::Ambiguous(ties) => {
            let text = capitalize_first(&describe_ambiguity(ties)) + ".";
            write_status_line(out, 2, MatchStatus::Caveat, &text);
        }
    }
}

fn describe_step(
    view: &MappedView<'_>,
    machine: usize,
    version: usize,
    step: &EliminationStep<'_>,
) -> String {
    let matcher = view.matcher;
    let capability = step.bit.capability;
    let value = step.bit.value;
    let lists = if step.kept.len() == 1 { "lists" } else { "list" };
    let not = match step.dropped.len() {
        1 => "does not and is eliminated",
        _ => "do not and are eliminated",
    };
    let also = match matcher.tie_break(version, step) {
        TieBreak::Preferred => "",
        TieBreak::Breadth => "also ",
    };
    let mut text = format!(
        "{capability}: {} {also}{lists} {value}, {} {not}",
        format_flavor_indices(&step.kept),
        format_flavor_indices(&step.dropped)
    );
    let column = matcher.layout().bits().find(|(_, bit)| *bit == step.bit);
    if column.is_some_and(|(index, _)| !matcher.machines()[machine].row.has(index)) {
        text +=
            &format!(" (only flavors are compared here: the machine type itself has no {value})");
    }
    text
}

fn write_guide_difference(
    actual: &FlavorSelection<'_>,
    documented: &FlavorSelection<'_>,
    out: &mut Document,
) {
    let name = |selected: &SelectionOutcome| match selected {
        SelectionOutcome::Nothing => "nothing".to_owned(),
        SelectionOutcome::One(index) => format!("flavor {index}"),
        SelectionOutcome::Ambiguous(ties) => format!("none of {}", format_flavor_indices(ties)),
    };
    let reason = documented.steps.last().map_or_else(String::new, |step| {
        let lists = if step.kept.len() == 1 { "lists" } else { "list" };
        format!(
            " ({}: {} {lists} {})",
            step.bit.capability,
            format_flavor_indices(&step.kept),
            step.bit.value
        )
    });
    let text = format!(
        "According to the operator guide, {} would be selected{reason}, because it compares only \
         each flavor's most preferred value per capability. Gardener actually compares all \
         values and selects {}.",
        name(&documented.selected),
        name(&actual.selected)
    );
    write_status_line(out, 2, MatchStatus::Caveat, &text);
}

/// Describes how a pool's image or version is defaulted. `image` is the name in the Shoot, if any.
/// Returns `None` if nothing is defaulted.
pub(super) fn describe_default(
    view: &MappedView<'_>,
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
        (None, Some(version)) => format!("A pool with version {version} and no image"),
    };
    let (version, only_deprecated) = match default {
        Ok(DefaultImageVersion::Kept) => return None,
        Ok(DefaultImageVersion::Chosen { version, only_deprecated, .. }) => {
            (version, *only_deprecated)
        }
        Err(problem) => {
            let reason = describe_rejection(problem, image.is_some());
            return Some((MatchStatus::No, format!("{pool} is rejected: {reason}.")));
        }
    };
    let matcher = view.matcher;
    let machine = group.machines[0];
    let state = version.version.expirable.classification_at(view.answers.now);
    let (status, caveat) =
        if state == Classification::Expired || state == Classification::Unavailable {
            let caveat = format!(", which is {state}, so the API server rejects it");
            (MatchStatus::No, caveat)
        } else if let SelectionOutcome::Ambiguous(_) =
            matcher.answer(&matcher.machines()[machine], version).selected
        {
            let caveat = ", whose flavors are ambiguous, so machine creation fails";
            (MatchStatus::Caveat, caveat.to_owned())
        } else if let Some(index) = default_index(matcher, default)
            && !view.can_start(machine, index)
        {
            describe_start_failure(view, machine, index)
        } else if default_index(matcher, default)
            .is_some_and(|index| artifacts::is_missing(view, machine, index))
        {
            (MatchStatus::No, ", which has no provider image".to_owned())
        } else if only_deprecated {
            let caveat = format!(", which is {state}: no supported version is compatible");
            (MatchStatus::Caveat, caveat)
        } else {
            (MatchStatus::Yes, String::new())
        };
    let image = *version.image.name;
    let version = *version.version.version();
    Some((status, format!("{pool} gets {image} {version}{caveat}.")))
}

/// Returns the clause that explains why a version cannot start in any requested region.
fn describe_start_failure(
    view: &MappedView<'_>,
    machine: usize,
    version: usize,
) -> (MatchStatus, String) {
    let regions = view.regions.join(", ");
    let no_image = |effect| format!(", which has no provider image in {regions}: {effect}");
    if view.regions.is_empty() {
        let clause = ", but the profile has none of the requested regions";
        (MatchStatus::No, clause.to_owned())
    } else if regions::regions_without_type(view, machine).len() == view.regions.len() {
        let effect = "the API server rejects the Shoot in every zone";
        let clause = format!(", but the machine type is not available in {regions}: {effect}");
        (MatchStatus::No, clause)
    } else if artifacts::is_rejected_by_webhook(view, machine, version) {
        (MatchStatus::No, no_image("the provider webhook rejects the Shoot"))
    } else {
        (MatchStatus::Caveat, no_image("machine creation fails"))
    }
}

fn describe_rejection(problem: &DefaultFault, has_image: bool) -> String {
    match problem {
        DefaultFault::NoImages => "the profile has no images".to_owned(),
        DefaultFault::NoSuchImage => "the image is not in the profile".to_owned(),
        DefaultFault::NoImageFits => "no image has a compatible version".to_owned(),
        DefaultFault::NotAVersion => "this is not a version or a version prefix".to_owned(),
        DefaultFault::NoCandidate { preview: 0, .. } if has_image => {
            "the image has no compatible version".to_owned()
        }
        DefaultFault::NoCandidate { preview: 1.., .. } if has_image => {
            "only preview versions are compatible, and they must be specified explicitly".to_owned()
        }
        DefaultFault::NoCandidate { image, preview: 0 } => {
            format!(
                "{image} has no compatible version, and the API server does not try other images"
            )
        }
        DefaultFault::NoCandidate { image, .. } => {
            format!(
                "only preview versions of {image} are compatible, and they must be specified \
             explicitly"
            )
        }
    }
}

/// Returns the footnote symbol for defaulted or converted values.
pub(super) fn origin_symbol(origin: ValuesOrigin) -> &'static str {
    match origin {
        ValuesOrigin::Written => "",
        ValuesOrigin::Defaulted => "*",
        ValuesOrigin::Converted => "†",
    }
}
