//! The messages of `match` output.

use crate::analysis::messages::artifacts::{describe_ambiguity, format_flavor_indices};
use crate::analysis::messages::join_with_and;
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::gardener::capability::{EliminationStep, FlavorSelection, SelectionOutcome};
use crate::gardener::matching::{
    CapabilityComparison, DefaultFault, DefaultImageVersion, MachineGroup, TieBreak, ValuesOrigin,
};
use crate::output::views::match_::printer::{MatchStatus, machine_name, write_status_line};
use crate::output::views::match_::versions::default_index;
use crate::output::views::match_::{MatchView, artifacts, regions};
use crate::output::{Document, StyledText, TextStyle};

/// Writes the heading for a profile.
pub(super) fn profile(profile: &MatchView<'_, '_, '_>, out: &mut Document) {
    let place = crate::analysis::messages::format_document(profile.file, profile.document);
    let place = if profile.prefix.is_root() {
        place
    } else {
        format!("{place}, {}", profile.prefix)
    };
    out.paragraph(
        0,
        StyledText::new(
            format!("{} ({place}) as of {}", profile.name, profile.answers.now),
            TextStyle::BOLD,
        ),
    );
    if let Some(demand) = profile.matcher.demand() {
        let requested: Vec<String> = demand
            .values()
            .map(|(name, value)| format!("{name} {value}"))
            .collect();
        out.paragraph(
            0,
            format!(
                "For a worker pool that requires {} (preview feature).",
                join_with_and(&requested)
            ),
        );
    }
    if profile.matcher.vocabulary().is_empty() {
        out.paragraph(
            0,
            "Legacy format (no machineCapabilities): only the architecture is compared.",
        );
    }
}

/// Returns the machine type names of a group.
pub(super) fn machines<'t>(
    profile: &MatchView<'_, '_, 't>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<&'t str> {
    group
        .machines
        .iter()
        .map(|index| *profile.matcher.machines()[*index].machine_type.name)
        .collect()
}

/// Returns the machine type names of a group, with duplicates numbered.
pub(super) fn machine_names(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
) -> Vec<String> {
    let machines = group.machines.iter();
    machines
        .map(|index| machine_name(profile.matcher, *index))
        .collect()
}

/// Formats values as a YAML flow sequence.
pub(super) fn values(values: &[&str]) -> String {
    format!("[{}]", values.join(", "))
}

fn capitalised(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| {
        first.to_uppercase().chain(chars).collect()
    })
}

/// Explains in one clause why no flavor is compatible.
pub(super) fn describe_incompatibility(
    comparison: &CapabilityComparison<'_>,
    legacy: bool,
) -> String {
    let everywhere = |index: &usize| {
        comparison
            .flavors
            .iter()
            .all(|flavor| flavor.clashes[*index])
    };
    let common: Vec<String> = (0..comparison.capabilities.len())
        .filter(everywhere)
        .map(|index| {
            let (name, machine) = (
                comparison.capabilities[index],
                &comparison.machine[index].values,
            );
            let requested = comparison
                .worker
                .as_ref()
                .and_then(|requested| requested[index]);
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
                format!(
                    "{name} {} is not in {}",
                    machine.join(", "),
                    values(version)
                )
            } else {
                format!("no flavor has {name} {}", values(machine))
            }
        })
        .collect();
    if !common.is_empty() {
        return join_with_and(&common);
    }
    let each = comparison
        .flavors
        .iter()
        .enumerate()
        .map(|(index, flavor)| {
            let clashing = flavor
                .clashes
                .iter()
                .zip(&comparison.capabilities)
                .filter(|(clash, _)| **clash);
            format!(
                "flavor {index} differs in {}",
                join_with_and(
                    &clashing
                        .map(|(_, name)| (*name).to_owned())
                        .collect::<Vec<_>>()
                )
            )
        });
    format!(
        "no flavor matches: {}",
        join_with_and(&each.collect::<Vec<_>>())
    )
}

/// Explains flavor selection step by step, and warns if the operator guide predicts a different
/// result.
pub(super) fn selection(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    version: usize,
    comparison: &CapabilityComparison<'_>,
    has_fallback: bool,
    out: &mut Document,
) {
    let selection = &comparison.selection;
    match &selection.compatible[..] {
        [] => {}
        [one] => out.paragraph(
            2,
            format!("Gardener selects flavor {one}, the only compatible one."),
        ),
        _ if selection.steps.is_empty() => outcome(&selection.selected, has_fallback, out),
        several => {
            let text = format!(
                "{} are compatible; their values are compared in the order of \
                 machineCapabilities:",
                capitalised(&format_flavor_indices(several))
            );
            out.paragraph(2, text);
            for (number, step) in selection.steps.iter().enumerate() {
                let text = format!(
                    "{}. {}",
                    number + 1,
                    self::step(profile, machine, version, step)
                );
                out.paragraph(4, text);
            }
            outcome(&selection.selected, has_fallback, out);
        }
    }
    if let Some(documented) = &comparison.documented {
        write_guide_difference(selection, documented, out);
    }
}

fn outcome(selected: &SelectionOutcome, has_fallback: bool, out: &mut Document) {
    match selected {
        SelectionOutcome::Nothing => {}
        SelectionOutcome::One(one) if has_fallback => out.paragraph(
            2,
            format!(
                "Gardener prefers flavor {one}, but uses another where it has no provider image."
            ),
        ),
        SelectionOutcome::One(one) => out.paragraph(2, format!("Gardener selects flavor {one}.")),
        SelectionOutcome::Ambiguous(ties) => {
            write_status_line(
                out,
                2,
                MatchStatus::Beware,
                &format!("{}.", capitalised(&describe_ambiguity(ties))),
            );
        }
    }
}

fn step(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    version: usize,
    step: &EliminationStep<'_>,
) -> String {
    let matcher = profile.matcher;
    let (capability, value) = (step.bit.capability, step.bit.value);
    let (one, other) = (step.kept.len() == 1, step.dropped.len() == 1);
    let lists = if one { "lists" } else { "list" };
    let not = if other {
        "does not and is eliminated"
    } else {
        "do not and are eliminated"
    };
    let also = match matcher.tie_break(version, step) {
        TieBreak::Preferred => String::new(),
        TieBreak::Breadth => "also ".to_owned(),
    };
    let mut text = format!(
        "{capability}: {} {also}{lists} {value}, {} {not}",
        format_flavor_indices(&step.kept),
        format_flavor_indices(&step.dropped)
    );
    let at = matcher
        .layout()
        .bits()
        .find(|(_, bit)| *bit == step.bit)
        .map(|(at, _)| at);
    if at.is_some_and(|at| !matcher.machines()[machine].row.has(at)) {
        text +=
            &format!(" (only flavors are compared here: the machine type itself has no {value})");
    }
    text
}

fn write_guide_difference(
    taken: &FlavorSelection<'_>,
    documented: &FlavorSelection<'_>,
    out: &mut Document,
) {
    let name = |selected: &SelectionOutcome| match selected {
        SelectionOutcome::Nothing => "nothing".to_owned(),
        SelectionOutcome::One(one) => format!("flavor {one}"),
        SelectionOutcome::Ambiguous(ties) => format!("none of {}", format_flavor_indices(ties)),
    };
    let by = documented.steps.last().map_or_else(String::new, |step| {
        let lists = if step.kept.len() == 1 {
            "lists"
        } else {
            "list"
        };
        format!(
            " ({}: {} {lists} {})",
            step.bit.capability,
            format_flavor_indices(&step.kept),
            step.bit.value
        )
    });
    let text = format!(
        "According to the operator guide, {} would be selected{by}, because it compares only \
         each flavor's most preferred value per capability. Gardener actually compares all \
         values and selects {}.",
        name(&documented.selected),
        name(&taken.selected)
    );
    write_status_line(out, 2, MatchStatus::Beware, &text);
}

/// Describes how a pool's image or version is defaulted. `image` is the name in the Shoot, if any.
/// Returns `None` if nothing is defaulted.
pub(super) fn describe_default(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
) -> Option<(MatchStatus, String)> {
    let shoot = match (image, profile.version.filter(|version| !version.is_empty())) {
        (Some(image), None) => format!("A pool with image `{image}` and no version"),
        (Some(image), Some(version)) => {
            format!("A pool with image `{image}` and version {version}")
        }
        (None, None) => "A pool without an image".to_owned(),
        (None, Some(version)) => format!("A pool with version {version} and no image"),
    };
    match default {
        Ok(DefaultImageVersion::Kept) => None,
        Ok(DefaultImageVersion::Chosen {
            version,
            only_deprecated,
            ..
        }) => {
            let named = format!("{} {}", *version.image.name, *version.version.version());
            let state = version
                .version
                .expirable
                .classification_at(profile.answers.now);
            let text = format!("{shoot} gets {named}");
            Some(match state {
                CurrentClassification::Known(
                    Classification::Expired | Classification::Unavailable,
                ) => (
                    MatchStatus::No,
                    format!("{text}, which is {state}, so the API server rejects it."),
                ),
                _ if matches!(
                    profile
                        .matcher
                        .answer(&profile.matcher.machines()[group.machines[0]], version)
                        .selected,
                    SelectionOutcome::Ambiguous(_)
                ) =>
                {
                    (
                        MatchStatus::Beware,
                        format!("{text}, whose flavors are ambiguous, so machine creation fails."),
                    )
                }
                _ if !default_can_start(profile, group, default) && profile.regions.is_empty() => (
                    MatchStatus::No,
                    format!("{text}, but the profile has none of the requested regions."),
                ),
                _ if !default_can_start(profile, group, default)
                    && regions::regions_without_type(profile, group.machines[0]).len()
                        == profile.regions.len() =>
                {
                    let regions = profile.regions.join(", ");
                    let effect = "the API server rejects the Shoot in every zone";
                    (
                        MatchStatus::No,
                        format!(
                            "{text}, but the machine type is not available in {regions}: {effect}."
                        ),
                    )
                }
                _ if !default_can_start(profile, group, default) => {
                    let regions = profile.regions.join(", ");
                    let rejected = default_index(profile.matcher, default).is_some_and(|version| {
                        artifacts::is_rejected_by_webhook(profile, group.machines[0], version)
                    });
                    if rejected {
                        let effect = "the provider webhook rejects the Shoot";
                        (
                            MatchStatus::No,
                            format!("{text}, which has no provider image in {regions}: {effect}."),
                        )
                    } else {
                        (
                            MatchStatus::Beware,
                            format!(
                                "{text}, which has no provider image in {regions}: machine \
                                 creation fails."
                            ),
                        )
                    }
                }
                _ if *only_deprecated => (
                    MatchStatus::Beware,
                    format!("{text}, which is {state}: no supported version is compatible."),
                ),
                _ => (MatchStatus::Yes, format!("{text}.")),
            })
        }
        Err(fault) => Some((
            MatchStatus::No,
            format!(
                "{shoot} is rejected: {}.",
                describe_rejection(fault, image.is_some())
            ),
        )),
    }
}

/// Returns whether the default version can start in a requested region.
fn default_can_start(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
) -> bool {
    default_index(profile.matcher, default)
        .is_none_or(|version| profile.can_start(group.machines[0], version))
}

fn describe_rejection(fault: &DefaultFault, named: bool) -> String {
    match fault {
        DefaultFault::NoImages => "the profile has no images".to_owned(),
        DefaultFault::NoSuchImage => "the image is not in the profile".to_owned(),
        DefaultFault::NoImageFits => "no image has a compatible version".to_owned(),
        DefaultFault::NotAVersion => "this is not a version or a version prefix".to_owned(),
        DefaultFault::NoCandidate { preview: 0, .. } if named => {
            "the image has no compatible version".to_owned()
        }
        DefaultFault::NoCandidate { preview: 1.., .. } if named => {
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
