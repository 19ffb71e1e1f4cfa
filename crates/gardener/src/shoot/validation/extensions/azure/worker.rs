//! The Azure `WorkerConfig`.

use super::resource_id::ResourceId;
use crate::shoot::validation::extensions::shared::{NODE_TEMPLATE, index_by_name};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{StringFormat, is_alphanumeric_or, is_lowercase_or};
use crate::shoot::validation::table::FieldRequirement::{Custom, Filled, OneOf};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Malformed, Missing};

const STORAGE_URI: StringFormat =
    StringFormat("a URL such as `https://account.blob.core.windows.net/container`", is_storage_uri);
const URN: StringFormat = StringFormat("a URN of the form `publisher:offer:sku:version`", |text| {
    text.len() <= 256 && has_parts(text, ':', &["_-", "_-", "_.-", "_.-"])
});
const SHARED_IMAGE: StringFormat =
    StringFormat("of the form `/SharedGalleries/GALLERY/Images/IMAGE/Versions/VERSION`", |text| {
        is_gallery_image(text, "SharedGalleries")
    });
const COMMUNITY_IMAGE: StringFormat = StringFormat(
    "of the form `/CommunityGalleries/GALLERY/Images/IMAGE/Versions/VERSION`",
    |text| is_gallery_image(text, "CommunityGalleries"),
);

const WORKER_CONFIG: &[CheckRow] = &[
    NODE_TEMPLATE,
    row(&["diagnosticsProfile.storageURI"], Filled(STORAGE_URI)),
    row(&["volume.caching"], OneOf(&["None", "ReadOnly", "ReadWrite"])),
    row(&["capacityReservation.capacityReservationGroupID"], Custom(validate_reservation_group)),
];

const IMAGE_REFERENCE: &[CheckRow] = &[
    row(&["urn"], Filled(URN)),
    row(&["sharedGalleryImageID"], Filled(SHARED_IMAGE)),
    row(&["communityGalleryImageID"], Filled(COMMUNITY_IMAGE)),
];

/// Whether `text` has one part per entry of `punctuation`, which that part may contain.
fn has_parts(text: &str, separator: char, punctuation: &[&str]) -> bool {
    text.split(separator).count() == punctuation.len()
        && text
            .split(separator)
            .zip(punctuation)
            .all(|(part, punctuation)| is_alphanumeric_or(part, punctuation))
}

fn is_gallery_image(text: &str, galleries: &str) -> bool {
    let path = text.strip_prefix('/').unwrap_or_default();
    text.len() <= 512
        && has_parts(path, '/', &["", "_-", "", "_-", "", "_.-"])
        && path.split('/').step_by(2).eq([galleries, "Images", "Versions"])
}

fn is_storage_uri(text: &str) -> bool {
    let (account, rest) = text
        .strip_prefix("https://")
        .and_then(|rest| rest.split_once(".blob.core"))
        .unwrap_or_default();
    let has_path = rest.match_indices('/').any(|(slash, _)| slash > 0 && slash + 1 < rest.len());
    (3..=24).contains(&account.len())
        && is_lowercase_or(account, "-")
        && has_path
        && !rest.contains(|c: char| c.is_ascii_whitespace() || c.is_ascii_control())
}

pub(super) fn validate_worker_config(pool: ShootField<'_>, config: ShootField<'_>) {
    check_rows(config, WORKER_CONFIG);
    let controller = row(&["volume.diskControllerType"], OneOf(&["SCSI", "NVMe"]));
    config.collector.report_untyped(|| check_rows(config, &[controller]));
    let volumes = index_by_name(pool.get("dataVolumes"));
    for entry in config.get("dataVolumes").items() {
        let Some(image) = entry.find("imageRef") else {
            continue;
        };
        let name = entry.get("name");
        if !volumes.contains_key(name.text()) {
            name.invalid(Conflict, "must name a data volume of the pool")
                .related(pool.get("dataVolumes"), "the pool's data volumes");
        }
        if !image.entries().any(|(_, value)| value.is_set()) {
            image.invalid(
                Missing,
                "must set `urn`, `id`, `sharedGalleryImageID` or `communityGalleryImageID`",
            );
        }
        check_rows(image, IMAGE_REFERENCE);
        let id = image.get("id");
        if id.is_unknown() || !id.is_set() {
            continue;
        }
        // The webhook skips the remaining entries after an ID that it cannot parse.
        let Some(parsed) = ResourceId::parse(id) else {
            return;
        };
        config.collector.report_under(id, image.get("images"), || {
            parsed.validate_subscription();
            parsed.validate_group();
        });
    }
}

fn validate_reservation_group(id: ShootField<'_>) {
    if ResourceId::parse(id).is_some_and(|parsed| !parsed.has_type("capacityReservationGroups")) {
        id.invalid(Malformed, "must be the ID of a resource of type `capacityReservationGroups`");
    }
}
