use cpcap_base::finding::ErrorType;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/several-machine-architectures",
    summary: "A machine type has more than one architecture in its capabilities.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::first_machine_types(view, |path, machine_type| {
        let values = declared_values(&machine_type.capabilities, ARCHITECTURE);
        let [first, .., last] = values else {
            return;
        };
        let names = || values.iter().map(|value| value.value);
        reporter.report(
            FindingBuilder::new(
                first.span.to(last.span),
                path.field("capabilities").field(ARCHITECTURE),
                format!(
                    "machine type {} has several architectures ({}), but must have exactly one",
                    messages::quoted(*machine_type.name),
                    messages::quoted_list(names())
                ),
            )
            .error(ErrorType::Invalid)
            .value(names().collect::<Vec<_>>().join(", "))
            .help(
                "keep the architecture that the hardware has; other hardware needs its own machine \
                 type",
            ),
        );
    });
}
