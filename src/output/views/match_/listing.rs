//! Lists everything compatible with a machine type or an image, with a one-line reason for each
//! exclusion.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::messages::pluralize;
use crate::gardener::matching::{ImageAnswer, MachineGroup, PairVerdict};
use crate::output::views::match_::printer::{
    MatchPrinter, MatchStatus, machine_name, write_status_line,
};
use crate::output::views::match_::versions::{self, VersionList, default_index};
use crate::output::views::match_::{MatchView, messages, pairs, regions};
use crate::output::{Document, StyledText, TextStyle};

/// Lists the compatible images of each machine type.
pub(super) fn images(profile: &MatchView<'_, '_, '_>, printer: MatchPrinter, out: &mut Document) {
    let all = 0..profile
        .answers
        .machines
        .first()
        .map_or(0, |group| group.images.len());
    for (group, names) in merge_identical_groups(profile, all, true) {
        out.blank();
        out.paragraph(0, StyledText::new(printer.names(&names), TextStyle::BOLD));
        if !group.usable {
            write_status_line(out, 2, MatchStatus::No, pairs::UNUSABLE);
            continue;
        }
        regions::write_unavailable(profile, group.machines[0], 2, printer, out);
        for image in &group.images {
            let name = *profile.matcher.profile().machine_images[image.image].name;
            entry(profile, group, image, name, printer, out);
        }
        if group.images.is_empty() {
            write_status_line(out, 2, MatchStatus::No, "The profile has no images.");
        }
        pairs::write_default(profile, group, None, &group.default, 2, out);
    }
    hint(profile, "--image NAME", out);
}

/// Lists the compatible machine types of each image.
pub(super) fn machine_types(
    profile: &MatchView<'_, '_, '_>,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let groups = &profile.answers.machines;
    let images = groups.first().map_or(0, |group| group.images.len());
    for position in 0..images {
        out.blank();
        let name = *profile.matcher.profile().machine_images[groups[0].images[position].image].name;
        out.paragraph(0, StyledText::new(name, TextStyle::BOLD));
        for (group, names) in merge_identical_groups(profile, position..position + 1, false) {
            entry(
                profile,
                group,
                &group.images[position],
                &printer.names(&names),
                printer,
                out,
            );
            regions::write_unavailable(profile, group.machines[0], 4, printer, out);
        }
    }
    hint(profile, "--machine-type NAME", out);
}

/// The displayed result for one image: compatible versions, default version, and symbols or reason.
type ImageSummary = (Vec<usize>, Option<usize>, String);
/// The key that groups machine types with identical output: usability, unavailable regions, default
/// image and per-image results.
type ListingKey<'t> = (bool, Vec<&'t str>, DefaultSummary, Vec<ImageSummary>);
/// The description of the default image.
type DefaultSummary = Option<(MatchStatus, String)>;

/// Merges the machine type groups with identical output, and returns their members' names.
fn merge_identical_groups<'v, 'm, 'a, 't>(
    profile: &'v MatchView<'m, 'a, 't>,
    images: std::ops::Range<usize>,
    any_image: bool,
) -> Vec<(&'v MachineGroup<'m, 'a, 't>, Vec<String>)> {
    let matcher = profile.matcher;
    let mut positions: BTreeMap<ListingKey<'_>, usize> = BTreeMap::new();
    let mut found: Vec<(&MachineGroup<'m, 'a, 't>, Vec<usize>)> = Vec::new();
    for group in &profile.answers.machines {
        let shown = |image: &ImageAnswer<'m, 'a, 't>| {
            let description = if image.fitting.is_empty() {
                exclusion_reason(profile, group, image)
            } else {
                marks(profile, group, image)
            };
            (
                image.fitting.clone(),
                default_index(matcher, &image.default),
                description,
            )
        };
        let default = if any_image {
            messages::describe_default(profile, group, None, &group.default)
        } else {
            None
        };
        let lacking = if profile.in_regions {
            regions::regions_without_type(profile, group.machines[0])
        } else {
            Vec::new()
        };
        let key = (
            group.usable,
            lacking,
            default,
            group.images[images.clone()].iter().map(shown).collect(),
        );
        let next = found.len();
        match found.get_mut(*positions.entry(key).or_insert(next)) {
            Some((_, members)) => members.extend(&group.machines),
            None => found.push((group, group.machines.clone())),
        }
    }
    let named = found.into_iter().map(|(group, mut members)| {
        members.sort_unstable();
        (
            group,
            members
                .into_iter()
                .map(|index| machine_name(matcher, index))
                .collect(),
        )
    });
    named.collect()
}

/// Returns the status symbols of the versions, for use in the grouping key.
fn marks(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> String {
    image
        .groups
        .iter()
        .map(|versions| pairs::group_status(profile, group, versions).symbol())
        .collect()
}

fn entry(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    name: &str,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let matcher = profile.matcher;
    if image.fitting.is_empty() {
        let (mark, _) = pairs::status(profile, group, image);
        write_status_line(
            out,
            2,
            mark,
            &format!("{name}: {}", exclusion_reason(profile, group, image)),
        );
        return;
    }
    let ambiguous = |versions: &&crate::gardener::matching::VersionGroup| {
        pairs::group_status(profile, group, versions) == MatchStatus::Beware
    };
    let unclear: BTreeSet<usize> = image
        .groups
        .iter()
        .filter(ambiguous)
        .flat_map(|group| group.versions.iter().copied())
        .collect();
    let (mark, status) = pairs::status(profile, group, image);
    let (servable, without_artifact): (Vec<usize>, Vec<usize>) = image
        .fitting
        .iter()
        .partition(|version| profile.can_start(group.machines[0], **version));
    if servable.is_empty() {
        return write_status_line(out, 2, mark, &format!("{name}: {status}"));
    }
    write_status_line(out, 2, mark, name);
    let (unclear, clear): (Vec<usize>, Vec<usize>) = servable
        .iter()
        .partition(|version| unclear.contains(version));
    let default = default_index(matcher, &image.default);
    for (versions, mark) in [
        (&clear, MatchStatus::Yes),
        (&unclear, MatchStatus::Beware),
        (&without_artifact, MatchStatus::No),
    ] {
        versions::write(
            profile,
            &VersionList {
                versions,
                mark,
                default,
                same: None,
            },
            printer,
            4,
            out,
        );
    }
    if !without_artifact.is_empty() {
        let lacking = regions::regions_without_type(profile, group.machines[0]);
        let available = |region: &&str| !lacking.contains(region);
        let regions: Vec<&str> = profile.regions.iter().copied().filter(available).collect();
        let regions = regions.join(", ");
        out.paragraph(
            6,
            format!(
                "Versions marked {} have no provider image in {regions}.",
                MatchStatus::No.symbol()
            ),
        );
    }
    if !unclear.is_empty() {
        out.paragraph(
            6,
            "Versions marked ! have ambiguous flavors, so machine creation fails.",
        );
    }
    let name = *matcher.profile().machine_images[image.image].name;
    if let Some((mark @ MatchStatus::No, text)) =
        messages::describe_default(profile, group, Some(name), &image.default)
    {
        write_status_line(out, 4, mark, &text);
    }
}

/// Explains why no version of an image can be used.
fn exclusion_reason(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> String {
    let matcher = profile.matcher;
    let (_, status) = pairs::status(profile, group, image);
    let all: usize = image.groups.iter().map(|group| group.versions.len()).sum();
    let Some(newest) = image.groups.first() else {
        return status;
    };
    if !group.usable || newest.verdict == PairVerdict::UnknownArchitecture {
        return status;
    }
    if let Some(idle) = image
        .groups
        .iter()
        .find(|group| group.verdict == PairVerdict::Fits)
    {
        let version = idle.versions[0];
        let (name, state) = (
            *matcher.versions()[version].version.version(),
            matcher.current(version, profile.answers.now),
        );
        return format!("only inactive versions are compatible, such as {name}, which is {state}");
    }
    let compared = matcher.compare(profile.origins, group.machines[0], newest.versions[0]);
    let why = if newest.verdict == PairVerdict::OtherArchitecture {
        format!(
            "the flavors support only {}",
            messages::values(&matcher.versions()[newest.versions[0]].architectures)
        )
    } else {
        messages::describe_incompatibility(&compared, matcher.vocabulary().is_empty())
    };
    if image.groups.len() == 1 && all == 1 {
        why
    } else if image.groups.len() == 1 {
        format!("{why} ({})", pluralize(all, "version"))
    } else {
        let name = *matcher.versions()[newest.versions[0]].version.version();
        format!(
            "none of {} is compatible; {name}: {why}",
            pluralize(all, "version")
        )
    }
}

fn hint(profile: &MatchView<'_, '_, '_>, flag: &str, out: &mut Document) {
    if profile
        .answers
        .machines
        .iter()
        .any(|group| !group.images.is_empty())
    {
        out.remark(|out| {
            out.blank();
            out.paragraph(
                0,
                StyledText::new(
                    format!("Add {flag} or --explain to see why."),
                    TextStyle::DIMMED,
                ),
            );
        });
    }
}
