//! A bar chart of the Shoots that are updated in each period of a forecast.

use std::collections::BTreeMap;

use cpcap_analysis::messages::pluralize;
use cpcap_base::model::time::Time;
use cpcap_ops::maintain::UpdateOutcome;
use maud::{Markup, html};

use crate::views::maintain::ShootUpdate;

/// The outcomes from the bottom of a bar to its top, with their CSS classes and labels.
pub(super) const SERIES: [(UpdateOutcome, &str, &str); 3] = [
    (UpdateOutcome::Fails, "red", "failing"),
    (UpdateOutcome::Forced, "yellow", "force-updated"),
    (UpdateOutcome::Automatic, "green", "updated automatically"),
];
const MAX_PERIODS: i64 = 13;
const WEEK: i64 = 7 * 24 * 60 * 60;

// Dimensions in pixels.
const SLOT: usize = 84;
const BAR: usize = 44;
const TOP: usize = 22;
const PLOT: usize = 160;
const LABELS: usize = 26;

/// The number of Shoots in a period, by their most severe outcome in it.
struct Period {
    label: String,
    counts: [usize; 3],
}

/// Draws the chart from the updates of each Shoot. `start` is the time of the first window.
pub(super) fn draw_chart(shoots: &[Vec<ShootUpdate<'_>>], start: Time) -> Markup {
    let (periods, weeks) = count_by_period(shoots, start);
    let total = |period: &Period| period.counts.iter().sum::<usize>();
    let Some(highest) = periods.iter().map(total).max().filter(|highest| *highest > 0) else {
        return html! {};
    };
    let width = periods.len() * SLOT;
    let height = TOP + PLOT + LABELS;
    let descriptions: Vec<String> =
        periods.iter().filter(|period| total(period) > 0).map(Period::describe).collect();
    html! {
        h3 { "Updates over time" }
        p.chart-legend {
            @for (_, class, label) in SERIES.iter().rev() { span.(class) { "■ " (label) } " " }
        }
        div.scroll.chart tabindex="0" role="img" aria-label=(descriptions.join("; ")) {
            svg width=(width) height=(height) aria-hidden="true" {
                line.axis x1="0" x2=(width) y1=(TOP + PLOT) y2=(TOP + PLOT) {}
                @for (index, period) in periods.iter().enumerate() { (period.draw(index, highest)) }
            }
        }
        p.remark {
            "Each Shoot counts once per bar, with its most severe outcome. "
            @if periods.len() > 1 {
                "A date marks the start of a period of " (pluralize(weeks, "week")) "."
            } @else {
                "Use " code { "--until" } " to look further ahead."
            }
        }
    }
}

/// Returns the next window, followed by periods of equal length, and that length in weeks.
fn count_by_period(shoots: &[Vec<ShootUpdate<'_>>], start: Time) -> (Vec<Period>, usize) {
    let elapsed = |date: Time| (date.unix() - start.unix()).max(0);
    let last = shoots.iter().flatten().filter_map(|update| update.date).map(elapsed).max();
    let weeks = last.unwrap_or(0) / (MAX_PERIODS * WEEK) + 1;
    let length = weeks * WEEK;
    let dated = last.into_iter().flat_map(|last| 0..=last / length);
    let mut periods: BTreeMap<Option<i64>, [usize; 3]> =
        dated.map(Some).chain([None]).map(|index| (index, [0; 3])).collect();
    for updates in shoots {
        let mut worst = BTreeMap::new();
        for update in updates {
            let index = update.date.map(|date| elapsed(date) / length);
            let outcome = worst.entry(index).or_insert(update.outcome);
            *outcome = update.outcome.max(*outcome);
        }
        for (index, outcome) in worst {
            let counts = periods.entry(index).or_default();
            for (count, (series, ..)) in counts.iter_mut().zip(SERIES) {
                *count += usize::from(series == outcome);
            }
        }
    }
    let periods = periods.into_iter().map(|(index, counts)| Period {
        label: index.map_or_else(
            || "next window".to_owned(),
            |index| Time::from_unix(start.unix() + index * length).date(),
        ),
        counts,
    });
    (periods.collect(), usize::try_from(weeks).unwrap_or(1))
}

impl Period {
    fn describe(&self) -> String {
        let counts = self.counts.iter().zip(SERIES).filter(|(count, _)| **count > 0);
        let counts: Vec<String> =
            counts.map(|(count, (.., label))| format!("{count} {label}")).collect();
        format!("{}: {}", self.label, counts.join(", "))
    }

    fn draw(&self, index: usize, highest: usize) -> Markup {
        let center = index * SLOT + SLOT / 2;
        let mut top = TOP + PLOT;
        let mut segments = Vec::new();
        for (&count, (_, class, _)) in self.counts.iter().zip(SERIES) {
            if count > 0 {
                // Even one Shoot among thousands stays visible.
                let height = (count * PLOT / highest).max(2);
                top -= height;
                segments.push((class, top, height));
            }
        }
        let total: usize = self.counts.iter().sum();
        html! {
            g {
                @if total > 0 {
                    title { (self.describe()) }
                    @for (class, y, height) in segments {
                        rect.(class) x=(center - BAR / 2) y=(y) width=(BAR) height=(height) {}
                    }
                    text x=(center) y=(top - 5) text-anchor="middle" { (total) }
                }
                text.label x=(center) y=(TOP + PLOT + 18) text-anchor="middle" { (self.label) }
            }
        }
    }
}
