//! References to Secrets and other objects.

use cpcap_base::release::{Behavior, GardenerRelease};

use super::field::{ShootField, ViolationHandle};
use super::table::FieldRequirement::NotEmpty;
use super::table::{check_rows, row};

/// An `apiVersion` and a `kind`.
pub(super) type ReferenceKind<'a> = (&'a str, &'a str);

pub(super) const SECRET: ReferenceKind<'_> = ("v1", "Secret");
pub(super) const WORKLOAD_IDENTITY: ReferenceKind<'_> =
    ("security.gardener.cloud/v1alpha1", "WorkloadIdentity");
pub(super) const RESOURCE_KINDS: &[ReferenceKind<'_>] =
    &[SECRET, ("v1", "ConfigMap"), WORKLOAD_IDENTITY];

/// The kinds of DNS and backup credentials.
pub(super) fn credentials_kinds(release: GardenerRelease) -> &'static [ReferenceKind<'static>] {
    if release.has(Behavior::NoInternalSecretCredentials) {
        &[SECRET, WORKLOAD_IDENTITY]
    } else {
        &[SECRET, ("core.gardener.cloud/v1beta1", "InternalSecret"), WORKLOAD_IDENTITY]
    }
}

pub(super) fn reference_kind(reference: ShootField<'_>) -> ReferenceKind<'_> {
    (reference.get("apiVersion").text(), reference.get("kind").text())
}

/// Checks that a reference is complete. Returns the violation for an unsupported kind.
pub(super) fn validate_reference<'a>(
    reference: ShootField<'a>,
    supported: &[ReferenceKind<'a>],
) -> ViolationHandle<'a> {
    check_rows(reference, &[row(&["apiVersion", "kind", "name"], NotEmpty)]);
    if supported.contains(&reference_kind(reference)) {
        return ViolationHandle::default();
    }
    let kinds: Vec<_> =
        supported.iter().map(|(version, kind)| format!("{kind} ({version})")).collect();
    reference
        .unsupported("has an unsupported `apiVersion` or `kind`")
        .help(format!("supported kinds: {}", kinds.join(", ")))
}
