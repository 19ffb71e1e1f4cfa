//! Finds the definitions of, and references to, profile entries in an object.

use cpcap_analysis::embedded::string_field;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::{EntryKey, EntryKind, UsageIndex};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::schema::{Shape, root};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Tree};
use cpcap_output::schemas;

/// Something that a profile defines and other fields can reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ProfileSymbol<'t> {
    MachineType(&'t str),
    VolumeType(&'t str),
    Image(&'t str),
    /// An image and its version.
    ImageVersion(&'t str, &'t str),
    KubernetesVersion(&'t str),
    Region(&'t str),
    Capability(&'t str),
    /// A profile itself.
    Profile(&'t str),
    /// A capability and its value.
    Value(&'t str, &'t str),
}

impl<'t> ProfileSymbol<'t> {
    /// Its name.
    pub(crate) fn name(self) -> &'t str {
        match self {
            Self::MachineType(name)
            | Self::VolumeType(name)
            | Self::Image(name)
            | Self::ImageVersion(_, name)
            | Self::KubernetesVersion(name)
            | Self::Region(name)
            | Self::Capability(name)
            | Self::Profile(name)
            | Self::Value(_, name) => name,
        }
    }

    /// Converts an entry key.
    pub(crate) fn from_key(key: EntryKey<'t>) -> Self {
        match key.what {
            EntryKind::KubernetesVersion => Self::KubernetesVersion(key.name),
            EntryKind::MachineImage => Self::Image(key.name),
            EntryKind::ImageVersion => Self::ImageVersion(key.image, key.name),
            EntryKind::MachineType => Self::MachineType(key.name),
            EntryKind::VolumeType => Self::VolumeType(key.name),
        }
    }

    /// This symbol after renaming `old`. Renaming an image or capability also affects its versions
    /// or values.
    pub(crate) fn renamed(self, old: Self, new: &'t str) -> Self {
        match (self, old) {
            (Self::ImageVersion(image, version), Self::Image(name)) if image == name => {
                Self::ImageVersion(new, version)
            }
            (Self::Value(capability, value), Self::Capability(name)) if capability == name => {
                Self::Value(new, value)
            }
            _ if self != old => self,
            (Self::MachineType(_), _) => Self::MachineType(new),
            (Self::VolumeType(_), _) => Self::VolumeType(new),
            (Self::Image(_), _) => Self::Image(new),
            (Self::ImageVersion(image, _), _) => Self::ImageVersion(image, new),
            (Self::KubernetesVersion(_), _) => Self::KubernetesVersion(new),
            (Self::Region(_), _) => Self::Region(new),
            (Self::Capability(_), _) => Self::Capability(new),
            (Self::Profile(_), _) => Self::Profile(new),
            (Self::Value(capability, _), _) => Self::Value(capability, new),
        }
    }
}

/// The entry key of a symbol, if `cpcap uses` tracks that kind.
pub(super) fn to_entry_key(symbol: ProfileSymbol<'_>) -> Option<EntryKey<'_>> {
    let (what, image, name) = match symbol {
        ProfileSymbol::KubernetesVersion(name) => (EntryKind::KubernetesVersion, "", name),
        ProfileSymbol::Image(name) => (EntryKind::MachineImage, "", name),
        ProfileSymbol::ImageVersion(image, name) => (EntryKind::ImageVersion, image, name),
        ProfileSymbol::MachineType(name) => (EntryKind::MachineType, "", name),
        ProfileSymbol::VolumeType(name) => (EntryKind::VolumeType, "", name),
        ProfileSymbol::Region(_)
        | ProfileSymbol::Capability(_)
        | ProfileSymbol::Profile(_)
        | ProfileSymbol::Value(..) => {
            return None;
        }
    };
    Some(EntryKey { what, image, name })
}

/// One occurrence of a symbol.
#[derive(Clone, Copy, Debug)]
pub(super) struct SymbolOccurrence<'t> {
    pub symbol: ProfileSymbol<'t>,
    pub span: Span,
    /// Whether this is the definition rather than a reference.
    pub defines: bool,
    /// The index of the enclosing worker pool.
    pool: Option<usize>,
}

impl<'t> SymbolOccurrence<'t> {
    /// The symbol with any version prefix resolved. `item` is the object that contains it.
    pub(crate) fn resolved_symbol<'u>(
        &self,
        item: &'u DecodedObject<'u>,
        uses: &'u UsageIndex<'u>,
    ) -> ProfileSymbol<'u>
    where
        't: 'u,
    {
        let whole =
            to_entry_key(self.symbol).and_then(|key| uses.in_full.whole(item, key, self.pool));
        match (self.symbol, whole) {
            (ProfileSymbol::KubernetesVersion(_), Some(whole)) => {
                ProfileSymbol::KubernetesVersion(whole.name)
            }
            (ProfileSymbol::ImageVersion(..), Some(whole)) => {
                ProfileSymbol::ImageVersion(whole.image, whole.name)
            }
            (symbol, _) => symbol,
        }
    }
}

/// All symbol occurrences in an object, in source order.
pub(super) fn find_occurrences<'t>(item: &'t DecodedObject<'_>) -> Vec<SymbolOccurrence<'t>> {
    let mut collector = SymbolCollector {
        tree: &item.document.tree,
        image: None,
        capability: None,
        pool: None,
        is_profile: item.object.kind != ObjectKind::Shoot,
        path: Vec::new(),
        occurrences: Vec::new(),
    };
    let shape = root(item.object.kind.as_str()).map(Shape::Object);
    collector.visit_node(item.object.node, shape);
    collector.occurrences.stable_sort_by_key(|occurrence| occurrence.span);
    collector.occurrences
}

struct SymbolCollector<'t, 's> {
    tree: &'t Tree<'s>,
    /// The name of the enclosing image.
    image: Option<&'t str>,
    /// The name of the enclosing capability.
    capability: Option<&'t str>,
    /// The index of the enclosing worker pool.
    pool: Option<usize>,
    /// Whether the object is a profile itself.
    is_profile: bool,
    /// The field names from the root to the current node.
    path: Vec<&'t str>,
    occurrences: Vec<SymbolOccurrence<'t>>,
}

impl<'t> SymbolCollector<'t, '_> {
    fn record(&mut self, symbol: ProfileSymbol<'t>, node: NodeId, defines: bool) {
        self.occurrences.push(SymbolOccurrence {
            symbol,
            span: self.tree.span(node),
            defines,
            pool: self.pool,
        });
    }

    fn visit_node(&mut self, node: NodeId, shape: Option<Shape>) {
        let tree = self.tree;
        // Aliases are skipped; their value is visited at the anchor.
        match (&tree.node(node).kind, shape) {
            (NodeKind::Mapping(pairs), Some(Shape::Object(owner))) => {
                let image = self.image;
                let is_image =
                    self.path.last().is_some_and(|name| matches!(*name, "machineImages" | "image"));
                if is_image {
                    self.image = string_field(tree, node, "name");
                }
                if self.path.last() == Some(&"machineCapabilities") {
                    self.capability = string_field(tree, node, "name");
                }
                for (key, value) in *pairs {
                    let Some(field) = owner.field(tree.key(*key)) else {
                        continue;
                    };
                    let shape = match field.shape {
                        Shape::Raw => {
                            schemas::provider_config_type(tree, *value).map(Shape::Object)
                        }
                        shape => Some(shape),
                    };
                    self.path.push(field.name);
                    self.visit_node(*value, shape);
                    self.path.pop();
                }
                self.image = image;
            }
            (NodeKind::Mapping(pairs), Some(Shape::Map(element))) => {
                let is_capabilities = self
                    .path
                    .last()
                    .is_some_and(|name| matches!(*name, "capabilities" | "capabilityFlavors"));
                for (key, value) in *pairs {
                    if is_capabilities {
                        let name = tree.key(*key);
                        self.record(ProfileSymbol::Capability(name), *key, false);
                        self.capability = Some(name);
                    }
                    self.path.push("");
                    self.visit_node(*value, Some(*element));
                    self.path.pop();
                }
            }
            (NodeKind::Sequence(items), Some(Shape::List(element))) => {
                let pool = self.pool;
                let is_pools = !self.is_profile && self.path.ends_with(&["provider", "workers"]);
                for (index, item) in items.iter().enumerate() {
                    if is_pools {
                        self.pool = Some(index);
                    }
                    self.visit_node(*item, Some(*element));
                }
                self.pool = pool;
            }
            (NodeKind::Scalar { .. }, Some(_)) => {
                if let NodeValue::String(text) = tree.value(node)
                    && let Some((symbol, defines)) = self.classify(text)
                {
                    self.record(symbol, node, defines);
                }
            }
            _ => {}
        }
    }

    /// Classifies a string by the current path. Returns the symbol and whether this defines it.
    fn classify(&self, text: &'t str) -> Option<(ProfileSymbol<'t>, bool)> {
        let in_config = self.path.contains(&"providerConfig");
        let in_status = self.path.first() == Some(&"status");
        if in_status || text.is_empty() {
            return None;
        }
        let path = self.path.get(usize::from(self.path.first() == Some(&"spec"))..)?;
        Some(match path {
            ["metadata", "name"] if self.is_profile => (ProfileSymbol::Profile(text), true),
            ["cloudProfile" | "parent", "name"] | ["cloudProfileName"] => {
                (ProfileSymbol::Profile(text), false)
            }
            ["machineTypes", "name"] => (ProfileSymbol::MachineType(text), true),
            ["volumeTypes", "name"] => (ProfileSymbol::VolumeType(text), true),
            ["regions", "name"] => (ProfileSymbol::Region(text), true),
            ["region"] | [.., "regions", "name"] if in_config || path == ["region"] => {
                (ProfileSymbol::Region(text), false)
            }
            ["kubernetes", "versions", "version"] => (ProfileSymbol::KubernetesVersion(text), true),
            ["kubernetes", "version"] | [.., "workers", "kubernetes", "version"] => {
                (ProfileSymbol::KubernetesVersion(text), false)
            }
            ["machineCapabilities", "name"] => (ProfileSymbol::Capability(text), true),
            ["machineCapabilities", "values"] => {
                (ProfileSymbol::Value(self.capability?, text), true)
            }
            [.., "capabilities" | "capabilityFlavors", ""] => {
                (ProfileSymbol::Value(self.capability?, text), false)
            }
            [.., "machineImages", "name"] => (ProfileSymbol::Image(text), !in_config),
            [.., "machineImages", "versions", "version"] => {
                (ProfileSymbol::ImageVersion(self.image?, text), !in_config)
            }
            [.., "workers", "machine", "type"] | [.., "unavailableMachineTypes"] => {
                (ProfileSymbol::MachineType(text), false)
            }
            [.., "machineTypes", "name"] if in_config => (ProfileSymbol::MachineType(text), false),
            [.., "region"] if in_config => (ProfileSymbol::Region(text), false),
            ["bastion", "machineType", "name"] => (ProfileSymbol::MachineType(text), false),
            ["bastion", "machineImage", "name"] => (ProfileSymbol::Image(text), false),
            ["bastion", "machineImage", "version"] => {
                (ProfileSymbol::ImageVersion(self.image?, text), false)
            }
            [.., "workers", "volume", "type"] | [.., "unavailableVolumeTypes"] => {
                (ProfileSymbol::VolumeType(text), false)
            }
            [.., "machine", "image", "name"] => (ProfileSymbol::Image(text), false),
            [.., "machine", "image", "version"] => {
                (ProfileSymbol::ImageVersion(self.image?, text), false)
            }
            _ => return None,
        })
    }
}
