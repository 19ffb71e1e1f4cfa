use cpcap_analysis::machine_catalog::coverage::VERIFIED_FIELDS;
use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::hardware::Authority;
use cpcap_gardener::provider::azure::{ACCELERATED, NETWORKING};

use super::hardware::report_contradictions;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "design/catalog-mismatch",
    summary: "A machine type claims hardware that it does not have in the cloud's catalog.",
    since: "1.2.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
    reads: Section(VERIFIED_FIELDS),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    report_contradictions(view, Authority::Catalog, reporter);
    if view.vocabulary.is_empty() {
        check_legacy_networking(view, reporter);
    }
}

/// Without capabilities, Azure's `providerConfig` says which machine types are accelerated.
fn check_legacy_networking(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let index = view.item.hardware(view.profile);
    if index.catalogs.is_empty() {
        return;
    }
    let list = view.item.cursor().field("spec").field("providerConfig").field("machineTypes");
    let entries = list.list(|entry| {
        (*entry.field("name").string(), entry.field("acceleratedNetworking").boolean())
    });
    for (position, (name, flag)) in
        entries.iter().enumerate().filter(|(_, (_, flag))| flag.value == Some(true))
    {
        if index
            .look_up(name)
            .listed_values(NETWORKING)
            .is_some_and(|values| values.iter().all(|value| value != ACCELERATED))
        {
            let message = Message::new(format!(
                "machine type {} has accelerated networking, but the catalog says that it does not",
                messages::quoted(name)
            ))
            .explain("Azure refuses to create such machines");
            let path = FieldPath::from("spec.providerConfig.machineTypes")
                .index(position)
                .field("acceleratedNetworking");
            reporter.report(
                FindingBuilder::new(flag.span, path, message)
                    .value(name)
                    .help("set it to `false`")
                    .unsafe_fix("write `false`", vec![Edit::new(flag.span, "false")]),
            );
        }
    }
}
