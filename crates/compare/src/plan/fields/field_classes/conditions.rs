//! The conditions under which an edit is harmless.

use std::collections::HashSet;

use cpcap_base::model::duration::Duration;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::revisions::Revisions;
use serde_json::Value;

use super::Values;

const MAX_WITHHELD_PERCENT: f64 = 20.0;

/// A condition on the new value alone is also met by removing the field, which restores its default.
#[derive(Clone, Copy)]
pub(super) enum Condition {
    /// The field is new, or is a list that keeps all its entries.
    Extended,
    /// The field is removed, or is a list that gains no entry.
    Reduced,
    /// The field is still set, and is no empty list.
    Kept,
    /// The new value is this default.
    Becomes(&'static str),
    /// The new value is `true`, or the old one was not.
    NotDisabled,
    /// This default is only spelled out or omitted.
    Stays(&'static str),
    /// The number, which has this default, does not decrease.
    NotLowered(f64),
    /// A limit is set to at least this number, and is neither lowered nor removed.
    RaisedTo(f64),
    AtLeast(f64),
    Between(f64, f64),
    /// The new duration is within these bounds.
    Lasts(&'static str, &'static str),
    /// The new value is at most this quantity, or a small percentage.
    WithholdsAtMost(&'static str),
    QuantityBetween(&'static str, &'static str),
}

impl Condition {
    pub(super) fn is_met(self, values: Values<'_>) -> bool {
        let texts = values.map(|value| value.map(format_scalar));
        let old = texts.old.as_deref();
        let new = texts.new.as_deref();
        let parse_number = |text: &str| text.parse::<f64>().ok();
        match self {
            Self::Extended => is_extended(values),
            Self::Reduced => is_extended(Revisions::new(values.new, values.old)),
            Self::Kept => new.is_some_and(|text| text != "[]"),
            Self::Becomes(default) => new.is_none_or(|text| text == default),
            Self::NotDisabled => new == Some("true") || old != Some("true"),
            Self::Stays(default) => old.unwrap_or(default) == new.unwrap_or(default),
            Self::NotLowered(default) => Revisions::new(old, new)
                .map(|text| text.map_or(Some(default), parse_number))
                .transpose()
                .is_some_and(|numbers| numbers.new >= numbers.old),
            Self::RaisedTo(low) => {
                Self::AtLeast(low).is_met(values) && Self::NotLowered(0.0).is_met(values)
            }
            Self::AtLeast(low) => Self::Between(low, f64::MAX).is_met(values),
            Self::Between(low, high) => new.is_none_or(|text| {
                parse_number(text).is_some_and(|number| (low..=high).contains(&number))
            }),
            Self::Lasts(low, high) => {
                let parse = |text| Duration::parse(text).ok().map(Duration::nanoseconds);
                new.is_none_or(|text| (parse(low)..=parse(high)).contains(&parse(text)))
            }
            Self::WithholdsAtMost(high) => match new.and_then(|text| text.strip_suffix('%')) {
                Some(text) => parse_number(text).is_some_and(|share| share <= MAX_WITHHELD_PERCENT),
                None => Self::QuantityBetween("0", high).is_met(values),
            },
            Self::QuantityBetween(low, high) => {
                let parse = |text| Quantity::parse(text).ok();
                new.is_none_or(|text| (parse(low)..=parse(high)).contains(&parse(text)))
            }
        }
    }
}

fn format_scalar(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn is_extended(values: Values<'_>) -> bool {
    match (values.old, values.new) {
        (Some(Value::Array(old)), Some(Value::Array(new))) => {
            let kept: HashSet<_> = new.iter().map(Value::to_string).collect();
            old.iter().all(|entry| kept.contains(&entry.to_string()))
        }
        (old, _) => old.is_none(),
    }
}
