use std::collections::HashMap;

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::{MachineImage, MachineImageVersion};
use cpcap_base::model::version::Version;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/in-place-without-minimum",
    summary: "An image version has `inPlaceUpdates.supported: true` but no `minVersionForUpdate`.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let images = view.profile.machine_images.iter();
    let oldest: HashMap<&str, Version<'_>> =
        images.filter_map(|image| Some((*image.name, find_oldest_source(image)?))).collect();
    walk::image_versions(view.profile, |path, image, version| {
        let Some(updates) = &version.in_place_updates else {
            return;
        };
        if updates.supported.value != Some(true) || updates.min_version_for_update.is_some() {
            return;
        }
        let number = Version::parse(*version.version());
        if oldest.get(image).zip(number).is_none_or(|(oldest, number)| number <= *oldest) {
            return;
        }
        let message = Message::new(format!(
            "version `{}` of `{image}` supports in-place updates but has no `minVersionForUpdate`",
            *version.version()
        ))
        .append(": new worker pools can use it, but existing pools cannot update to it in place");
        reporter.report(
            FindingBuilder::new(
                updates.supported.span,
                path.field("inPlaceUpdates"),
                message,
            )
            .help(
                "set `minVersionForUpdate` to the oldest version from which nodes can update in \
                 place",
            ),
        );
    });
}

/// Returns the oldest version that a pool with in-place updates can run.
fn find_oldest_source<'t>(image: &MachineImage<'t>) -> Option<Version<'t>> {
    let is_supported = |version: &&MachineImageVersion<'t>| {
        version.in_place_updates.as_ref().is_some_and(|updates| *updates.supported == Some(true))
    };
    let versions = image.versions.iter().filter(is_supported);
    versions.filter_map(|version| Version::parse(*version.version())).min()
}
