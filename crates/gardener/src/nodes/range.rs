//! The number of nodes that a pool can have, and that a rollout may add or drain.

use std::fmt;
use std::iter::Sum;
use std::ops::AddAssign;

use cpcap_base::model::cursor::IntOrString;
use cpcap_base::model::shoot::Worker;
use schemars::JsonSchema;
use serde::Serialize;

/// The bounds of a node count.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, JsonSchema,
)]
pub struct NodeRange {
    /// The lowest number of nodes.
    pub minimum: u64,
    /// The highest number of nodes.
    pub maximum: u64,
}

impl NodeRange {
    pub fn exactly(count: u64) -> Self {
        Self { minimum: count, maximum: count }
    }

    /// `3–9 nodes`, `up to 5 nodes` or `1 node`.
    pub fn describe(self) -> String {
        let noun = if self.maximum == 1 { "node" } else { "nodes" };
        match (self.minimum, self.maximum) {
            (_, 0) => "no nodes".to_owned(),
            (0, maximum) => format!("up to {maximum} {noun}"),
            _ => format!("{self} {noun}"),
        }
    }

    pub(super) fn read(worker: &Worker<'_>) -> Self {
        let count = |value: Option<i64>| value.and_then(|value| u64::try_from(value).ok());
        Self {
            minimum: count(*worker.minimum).unwrap_or(0),
            maximum: count(*worker.maximum).unwrap_or(0),
        }
    }

    /// The share of the zone at `index`. The first zones get the remainder.
    pub(super) fn share(self, index: u64, zones: u64) -> Self {
        let share = |value: u64| value / zones + u64::from(index < value % zones);
        Self { minimum: share(self.minimum), maximum: share(self.maximum) }
    }
}

/// `3–9`, or `3` if the bounds are equal.
impl fmt::Display for NodeRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.minimum == self.maximum {
            self.minimum.fmt(f)
        } else {
            write!(f, "{}–{}", self.minimum, self.maximum)
        }
    }
}

impl AddAssign for NodeRange {
    fn add_assign(&mut self, other: Self) {
        self.minimum = self.minimum.saturating_add(other.minimum);
        self.maximum = self.maximum.saturating_add(other.maximum);
    }
}

impl Sum for NodeRange {
    fn sum<I: Iterator<Item = Self>>(ranges: I) -> Self {
        let mut total = Self::default();
        ranges.for_each(|range| total += range);
        total
    }
}

/// `maxSurge` or `maxUnavailable`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RolloutBudget {
    /// Divided among the zones. The first zones get the remainder.
    Nodes(u64),
    /// Applies to each zone.
    Percent(u64),
}

impl RolloutBudget {
    pub(super) fn read(value: Option<IntOrString<'_>>, default: u64) -> Self {
        match value {
            None => Self::Nodes(default),
            Some(IntOrString::Int(count)) => Self::Nodes(count.try_into().unwrap_or(0)),
            // Text that is no percentage is rejected, or is a template whose value is unknown.
            Some(IntOrString::String(text)) => {
                Self::Percent(text.trim_end_matches('%').parse().unwrap_or(100))
            }
        }
    }
}
