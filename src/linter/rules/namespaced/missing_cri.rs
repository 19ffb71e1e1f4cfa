use crate::base::finding::ErrorType;
use crate::edit::insert_entry_after;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "namespaced/missing-cri",
    summary: "A NamespacedCloudProfile adds an image version without `cri`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::additional_image_versions(view, |path, image, version| {
        // Never empty in a CloudProfile, where the field is defaulted.
        if version.cri.is_empty() {
            let tree = &view.item.document.tree;
            let text = view.item.text;
            // An inherited version is in another file and cannot be fixed here.
            let node = if version.is_inherited() { None } else { version.expirable.node };
            let written = serde_json::json!([{"name": "containerd"}]);
            let edit = node
                .and_then(|node| insert_entry_after(tree, text, node, "version", "cri", written));
            let message = format!(
                "version {} of image {} must set `cri`",
                messages::quoted(*version.version()),
                messages::quoted(image)
            );
            let report = FindingBuilder::new(version.version().span, path.field("cri"), message)
                .error(ErrorType::Required)
                .help("add `cri: [{name: containerd}]`");
            reporter.report(report.maybe_safe_fix("add `cri: [{name: containerd}]`", edit));
        }
    });
}
