use std::collections::BTreeMap;

use crate::base::finding::{Edit, ErrorType};
use crate::base::model::cloudprofile::Capabilities;
use crate::base::release::Behavior;
use crate::base::source::Span;
use crate::base::yaml::NodeId;
use crate::edit::replace_name;
use crate::gardener::capability::{RESERVED_PREFIX as PREFIX, worker};
use crate::linter::rules::capability::worker_capability;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, edit, paths, walk};

rule! {
    name: "capability/reserved-name",
    summary: "The name of a capability begins with `gardener-`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.item.release().has(Behavior::ReservedCapabilityPrefix) {
        return;
    }
    let mut places = find_occurrences(view);
    for (i, definition) in view.profile.machine_capabilities.iter().enumerate() {
        let name = definition.name;
        let Some(unprefixed) = name.strip_prefix(PREFIX) else {
            continue;
        };
        let mut report = FindingBuilder::new(
            name.span,
            paths::MACHINE_CAPABILITIES.index(i).field("name"),
            format!(
                "capability `{}` begins with `{PREFIX}`, which is reserved since Gardener {}",
                *name,
                Behavior::ReservedCapabilityPrefix.since()
            ),
        )
        .error(ErrorType::Forbidden)
        .value(*name);
        // Renaming would turn a worker capability into one that worker pools cannot request.
        if worker_capability(view, *name).is_some() {
            reporter.report(report.help("remove the definition: worker capabilities are built in"));
            continue;
        }
        let is_available = view.vocabulary.get(unprefixed).is_none();
        let mut help = if unprefixed.is_empty() || !is_available {
            "rename it here, in flavors and machine types, and in `spec.providerConfig`".to_owned()
        } else {
            format!(
                "rename it to `{unprefixed}` everywhere: here, in flavors and machine types, and \
                 in `spec.providerConfig`"
            )
        };
        if worker::worker_capability(*name, *view.profile.provider_type).is_some() {
            help.push_str(
                ". If you mean the worker capability that GEP-54 proposes, remove the definition \
                 and run `cpcap lint --preview worker-capabilities`",
            );
        }
        report = report.help(help);
        // One fix is enough where the name is defined several times.
        let edits = places
            .remove(*name)
            .filter(|_| is_available)
            .map_or_else(Vec::new, |places| rename_capability(view, &places, *name, unprefixed));
        if !edits.is_empty() {
            // The fix is safe: the API server never accepted the old name, so no other object can
            // use it.
            report = report.safe_fix(
                format!("rename `{}` to `{unprefixed}` everywhere in the profile", *name),
                edits,
            );
        }
        reporter.report(report);
    }
}

/// Collects all occurrences of capability names with the reserved prefix.
fn find_occurrences<'t>(view: &ProfileView<'t>) -> BTreeMap<&'t str, Vec<Span>> {
    let profile = view.written;
    let tree = &view.item.document.tree;
    let mut places: BTreeMap<&str, Vec<Span>> = BTreeMap::new();
    let mut record = |name: &'t str, span: Span| {
        if name.starts_with(PREFIX) {
            places.entry(name).or_default().push(span);
        }
    };
    for definition in profile.machine_capabilities.iter() {
        record(definition.name.value, definition.name.span);
    }
    let mut record_all = |capabilities: &Capabilities<'t>| {
        for capability in capabilities {
            record(capability.name.value, capability.name.span);
        }
    };
    walk::capability_flavors(profile, |_, flavor| record_all(&flavor.capabilities));
    walk::machine_types(profile, |_, machine_type| {
        record_all(&machine_type.capabilities);
    });
    // This part of `providerConfig` has the same structure for all providers.
    let below = |nodes: Vec<NodeId>, key: &str| {
        nodes.into_iter().filter_map(|node| Some(tree.get(node, key)?.value)).collect::<Vec<_>>()
    };
    let items = |nodes: Vec<NodeId>| {
        nodes.into_iter().flat_map(|node| tree.items(node)).copied().collect::<Vec<_>>()
    };
    let mut nodes = below(below(vec![view.item.object.node], "spec"), "providerConfig");
    for list in ["machineImages", "versions", "capabilityFlavors"] {
        nodes = items(below(nodes, list));
    }
    for entry in below(nodes, "capabilities").into_iter().flat_map(|node| tree.entries(node)) {
        record(tree.key(entry.key), tree.span(entry.key));
    }
    places
}

/// The edits that rename a capability; none if one of the places cannot be edited.
fn rename_capability(view: &ProfileView<'_>, places: &[Span], old: &str, new: &str) -> Vec<Edit> {
    let edits: Option<Vec<Edit>> =
        places.iter().map(|place| replace_name(view.item.text, *place, old, new)).collect();
    edits.map(edit::sort_edits).unwrap_or_default()
}
