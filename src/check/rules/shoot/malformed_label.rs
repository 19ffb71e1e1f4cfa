use crate::base::model::name::NameFault;
use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/malformed-label",
    Static,
    Error,
    Fault,
    "A worker pool has an invalid label, annotation or taint.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn key(fault: &Fault<'_>, what: &str, why: &NameFault) -> Report {
    let article = if what == "annotation" { "an" } else { "a" };
    let message = format!(
        "{} is not valid as {article} {what} key: it {why}",
        messages::quoted(fault.value)
    );
    ShootView::report(fault, message).help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit, optionally prefixed with a domain and `/`",
    )
}

pub(in crate::check::rules) fn value(fault: &Fault<'_>, why: &NameFault) -> Report {
    ShootView::report(
        fault,
        format!(
            "the value {} is invalid: it {why}",
            messages::quoted(fault.value)
        ),
    )
    .help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit, or leave it empty",
    )
}

pub(in crate::check::rules) fn too_long(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    bytes: usize,
) -> Report {
    let message = format!(
        "the annotations of {} total {bytes} bytes, which exceeds the limit of 262144",
        view.pool(fault)
    );
    ShootView::report(fault, message)
        .help("keep large data in a ConfigMap or outside of the cluster")
}

pub(in crate::check::rules) fn reserved(fault: &Fault<'_>) -> Report {
    ShootView::report(
        fault,
        format!(
            "Gardener sets the taint {} itself while a node is not ready yet",
            messages::quoted(fault.value)
        ),
    )
    .help("remove it; to keep pods away from the pool, choose another key")
}
