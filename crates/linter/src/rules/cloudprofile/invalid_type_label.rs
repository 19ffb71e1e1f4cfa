use cpcap_analysis::messages::quoted;
use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::name::qualified_name_faults;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/invalid-type-label",
    summary: "The provider type cannot be used in a label key.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let provider_type = view.profile.provider_type;
    // `cloudprofile/missing-type` already reports the one mistake behind these errors.
    if provider_type.is_empty() {
        return;
    }
    let key = format!("provider.extensions.gardener.cloud/{}", *provider_type);
    for problem in qualified_name_faults(&key) {
        let message = Message::new("the API server derives a label from `spec.type`")
            .explain(format!("The label key {} {problem}", quoted(&key)));
        reporter.report(
            FindingBuilder::new(provider_type.span, "metadata.labels", message)
                .error(ErrorType::Invalid)
                .value(&key)
                .needs("spec.type")
                .help(
                    "use at most 63 letters, digits, `-`, `_` and `.`, starting and ending with \
                     a letter or digit",
                ),
        );
    }
}
