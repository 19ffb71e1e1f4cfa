use crate::base::model::path::FieldPath;
use crate::base::source::Span;
use crate::check::rules::provider::entry_path;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::azure::NETWORKING;
use crate::gardener::provider::config::ProviderVersion;

rule!(
    "provider/networking-never-accelerated",
    Design,
    Warning,
    Provided(check),
    "`acceleratedNetworking` has no effect, because the `azure-networking` capability is not \
     defined."
);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(part) = &view.provided.part else {
        return;
    };
    let decides = view
        .provided
        .provider
        .lookup
        .vocabulary
        .iter()
        .any(|(name, _)| *name == NETWORKING);
    if !decides || view.vocabulary.is_empty() || view.vocabulary.get(NETWORKING).is_some() {
        return;
    }
    let accelerated =
        |version: &ProviderVersion<'_>| version.accelerated_networking.value == Some(true);
    let images = part.config.images.iter().enumerate();
    let mut versions = images.flat_map(|(at, image)| {
        image
            .versions
            .iter()
            .enumerate()
            .map(move |(index, version)| (at, index, version))
    });
    let in_version =
        versions
            .find(|(_, _, version)| accelerated(version))
            .map(|(at, index, version)| {
                (
                    version.accelerated_networking.span,
                    entry_path(at, index).field("acceleratedNetworking"),
                )
            });
    let types = part.config.machine_types.iter().enumerate();
    let in_machine_type = || {
        types
            .clone()
            .find(|(_, machine_type)| machine_type.accelerated_networking.value == Some(true))
            .map(|(index, machine_type)| {
                (
                    machine_type.accelerated_networking.span,
                    FieldPath::from("spec.providerConfig.machineTypes")
                        .index(index)
                        .field("acceleratedNetworking"),
                )
            })
    };
    let first: Option<(Span, FieldPath)> = in_version.or_else(in_machine_type);
    let Some((span, path)) = first else { return };
    let message = format!(
        "this entry asks for accelerated networking, but `spec.machineCapabilities` does not \
         define {}, so the {} extension never enables accelerated networking",
        messages::quoted(NETWORKING),
        view.title()
    );
    let report = FindingBuilder::new(span, path, message)
        .help(format!(
            "define `{{name: {NETWORKING}, values: [accelerated, basic]}}`, and set the capability \
             to `[basic]` on \
             machine types that do not support acceleration"
        ))
        .also(
            view.whole.machine_capabilities.span,
            "the capability is missing here",
        );
    reporter.report(report);
}
