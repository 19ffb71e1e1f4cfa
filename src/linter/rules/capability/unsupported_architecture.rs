use crate::base::finding::ErrorType;
use crate::gardener::capability::ARCHITECTURE;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, paths};

use super::architecture;

rule!(
    "capability/unsupported-architecture",
    Static,
    Error,
    CloudProfile(check),
    "The capability `architecture` has a value other than `amd64` and `arm64`.",
    Part
);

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
                "{}the architectures are `amd64` and `arm64`",
                messages::did_you_mean(near)
            ));
        reporter.report(edit::add_name_fix(report, view.item.text, *value, near));
    }
}
