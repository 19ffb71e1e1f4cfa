//! Maps every provider extension error to the rule that reports it.

use std::cell::OnceCell;

use crate::check::rules::{FindingBuilder, ProviderConfigView, Rule};
use crate::gardener::provider::fault::{MissingProviderField, WebhookError, WebhookErrorKind};

use super::mapping_index::MappingIndex;
use super::unlisted::UnlistedEntry;
use super::{
    already_in_parent, both_formats, changed_setting, conflicting_settings, excess_flavor,
    flavors_without_vocabulary, incomplete_entry, malformed_setting, missing_artifact,
    missing_config, missing_region, not_in_child, not_in_profile, not_one_architecture,
    only_in_parent, repeated_setting, unknown_architecture, unmapped_flavor, unmapped_image,
    unmapped_version, unregistered_capability, unusable_zone,
};

/// Returns the rule and report for each of a profile's errors.
#[must_use]
pub fn report_errors(view: &ProviderConfigView<'_>) -> Vec<(&'static Rule, FindingBuilder)> {
    let compared = OnceCell::new();
    let compared = || compared.get_or_init(|| MappingIndex::new(view));
    view.faults
        .iter()
        .filter_map(|fault| report_error(view, &compared, fault))
        .collect()
}

/// Returns the rule and report for an error, or `None` if it is uncertain or reported elsewhere.
/// `compared` builds the mapping index lazily, because few errors need it.
#[allow(clippy::too_many_lines, reason = "one exhaustive dispatch table")]
fn report_error<'a, 'c>(
    view: &ProviderConfigView<'a>,
    compared: &dyn Fn() -> &'c MappingIndex<'a>,
    fault: &WebhookError<'a>,
) -> Option<(&'static Rule, FindingBuilder)>
where
    'a: 'c,
{
    Some(match &fault.what {
        WebhookErrorKind::Missing(MissingProviderField::Config) => {
            (&missing_config::RULE, missing_config::report(view, fault))
        }
        WebhookErrorKind::Missing(MissingProviderField::Images) => (
            &incomplete_entry::RULE,
            incomplete_entry::images(view, fault),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Name(what)) => (
            &incomplete_entry::RULE,
            incomplete_entry::name(view, fault, what),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Versions(image)) => (
            &incomplete_entry::RULE,
            incomplete_entry::versions(view, fault, image),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Version) => (
            &incomplete_entry::RULE,
            incomplete_entry::version(view, fault),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Regions(key)) => (
            &incomplete_entry::RULE,
            incomplete_entry::regions(view, fault, *key),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Value(name)) => (
            &incomplete_entry::RULE,
            incomplete_entry::value(view, fault, name),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Filled(name)) => (
            &incomplete_entry::RULE,
            incomplete_entry::filled(view, fault, name),
        ),
        WebhookErrorKind::Missing(MissingProviderField::OneOf(fields)) => (
            &incomplete_entry::RULE,
            incomplete_entry::one_of(view, fault, fields),
        ),
        WebhookErrorKind::Empty(name) => (
            &incomplete_entry::RULE,
            incomplete_entry::empty(view, fault, name),
        ),
        WebhookErrorKind::Missing(MissingProviderField::Reference(field)) => (
            &missing_artifact::RULE,
            missing_artifact::reference(view, fault, field),
        ),
        WebhookErrorKind::NoFormat(key) => (
            &missing_artifact::RULE,
            missing_artifact::no_format(view, fault, *key),
        ),
        WebhookErrorKind::NotOneReference { fields, count } => (
            &missing_artifact::RULE,
            missing_artifact::not_one(view, fault, fields, *count),
        ),
        WebhookErrorKind::BothFormats(key) => {
            (&both_formats::RULE, both_formats::both(view, fault, *key))
        }
        WebhookErrorKind::ArtifactOutsideFlavors(key) => (
            &both_formats::RULE,
            both_formats::artifact(view, fault, *key),
        ),
        WebhookErrorKind::ArchitectureOutsideCapabilities(key) => (
            &both_formats::RULE,
            both_formats::architecture(view, fault, *key),
        ),
        WebhookErrorKind::FlavorsWithoutVocabulary(key) => (
            &flavors_without_vocabulary::RULE,
            flavors_without_vocabulary::report(view, fault, *key),
        ),
        WebhookErrorKind::UnknownArchitecture(name) => (
            &unknown_architecture::RULE,
            unknown_architecture::report(view, fault, name)?,
        ),
        WebhookErrorKind::UnregisteredCapability(name) => (
            &unregistered_capability::RULE,
            unregistered_capability::capability(view, compared(), fault, name)?,
        ),
        WebhookErrorKind::UnregisteredValue { capability, value } => (
            &unregistered_capability::RULE,
            unregistered_capability::value(view, compared(), fault, capability, value)?,
        ),
        WebhookErrorKind::NotOneArchitecture { count } => (
            &not_one_architecture::RULE,
            not_one_architecture::report(view, compared(), fault, *count)?,
        ),
        WebhookErrorKind::UnmappedImage(key) => (
            &unmapped_image::RULE,
            unmapped_image::report(view, compared(), fault, *key)?,
        ),
        WebhookErrorKind::UnmappedVersion(key) => (
            &unmapped_version::RULE,
            unmapped_version::one(view, compared(), fault, *key)?,
        ),
        WebhookErrorKind::VersionsNotMapped { image, versions } => (
            &unmapped_version::RULE,
            unmapped_version::several(view, compared(), fault, image, versions)?,
        ),
        WebhookErrorKind::UnmappedFlavor { of: key, flavor } => (
            &unmapped_flavor::RULE,
            unmapped_flavor::flavor(view, compared(), fault, *key, flavor)?,
        ),
        WebhookErrorKind::UnmappedArchitecture {
            of: key,
            architecture,
        } => (
            &unmapped_flavor::RULE,
            unmapped_flavor::architecture(view, compared(), fault, *key, architecture)?,
        ),
        WebhookErrorKind::UnmappedRegion {
            of: key,
            regions,
            flavor,
        } => (
            &missing_region::RULE,
            missing_region::report(view, compared(), fault, *key, regions, flavor)?,
        ),
        WebhookErrorKind::ExcessFlavor { of: key, flavor } => (
            &excess_flavor::RULE,
            excess_flavor::flavor(view, compared(), fault, *key, flavor),
        ),
        WebhookErrorKind::ExcessArchitecture {
            of: key,
            architecture,
            region,
        } => (
            &excess_flavor::RULE,
            excess_flavor::architecture(view, compared(), fault, *key, architecture, *region),
        ),
        WebhookErrorKind::InParent(key) => (
            &already_in_parent::RULE,
            already_in_parent::version(view, compared(), fault, *key),
        ),
        WebhookErrorKind::MachineTypeInParent(name) => (
            &already_in_parent::RULE,
            already_in_parent::machine_type(view, fault, name),
        ),
        WebhookErrorKind::ImageNotInChild(key) => (
            &not_in_child::RULE,
            not_in_child::report(view, fault, UnlistedEntry::Image(*key)),
        ),
        WebhookErrorKind::VersionNotInChild(key) => (
            &not_in_child::RULE,
            not_in_child::report(view, fault, UnlistedEntry::Version(*key)),
        ),
        WebhookErrorKind::MachineTypeNotInChild(name) => (
            &not_in_child::RULE,
            not_in_child::report(view, fault, UnlistedEntry::MachineType(name)),
        ),
        WebhookErrorKind::ImageNotInProfile(key) => (
            &not_in_profile::RULE,
            not_in_profile::report(view, fault, UnlistedEntry::Image(*key)),
        ),
        WebhookErrorKind::VersionNotInProfile(key) => (
            &not_in_profile::RULE,
            not_in_profile::report(view, fault, UnlistedEntry::Version(*key)),
        ),
        WebhookErrorKind::MachineTypeNotInProfile(name) => (
            &not_in_profile::RULE,
            not_in_profile::report(view, fault, UnlistedEntry::MachineType(name)),
        ),
        WebhookErrorKind::OnlyInParent { field } => (
            &only_in_parent::RULE,
            only_in_parent::field(view, fault, field),
        ),
        WebhookErrorKind::OnlyImages { fields, allowed } => (
            &only_in_parent::RULE,
            only_in_parent::fields(view, fault, fields, allowed),
        ),
        WebhookErrorKind::Malformed { what, value } => (
            &malformed_setting::RULE,
            malformed_setting::form(view, fault, *what, value),
        ),
        WebhookErrorKind::Negative(value) => (
            &malformed_setting::RULE,
            malformed_setting::negative(view, fault, *value),
        ),
        WebhookErrorKind::NotPositive(value) => (
            &malformed_setting::RULE,
            malformed_setting::not_positive(view, fault, *value),
        ),
        WebhookErrorKind::TooMany { list, limit, count } => (
            &malformed_setting::RULE,
            malformed_setting::too_many(view, fault, list, *limit, *count),
        ),
        WebhookErrorKind::TooLong { limit } => (
            &malformed_setting::RULE,
            malformed_setting::too_long(view, fault, *limit),
        ),
        WebhookErrorKind::NotAllowed {
            what,
            value,
            allowed: known,
        }
        | WebhookErrorKind::NotKnown { what, value, known } => (
            &malformed_setting::RULE,
            malformed_setting::report_unsupported(view, fault, what, value, known),
        ),
        WebhookErrorKind::Repeated { value, first } => (
            &repeated_setting::RULE,
            repeated_setting::repeated(view, fault, value, Some(*first)),
        ),
        WebhookErrorKind::RepeatedVersion(value) => (
            &repeated_setting::RULE,
            repeated_setting::repeated(view, fault, value, None),
        ),
        WebhookErrorKind::SeveralDefaults { of: purpose, first } => (
            &repeated_setting::RULE,
            repeated_setting::several_defaults(view, fault, purpose, *first),
        ),
        WebhookErrorKind::Exclusive { fields } => (
            &conflicting_settings::RULE,
            conflicting_settings::report(view, fault, fields),
        ),
        WebhookErrorKind::NotAZone { partition, zones } => (
            &unusable_zone::RULE,
            unusable_zone::unknown(view, fault, partition, zones),
        ),
        WebhookErrorKind::SeveralZones { region, count } => (
            &unusable_zone::RULE,
            unusable_zone::several(view, fault, region, *count),
        ),
        WebhookErrorKind::IsolationRemoved { partition } => (
            &changed_setting::RULE,
            changed_setting::isolation(view, fault, partition),
        ),
        WebhookErrorKind::CountChanged { list, old, new } => (
            &changed_setting::RULE,
            changed_setting::count(view, fault, list, *old, *new),
        ),
        WebhookErrorKind::Changed { old, new } => (
            &changed_setting::RULE,
            changed_setting::value(view, fault, old, new),
        ),
    })
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::report_errors as all;
