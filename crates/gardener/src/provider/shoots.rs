//! Types for the provider checks of a Shoot against its profile, other than the image lookup
//! (`docs/gardener/providers/openstack.md#shoots` and `docs/gardener/providers/metal.md#shoots`).

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::source::Span;

/// Validates a Shoot that has workers.
pub(crate) type ShootWebhook =
    for<'t> fn(&ShootWebhookRequest<'_, 't>, &mut ShootWebhookErrors<'t>);

/// The input to a provider's Shoot webhook.
#[derive(Clone, Copy, Debug)]
pub struct ShootWebhookRequest<'r, 't> {
    /// The Shoot after defaulting.
    pub shoot: &'r Shoot<'t>,
    /// The stored Shoot after defaulting, if this is an update.
    pub old: Option<&'r Shoot<'t>>,
    /// The profile that the Shoot uses.
    pub profile: &'r CloudProfile<'t>,
    /// Whether the profile is a NamespacedCloudProfile merged into its parent.
    pub is_merged: bool,
    /// The CloudProfile's `providerConfig`, if it is readable.
    pub part: Option<Cursor<'t>>,
}

impl<'r, 't> ShootWebhookRequest<'r, 't> {
    /// Visits each pool with its index and its path.
    pub(super) fn visit_pools(self, mut visit: impl FnMut(usize, &'r Worker<'t>, &Path<'_>)) {
        for (index, worker) in self.shoot.workers.iter().enumerate() {
            visit(index, worker, &PROVIDER.field("workers").index(index));
        }
    }
}

pub(super) static PROVIDER: Path<'static> = Path::new("spec").field("provider");

/// A Shoot validation error from a provider webhook.
#[derive(Clone, Debug)]
pub(crate) struct ShootWebhookError<'t> {
    /// The path in the Shoot.
    pub field: FieldPath,
    /// The span in the Shoot manifest.
    pub span: Span,
    /// The field error type that the webhook reports, if known.
    pub error: Option<ErrorType>,
    pub value: &'t str,
    /// The worker pool index.
    pub worker: Option<usize>,
    pub what: ShootWebhookErrorKind<'t>,
}

/// Why a webhook rejects a Shoot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShootWebhookErrorKind<'t> {
    /// The Shoot uses a value that `providerConfig` does not allow.
    NotAllowed {
        what: &'static str,
        /// The allowed values, if they are literal names.
        allowed: Vec<&'t str>,
        /// Whether the restriction is specific to the Shoot's region.
        in_region: bool,
        at: Span,
    },
    /// A server group has no policy.
    NoPolicy { allowed: Vec<&'t str>, at: Span },
    /// A pool still uses an image version that was removed from the profile.
    LostImage { image: &'t str },
    /// A setting of a pool that the extension does not support.
    Unsupported(&'static str),
    /// A pool with several zones uses the affinity server group policy.
    SeveralZones(usize),
}

#[derive(Debug, Default)]
pub struct ShootWebhookErrors<'t> {
    found: Vec<ShootWebhookError<'t>>,
}

impl<'t> ShootWebhookErrors<'t> {
    /// Records an error. `error` is `None` if the webhook's error type is unknown, and `worker` is
    /// `None` outside the worker pools.
    pub(super) fn add(
        &mut self,
        error: Option<ErrorType>,
        worker: Option<usize>,
        path: &Path<'_>,
        value: Spanned<&'t str>,
        what: ShootWebhookErrorKind<'t>,
    ) {
        self.found.push(ShootWebhookError {
            field: path.into(),
            span: value.span,
            error,
            value: *value,
            worker,
            what,
        });
    }

    pub(crate) fn into_found(self) -> Vec<ShootWebhookError<'t>> {
        self.found
    }
}
