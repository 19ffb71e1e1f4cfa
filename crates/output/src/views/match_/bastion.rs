//! Shows which machine type and image a bastion uses, why, and where it cannot start.

use std::fmt::Display;

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::{bastion as describe, capitalize};
use cpcap_base::sanitize::escape_line;
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{
    BastionChoiceReason, BastionSelection, PairVerdict, VersionExclusion, machine_exclusions,
    version_exclusion,
};
use cpcap_ops::match_::{MappedResult, ResolvedBastion};

use crate::Document;
use crate::views::match_::printer::{MatchStatus, version_name, write_status_line};
use crate::views::match_::{MatchDisplayOptions, artifacts};

/// Returns the requested regions in which no zone offers the machine type.
pub(super) fn unavailable_regions<'t>(
    view: &MappedResult<'t>,
    bastion: &BastionSelection<'_>,
) -> Vec<&'t str> {
    bastion.machine.map_or_else(Vec::new, |machine| view.regions_without_type(machine.index))
}

/// Returns whether the configured version is incompatible with the machine type, which Gardener
/// does not validate.
pub(super) fn is_incompatible(view: &MappedResult<'_>, resolved: &ResolvedBastion<'_>) -> bool {
    let matcher = view.matcher;
    matcher.verdict(&matcher.machines()[resolved.machine], &matcher.versions()[resolved.index])
        != PairVerdict::Fits
}

/// Writes the result as text.
pub(super) fn write(
    view: &MappedResult<'_>,
    bastion: &BastionSelection<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let matcher = view.matcher;
    out.blank();
    let resolved = view.resolve_bastion(bastion);
    let without_type = unavailable_regions(view, bastion);
    let fails = |resolved: &ResolvedBastion<'_>| {
        resolved.artifacts.iter().any(|regional| regional.found.is_err())
    };
    let answer = resolved.as_ref().map(|resolved| view.answer(resolved.machine, resolved.index));
    let (status, caveat) = match &resolved {
        _ if !view.can_start_bastion(bastion) && view.regions.is_empty() => {
            let caveat = if view.in_regions {
                ", but the profile has none of the requested regions"
            } else {
                ", but cannot start"
            };
            (MatchStatus::No, caveat)
        }
        _ if !view.can_start_bastion(bastion) => {
            (MatchStatus::No, ", but cannot start in any of the given regions")
        }
        _ if matches!(answer, Some(Answer::Doubtful(_))) => {
            (MatchStatus::Caveat, ", but does not boot")
        }
        _ if matches!(answer, Some(Answer::Incompatible(_))) => {
            (MatchStatus::Caveat, ", but they are incompatible")
        }
        Some(resolved) if !without_type.is_empty() || fails(resolved) => {
            (MatchStatus::Caveat, ", but not in every region")
        }
        _ => (MatchStatus::Yes, ""),
    };
    let failure = describe::describe_failure(matcher, bastion, view.answers.now);
    let heading = match (&resolved, failure) {
        (_, Some(reason)) => format!("No bastion can start: {reason}."),
        (Some(resolved), None) => {
            let machine = &matcher.machines()[resolved.machine];
            format!(
                "A bastion gets {} {} on {}{caveat}.",
                resolved.image,
                resolved.version,
                describe::describe_machine_type(machine)
            )
        }
        (None, None) => "No bastion can start.".to_owned(),
    };
    write_status_line(out, 0, status, &heading);
    write_choices(view, bastion, out);
    if let (Some(resolved), Some(version)) = (&resolved, bastion.version) {
        let criterion = describe::describe_criterion(version.by);
        out.paragraph(2, format!("version {}: {criterion}", resolved.version));
        let written = *matcher.versions()[resolved.index].version.version();
        if written != resolved.version {
            let text = format!(
                "The profile lists the version as {written}; the extension looks it up as {}.",
                resolved.version
            );
            write_status_line(out, 2, MatchStatus::Caveat, &text);
        }
        if let Some(text) = answer.as_ref().and_then(describe_caveat) {
            write_status_line(out, 2, MatchStatus::Caveat, &text);
        }
        if let Some(error) = view.artifacts.and_then(|lookup| lookup.undecodable) {
            artifacts::write_decode_failure(error, out);
        } else {
            let pair = (resolved.machine, resolved.index);
            let name = &resolved.version;
            artifacts::write_version(view, pair, name, &resolved.artifacts, options, out);
        }
    }
    if !without_type.is_empty() {
        let text = format!(
            "The machine type is not available in any zone of {}. Gardener does not validate this.",
            options.join_names(&without_type)
        );
        write_status_line(out, 2, MatchStatus::No, &text);
    }
    if options.explain {
        write_candidates(view, bastion, out);
    }
}

/// Returns the reason for an answer, unless the lines about the provider images have it.
fn describe_caveat(answer: &Answer<'_>) -> Option<String> {
    let reason = describe_answer(answer);
    match answer {
        Answer::Doubtful(_) => Some(format!("{}.", capitalize(&reason))),
        Answer::Incompatible(_) => Some(format!(
            "The version is incompatible with the machine type: {reason}. Gardener does not \
             validate this."
        )),
        Answer::Runs | Answer::NoImage(_) | Answer::Ambiguous(_) => None,
    }
}

/// Explains how the machine type and the image were selected.
fn write_choices(view: &MappedResult<'_>, bastion: &BastionSelection<'_>, out: &mut Document) {
    if let Some(choice) = bastion.machine {
        let machine = &view.matcher.machines()[choice.index];
        let name = describe::describe_machine_type(machine);
        let mut text = format!("{name}: {}", describe::describe_criterion(choice.by));
        if choice.by != BastionChoiceReason::Name {
            text += &format!("; {}", describe::describe_smaller_candidates(bastion));
        }
        out.paragraph(2, text);
        if machine.machine_type.usable.value == Some(false) {
            let text =
                "The machine type has usable: false, but Gardener still uses it for bastions.";
            write_status_line(out, 2, MatchStatus::Caveat, text);
        }
    }
    if let Some(choice) = bastion.image {
        let name = view.image_name(choice.index);
        let criterion = describe::describe_criterion(choice.by);
        out.paragraph(2, format!("image {name}: {criterion}"));
    }
}

/// Lists the candidates, with the reason why each was skipped.
fn write_candidates(view: &MappedResult<'_>, bastion: &BastionSelection<'_>, out: &mut Document) {
    let matcher = view.matcher;
    if bastion.machine.is_none_or(|machine| machine.by != BastionChoiceReason::Name) {
        out.blank();
        out.paragraph(0, "Candidate machine types:");
        let exclusions = machine_exclusions(matcher.machines(), &bastion.wanted);
        for (machine, exclusion) in matcher.machines().iter().zip(exclusions) {
            let mut name = describe::describe_machine_type(machine);
            if let Some(cpu) = machine.machine_type.cpu.as_ref() {
                name += &format!(" with cpu {cpu}");
            }
            let reason = exclusion.map(describe::describe_skipped_machine_type);
            write_candidate(&name, reason, out);
        }
    }
    for (image, version, exclusion) in candidate_versions(view, bastion) {
        if version == matcher.range_of(image).start {
            out.blank();
            out.paragraph(0, format!("Versions of image {}:", view.image_name(image)));
        }
        let name = version_name(matcher, version);
        // Gardener can select a version that does not run.
        let machine = if exclusion.is_none() { bastion.machine } else { None };
        match machine.map(|machine| view.answer(machine.index, version)) {
            Some(Answer::Runs) | None => {
                write_candidate(&name, exclusion.map(describe::describe_skipped_version), out);
            }
            Some(answer) => {
                let text = format!("{name}: {}", describe_answer(&answer));
                write_status_line(out, 2, MatchStatus::Caveat, &text);
            }
        }
    }
}

fn write_candidate(name: &str, exclusion: Option<impl Display>, out: &mut Document) {
    match exclusion {
        Some(reason) => write_status_line(out, 2, MatchStatus::No, &format!("{name}: {reason}")),
        None => write_status_line(out, 2, MatchStatus::Yes, name),
    }
}

/// Returns the image index, version index and skip reason of each candidate version.
pub(super) fn candidate_versions<'t>(
    view: &MappedResult<'t>,
    bastion: &BastionSelection<'_>,
) -> Vec<(usize, usize, Option<VersionExclusion<'t>>)> {
    let matcher = view.matcher;
    let Some(machine) = bastion.machine.map(|machine| &matcher.machines()[machine.index]) else {
        return Vec::new();
    };
    // Later images do not matter once one is chosen.
    let images = match bastion.image {
        Some(image) if image.by == BastionChoiceReason::Name => image.index..image.index + 1,
        Some(image) => 0..image.index + 1,
        None => 0..matcher.profile().machine_images.len(),
    };
    let exclusion = |version| version_exclusion(matcher, machine, version, view.answers.now);
    images
        .flat_map(|image| matcher.range_of(image).map(move |version| (image, version)))
        .map(|(image, version)| (image, version, exclusion(version)))
        .collect()
}

/// Writes `MACHINE-TYPE IMAGE VERSION` for `--quiet`, if a bastion can start.
pub(super) fn write_quiet(
    view: &MappedResult<'_>,
    bastion: &BastionSelection<'_>,
    out: &mut String,
) {
    if let Some(resolved) = view.resolve_bastion(bastion)
        && view.can_start_bastion(bastion)
    {
        let machine = *view.matcher.machines()[resolved.machine].machine_type.name;
        *out += &format!(
            "{}\n",
            escape_line(&format!("{machine} {} {}", resolved.image, resolved.version))
        );
    }
}
