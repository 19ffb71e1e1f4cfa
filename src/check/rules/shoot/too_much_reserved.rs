use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/too-much-reserved",
    Admission,
    Error,
    Fault,
    "A worker pool's kubelet settings reserve all of a machine's CPU or memory."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    what: &str,
    reserved: Option<&str>,
    machine: &str,
    at: Span,
) -> Option<FindingBuilder> {
    let worker = view.worker(fault)?;
    let reserved = reserved.map_or_else(|| "nothing".to_owned(), messages::quoted);
    let message = format!(
        "{} reserves {reserved} in `kubeReserved.{what}`, but machine type {} has only {}: \
         nothing is left for pods",
        view.describe_pool(fault),
        messages::quoted(*worker.machine_type),
        messages::quoted(machine)
    );
    let help = "lower `kubelet.kubeReserved`, or choose a larger machine type. If this pool has \
     no `kubelet` settings, the value comes from an earlier pool or from \
     `spec.kubernetes.kubelet`";
    Some(view.label_in_profile(
        ShootView::report(fault, message).help(help),
        at,
        format!("the machine type's `{what}` capacity"),
    ))
}
