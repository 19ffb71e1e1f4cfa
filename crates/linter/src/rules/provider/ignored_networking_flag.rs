use std::collections::HashMap;

use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::provider::azure::{ACCELERATED, NETWORKING};

use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/ignored-networking-flag",
    summary: "`providerConfig.machineTypes` contradicts the capability that replaces it.",
    since: "1.2.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(section) = view.config() else {
        return;
    };
    if view.vocabulary.get(NETWORKING).is_none() {
        return;
    }
    let machine_types: HashMap<_, _> =
        view.whole.machine_types.iter().map(|entry| (*entry.name, entry)).collect();
    for (index, entry) in section.config.machine_types.iter().enumerate() {
        let flag = entry.accelerated_networking;
        let Some((is_requested, machine_type)) = flag.value.zip(machine_types.get(*entry.name))
        else {
            continue;
        };
        let values =
            view.vocabulary.defaulted(&machine_type.capabilities, NETWORKING).unwrap_or_default();
        if values.iter().any(|value| value.value == ACCELERATED) == is_requested {
            continue;
        }
        let state = if is_requested { "off" } else { "on" };
        let message = Message::new(format!(
            "`acceleratedNetworking: {is_requested}` is ignored for machine type \
             {}, whose capabilities turn it {state}",
            messages::quoted(*entry.name)
        ))
        .explain("The extension reads this list only without `machineCapabilities`");
        let path = FieldPath::from("spec.providerConfig.machineTypes")
            .index(index)
            .field("acceleratedNetworking");
        let wanted = if is_requested { "[accelerated, basic]" } else { "[basic]" };
        reporter.report(
            FindingBuilder::new(flag.span, path, message)
                .value(*entry.name)
                .also(machine_type.name.span, "the machine type")
                .help(format!(
                    "set `{NETWORKING}: {wanted}` on the machine type, or remove this entry"
                )),
        );
    }
}
