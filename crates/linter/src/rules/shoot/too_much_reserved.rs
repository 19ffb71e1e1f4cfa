//! Decided by [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_reservations`].

use cpcap_base::source::Span;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/too-much-reserved",
    summary: "A worker pool's kubelet settings reserve all of a machine's CPU or memory.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    resource: &str,
    reserved: Option<&str>,
    machine: &str,
    span: Span,
) -> Option<FindingBuilder> {
    let worker = view.pool()?;
    let reserved = reserved.map_or_else(|| "nothing".to_owned(), messages::quoted);
    let message = format!(
        "{} reserves {reserved} in `kubeReserved.{resource}`, but machine type {} has only {}: \
         nothing is left for pods",
        view.describe_pool(),
        messages::quoted(*worker.machine_type),
        messages::quoted(machine)
    );
    let help = "lower `kubelet.kubeReserved`, or choose a larger machine type. If this pool has \
     no `kubelet` settings, the value comes from an earlier pool or from \
     `spec.kubernetes.kubelet`";
    Some(view.label_in_profile(
        view.report(message).help(help),
        span,
        format!("the machine type's `{resource}` capacity"),
    ))
}
