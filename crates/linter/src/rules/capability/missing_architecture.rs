use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::capability::depend_on_unnamed_definition;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, paths};

rule! {
    name: "capability/missing-architecture",
    summary: "`spec.machineCapabilities` defines capabilities, but not `architecture`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let vocabulary = view.vocabulary;
    if vocabulary.is_empty() || vocabulary.get(ARCHITECTURE).is_some() {
        return;
    }
    let near = messages::unique_closest_match(ARCHITECTURE, vocabulary.names())
        .or_else(|| vocabulary.names().find(|name| *name == "arch"));
    let mut report = FindingBuilder::new(
        view.profile.machine_capabilities.span,
        paths::MACHINE_CAPABILITIES.field(ARCHITECTURE),
        Message::new("architecture capability is required").explain(
            "Without this capability, images of any architecture would be compatible with every \
             machine type",
        )
        .summarize("the capability `architecture` is required"),
    )
    .error(ErrorType::Required);
    report = match near.and_then(|near| vocabulary.get(near)) {
        Some(definition) => edit::add_name_fix(
            report
                .also(definition.name.span, "a similar name")
                .help(format!("rename `{}` to `architecture` everywhere", *definition.name)),
            view.item.text,
            definition.name,
            Some(ARCHITECTURE),
        ),
        None => report.help(
            "add an entry with `name: architecture` and `values: [amd64]` or `values: [arm64]`. If \
             you list both values, also set one of them on every flavor and machine type",
        ),
    };
    reporter.report(depend_on_unnamed_definition(report, view));
}
