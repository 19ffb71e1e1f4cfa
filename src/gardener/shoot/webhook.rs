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
    judged: &AdmittedShoot<'a>,
    terms: WebhookProfile<'_, 'a>,
) -> Vec<ShootError<'a>> {
    let (Some(judge), Some(rejected_pools)) = (terms.provider.shoots, find_rejected_pools(judged))
    else {
        return Vec::new();
    };
    if judged.shoot.workers.is_empty() {
        return Vec::new();
    }
    let WebhookProfile {
        profile,
        is_merged,
        part,
        ..
    } = terms;
    let old = judged.old.as_ref().map(|old| &old.shoot);
    let mut faults = shoots::ShootWebhookErrors::default();
    judge(
        &shoots::ShootWebhookRequest {
            shoot: &judged.shoot,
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
pub(super) fn find_rejected_pools(judged: &AdmittedShoot<'_>) -> Option<BTreeSet<usize>> {
    let ends = |fault: &ShootError<'_>| {
        matches!(
            fault.reason,
            ShootErrorReason::Move(_)
                | ShootErrorReason::UnknownRegion(_)
                | ShootErrorReason::ProviderType { .. }
        )
    };
    let refused_early = !judged.mutation.is_empty() && judged.unjudged.is_some();
    if refused_early || judged.faults().any(ends) || judged.shoot.region.is_empty() {
        return None;
    }
    let by_profile = judged
        .mutation
        .iter()
        .chain(&judged.admission)
        .chain(&judged.afterwards);
    Some(by_profile.filter_map(|fault| fault.worker).collect())
}
