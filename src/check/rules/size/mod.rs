//! The `size` rules.

mod client_side_apply;
mod large_status;
pub(super) mod measure;
mod near_limit;
mod too_large;

use crate::check::rules::Rule;

/// The rules in documentation order.
pub static RULES: &[&Rule] = &[
    &too_large::RULE,
    &near_limit::RULE,
    &client_side_apply::RULE,
    &large_status::RULE,
];
