//! The `size` rules.

mod budget;
pub(crate) mod client_side_apply;
mod large_status;
pub(super) mod measure;
pub(crate) mod near_limit;
mod too_large;

pub(crate) use budget::add_size_budgets;

use crate::linter::rules::{FieldDependencies, Rule};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&["spec"]);

/// The rules in documentation order.
pub static RULES: &[&Rule] =
    &[&too_large::RULE, &near_limit::RULE, &client_side_apply::RULE, &large_status::RULE];
