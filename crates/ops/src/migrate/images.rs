//! Converts the image entries of `providerConfig` to flavors, moving image references verbatim.

use std::collections::BTreeMap;

use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::shared_list::SharedList;
use cpcap_base::yaml::{NodeId, Tree};
use cpcap_edit::{Fragment, FragmentEntry, FragmentItem, ItemMerge, SourceLayout};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::azure::{ACCELERATED, BASIC, NETWORKING};
use cpcap_gardener::provider::config::{ArchitectureAt, ProviderVersion, RegionMapping};
use cpcap_gardener::provider::lookup::EntrySelection;
use serde_json::json;

pub(super) type DeclaredCapabilities = Vec<(String, Vec<String>)>;

/// What to do with a legacy entry.
pub(super) enum LegacyEntryAction {
    Keep,
    /// It becomes a part of another entry.
    Merge,
    Replace(ItemMerge),
}

/// The inputs that determine a version's flavors.
pub(super) struct FlavorRequirements<'a> {
    pub provider: &'static Provider,
    /// The version's architectures in `spec.machineImages`, in order of preference.
    pub architectures: Vec<&'a str>,
    /// Whether the Azure networking capability is defined.
    pub networking: bool,
}

/// The result for one image: an action per entry, the flavors per version, and the unreachable
/// references that are dropped.
pub(super) struct MigratedImage<'t> {
    pub entries: Vec<LegacyEntryAction>,
    pub declared: BTreeMap<&'t str, Vec<DeclaredCapabilities>>,
    pub left_out: Vec<(&'t str, String)>,
}

pub(super) fn migrate_image<'t, 'w>(
    layout: SourceLayout<'_>,
    versions: &SharedList<ProviderVersion<'t>>,
    (list, items): (NodeId, &[NodeId]),
    requirements: impl Fn(&str) -> FlavorRequirements<'w>,
) -> MigratedImage<'t> {
    let mut groups: BTreeMap<&'t str, Vec<usize>> = BTreeMap::new();
    for (index, version) in versions.iter().enumerate() {
        groups.entry(*version.version).or_default().push(index);
    }
    let mut migrated = MigratedImage {
        entries: items.iter().map(|_| LegacyEntryAction::Keep).collect(),
        declared: BTreeMap::new(),
        left_out: Vec::new(),
    };
    for (name, mut group) in groups {
        let requirements = requirements(name);
        if requirements.provider.lookup.entries != EntrySelection::Merged {
            group.truncate(1);
        }
        let mut builder = FlavorBuilder {
            layout,
            requirements: &requirements,
            flavors: Vec::new(),
            declared: Vec::new(),
            left_out: Vec::new(),
            dropped: Vec::new(),
        };
        for index in &group {
            if let (Some(version), Some(node)) = (versions.get(*index), items.get(*index)) {
                builder.add_entry(version, *node);
            }
        }
        let FlavorBuilder { flavors, declared, left_out, mut dropped, .. } = builder;
        let legacy_format = group.iter().any(|index| versions[*index].flavors.is_empty());
        if !flavors.is_empty() {
            migrated.declared.insert(name, declared);
        }
        if flavors.is_empty() || !legacy_format {
            continue;
        }
        migrated.left_out.extend(left_out.into_iter().map(|architecture| (name, architecture)));
        // Merge into the entry that already has flavors, or else into the first.
        let with_flavors = group.iter().find(|index| !versions[**index].flavors.is_empty());
        let target = *with_flavors.unwrap_or(&group[0]);
        let mut merged = Vec::new();
        for index in group.into_iter().filter(|index| *index != target) {
            migrated.entries[index] = LegacyEntryAction::Merge;
            merged.push(items[index]);
        }
        dropped.retain(|node| *node != items[target]);
        let mut entries = keep_entries(layout.tree, items[target], |name| {
            !LEGACY_FIELDS.contains(&name) && name != "capabilityFlavors"
        });
        // Keep flow style unless the entry gains further flavors.
        let is_flow = layout.is_flow(list) || (layout.is_flow(items[target]) && flavors.len() == 1);
        entries.push(FragmentEntry::new("capabilityFlavors", Fragment::List(flavors)));
        let value = Fragment::Map(entries).flow_if(is_flow);
        migrated.entries[target] =
            LegacyEntryAction::Replace(ItemMerge { target: items[target], merged, dropped, value });
    }
    migrated
}

/// The legacy fields that flavors replace.
const LEGACY_FIELDS: [&str; 9] = [
    "regions",
    "image",
    "urn",
    "id",
    "communityGalleryImageID",
    "sharedGalleryImageID",
    "skipMarketplaceAgreement",
    ARCHITECTURE,
    "acceleratedNetworking",
];
/// The legacy fields that become capabilities.
const CAPABILITY_FIELDS: [&str; 2] = [ARCHITECTURE, "acceleratedNetworking"];

/// Keeps those entries of a map whose key passes `is_kept`. Merge keys are expanded.
pub(super) fn keep_entries(
    tree: &Tree<'_>,
    map: NodeId,
    is_kept: impl Fn(&str) -> bool,
) -> Vec<FragmentEntry> {
    tree.entries(map)
        .filter(|entry| is_kept(tree.key(entry.key)))
        .map(|entry| FragmentEntry::Kept(entry.key, entry.value))
        .collect()
}

/// Whether a legacy field moves into a flavor unchanged.
fn is_reference_field(name: &str) -> bool {
    LEGACY_FIELDS.contains(&name) && !CAPABILITY_FIELDS.contains(&name)
}

pub(super) fn declare_architecture(architecture: &str) -> DeclaredCapabilities {
    vec![(ARCHITECTURE.to_owned(), vec![architecture.to_owned()])]
}

/// Builds one map entry per capability.
pub(super) fn capability_entries(declared: &DeclaredCapabilities) -> Vec<FragmentEntry> {
    declared
        .iter()
        .map(|(name, values)| FragmentEntry::new(name, Fragment::Flow(json!(values))))
        .collect()
}

struct FlavorBuilder<'a, 'w, 't> {
    layout: SourceLayout<'a>,
    requirements: &'w FlavorRequirements<'t>,
    flavors: Vec<FragmentItem>,
    declared: Vec<DeclaredCapabilities>,
    left_out: Vec<String>,
    /// The entries and regions that have a reference for an architecture in `left_out`.
    dropped: Vec<NodeId>,
}

impl FlavorBuilder<'_, '_, '_> {
    fn add_entry(&mut self, version: &ProviderVersion<'_>, node: NodeId) {
        let layout = self.layout;
        let requirements = self.requirements;
        let tree = layout.tree;
        if !version.flavors.is_empty() {
            let list = tree.get(node, "capabilityFlavors");
            let items = list.map_or(&[][..], |list| tree.items(list.value));
            let declare = |capability: &Capability<'_>| {
                let values = capability.values.iter().map(|value| value.value.to_owned());
                ((*capability.name).to_owned(), values.collect())
            };
            for (flavor, item) in version.flavors.iter().zip(items) {
                self.declared.push(flavor.capabilities.iter().map(declare).collect());
                self.flavors.push(FragmentItem {
                    comment_source: Some(*item),
                    value: Fragment::Node(*item),
                });
            }
            return;
        }
        let references = || keep_entries(tree, node, is_reference_field);
        match requirements.provider.fields.architecture {
            ArchitectureAt::Nowhere if references().is_empty() => {}
            ArchitectureAt::Nowhere => {
                for (index, architecture) in requirements.architectures.iter().enumerate() {
                    let lead = (index == 0).then_some(node);
                    self.add_flavor(lead, declare_architecture(architecture), references());
                }
            }
            ArchitectureAt::Version if version.references.is_empty() => {}
            ArchitectureAt::Version => {
                let architecture = version.architecture();
                if !requirements.architectures.contains(&architecture) {
                    self.dropped.push(node);
                    return self.leave_out(architecture);
                }
                let mut declared = declare_architecture(architecture);
                if requirements.networking && version.accelerated_networking.value != Some(true) {
                    declared.push(declare_networking(false));
                }
                self.add_flavor(Some(node), declared, references());
            }
            ArchitectureAt::Region => self.add_regional_flavors(version, node),
        }
    }

    /// Groups regional references into one flavor per architecture.
    fn add_regional_flavors(&mut self, version: &ProviderVersion<'_>, node: NodeId) {
        let tree = self.layout.tree;
        let layout = self.layout;
        let regions = tree.entries(node).find(|entry| tree.key(entry.key) == "regions");
        let items = regions.map_or(&[][..], |regions| tree.items(regions.value));
        let mappings: Vec<(&str, NodeId)> = version
            .regions
            .iter()
            .map(RegionMapping::architecture)
            .zip(items.iter().copied())
            .collect();
        let mut mapped: Vec<&str> =
            mappings.iter().map(|(architecture, _)| *architecture).collect();
        if mappings.is_empty() && version.has_reference() {
            mapped.push(DEFAULT_ARCHITECTURE);
        }
        let requirements = self.requirements;
        for architecture in &mapped {
            if !requirements.architectures.contains(architecture) {
                self.leave_out(architecture);
            }
        }
        let unlisted =
            mappings.iter().filter(|(name, _)| !requirements.architectures.contains(name));
        self.dropped.extend(unlisted.map(|(_, node)| *node));
        let has_architecture = |node: &NodeId| tree.get(*node, ARCHITECTURE).is_some();
        let without_architecture = |node: NodeId| {
            let entries = keep_entries(tree, node, |name| name != ARCHITECTURE);
            let value = if has_architecture(&node) {
                Fragment::Map(entries).flow_if(layout.is_flow(node))
            } else {
                Fragment::Node(node)
            };
            FragmentItem { comment_source: Some(node), value }
        };
        for (index, architecture) in
            requirements.architectures.iter().filter(|name| mapped.contains(name)).enumerate()
        {
            let mut entries =
                keep_entries(tree, node, |name| is_reference_field(name) && name != "regions");
            let matching = mappings.iter().filter(|(name, _)| name == architecture);
            let matching: Vec<NodeId> = matching.map(|(_, node)| *node).collect();
            match regions {
                Some(regions)
                    if matching.len() == mappings.len()
                        && !matching.iter().any(has_architecture) =>
                {
                    entries.push(FragmentEntry::Kept(regions.key, regions.value));
                }
                Some(_) if !matching.is_empty() => {
                    let items = matching.into_iter().map(without_architecture).collect();
                    entries.push(FragmentEntry::new("regions", Fragment::List(items)));
                }
                _ => {}
            }
            let lead = (index == 0).then_some(node);
            self.add_flavor(lead, declare_architecture(architecture), entries);
        }
    }

    fn leave_out(&mut self, architecture: &str) {
        if !self.left_out.iter().any(|known| known == architecture) {
            self.left_out.push(architecture.to_owned());
        }
    }

    /// Adds a flavor with the comments of `lead`.
    fn add_flavor(
        &mut self,
        lead: Option<NodeId>,
        declared: DeclaredCapabilities,
        mut moved: Vec<FragmentEntry>,
    ) {
        let capabilities = Fragment::Map(capability_entries(&declared));
        moved.insert(0, FragmentEntry::new("capabilities", capabilities));
        self.declared.push(declared);
        self.flavors.push(FragmentItem { comment_source: lead, value: Fragment::Map(moved) });
    }
}

/// Returns the networking capability of an Azure machine type.
pub(super) fn declare_networking(accelerated: bool) -> (String, Vec<String>) {
    let values: &[&str] = if accelerated { &[ACCELERATED, BASIC] } else { &[BASIC] };
    (NETWORKING.to_owned(), values.iter().map(|value| (*value).to_owned()).collect())
}
