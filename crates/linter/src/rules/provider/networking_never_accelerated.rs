use cpcap_base::model::path::FieldPath;
use cpcap_gardener::provider::azure::NETWORKING;

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/networking-never-accelerated",
    summary: "`acceleratedNetworking` has no effect, because the `azure-networking` capability is not \
     defined.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(section) = view.config() else { return };
    let builtin = view.provided.provider.lookup.vocabulary;
    let is_supported = builtin.iter().any(|(name, _)| *name == NETWORKING);
    if !is_supported || view.vocabulary.is_empty() || view.vocabulary.get(NETWORKING).is_some() {
        return;
    }
    let in_version = view
        .entries()
        .find(|(_, _, version)| version.is_accelerated())
        .map(|(position, _, version)| (version.accelerated_networking.span, entry_path(position)));
    let in_machine_type = || {
        let mut flags = section
            .config
            .machine_types
            .iter()
            .map(|entry| entry.accelerated_networking)
            .enumerate();
        let (index, flag) = flags.find(|(_, flag)| flag.value == Some(true))?;
        let path = FieldPath::from("spec.providerConfig.machineTypes").index(index);
        Some((flag.span, path))
    };
    let Some((span, path)) = in_version.or_else(in_machine_type) else {
        return;
    };
    let message = format!(
        "this entry asks for accelerated networking, but `spec.machineCapabilities` does not \
         define {}, so the {} extension never enables accelerated networking",
        messages::quoted(NETWORKING),
        view.title()
    );
    let report = FindingBuilder::new(span, path.field("acceleratedNetworking"), message)
        .summary(format!(
            "`acceleratedNetworking` has no effect without the capability `{NETWORKING}`"
        ))
        .help(format!(
            "define `{{name: {NETWORKING}, values: [accelerated, basic]}}`, and set the capability \
             to `[basic]` on machine types that do not support acceleration"
        ))
        .also(view.whole.machine_capabilities.span, "the capability is missing here");
    reporter.report(report);
}
