use std::collections::BTreeMap;

use cpcap_base::finding::{Edit, ErrorType};
use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::release::Behavior;
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, Tree};
use cpcap_edit::replace_name;
use cpcap_gardener::capability::{RESERVED_PREFIX as PREFIX, worker};

use crate::rules::capability::worker_capability;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, paths, walk};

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
    for (index, definition) in view.profile.machine_capabilities.iter().enumerate() {
        let name = definition.name;
        let Some(unprefixed) = name.strip_prefix(PREFIX) else {
            continue;
        };
        let mut report = FindingBuilder::new(
            name.span,
            paths::MACHINE_CAPABILITIES.index(index).field("name"),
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
        let may_be_worker_capability =
            worker::worker_capability(*name, *view.profile.provider_type).is_some();
        if may_be_worker_capability {
            help.push_str(
                ". If you mean the worker capability that GEP-54 proposes, remove the definition \
                 and run `cpcap lint --preview worker-capabilities`",
            );
        }
        report = report.help(help);
        // One fix is enough where the name is defined several times.
        let edits = match places.remove(*name) {
            Some(spans) if is_available => rename_capability(view, &spans, *name, unprefixed),
            _ => Vec::new(),
        };
        if !edits.is_empty() {
            let title = format!("rename `{}` to `{unprefixed}` everywhere in the profile", *name);
            report = if may_be_worker_capability {
                report.unsafe_fix(title, edits)
            } else {
                report.safe_fix(title, edits)
            };
        }
        reporter.report(report);
    }
}

/// The spans at which each capability name occurs.
type Occurrences<'t> = BTreeMap<&'t str, Vec<Span>>;

/// Collects all occurrences of capability names with the reserved prefix.
fn find_occurrences<'t>(view: &ProfileView<'t>) -> Occurrences<'t> {
    let profile = view.written;
    let tree = &view.item.document.tree;
    let mut places = Occurrences::new();
    for definition in profile.machine_capabilities.iter() {
        record_name(&mut places, definition.name.value, definition.name.span);
    }
    walk::capability_flavors(profile, |_, flavor| record_names(&mut places, &flavor.capabilities));
    walk::machine_types(profile, |_, machine_type| {
        record_names(&mut places, &machine_type.capabilities);
    });
    for map in find_provider_capabilities(tree, view.item.object.node) {
        for entry in tree.entries(map) {
            record_name(&mut places, tree.key(entry.key), tree.span(entry.key));
        }
    }
    places
}

fn record_names<'t>(places: &mut Occurrences<'t>, capabilities: &[Capability<'t>]) {
    for capability in capabilities {
        record_name(places, capability.name.value, capability.name.span);
    }
}

fn record_name<'t>(places: &mut Occurrences<'t>, name: &'t str, span: Span) {
    if name.starts_with(PREFIX) {
        places.entry(name).or_default().push(span);
    }
}

/// Returns the `capabilities` of each flavor in `providerConfig`. This part has the same structure
/// for all providers.
fn find_provider_capabilities(tree: &Tree<'_>, profile: NodeId) -> Vec<NodeId> {
    let spec = select_field(tree, vec![profile], "spec");
    let mut nodes = select_field(tree, spec, "providerConfig");
    for key in ["machineImages", "versions", "capabilityFlavors"] {
        let lists = select_field(tree, nodes, key);
        nodes = lists.into_iter().flat_map(|list| tree.items(list)).copied().collect();
    }
    select_field(tree, nodes, "capabilities")
}

/// Returns the value of `key` in each of the `maps` that has it.
fn select_field(tree: &Tree<'_>, maps: Vec<NodeId>, key: &str) -> Vec<NodeId> {
    maps.into_iter().filter_map(|map| Some(tree.get(map, key)?.value)).collect()
}

/// The edits that rename a capability; none if one of the places cannot be edited.
fn rename_capability(view: &ProfileView<'_>, places: &[Span], old: &str, new: &str) -> Vec<Edit> {
    let edits: Option<Vec<Edit>> =
        places.iter().map(|place| replace_name(view.item.text, *place, old, new)).collect();
    edits.map(edit::sort_edits).unwrap_or_default()
}
