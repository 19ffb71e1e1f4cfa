use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
use crate::gardener::capability::{ARCHITECTURE, Definition};

use super::named_values::{ExplicitValues, contains_value};

rule!(
    "selection/dead-vocabulary",
    Selection,
    Note,
    Effective(check),
    "A capability or value is not used by any machine type or flavor."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(named) = ExplicitValues::from_view(view) else {
        return;
    };
    let spec = Path::new("spec");
    let definitions = spec.field("machineCapabilities");
    for (i, written) in view.profile.machine_capabilities.iter().enumerate() {
        // A single architecture must be defined even if unused. The last duplicate definition wins.
        let definition = view
            .vocabulary
            .get(*written.name)
            .filter(|definition| definition.name.span == written.name.span);
        let Some(definition) = definition
            .filter(|definition| *definition.name != ARCHITECTURE || definition.values.len() > 1)
        else {
            continue;
        };
        let path = definitions.index(i);
        if !named.is_listed(*definition.name) {
            // It may only look unused because of a typo, which is reported separately.
            if !named.strange_names {
                reporter.report(capability(definition, &path));
            }
            continue;
        }
        if named.strange_values.contains(*definition.name) {
            continue;
        }
        let (flavors, machine_types) = (&named.flavors, &named.machine_types);
        let is_dead = |value: &str| {
            !contains_value(flavors, *definition.name, value)
                && !contains_value(machine_types, *definition.name, value)
        };
        let dead: Vec<usize> = (0..definition.values.len())
            .filter(|n| {
                definition
                    .values
                    .get(*n)
                    .is_some_and(|value| is_dead(value.value))
            })
            .collect();
        if let Some(report) = values(definition, &dead, &path) {
            reporter.report(report);
        }
    }
}

fn capability(definition: &Definition<'_>, path: &Path<'_>) -> FindingBuilder {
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

fn values(definition: &Definition<'_>, dead: &[usize], path: &Path<'_>) -> Option<FindingBuilder> {
    let (first, rest) = dead.split_first()?;
    let name = messages::quoted(*definition.name);
    let all: Vec<_> = dead
        .iter()
        .filter_map(|n| definition.values.get(*n))
        .collect();
    let first_value = definition.values.get(*first)?;
    let message = format!(
        "capability {name} defines {}, which no machine type or flavor lists",
        messages::quoted_list(all.iter().map(|value| value.value)),
    );
    let mut report = FindingBuilder::new(
        first_value.span,
        path.field("values").index(*first),
        message,
    )
    .value(first_value.value)
    .help(format!(
        "remove {0} from the definition, or list {0} where {1} supported",
        if rest.is_empty() { "it" } else { "them" },
        if rest.is_empty() { "it is" } else { "they are" },
    ));
    for value in all.iter().skip(1).take(2) {
        report = report.also(value.span, "also unused");
    }
    Some(report)
}
