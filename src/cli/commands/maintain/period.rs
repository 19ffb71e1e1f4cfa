//! The time that `cpcap maintain` covers.

use cpcap_base::model::time::Time;
use cpcap_host::{CliError, CliResult};
use cpcap_input::values::TimeArg;

use super::args::MaintainArgs;

#[derive(Clone, Copy)]
pub(super) struct Period {
    /// The time of the first window.
    pub start: Time,
    /// The end of the timeline, if one was requested.
    pub until: Option<Time>,
    /// The inclusive range in which classification changes are listed.
    pub range: (Time, Time),
}

impl Period {
    pub(super) fn new(args: &MaintainArgs, now: Time) -> CliResult<Self> {
        let now = TimeArg::or_now(args.at, now);
        let start = TimeArg::or_now(args.from, now);
        if !args.is_timeline() {
            return Ok(Self { start, until: None, range: (Time::MIN, Time::MAX) });
        }
        let until = args.until.map_or(Time::MAX, |until| until.resolve(now));
        if until < start {
            let start = match (args.from, args.at) {
                (Some(_), _) => format!("--from {start}"),
                (None, Some(_)) => format!("--at {start}"),
                (None, None) => format!("now, {start}; a timeline of the past needs --from"),
            };
            return Err(CliError::usage(format!("--until {until} is before {start}")));
        }
        Ok(Self { start, until: Some(until), range: (start, until) })
    }
}
