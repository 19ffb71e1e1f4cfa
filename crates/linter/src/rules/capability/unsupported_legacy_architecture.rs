use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::{MachineImageVersion, MachineType};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};

use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, walk};

use super::architecture;

rule! {
    name: "capability/unsupported-legacy-architecture",
    summary: "An image version's `architectures` or a machine type's `architecture` has an unsupported or \
     undefined value.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view, |path, _, version| {
        check_image_version(view, path, version, reporter);
    });
    walk::first_machine_types(view, |path, machine_type| {
        check_machine_type(view, path, machine_type, reporter);
    });
}

fn check_image_version(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    version: &MachineImageVersion<'_>,
    reporter: &mut Reporter<'_>,
) {
    if view.vocabulary.lacks_flavors(version) {
        return;
    }
    let path = path.field("architectures");
    for (index, value) in version.architectures.iter().enumerate() {
        if architecture::is_allowed(view.vocabulary, value.value) {
            continue;
        }
        let (message, help) = describe_unsupported(view.vocabulary, value.value);
        let is_listed = |near: &str| version.architectures.iter().any(|value| value.value == near);
        let near = architecture::suggest_architecture(value.value)
            .filter(|near| architecture::is_allowed(view.vocabulary, near) && !is_listed(near));
        let mut report = FindingBuilder::new(value.span, path.index(index), message)
            .error(ErrorType::NotSupported)
            .value(value.value)
            .help(format!("{}{help}", messages::did_you_mean(near)));
        if let Some(definition) = view.vocabulary.get(ARCHITECTURE)
            && definition.values.is_empty()
        {
            report = report.also(definition.values_at, "defined without values");
        } else if !view.vocabulary.is_empty() {
            report = report.also(view.profile.machine_capabilities.span, "capability definitions");
        }
        reporter.report(edit::add_value_fix(report, view.item.text, *value, near));
    }
}

/// Returns the message and the help for an architecture that an image version may not list.
fn describe_unsupported(vocabulary: &Vocabulary<'_>, value: &str) -> (String, String) {
    let name = messages::quoted(value);
    if vocabulary.is_empty() {
        let message = format!("Gardener does not support architecture {name}");
        return (message, "the architectures are `amd64` and `arm64`".to_owned());
    }
    if architecture::list_allowed(vocabulary).next().is_none() {
        let message = format!(
            "architecture {name} cannot be checked: `spec.machineCapabilities` defines no \
             architectures"
        );
        return (message, "define the capability `architecture` first".to_owned());
    }
    let message = format!(
        "`spec.machineCapabilities` does not define architecture {name}, so no machine type can \
         have it"
    );
    let allowed = messages::quoted_list(architecture::list_allowed(vocabulary));
    (message, format!("the architectures of this CloudProfile are {allowed}"))
}

fn check_machine_type(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    machine_type: &MachineType<'_>,
    reporter: &mut Reporter<'_>,
) {
    let field = machine_type.architecture;
    let Some(value) =
        field.value.filter(|value| !value.is_empty() && !ARCHITECTURES.contains(value))
    else {
        return;
    };
    let near = architecture::suggest_architecture(value);
    let message = format!(
        "Gardener does not support architecture {} of machine type {}",
        messages::quoted(value),
        messages::quoted(*machine_type.name)
    );
    let report = FindingBuilder::new(field.span, path.field("architecture"), message)
        .error(ErrorType::NotSupported)
        .value(value)
        .help(format!("{}the architectures are `amd64` and `arm64`", messages::did_you_mean(near)));
    let old = Spanned::new(value, field.span);
    reporter.report(edit::add_value_fix(report, view.item.text, old, near));
}
