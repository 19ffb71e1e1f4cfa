//! The HTML page of `cpcap maintain`: a summary, the results per Shoot, and version calendars.

use cpcap_analysis::messages::pluralize;
use cpcap_analysis::uses::UsageIndex;
use cpcap_base::model::natural::natural_all;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_name;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_ops::maintain::{ShootForecast, SimulatedShoot, UpdateOutcome, VersionCalendar};
use maud::{Markup, html};

use crate::pages::{PageSection, calendar, fleet_chart, render_page};
use crate::profile_order::order_parents_first;
use crate::views::maintain::{MaintainJson, MaintenanceSummary, list_updates};
use crate::views::maintain::{describe_profile, describe_range, write_shoot};
use crate::views::unknown::append_unknown;
use crate::views::uses::{UsageFilter, UsesView};
use crate::{Document, add_landscape_to_title};

/// The level of detail.
#[derive(Clone, Copy, Debug)]
pub struct MaintainPageOptions<'a> {
    pub summary: &'a MaintenanceSummary<'a>,
    /// One entry for each Shoot in the report.
    pub shoots: &'a [SimulatedShoot<'a>],
    /// Whether to show the windows of each Shoot.
    pub lists_shoots: bool,
    /// List all names, and explain why each version is not a target.
    pub explain: bool,
    /// Omit legends and explanations.
    pub quiet: bool,
}

/// Renders the page.
pub fn render_maintain_page(
    json: &MaintainJson<'_>,
    calendars: &[VersionCalendar<'_>],
    uses: &UsageIndex<'_>,
    sources: &Sources,
    now: Time,
    options: MaintainPageOptions<'_>,
) -> String {
    let report = json.report;
    let MaintainPageOptions { summary, explain, quiet, .. } = options;
    let mut sections = Vec::new();
    if !json.unknown.is_empty() {
        let body = append_unknown(Document::default(), json.unknown).html();
        sections.push(PageSection::new("unknown", "Unknown", body));
    }
    if report.shoots.len() > usize::from(options.lists_shoots) {
        let updates: Vec<_> = report.shoots.iter().map(list_updates).collect();
        let body = html! {
            div.headline { (summary.headline().html()) }
            (fleet_chart::draw_chart(&updates, now))
            (summary.tables(false).quiet(quiet).html())
        };
        sections.push(PageSection::new("summary", "Summary", body));
    }
    if let Some(projects) = &summary.projects {
        let body = projects.document().quiet(quiet).html();
        sections.push(PageSection::new("projects", "Projects", body));
    }
    if options.lists_shoots && !report.shoots.is_empty() {
        let body = render_shoots(&report.shoots, options);
        sections.push(PageSection::new("shoots", "Shoots", body));
    }
    let ordered = order_parents_first(calendars, |calendar| calendar.profile.name.into());
    for (number, timeline) in ordered.into_iter().enumerate() {
        let profile_uses = uses.of(timeline.item);
        let (id, heading) = if calendars.len() > 1 {
            let name = timeline.profile.name.to_string();
            let heading = format!("Calendar of {}", escape_name(&name));
            (format!("calendar-{}", number + 1), heading)
        } else {
            ("calendar".to_owned(), "Calendar".to_owned())
        };
        let body = calendar::render_calendar(timeline, profile_uses, number, explain);
        sections.push(PageSection::new(id, heading, body));
    }
    if uses.shoots + uses.children > 0 {
        let view = UsesView {
            uses,
            sources,
            filter: UsageFilter::Used,
            expand: true,
            images: None,
            searched_pools: None,
        };
        let body = view.markdown().quiet(quiet).html();
        sections.push(PageSection::new("uses", "Usage", body));
    }
    let title = match (&report.shoots[..], calendars) {
        ([], [calendar]) => calendar.profile.name.to_string(),
        ([], _) => pluralize(calendars.len(), "profile"),
        ([shoot], _) => qualified_name(shoot.namespace.unwrap_or_default(), shoot.name),
        (forecasts, _) => {
            format!("Maintenance forecast for {}", pluralize(forecasts.len(), "Shoot"))
        }
    };
    let lead = match calendars {
        [only] => {
            format!("{}. {}.", describe_profile(&only.profile), describe_range(&only.profile))
        }
        _ => format!("As of {now}."),
    };
    render_page(&add_landscape_to_title(&title, sources), &lead, None, &sections, json)
}

/// Lists the Shoots with failing maintenance first, then forced updates, each sorted by name.
fn render_shoots(forecasts: &[ShootForecast<'_>], options: MaintainPageOptions<'_>) -> Markup {
    let shoots = forecasts.iter().zip(options.shoots);
    let mut sorted: Vec<_> =
        shoots.map(|(shoot, simulated)| (shoot.worst_outcome(), shoot, simulated)).collect();
    sorted.stable_sort_by(|(a, left, _), (b, right, _)| {
        let [left, right] =
            [left, right].map(|shoot| [shoot.namespace.unwrap_or_default(), shoot.name]);
        b.cmp(a).then_with(|| natural_all(left, right))
    });
    let text = |shoot: &ShootForecast<'_>, simulated: &SimulatedShoot<'_>| {
        let mut out = Document::default();
        write_shoot(shoot, simulated, options.explain, &mut out);
        out.quiet(options.quiet).html()
    };
    html! {
        div.shoots {
            @for (worst, shoot, simulated) in &sorted {
                details.shoot data-file=(escape_name(shoot.place.file)) open[forecasts.len() == 1] {
                    summary { (describe_shoot(shoot, *worst)) }
                    (text(shoot, simulated))
                }
            }
        }
    }
}

/// The line that stands for a collapsed Shoot: its name, and its first update of the worst kind.
fn describe_shoot(shoot: &ShootForecast<'_>, worst: UpdateOutcome) -> Markup {
    let series = fleet_chart::SERIES.into_iter().find(|(outcome, ..)| *outcome == worst);
    let (_, class, label) = series.unwrap_or((worst, "dim", "unchanged"));
    let updates = list_updates(shoot);
    let name = qualified_name(shoot.namespace.unwrap_or_default(), shoot.name);
    html! {
        span.name { (escape_name(&name)) } " " b.(class) { (label) }
        @if let Some(update) = updates.iter().find(|update| update.outcome == worst) {
            " " span.dim {
                (escape_name(update.component())) " " (escape_name(update.from))
                @if let Some(to) = update.to { " → " (escape_name(to)) }
                @match update.date {
                    Some(date) => { " after " (date.date()) },
                    None => " in the next window",
                }
                @if updates.len() > 1 { ", and " (updates.len() - 1) " more" }
            }
        }
    }
}
