//! Maps every Shoot admission error to the rule that reports it.

use cpcap_gardener::provider::shoots::ShootWebhookErrorKind;
use cpcap_gardener::shoot::{ShootError, ShootErrorReason};

use crate::rules::provider::{disallowed_in_shoot, unsupported_pool_setting};
use crate::rules::shoot::view::ErrorView;
use crate::rules::shoot::{
    bad_profile_reference, forbidden_profile_move, immutable_field, inactive_kubernetes_version,
    incompatible_machine_image, internal_provider_config, kubernetes_skew, kubernetes_version_step,
    lowered_image_version, missing_profile, missing_value, no_artifact, no_default_image,
    node_limit_exceeded, other_provider_type, pinned_control_plane_zones, repeated_zone,
    retired_profile_name, too_much_reserved, unfit_image_version, unfit_machine_type,
    unfit_volume_type, unknown_access_restriction, unknown_image_version,
    unknown_kubernetes_version, unknown_machine_type, unknown_region, unknown_volume_type,
    unknown_zone, unmet_kubelet_constraint, unresolvable_kubernetes_version, unsupported_cri,
    unsupported_value, volume_too_small, workers_come_or_go,
};
use crate::rules::{FindingBuilder, Rule, ShootView};

/// Returns the rule and report for an error, or `None` if the rest of the object makes it
/// uncertain.
#[allow(clippy::too_many_lines, reason = "one exhaustive dispatch table")]
pub(crate) fn report_error<'a>(
    shoot: &ShootView<'a>,
    error: &ShootError<'a>,
) -> Option<(&'static Rule, FindingBuilder)> {
    let view = &ErrorView { shoot, error };
    Some(match &error.reason {
        ShootErrorReason::Reference(reason) => {
            (&bad_profile_reference::RULE, bad_profile_reference::report(view, *reason))
        }
        ShootErrorReason::NoKubernetesVersion { malformed } => (
            &unresolvable_kubernetes_version::RULE,
            unresolvable_kubernetes_version::report(view, *malformed),
        ),
        ShootErrorReason::NoImage(reason) => {
            (&no_default_image::RULE, no_default_image::report(view, reason)?)
        }

        ShootErrorReason::NoProfile => (&missing_profile::RULE, missing_profile::report(view)),
        ShootErrorReason::Missing(what) => {
            (&missing_value::RULE, missing_value::report(view, *what))
        }
        ShootErrorReason::RetiredProfileName => {
            (&retired_profile_name::RULE, retired_profile_name::report(view))
        }
        ShootErrorReason::UnreadableVersion => {
            (&kubernetes_skew::RULE, kubernetes_skew::report_incomparable(view))
        }
        ShootErrorReason::Skew { control_plane, at, above } => {
            (&kubernetes_skew::RULE, kubernetes_skew::report(view, control_plane, *at, *above))
        }

        ShootErrorReason::Immutable { name, old, why, old_at } => {
            (&immutable_field::RULE, immutable_field::report(view, name, old, *why, *old_at))
        }
        ShootErrorReason::WorkersComeOrGo { now, mutator } => {
            (&workers_come_or_go::RULE, workers_come_or_go::report(view, *now, *mutator))
        }
        ShootErrorReason::KubernetesStep { old, down, follows } => (
            &kubernetes_version_step::RULE,
            kubernetes_version_step::report(view, old, *down, *follows),
        ),
        ShootErrorReason::ImageStep { old } => {
            (&lowered_image_version::RULE, lowered_image_version::report(view, old))
        }
        ShootErrorReason::ImageStepUnreadable { old } => {
            (&lowered_image_version::RULE, lowered_image_version::report_incomparable(view, *old))
        }

        ShootErrorReason::Move(reason) => {
            (&forbidden_profile_move::RULE, forbidden_profile_move::report(view, reason))
        }
        ShootErrorReason::KubernetesVersion { state, supported, .. } => match state {
            Some((state, _)) => (
                &inactive_kubernetes_version::RULE,
                inactive_kubernetes_version::report(view, *state, supported)?,
            ),
            None => (
                &unknown_kubernetes_version::RULE,
                unknown_kubernetes_version::report(view, supported),
            ),
        },
        ShootErrorReason::UnreadableControlPlane => {
            (&unknown_kubernetes_version::RULE, unknown_kubernetes_version::report_malformed(view))
        }
        ShootErrorReason::UnknownRegion(names) => {
            (&unknown_region::RULE, unknown_region::report(view, names))
        }
        ShootErrorReason::RestrictionsWithoutRegion => {
            (&unknown_region::RULE, unknown_region::report_unchecked_restrictions(view))
        }
        ShootErrorReason::UnknownRestriction(names) => {
            (&unknown_access_restriction::RULE, unknown_access_restriction::report(view, names))
        }
        ShootErrorReason::ZonePinning(at) => {
            (&pinned_control_plane_zones::RULE, pinned_control_plane_zones::report(view, *at))
        }
        ShootErrorReason::ProviderType { profile, at } => {
            (&other_provider_type::RULE, other_provider_type::report(view, profile, *at))
        }
        ShootErrorReason::InternalConfig => {
            (&internal_provider_config::RULE, internal_provider_config::report(view))
        }
        ShootErrorReason::NodeLimit { minimum, limit, at } => {
            (&node_limit_exceeded::RULE, node_limit_exceeded::report(view, *minimum, *limit, *at))
        }
        ShootErrorReason::UnknownArchitecture(supported) => {
            (&unsupported_value::RULE, unsupported_value::report_architecture(view, supported))
        }
        ShootErrorReason::UnknownMachineType(compatible) => {
            (&unknown_machine_type::RULE, unknown_machine_type::report(view, compatible)?)
        }
        ShootErrorReason::LostMachineType => {
            (&unknown_machine_type::RULE, unknown_machine_type::report_removed(view)?)
        }
        ShootErrorReason::UnfitMachineType(causes) => {
            (&unfit_machine_type::RULE, unfit_machine_type::report(view, causes))
        }
        ShootErrorReason::UnknownImage { image, known, supported } => (
            &unknown_image_version::RULE,
            unknown_image_version::report(view, image, *known, supported)?,
        ),
        ShootErrorReason::UnfitImage { version, causes } => {
            (&unfit_image_version::RULE, unfit_image_version::report(view, *version, causes)?)
        }
        ShootErrorReason::IncompatibleImage { machine, version } => (
            &incompatible_machine_image::RULE,
            incompatible_machine_image::report(view, *machine, *version)?,
        ),
        ShootErrorReason::UnsupportedCri { version } => {
            (&unsupported_cri::RULE, unsupported_cri::report_cri(view, *version)?)
        }
        ShootErrorReason::UnsupportedRuntime { version, cri } => {
            (&unsupported_cri::RULE, unsupported_cri::report_runtime(view, *version, cri)?)
        }
        ShootErrorReason::KubeletConstraint { version, kubelet, at } => (
            &unmet_kubelet_constraint::RULE,
            unmet_kubelet_constraint::report(view, *version, kubelet, *at)?,
        ),
        ShootErrorReason::UnknownVolumeType(usable) => {
            (&unknown_volume_type::RULE, unknown_volume_type::report(view, usable))
        }
        ShootErrorReason::UnfitVolumeType { unusable, zones } => {
            (&unfit_volume_type::RULE, unfit_volume_type::report(view, *unusable, zones))
        }
        ShootErrorReason::VolumeTooSmall { least, at, by_machine_type } => {
            (&volume_too_small::RULE, volume_too_small::report(view, least, *at, *by_machine_type)?)
        }
        ShootErrorReason::Reserved { what, reserved, machine, at } => (
            &too_much_reserved::RULE,
            too_much_reserved::report(view, what, reserved.as_deref(), machine, *at)?,
        ),
        ShootErrorReason::UnknownZone { known_region, zones } => {
            (&unknown_zone::RULE, unknown_zone::report(view, *known_region, zones))
        }
        ShootErrorReason::RepeatedZone(first) => {
            (&repeated_zone::RULE, repeated_zone::report(view, *first))
        }

        ShootErrorReason::NoArtifact { why, refused } => {
            (&no_artifact::RULE, no_artifact::report(view, why, *refused)?)
        }
        ShootErrorReason::Webhook(ShootWebhookErrorKind::NotAllowed {
            what,
            allowed,
            in_region,
            at,
        }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::report_value(shoot, error, what, allowed, *in_region, *at),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::NoPolicy { allowed, at }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::report_missing_policy(shoot, error, allowed, *at),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::LostImage { image }) => (
            &disallowed_in_shoot::RULE,
            disallowed_in_shoot::report_removed_image(shoot, error, image),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::Unsupported(field)) => (
            &unsupported_pool_setting::RULE,
            unsupported_pool_setting::report_field(shoot, error, field),
        ),
        ShootErrorReason::Webhook(ShootWebhookErrorKind::SeveralZones(zones)) => (
            &unsupported_pool_setting::RULE,
            unsupported_pool_setting::report_zones(shoot, error, *zones),
        ),
    })
}
