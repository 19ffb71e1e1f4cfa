use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, edit, messages};
use crate::gardener::shoot::ShootError;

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
    fault: &ShootError<'_>,
    first: Span,
) -> FindingBuilder {
    let message = format!(
        "{} lists the zone {} twice",
        view.describe_pool(fault),
        messages::quoted(fault.value)
    );
    let report = ShootView::report(fault, message)
        .help("remove one of the two")
        .also(first, "first listed here");
    edit::without_repetition(report, view.item, &fault.path, fault.span)
}
