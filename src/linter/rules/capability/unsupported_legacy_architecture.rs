use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::{MachineImageVersion, MachineType};
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::gardener::capability::ARCHITECTURES;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, walk};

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
    let legacy = view.vocabulary.is_empty();
    let allowed = || architecture::list_allowed(view.vocabulary);
    let path = path.field("architectures");
    for (n, value) in version
        .architectures
        .iter()
        .enumerate()
        .filter(|(_, value)| !architecture::is_allowed(view.vocabulary, value.value))
    {
        let name = messages::quoted(value.value);
        let (message, help) = if legacy {
            (
                format!("Gardener does not support architecture {name}"),
                "the architectures are `amd64` and `arm64`".to_owned(),
            )
        } else if allowed().next().is_none() {
            let message = format!(
                "architecture {name} cannot be checked: `spec.machineCapabilities` defines no \
                 architectures"
            );
            (message, "define the capability `architecture` first".to_owned())
        } else {
            let message = format!(
                "`spec.machineCapabilities` does not define architecture {name}, so no machine \
                 type can have it"
            );
            (
                message,
                format!(
                    "the architectures of this CloudProfile are {}",
                    messages::quoted_list(allowed())
                ),
            )
        };
        let is_listed = |near: &str| version.architectures.iter().any(|value| value.value == near);
        let near = architecture::suggest_architecture(value.value)
            .filter(|near| architecture::is_allowed(view.vocabulary, near) && !is_listed(near));
        let mut report = FindingBuilder::new(value.span, path.index(n), message)
            .error(ErrorType::NotSupported)
            .value(value.value)
            .help(format!("{}{help}", messages::did_you_mean(near)));
        if !legacy {
            report = report.also(view.profile.machine_capabilities.span, "capability definitions");
        }
        reporter.report(edit::add_value_fix(report, view.item.text, *value, near));
    }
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
