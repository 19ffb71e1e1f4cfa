use cpcap_base::model::object::ObjectKind;

use crate::rules::{ProfileUsageView, Reporter, in_use};

rule! {
    name: "cloudprofile/in-use",
    summary: "Shoots in the input refer to the CloudProfile.",
    since: "0.1.0",
    origin: Change,
    severity: Note,
    check: Used(check),
    scope: Part,
}

fn check(view: &ProfileUsageView<'_>, reporter: &mut Reporter<'_>) {
    if view.item.object.kind == ObjectKind::CloudProfile {
        in_use::check(view, reporter);
    }
}
