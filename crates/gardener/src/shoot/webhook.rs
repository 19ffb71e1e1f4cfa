//! Runs the provider checks that compare a Shoot with the constraints in its profile.

use std::collections::BTreeSet;

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;

use crate::provider::Provider;
use crate::provider::shoots;
use crate::shoot::error::{ShootError, ShootErrorReason};
use crate::shoot::pipeline::AdmittedShoot;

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

/// Runs one of the webhook's comparisons of a Shoot with its profile.
pub(super) fn run_profile_check<'a>(
    admitted: &AdmittedShoot<'a>,
    profile: WebhookProfile<'_, 'a>,
    check: shoots::ShootWebhook,
) -> Vec<ShootError<'a>> {
    let Some(rejected_pools) = find_rejected_pools(admitted) else {
        return Vec::new();
    };
    let request = shoots::ShootWebhookRequest {
        shoot: &admitted.shoot,
        old: admitted.old.as_ref().map(|old| &old.shoot),
        profile: profile.profile,
        is_merged: profile.is_merged,
        part: profile.part,
    };
    let mut errors = shoots::ShootWebhookErrors::default();
    check(&request, &mut errors);
    let is_rejected = |pool| rejected_pools.contains(&pool);
    errors
        .into_found()
        .into_iter()
        .filter(|error| !error.worker.is_some_and(is_rejected))
        .map(|error| ShootError {
            path: error.field,
            span: error.span,
            error: error.error,
            value: error.value,
            worker: error.worker,
            reason: ShootErrorReason::Webhook(error.what),
        })
        .collect()
}

/// The indexes of the pools that admission rejects, or `None` if the webhook checks are skipped.
pub(super) fn find_rejected_pools(admitted: &AdmittedShoot<'_>) -> Option<BTreeSet<usize>> {
    let ends = |error: &ShootError<'_>| {
        matches!(
            error.reason,
            ShootErrorReason::Move(_)
                | ShootErrorReason::UnknownRegion(_)
                | ShootErrorReason::ProviderType { .. }
        )
    };
    let rejected_early = !admitted.mutation.is_empty() && admitted.unjudged.is_some();
    if rejected_early || admitted.faults().any(ends) || admitted.shoot.region.is_empty() {
        return None;
    }
    let by_profile =
        admitted.mutation.iter().chain(&admitted.admission).chain(&admitted.afterwards);
    Some(by_profile.filter_map(|error| error.worker).collect())
}
