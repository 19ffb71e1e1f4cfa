use cpcap_base::message::Message;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/overruled-machine-architecture",
    summary: "`spec.machineCapabilities` lists one architecture, but a machine type's `architecture` \
     field has a different one.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(definition) = view.vocabulary.get(ARCHITECTURE) else {
        return;
    };
    let [only] = definition.values.as_slice() else {
        return;
    };
    walk::machine_types(view.profile, |path, machine_type| {
        let field = machine_type.architecture;
        let Some(legacy) = field.value.filter(|legacy| !legacy.is_empty() && *legacy != only.value)
        else {
            return;
        };
        // If the capability is set, the API server reports the conflict.
        if !declared_values(&machine_type.capabilities, ARCHITECTURE).is_empty() {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                field.span,
                path.field("architecture"),
                Message::new(format!(
                    "machine type {} has architecture `{legacy}`, but its capabilities default to \
                     the only defined architecture, `{}`",
                    messages::quoted(*machine_type.name),
                    only.value
                ))
                .explain("Its machines would get images that do not boot"),
            )
            .value(legacy)
            .also(only.span, "the only defined architecture")
            .help(format!(
                "add `{legacy}` to `spec.machineCapabilities` and set the `architecture` \
                 capability on every machine type and flavor. Alternatively, change this field to \
                 `{}`",
                only.value
            )),
        );
    });
}
