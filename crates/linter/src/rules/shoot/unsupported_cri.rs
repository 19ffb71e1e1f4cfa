//! Decided by [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_cri`].

use cpcap_gardener::matching::IndexedImageVersion;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unsupported-cri",
    summary: "A worker pool uses a container runtime that its image version does not support.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] },
}

pub(crate) fn report_cri(view: &ErrorView<'_>, version: usize) -> Option<FindingBuilder> {
    let version = view.catalog()?.version_at(version);
    let available = version.version.cri.iter().map(|cri| *cri.name).collect();
    Some(report(view, version, "container runtime interface", available))
}

pub(crate) fn report_runtime(
    view: &ErrorView<'_>,
    version: usize,
    cri: &str,
) -> Option<FindingBuilder> {
    let version = view.catalog()?.version_at(version);
    let entry = version.version.cri.iter().find(|available| *available.name == cri);
    let runtimes = entry
        .into_iter()
        .flat_map(|cri| cri.container_runtimes.iter().map(|runtime| runtime.value));
    Some(report(view, version, "container runtime", runtimes.collect()))
}

fn report(
    view: &ErrorView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    noun: &str,
    available: Vec<&str>,
) -> FindingBuilder {
    let message = format!(
        "version {} of image {} does not offer the {noun} {}, which {} asks for",
        messages::quoted(*version.version.version()),
        messages::quoted(*version.image.name),
        view.quoted_value(),
        view.describe_pool()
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
        view.report(message).help(help),
        version.version.cri.span,
        "the version's entry in the profile",
    )
}
