//! Lists versions with their current classification and upcoming changes.

use std::collections::BTreeSet;

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::matching::{DefaultFault, DefaultImageVersion, Matcher};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::printer::{MatchStatus, version_name};
use crate::wrap::display_width;
use crate::{Document, StyledText};

/// Longer runs of versions with the same classification are summarized.
const SHOWN: usize = 3;

/// One version, or a summary of several.
struct VersionLine {
    status: MatchStatus,
    version: String,
    description: String,
}

/// The versions to list, and how to annotate them.
pub(super) struct VersionList<'l> {
    /// Version indexes, newest first.
    pub versions: &'l [usize],
    /// The status of the active versions.
    pub status: MatchStatus,
    /// The version to label as the default.
    pub default: Option<usize>,
    /// The shared property to mention in a summary line, such as `flavors`.
    pub shared_property: Option<&'static str>,
}

/// Writes one line per version or summary.
pub(super) fn write(
    view: &MappedResult<'_>,
    list: &VersionList<'_>,
    options: MatchDisplayOptions,
    indent: usize,
    out: &mut Document,
) {
    let matcher = view.matcher;
    let now = view.answers.now;
    let mut lines = Vec::new();
    // Group by classification, most useful first.
    let mut states: Vec<CurrentClassification<'_>> = Vec::new();
    for version in list.versions {
        let state = matcher.current(*version, now);
        if !states.contains(&state) {
            states.push(state);
        }
    }
    states.stable_sort_by_key(|state| display_rank(*state));
    for state in states {
        let group: Vec<usize> = list
            .versions
            .iter()
            .copied()
            .filter(|version| matcher.current(*version, now) == state)
            .collect();
        let fold = group.len() > SHOWN && !options.expand;
        let individual = if fold { &group[..1] } else { &group[..] };
        lines.extend(individual.iter().map(|version| version_line(matcher, *version, list, now)));
        if fold {
            lines.push(summary_line(matcher, &group[1..], state, list, now));
        }
    }
    let column = lines.iter().map(|line| display_width(&line.version)).max().unwrap_or(0);
    for line in lines {
        let pad = column + 2 - display_width(&line.version);
        let fits = indent + 4 + column + display_width(&line.description) <= options.width;
        let description =
            if fits { format!("{:pad$}{}", "", line.description) } else { String::new() };
        out.line([
            " ".repeat(indent).into(),
            line.status.span(),
            StyledText::from(format!(" {}{description}", line.version)),
        ]);
        if !fits {
            out.paragraph(indent + 4, line.description);
        }
    }
}

fn version_line(
    matcher: &Matcher<'_, '_>,
    index: usize,
    list: &VersionList<'_>,
    now: Time,
) -> VersionLine {
    let version = version_name(matcher, index);
    let lead = if list.default == Some(index) { "default; " } else { "" };
    let description =
        format!("{lead}{}", describe_lifecycle(&matcher.versions()[index].version.expirable, now));
    VersionLine {
        status: current_status(list.status, matcher.current(index, now)),
        version: escape_line(&version).into_owned(),
        description: escape_line(&description).into_owned(),
    }
}

fn summary_line(
    matcher: &Matcher<'_, '_>,
    versions: &[usize],
    state: CurrentClassification<'_>,
    list: &VersionList<'_>,
    now: Time,
) -> VersionLine {
    let same =
        list.shared_property.map_or_else(String::new, |property| format!(", same {property}"));
    let last = versions.last().map_or_else(String::new, |last| version_name(matcher, *last));
    let mut description = format!("{}, down to {last}", classification_name(state));
    let dates: BTreeSet<Time> = versions
        .iter()
        .filter_map(|index| {
            upcoming_changes(&matcher.versions()[*index].version.expirable, now)
                .first()
                .map(|next| next.0)
        })
        .collect();
    match (dates.first(), dates.last()) {
        (Some(first), Some(last)) if first == last => {
            description += &format!("; next change {}", format_time(*first));
        }
        (Some(first), Some(last)) => {
            description +=
                &format!("; next changes {} to {}", format_time(*first), format_time(*last));
        }
        _ => {}
    }
    VersionLine {
        status: current_status(list.status, state),
        version: format!("… and {} more{same}", versions.len()),
        description: escape_line(&description).into_owned(),
    }
}

/// Returns the display order of a classification.
pub(super) fn display_rank(state: CurrentClassification<'_>) -> usize {
    match state {
        CurrentClassification::Known(Classification::Supported) => 0,
        CurrentClassification::Unknown(_) => 1,
        CurrentClassification::Known(Classification::Preview) => 2,
        CurrentClassification::Known(Classification::Deprecated) => 3,
        CurrentClassification::Known(Classification::Unavailable) => 4,
        CurrentClassification::Known(Classification::Expired) => 5,
    }
}

fn current_status(status: MatchStatus, state: CurrentClassification<'_>) -> MatchStatus {
    if state.is_active() || status == MatchStatus::No { status } else { MatchStatus::Inactive }
}

fn classification_name(state: CurrentClassification<'_>) -> String {
    match state {
        CurrentClassification::Known(known) => known.as_str().to_owned(),
        CurrentClassification::Unknown(word) => format!("unknown classification `{word}`"),
    }
}

fn upcoming_changes<'t>(
    version: &ExpirableVersion<'t>,
    now: Time,
) -> Vec<(Time, CurrentClassification<'t>)> {
    // A stage counts once its start is strictly in the past.
    version.transitions().into_iter().filter(|change| change.0 >= now).collect()
}

/// Describes the current classification, its start date and all upcoming changes.
pub fn describe_lifecycle(version: &ExpirableVersion<'_>, now: Time) -> String {
    let mut text = classification_name(version.classification_at(now));
    let changes = version.transitions();
    if let Some((since, _)) = changes.iter().rev().find(|change| change.0 < now) {
        text += &format!(" since {}", format_time(*since));
    }
    for (from, to) in upcoming_changes(version, now) {
        text += &if to == Classification::Expired {
            format!(", expires {}", format_time(from).trim_end_matches("T23:59:59Z"))
        } else {
            format!(", {} from {}", classification_name(to), format_time(from))
        };
    }
    text
}

/// Formats a time, omitting the time of day at midnight.
fn format_time(time: Time) -> String {
    let text = time.to_string();
    text.strip_suffix("T00:00:00Z").map(str::to_owned).unwrap_or(text)
}

/// Returns the index of the default version, if there is one.
pub(super) fn default_index(
    matcher: &Matcher<'_, '_>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
) -> Option<usize> {
    match default {
        Ok(DefaultImageVersion::Chosen { version, .. }) => Some(matcher.position_of(version)),
        Ok(DefaultImageVersion::Kept) | Err(_) => None,
    }
}
