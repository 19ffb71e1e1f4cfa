//! Measures the downtime that other hours add to weekly hibernation schedules.

use cpcap_base::model::cron::WeeklySchedule;
use cpcap_base::model::time::{SECONDS_PER_DAY, Time};
use cpcap_base::revisions::Revisions;

const SECONDS_PER_WEEK: i64 = 7 * SECONDS_PER_DAY;

/// Schedules with more events in a week are not compared.
const MAX_EVENTS: usize = 100;

/// Without an `end`, someone is assumed to wake the Shoot after this time.
const ASSUMED_SLEEP: i64 = SECONDS_PER_DAY / 2;

pub(super) struct SleepSchedule {
    pub starts: Vec<WeeklySchedule>,
    pub ends: Vec<WeeklySchedule>,
}

impl SleepSchedule {
    /// Returns the last event at or before `time`, and whether it hibernates the Shoot.
    fn last_event(&self, time: i64) -> Option<(i64, bool)> {
        let latest = |events: &[WeeklySchedule]| {
            events.iter().filter_map(|event| event.last_match(time)).max()
        };
        let start = latest(&self.starts)?;
        let end = latest(&self.ends).unwrap_or(start + ASSUMED_SLEEP);
        Some(if start < end && end <= time { (end, false) } else { (start, true) })
    }
}

/// The longest period, in seconds, in which only the new schedules keep the Shoot hibernated.
pub(super) fn measure_added_downtime(
    schedules: &Revisions<SleepSchedule>,
    now: Time,
) -> Option<i64> {
    // The two weeks cover both standard and daylight saving time.
    let [first, second] =
        [0, 26].map(|week| measure_week(schedules, now.unix() + week * SECONDS_PER_WEEK));
    Some(first?.max(second?))
}

fn measure_week(schedules: &Revisions<SleepSchedule>, begin: i64) -> Option<i64> {
    let mut time = begin + SECONDS_PER_WEEK;
    let mut current = 0;
    let mut longest = 0;
    for _ in 0..MAX_EVENTS {
        let (old_event, slept) = schedules.old.last_event(time - 1)?;
        let (new_event, sleeps) = schedules.new.last_event(time - 1)?;
        let event = old_event.max(new_event);
        current = if sleeps && !slept { current + time - event } else { 0 };
        longest = longest.max(current);
        time = event;
        if time < begin {
            return Some(longest);
        }
    }
    None
}
