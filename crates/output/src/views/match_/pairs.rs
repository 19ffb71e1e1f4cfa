//! The detailed result for a machine type and an image: versions, capability comparison and
//! selected flavor.

use cpcap_analysis::messages::answers::{describe_answer, summarize_answer};
use cpcap_analysis::messages::capitalize;
use cpcap_analysis::messages::kubelets::NO_KUBERNETES;
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{
    DefaultFault, DefaultImageVersion, ImageAnswer, MachineGroup, PairVerdict, VersionGroup,
};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::comparison::{self, ComparisonTable};
use crate::views::match_::printer::{MatchStatus, version_name, write_status_line};
use crate::views::match_::versions::{self, VersionList, default_index};
use crate::views::match_::{
    MatchDisplayOptions, artifacts, bit_table, messages, regions, selection,
};
use crate::{Document, StyledText};

pub(super) const UNUSABLE: &str = "not usable (usable: false), so new worker pools are rejected";

/// Writes the result for one machine type group and one image.
type PairWriter<'v> = fn(
    &MappedResult<'v>,
    &MachineGroup<'v, 'v, 'v>,
    &ImageAnswer<'v, 'v, 'v>,
    MatchDisplayOptions,
    &mut Document,
);

pub(super) fn write<'v>(
    view: &MappedResult<'v>,
    options: MatchDisplayOptions,
    write_pair: PairWriter<'v>,
    out: &mut Document,
) {
    for group in &view.answers.machines {
        if !group.usable {
            out.blank();
            let text = format!(
                "{}: {} {UNUSABLE}",
                options.join_names(&messages::machine_names(view, group)),
                MatchStatus::No.symbol()
            );
            out.paragraph(0, StyledText::new(text, MatchStatus::No.style()));
            continue;
        }
        for image in &group.images {
            out.blank();
            write_pair(view, group, image, options, out);
        }
        write_default(view, group, None, &group.default, 0, out);
    }
}

/// Compares the machine type with every flavor of every version.
pub(super) fn write_pair(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let name = view.image_name(image.image);
    let (status, description) = image_status(view, group, image);
    let heading = format!(
        "{} × {name}: {} {description}",
        options.join_names(&messages::machine_names(view, group)),
        status.symbol()
    );
    out.paragraph(0, StyledText::new(heading, status.style()));
    regions::write_unavailable(view, group.machines[0], 2, options, out);
    if image.groups.is_empty() {
        return;
    }
    let same = if view.matcher.vocabulary().is_empty() { "architectures" } else { "flavors" };
    for versions in &image.groups {
        out.blank();
        let statuses = versions.versions.iter().map(|version| {
            if view.lacks_kubernetes(*version) {
                return (MatchStatus::No, *version);
            }
            (MatchStatus::for_answer(&view.answer(group.machines[0], *version)), *version)
        });
        let mut by_status = group_by_key(statuses);
        by_status.stable_sort_by_key(|(status, _)| *status);
        for &(status, ref versions) in &by_status {
            let default = default_index(view.matcher, &image.default);
            let list = VersionList { versions, status, default, shared_property: Some(same) };
            versions::write(view, &list, options, 2, out);
        }
        write_selection(view, group, versions, options, out);
    }
    out.blank();
    if let Some(text) = messages::describe_alternative(view, group, image) {
        out.paragraph(0, text);
    }
    write_default(view, group, Some(name), &image.default, 0, out);
}

/// Summarizes whether a new worker pool can use any version of an image.
pub(super) fn image_status(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, String) {
    let (status, description) = summarize_versions(view, group, image);
    let machine = group.machines[0];
    let mut compatible = image.fitting.iter();
    if group.usable
        && view.has_unknown_version(image.image)
        && !compatible.clone().any(|version| view.can_start(machine, *version))
    {
        return (MatchStatus::Unknown, "unknown, because a version is invalid".to_owned());
    }
    // With `--region`, a version must also be able to start there.
    if image.fitting.is_empty() || compatible.any(|version| view.can_start(machine, *version)) {
        (status, description)
    } else {
        (MatchStatus::No, regions::describe_unavailable(view, machine))
    }
}

/// Summarizes the best answer among the requested versions.
fn summarize_versions(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, String) {
    let machine = group.machines[0];
    if !group.usable {
        return (MatchStatus::No, UNUSABLE.to_owned());
    }
    let Some(newest) = image.groups.first() else {
        return (MatchStatus::No, "the image has no versions".to_owned());
    };
    let usable = image.fitting.iter().filter(|version| !view.lacks_kubernetes(**version));
    if let Some(best) = usable.map(|version| view.answer(machine, *version)).min() {
        let default = default_index(view.matcher, &image.default);
        let default = default.filter(|version| image.fitting.contains(version));
        return match (&best, default.map(|version| view.answer(machine, version))) {
            (Answer::Runs, Some(Answer::Doubtful(_))) => {
                (MatchStatus::Caveat, "the default version does not boot".to_owned())
            }
            (Answer::Runs, _) if default.is_some_and(|version| view.lacks_kubernetes(version)) => {
                (MatchStatus::Caveat, "no pool can use the default version".to_owned())
            }
            (Answer::Runs, _) => (MatchStatus::Yes, summarize_answer(&best)),
            _ => (MatchStatus::Caveat, summarize_answer(&best)),
        };
    }
    if !image.fitting.is_empty() {
        return (MatchStatus::No, NO_KUBERNETES.to_owned());
    }
    let matcher = view.matcher;
    let count: usize = image.groups.iter().map(|group| group.versions.len()).sum();
    let is_whole_image = count == matcher.range_of(image.image).len();
    let name = version_name(matcher, newest.versions[0]);
    if image.groups.iter().any(|group| group.verdict == PairVerdict::Fits) {
        let description = match count {
            _ if is_whole_image => "compatible only with inactive versions".to_owned(),
            1 => {
                let state = matcher.current(newest.versions[0], view.answers.now);
                format!("compatible with {name}, which is {state}")
            }
            _ => "of the requested versions, only inactive ones are compatible".to_owned(),
        };
        return (MatchStatus::Inactive, description);
    }
    let summary = summarize_answer(&view.answer(machine, newest.versions[0]));
    let description = match count {
        _ if is_whole_image || newest.verdict == PairVerdict::UnknownArchitecture => summary,
        1 => format!("{summary} with {name}"),
        _ => format!("{summary} with the {count} requested versions"),
    };
    (MatchStatus::No, description)
}

/// Writes the comparison and the flavor selection, followed by the provider images.
pub(super) fn write_selection(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    write_comparison(view, group, versions, options, out);
    if versions.verdict == PairVerdict::Fits {
        artifacts::write(view, group.machines[0], &versions.versions, options, out);
    }
}

/// Writes the capability comparison and the flavor selection for a machine type group and a version
/// group.
pub(super) fn write_comparison(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let machine = group.machines[0];
    let version = versions.versions[0];
    let matcher = view.matcher;
    let legacy = matcher.vocabulary().is_empty();
    let compared = matcher.compare(view.origins, machine, version);
    let has_fallback = compared.selection.compatible.len() > 1
        && artifacts::has_fallback_flavor(view, machine, &versions.versions);
    if !compared.flavors.is_empty() {
        let table =
            ComparisonTable::new(matcher, &matcher.versions()[version], &compared, has_fallback);
        comparison::write(&table, options, out);
    }
    let answer = view.answer(machine, version);
    if let Answer::Incompatible(_) = answer {
        let reason = describe_answer(&answer);
        write_status_line(out, 2, MatchStatus::No, &format!("Incompatible: {reason}."));
    } else if compared.flavors.is_empty() {
        out.paragraph(2, selection::NO_FLAVORS);
    }
    if let Answer::Doubtful(_) = answer {
        let text = format!("{}.", capitalize(&describe_answer(&answer)));
        write_status_line(out, 2, MatchStatus::Caveat, &text);
    }
    if !legacy {
        selection::write_steps(view, (machine, version), &compared, has_fallback, out);
        if options.explain {
            bit_table::write(view, (machine, version), &compared.selection, options, out);
        }
    }
}

pub(super) fn write_default(
    view: &MappedResult<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
    indent: usize,
    out: &mut Document,
) {
    if let Some((status, text)) = messages::describe_default(view, group, image, default) {
        write_status_line(out, indent, status, &text);
    }
}
