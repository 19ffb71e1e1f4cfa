use crate::base::release::Behavior;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/lowered-image-version",
    Static,
    Error,
    Fault,
    "An update downgrades the image of a worker pool that uses in-place updates."
);

pub(in crate::check::rules) fn lowered(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    old: &str,
) -> FindingBuilder {
    let (pool, old, new) = (
        view.describe_pool(fault),
        messages::quoted(old),
        messages::quoted(fault.value),
    );
    ShootView::report(
        fault,
        format!(
            "{pool} uses in-place updates, so its image cannot be downgraded from {old} to {new} \
             in Gardener {} and later",
            Behavior::NoInPlaceImageDowngrade.since()
        ),
    )
    .help(
        "keep the current version, or create a new pool with a different name for the older \
         version",
    )
}

pub(in crate::check::rules) fn unreadable(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    old: Option<&str>,
) -> FindingBuilder {
    let old = old.map_or_else(|| "none".to_owned(), messages::quoted);
    let (pool, new) = (view.describe_pool(fault), messages::quoted(fault.value));
    ShootView::report(
        fault,
        format!(
            "{pool} has in-place updates, but its image versions are not comparable: {old} \
             before, {new} now"
        ),
    )
    .help("use full versions listed in the profile")
}
