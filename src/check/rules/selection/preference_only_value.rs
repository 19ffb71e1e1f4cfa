use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
use crate::gardener::capability::{ARCHITECTURE, Definition};

use super::named_values::{ExplicitValues, contains_value};

rule!(
    "selection/preference-only-value",
    Selection,
    Note,
    Effective(check),
    "No machine type lists a certain capability or value, so it only affects how flavors are ranked."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(named) = ExplicitValues::from_view(view) else {
        return;
    };
    let spec = Path::new("spec");
    let definitions = spec.field("machineCapabilities");
    for (i, written) in view.profile.machine_capabilities.iter().enumerate() {
        let definition = view
            .vocabulary
            .get(*written.name)
            .filter(|definition| definition.name.span == written.name.span);
        // Architectures have their own rules, and a single value cannot express a preference.
        let Some(definition) = definition
            .filter(|definition| *definition.name != ARCHITECTURE && definition.values.len() > 1)
        else {
            continue;
        };
        let (name, path) = (*definition.name, definitions.index(i));
        let Some(in_flavors) = named.flavors.get(name) else {
            continue;
        };
        // A misspelled value has its own finding.
        if named.strange_names || named.strange_values.contains(name) {
            continue;
        }
        if !named.machine_types.contains_key(name) {
            reporter.report(capability(definition, &path));
            continue;
        }
        // A flavor's only value does affect compatibility: it matches only machine types that omit
        // the capability.
        let only_preferred = |value: &str| {
            in_flavors.contains(value)
                && !contains_value(&named.machine_types, name, value)
                && !named.alone.contains(&(name, value))
        };
        let found: Vec<usize> = (0..definition.values.len())
            .filter(|n| {
                definition
                    .values
                    .get(*n)
                    .is_some_and(|value| only_preferred(value.value))
            })
            .collect();
        if let Some(report) = values(definition, &found, &path) {
            reporter.report(report);
        }
    }
}

fn capability(definition: &Definition<'_>, path: &Path<'_>) -> FindingBuilder {
    let name = messages::quoted(*definition.name);
    let message = format!(
        "no machine type sets the capability {name}, so all machine types support every value. \
         The capability affects only flavor preference, not compatibility"
    );
    FindingBuilder::new(definition.name.span, path.field("name"), message)
        .value(*definition.name)
        .help(format!(
            "set {name} on the machine types that support only some of its values ({}). If every \
             machine type supports all values, remove the capability from the flavors",
            messages::quoted_list(definition.values.iter().map(|value| value.value))
        ))
}

fn values(definition: &Definition<'_>, found: &[usize], path: &Path<'_>) -> Option<FindingBuilder> {
    let (first, rest) = found.split_first()?;
    let (name, first_value) = (
        messages::quoted(*definition.name),
        definition.values.get(*first)?,
    );
    let all: Vec<_> = found
        .iter()
        .filter_map(|n| definition.values.get(*n))
        .collect();
    let (them, they) = if rest.is_empty() {
        ("it", "it affects")
    } else {
        ("them", "they affect")
    };
    let message = format!(
        "no machine type lists {} of capability {name}, and every flavor that lists {them} also \
         has another value. As a result, {they} only flavor preference",
        messages::quoted_list(all.iter().map(|value| value.value)),
    );
    let mut report = FindingBuilder::new(
        first_value.span,
        path.field("values").index(*first),
        message,
    )
    .value(first_value.value)
    .help(format!(
        "list {them} on the machine types that support {them}, or remove {them} from the flavors \
         and the definition"
    ));
    for value in all.iter().skip(1).take(2) {
        report = report.also(value.span, "this value also affects only preference");
    }
    Some(report)
}
