//! Maps every Shoot admission error to the rule that reports it.

use crate::check::rules::provider::{disallowed_in_shoot, unsupported_pool_setting};
use crate::check::rules::shoot::{
    bad_node_count, bad_profile_reference, bad_rollout_budget, disabled_in_place_updates,
    duplicate_name, forbidden_profile_move, immutable_field, inactive_kubernetes_version,
    incompatible_machine_image, internal_provider_config, kubernetes_skew, kubernetes_version_step,
    lowered_image_version, malformed_ca_bundle, malformed_label, malformed_name, malformed_sysctl,
    malformed_volume, missing_profile, missing_value, no_artifact, no_default_image,
    no_room_for_system_components, node_limit_exceeded, other_provider_type,
    pinned_control_plane_zones, repeated_zone, retired_profile_name, setting_out_of_range,
    too_much_reserved, unfit_image_version, unfit_machine_type, unfit_volume_type,
    unknown_access_restriction, unknown_image_version, unknown_kubernetes_version,
    unknown_machine_type, unknown_region, unknown_volume_type, unknown_zone,
    unmet_kubelet_constraint, unresolvable_kubernetes_version, unsupported_cri, unsupported_value,
    volume_too_small, workerless_setting, workers_come_or_go,
};
use crate::check::rules::{FindingBuilder, Rule, ShootView};
use crate::gardener::provider::shoots::ShootWebhookErrorKind;
use crate::gardener::shoot::{ShootError, ShootErrorReason};

/// Returns the rule and report for an error, or `None` if the rest of the object makes it
/// uncertain.
#[must_use]
#[allow(clippy::too_many_lines, reason = "one exhaustive dispatch table")]
pub fn report_error<'a>(
    view: &ShootView<'a>,
    fault: &ShootError<'a>,
) -> Option<(&'static Rule, FindingBuilder)> {
    Some(match &fault.reason {
        ShootErrorReason::Reference(why) => (
            &bad_profile_reference::RULE,
            bad_profile_reference::report(fault, *why),
        ),
        ShootErrorReason::NoKubernetesVersion { malformed } => (
            &unresolvable_kubernetes_version::RULE,
            unresolvable_kubernetes_version::report(view, fault, *malformed),
        ),
        ShootErrorReason::NoImage(why) => (
            &no_default_image::RULE,
            no_default_image::report(view, fault, why)?,
        ),

        ShootErrorReason::NoProfile { retired } => (
            &missing_profile::RULE,
            missing_profile::report(fault, *retired),
        ),
        ShootErrorReason::Missing(what) => (
            &missing_value::RULE,
            missing_value::report(view, fault, *what),
        ),
        ShootErrorReason::RetiredProfileName => (
            &retired_profile_name::RULE,
            retired_profile_name::report(view, fault),
        ),
        ShootErrorReason::Name(kind, why) => (
            &malformed_name::RULE,
            malformed_name::report(fault, *kind, why),
        ),
        ShootErrorReason::NameTooLong(kind, most) => (
            &malformed_name::RULE,
            malformed_name::too_long(fault, *kind, *most),
        ),
        ShootErrorReason::Duplicate(kind, first) => (
            &duplicate_name::RULE,
            duplicate_name::report(fault, *kind, *first),
        ),
        ShootErrorReason::Workerless(name) => (
            &workerless_setting::RULE,
            workerless_setting::report(fault, name),
        ),
        ShootErrorReason::UnknownWord { what, supported } => (
            &unsupported_value::RULE,
            unsupported_value::report(view, fault, *what, supported),
        ),
        ShootErrorReason::InPlaceDisabled => (
            &disabled_in_place_updates::RULE,
            disabled_in_place_updates::report(view, fault),
        ),
        ShootErrorReason::NegativeCount(name) => (
            &bad_node_count::RULE,
            bad_node_count::negative(view, fault, name),
        ),
        ShootErrorReason::MaximumBelowMinimum { minimum, at } => (
            &bad_node_count::RULE,
            bad_node_count::swapped(view, fault, *minimum, *at),
        ),
        ShootErrorReason::Budget(name, why) => (
            &bad_rollout_budget::RULE,
            bad_rollout_budget::report(view, fault, name, *why),
        ),
        ShootErrorReason::LabelKey(what, why) => (
            &malformed_label::RULE,
            malformed_label::key(fault, what, why),
        ),
        ShootErrorReason::LabelValue(why) => {
            (&malformed_label::RULE, malformed_label::value(fault, why))
        }
        ShootErrorReason::AnnotationsTooLong(bytes) => (
            &malformed_label::RULE,
            malformed_label::too_long(view, fault, *bytes),
        ),
        ShootErrorReason::ReservedTaint => {
            (&malformed_label::RULE, malformed_label::reserved(fault))
        }
        ShootErrorReason::UnreadableVersion => {
            (&kubernetes_skew::RULE, kubernetes_skew::unreadable(fault))
        }
        ShootErrorReason::Skew {
            control_plane,
            at,
            above,
        } => (
            &kubernetes_skew::RULE,
            kubernetes_skew::skew(view, fault, control_plane, *at, *above),
        ),
        ShootErrorReason::VolumeSize => (&malformed_volume::RULE, malformed_volume::size(fault)),
        ShootErrorReason::UnknownDataVolume(names) => (
            &malformed_volume::RULE,
            malformed_volume::unknown_name(view, fault, names),
        ),
        ShootErrorReason::CaBundle(why) => (
            &malformed_ca_bundle::RULE,
            malformed_ca_bundle::report(view, fault, why),
        ),
        ShootErrorReason::OutOfRange { name, range } => (
            &setting_out_of_range::RULE,
            setting_out_of_range::report(view, fault, name, *range),
        ),
        ShootErrorReason::NeedsInPlace(name) => (
            &setting_out_of_range::RULE,
            setting_out_of_range::needs_in_place(view, fault, name),
        ),
        ShootErrorReason::Sysctl(why) => (
            &malformed_sysctl::RULE,
            malformed_sysctl::report(fault, *why),
        ),
        ShootErrorReason::NoSystemComponents => (
            &no_room_for_system_components::RULE,
            no_room_for_system_components::nowhere(view, fault)?,
        ),
        ShootErrorReason::TooFewNodes { zones, pools } => (
            &no_room_for_system_components::RULE,
            no_room_for_system_components::too_few(view, fault, *zones, pools)?,
        ),

        ShootErrorReason::Immutable {
            name,
            old,
            why,
            old_at,
        } => (
            &immutable_field::RULE,
            immutable_field::report(view, fault, name, old, *why, *old_at),
        ),
        ShootErrorReason::WorkersComeOrGo { now, mutator } => (
            &workers_come_or_go::RULE,
            workers_come_or_go::report(fault, *now, *mutator),
        ),
        ShootErrorReason::KubernetesStep { old, down, follows } => (
            &kubernetes_version_step::RULE,
            kubernetes_version_step::report(view, fault, old, *down, *follows),
        ),
        ShootErrorReason::ImageStep { old } => (
            &lowered_image_version::RULE,
            lowered_image_version::lowered(view, fault, old),
        ),
        ShootErrorReason::ImageStepUnreadable { old } => (
            &lowered_image_version::RULE,
            lowered_image_version::unreadable(view, fault, *old),
        ),

        ShootErrorReason::Move(why) => (
            &forbidden_profile_move::RULE,
            forbidden_profile_move::report(view, fault, why),
        ),
        ShootErrorReason::KubernetesVersion {
            state: Some(state),
            supported,
            preview,
            ..
        } => (
            &inactive_kubernetes_version::RULE,
            inactive_kubernetes_version::report(view, fault, state.0, supported, preview)?,
        ),
        ShootErrorReason::KubernetesVersion {
            state: None,
            supported,
            preview,
            ..
        } => (
            &unknown_kubernetes_version::RULE,
            unknown_kubernetes_version::report(view, fault, supported, preview),
        ),
        ShootErrorReason::UnreadableControlPlane => (
            &unknown_kubernetes_version::RULE,
            unknown_kubernetes_version::unreadable(fault),
        ),
        ShootErrorReason::UnknownRegion(names) => (
            &unknown_region::RULE,
            unknown_region::report(view, fault, names),
        ),
        ShootErrorReason::RestrictionsWithoutRegion => (
            &unknown_region::RULE,
            unknown_region::report_unchecked_restrictions(view, fault),
        ),
        ShootErrorReason::UnknownRestriction(names) => (
            &unknown_access_restriction::RULE,
            unknown_access_restriction::report(view, fault, names),
        ),
        ShootErrorReason::ZonePinning(at) => (
            &pinned_control_plane_zones::RULE,
            pinned_control_plane_zones::report(view, fault, *at),
        ),
        ShootErrorReason::ProviderType { profile, at } => (
            &other_provider_type::RULE,
            other_provider_type::report(view, fault, profile, *at),
        ),
        ShootErrorReason::InternalConfig => (
            &internal_provider_config::RULE,
            internal_provider_config::report(fault),
        ),
        ShootErrorReason::NodeLimit { minimum, limit, at } => (
            &node_limit_exceeded::RULE,
            node_limit_exceeded::report(view, fault, *minimum, *limit, *at),
        ),
        ShootErrorReason::UnknownMachineType(compatible) => (
            &unknown_machine_type::RULE,
            unknown_machine_type::report(view, fault, compatible)?,
        ),
        ShootErrorReason::LostMachineType => (
            &unknown_machine_type::RULE,
            unknown_machine_type::lost(view, fault)?,
        ),
        ShootErrorReason::UnfitMachineType(causes) => (
            &unfit_machine_type::RULE,
            unfit_machine_type::report(view, fault, causes),
        ),
        ShootErrorReason::UnknownImage {
            image,
            known,
            supported,
        } => (
            &unknown_image_version::RULE,
            unknown_image_version::report(view, fault, image, *known, supported)?,
        ),
        ShootErrorReason::UnfitImage { version, causes } => (
            &unfit_image_version::RULE,
            unfit_image_version::report(view, fault, *version, causes)?,
        ),
        ShootErrorReason::IncompatibleImage { machine, version } => (
            &incompatible_machine_image::RULE,
            incompatible_machine_image::report(view, fault, *machine, *version)?,
        ),
        ShootErrorReason::UnsupportedCri { version } => (
            &unsupported_cri::RULE,
            unsupported_cri::cri(view, fault, *version)?,
        ),
        ShootErrorReason::UnsupportedRuntime { version, cri } => (
            &unsupported_cri::RULE,
            unsupported_cri::runtime(view, fault, *version, cri)?,
        ),
        ShootErrorReason::KubeletConstraint {
            version,
            kubelet,
            at,
        } => (
            &unmet_kubelet_constraint::RULE,
            unmet_kubelet_constraint::report(view, fault, *version, kubelet, *at)?,
        ),
        ShootErrorReason::UnknownVolumeType(usable) => (
            &unknown_volume_type::RULE,
            unknown_volume_type::report(view, fault, usable),
        ),
        ShootErrorReason::UnfitVolumeType { unusable, zones } => (
            &unfit_volume_type::RULE,
            unfit_volume_type::report(view, fault, *unusable, zones),
        ),
        ShootErrorReason::VolumeTooSmall {
            least,
            at,
            by_machine_type,
        } => (
            &volume_too_small::RULE,
            volume_too_small::report(view, fault, least, *at, *by_machine_type)?,
        ),
        ShootErrorReason::Reserved {
            what,
            reserved,
            machine,
            at,
        } => (
            &too_much_reserved::RULE,
            too_much_reserved::report(view, fault, what, reserved.as_deref(), machine, *at)?,
        ),
        ShootErrorReason::UnknownZone {
            known_region,
            zones,
        } => (
            &unknown_zone::RULE,
            unknown_zone::report(view, fault, *known_region, zones),
        ),
        ShootErrorReason::RepeatedZone(first) => (
            &repeated_zone::RULE,
            repeated_zone::report(view, fault, *first),
        ),

        ShootErrorReason::NoArtifact { why, refused } => (
            &no_artifact::RULE,
            no_artifact::report(view, fault, why, *refused)?,
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::NotAllowed {
            what,
            allowed,
            in_region,
            at,
        }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::value(view, fault, what, allowed, *in_region, *at),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::NoPolicy { allowed, at }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::no_policy(view, fault, allowed, *at),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::LostImage { image }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::lost_image(view, fault, image),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::Unsupported(field)) => (
            &unsupported_pool_setting::RULE,
            unsupported_pool_setting::field(view, fault, field),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::SeveralZones(zones)) => (
            &unsupported_pool_setting::RULE,
            unsupported_pool_setting::zones(view, fault, *zones),
        ),
    })
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::report_error as say;
