use std::collections::BTreeSet;

use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_gardener::capability::{ARCHITECTURE, Definition};

use crate::rules::capability::misspelled_definition::Misspellings;
use crate::rules::capability::{architecture, worker_capability};
use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, edit, messages, walk};

rule! {
    name: "capability/unregistered-value",
    summary: "A flavor or machine type uses a capability value that `machineCapabilities` does not define.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let misspellings = Misspellings::new(view.profile);
    walk::capability_maps(view, |path, capabilities| {
        check_capabilities(view, path, capabilities, &misspellings, reporter);
    });
}

fn check_capabilities(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    capabilities: &[Capability<'_>],
    misspellings: &Misspellings<'_>,
    reporter: &mut Reporter<'_>,
) {
    for capability in capabilities {
        let Some(definition) = view.vocabulary.get(*capability.name) else {
            check_worker_values(view, path, capability, reporter);
            continue;
        };
        if capability.values.iter().all(|value| definition.has(value.value)) {
            continue;
        }
        let path = path.field(*capability.name);
        let listed: BTreeSet<&str> = capability.values.iter().map(|value| value.value).collect();
        for (index, value) in capability.values.iter().enumerate() {
            if !definition.has(value.value) {
                let path = path.index(index);
                reporter.report(report(view, definition, &listed, value, &path, misspellings));
            }
        }
    }
}

/// The values of a worker capability are fixed.
fn check_worker_values(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    capability: &Capability<'_>,
    reporter: &mut Reporter<'_>,
) {
    let Some(known) = worker_capability(view, *capability.name) else {
        return;
    };
    let path = path.field(*capability.name);
    for (index, value) in capability.values.iter().enumerate() {
        if known.values.contains(&value.value) {
            continue;
        }
        let near =
            messages::closest_unused_match(value.value, known.values.iter().copied(), |near| {
                capability.values.iter().any(|value| value.value == near)
            });
        let name = messages::quoted(known.name);
        let message = Message::new(format!(
            "Unsupported value: {}: worker capability {name} does not have this value",
            value.value
        ))
        .summarize(format!("capability {name} has no value {}", messages::quoted(value.value)));
        let help = format!(
            "{}the values of {name} are {}",
            messages::did_you_mean(near),
            messages::quoted_unique_list(known.values.iter().copied())
        );
        reporter.report(
            FindingBuilder::new(value.span, path.index(index), message)
                .error(ErrorType::NotSupported)
                .value(value.value)
                .help(help),
        );
    }
}

fn report(
    view: &ProfileView<'_>,
    definition: &Definition<'_>,
    listed: &BTreeSet<&str>,
    value: &Spanned<&str>,
    path: &Path<'_>,
    misspellings: &Misspellings<'_>,
) -> FindingBuilder {
    let name = messages::quoted(*definition.name);
    let known = || definition.values.iter().map(|value| value.value);
    let is_unsupported = *definition.name == ARCHITECTURE && !architecture::is_known(value.value);
    let alias = architecture::suggest_architecture(value.value)
        .filter(|alias| is_unsupported && definition.has(alias) && !listed.contains(alias));
    let near = alias.or_else(|| {
        messages::closest_unused_match(value.value, known(), |near| listed.contains(near))
    });
    let message = Message::new(format!(
        "Unsupported value: {}: capability {name} does not define this value",
        value.value
    ))
    .summarize(format!("capability {name} has no value {}", messages::quoted(value.value)));
    let report = FindingBuilder::new(value.span, path, message)
        .error(ErrorType::NotSupported)
        .value(value.value);
    if let Some(misspelling) = misspellings.find(Some(*definition.name), value.value) {
        return misspelling.explain(report);
    }
    let help = if definition.values.is_empty() {
        format!("the definition of {name} lists no value")
    } else {
        // Defining another spelling of a value would separate flavors from their machine types.
        let is_respelled = known().any(|known| known.eq_ignore_ascii_case(value.value));
        let addition = if is_unsupported || is_respelled {
            ""
        } else if matches!(view.part, ValidatedPart::CloudProfile) {
            ". To use another value, add it to `spec.machineCapabilities`"
        } else {
            ". To use another value, add it to the parent's `spec.machineCapabilities`"
        };
        let unused = known().filter(|known| !listed.contains(known));
        let nearest =
            near.map_or_else(|| messages::closest_matches(value.value, unused), |near| vec![near]);
        format!(
            "{}the values of {name} are {}{addition}",
            messages::did_you_mean(nearest),
            messages::quoted_unique_list(known())
        )
    };
    let report = report.also(definition.name.span, format!("{name} is defined here")).help(help);
    edit::propose_reference(report, view.item.text, *value, near)
}
