use cpcap_base::model::path::Path;
use cpcap_gardener::capability::{ARCHITECTURE, Definition};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

use super::named_values::{ExplicitValues, contains_value, report_values};

rule! {
    name: "selection/preference-only-value",
    summary: "No machine type lists a certain capability or value, so it only affects how flavors are \
     ranked.",
    since: "0.1.0",
    origin: Selection,
    severity: Note,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(explicit) = ExplicitValues::from_view(view) else {
        return;
    };
    for (path, definition) in walk::effective_definitions(view) {
        let name = *definition.name;
        // Architectures have their own rules, and a single value cannot express a preference.
        if name == ARCHITECTURE || definition.values.len() <= 1 {
            continue;
        }
        let Some(in_flavors) = explicit.flavors.get(name) else {
            continue;
        };
        // A misspelled value has its own finding.
        if explicit.has_undefined_names || explicit.with_undefined_values.contains(name) {
            continue;
        }
        if !explicit.machine_types.contains_key(name) {
            reporter.report(report_capability(definition, &path));
            continue;
        }
        // A flavor's only value does affect compatibility: it matches only machine types that omit
        // the capability.
        let only_preferred = |value: &str| {
            in_flavors.contains(value)
                && !contains_value(&explicit.machine_types, name, value)
                && !explicit.sole_values.contains(&(name, value))
        };
        let label = "this value also affects only preference";
        let describe = |values: &str, several| describe_values(name, values, several);
        if let Some(report) = report_values(definition, &path, only_preferred, label, describe) {
            reporter.report(report);
        }
    }
}

fn report_capability(definition: &Definition<'_>, path: &Path<'_>) -> FindingBuilder {
    let name = messages::quoted(*definition.name);
    let message = format!(
        "no machine type sets the capability {name}, so all machine types support every value. \
         The capability affects only flavor preference, not compatibility"
    );
    FindingBuilder::new(definition.name.span, path.field("name"), message)
        .value(*definition.name)
        .help(format!(
            "set {name} on the machine types that support only some of its values ({}). If every \
             machine type supports all values, remove the flavors that are never selected, and \
             then the capability",
            messages::quoted_list(definition.values.iter().map(|value| value.value))
        ))
}

fn describe_values(capability: &str, values: &str, several: bool) -> (String, String) {
    let name = messages::quoted(capability);
    let (them, they) = if several { ("them", "they affect") } else { ("it", "it affects") };
    let message = format!(
        "no machine type lists {values} of capability {name}, and every flavor that lists {them} \
         also has another value. As a result, {they} only flavor preference"
    );
    let help = format!(
        "list {them} on the machine types that support {them}, or remove {them} from the flavors \
         and the definition. Of flavors that become identical, keep only one"
    );
    (message, help)
}
