use std::collections::BTreeMap;

use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::path::Path;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter};
use crate::gardener::merge;

rule!(
    "namespaced/override-without-effect",
    Design,
    Warning,
    Admission(check),
    "A version override has the same expiration date as the parent."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let (parent, own) = (&family.parent.profile, &family.new.uniform);
    let spec = Path::new("spec");
    let kubernetes = spec.field("kubernetes");
    let (known, list) = (
        by_name(parent.kubernetes_versions.iter()),
        kubernetes.field("versions"),
    );
    for (index, version) in own.kubernetes_versions.iter().enumerate() {
        check_override(
            VersionOwner::Kubernetes,
            version,
            &known,
            &list.index(index),
            reporter,
        );
    }
    let images = spec.field("machineImages");
    let parent_images: BTreeMap<&str, _> = parent
        .machine_images
        .iter()
        .map(|image| (*image.name, image))
        .collect();
    for (index, image) in own.machine_images.iter().enumerate() {
        let Some(before) = parent_images.get(*image.name) else {
            continue;
        };
        let known = by_name(before.versions.iter().map(|version| &version.expirable));
        let image_path = images.index(index);
        let list = image_path.field("versions");
        for (index, version) in image.versions.iter().enumerate() {
            if !merge::says_more_than_a_date(version) {
                check_override(
                    VersionOwner::Image(*image.name),
                    &version.expirable,
                    &known,
                    &list.index(index),
                    reporter,
                );
            }
        }
    }
}

fn by_name<'a, 't: 'a>(
    versions: impl Iterator<Item = &'a ExpirableVersion<'t>>,
) -> BTreeMap<&'t str, &'a ExpirableVersion<'t>> {
    versions
        .map(|version| (*version.version, version))
        .collect()
}

fn check_override(
    owner: VersionOwner<'_>,
    version: &ExpirableVersion<'_>,
    known: &BTreeMap<&str, &ExpirableVersion<'_>>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    let Some(before) = known.get(*version.version) else {
        return;
    };
    let (Some(own), Some(theirs)) = (
        version.expiration_date.time(),
        before.expiration_date.time(),
    ) else {
        return;
    };
    if own == theirs {
        let what = owner.version(*version.version);
        let message = format!(
            "{what} already expires on {own} in the parent. The override has no effect now, but \
             would keep this date if the parent's date changes"
        );
        reporter.report(
            FindingBuilder::new(
                version.expiration_date.span,
                path.field("expirationDate"),
                message,
            )
            .value(own)
            .also(before.expiration_date.span, "the parent's date")
            .help("set another date, or remove the override"),
        );
    }
}
