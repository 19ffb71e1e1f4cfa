use crate::base::finding::ErrorType;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule!(
    "capability/capabilities-without-vocabulary",
    Static,
    Error,
    Spec(check),
    "A machine type has `capabilities`, but the CloudProfile has no `spec.machineCapabilities`."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.vocabulary.is_empty() || !view.part.is_whole() {
        return;
    }
    walk::machine_types(view, |path, machine_type| {
        let capabilities = &machine_type.capabilities;
        if capabilities.is_empty() {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                capabilities.span,
                path.field("capabilities"),
                format!(
                    "machine type {} sets {}, but `spec.machineCapabilities` is not defined. API \
                     server message: must not provide capabilities without global definition",
                    messages::quoted(*machine_type.name),
                    messages::quoted_list(capabilities.iter().map(|capability| *capability.name))
                ),
            )
            .error(ErrorType::Forbidden)
            .needs("spec.machineCapabilities")
            .help(
                "define every capability in `spec.machineCapabilities`, or use the legacy \
                 `architecture` field",
            ),
        );
    });
}
