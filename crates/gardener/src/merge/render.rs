//! Renders a merged profile as JSON, including the fields that the typed model omits.

use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::cloudprofile::{
    CloudProfile, ExpirableVersion, LifecycleStage, MachineImage, MachineImageVersion, MachineType,
    VolumeType,
};
use cpcap_base::model::schema::{self, Shape, Type};
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use serde_json::{Map, Value as Json, json};

use crate::merge::MergeResult;

/// An undecoded object in a manifest.
#[derive(Clone, Copy, Debug)]
pub struct RawObject<'a> {
    /// The syntax tree that contains the object.
    pub tree: &'a Tree<'a>,
    pub node: NodeId,
}

/// Renders `status.cloudProfileSpec` without `providerConfig`. `parent` and `child` are the merge
/// inputs, and `MergeResult::sources` records which one each entry comes from.
#[must_use]
pub fn render(
    merged: &MergeResult<'_>,
    parent: RawObject<'_>,
    child: RawObject<'_>,
) -> Map<String, Json> {
    render_without(merged, parent, child, &[])
}

/// Like [`render`], without some fields of the parent.
pub(super) fn render_without(
    merged: &MergeResult<'_>,
    parent: RawObject<'_>,
    child: RawObject<'_>,
    omitted: &[&str],
) -> Map<String, Json> {
    let mut spec = render_spec(&merged.profile, parent, child, omitted);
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
    if let (Some(limits), Some(limit)) = (&mut limits, merged.profile.max_nodes_total.value) {
        limits.insert("maxNodesTotal".to_owned(), Json::from(limit));
    }
    set_or_remove(&mut spec, "limits", limits.map(Json::Object));
    spec
}

/// Renders the `status.cloudProfileSpec` of an empty NamespacedCloudProfile: the parent with
/// defaulted architectures (see [`super::alone`]).
#[must_use]
pub fn render_alone(parent: &MergeResult<'_>, raw: RawObject<'_>) -> Map<String, Json> {
    render_spec(&parent.profile, raw, raw, &[])
}

/// The parent's spec with the lists of the merged profile.
pub(super) fn render_spec(
    profile: &CloudProfile<'_>,
    parent: RawObject<'_>,
    child: RawObject<'_>,
    omitted: &[&str],
) -> Map<String, Json> {
    // The spec is a Go struct, so it is serialized even if the manifest omits it.
    let mut spec = type_at(&["spec"]).map_or_else(Map::new, |schema_type| match parent.spec() {
        Some(node) => {
            let purpose = SerializationPurpose::Print;
            let replaced = ["kubernetes", "machineImages", "machineTypes", "providerConfig"];
            let replaced = [&replaced, omitted].concat();
            canonical::object_to_json_without(parent.tree, node, schema_type, purpose, &replaced)
        }
        None => canonical::omitted_object_to_json(schema_type, SerializationPurpose::Print),
    });
    spec.remove("providerConfig");
    SpecRenderer { parent, child }.render_lists(profile, &mut spec);
    spec
}

impl RawObject<'_> {
    pub(super) fn spec(self) -> Option<NodeId> {
        self.tree.get(self.node, "spec").map(|entry| entry.value)
    }

    /// Returns a spec field if it is set.
    pub fn field(self, name: &str) -> Option<NodeId> {
        let node = self.tree.get(self.spec()?, name)?.value;
        (self.tree.value(node) != NodeValue::Null).then_some(node)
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

/// Collects a JSON array, or `None` if there are no items.
fn non_empty_array(items: impl IntoIterator<Item = Json>) -> Option<Json> {
    let items = Vec::from_iter(items);
    (!items.is_empty()).then_some(Json::Array(items))
}

/// Collects a JSON array. Like Go, renders a list without items as null.
pub(crate) fn array_or_null(items: impl IntoIterator<Item = Json>) -> Json {
    non_empty_array(items).unwrap_or_default()
}

fn set_or_remove(map: &mut Map<String, Json>, name: &str, value: Option<Json>) {
    match value {
        Some(value) => _ = map.insert(name.to_owned(), value),
        None => _ = map.remove(name),
    }
}

fn render_stage(stage: &LifecycleStage<'_>) -> Json {
    let mut rendered = json!({"classification": *stage.classification});
    if let Some(start) = stage.start_time.time() {
        rendered["startTime"] = start.to_string().into();
    }
    rendered
}

/// The fields of an entry that always come from the merged profile.
const MERGED_FIELDS: [&str; 5] =
    ["architectures", "capabilities", "capabilityFlavors", "expirationDate", "lifecycle"];

struct SpecRenderer<'a> {
    parent: RawObject<'a>,
    child: RawObject<'a>,
}

impl SpecRenderer<'_> {
    fn render_lists(&self, profile: &CloudProfile<'_>, spec: &mut Map<String, Json>) {
        let versions =
            profile.kubernetes_versions.iter().map(|version| self.render_kubernetes(version));
        let mut kubernetes = Map::new();
        set_or_remove(&mut kubernetes, "versions", non_empty_array(versions));
        spec.insert("kubernetes".to_owned(), Json::Object(kubernetes));
        let images = profile.machine_images.iter().map(|image| self.render_image(image));
        spec.insert("machineImages".to_owned(), array_or_null(images));
        let machine_types =
            profile.machine_types.iter().map(|machine_type| self.render_machine_type(machine_type));
        spec.insert("machineTypes".to_owned(), array_or_null(machine_types));
        let volume_types =
            profile.volume_types.iter().map(|volume_type| self.render_volume_type(volume_type));
        set_or_remove(spec, "volumeTypes", non_empty_array(volume_types));
    }

    /// Renders an entry as written in its source manifest. Callers restore the merge key, because
    /// strict decoding may reject it, as with an unquoted `version: 1.30`.
    fn render_as_written(
        &self,
        span: Span,
        node: Option<NodeId>,
        path: &[&str],
    ) -> Map<String, Json> {
        let raw = if span.is_elsewhere() { self.parent } else { self.child };
        let written = node.zip(type_at(path));
        written.map_or_else(Map::new, |(node, schema_type)| {
            let purpose = SerializationPurpose::Print;
            canonical::object_to_json_without(raw.tree, node, schema_type, purpose, &MERGED_FIELDS)
        })
    }

    fn render_expirable(&self, version: &ExpirableVersion<'_>, path: &[&str]) -> Map<String, Json> {
        let mut map = self.render_as_written(version.at, version.node, path);
        map.insert("version".to_owned(), Json::from(*version.version));
        let date = version.expiration_date.time();
        let date = date.map(|time| Json::from(time.to_string()));
        set_or_remove(&mut map, "expirationDate", date);
        if version.classification.is_none() {
            map.remove("classification");
        }
        set_or_remove(
            &mut map,
            "lifecycle",
            non_empty_array(version.stages().iter().map(render_stage)),
        );
        map
    }

    fn render_kubernetes(&self, version: &ExpirableVersion<'_>) -> Json {
        Json::Object(self.render_expirable(version, &["spec", "kubernetes", "versions"]))
    }

    fn render_image(&self, image: &MachineImage<'_>) -> Json {
        let mut map = Map::new();
        map.insert("name".to_owned(), Json::from(*image.name));
        let versions = image.versions.iter().map(|version| self.render_image_version(version));
        map.insert("versions".to_owned(), array_or_null(versions));
        let strategy = image.update_strategy.map(Json::from);
        set_or_remove(&mut map, "updateStrategy", strategy);
        Json::Object(map)
    }

    fn render_image_version(&self, version: &MachineImageVersion<'_>) -> Json {
        let mut map =
            self.render_expirable(&version.expirable, &["spec", "machineImages", "versions"]);
        // The manifest may contain fields that preparation removed.
        if version.cri.is_empty() {
            map.remove("cri");
        } else if !map.contains_key("cri") {
            let cri = version.cri.iter().map(|cri| json!({"name": *cri.name}));
            map.insert("cri".to_owned(), cri.collect());
        }
        let architectures = version.architectures.iter().map(|name| name.value.into());
        set_or_remove(&mut map, "architectures", non_empty_array(architectures));
        let flavors = version
            .capability_flavors
            .iter()
            .map(|flavor| canonical::capabilities_to_json(&flavor.capabilities));
        set_or_remove(&mut map, "capabilityFlavors", non_empty_array(flavors));
        Json::Object(map)
    }

    fn render_machine_type(&self, machine_type: &MachineType<'_>) -> Json {
        let path = ["spec", "machineTypes"];
        let mut map = self.render_as_written(machine_type.at, machine_type.node, &path);
        map.insert("name".to_owned(), Json::from(*machine_type.name));
        set_or_remove(&mut map, "usable", machine_type.usable.map(Json::from));
        let architecture = machine_type.architecture.map(Json::from);
        set_or_remove(&mut map, "architecture", architecture);
        let capabilities = (!machine_type.capabilities.is_empty())
            .then(|| canonical::capabilities_to_json(&machine_type.capabilities));
        set_or_remove(&mut map, "capabilities", capabilities);
        Json::Object(map)
    }

    fn render_volume_type(&self, volume_type: &VolumeType<'_>) -> Json {
        let mut map =
            self.render_as_written(volume_type.at, volume_type.node, &["spec", "volumeTypes"]);
        map.insert("name".to_owned(), Json::from(*volume_type.name));
        set_or_remove(&mut map, "usable", volume_type.usable.map(Json::from));
        Json::Object(map)
    }
}
