use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::matching::IndexedImageVersion;
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unsupported-cri",
    Admission,
    Error,
    Fault,
    "A worker pool uses a container runtime that its image version does not support.",
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] }
);

pub(in crate::check::rules) fn cri(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    version: usize,
) -> Option<FindingBuilder> {
    let version = view.catalog()?.version_at(version);
    let available = version.version.cri.iter().map(|cri| *cri.name).collect();
    Some(report(
        view,
        fault,
        version,
        "container runtime interface",
        available,
    ))
}

pub(in crate::check::rules) fn runtime(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    version: usize,
    cri: &str,
) -> Option<FindingBuilder> {
    let version = view.catalog()?.version_at(version);
    let found = version
        .version
        .cri
        .iter()
        .find(|available| *available.name == cri);
    let runtimes = found
        .into_iter()
        .flat_map(|cri| cri.container_runtimes.iter().map(|runtime| runtime.value));
    Some(report(
        view,
        fault,
        version,
        "container runtime",
        runtimes.collect(),
    ))
}

fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    version: &IndexedImageVersion<'_, '_>,
    what: &str,
    available: Vec<&str>,
) -> FindingBuilder {
    let message = format!(
        "version {} of image {} does not offer the {what} {}, which {} asks for",
        messages::quoted(*version.version.version()),
        messages::quoted(*version.image.name),
        messages::quoted(fault.value),
        view.describe_pool(fault)
    );
    let help = if available.is_empty() {
        "remove the runtime from the pool, or choose an image version that offers it".to_owned()
    } else {
        format!(
            "choose an image version that offers the runtime, or use one of: {}",
            messages::quoted_list(available)
        )
    };
    view.label_in_profile(
        ShootView::report(fault, message).help(help),
        version.version.cri.span,
        "the version's entry in the profile",
    )
}
