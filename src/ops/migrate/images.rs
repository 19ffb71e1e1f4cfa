//! Converts the image entries of `providerConfig` to flavors, moving image references verbatim.

use std::collections::BTreeMap;

use serde_json::{Map, Value as Json, json};

use crate::base::yaml::NodeId;
use crate::edit::{Fragment, FragmentEntry, FragmentItem, SourceLayout};
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::provider::Provider;
use crate::gardener::provider::azure::{ACCELERATED, BASIC, NETWORKING};
use crate::gardener::provider::config::{ArchitectureAt, ProviderVersion, RegionMapping};
use crate::gardener::provider::lookup::EntrySelection;

pub(super) type DeclaredCapabilities = Vec<(String, Vec<String>)>;

/// What to do with a legacy entry.
pub(super) enum LegacyEntryAction {
    Keep,
    Remove,
    Replace(Fragment),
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
    versions: &[ProviderVersion<'t>],
    (list, items): (NodeId, &[NodeId]),
    requirements: impl Fn(&str) -> FlavorRequirements<'w>,
) -> MigratedImage<'t> {
    let mut groups: BTreeMap<&'t str, Vec<usize>> = BTreeMap::new();
    for (at, version) in versions.iter().enumerate() {
        groups.entry(*version.version).or_default().push(at);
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
        };
        for at in &group {
            if let (Some(version), Some(node)) = (versions.get(*at), items.get(*at)) {
                builder.entry(version, *node);
            }
        }
        let FlavorBuilder {
            mut flavors,
            declared,
            left_out,
            ..
        } = builder;
        let legacy_format = group.iter().any(|at| versions[*at].flavors.is_empty());
        if !flavors.is_empty() {
            migrated.declared.insert(name, declared);
        }
        if flavors.is_empty() || !legacy_format {
            continue;
        }
        migrated.left_out.extend(
            left_out
                .into_iter()
                .map(|architecture| (name, architecture)),
        );
        // Merge into the entry that already has flavors, or else into the first.
        let first = group
            .iter()
            .position(|at| !versions[*at].flavors.is_empty())
            .unwrap_or(0);
        for (position, at) in group.iter().enumerate() {
            let is_replaced =
                |name: &str| LEGACY_FIELDS.contains(&name) || name == "capabilityFlavors";
            migrated.entries[*at] = if position == first {
                LegacyEntryAction::Keep
            } else {
                LegacyEntryAction::Remove
            };
            if position == first {
                let mut pairs: Vec<FragmentEntry> = pairs(layout, items[*at])
                    .into_iter()
                    .filter(|(key, _)| !is_replaced(layout.tree.key(*key)))
                    .map(|(key, value)| FragmentEntry::Kept(key, value))
                    .collect();
                // Keep flow style unless the entry gains further flavors.
                let in_line =
                    layout.is_flow(list) || (layout.is_flow(items[*at]) && flavors.len() == 1);
                pairs.push(FragmentEntry::New(
                    "capabilityFlavors",
                    Fragment::List(std::mem::take(&mut flavors)),
                ));
                migrated.entries[*at] = LegacyEntryAction::Replace(if in_line {
                    Fragment::FlowMap(pairs)
                } else {
                    Fragment::Map(pairs)
                });
            }
        }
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

/// Returns a map's entries, with merge keys expanded.
pub(super) fn pairs(layout: SourceLayout<'_>, node: NodeId) -> Vec<(NodeId, NodeId)> {
    layout
        .tree
        .entries(node)
        .map(|entry| (entry.key, entry.value))
        .collect()
}

pub(super) fn capabilities_json(declared: &DeclaredCapabilities) -> Json {
    Json::Object(
        declared
            .iter()
            .map(|(name, values)| (name.clone(), json!(values)))
            .collect::<Map<String, Json>>(),
    )
}

/// Builds a block map with one line per capability.
pub(super) fn capabilities_fragment(declared: &DeclaredCapabilities) -> Fragment {
    Fragment::Map(
        declared
            .iter()
            .map(|(name, values)| FragmentEntry::Named(name.clone(), Fragment::Flow(json!(values))))
            .collect(),
    )
}

struct FlavorBuilder<'a, 'w, 't> {
    layout: SourceLayout<'a>,
    requirements: &'w FlavorRequirements<'t>,
    flavors: Vec<FragmentItem>,
    declared: Vec<DeclaredCapabilities>,
    left_out: Vec<String>,
}

impl FlavorBuilder<'_, '_, '_> {
    fn entry(&mut self, version: &ProviderVersion<'_>, node: NodeId) {
        let fields = &self.requirements.provider.fields;
        if !version.flavors.is_empty() {
            let list = self
                .layout
                .tree
                .get(node, "capabilityFlavors")
                .map(|entry| entry.value);
            let items = list.map_or(&[][..], |list| self.layout.tree.items(list));
            for (flavor, item) in version.flavors.iter().zip(items) {
                let values = |list: &[crate::base::model::cursor::Spanned<&str>]| {
                    list.iter().map(|value| value.value.to_owned()).collect()
                };
                self.declared.push(
                    flavor
                        .capabilities
                        .iter()
                        .map(|capability| {
                            ((*capability.name).to_owned(), values(&capability.values))
                        })
                        .collect(),
                );
                self.flavors.push(FragmentItem {
                    lead: Some(*item),
                    value: Fragment::Node(*item),
                });
            }
            return;
        }
        let moved: Vec<(NodeId, NodeId)> = pairs(self.layout, node)
            .into_iter()
            .filter(|(key, _)| {
                LEGACY_FIELDS.contains(&self.layout.tree.key(*key))
                    && !CAPABILITY_FIELDS.contains(&self.layout.tree.key(*key))
            })
            .collect();
        let keep = |moved: &[(NodeId, NodeId)]| {
            moved
                .iter()
                .map(|(key, value)| FragmentEntry::Kept(*key, *value))
                .collect::<Vec<_>>()
        };
        match fields.architecture {
            ArchitectureAt::Nowhere => {
                let architectures = if moved.is_empty() {
                    &[][..]
                } else {
                    &self.requirements.architectures
                };
                for (at, architecture) in architectures.iter().enumerate() {
                    let lead = (at == 0).then_some(node);
                    self.flavor(
                        lead,
                        vec![(ARCHITECTURE.to_owned(), vec![(*architecture).to_owned()])],
                        keep(&moved),
                    );
                }
            }
            ArchitectureAt::Version if version.references.is_empty() => {}
            ArchitectureAt::Version => {
                let architecture = version.architecture();
                if !self.requirements.architectures.contains(&architecture) {
                    return self.leave_out(architecture);
                }
                let mut declared = vec![(ARCHITECTURE.to_owned(), vec![architecture.to_owned()])];
                if self.requirements.networking
                    && version.accelerated_networking.value != Some(true)
                {
                    declared.push((NETWORKING.to_owned(), vec![BASIC.to_owned()]));
                }
                self.flavor(Some(node), declared, keep(&moved));
            }
            ArchitectureAt::Region => self.regional(version, node, &moved),
        }
    }

    /// Groups regional references into one flavor per architecture.
    fn regional(
        &mut self,
        version: &ProviderVersion<'_>,
        node: NodeId,
        moved: &[(NodeId, NodeId)],
    ) {
        let (tree, layout) = (self.layout.tree, self.layout);
        let regions = moved
            .iter()
            .find(|(key, _)| tree.key(*key) == "regions")
            .copied();
        let others: Vec<(NodeId, NodeId)> = moved
            .iter()
            .filter(|pair| Some(**pair) != regions)
            .copied()
            .collect();
        let items = regions.map_or(&[][..], |(_, list)| tree.items(list));
        let mut known: Vec<&str> = Vec::new();
        let mappings: Vec<(&RegionMapping<'_>, NodeId)> =
            version.regions.iter().zip(items.iter().copied()).collect();
        for (mapping, _) in &mappings {
            if !known.contains(&mapping.architecture()) {
                known.push(mapping.architecture());
            }
        }
        if mappings.is_empty() && version.has_reference() {
            known.push(crate::gardener::merge::DEFAULT_ARCHITECTURE);
        }
        for architecture in known
            .iter()
            .filter(|name| !self.requirements.architectures.contains(name))
        {
            self.leave_out(architecture);
        }
        let available: Vec<&str> = self
            .requirements
            .architectures
            .iter()
            .filter(|name| known.contains(name))
            .copied()
            .collect();
        for (at, architecture) in available.into_iter().enumerate() {
            let mut out: Vec<FragmentEntry> = others
                .iter()
                .map(|(key, value)| FragmentEntry::Kept(*key, *value))
                .collect();
            let own: Vec<NodeId> = mappings
                .iter()
                .filter(|(mapping, _)| mapping.architecture() == architecture)
                .map(|(_, node)| *node)
                .collect();
            let has_architecture = |node: NodeId| tree.get(node, ARCHITECTURE).is_some();
            match regions {
                Some((key, list))
                    if own.len() == mappings.len()
                        && !own.iter().any(|node| has_architecture(*node)) =>
                {
                    out.push(FragmentEntry::Kept(key, list));
                }
                Some(_) if !own.is_empty() => {
                    let element = |node: NodeId| {
                        let rest = pairs(layout, node)
                            .into_iter()
                            .filter(|(key, _)| tree.key(*key) != ARCHITECTURE);
                        let rest: Vec<FragmentEntry> = rest
                            .map(|(key, value)| FragmentEntry::Kept(key, value))
                            .collect();
                        let value = match (has_architecture(node), layout.is_flow(node)) {
                            (false, _) => Fragment::Node(node),
                            (true, true) => Fragment::FlowMap(rest),
                            (true, false) => Fragment::Map(rest),
                        };
                        FragmentItem {
                            lead: Some(node),
                            value,
                        }
                    };
                    out.push(FragmentEntry::New(
                        "regions",
                        Fragment::List(own.into_iter().map(element).collect()),
                    ));
                }
                _ => {}
            }
            let lead = (at == 0)
                .then_some(node)
                .filter(|_| !self.flavors.is_empty());
            self.flavor(
                lead,
                vec![(ARCHITECTURE.to_owned(), vec![architecture.to_owned()])],
                out,
            );
        }
    }

    fn leave_out(&mut self, architecture: &str) {
        if !self.left_out.iter().any(|known| known == architecture) {
            self.left_out.push(architecture.to_owned());
        }
    }

    /// Adds a flavor with the comments of `lead`. The first entry's comments stay in place.
    fn flavor(
        &mut self,
        lead: Option<NodeId>,
        declared: DeclaredCapabilities,
        mut moved: Vec<FragmentEntry>,
    ) {
        let mut pairs = vec![FragmentEntry::New(
            "capabilities",
            capabilities_fragment(&declared),
        )];
        pairs.append(&mut moved);
        let lead = lead.filter(|_| !self.flavors.is_empty());
        self.declared.push(declared);
        self.flavors.push(FragmentItem {
            lead,
            value: Fragment::Map(pairs),
        });
    }
}

/// Whether a legacy entry enables accelerated networking.
pub(super) fn accelerates(versions: &[ProviderVersion<'_>]) -> bool {
    versions.iter().any(|version| {
        version.flavors.is_empty() && version.accelerated_networking.value == Some(true)
    })
}

/// Returns the networking capability of an Azure machine type.
pub(super) fn networking(accelerated: bool) -> (String, Vec<String>) {
    let values: &[&str] = if accelerated {
        &[ACCELERATED, BASIC]
    } else {
        &[BASIC]
    };
    (
        NETWORKING.to_owned(),
        values.iter().map(|value| (*value).to_owned()).collect(),
    )
}
