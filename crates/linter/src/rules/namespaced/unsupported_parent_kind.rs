use cpcap_base::model::object::ObjectKind;
use cpcap_edit::replace_name;

use crate::rules::{FindingBuilder, NamespacedView, Reporter};

rule! {
    name: "namespaced/unsupported-parent-kind",
    summary: "The parent of a NamespacedCloudProfile is not a CloudProfile.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Namespaced(check),
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let kind = view.child.parent.kind;
    let cloud_profile = ObjectKind::CloudProfile.as_str();
    if *kind == cloud_profile {
        return;
    }
    let message = match *kind {
        "" => "the parent has no kind; it must be a CloudProfile".to_owned(),
        "NamespacedCloudProfile" => {
            "the parent must be a CloudProfile: NamespacedCloudProfiles cannot be nested".to_owned()
        }
        other => {
            format!("the parent has kind `{}`, but it must be a CloudProfile", other.escape_debug())
        }
    };
    let report = FindingBuilder::new(kind.span, "spec.parent.kind", message)
        .value(*kind)
        .help(format!("set `kind: {cloud_profile}`"));
    let edit = replace_name(view.item.text, kind.span, *kind, cloud_profile);
    reporter.report(report.maybe_unsafe_fix(format!("replace with `{cloud_profile}`"), edit));
}
