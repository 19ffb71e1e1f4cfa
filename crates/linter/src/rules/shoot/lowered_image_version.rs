//! Decided by [`cpcap_gardener::shoot::versions::update::reject_image_downgrade`].

use cpcap_base::release::Behavior;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/lowered-image-version",
    summary: "An update downgrades the image of a worker pool that uses in-place updates.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    role: Update,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, old: &str) -> FindingBuilder {
    let pool = view.describe_pool();
    let old = messages::quoted(old);
    let new = view.quoted_value();
    let message = format!(
        "{pool} uses in-place updates, so its image cannot be downgraded from {old} to {new} \
             in Gardener {} and later",
        Behavior::NoInPlaceImageDowngrade.since()
    );
    view.report(message).help(
        "keep the current version, or create a new pool with a different name for the older \
         version",
    )
}

pub(crate) fn report_incomparable(view: &ErrorView<'_>, old: Option<&str>) -> FindingBuilder {
    let old = old.map_or_else(|| "none".to_owned(), messages::quoted);
    let pool = view.describe_pool();
    let new = view.quoted_value();
    let message = format!(
        "{pool} has in-place updates, but its image versions are not comparable: {old} \
             before, {new} now"
    );
    view.report(message).help("use full versions listed in the profile")
}
