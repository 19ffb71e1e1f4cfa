use crate::base::source::Span;
use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::{Fault, Twice};

rule!(
    "shoot/duplicate-name",
    Static,
    Error,
    Fault,
    "Two worker pools, volumes, taints or container runtimes with the same name.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn report(fault: &Fault<'_>, kind: Twice, first: Span) -> Report {
    let name = messages::quoted(fault.value);
    let (message, help) = match kind {
        Twice::Worker => (
            format!("two worker pools have the name {name}"),
            "give each pool its own name",
        ),
        Twice::DataVolume => (
            format!("two data volumes have the name {name}"),
            "give each data volume its own name",
        ),
        Twice::Taint => (
            format!("the pool has the taint {name} twice with the same effect"),
            "remove one of the two",
        ),
        Twice::Runtime => (
            format!("the pool has the container runtime {name} twice"),
            "remove one of the two",
        ),
    };
    ShootView::report(fault, message)
        .help(help)
        .also(first, "first used here")
}
