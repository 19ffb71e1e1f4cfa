//! The HTML page of `cpcap diff`: the report, a compatibility table and version calendars.

use cpcap_analysis::messages::{pluralize, quoted, quoted_list};
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_compare::impact::ImpactKind;
use cpcap_compare::verdict::Category;
use cpcap_ops::maintain::VersionCalendar;
use maud::{Markup, html};
use serde::Serialize;
use similar::ChangeTag;

use crate::html::render_message;
use crate::pages::{PageSection, calendar, render_page};
use crate::views::diff::section_heading;
use crate::views::diff::{
    CellChange, ChangeMatrix, ChangeReport, EntryMarker, LandscapeResult, ReportEntry,
    ReportStatus, TimelineTable,
};
use crate::views::maintain::render_calendar_changes;

/// The maximum number of versions in all calendars. More would make the page slow to open.
const MAX_DRAWN_VERSIONS: usize = 400;

/// The compared inputs, as given on the command line.
pub enum ComparedInputs {
    /// A git revision range and the paths within it. No paths means the whole repository.
    Git(String, Vec<String>),
    Paths(Vec<String>),
}

/// The inputs and the reference time of a comparison.
pub struct ComparisonInfo {
    pub inputs: ComparedInputs,
    pub now: Time,
    /// Whether the time was set on the command line.
    pub is_time_explicit: bool,
}

impl ComparisonInfo {
    fn subtitle(&self) -> String {
        let inputs = match &self.inputs {
            ComparedInputs::Git(range, paths) => {
                let revisions = if range.contains("..") {
                    format!("the git revisions {}", quoted(range))
                } else {
                    format!("the work tree with {}", quoted(range))
                };
                if paths.is_empty() {
                    revisions
                } else {
                    format!("{revisions} (only {})", quoted_list(paths.iter().map(String::as_str)))
                }
            }
            ComparedInputs::Paths(paths) => {
                let paths: Vec<String> = paths.iter().map(|path| quoted(path)).collect();
                paths.join(" with ")
            }
        };
        let origin = if self.is_time_explicit { "--now" } else { "current time" };
        format!("Compares {inputs} as of {} ({origin}).", self.now)
    }
}

/// Renders the page. `calendars` has both revisions of each profile whose versions or dates change,
/// `data` is embedded as JSON, and `quiet` omits the verdict and explanations.
pub fn render_diff_page(
    report: &ChangeReport,
    compared: &ComparisonInfo,
    calendars: Vec<[VersionCalendar<'_>; 2]>,
    data: &impl Serialize,
    quiet: bool,
) -> String {
    let mut sections = Vec::new();
    if !quiet {
        let body = verdict_banner(report);
        sections.push(PageSection::new("verdict", "Verdict", body));
    }
    if !report.landscapes.is_empty() {
        let body = landscape_table(&report.landscapes);
        sections.push(PageSection::new("landscapes", "Landscapes", body));
    }
    if !report.timeline.rows.is_empty() {
        let body = timeline_table(&report.timeline);
        sections.push(PageSection::new("timeline", "Timeline", body));
    }
    for (section, entries) in report.sections() {
        sections.push(report_section(section, &entries));
    }
    if !report.matrices.is_empty() {
        let body = html! { @for matrix in &report.matrices { (matrix_table(matrix)) } };
        let heading = "Affected machine types and images";
        sections.push(PageSection::new("combinations", heading, body));
    }
    sections.extend(calendar_sections(calendars, quiet));
    let closing = report.closing_lines().chain([&report.hint]).chain(&report.acceptances);
    let closing: Vec<&String> = closing.filter(|line| !line.is_empty()).collect();
    if !quiet && !closing.is_empty() {
        let body = html! { @for line in closing { p { (render_message(line)) } } };
        sections.push(PageSection::new("totals", "Summary", body).unlisted());
    }
    render_page(&report.title, &compared.subtitle(), None, &sections, data)
}

/// Draws each calendar before and after the change. Above the size limit, unchanged versions are
/// dropped first, then whole calendars.
fn calendar_sections(
    mut calendars: Vec<[VersionCalendar<'_>; 2]>,
    quiet: bool,
) -> Vec<PageSection> {
    let size = |[old, new]: &[VersionCalendar<'_>; 2]| old.timelines.len() + new.timelines.len();
    let complete = calendars.iter().map(size).sum::<usize>() <= MAX_DRAWN_VERSIONS;
    if !complete {
        for calendar in calendars.iter_mut().flatten() {
            calendar.retain_versions(|timeline| timeline.difference.is_some());
        }
    }
    let mut budget = MAX_DRAWN_VERSIONS;
    let mut drawn = 0;
    let mut sections = Vec::new();
    for (index, revisions) in calendars.iter().enumerate() {
        let is_drawn = size(revisions) <= budget;
        let body = html! {
            @if is_drawn {
                @if !complete {
                    p.remark { "There are too many versions to draw, so only changed ones are shown." }
                } @else if !quiet {
                    p.remark { "Only components with a changed version or date are shown." }
                }
                (calendar::draw_revisions(revisions, drawn))
            } @else {
                p.remark { "There are too many changed versions to draw." }
            }
            h3 { "Changed versions" }
            (render_calendar_changes(revisions).html())
        };
        if is_drawn {
            budget -= size(revisions);
            drawn += 1;
        }
        sections.push(if calendars.len() == 1 {
            PageSection::new("calendar", "Calendar before and after", body)
        } else {
            let name = revisions[1].profile.name.to_string();
            let heading = format!("Calendar of {} before and after", escape_name(&name));
            PageSection::new(format!("calendar-{}", index + 1), heading, body)
        });
    }
    sections
}

fn status_class(status: ReportStatus) -> &'static str {
    match status {
        ReportStatus::Passed => "yes",
        ReportStatus::Unknown => "gap",
        ReportStatus::Risky => "mixed",
        ReportStatus::Incomplete | ReportStatus::Failed => "wrong",
    }
}

fn verdict_banner(report: &ChangeReport) -> Markup {
    html! {
        p.verdict.(status_class(report.status)) {
            b { (report.status.symbol()) } " " (render_message(&report.headline))
        }
    }
}

fn landscape_table(landscapes: &[LandscapeResult]) -> Markup {
    html! {
        div.scroll tabindex="0" role="group" aria-label="Result by landscape" {
            table.plan {
                thead { tr { th scope="col" { "Landscape" } th scope="col" { "Result" } } }
                tbody {
                    @for landscape in landscapes {
                        tr {
                            th scope="row" { (escape_line(&landscape.name)) }
                            td {
                                b.kind.(status_class(landscape.status)) { (landscape.status.symbol()) }
                                " " (render_message(&landscape.headline))
                                br;
                                small { (render_message(&landscape.totals)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn timeline_table(timeline: &TimelineTable) -> Markup {
    html! {
        div.scroll tabindex="0" role="group" aria-label="Events by time" {
            table.plan {
                @if timeline.shoot_columns.len() > 1 { caption { "The numbers are Shoots." } }
                thead { tr { @for heading in timeline.header() { th scope="col" { (escape_line(heading)) } } } }
                tbody {
                    @for row in &timeline.rows {
                        tr {
                            th scope="row" { (row.when) }
                            td {
                                @for line in &row.lines() { div { (escape_line(line)) } }
                                @if row.names.len() > 1 {
                                    (collapsed_list(&format!("{} Shoots", row.names.len()), &row.names))
                                }
                            }
                            @for shoots in &row.shoots { td.number { (escape_line(shoots)) } }
                        }
                    }
                }
            }
        }
    }
}

fn collapsed_list(summary: &str, lines: &[String]) -> Markup {
    html! {
        details.impact-detail {
            summary { (summary) }
            div.affected { @for line in lines { div { (escape_line(line)) } } }
        }
    }
}

fn entry_class(entry: &ReportEntry, section_class: &'static str) -> &'static str {
    match entry.marker {
        EntryMarker::Failure | EntryMarker::Missing => "wrong",
        EntryMarker::Unknown => "gap",
        _ => section_class,
    }
}

fn report_section(section: Category, entries: &[&ReportEntry]) -> PageSection {
    let (id, class) = match section {
        Category::Error => ("errors", "wrong"),
        Category::Risk => ("risks", "mixed"),
        Category::Denied => ("denied", "wrong"),
        Category::Unknown => ("open", "mixed"),
        Category::NotApplied => ("not-applied", "mixed"),
        Category::Gap => ("gaps", "gap"),
        Category::Blocker => ("blockers", "mixed"),
        Category::Policy => ("policy", "mixed"),
        Category::Accepted => ("accepted", "accepted"),
        Category::Nodes => ("nodes", "plain"),
        Category::Warning => ("warnings", "mixed"),
        Category::Existing => ("existing", "plain"),
        Category::Advice => ("advice", "plain"),
        Category::Unanalyzed => ("unanalyzed", "plain"),
        Category::Routine => ("objects", "plain"),
        Category::Note => ("notes", "plain"),
    };
    let body = html! {
        @for (object, entries) in ReportEntry::group_by_object(entries) {
            @if !object.is_empty() { h3 { (escape_line(object)) } }
            ul.impacts {
                @for entry in entries {
                    li.(entry_class(entry, class)) {
                        (entry_body(entry))
                        @if !entry.similar.is_empty() {
                            details {
                                summary { (entry.similar.len()) " more like this" }
                                @for entry in &entry.similar {
                                    div {
                                        @if entry.object != object { (escape_line(&entry.object)) ": " }
                                        (entry_body(entry))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    };
    PageSection::new(id, section_heading(section), body)
}

fn entry_body(entry: &ReportEntry) -> Markup {
    html! {
        b.kind { (entry.marker.symbol()) } " " (render_message(&entry.text))
        @if let Some(location) = &entry.location { " " span.place { "(" (escape_line(&location.to_string())) ")" } }
        @for detail in &entry.details { div.impact-detail { (render_message(&detail.line())) } }
        @if !entry.diff.is_empty() {
            pre.value-diff {
                @for line in &entry.diff {
                    @match line.tag {
                        ChangeTag::Delete => del { (escape_line(&line.line())) },
                        ChangeTag::Insert => ins { (escape_line(&line.line())) },
                        ChangeTag::Equal => (escape_line(&line.line())),
                    }
                    "\n"
                }
            }
        }
        @if entry.abbreviates_shoots() {
            @let shoots: Vec<_> = entry.affected.iter().map(|shoot| shoot.describe(true)).collect();
            (collapsed_list(&format!("All {} affected Shoots", shoots.len()), &shoots))
        }
        @if !entry.other_locations.is_empty() {
            @let locations: Vec<_> = entry.other_locations.iter().map(ToString::to_string).collect();
            (collapsed_list(&pluralize(locations.len(), "other location"), &locations))
        }
    }
}

fn matrix_table(matrix: &ChangeMatrix) -> Markup {
    html! {
        h3 { (escape_line(&matrix.object)) }
        div.scroll.sheet-box tabindex="0" role="group" aria-label="Machine types by image version" {
            table.sheet.changes {
                thead {
                    tr {
                        th.corner scope="col" { "Machine type" }
                        @for column in &matrix.columns { th scope="col" { (escape_name(column)) } }
                    }
                }
                tbody {
                    @for (machines, cells) in matrix.rows() {
                        tr {
                            th scope="row" {
                                @for (index, machine) in machines.iter().enumerate() {
                                    @if index > 0 { ", " }
                                    (escape_name(machine))
                                }
                            }
                            @for cell in &cells { (matrix_cell(cell)) }
                        }
                    }
                }
            }
        }
    }
}

fn matrix_cell(changes: &[&CellChange]) -> Markup {
    let class = match changes.iter().map(|change| change.kind).min() {
        None => "no",
        Some(ImpactKind::Compatible) => "yes",
        Some(ImpactKind::Flavor | ImpactKind::Artifact) => "mixed",
        Some(_) => "wrong",
    };
    html! {
        td class=(class) {
            @for change in changes {
                div { (change.label) @for value in &change.values { br; small { (escape_line(value)) } } }
            }
        }
    }
}
