//! The HTML page of `cpcap maintain`: maintenance results per Shoot, and version calendars.

use maud::{Markup, html};

use crate::analysis::messages::count;
use crate::analysis::uses::Uses;
use crate::base::model::natural::natural_all;
use crate::base::model::object::qualified;
use crate::base::model::time::Time;
use crate::base::ordering::Order as _;
use crate::base::sanitize::named;
use crate::base::source::Sources;
use crate::ops::maintain::{Calendar, MaintainReport, ShootAnswer, Step};
use crate::output::Document;
use crate::output::pages::{Section, calendar, page};
use crate::output::views::uses::{Filter, View};

/// The level of detail.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Extent {
    /// List all names, and explain why each version is not a target.
    pub explain: bool,
    /// Omit legends and explanations.
    pub quiet: bool,
}

/// Renders the page.
pub(crate) fn maintain(
    report: &MaintainReport<'_>,
    calendars: &[Calendar<'_>],
    uses: &Uses<'_>,
    sources: &Sources,
    now: Time,
    Extent { explain, quiet }: Extent,
) -> String {
    let mut sections = Vec::new();
    if !report.shoots.is_empty() {
        let body = shoots(&report.shoots, explain, quiet);
        sections.push(Section::new("shoots", "Shoots", body));
    }
    let several = calendars.len() > 1;
    for (number, timeline) in calendars.iter().enumerate() {
        let of_profile = uses.of(timeline.item);
        let (id, heading) = match several {
            false => ("calendar".to_owned(), "Calendar".to_owned()),
            true => (
                format!("calendar-{}", number + 1),
                format!("Calendar of {}", named(&timeline.profile.name.to_string())),
            ),
        };
        let body = calendar::draw(timeline, of_profile, number, explain);
        sections.push(Section::new(id, heading, body));
    }
    if uses.shoots + uses.children > 0 {
        let view = View {
            uses,
            sources,
            filter: Filter::Used,
            expand: true,
        };
        sections.push(Section::new(
            "uses",
            "Usage",
            view.markdown().quiet(quiet).html(),
        ));
    }
    let title = match (&report.shoots[..], calendars) {
        ([], [one]) => one.profile.name.to_string(),
        ([], several) => count(several.len(), "profile"),
        ([one], _) => qualified(one.namespace.unwrap_or_default(), one.name),
        (several, _) => count(several.len(), "Shoot"),
    };
    let lead = match calendars {
        [one] => format!("{}. {}.", one.profile.title(), one.profile.times()),
        _ => format!("As of {now}."),
    };
    page(&title, &lead, &sections, report)
}

/// Lists the Shoots with failing maintenance first, then forced updates, each sorted by name.
fn shoots(all: &[ShootAnswer<'_>], explain: bool, quiet: bool) -> Markup {
    let mut sorted: Vec<(Step, &ShootAnswer<'_>)> =
        all.iter().map(|shoot| (shoot.worst(), shoot)).collect();
    sorted.order_by(|(a, one), (b, other)| {
        let [one, other] =
            [one, other].map(|shoot| [shoot.namespace.unwrap_or_default(), shoot.name]);
        b.cmp(a).then_with(|| natural_all(one, other))
    });
    let text = |shoot: &ShootAnswer<'_>| {
        let mut out = Document::default();
        shoot.text(explain, &mut out);
        out.quiet(quiet).html()
    };
    let steps = [
        (Step::Fails, "red", "failing"),
        (Step::Forced, "yellow", "force-updated"),
        (Step::Automatic, "green", "auto-updated"),
        (Step::Stays, "dim", "unchanged"),
    ];
    let number = |step: Step| sorted.iter().filter(|(worst, _)| *worst == step).count();
    let there: Vec<_> = steps
        .iter()
        .filter(|(step, ..)| number(*step) > 0)
        .collect();
    html! {
        @if all.len() > 1 {
            p {
                "Maintenance of " (count(all.len(), "Shoot")) ":"
                @for (at, (step, class, what)) in there.iter().enumerate() {
                    @if at > 0 { "," }
                    " " b.(class) { (number(*step)) " " (what) }
                }
            }
        }
        div.shoots { @for (_, shoot) in &sorted { div.shoot { (text(shoot)) } } }
    }
}
