use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_edit::{insert_entry_after, is_simple_name};
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/undeclared-machine-architecture",
    summary: "A machine type has no `architecture` capability, although the profile defines several \
     architectures.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(definition) =
        view.vocabulary.get(ARCHITECTURE).filter(|definition| definition.values.len() > 1)
    else {
        return;
    };
    walk::machine_types(view.profile, |path, machine_type| {
        let capabilities = &machine_type.capabilities;
        // An empty list matches nothing, and has its own finding.
        if capabilities.iter().any(|capability| *capability.name == ARCHITECTURE) {
            return;
        }
        let legacy = machine_type.architecture.value.filter(|legacy| !legacy.is_empty());
        let consequence = match legacy {
            Some(_) if capabilities.is_empty() => {
                "Gardener fills in the legacy `architecture`, but only while the machine type \
                 has no other capability"
            }
            None if capabilities.is_empty() => {
                "Gardener fills in `amd64`, so an Arm machine would get images that it cannot boot"
            }
            Some(_) => {
                "The machine type matches images of every architecture despite the legacy field \
                 `architecture`"
            }
            None => {
                "The API server rejects worker pools whose machine type does not have exactly one \
                 architecture"
            }
        };
        let message = Message::new(format!(
            "machine type {} declares no architecture although the profile defines several",
            messages::quoted(*machine_type.name)
        ))
        .explain(consequence);
        let span = if capabilities.is_empty() { machine_type.at } else { capabilities.span };
        let report = FindingBuilder::new(span, path.field("capabilities"), message)
            .also(definition.values_at, "several architectures are defined here");
        let Some(legacy) = legacy else {
            let values = messages::quoted_list(definition.values.iter().map(|value| value.value));
            return reporter.report(report.help(format!(
                "add `architecture` with exactly one of {values} to `capabilities`"
            )));
        };
        let report = report.help(format!(
            "add `architecture: [{legacy}]` to `capabilities` to match the legacy field"
        ));
        let edit = declare_architecture(view, machine_type, legacy);
        reporter.report(report.maybe_unsafe_fix(format!("add `architecture: [{legacy}]`"), edit));
    });
}

/// Builds the edit that copies the legacy architecture into the capabilities. It is unsafe because
/// it changes which images match.
fn declare_architecture(
    view: &ProfileView<'_>,
    machine_type: &MachineType<'_>,
    legacy: &str,
) -> Option<Edit> {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    if machine_type.is_inherited() || !is_simple_name(legacy) {
        return None;
    }
    let node = machine_type.node?;
    let value = serde_json::json!([legacy]);
    let Some(capabilities) = tree.get(node, "capabilities") else {
        let value = serde_json::json!({ARCHITECTURE: value});
        return insert_entry_after(tree, text, node, "name", "capabilities", value);
    };

    let mut siblings = machine_type.capabilities.iter().rev();
    siblings.find_map(|sibling| {
        let map = capabilities.value;
        let key = *sibling.name;
        insert_entry_after(tree, text, map, key, ARCHITECTURE, value.clone())
    })
}
