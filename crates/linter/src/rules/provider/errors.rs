//! Maps every provider extension error to the rule that reports it.

use std::cell::OnceCell;

use crate::rules::{FindingBuilder, ProviderConfigView, Rule};

use super::error_context::ErrorContext;
use super::{
    already_in_parent, both_formats, changed_setting, conflicting_settings, excess_flavor,
    flavors_without_vocabulary, incomplete_entry, malformed_setting, missing_artifact,
    missing_config, missing_region, not_in_child, not_in_profile, not_one_architecture,
    only_in_parent, repeated_setting, unknown_architecture, unmapped_flavor, unmapped_image,
    unmapped_version, unregistered_capability, unusable_zone,
};

/// Builds a rule's finding. Returns `None` if the error belongs to another rule, or is uncertain.
type ReportError = fn(&ErrorContext<'_, '_>) -> Option<FindingBuilder>;

/// Each kind of error belongs to exactly one of these rules. The kinds are released, and so fixed.
static ERROR_RULES: &[(&Rule, ReportError)] = &[
    (&missing_config::RULE, missing_config::report),
    (&incomplete_entry::RULE, incomplete_entry::report),
    (&missing_artifact::RULE, missing_artifact::report),
    (&both_formats::RULE, both_formats::report),
    (&flavors_without_vocabulary::RULE, flavors_without_vocabulary::report),
    (&unknown_architecture::RULE, unknown_architecture::report),
    (&unregistered_capability::RULE, unregistered_capability::report),
    (&not_one_architecture::RULE, not_one_architecture::report),
    (&unmapped_image::RULE, unmapped_image::report),
    (&unmapped_version::RULE, unmapped_version::report),
    (&unmapped_flavor::RULE, unmapped_flavor::report),
    (&missing_region::RULE, missing_region::report),
    (&excess_flavor::RULE, excess_flavor::report),
    (&already_in_parent::RULE, already_in_parent::report),
    (&not_in_child::RULE, not_in_child::report),
    (&only_in_parent::RULE, only_in_parent::report),
    (&not_in_profile::RULE, not_in_profile::report),
    (&unusable_zone::RULE, unusable_zone::report),
    (&malformed_setting::RULE, malformed_setting::report),
    (&repeated_setting::RULE, repeated_setting::report),
    (&conflicting_settings::RULE, conflicting_settings::report),
    (&changed_setting::RULE, changed_setting::report),
];

/// Returns the rule and report for each of a profile's errors.
#[must_use]
pub fn report_errors(view: &ProviderConfigView<'_>) -> Vec<(&'static Rule, FindingBuilder)> {
    let index = &OnceCell::new();
    let reports = view.faults.iter().filter_map(|error| {
        let context = ErrorContext { view, error, index };
        ERROR_RULES.iter().find_map(|(rule, report)| Some((*rule, report(&context)?)))
    });
    reports.collect()
}
