//! Shows the provider image (artifact) that workers get in each requested region.

use crate::analysis::messages::{artifacts, group_by_key};
use crate::gardener::matching::PairVerdict;
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::lookup::{Artifact, Catalog, InRegions, NoArtifact};
use crate::gardener::provider::part::Undecodable;
use crate::ops::resolve::FlavorFallback;
use crate::output::views::match_::printer::{
    MatchPrinter, MatchStatus, machine_name, version_name, write_status_line,
};
use crate::output::views::match_::{MatchDisplayOptions, MatchView};
use crate::output::views::short_artifact_name;
use crate::output::{Document, StyledText, TextStyle};

/// The maximum number of versions per group whose artifacts are shown.
const SHOWN: usize = 3;
/// The maximum number of artifacts listed per version.
const SHOWN_ARTIFACTS: usize = 3;

/// The context for artifact lookups.
#[derive(Clone, Copy, Debug)]
pub struct ArtifactContext<'m, 'a, 't> {
    /// Looks artifacts up in `providerConfig`.
    pub catalog: &'m Catalog<'a, 't>,
    /// The requested regions, or all regions of the profile.
    pub regions: &'m [&'m str],
    /// The error, if `providerConfig` cannot be decoded.
    pub undecodable: Option<&'m Undecodable>,
}

/// Looks up the artifacts for a machine type index and a version index.
pub(super) fn look_up<'m, 't>(
    profile: &MatchView<'m, '_, 't>,
    machine: usize,
    version: usize,
) -> Vec<InRegions<'m, 't>> {
    let version = &profile.matcher.versions()[version];
    look_up_by_name(
        profile,
        machine,
        *version.image.name,
        *version.version.version(),
    )
}

/// Looks up the artifacts for an image name and a version string.
pub(super) fn look_up_by_name<'m, 't>(
    profile: &MatchView<'m, '_, 't>,
    machine: usize,
    image: &str,
    version: &str,
) -> Vec<InRegions<'m, 't>> {
    let Some(lookup) = profile
        .artifacts
        .filter(|lookup| lookup.undecodable.is_none())
    else {
        return Vec::new();
    };
    let machine = &profile.matcher.machines()[machine];
    let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
    lookup.catalog.by_region(
        image,
        version,
        machine.machine_type,
        architecture,
        lookup.regions,
    )
}

/// Writes the artifacts of the newest versions of a group.
pub(super) fn write(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    versions: &[usize],
    printer: MatchPrinter,
    out: &mut Document,
) {
    let Some(lookup) = profile.artifacts else {
        return;
    };
    if let Some(why) = lookup.undecodable {
        return write_status_line(
            out,
            2,
            MatchStatus::No,
            &format!(
                "No provider image: {}.",
                artifacts::describe_decode_failure(why)
            ),
        );
    }
    let shown = if printer.look.expand {
        versions.len()
    } else {
        SHOWN.min(versions.len())
    };
    for version in &versions[..shown] {
        let name = version_name(profile.matcher, *version);
        write_version(
            profile,
            (machine, *version),
            &name,
            &look_up(profile, machine, *version),
            printer,
            out,
        );
    }
    if shown < versions.len() {
        out.paragraph(
            2,
            format!(
                "… and {} more; use --expand to show their provider images.",
                versions.len() - shown
            ),
        );
    }
}

/// The maximum number of lines per machine type group in an editor hover.
const SHOWN_PLACES: usize = 12;

/// Renders the artifacts of the requested versions for an editor hover, grouped by machine type.
pub(crate) fn by_machine_type(
    profile: &MatchView<'_, '_, '_>,
    options: MatchDisplayOptions,
) -> Option<Document> {
    let printer = MatchPrinter { look: options };
    let mut out = Document::default();
    let lookup = profile
        .artifacts
        .filter(|lookup| lookup.undecodable.is_none())?;
    let mut all: Vec<(Vec<(MatchStatus, String)>, usize)> = Vec::new();
    for group in profile.answers.machines.iter().filter(|group| group.usable) {
        let versions = group.images.iter().flat_map(|image| &image.groups);
        let compatible: Vec<usize> = versions
            .filter(|versions| versions.verdict == PairVerdict::Fits)
            .flat_map(|versions| versions.versions.iter().copied())
            .collect();
        for machine in &group.machines {
            let mut reported = Vec::new();
            for version in &compatible {
                for answer in look_up(profile, *machine, *version) {
                    let (mark, text) =
                        self::describe_lookup(profile, (*machine, *version), &answer);
                    let name = version_name(profile.matcher, *version);
                    let place = describe_regions(lookup, &answer, printer);
                    reported.push((mark, format!("{name}{place}: {text}")));
                }
            }
            all.push((reported, *machine));
        }
    }
    all.retain(|(reported, _)| !reported.is_empty());
    all.sort_by_key(|(_, machine)| *machine);
    let is_empty = all.is_empty();
    for (reported, machines) in group_by_key(all) {
        let names = machines.iter().map(|at| machine_name(profile.matcher, *at));
        let names = printer.names(&names.collect::<Vec<_>>());
        out.paragraph(0, StyledText::new(names, TextStyle::BOLD));
        for (mark, text) in reported.iter().take(SHOWN_PLACES) {
            write_status_line(&mut out, 2, *mark, text);
        }
        if let Some(more) = reported.len().checked_sub(SHOWN_PLACES + 1) {
            out.paragraph(2, format!("… and {} more", more + 1));
        }
    }
    (!is_empty).then_some(out)
}

/// Writes the artifacts of a version.
pub(super) fn write_version<'t>(
    profile: &MatchView<'_, '_, 't>,
    pair: (usize, usize),
    name: &str,
    answers: &[InRegions<'_, 't>],
    printer: MatchPrinter,
    out: &mut Document,
) {
    let Some(lookup) = profile.artifacts else {
        return;
    };
    let fold = !printer.look.expand
        && answers.iter().filter(|answer| answer.found.is_ok()).count() > SHOWN_ARTIFACTS;
    if fold {
        write_summary(name, answers, out);
    }
    for answer in answers {
        let (mark, text) = describe_lookup(profile, pair, answer);
        if !fold || mark != MatchStatus::Yes {
            write_status_line(
                out,
                2,
                mark,
                &format!(
                    "{name}{}: {text}",
                    describe_regions(lookup, answer, printer)
                ),
            );
        }
    }
}

/// Returns the flavor that these regions use instead of the preferred one, if any.
pub(super) fn fallback<'t>(
    profile: &MatchView<'_, '_, 't>,
    (machine, version): (usize, usize),
    answer: &InRegions<'_, 't>,
) -> Option<FlavorFallback> {
    let matcher = profile.matcher;
    let result = matcher.answer(&matcher.machines()[machine], &matcher.versions()[version]);
    FlavorFallback::find(
        matcher,
        version,
        &result.selected,
        answer.found.as_ref().ok()?,
    )
}

/// Returns whether a requested region lacks the preferred flavor of any of the versions.
pub(super) fn any_fallback(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    versions: &[usize],
) -> bool {
    versions.iter().any(|&version| {
        look_up(profile, machine, version)
            .iter()
            .any(|answer| fallback(profile, (machine, version), answer).is_some())
    })
}

/// Describes the result of a lookup for a machine type index and a version index.
pub(super) fn describe_lookup<'t>(
    profile: &MatchView<'_, '_, 't>,
    pair: (usize, usize),
    answer: &InRegions<'_, 't>,
) -> (MatchStatus, String) {
    match &answer.found {
        Ok(artifact) => {
            let name = short_artifact_name(&artifacts::format_reference(artifact)).to_owned();
            match fallback(profile, pair, answer) {
                Some(fallback) => (MatchStatus::Beware, format!("{name}; {fallback}")),
                None => (MatchStatus::Yes, name),
            }
        }
        Err(NoArtifact::Elsewhere) => (
            MatchStatus::Beware,
            artifacts::describe_lookup_failure(&NoArtifact::Elsewhere),
        ),
        Err(why) => (
            MatchStatus::No,
            format!(
                "no provider image: {}",
                artifacts::describe_lookup_failure(why)
            ),
        ),
    }
}

/// Summarizes a long list of artifacts in one line.
fn write_summary(version: &str, answers: &[InRegions<'_, '_>], out: &mut Document) {
    let found: Vec<&InRegions<'_, '_>> = answers
        .iter()
        .filter(|answer| answer.found.is_ok())
        .collect();
    let regions: usize = found.iter().map(|answer| answer.regions.len()).sum();
    let first = found
        .first()
        .and_then(|answer| Some((answer.regions.first()?, answer.found.as_ref().ok()?)));
    if let Some((region, artifact)) = first {
        let text = format!(
            "{version}: available in {regions} regions, such as {} in {region}; use --region or \
             --expand for details",
            short_artifact_name(&artifacts::format_reference(artifact))
        );
        write_status_line(out, 2, MatchStatus::Yes, &text);
    }
}

fn describe_regions(
    lookup: ArtifactContext<'_, '_, '_>,
    answer: &InRegions<'_, '_>,
    printer: MatchPrinter,
) -> String {
    if !lookup.catalog.is_regional() {
        String::new()
    } else if answer.regions.len() == lookup.regions.len() && lookup.regions.len() > 1 {
        " in all regions".to_owned()
    } else {
        format!(" in {}", printer.names(&answer.regions))
    }
}

pub(super) fn may_exist(found: &Result<Artifact<'_>, NoArtifact>) -> bool {
    matches!(found, Ok(_) | Err(NoArtifact::Elsewhere))
}

/// Returns whether the provider webhook rejects the version in every requested region.
pub(super) fn is_rejected_by_webhook(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    version: usize,
) -> bool {
    let lookup = profile
        .artifacts
        .filter(|lookup| lookup.undecodable.is_none())
        .map(|lookup| &lookup.catalog.provider().lookup);
    let rejects = |answer: &InRegions<'_, '_>| {
        lookup.is_some_and(|lookup| answer.found.as_ref().is_err_and(|why| lookup.rejects(why)))
    };
    let answers = look_up(profile, machine, version);
    !answers.is_empty() && answers.iter().all(rejects)
}
