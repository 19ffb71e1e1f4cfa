use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::shoot::fields::WORKERS;

use crate::rules::shoot::images;
use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/deprecated-default-image",
    summary: "A worker pool defaults to a deprecated image version.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Remark,
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog_if_defaulted() else {
        return;
    };
    for (index, (written, worker)) in view.pools().enumerate() {
        let Some(image) = worker.image else {
            continue;
        };
        if !images::is_defaulted(written, worker) {
            continue;
        }
        let prefix =
            written.image.and_then(|image| *image.version).filter(|version| !version.is_empty());
        let kept = view
            .judged
            .old
            .as_ref()
            .and_then(|old| old.worker(*worker.name))
            .and_then(|old| old.image);
        if kept.is_some_and(|old| (*old.name, *old.version) == (*image.name, *image.version)) {
            continue;
        }
        let Some(version_index) = catalog.version(*image.name, image.version.unwrap_or_default())
        else {
            continue;
        };
        if catalog.matcher.current(version_index, catalog.now) != Classification::Deprecated {
            continue;
        }
        let version = catalog.version_at(version_index);
        let path = WORKERS.index(index);
        let prefix_clause = prefix
            .map_or_else(String::new, |prefix| format!(" matching {}", messages::quoted(prefix)));
        let message = format!(
            "pool {} defaults to version {} of image {}, which is deprecated: all compatible \
             versions{prefix_clause} are deprecated or in preview",
            messages::quoted(*worker.name),
            messages::quoted(*version.version.version()),
            messages::quoted(*version.image.name)
        );
        let report = FindingBuilder::new(
            image.version.span,
            path.field("machine").field("image"),
            message,
        )
        .help(
            "specify a different image or version; preview versions must be requested explicitly",
        );
        reporter.report(view.label_in_profile(
            report,
            version.version.version().span,
            "this version is deprecated",
        ));
    }
}
