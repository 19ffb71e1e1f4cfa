//! Lists everything compatible with a machine type or an image, with a one-line reason for each
//! exclusion.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::kubelets::NO_KUBERNETES;
use cpcap_analysis::messages::{capitalize, image_version, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{ImageAnswer, MachineGroup, PairVerdict};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::printer::{MatchStatus, machine_name, write_status_line};
use crate::views::match_::versions::{self, VersionList, default_index};
use crate::views::match_::{MatchDisplayOptions, artifacts, messages, pairs, regions};
use crate::{Document, StyledText, TextStyle};

/// A status, and the reason that the flavor map gives for it.
type ExplainedStatus = (MatchStatus, Option<String>);

/// Lists the compatible images of each machine type.
pub(super) fn write_images(
    view: &MappedResult<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    for (group, names) in merge_identical_groups(view, 0..view.image_count(), true) {
        out.blank();
        out.paragraph(0, StyledText::new(options.join_names(&names), TextStyle::BOLD));
        if !group.usable {
            write_status_line(out, 2, MatchStatus::No, pairs::UNUSABLE);
            continue;
        }
        regions::write_unavailable(view, group.machines[0], 2, options, out);
        for image in &group.images {
            let name = view.image_name(image.image);
            write_entry(view, group, image, name, options, out);
        }
        if group.images.is_empty() {
            write_status_line(out, 2, MatchStatus::No, "The profile has no images.");
        }
        pairs::write_default(view, group, None, &group.default, 2, out);
        if let [machine] = group.machines[..]
            && view.answers.machines.len() == 1
        {
            out.remark(|out| write_provider_images(view, machine, group, options, out));
        }
    }
    write_hint(view, "--image NAME", out);
}

/// Names the provider image that one machine type gets for the default version of each image.
fn write_provider_images(
    view: &MappedResult<'_>,
    machine: usize,
    group: &MachineGroup<'_, '_, '_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    for image in &group.images {
        if let Some(version) = default_index(view.matcher, &image.default)
            && image.fitting.contains(&version)
            && matches!(view.answer(machine, version), Answer::Runs)
            && view.can_start(machine, version)
            && !view.lacks_kubernetes(version)
        {
            let name = image_version(
                view.image_name(image.image),
                *view.matcher.versions()[version].version.version(),
            );
            let results = artifacts::look_up_artifacts(view, machine, version);
            artifacts::write_version(view, (machine, version), &name, results, options, out);
        }
    }
}

/// Lists the compatible machine types of each image.
pub(super) fn write_machine_types(
    view: &MappedResult<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let groups = &view.answers.machines;
    for position in 0..view.image_count() {
        out.blank();
        let name = view.image_name(groups[0].images[position].image);
        out.paragraph(0, StyledText::new(name, TextStyle::BOLD));
        for (group, names) in merge_identical_groups(view, position..position + 1, false) {
            let names = options.join_names(&names);
            write_entry(view, group, &group.images[position], &names, options, out);
            regions::write_unavailable(view, group.machines[0], 4, options, out);
        }
    }
    write_hint(view, "--machine-type NAME", out);
}

/// Merges the machine type groups with identical output, and returns their members' names.
fn merge_identical_groups<'v>(
    view: &MappedResult<'v>,
    images: std::ops::Range<usize>,
    any_image: bool,
) -> Vec<(&'v MachineGroup<'v, 'v, 'v>, Vec<String>)> {
    let matcher = view.matcher;
    let keyed = view.result.answers.machines.iter().map(|group| {
        let shown = |image: &ImageAnswer<'_, '_, '_>| {
            let exclusion = image.fitting.is_empty().then(|| exclusion_reason(view, group, image));
            let flavor = find_default_flavor(view, group, image);
            let default = default_index(matcher, &image.default);
            let alternative = messages::describe_alternative(view, group, image);
            (group_by_reason(view, group, image), default, flavor, exclusion, alternative)
        };
        let default = if any_image {
            messages::describe_default(view, group, None, &group.default)
        } else {
            None
        };
        let without_type =
            if view.in_regions { view.regions_without_type(group.machines[0]) } else { Vec::new() };
        let images: Vec<_> = group.images[images.clone()].iter().map(shown).collect();
        ((group.usable, without_type, default, images), group)
    });
    let merged = group_by_key(keyed).into_iter().map(|(_, groups)| {
        let mut members: Vec<_> = groups.iter().flat_map(|group| &group.machines).collect();
        members.sort_unstable();
        let names = members.iter().map(|index| machine_name(matcher, **index));
        (groups[0], names.collect())
    });
    merged.collect()
}

/// Returns the name of the flavor that a group gets in its default version.
fn find_default_flavor<'v>(
    view: &MappedResult<'v>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> Option<&'v str> {
    let default = default_index(view.matcher, &image.default);
    view.name_flavor(group.machines[0], default.filter(|index| image.fitting.contains(index))?)
}

/// Groups the active, compatible versions by their status and its reason, the best ones first.
fn group_by_reason(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> Vec<(ExplainedStatus, Vec<usize>)> {
    let machine = group.machines[0];
    let explain = |version: usize| match view.answer(machine, version) {
        answer if answer.creates_machine() && !view.can_start(machine, version) => {
            (MatchStatus::No, None)
        }
        _ if view.lacks_kubernetes(version) => (MatchStatus::No, Some(NO_KUBERNETES.to_owned())),
        Answer::Runs => (MatchStatus::Yes, None),
        answer => (MatchStatus::for_answer(&answer), Some(describe_answer(&answer))),
    };
    let mut groups =
        group_by_key(image.fitting.iter().map(|version| (explain(*version), *version)));
    groups.stable_sort_by_key(|((status, _), _)| *status);
    groups
}

fn write_entry(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    name: &str,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    write_versions(view, group, image, name, options, out);
    if let Some(text) = messages::describe_alternative(view, group, image) {
        out.paragraph(4, text);
    }
}

fn write_versions(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    name: &str,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let (status, description) = pairs::image_status(view, group, image);
    if image.fitting.is_empty() {
        let reason = exclusion_reason(view, group, image);
        return write_status_line(out, 2, status, &format!("{name}: {reason}"));
    }
    let groups = group_by_reason(view, group, image);
    let default = default_index(view.matcher, &image.default);
    let heading = match find_default_flavor(view, group, image) {
        _ if status != MatchStatus::Yes => format!("{name}: {description}"),
        Some(flavor) => format!("{name}: flavor {flavor} by default"),
        None => name.to_owned(),
    };
    write_status_line(out, 2, status, &heading);
    if groups.iter().all(|(key, _)| *key == (MatchStatus::No, None)) {
        return;
    }
    for &((status, ref reason), ref versions) in &groups {
        let list = VersionList { versions, status, default, shared_property: None };
        versions::write(view, &list, options, 4, out);
        match reason {
            Some(reason) => out.paragraph(6, format!("{}.", capitalize(reason))),
            None if status == MatchStatus::No => {
                let reason = regions::describe_unavailable(view, group.machines[0]);
                out.paragraph(6, format!("{}.", capitalize(&reason)));
            }
            None => {}
        }
    }
    let name = view.image_name(image.image);
    if let Some((MatchStatus::No, text)) =
        messages::describe_default(view, group, Some(name), &image.default)
        && status == MatchStatus::Yes
    {
        write_status_line(out, 4, MatchStatus::No, &text);
    }
}

/// Explains why no version of an image can be used.
fn exclusion_reason(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> String {
    let matcher = view.matcher;
    let (status, description) = pairs::image_status(view, group, image);
    let count: usize = image.groups.iter().map(|group| group.versions.len()).sum();
    let Some(newest) = image.groups.first() else {
        return description;
    };
    if !group.usable
        || status == MatchStatus::Unknown
        || newest.verdict == PairVerdict::UnknownArchitecture
    {
        return description;
    }
    let is_whole_image = count == matcher.range_of(image.image).len();
    if count == 1 && !is_whole_image {
        return match view.answer(group.machines[0], newest.versions[0]) {
            answer @ Answer::Incompatible(_) => {
                format!("{description}: {}", describe_answer(&answer))
            }
            _ => description,
        };
    }
    let noun = if is_whole_image { "version" } else { "requested version" };
    if let Some(idle) = image.groups.iter().find(|group| group.verdict == PairVerdict::Fits) {
        let version = idle.versions[0];
        let name = *matcher.versions()[version].version.version();
        let state = matcher.current(version, view.answers.now);
        return format!("only inactive {noun}s are compatible, such as {name}, which is {state}");
    }
    let reason = describe_answer(&view.answer(group.machines[0], newest.versions[0]));
    if image.groups.len() == 1 && count == 1 {
        reason
    } else if image.groups.len() == 1 {
        format!("{reason} ({})", pluralize(count, noun))
    } else {
        let name = *matcher.versions()[newest.versions[0]].version.version();
        format!("none of {} is compatible; {name}: {reason}", pluralize(count, noun))
    }
}

fn write_hint(view: &MappedResult<'_>, flag: &str, out: &mut Document) {
    if view.answers.machines.iter().any(|group| !group.images.is_empty()) {
        out.remark(|out| {
            out.blank();
            let text = format!("Add {flag} or --explain to see why.");
            out.paragraph(0, StyledText::new(text, TextStyle::DIMMED));
        });
    }
}
