use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::path::Path;
use cpcap_edit::remove_entry_at;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/empty-value-list",
    summary: "A flavor or machine type sets a capability to `[]` or null.",
    since: "0.1.0",
    origin: Selection,
    severity: Error,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    // With several architectures, `capability/missing-flavor-architecture` already reports this.
    let already_reported = view.vocabulary.architectures().len() > 1;
    walk::capability_flavors(view.profile, |path, flavor| {
        let checked = flavor
            .capabilities
            .iter()
            .filter(|capability| !(already_reported && *capability.name == ARCHITECTURE));
        check_capabilities(
            view,
            "no machine type is ever compatible with this flavor",
            path,
            checked,
            reporter,
        );
    });
    let distinct = view.profile.machine_types.list_distinct();
    let mut capabilities = distinct.iter().flat_map(|entry| entry.capabilities.iter());
    if !capabilities.any(|capability| capability.values.is_empty()) {
        return;
    }
    walk::machine_types(view.profile, |path, machine_type| {
        let capabilities = machine_type.capabilities.iter();
        check_capabilities(
            view,
            "no image is ever compatible with this machine type",
            &path.field("capabilities"),
            capabilities,
            reporter,
        );
    });
}

fn check_capabilities<'a, 't: 'a>(
    view: &ProfileView<'_>,
    consequence: &str,
    path: &Path<'_>,
    capabilities: impl Iterator<Item = &'a Capability<'t>> + Clone,
    reporter: &mut Reporter<'_>,
) {
    let several = capabilities.clone().nth(1).is_some();
    for capability in capabilities.filter(|capability| capability.values.is_empty()) {
        let name = *capability.name;
        let Some(definition) = view.vocabulary.get(name) else {
            continue;
        };
        let path = path.field(name);
        if view.refused.touches(&path) {
            continue;
        }
        let defined_values =
            messages::quoted_list(definition.values.iter().map(|value| value.value));
        // Omitting the architecture, or listing several, causes another finding.
        let needs_one_value = name == ARCHITECTURE && definition.values.len() > 1;
        let help = if needs_one_value {
            format!("list exactly one of {defined_values}")
        } else {
            format!(
                "list at least one of {defined_values}, or omit the capability to support all \
                 values"
            )
        };
        let report = FindingBuilder::new(
            capability.values.span,
            path,
            format!("the value list of {} is empty, so {consequence}", messages::quoted(name)),
        )
        .also(definition.values_at, "defined values")
        .help(help);
        // Do not remove the map's only entry.
        let tree = &view.item.document.tree;
        let text = view.item.text;
        let edit = if several && !needs_one_value {
            remove_entry_at(tree, text, capability.name.span)
        } else {
            None
        };
        let title =
            format!("leave {} out, which supports all of its values", messages::quoted(name));
        reporter.report(report.maybe_unsafe_fix(title, edit));
    }
}
