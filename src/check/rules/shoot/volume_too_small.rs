use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/volume-too-small",
    Admission,
    Error,
    Fault,
    "A root volume is smaller than its machine type or volume type requires.",
    reads: Lookup { spec: &[], pool: &["machine", "volume"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    minimum: &str,
    at: Span,
    by_machine_type: bool,
) -> Option<FindingBuilder> {
    let worker = view.worker(fault)?;
    let required_by = if by_machine_type {
        format!("machine type {}", messages::quoted(*worker.machine_type))
    } else {
        format!(
            "volume type {}",
            messages::quoted(worker.volume_type().map_or("", |name| *name))
        )
    };
    let message = format!(
        "a root volume of {} is too small: {required_by} needs at least {}",
        messages::quoted(fault.value),
        messages::quoted(minimum)
    );
    let report = ShootView::report(fault, message).help(format!("write `size: {minimum}` or more"));
    let report = view.suggest_value(report, fault, Some(minimum));
    Some(view.label_in_profile(report, at, "minimum size"))
}
