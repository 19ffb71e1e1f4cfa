//! Draws the version calendar of a profile as an SVG timeline, with the same dates as tables.
//! Horizontal positions are percentages, so zooming only changes the SVG's width.

use crate::views::maintain::{render_dates, render_forced_updates, start_label};
use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_analysis::messages::pluralize;
use cpcap_analysis::uses::{EntryKey, EntryKind, EntryUsage, ProfileUses};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::{SECONDS_PER_DAY as DAY, Time};
use cpcap_base::sanitize::escape_name;
use cpcap_ops::maintain::{
    MissingUpgradePath, ProfileForecast, TimelineChange, VersionCalendar, VersionTimeline,
};
use maud::{Markup, html};

/// Heights in pixels. Keep them in sync with `calendar.css`.
const AXIS: usize = 36;
const ROW: usize = 26;
const BAR: usize = 16;
/// More distant dates are not drawn, so that a mistyped year cannot squeeze the timeline.
const MAX_DISTANCE: i64 = 12 * 365 * DAY;
/// The minimum time shown before and after the reference time.
const MIN_MARGIN: i64 = 120 * DAY;

/// Renders a calendar. `number` is its index on the page, and `explain` lists all names in full.
pub(super) fn render_calendar(
    timeline: &VersionCalendar<'_>,
    uses: Option<&ProfileUses<'_>>,
    number: usize,
    explain: bool,
) -> Markup {
    html! {
        (draw_calendars(&[(None, timeline)], uses, number))
        h3 { "Classification changes" }
        (render_dates(timeline, explain).html())
        @let moves = render_forced_updates(timeline, explain).html();
        @if !moves.0.is_empty() {
            h3 { "Forced updates" }
            (moves)
        }
    }
}

/// Draws two revisions above each other on a shared axis.
pub(super) fn draw_revisions([old, new]: &[VersionCalendar<'_>; 2], number: usize) -> Markup {
    draw_calendars(&[(Some("Before"), old), (Some("After"), new)], None, number)
}

/// A calendar with an optional heading.
type CalendarPart<'c, 'v> = (Option<&'static str>, &'c VersionCalendar<'v>);

fn draw_calendars(
    parts: &[CalendarPart<'_, '_>],
    uses: Option<&ProfileUses<'_>>,
    number: usize,
) -> Markup {
    let Some((_, VersionCalendar { profile, .. })) = parts.first() else {
        return html! {};
    };
    let scale = TimeScale::new(parts, profile);
    let rows = build_rows(parts);
    html! {
        (render_toolbar(parts))
        (render_legend(parts, profile, number))
        div.calendar {
            div.cal-axis-side {}
            div.cal-axis { (draw_axis(&scale)) }
            div.cal-names {
                @for row in &rows { (render_row_name(row, uses)) }
            }
            div.cal-scroll tabindex="0" role="group" aria-label="Versions over time" {
                (draw_chart(&rows, &scale))
            }
        }
    }
}

fn all_lifecycles<'c, 'v>(
    parts: &[CalendarPart<'c, 'v>],
) -> impl Iterator<Item = &'c VersionTimeline<'v>> {
    parts.iter().flat_map(|(_, timeline)| &timeline.timelines)
}

/// Renders the zoom buttons and the upgrade path toggle.
fn render_toolbar(parts: &[CalendarPart<'_, '_>]) -> Markup {
    html! {
        div.cal-tools {
            @if all_lifecycles(parts).any(|timeline| !timeline.targets.is_empty()) {
                label.check { input.cal-moves type="checkbox"; " Show upgrade paths" }
            }
            div.cal-zoom role="group" aria-label="Time range" hidden {
                @for (days, text) in [(92, "3 months"), (366, "1 year"), (1_096, "3 years"), (0, "All")] {
                    button type="button" data-days=(days) aria-pressed="false" { (text) }
                }
            }
        }
    }
}

/// Renders the legend for the classifications and symbols in use.
fn render_legend(
    parts: &[CalendarPart<'_, '_>],
    profile: &ProfileForecast<'_>,
    number: usize,
) -> Markup {
    let used: HashSet<&str> = all_lifecycles(parts)
        .flat_map(|timeline| {
            (timeline.changes.iter().map(|(_, stage)| *stage)).chain([timeline.first])
        })
        .map(stage_class)
        .collect();
    let known = Classification::ALL.map(Classification::as_str);
    let shown = known.into_iter().chain(["other"]).filter(|word| used.contains(word));
    html! {
        ul.cal-legend {
            @for word in shown {
                li {
                    svg width="28" height=(BAR) aria-hidden="true" { (draw_bar(word, "")) }
                    " " (word)
                }
            }
            @for change in TimelineChange::ALL.iter().filter(|change| all_lifecycles(parts).any(|lifecycle| lifecycle.difference == Some(**change))) {
                li { (change_symbol(*change)) " " (change.as_str()) }
            }
            @if parts.iter().any(|(_, timeline)| !timeline.profile.stuck.is_empty()) {
                li { b.red { "✕" } " expires with no upgrade path" }
            }
            li { b.cal-today { "┃" } " " (start_label(profile)) ": " (profile.now) }
        }
        @if number == 0 { (define_patterns()) }
    }
}

/// Defines the fill patterns and the arrowhead, once per page.
fn define_patterns() -> Markup {
    html! {
        svg.cal-patterns width="0" height="0" aria-hidden="true" {
            defs {
                pattern id="cal-preview" width="6" height="6" patternUnits="userSpaceOnUse" {
                    circle cx="3" cy="3" r="1.2" {}
                }
                pattern id="cal-deprecated" width="7" height="7" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)" {
                    rect width="3" height="7" {}
                }
                marker id="cal-arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7"
                    markerHeight="7" orient="auto" {
                    path d="M0 0 L8 4 L0 8 z" {}
                }
            }
        }
    }
}

/// A timeline row: a revision heading, a component heading or a version.
enum TimelineRow<'c, 'v> {
    Part(&'static str, bool),
    Heading(&'v str),
    Version(VersionRow<'c, 'v>),
}

/// The row of one version.
struct VersionRow<'c, 'v> {
    timeline: &'c VersionTimeline<'v>,
    /// The index of its calendar in the drawing.
    part: usize,
    /// The reference time.
    now: Time,
    /// The first case in which the version has no upgrade path.
    missing_path: Option<&'c MissingUpgradePath<'v>>,
}

fn build_rows<'c, 'v>(parts: &[CalendarPart<'c, 'v>]) -> Vec<TimelineRow<'c, 'v>> {
    let mut rows = Vec::new();
    for (part, (heading, calendar)) in parts.iter().enumerate() {
        let mut missing_paths = HashMap::new();
        for case in &calendar.profile.stuck {
            missing_paths.entry((case.image, case.version)).or_insert(case);
        }
        let row = |timeline: &'c VersionTimeline<'v>| VersionRow {
            timeline,
            part,
            now: calendar.profile.now,
            missing_path: missing_paths.get(&(timeline.image, timeline.version)).copied(),
        };
        rows.extend(heading.map(|text| TimelineRow::Part(text, calendar.timelines.is_empty())));
        for list in calendar.timelines.chunk_by(|a, b| a.image == b.image) {
            rows.push(TimelineRow::Heading(list[0].image.unwrap_or("Kubernetes")));
            rows.extend(list.iter().map(|timeline| TimelineRow::Version(row(timeline))));
        }
    }
    rows
}

/// Renders the symbol for an added, removed or changed version.
fn change_symbol(change: TimelineChange) -> Markup {
    let (sign, class) = match change {
        TimelineChange::Added => ("+", "green"),
        TimelineChange::Removed => ("−", "red"),
        TimelineChange::Changed => ("≠", "yellow"),
    };
    html! { b.(class) aria-hidden="true" { (sign) } }
}

fn render_row_name(row: &TimelineRow<'_, '_>, uses: Option<&ProfileUses<'_>>) -> Markup {
    let VersionRow { timeline, missing_path: stuck, .. } = match row {
        TimelineRow::Part(text, is_empty) => {
            return html! {
                div.cal-group.cal-part { (text) @if *is_empty { ": no versions" } }
            };
        }
        TimelineRow::Heading(text) => return html! { div.cal-group { (escape_name(text)) } },
        TimelineRow::Version(row) => row,
    };
    let key = EntryKey {
        what: match timeline.image {
            None => EntryKind::KubernetesVersion,
            Some(_) => EntryKind::ImageVersion,
        },
        image: timeline.image.unwrap_or_default(),
        name: timeline.version,
    };
    let used = uses.and_then(|uses| uses.listed(key)).map(describe_users).unwrap_or_default();
    html! {
        div.cal-name title=(escape_name(timeline.version)) {
            @if let Some(change) = timeline.difference { (change_symbol(change)) " " }
            @if stuck.is_some() {
                b.red title="expires with no upgrade path" { "✕" } " "
            }
            (escape_name(timeline.version))
            @if !used.is_empty() { " " small { (used) } }
            @if let Some(change) = timeline.difference { " " small { (change.as_str()) } }
        }
    }
}

/// Counts the Shoots and the NamespacedCloudProfiles that use an entry.
fn describe_users(entry: &EntryUsage<'_>) -> String {
    let children = entry.users.iter().filter(|user| user.item.body.profile().is_some());
    let children: HashSet<_> = children.map(|user| user.item.object_id()).collect();
    let counts = [(entry.objects() - children.len(), "Shoot"), (children.len(), "override")];
    let counts = counts.into_iter().filter(|(count, _)| *count > 0);
    counts.map(|(count, noun)| pluralize(count, noun)).collect::<Vec<_>>().join(", ")
}

/// The time range of the horizontal axis.
struct TimeScale {
    from: i64,
    until: i64,
    now: Time,
}

impl TimeScale {
    /// Covers all dates near the reference time, up to the end of the requested range.
    fn new(parts: &[CalendarPart<'_, '_>], profile: &ProfileForecast<'_>) -> Self {
        let now = profile.now.unix();
        let near = |date: &i64| now.saturating_sub(*date).saturating_abs() < MAX_DISTANCE;
        let dates = all_lifecycles(parts)
            .flat_map(|timeline| &timeline.changes)
            .map(|(date, _)| date.unix());
        let dates: Vec<i64> = dates.filter(near).collect();
        let first = dates.iter().min().map_or(now, |date| *date);
        let last = dates.iter().max().map_or(now, |date| *date);
        Self {
            from: first.saturating_sub(MIN_MARGIN / 2).min(now.saturating_sub(MIN_MARGIN)),
            until: last
                .saturating_add(MIN_MARGIN / 2)
                .max(now.saturating_add(MIN_MARGIN))
                .min(profile.range.1.unix()),
            now: profile.now,
        }
    }

    /// Maps a time to a position from 0 to 1.
    #[allow(clippy::cast_precision_loss)]
    fn fraction(&self, time: i64) -> f64 {
        let time = time.clamp(self.from, self.until);
        (time - self.from) as f64 / (self.until - self.from) as f64
    }

    fn x_position(&self, time: Time) -> String {
        format_percent(self.fraction(time.unix()))
    }

    fn contains(&self, time: Time) -> bool {
        (self.from..=self.until).contains(&time.unix())
    }

    /// Returns the length of the range in days.
    fn days(&self) -> i64 {
        (self.until - self.from) / DAY
    }

    /// Returns the months that start within the range.
    fn months(&self) -> Vec<Month> {
        let first = Time::from_unix(self.from).date();
        let Some(mut year) = first.get(..4).and_then(|year| year.parse::<i64>().ok()) else {
            return Vec::new();
        };
        let mut months = Vec::new();
        loop {
            for number in 1..=12 {
                let Ok(start) = Time::parse(&format!("{year:04}-{number:02}-01T00:00:00Z")) else {
                    return months;
                };
                if start.unix() > self.until {
                    return months;
                }
                if start.unix() >= self.from {
                    months.push(Month { year, number, start });
                }
            }
            year += 1;
        }
    }
}

struct Month {
    year: i64,
    number: usize,
    start: Time,
}

impl Month {
    const NAMES: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

    fn class(&self) -> &'static str {
        match self.number {
            1 => "year",
            4 | 7 | 10 => "quarter",
            _ => "month",
        }
    }
}

/// Formats a percentage precisely enough to distinguish days.
fn format_percent(part: f64) -> String {
    let text = format!("{:.3}", part * 100.0);
    format!("{}%", text.trim_end_matches('0').trim_end_matches('.'))
}

/// Draws the axis as a separate SVG, so that it can stay visible while the chart scrolls.
fn draw_axis(scale: &TimeScale) -> Markup {
    let now = scale.x_position(scale.now);
    html! {
        svg aria-hidden="true" width="100%" height=(AXIS) {
            @for month in scale.months() {
                @let x = scale.x_position(month.start);
                line class={ "cal-tick " (month.class()) } x1=(x) x2=(x) y1="20" y2=(AXIS) {}
                text class={ "cal-when " (month.class()) } x=(x) y="30" dx="4" {
                    @if month.number == 1 { (format!("{:04}", month.year)) }
                    @else { (Month::NAMES[month.number - 1]) }
                }
            }
            line.cal-now x1=(now) x2=(now) y1="14" y2=(AXIS) {}
            text.cal-now x=(now) y="11" text-anchor="middle" { (scale.now.date()) }
        }
    }
}

fn draw_chart(rows: &[TimelineRow<'_, '_>], scale: &TimeScale) -> Markup {
    let height = ROW * rows.len() + 4;
    let now = scale.x_position(scale.now);
    html! {
        svg.cal-chart role="img" aria-label="The same dates as in the tables below" width="100%"
            height=(height) data-days=(scale.days()) data-now=(now) {
            @for (index, row) in rows.iter().enumerate() {
                @let class = match row {
                    TimelineRow::Part(..) => "cal-list cal-part",
                    TimelineRow::Heading(_) => "cal-list",
                    TimelineRow::Version(row) if row.timeline.difference.is_some() => "cal-differs",
                    TimelineRow::Version(_) => "",
                };
                @if !class.is_empty() {
                    rect class=(class) width="100%" y=(index * ROW) height=(ROW) {}
                }
            }
            @for month in scale.months() {
                @let x = scale.x_position(month.start);
                line class={ "cal-tick " (month.class()) } x1=(x) x2=(x) y1="0" y2=(height) {}
            }
            @for (index, row) in rows.iter().enumerate() {
                @if let TimelineRow::Version(row) = row { (draw_stages(row, index * ROW, scale)) }
            }
            (draw_arrows(rows, scale))
            line.cal-now x1=(now) x2=(now) y1="0" y2=(height) {}
        }
    }
}

/// Draws a version's bars, and a cross if it expires with no upgrade path.
fn draw_stages(row: &VersionRow<'_, '_>, top: usize, scale: &TimeScale) -> Markup {
    let timeline = row.timeline;
    let starts =
        std::iter::once((Time::MIN, timeline.first)).chain(timeline.changes.iter().copied());
    let ends = timeline.changes.iter().map(|(date, _)| *date).chain([Time::MAX]);
    let y = top + (ROW - BAR) / 2;
    html! {
        @for ((start, stage), end) in starts.zip(ends) {
            @let (left, right) = (scale.fraction(start.unix()), scale.fraction(end.unix()));
            @if right > left {
                svg x=(format_percent(left)) y=(y) width=(format_percent(right - left)) height=(BAR) {
                    title { (stage_tooltip(timeline, stage, start, end)) }
                    @let cut = start > Time::MIN && start.unix() < scale.from;
                    @let since = if cut { " (began earlier)" } else { "" };
                    (draw_bar(stage_class(stage), &format!("{}{since}", escape_name(stage.as_str()))))
                }
            }
        }
        @if let Some(first) = row.missing_path {
            @let date = first.date.unwrap_or(row.now);
            @if scale.contains(date) {
                text.cal-stuck x=(scale.x_position(date)) y=(top + ROW / 2 + 5) text-anchor="middle" {
                    title { (escape_name(timeline.version)) ": " (first.reason) }
                    "✕"
                }
            }
        }
        (later_label(timeline, top, scale))
    }
}

/// Labels the right edge if the version changes again after the drawn range.
fn later_label(timeline: &VersionTimeline<'_>, top: usize, scale: &TimeScale) -> Markup {
    let is_later = timeline.changes.iter().any(|(date, _)| date.unix() > scale.until);
    html! {
        @if is_later {
            text.cal-later x="100%" y=(top + ROW / 2 + 4) dx="-6" text-anchor="end" { "later" }
        }
    }
}

/// Returns a tooltip such as `1.31.4 deprecated from … until …`.
fn stage_tooltip(
    timeline: &VersionTimeline<'_>,
    stage: CurrentClassification<'_>,
    start: Time,
    end: Time,
) -> String {
    let mut text = format!("{} {}", escape_name(timeline.version), escape_name(stage.as_str()));
    if start > Time::MIN {
        text += &format!(" from {start}");
    }
    if end < Time::MAX {
        text += &format!(" until {end}");
    }
    text
}

/// Draws a labelled bar that fills its SVG viewport.
fn draw_bar(class: &str, word: &str) -> Markup {
    html! {
        rect class={ "cal-stage " (class) } width="100%" height="100%" rx="3" {}
        @if matches!(class, "preview" | "deprecated") {
            rect width="100%" height="100%" rx="3" fill={ "url(#cal-" (class) ")" } {}
        }
        @if !word.is_empty() { text.cal-word x="6" y="12" { (word) } }
    }
}

fn stage_class(stage: CurrentClassification<'_>) -> &'static str {
    match stage {
        CurrentClassification::Known(known) => known.as_str(),
        CurrentClassification::Unknown(_) => "other",
    }
}

/// An arrow's x position, start y, end y and tooltip.
type Arrow = (String, usize, usize, String);

/// Draws the upgrade paths, offsetting arrows that would overlap.
fn draw_arrows(rows: &[TimelineRow<'_, '_>], scale: &TimeScale) -> Markup {
    let mut drawn: Vec<(Arrow, usize)> = Vec::new();
    let middle = |index: usize| index * ROW + ROW / 2;
    let timelines = || {
        rows.iter().enumerate().filter_map(|(index, row)| match row {
            TimelineRow::Version(row) => Some((index, row)),
            _ => None,
        })
    };
    let mut places = HashMap::new();
    for (index, row) in timelines() {
        let key = (row.part, row.timeline.image, row.timeline.version);
        places.entry(key).or_insert(index);
    }
    // For each date, the sorted lower ends of its arrows.
    let mut ends: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, row) in timelines() {
        let timeline = row.timeline;
        let date = timeline.expiration.unwrap_or(scale.now);
        if !scale.contains(date) {
            continue;
        }
        let x = scale.x_position(date);
        for target in &timeline.targets {
            if let Some(to) = places.get(&(row.part, timeline.image, target.version)) {
                let tooltip =
                    format!("{} → {}", escape_name(timeline.version), escape_name(target.version));
                let from = middle(index);
                let to = middle(*to);
                let ends = ends.entry(x.clone()).or_default();
                let before = ends.len() - ends.partition_point(|end| *end < from.min(to));
                ends.insert(ends.partition_point(|end| *end < from.max(to)), from.max(to));
                drawn.push(((x.clone(), from, to, tooltip), before));
            }
        }
    }
    let now = scale.x_position(scale.now);
    html! {
        g.cal-arrows {
            @for ((x, from, to, tooltip), before) in &drawn {
                @let beside = before + usize::from(*x == now);
                g transform=[(beside > 0).then(|| format!("translate({} 0)", beside * 5))] {
                    title { (tooltip) }
                    circle cx=(x) cy=(from) r="3" {}
                    line x1=(x) x2=(x) y1=(from) y2=(to) marker-end="url(#cal-arrow)" {}
                }
            }
        }
    }
}
