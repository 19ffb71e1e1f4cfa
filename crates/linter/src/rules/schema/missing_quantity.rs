use cpcap_analysis::resolution::effective_profile::ProfileObjects;
use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::yaml::NodeValue;
use cpcap_edit::insert_entry_after;

use crate::rules::{FindingBuilder, ObjectView, Reporter, messages, walk};

rule! {
    name: "schema/missing-quantity",
    summary: "A machine type lacks `cpu`, `gpu` or `memory`.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let Some(profile) = view.item.body.profile() else {
        return;
    };
    let objects = ProfileObjects { item: view.item, parent: None };
    walk::machine_types(profile, |path, machine_type| {
        let Some(entry) = objects.locate(machine_type) else {
            return;
        };
        let missing: Vec<&str> = ["cpu", "gpu", "memory"]
            .into_iter()
            .filter(|field| !entry.field(field).is_set())
            .collect();
        if missing.is_empty() || entry.value() != NodeValue::Mapping {
            return;
        }
        let fields = messages::quoted_list(missing.iter().copied());
        let summary =
            format!("machine type {} has no {fields}", messages::quoted(*machine_type.name));
        let message = Message::new(format!(
            "the machine type has no {fields}: the API server stores missing quantities as 0"
        ))
        .summarize(summary);
        let report = FindingBuilder::new(machine_type.at, path, message);
        if missing != ["gpu"] {
            reporter.report(report.help(
                "write the amount that the machine has, such as `cpu: \"4\"` and `memory: 16Gi`; \
                 users and the dashboard see these values",
            ));
            return;
        }
        // Most machines have no GPU, so 0 is likely, but still a guess.
        let report =
            report.severity(Severity::Note).help("write `gpu: \"0\"` if the machine has no GPU");
        let edit = entry
            .node()
            .and_then(|node| insert_entry_after(tree, text, node, "cpu", "gpu", "0".into()));
        reporter.report(report.maybe_unsafe_fix("write `gpu: \"0\"`", edit));
    });
}
