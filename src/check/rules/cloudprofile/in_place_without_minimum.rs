use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/in-place-without-minimum",
    Design,
    Warning,
    CloudProfile(check),
    "An image version has `inPlaceUpdates.supported: true` but no `minVersionForUpdate`."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    let list = spec.field("machineImages");
    for (i, image) in view.profile.machine_images.iter().enumerate() {
        let path = list.index(i);
        let versions = path.field("versions");
        for (j, version) in image.versions.iter().enumerate() {
            let Some(updates) = &version.in_place_updates else {
                continue;
            };
            if updates.supported.value != Some(true) || updates.min_version_for_update.is_some() {
                continue;
            }
            let message = format!(
                "version `{}` of `{}` supports in-place updates but has no \
                 `minVersionForUpdate`: new worker pools can use it, but existing pools cannot \
                 update to it in place",
                *version.version(),
                *image.name
            );
            reporter.report(
                FindingBuilder::new(
                    updates.supported.span,
                    versions.index(j).field("inPlaceUpdates"),
                    message,
                )
                .help(
                    "set `minVersionForUpdate` to the oldest version from which nodes can update \
                     in place",
                ),
            );
        }
    }
}
