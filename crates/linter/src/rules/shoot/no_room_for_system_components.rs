//! Decided by each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::SystemComponents`].

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::path::FieldPath;

rule! {
    name: "shoot/no-room-for-system-components",
    summary: "A Shoot's worker pools cannot run its system components.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

/// Whether all pool fields were decoded. An undecodable one could be the real cause.
pub(super) fn is_certain(shoot: &DecodedObject<'_>) -> bool {
    let is_pool_field = |field: &FieldPath| field.after(["spec", "provider", "workers"]).is_some();
    !shoot.shape.iter().any(|problem| is_pool_field(&problem.field))
}
