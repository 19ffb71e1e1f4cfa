use crate::base::source::Span;
use crate::check::rules::{Report, ShootView, edit, messages};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/repeated-zone",
    Admission,
    Error,
    Fault,
    "A worker pool lists a zone twice.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    first: Span,
) -> Report {
    let message = format!(
        "{} lists the zone {} twice",
        view.pool(fault),
        messages::quoted(fault.value)
    );
    let report = ShootView::report(fault, message)
        .help("remove one of the two")
        .also(first, "first listed here");
    edit::without_repetition(report, view.item, &fault.path, fault.span)
}
