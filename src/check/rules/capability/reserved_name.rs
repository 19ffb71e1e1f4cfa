use std::collections::BTreeMap;

use crate::base::finding::{Edit, ErrorType};
use crate::base::model::cloudprofile::Capabilities;
use crate::base::model::path::Path;
use crate::base::release::Behavior;
use crate::base::source::Span;
use crate::base::yaml::NodeId;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, edit, walk};
use crate::edit::replace_name;
use crate::gardener::capability::RESERVED_PREFIX as PREFIX;

rule!(
    "capability/reserved-name",
    Static,
    Error,
    CloudProfile(check),
    "The name of a capability begins with `gardener-`.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.item.release().has(Behavior::ReservedCapabilityPrefix) {
        return;
    }
    let spec = Path::new("spec");
    let list = spec.field("machineCapabilities");
    let mut places = places(view);
    for (i, definition) in view.profile.machine_capabilities.iter().enumerate() {
        let name = definition.name;
        let Some(rest) = name.strip_prefix(PREFIX) else {
            continue;
        };
        let mut report = FindingBuilder::new(
            name.span,
            list.index(i).field("name"),
            format!(
                "capability `{}` begins with `{PREFIX}`, which is reserved since Gardener {}",
                *name,
                Behavior::ReservedCapabilityPrefix.since()
            ),
        )
        .error(ErrorType::Forbidden)
        .value(*name);
        let free = view.vocabulary.get(rest).is_none();
        report = if rest.is_empty() || !free {
            report
                .help("rename it here, in flavors and machine types, and in `spec.providerConfig`")
        } else {
            report.help(format!(
                "rename it to `{rest}` everywhere: here, in flavors and machine types, and in \
                 `spec.providerConfig`"
            ))
        };
        // One fix is enough where the name is defined several times.
        let edits = places
            .remove(*name)
            .filter(|_| free)
            .map_or_else(Vec::new, |places| rename(view, &places, *name, rest));
        if !edits.is_empty() {
            // The fix is safe: the API server never accepted the old name, so no other object can
            // use it.
            report = report.safe_fix(
                format!("rename `{}` to `{rest}` everywhere in the profile", *name),
                edits,
            );
        }
        reporter.report(report);
    }
}

/// Collects all occurrences of capability names with the reserved prefix.
fn places<'t>(view: &ProfileView<'t>) -> BTreeMap<&'t str, Vec<Span>> {
    let (profile, tree) = (view.written, &view.item.document.tree);
    let mut places: BTreeMap<&str, Vec<Span>> = BTreeMap::new();
    let mut see = |name: &'t str, span: Span| {
        if name.starts_with(PREFIX) {
            places.entry(name).or_default().push(span);
        }
    };
    profile
        .machine_capabilities
        .iter()
        .for_each(|definition| see(definition.name.value, definition.name.span));
    let mut see_all = |capabilities: &Capabilities<'t>| {
        capabilities
            .iter()
            .for_each(|capability| see(capability.name.value, capability.name.span));
    };
    walk::flavors(profile, |_, flavor| see_all(&flavor.capabilities));
    walk::machine_types(profile, |_, machine_type| {
        see_all(&machine_type.capabilities);
    });
    // This part of `providerConfig` has the same structure for all providers.
    let below = |nodes: Vec<NodeId>, key: &str| {
        nodes
            .into_iter()
            .filter_map(|node| Some(tree.get(node, key)?.value))
            .collect::<Vec<_>>()
    };
    let items = |nodes: Vec<NodeId>| {
        nodes
            .into_iter()
            .flat_map(|node| tree.items(node))
            .copied()
            .collect::<Vec<_>>()
    };
    let mut nodes = below(below(vec![view.item.object.node], "spec"), "providerConfig");
    for list in ["machineImages", "versions", "capabilityFlavors"] {
        nodes = items(below(nodes, list));
    }
    for entry in below(nodes, "capabilities")
        .into_iter()
        .flat_map(|node| tree.entries(node))
    {
        see(tree.key(entry.key), tree.span(entry.key));
    }
    places
}

/// The edits that rename a capability; none if one of the places cannot be edited.
fn rename(view: &ProfileView<'_>, places: &[Span], old: &str, new: &str) -> Vec<Edit> {
    let edits: Option<Vec<Edit>> = places
        .iter()
        .map(|place| replace_name(view.item.text, *place, old, new))
        .collect();
    edits.map(edit::sorted).unwrap_or_default()
}
