//! Renders a merged profile as JSON, including the fields that the typed model omits.

use serde_json::{Map, Value as Json};

use crate::base::model::canonical::{self, SerializationPurpose};
use crate::base::model::cloudprofile::{
    CloudProfile, ExpirableVersion, MachineImage, MachineImageVersion, MachineType, VolumeType,
};
use crate::base::model::schema::{self, Shape, Type};
use crate::base::source::Span;
use crate::base::yaml::{NodeId, Tree};
use crate::gardener::merge::MergeResult;

/// An undecoded object in a manifest.
#[derive(Clone, Copy, Debug)]
pub struct RawObject<'a> {
    /// The syntax tree that contains the object.
    pub tree: &'a Tree<'a>,
    pub node: NodeId,
}

/// Renders `status.cloudProfileSpec` without `providerConfig`. `parent` and `child` are the merge
/// inputs, and [`MergeResult::sources`] records which one each entry comes from.
#[must_use]
pub fn render(
    merged: &MergeResult<'_>,
    parent: RawObject<'_>,
    child: RawObject<'_>,
) -> Map<String, Json> {
    let mut spec = lists(&merged.profile, parent, child);
    if let Some(added) = child.text("caBundle") {
        let bundle = format!("{}{added}", parent.text("caBundle").unwrap_or_default());
        spec.insert("caBundle".to_owned(), Json::from(bundle));
    }
    let mut limits = match spec.remove("limits") {
        Some(Json::Object(limits)) => Some(limits),
        _ => None,
    };
    if child.field("limits").is_some() {
        limits.get_or_insert_default();
    }
    if let (Some(limits), Some(most)) = (&mut limits, merged.profile.max_nodes_total.value) {
        limits.insert("maxNodesTotal".to_owned(), Json::from(most));
    }
    put(&mut spec, "limits", limits.map(Json::Object));
    spec
}

/// Renders the `status.cloudProfileSpec` of an empty NamespacedCloudProfile: the parent with
/// defaulted architectures (see [`super::alone`]).
#[must_use]
pub fn render_alone(parent: &MergeResult<'_>, raw: RawObject<'_>) -> Map<String, Json> {
    lists(&parent.profile, raw, raw)
}

/// The parent's spec with the lists of the merged profile.
fn lists(
    profile: &CloudProfile<'_>,
    parent: RawObject<'_>,
    child: RawObject<'_>,
) -> Map<String, Json> {
    // The spec is a Go struct, so it is serialized even if the manifest omits it.
    let mut spec = type_at(&["spec"]).map_or_else(Map::new, |schema_type| match parent.spec() {
        Some(node) => {
            canonical::object_to_json(parent.tree, node, schema_type, SerializationPurpose::Print)
        }
        None => canonical::left_out(schema_type, SerializationPurpose::Print),
    });
    spec.remove("providerConfig");
    SpecRenderer { parent, child }.lists(profile, &mut spec);
    spec
}

impl RawObject<'_> {
    fn spec(self) -> Option<NodeId> {
        self.tree.get(self.node, "spec").map(|entry| entry.value)
    }

    /// Returns a spec field if it is set.
    pub(crate) fn field(self, name: &str) -> Option<NodeId> {
        let node = self.tree.get(self.spec()?, name)?.value;
        (self.tree.value(node) != crate::base::yaml::NodeValue::Null).then_some(node)
    }

    fn text(self, name: &str) -> Option<String> {
        match canonical::value_to_json(
            self.tree,
            self.field(name)?,
            &Shape::String,
            SerializationPurpose::Print,
        )? {
            Json::String(text) => Some(text),
            _ => None,
        }
    }
}

fn type_at(path: &[&str]) -> Option<&'static Type> {
    schema::root("CloudProfile")?.at(path)
}

/// Restores the intended merge key even if strict decoding rejects it, as with an unquoted
/// `version: 1.30`.
fn meant(map: &mut Map<String, Json>, name: &str, key: &str) {
    put(map, name, Some(Json::from(key)));
}

fn put(map: &mut Map<String, Json>, name: &str, value: Option<Json>) {
    match value {
        Some(value) => _ = map.insert(name.to_owned(), value),
        None => _ = map.remove(name),
    }
}

struct SpecRenderer<'a> {
    parent: RawObject<'a>,
    child: RawObject<'a>,
}

impl SpecRenderer<'_> {
    fn lists(&self, profile: &CloudProfile<'_>, spec: &mut Map<String, Json>) {
        let list = |items: Vec<Json>| {
            if items.is_empty() {
                Json::Null
            } else {
                Json::Array(items)
            }
        };
        let versions: Vec<Json> = profile
            .kubernetes_versions
            .iter()
            .map(|version| self.kubernetes(version))
            .collect();
        let kubernetes = if versions.is_empty() {
            Map::new()
        } else {
            Map::from_iter([("versions".to_owned(), Json::Array(versions))])
        };
        spec.insert("kubernetes".to_owned(), Json::Object(kubernetes));
        spec.insert(
            "machineImages".to_owned(),
            list(
                profile
                    .machine_images
                    .iter()
                    .map(|image| self.image(image))
                    .collect(),
            ),
        );
        spec.insert(
            "machineTypes".to_owned(),
            list(
                profile
                    .machine_types
                    .iter()
                    .map(|machine_type| self.machine_type(machine_type))
                    .collect(),
            ),
        );
        let volume_types: Vec<Json> = profile
            .volume_types
            .iter()
            .map(|volume_type| self.volume_type(volume_type))
            .collect();
        put(
            spec,
            "volumeTypes",
            Some(volume_types)
                .filter(|types| !types.is_empty())
                .map(Json::Array),
        );
    }

    /// Renders an entry as written in its source manifest.
    fn written(&self, at: Span, node: Option<NodeId>, path: &[&str]) -> Map<String, Json> {
        let raw = if at.is_elsewhere() {
            self.parent
        } else {
            self.child
        };
        let written = node.zip(type_at(path));
        written.map_or_else(Map::new, |(node, schema_type)| {
            canonical::object_to_json(raw.tree, node, schema_type, SerializationPurpose::Print)
        })
    }

    fn kubernetes(&self, version: &ExpirableVersion<'_>) -> Json {
        let mut map = self.written(
            version.at,
            version.node,
            &["spec", "kubernetes", "versions"],
        );
        meant(&mut map, "version", *version.version);
        put(&mut map, "expirationDate", date(version));
        Json::Object(map)
    }

    fn image(&self, image: &MachineImage<'_>) -> Json {
        let mut map = Map::new();
        map.insert("name".to_owned(), Json::from(*image.name));
        let versions: Vec<Json> = image
            .versions
            .iter()
            .map(|version| self.image_version(version))
            .collect();
        map.insert(
            "versions".to_owned(),
            if versions.is_empty() {
                Json::Null
            } else {
                Json::Array(versions)
            },
        );
        put(
            &mut map,
            "updateStrategy",
            image.update_strategy.map(Json::from),
        );
        Json::Object(map)
    }

    fn image_version(&self, version: &MachineImageVersion<'_>) -> Json {
        let mut map = self.written(
            version.at(),
            version.expirable.node,
            &["spec", "machineImages", "versions"],
        );
        meant(&mut map, "version", *version.version());
        put(&mut map, "expirationDate", date(&version.expirable));
        // The manifest may contain fields that preparation removed.
        if version.cri.is_empty() {
            map.remove("cri");
        } else if !map.contains_key("cri") {
            let cri = version.cri.iter().map(|cri| {
                Json::Object(Map::from_iter([("name".to_owned(), Json::from(*cri.name))]))
            });
            map.insert("cri".to_owned(), cri.collect());
        }
        let architectures: Vec<Json> = version
            .architectures
            .iter()
            .map(|value| Json::from(value.value))
            .collect();
        put(
            &mut map,
            "architectures",
            Some(architectures)
                .filter(|values| !values.is_empty())
                .map(Json::Array),
        );
        let flavors: Vec<Json> = version
            .capability_flavors
            .iter()
            .map(|flavor| canonical::capabilities_to_json(&flavor.capabilities))
            .collect();
        put(
            &mut map,
            "capabilityFlavors",
            Some(flavors)
                .filter(|flavors| !flavors.is_empty())
                .map(Json::Array),
        );
        Json::Object(map)
    }

    fn machine_type(&self, machine_type: &MachineType<'_>) -> Json {
        let mut map = self.written(
            machine_type.at,
            machine_type.node,
            &["spec", "machineTypes"],
        );
        meant(&mut map, "name", *machine_type.name);
        put(&mut map, "usable", machine_type.usable.map(Json::from));
        put(
            &mut map,
            "architecture",
            machine_type.architecture.map(Json::from),
        );
        put(
            &mut map,
            "capabilities",
            (!machine_type.capabilities.is_empty())
                .then(|| canonical::capabilities_to_json(&machine_type.capabilities)),
        );
        Json::Object(map)
    }

    fn volume_type(&self, volume_type: &VolumeType<'_>) -> Json {
        let mut map = self.written(volume_type.at, volume_type.node, &["spec", "volumeTypes"]);
        meant(&mut map, "name", *volume_type.name);
        put(&mut map, "usable", volume_type.usable.map(Json::from));
        Json::Object(map)
    }
}

fn date(version: &ExpirableVersion<'_>) -> Option<Json> {
    version
        .expiration_date
        .time()
        .map(|time| Json::from(time.to_string()))
}
