use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart};

rule! {
    name: "cloudprofile/non-positive-node-limit",
    summary: "`limits.maxNodesTotal` is zero or negative.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if matches!(view.part, ValidatedPart::Additions(_) | ValidatedPart::Merged) {
        return;
    }
    let limit = view.profile.max_nodes_total;
    if let Some(value) = limit.value.filter(|value| *value <= 0) {
        let spec = view.spec();
        let limits = spec.field("limits");
        let report = FindingBuilder::new(
            limit.span,
            limits.field("maxNodesTotal"),
            format!("the node limit must be positive, but is {value}"),
        )
        .error(ErrorType::Invalid)
        .value(value)
        .help(
            "set it to the maximum number of nodes of one cluster, or remove it if there is no \
             limit",
        );
        // The API server checks it once more when a NamespacedCloudProfile is updated, and reports
        // it twice.
        if matches!(view.part, ValidatedPart::Namespaced { update: true }) {
            reporter.report(report.clone());
        }
        reporter.report(report);
    }
}
