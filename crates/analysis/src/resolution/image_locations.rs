//! Locates an image's entries and image references in `providerConfig`, for editing.

use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::{ArchitectureAt, ProviderFieldNames};

use crate::embedded::string_field;
use crate::landscape::DecodedObject;

/// A field that contains an image reference, such as an AMI.
pub struct ImageReferenceField<'t> {
    /// The path of the value in the object.
    pub path: FieldPath,
    pub node: NodeId,
    pub value: &'t str,
    pub field: &'static str,
    /// The region, or `None` for a global image.
    pub region: Option<&'t str>,
    /// The flavor's capabilities or, in the legacy format, the architecture if the provider has
    /// that field.
    pub flavor: Option<String>,
}

/// An image version in `providerConfig`.
pub struct ProviderVersionNode<'t> {
    pub node: NodeId,
    pub version: &'t str,
    pub references: Vec<ImageReferenceField<'t>>,
}

/// One list of an image's versions in `providerConfig`.
pub struct ProviderVersionList<'t> {
    /// The path of the list in the object.
    pub path: FieldPath,
    pub node: NodeId,
    pub versions: Vec<ProviderVersionNode<'t>>,
}

/// Finds an image's version lists, both top-level and per region.
pub fn find_version_lists<'t>(
    item: &'t DecodedObject<'_>,
    fields: &ProviderFieldNames,
    image: &str,
) -> Vec<ProviderVersionList<'t>> {
    let tree = &item.document.tree;
    let Some(part) =
        tree.get(item.object.node, "spec").and_then(|spec| tree.get(spec.value, "providerConfig"))
    else {
        return Vec::new();
    };
    let path = FieldPath::from("spec.providerConfig");
    let mut places = vec![(path.clone(), part.value, None)];
    for (path, region) in list_items(tree, &path, part.value, "regions") {
        places.push((path, region, string_field(tree, region, "name")));
    }
    let mut lists = Vec::new();
    for (path, node, region) in places {
        for (path, entry) in list_items(tree, &path, node, "machineImages") {
            if string_field(tree, entry, "name") == Some(image)
                && let Some(versions) = tree.get(entry, "versions")
            {
                lists.push(ProviderVersionList {
                    versions: list_items(tree, &path, entry, "versions")
                        .map(|(path, node)| ProviderVersionNode {
                            node,
                            version: string_field(tree, node, "version").unwrap_or_default(),
                            references: find_reference_fields(tree, fields, &path, node, region),
                        })
                        .collect(),
                    path: path.field("versions"),
                    node: versions.value,
                });
            }
        }
    }
    lists
}

/// The image references of a version, in either the legacy or the capability format.
fn find_reference_fields<'t>(
    tree: &'t Tree<'_>,
    fields: &ProviderFieldNames,
    path: &FieldPath,
    entry: NodeId,
    region: Option<&'t str>,
) -> Vec<ImageReferenceField<'t>> {
    let mut references = Vec::new();
    let flavors = list_items(tree, path, entry, "capabilityFlavors");
    let owners = std::iter::once((path.clone(), entry)).chain(flavors);
    for (path, node) in owners {
        let flavor = tree
            .get(node, "capabilities")
            .map(|entry| format_capabilities(tree, entry.value))
            .or_else(|| read_architecture(tree, fields, ArchitectureAt::Version, node));
        let mut add =
            |path: &FieldPath, node, field: &'static str, region, flavor: Option<String>| {
                let Some(entry) = tree.get(node, field) else {
                    return;
                };
                if let NodeValue::String(value) = tree.value(entry.value) {
                    references.push(ImageReferenceField {
                        path: path.clone().field(field),
                        node: entry.value,
                        value,
                        field,
                        region,
                        flavor,
                    });
                }
            };
        for field in fields.references {
            add(&path, node, field, region, flavor.clone());
        }
        if region.is_some() {
            continue;
        }
        let Some(field) = fields.in_region else {
            continue;
        };
        for (path, node) in list_items(tree, &path, node, "regions") {
            let regional_flavor = flavor
                .clone()
                .or_else(|| read_architecture(tree, fields, ArchitectureAt::Region, node));
            add(&path, node, field, string_field(tree, node, "name"), regional_flavor);
        }
    }
    references
}

/// The architecture of a legacy image reference.
fn read_architecture(
    tree: &Tree<'_>,
    fields: &ProviderFieldNames,
    level: ArchitectureAt,
    node: NodeId,
) -> Option<String> {
    let written = string_field(tree, node, "architecture").unwrap_or(DEFAULT_ARCHITECTURE);
    (fields.architecture == level).then(|| written.to_owned())
}

/// The items of the list field `name`, with their paths.
fn list_items<'t>(
    tree: &'t Tree<'_>,
    path: &FieldPath,
    map: NodeId,
    name: &'static str,
) -> impl Iterator<Item = (FieldPath, NodeId)> + use<'t> {
    let items = tree.get(map, name).map_or(&[][..], |entry| tree.items(entry.value));
    let path = path.clone().field(name);
    items.iter().enumerate().map(move |(index, node)| (path.clone().index(index), *node))
}

/// Capabilities as one line: `architecture: [amd64]`.
fn format_capabilities(tree: &Tree<'_>, capabilities: NodeId) -> String {
    let format_entry = |entry: cpcap_base::yaml::MappingEntry| {
        let values: Vec<&str> =
            tree.items(entry.value).iter().filter_map(|value| tree.string(*value)).collect();
        format!("{}: [{}]", tree.key(entry.key), values.join(", "))
    };
    let entries: Vec<String> = tree.entries(capabilities).map(format_entry).collect();
    entries.join(", ")
}
