use crate::base::model::name::NameFault;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/malformed-label",
    Static,
    Error,
    Fault,
    "A worker pool has an invalid label, annotation or taint.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn key(
    fault: &ShootError<'_>,
    what: &str,
    why: &NameFault,
) -> FindingBuilder {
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

pub(in crate::check::rules) fn value(fault: &ShootError<'_>, why: &NameFault) -> FindingBuilder {
    ShootView::report(
        fault,
        format!(
            "the value {} is invalid: it {why}",
            messages::quoted(fault.value)
        ),
    )
    .help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit. An empty value is also valid",
    )
}

pub(in crate::check::rules) fn too_long(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    bytes: usize,
) -> FindingBuilder {
    let message = format!(
        "the annotations of {} total {bytes} bytes, which exceeds the limit of 262144",
        view.describe_pool(fault)
    );
    ShootView::report(fault, message)
        .help("keep large data in a ConfigMap or outside of the cluster")
}

pub(in crate::check::rules) fn reserved(fault: &ShootError<'_>) -> FindingBuilder {
    ShootView::report(
        fault,
        format!(
            "Gardener sets the taint {} itself while a node is not ready yet",
            messages::quoted(fault.value)
        ),
    )
    .help("remove it; to keep pods away from the pool, choose another key")
}
