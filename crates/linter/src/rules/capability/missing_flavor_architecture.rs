use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/missing-flavor-architecture",
    summary: "A flavor has no architecture, although the profile defines several.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(definition) =
        view.vocabulary.get(ARCHITECTURE).filter(|definition| definition.values.len() > 1)
    else {
        return;
    };
    walk::capability_flavors(view, |path, flavor| {
        if view.refused.touches(path)
            || !declared_values(&flavor.capabilities, ARCHITECTURE).is_empty()
        {
            return;
        }
        // The key may be there with an empty list.
        let key = flavor.capabilities.iter().find(|capability| *capability.name == ARCHITECTURE);
        reporter.report(
            FindingBuilder::new(
                key.map_or(flavor.at, |key| key.values.span),
                path.field(ARCHITECTURE),
                Message::new(
                    "must specify one architecture explicitly as multiple architectures are \
                     defined in spec.machineCapabilities",
                )
                .explain("This flavor has no architecture")
                .summarize("an image flavor has no architecture"),
            )
            .error(ErrorType::Required)
            .also(definition.values_at, "several architectures are defined here")
            .help(format!(
                "add `architecture` with one of {} to this flavor",
                messages::quoted_list(definition.values.iter().map(|value| value.value))
            )),
        );
    });
}
