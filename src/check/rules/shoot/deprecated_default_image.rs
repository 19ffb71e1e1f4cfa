use crate::base::model::lifecycle::Classification;
use crate::base::model::path::Path;
use crate::check::rules::shoot::images;
use crate::check::rules::{FindingBuilder, Reporter, ShootView, messages};

rule!(
    "shoot/deprecated-default-image",
    Selection,
    Warning,
    Shoot(check),
    "A worker pool defaults to a deprecated image version."
);

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog() else {
        return;
    };
    if !view.judged.mutation.is_empty() {
        return;
    }
    for (index, (worker, written)) in view
        .judged
        .shoot
        .workers
        .iter()
        .zip(view.written.workers.iter())
        .enumerate()
    {
        let Some(image) = worker
            .image
            .filter(|_| images::is_defaulted(written, worker))
        else {
            continue;
        };
        let begun = written
            .image
            .and_then(|image| *image.version)
            .filter(|version| !version.is_empty());
        let kept = view
            .judged
            .old
            .as_ref()
            .and_then(|old| old.worker(*worker.name))
            .and_then(|old| old.image);
        if kept.is_some_and(|old| (*old.name, *old.version) == (*image.name, *image.version)) {
            continue;
        }
        let Some(at) = catalog.version(*image.name, image.version.unwrap_or_default()) else {
            continue;
        };
        if catalog.matcher.current(at, catalog.now) != Classification::Deprecated {
            continue;
        }
        let version = catalog.version_at(at);
        let spec = Path::new("spec");
        let provider = spec.field("provider");
        let list = provider.field("workers");
        let path = list.index(index);
        let among = begun.map_or_else(String::new, |begun| {
            format!(" matching {}", messages::quoted(begun))
        });
        let message = format!(
            "pool {} defaults to version {} of image {}, which is deprecated: all compatible \
             versions{among} are deprecated or in preview",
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
