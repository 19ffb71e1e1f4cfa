use cpcap_base::finding::ErrorType;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, paths};

use super::architecture;

rule! {
    name: "capability/unsupported-architecture",
    summary: "The capability `architecture` has a value other than `amd64` and `arm64`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let values = view.vocabulary.architectures();
    let is_defined = |name: &str| values.iter().any(|value| value.value == name);
    for value in values.iter().filter(|value| !architecture::is_known(value.value)) {
        let near = architecture::suggest_architecture(value.value).filter(|near| !is_defined(near));
        let path = paths::MACHINE_CAPABILITIES.field(ARCHITECTURE);
        let message =
            format!("Gardener does not support architecture {}", messages::quoted(value.value));
        let report = FindingBuilder::new(value.span, path, message)
            .error(ErrorType::Invalid)
            .value(value.value)
            .help(format!(
                "{}the architectures are `amd64` and `arm64`. Replace the value here, in flavors \
                 and machine types, and in `spec.providerConfig`",
                messages::did_you_mean(near)
            ));
        reporter.report(edit::add_name_fix(report, view.item.text, *value, near));
    }
}
