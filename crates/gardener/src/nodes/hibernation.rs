//! Whether an update hibernates a Shoot, now or by schedule, and what wakes it.

use std::collections::HashSet;

use cpcap_base::model::cron::{CronExpression, Recurrence};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;

use super::downtime::{SleepSchedule, measure_added_downtime};
use super::range::NodeRange;
use super::state::ShootState;

/// A schedule that moves further than this counts as a new one.
const MAX_MOVED_MINUTES: usize = 180;

#[derive(Clone, Debug)]
pub struct Hibernation {
    pub kind: HibernationKind,
    pub wake: WakeUp,
    /// The nodes that hibernating removes.
    pub nodes: NodeRange,
    /// Whether the Shoot sets `enabled: false`, which is often mistaken for a switch of the schedules.
    pub is_marked_disabled: bool,
    /// The edit that causes it.
    pub place: Place,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HibernationKind {
    Now,
    /// The schedules gain a `start`, or lose an `end`.
    Scheduled {
        /// When the nodes are first removed. `None` if that cannot be determined.
        first: Option<Time>,
        recurrence: Recurrence,
    },
    /// The Shoot hibernates a little earlier, or wakes a little later.
    Moved {
        minutes: usize,
    },
    /// The schedules change, and add no downtime.
    LessOften,
    /// No `start` remains.
    Unscheduled,
}

/// What ends a hibernation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WakeUp {
    /// No schedule does.
    Never,
    /// A schedule does, at this time if it can be determined.
    Scheduled(Option<Time>),
}

impl Hibernation {
    /// Whether the Shoot is shut down at a time when it would otherwise run.
    pub fn adds_downtime(&self) -> bool {
        !matches!(self.kind, HibernationKind::LessOften | HibernationKind::Unscheduled)
    }
}

/// The `start` or the `end` of a schedule.
struct ScheduledEvent<'a> {
    field: Cursor<'a>,
    location: &'a str,
}

impl<'a> ScheduledEvent<'a> {
    fn expression(&self) -> Option<CronExpression> {
        CronExpression::parse(*self.field.string())
    }

    fn next_after(&self, time: Time) -> Option<Time> {
        self.expression()?.next_after(time, self.location)
    }

    fn key(&self) -> (&'a str, Vec<&'a str>) {
        (self.location, self.field.string().value.split_whitespace().collect())
    }
}

/// The `events` that `others` lack.
fn subtract<'e, 'a>(
    events: &'e [ScheduledEvent<'a>],
    others: &[ScheduledEvent<'a>],
) -> Vec<&'e ScheduledEvent<'a>> {
    let known: HashSet<_> = others.iter().map(ScheduledEvent::key).collect();
    events.iter().filter(|event| !known.contains(&event.key())).collect()
}

fn read_events<'a>(shoot: &ShootState<'a>, key: &str) -> Vec<ScheduledEvent<'a>> {
    let events = shoot.spec("hibernation.schedules").list(|schedule| {
        let location = match *schedule.field("location").string() {
            "UTC" => "",
            location => location,
        };
        let field = schedule.field(key);
        field.is_set().then_some(ScheduledEvent { field, location })
    });
    events.value.into_iter().flatten().collect()
}

/// The minutes by which a hibernation grows, if weekly schedules only get other times.
fn measure_move(shoots: Revisions<&ShootState<'_>>, now: Time) -> Option<usize> {
    let read = |shoot: &ShootState<'_>| {
        let [starts, ends] = ["start", "end"].map(|key| {
            read_events(shoot, key)
                .iter()
                .map(|event| event.expression()?.weekly(event.location))
                .collect::<Option<Vec<_>>>()
        });
        Some(SleepSchedule { starts: starts?, ends: ends? })
    };
    let schedules = shoots.map(read).transpose()?;
    if schedules.as_ref().map(|schedule| (schedule.starts.len(), schedule.ends.len())).is_changed()
    {
        return None;
    }
    usize::try_from(measure_added_downtime(&schedules, now)? / 60).ok()
}

/// Returns an immediate hibernation, a change of the schedules, or both.
pub fn compare_hibernation<'a>(
    old: &ShootState<'a>,
    new: &ShootState<'a>,
    now: Time,
) -> Vec<Hibernation> {
    let old_starts = read_events(old, "start");
    let starts = read_events(new, "start");
    let old_ends = read_events(old, "end");
    let ends = read_events(new, "end");
    let enabled = new.spec("hibernation.enabled");
    let build = |kind, from: Option<Time>, sized: &ShootState<'a>, field| Hibernation {
        kind,
        wake: if ends.is_empty() {
            WakeUp::Never
        } else {
            WakeUp::Scheduled(ends.iter().filter_map(|end| end.next_after(from?)).min())
        },
        nodes: sized.pools.iter().map(|pool| pool.size).sum(),
        is_marked_disabled: *enabled.boolean() == Some(false),
        place: new.place(field),
    };
    let mut changes = Vec::new();
    if new.is_hibernated() && !old.is_hibernated() {
        changes.push(build(HibernationKind::Now, Some(now), old, enabled));
    }
    let added_starts = subtract(&starts, &old_starts);
    let added_ends = subtract(&ends, &old_ends);
    let loses_start = !subtract(&old_starts, &starts).is_empty();
    let loses_end = !subtract(&old_ends, &ends).is_empty();
    let edit = added_starts.first().or(added_ends.first());
    let field = edit.map_or(new.spec("hibernation.schedules"), |event| event.field);
    // A new start is what matters, even if an existing one comes first.
    let relevant =
        if added_starts.is_empty() && loses_end { starts.iter().collect() } else { added_starts };
    if !relevant.is_empty() {
        let first = relevant.iter().filter_map(|start| start.next_after(now)).min();
        let expressions = relevant.iter().filter_map(|start| start.expression());
        let recurrence = expressions.map(CronExpression::recurrence).min();
        let recurrence = recurrence.unwrap_or(Recurrence::Other);
        let kind = match measure_move(Revisions::new(old, new), now) {
            Some(0) => HibernationKind::LessOften,
            Some(minutes @ ..=MAX_MOVED_MINUTES) => HibernationKind::Moved { minutes },
            _ => HibernationKind::Scheduled { first, recurrence },
        };
        changes.push(build(kind, first, new, field));
    } else if loses_start && starts.is_empty() {
        changes.push(build(HibernationKind::Unscheduled, Some(now), new, field));
    } else if !starts.is_empty() && (loses_start || !added_ends.is_empty()) {
        changes.push(build(HibernationKind::LessOften, Some(now), new, field));
    }
    changes
}
