//! Rules for suppression comments, annotations and baselines.

mod malformed_comment;
mod missing_reason;
mod outdated_baseline;
mod unused;

use crate::linter::rules::{FieldDependencies, Rule, RuleRole};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

/// The group's rules, in listing order.
pub static RULES: &[&Rule] =
    &[&unused::RULE, &malformed_comment::RULE, &missing_reason::RULE, &outdated_baseline::RULE];

/// The group's rules by [`RuleRole`].
pub(super) static ROLES: &[(RuleRole, &[&Rule])] = &[(RuleRole::Unused, &[&unused::RULE])];
