use crate::base::model::object::ObjectKind;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, NamespacedView, Reporter};
use crate::edit::replace_name;

rule!(
    "namespaced/unsupported-parent-kind",
    Static,
    Error,
    Namespaced(check),
    "The parent of a NamespacedCloudProfile is not a CloudProfile."
);

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let kind = view.child.parent.kind;
    let cloud_profile = ObjectKind::CloudProfile.as_str();
    if *kind == cloud_profile {
        return;
    }
    let spec = Path::new("spec");
    let parent = spec.field("parent");
    let message = match *kind {
        "" => "the parent has no kind; it must be a CloudProfile".to_owned(),
        "NamespacedCloudProfile" => {
            "the parent must be a CloudProfile: NamespacedCloudProfiles cannot be nested".to_owned()
        }
        other => format!(
            "the parent has kind `{}`, but it must be a CloudProfile",
            other.escape_debug()
        ),
    };
    let report = FindingBuilder::new(kind.span, parent.field("kind"), message)
        .value(*kind)
        .help(format!("set `kind: {cloud_profile}`"));
    reporter.report(
        match replace_name(view.item.text, kind.span, *kind, cloud_profile) {
            Some(edit) => report.unsafe_fix(format!("replace with `{cloud_profile}`"), vec![edit]),
            None => report,
        },
    );
}
