use cpcap_base::model::path::Path;
use cpcap_gardener::capability::{ARCHITECTURE, Definition};
use cpcap_gardener::provider::azure::NETWORKING;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

use super::named_values::{ExplicitValues, contains_value, report_values};

rule! {
    name: "selection/dead-vocabulary",
    summary: "A capability or value is not used by any machine type or flavor.",
    since: "0.1.0",
    origin: Selection,
    severity: Note,
    role: Unused,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(explicit) = ExplicitValues::from_view(view) else {
        return;
    };
    for (path, definition) in walk::effective_definitions(view) {
        // A single architecture must be defined even if unused.
        if *definition.name == ARCHITECTURE && definition.values.len() <= 1 {
            continue;
        }
        // The extension reads it, also for the entries that omit it.
        if *definition.name == NETWORKING {
            continue;
        }
        if !explicit.is_listed(*definition.name) {
            // It may only look unused because of a typo, which is reported separately.
            if !explicit.has_undefined_names {
                reporter.report(report_capability(definition, &path));
            }
            continue;
        }
        if explicit.with_undefined_values.contains(*definition.name) {
            continue;
        }
        let flavors = &explicit.flavors;
        let machine_types = &explicit.machine_types;
        let is_dead = |value: &str| {
            !contains_value(flavors, *definition.name, value)
                && !contains_value(machine_types, *definition.name, value)
        };
        let describe = |values: &str, several| describe_values(*definition.name, values, several);
        if let Some(report) = report_values(definition, &path, is_dead, "also unused", describe) {
            reporter.report(report);
        }
    }
}

fn report_capability(definition: &Definition<'_>, path: &Path<'_>) -> FindingBuilder {
    let name = messages::quoted(*definition.name);
    let message =
        format!("no machine type or flavor uses the capability {name}, so it has no effect");
    FindingBuilder::new(definition.name.span, path.field("name"), message)
        .value(*definition.name)
        .help(
            "remove the definition, or set the capability on the machine types and flavors that \
             support only some of its values",
        )
}

fn describe_values(capability: &str, values: &str, several: bool) -> (String, String) {
    let name = messages::quoted(capability);
    let (them, they) = if several { ("them", "they are") } else { ("it", "it is") };
    (
        format!("capability {name} defines {values}, which no machine type or flavor lists"),
        format!("remove {them} from the definition, or list {them} where {they} supported"),
    )
}
