use crate::base::model::object::ObjectKind;
use crate::linter::rules::{ProfileUsageView, Reporter, in_use};

rule!(
    "cloudprofile/in-use",
    Change,
    Note,
    Used(check),
    "Shoots in the input refer to the CloudProfile.",
    Part
);

fn check(view: &ProfileUsageView<'_>, reporter: &mut Reporter<'_>) {
    if view.item.object.kind == ObjectKind::CloudProfile {
        in_use::check(view, reporter);
    }
}
