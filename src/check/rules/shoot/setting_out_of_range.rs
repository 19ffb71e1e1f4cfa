use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::{AllowedRange, ShootError};

rule!(
    "shoot/setting-out-of-range",
    Static,
    Error,
    Fault,
    "A Shoot setting is out of range, or requires a different update strategy."
);

pub(in crate::check::rules) fn needs_in_place(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    name: &str,
) -> FindingBuilder {
    ShootView::report(
        fault,
        format!(
            "`{name}` requires in-place updates, which {} does not use",
            view.describe_pool(fault)
        ),
    )
    .help("remove it, or set `updateStrategy` to `AutoInPlaceUpdate` or `ManualInPlaceUpdate`")
}

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    name: &str,
    range: AllowedRange,
) -> FindingBuilder {
    let (why, help) = match range {
        AllowedRange::NotNegative => ("is negative", "write 0 or more".to_owned()),
        AllowedRange::Priority => (
            "is below -1",
            "use -1 or more; the pool with the highest priority is scaled up first".to_owned(),
        ),
        AllowedRange::Share => (
            "is not between 0 and 1",
            "write a number such as `0.5`".to_owned(),
        ),
        AllowedRange::AtMost {
            most,
            less_one: true,
        } => (
            "would reserve all machines, but system components need one",
            format!("write at most {most}, or raise `maximum`"),
        ),
        AllowedRange::AtMost {
            most,
            less_one: false,
        } => (
            "is above the `maximum` of the pool",
            format!("write at most {most}, or raise `maximum`"),
        ),
    };
    ShootView::report(
        fault,
        format!("`{name}` of {} {why}", view.describe_pool(fault)),
    )
    .help(help)
}
