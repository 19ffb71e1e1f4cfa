//! Decided by:
//!
//! - the callers of [`cpcap_gardener::shoot::statics::settings::add_out_of_range`]
//! - [`cpcap_gardener::shoot::statics::settings::validate_machine_controller`]
//! - each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::OutOfRange`]

use cpcap_edit::remove_field;
use cpcap_gardener::shoot::AllowedRange;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/setting-out-of-range",
    summary: "A Shoot setting is out of range, or requires a different update strategy.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report_needs_in_place(view: &ErrorView<'_>, name: &str) -> FindingBuilder {
    let message =
        format!("`{name}` requires in-place updates, which {} does not use", view.describe_pool());
    // The API server's path has another name for this section than the manifest.
    let pool = view.error.path.parent().and_then(|section| section.parent());
    let edit = pool
        .and_then(|pool| {
            remove_field(&pool.field("machineControllerManager").field(name), view.item)
        })
        .filter(|edit| edit.span.range().contains(&view.error.span.range().start));
    view.report(message)
        .help("remove it, or set `updateStrategy` to `AutoInPlaceUpdate` or `ManualInPlaceUpdate`")
        .maybe_unsafe_fix(format!("remove `{name}`"), edit)
}

pub(crate) fn report(view: &ErrorView<'_>, name: &str, range: AllowedRange) -> FindingBuilder {
    let (problem, help) = match range {
        AllowedRange::NotNegative => ("is negative", "write 0 or more".to_owned()),
        AllowedRange::Priority => (
            "is below -1",
            "use -1 or more; the pool with the highest priority is scaled up first".to_owned(),
        ),
        AllowedRange::Share => {
            ("is not between 0 and 1", "write a number such as `0.5`".to_owned())
        }
        AllowedRange::AtMost { most, less_one } => (
            if less_one {
                "would reserve all machines, but system components need one"
            } else {
                "is above the `maximum` of the pool"
            },
            format!("write at most {most}, or raise `maximum`"),
        ),
    };
    view.report(format!("`{name}` of {} {problem}", view.describe_pool())).help(help)
}
