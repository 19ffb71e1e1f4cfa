//! An automatic rotation that maintenance always skips, because the Shoot is hibernated.

use cpcap_base::model::cron::{CronExpression, WeeklySchedule};
use cpcap_base::model::time::SECONDS_PER_DAY;

use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::parse_maintenance_time;
use crate::shoot::validation::violation::ViolationKind::Conflict;

/// The first days of the sampled weeks. They cover both standard and daylight saving time.
const SAMPLED_WEEKS: [i64; 4] = [0, 91, 182, 273];

/// The weekly times at which a Shoot hibernates and wakes up.
#[derive(Default)]
struct HibernationWeek {
    starts: Vec<WeeklySchedule>,
    ends: Vec<WeeklySchedule>,
}

impl HibernationWeek {
    /// Returns `None` if the Shoot may also wake up at times that do not repeat every week.
    fn read(schedules: ShootField<'_>) -> Option<Self> {
        let mut week = Self::default();
        for schedule in schedules.items() {
            let location = schedule.get("location").text();
            let parse =
                |field: ShootField<'_>| CronExpression::parse(field.text())?.weekly(location);
            week.starts.extend(schedule.find("start").and_then(parse));
            if let Some(end) = schedule.find("end") {
                week.ends.push(parse(end)?);
            }
        }
        Some(week)
    }

    /// Whether the Shoot is hibernated from `begin` until just before `end`. Without a scheduled
    /// end, someone wakes it at an unknown time.
    fn covers(&self, begin: i64, end: i64) -> bool {
        let latest = |events: &[WeeklySchedule], time: i64| {
            let times = events.iter().filter_map(|event| event.last_match(time));
            times.max()
        };
        let events = latest(&self.starts, begin).zip(latest(&self.ends, end - 1));
        events.is_some_and(|(hibernated, woken)| woken < hibernated)
    }
}

pub(super) fn check_etcd_key_rotation(context: &ValidationContext<'_, '_>) {
    let spec = context.new.spec;
    let Some(schedules) = spec.find("hibernation.schedules") else {
        return;
    };
    let Some(rotation) = spec.find("maintenance.autoRotation.credentials.etcdEncryptionKey") else {
        return;
    };
    let period = rotation.get("rotationPeriod").read().duration().value;
    let window = spec.get("maintenance.timeWindow");
    let time = |name| parse_maintenance_time(window.get(name).text());
    let Some((begin, end)) = time("begin").zip(time("end")) else {
        return;
    };
    if period.is_some_and(|period| period.nanoseconds() == 0) {
        return;
    }
    let Some(week) = HibernationWeek::read(schedules) else {
        return;
    };
    let today = context.request.now.day();
    let length = (end - begin).rem_euclid(SECONDS_PER_DAY);
    let days = SAMPLED_WEEKS.into_iter().flat_map(|day| day..day + 7);
    let mut windows = days.map(|day| (today + day) * SECONDS_PER_DAY + begin);
    if windows.all(|begin| week.covers(begin, begin + length)) {
        window
            .flag(
                Conflict,
                "always falls into hibernation, so maintenance never rotates the etcd encryption key",
            )
            .related(schedules, "the hibernation schedules")
            .help("move the window to a time at which the Shoot is awake on at least one day");
    }
}
