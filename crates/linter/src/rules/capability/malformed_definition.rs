use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::unprefixed_fault;
use cpcap_base::model::path::Path;
use cpcap_gardener::capability::Definition;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, paths};

rule! {
    name: "capability/malformed-definition",
    summary: "A capability definition has a missing or invalid name or value.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

/// The help for an invalid name or value.
const SYNTAX_HELP: &str =
    "use 1 to 63 letters, digits, `-`, `_` and `.`, beginning and ending with a letter or digit";

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for (index, definition) in view.vocabulary.definitions().iter().enumerate() {
        check_name(definition, index, &paths::MACHINE_CAPABILITIES, reporter);
        check_values(definition, &paths::MACHINE_CAPABILITIES.field(*definition.name), reporter);
    }
}

fn check_name(
    definition: &Definition<'_>,
    index: usize,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    let name = definition.name;
    if name.is_empty() {
        let message = "the capability has no name, so no flavor and no machine type can refer to \
            it";
        reporter.report(
            FindingBuilder::new(name.span, path, message)
                .error(ErrorType::Required)
                .needs(path.index(index).field("name"))
                .help("set `name`"),
        );
    } else if let Some(problem) = unprefixed_fault(*name) {
        let message = format!("capability name {} {problem}", messages::quoted(*name));
        reporter.report(
            FindingBuilder::new(name.span, path, message)
                .error(ErrorType::Invalid)
                .value(*name)
                .help(SYNTAX_HELP),
        );
    }
}

fn check_values(definition: &Definition<'_>, path: &Path<'_>, reporter: &mut Reporter<'_>) {
    let name = messages::quoted(*definition.name);
    if definition.values.is_empty() {
        let message = format!(
            "capability {name} has no values, so no image can be compatible with any \
             machine type"
        );
        reporter.report(
            FindingBuilder::new(definition.values_at, path, message)
                .error(ErrorType::Required)
                .help(
                    "list every value under `values`, most preferred first, or remove the \
                     definition",
                ),
        );
    }
    for (index, value) in definition.values.iter().enumerate() {
        if value.is_empty() {
            let message = format!("a value of capability {name} is empty");
            reporter.report(
                FindingBuilder::new(value.span, path.index(index), message)
                    .error(ErrorType::Required)
                    .help("give the value a name, or remove the entry"),
            );
        } else if let Some(problem) = unprefixed_fault(value.value) {
            let message =
                format!("value {} of capability {name} {problem}", messages::quoted(value.value));
            reporter.report(
                FindingBuilder::new(value.span, path.index(index), message)
                    .error(ErrorType::Invalid)
                    .value(value.value)
                    .help(SYNTAX_HELP),
            );
        }
    }
}
