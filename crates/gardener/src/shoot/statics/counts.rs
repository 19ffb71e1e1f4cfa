//! Validates a pool's size, `maxSurge` and `maxUnavailable`.

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::cursor::{IntOrString, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{UpdateStrategy, Worker};

use crate::shoot::error::{RolloutBudgetError, ShootErrorReason, ShootErrors};

pub(super) fn validate<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let minimum = worker.minimum.unwrap_or(0);
    let maximum = worker.maximum.unwrap_or(0);
    for (name, count) in [("minimum", worker.minimum), ("maximum", worker.maximum)] {
        if count.is_some_and(|count| count < 0) {
            errors.add_at(
                Invalid,
                &path.field(name),
                count.span,
                ShootErrorReason::NegativeCount(name),
            );
        }
    }
    if maximum < minimum {
        let reason = ShootErrorReason::MaximumBelowMinimum { minimum, at: worker.minimum.span };
        errors.add_at(Forbidden, &path.field("maximum"), worker.maximum.span, reason);
    }
    validate_budgets(worker, path, errors);
}

fn validate_budgets<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    const SURGE: &str = "maxSurge";
    const UNAVAILABLE: &str = "maxUnavailable";
    let manual = worker.strategy() == Some(UpdateStrategy::ManualInPlace);
    let mut add = |name: &'static str, budget: Spanned<Option<IntOrString<'a>>>, problem| {
        let text = if let Some(IntOrString::String(text)) = *budget { text } else { "" };
        errors.add(
            Invalid,
            &path.field(name),
            Spanned::new(text, budget.span),
            ShootErrorReason::Budget(name, problem),
        );
    };
    for (name, budget) in [(SURGE, worker.max_surge), (UNAVAILABLE, worker.max_unavailable)] {
        let Some(value) = *budget else { continue };
        if !is_well_formed(value) {
            add(name, budget, RolloutBudgetError::Malformed);
        }
        if name == UNAVAILABLE && parse_percentage(value).is_some_and(|percent| percent > 100) {
            add(name, budget, RolloutBudgetError::TooMuch);
        }
        if manual {
            add(name, budget, RolloutBudgetError::Manual);
        }
    }
    if !manual && is_zero(*worker.max_surge) && is_zero(*worker.max_unavailable) {
        add(UNAVAILABLE, worker.max_unavailable, RolloutBudgetError::BothZero);
    }
}

fn is_well_formed(value: IntOrString<'_>) -> bool {
    match value {
        IntOrString::Int(number) => number >= 0,
        IntOrString::String(text) => digits_before_percent(text).is_some(),
    }
}

/// The digits of `N%`.
fn digits_before_percent(text: &str) -> Option<&str> {
    text.strip_suffix('%')
        .filter(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}

fn parse_percentage(value: IntOrString<'_>) -> Option<u64> {
    let IntOrString::String(text) = value else {
        return None;
    };
    // A value that overflows is certainly above 100%.
    digits_before_percent(text).map(|digits| digits.parse().unwrap_or(u64::MAX))
}

fn is_zero(value: Option<IntOrString<'_>>) -> bool {
    match value {
        None => true,
        Some(IntOrString::Int(number)) => number == 0,
        Some(IntOrString::String(text)) => match parse_percentage(IntOrString::String(text)) {
            Some(percent) => percent == 0,
            // The API server parses a numeric string, and treats any other string as zero.
            None => text.parse::<i64>().unwrap_or(0) == 0,
        },
    }
}
