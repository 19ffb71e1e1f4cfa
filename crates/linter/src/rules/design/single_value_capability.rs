use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "design/single-value-capability",
    summary: "A capability other than `architecture` is defined with only one value.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for (path, definition) in walk::effective_definitions(view) {
        if *definition.name == ARCHITECTURE {
            continue;
        }
        let Some((first, rest)) = definition.values.split_first() else {
            continue;
        };
        if rest.iter().any(|value| value.value != first.value) {
            continue;
        }
        let name = messages::quoted(*definition.name);
        let message = format!(
            "capability {name} has the single value {}, so it restricts nothing: every machine \
             type and flavor has that value",
            messages::quoted(first.value)
        );
        reporter.report(
            FindingBuilder::new(first.span, path.field("values"), message).value(first.value).help(
                "define the other values that your machine types and flavors need, or remove \
                     the capability until you need it",
            ),
        );
    }
}
