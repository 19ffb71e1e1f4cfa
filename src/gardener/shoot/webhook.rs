//! Runs the provider checks that compare a Shoot with the constraints in its profile.

use std::collections::BTreeSet;

use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::cursor::Cursor;
use crate::gardener::provider::Provider;
use crate::gardener::provider::shoots;
use crate::gardener::shoot::error::{ShootError, ShootErrorReason};
use crate::gardener::shoot::pipeline::AdmittedShoot;

/// The profile as a provider webhook sees it.
#[derive(Clone, Copy, Debug)]
pub struct WebhookProfile<'o, 'a> {
    pub provider: &'static Provider,
    pub profile: &'o CloudProfile<'a>,
    /// Whether it is a NamespacedCloudProfile, merged into its parent.
    pub is_merged: bool,
    /// The CloudProfile's `providerConfig`, if it is readable.
    pub part: Option<Cursor<'a>>,
}

/// Returns the webhook's errors. Skips pools that admission rejects, and the whole Shoot if its
/// profile, region or provider type is wrong.
#[must_use]
pub fn check_provider_constraints<'a>(
    admitted: &AdmittedShoot<'a>,
    profile: WebhookProfile<'_, 'a>,
) -> Vec<ShootError<'a>> {
    match profile.provider.shoots {
        Some(check) if !admitted.shoot.workers.is_empty() => {
            run_profile_check(admitted, profile, check)
        }
        _ => Vec::new(),
    }
}

/// Runs one of the comparisons of [`check_provider_constraints`].
pub(super) fn run_profile_check<'a>(
    admitted: &AdmittedShoot<'a>,
    profile: WebhookProfile<'_, 'a>,
    check: shoots::ShootWebhook,
) -> Vec<ShootError<'a>> {
    let Some(rejected_pools) = find_rejected_pools(admitted) else {
        return Vec::new();
    };
    let WebhookProfile {
        profile,
        is_merged,
        part,
        ..
    } = profile;
    let old = admitted.old.as_ref().map(|old| &old.shoot);
    let mut faults = shoots::ShootWebhookErrors::default();
    check(
        &shoots::ShootWebhookRequest {
            shoot: &admitted.shoot,
            old,
            profile,
            is_merged,
            part,
        },
        &mut faults,
    );
    let found = faults.into_found().into_iter().filter(|fault| {
        fault
            .worker
            .is_none_or(|worker| !rejected_pools.contains(&worker))
    });
    let as_fault = |fault: shoots::ShootWebhookError<'a>| {
        let shoots::ShootWebhookError {
            field,
            span,
            error,
            value,
            worker,
            what,
        } = fault;
        ShootError {
            path: field,
            span,
            error,
            value,
            worker,
            reason: ShootErrorReason::Webhook(what),
        }
    };
    found.map(as_fault).collect()
}

/// The indexes of the pools that admission rejects, or `None` if the webhook checks are skipped.
pub(super) fn find_rejected_pools(admitted: &AdmittedShoot<'_>) -> Option<BTreeSet<usize>> {
    let ends = |fault: &ShootError<'_>| {
        matches!(
            fault.reason,
            ShootErrorReason::Move(_)
                | ShootErrorReason::UnknownRegion(_)
                | ShootErrorReason::ProviderType { .. }
        )
    };
    let rejected_early = !admitted.mutation.is_empty() && admitted.unjudged.is_some();
    if rejected_early || admitted.faults().any(ends) || admitted.shoot.region.is_empty() {
        return None;
    }
    let by_profile = admitted
        .mutation
        .iter()
        .chain(&admitted.admission)
        .chain(&admitted.afterwards);
    Some(by_profile.filter_map(|fault| fault.worker).collect())
}
