//! The HTML page of `cpcap diff`: the report, a compatibility table and version calendars.

use maud::{Markup, html};
use serde::Serialize;

use crate::analysis::impact::ImpactKind;
use crate::analysis::messages::{quoted, quoted_list};
use crate::base::model::time::Time;
use crate::base::sanitize::{escape_line, escape_name};
use crate::ops::assessment::Category;
use crate::ops::maintain::VersionCalendar;
use crate::output::html::render_message;
use crate::output::pages::{PageSection, calendar, render_page};
use crate::output::views::diff::{
    CellChange, ChangeMatrix, ChangeReport, EntryMarker, ReportEntry, ReportStatus,
};
use crate::output::views::maintain::render_calendar_changes;

/// The maximum number of versions in all calendars. More would make the page slow to open.
const MAX_DRAWN_VERSIONS: usize = 400;

/// The compared inputs, as given on the command line.
pub(crate) enum ComparedInputs {
    /// A git revision range and the paths within it. No paths means the whole repository.
    Git(String, Vec<String>),
    Paths(Vec<String>),
}

/// The inputs and the reference time of a comparison.
pub(crate) struct ComparisonInfo {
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
                    format!(
                        "{revisions} (only {})",
                        quoted_list(paths.iter().map(String::as_str))
                    )
                }
            }
            ComparedInputs::Paths(paths) => {
                let paths: Vec<String> = paths.iter().map(|path| quoted(path)).collect();
                paths.join(" with ")
            }
        };
        let origin = if self.is_time_explicit {
            "--now"
        } else {
            "current time"
        };
        format!("Compares {inputs} as of {} ({origin}).", self.now)
    }
}

/// Renders the page. `calendars` has both revisions of each profile whose versions or dates change,
/// `data` is embedded as JSON, and `quiet` omits the verdict and explanations.
pub(crate) fn render_diff_page(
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
    for (section, entries) in report.sections() {
        sections.push(report_section(section, &entries));
    }
    if !report.matrices.is_empty() {
        let body = html! { @for matrix in &report.matrices { (matrix_table(matrix)) } };
        let heading = "Affected machine types and images";
        sections.push(PageSection::new("combinations", heading, body));
    }
    sections.extend(calendar_sections(calendars, quiet));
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
    for calendar in calendars.iter_mut().flatten().filter(|_| !complete) {
        calendar.retain_versions(|timeline| timeline.difference.is_some());
    }
    let (mut budget, mut drawn) = (MAX_DRAWN_VERSIONS, 0);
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

fn verdict_banner(report: &ChangeReport) -> Markup {
    let class = match report.status {
        ReportStatus::Passed => "yes",
        ReportStatus::Risky | ReportStatus::Unknown => "mixed",
        ReportStatus::Incomplete | ReportStatus::Failed => "wrong",
    };
    html! {
        p.verdict.(class) { b { (report.status.symbol()) } " " (render_message(&report.headline)) }
        @for line in report.closing_lines().chain([&report.hint]) {
            @if !line.is_empty() { p { (render_message(line)) } }
        }
    }
}

fn report_section(section: Category, entries: &[&ReportEntry]) -> PageSection {
    let (id, class) = match section {
        Category::Error => ("errors", "wrong"),
        Category::Risk => ("risks", "mixed"),
        Category::Denied => ("denied", "wrong"),
        Category::Unknown => ("open", "mixed"),
        Category::Gap => ("gaps", "mixed"),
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
                    li.(if entry.marker == EntryMarker::Failure { "wrong" } else { class }) {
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
    PageSection::new(id, section.heading(), body)
}

fn entry_body(entry: &ReportEntry) -> Markup {
    html! {
        b.kind { (entry.marker.symbol()) } " " (render_message(&entry.text))
        @if !entry.location.is_empty() { " " span.place { "(" (escape_line(&entry.location)) ")" } }
        @for detail in &entry.details { div.impact-detail { (render_message(detail)) } }
        @if !entry.affected.is_empty() {
            details.impact-detail {
                summary { "All " (entry.affected.len()) " affected Shoots" }
                div.affected { @for name in &entry.affected { div { (escape_line(name)) } } }
            }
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
