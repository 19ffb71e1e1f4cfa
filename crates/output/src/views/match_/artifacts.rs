//! Shows the provider image (artifact) that workers get in each requested region.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::flavors::describe_fallback;
use cpcap_analysis::messages::{artifacts, capitalize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::{Answer, MapCell, MissingImage};
use cpcap_gardener::image_selection::Fallback;
use cpcap_gardener::matching::PairVerdict;
use cpcap_gardener::provider::lookup::{InRegions, NoArtifact};
use cpcap_gardener::provider::part::Undecodable;
use cpcap_ops::match_::{ArtifactContext, MappedResult};

use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::printer::{MatchStatus, machine_name, version_name, write_status_line};
use crate::views::short_artifact_name;
use crate::{Document, StyledText, TextStyle};

/// The maximum number of versions per group whose artifacts are shown.
const SHOWN: usize = 3;
/// The maximum number of artifacts listed per version.
const SHOWN_ARTIFACTS: usize = 3;

/// Looks up the artifacts for a machine type index and a version index.
pub(super) fn look_up_artifacts<'s, 't>(
    view: &'s MappedResult<'t>,
    machine: usize,
    version: usize,
) -> &'s [InRegions<'t, 't>] {
    view.cell(machine, version).map_or(&[], MapCell::images)
}

/// Writes the artifacts of the newest versions of a group.
pub(super) fn write(
    view: &MappedResult<'_>,
    machine: usize,
    versions: &[usize],
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let Some(lookup) = view.artifacts else {
        return;
    };
    if let Some(reason) = lookup.undecodable {
        return write_decode_failure(reason, out);
    }
    let shown = if options.expand { versions.len() } else { SHOWN.min(versions.len()) };
    for &version in &versions[..shown] {
        let name = version_name(view.matcher, version);
        let results = look_up_artifacts(view, machine, version);
        write_version(view, (machine, version), &name, results, options, out);
    }
    if shown < versions.len() {
        let omitted = versions.len() - shown;
        let text = format!("… and {omitted} more; use --expand to show their provider images.");
        out.paragraph(2, text);
    }
}

pub(super) fn write_decode_failure(error: &Undecodable, out: &mut Document) {
    let reason = describe_answer(&Answer::NoImage(MissingImage::Undecodable(error.clone())));
    write_status_line(out, 2, MatchStatus::No, &format!("{}.", capitalize(&reason)));
}

/// The maximum number of lines per machine type group in an editor hover.
const SHOWN_PLACES: usize = 12;

/// Renders the artifacts of the requested versions for an editor hover, grouped by machine type.
pub fn render_by_machine_type(
    view: &MappedResult<'_>,
    options: MatchDisplayOptions,
) -> Option<Document> {
    let mut out = Document::default();
    let lookup = view.decoded_artifacts()?;
    let mut lines_by_machine: Vec<(Vec<(MatchStatus, String)>, usize)> = Vec::new();
    for group in view.answers.machines.iter().filter(|group| group.usable) {
        let versions = group.images.iter().flat_map(|image| &image.groups);
        let compatible: Vec<usize> = versions
            .filter(|versions| versions.verdict == PairVerdict::Fits)
            .flat_map(|versions| versions.versions.iter().copied())
            .collect();
        for machine in &group.machines {
            let mut lines = Vec::new();
            for version in &compatible {
                let answer = view.answer(*machine, *version);
                for regional in look_up_artifacts(view, *machine, *version) {
                    let (mut status, mut text) =
                        describe_lookup(view, (*machine, *version), regional);
                    if matches!(answer, Answer::Doubtful(_)) && regional.found.is_ok() {
                        status = MatchStatus::Caveat;
                        text += &format!("; {}", describe_answer(&answer));
                    }
                    let name = version_name(view.matcher, *version);
                    let place = describe_regions(lookup, regional, options);
                    lines.push((status, format!("{name}{place}: {text}")));
                }
            }
            lines_by_machine.push((lines, *machine));
        }
    }
    lines_by_machine.retain(|(lines, _)| !lines.is_empty());
    lines_by_machine.stable_sort_by_key(|(_, machine)| *machine);
    let is_empty = lines_by_machine.is_empty();
    for (lines, machines) in group_by_key(lines_by_machine) {
        let names = machines.iter().map(|index| machine_name(view.matcher, *index));
        let names = options.join_names(&names.collect::<Vec<_>>());
        out.paragraph(0, StyledText::new(names, TextStyle::BOLD));
        for (status, text) in lines.iter().take(SHOWN_PLACES) {
            write_status_line(&mut out, 2, *status, text);
        }
        if lines.len() > SHOWN_PLACES {
            out.paragraph(2, format!("… and {} more", lines.len() - SHOWN_PLACES));
        }
    }
    (!is_empty).then_some(out)
}

/// Writes the artifacts of a version.
pub(super) fn write_version<'t>(
    view: &MappedResult<'t>,
    pair: (usize, usize),
    name: &str,
    results: &[InRegions<'_, 't>],
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let Some(lookup) = view.artifacts else {
        return;
    };
    let fold = !options.expand
        && results.iter().filter(|regional| regional.found.is_ok()).count() > SHOWN_ARTIFACTS;
    let is_doubtful = matches!(view.answer(pair.0, pair.1), Answer::Doubtful(_));
    let best = if is_doubtful { MatchStatus::Caveat } else { MatchStatus::Yes };
    if fold {
        write_summary(name, best, results, out);
    }
    for regional in results {
        let (status, text) = describe_lookup(view, pair, regional);
        if !fold || status != MatchStatus::Yes {
            let regions = describe_regions(lookup, regional, options);
            write_status_line(out, 2, status.max(best), &format!("{name}{regions}: {text}"));
        }
    }
}

/// Returns the flavor that these regions use instead of the preferred one, if any.
pub(super) fn find_fallback<'t>(
    view: &MappedResult<'t>,
    (machine, version): (usize, usize),
    regional: &InRegions<'_, 't>,
) -> Option<Fallback> {
    regional.found.as_ref().ok()?;
    view.cell(machine, version)?.find_fallback(regional.regions.first().copied())
}

/// Returns whether a requested region lacks the preferred flavor of any of the versions.
pub(super) fn has_fallback_flavor(
    view: &MappedResult<'_>,
    machine: usize,
    versions: &[usize],
) -> bool {
    let mut cells = versions.iter().filter_map(|version| view.cell(machine, *version));
    cells.any(|cell| cell.find_fallback(None).is_some())
}

/// Describes the result of a lookup for a machine type index and a version index.
pub(super) fn describe_lookup<'t>(
    view: &MappedResult<'t>,
    pair: (usize, usize),
    regional: &InRegions<'_, 't>,
) -> (MatchStatus, String) {
    match &regional.found {
        Ok(artifact) => {
            let name = short_artifact_name(&artifacts::format_reference(artifact)).to_owned();
            match find_fallback(view, pair, regional) {
                Some(fallback) => {
                    let version = &view.matcher.versions()[pair.1];
                    let reason = describe_fallback(view.matcher, version, fallback);
                    (MatchStatus::Caveat, format!("{name}; {reason}"))
                }
                None => (MatchStatus::Yes, name),
            }
        }
        Err(NoArtifact::Elsewhere) => {
            (MatchStatus::Caveat, artifacts::describe_lookup_failure(&NoArtifact::Elsewhere))
        }
        Err(reason) => {
            let answer = Answer::NoImage(MissingImage::Lookup(reason.without_positions()));
            (MatchStatus::No, describe_answer(&answer))
        }
    }
}

/// Summarizes a long list of artifacts in one line.
fn write_summary(
    version: &str,
    status: MatchStatus,
    results: &[InRegions<'_, '_>],
    out: &mut Document,
) {
    let available: Vec<&InRegions<'_, '_>> =
        results.iter().filter(|regional| regional.found.is_ok()).collect();
    let regions: usize = available.iter().map(|regional| regional.regions.len()).sum();
    let first = available
        .first()
        .and_then(|regional| Some((regional.regions.first()?, regional.found.as_ref().ok()?)));
    if let Some((region, artifact)) = first {
        let text = format!(
            "{version}: available in {regions} regions, such as {} in {region}; use --region or \
             --expand for details",
            short_artifact_name(&artifacts::format_reference(artifact))
        );
        write_status_line(out, 2, status, &text);
    }
}

fn describe_regions(
    lookup: ArtifactContext<'_, '_, '_>,
    regional: &InRegions<'_, '_>,
    options: MatchDisplayOptions,
) -> String {
    if !lookup.catalog.is_regional() {
        String::new()
    } else if regional.regions.len() == lookup.regions.len() && lookup.regions.len() > 1 {
        " in all regions".to_owned()
    } else {
        format!(" in {}", options.join_names(&regional.regions))
    }
}

/// Returns whether the provider webhook rejects the version in every requested region.
pub(super) fn is_rejected_by_webhook(
    view: &MappedResult<'_>,
    machine: usize,
    version: usize,
) -> bool {
    let lookup = view.decoded_artifacts().map(|lookup| &lookup.catalog.provider().lookup);
    let cell = view.cell(machine, version);
    let mut outcomes = cell.into_iter().flat_map(MapCell::outcomes).peekable();
    outcomes.peek().is_some()
        && outcomes.all(|(_, outcome)| {
            lookup.zip(outcome.missing()).is_some_and(|(lookup, reason)| lookup.rejects(reason))
        })
}
