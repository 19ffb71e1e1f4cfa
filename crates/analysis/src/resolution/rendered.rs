//! Computes `status.cloudProfileSpec` of a NamespacedCloudProfile, as its controller does.

use cpcap_base::config::Settings;
use cpcap_base::model::canonical::SerializationPurpose;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::object::API_VERSION;
use cpcap_base::source::{FileId, Sources};
use cpcap_base::yaml::NodeId;
use cpcap_gardener::merge::{self, DroppedVersions, ProfileOverrides};
use cpcap_gardener::provider;
use cpcap_gardener::provider::merge::ShareValue;
use cpcap_gardener::provider::part::Webhook;
use serde_json::{Map, Value as Json, json};

use crate::landscape::DecodedObject;
use crate::resolution::extension::ProfileExtension;
use crate::resolution::parents::{
    DefaultedChild, MergedChild, ParentIndex, ParentMatch, ParentProfile,
};

/// A NamespacedCloudProfile and its merged spec.
#[derive(Debug)]
#[non_exhaustive]
pub struct RenderedProfile<'p, 'a> {
    /// The decoded object.
    pub item: &'a DecodedObject<'a>,
    /// Its parent.
    pub parent: &'p ParentProfile<'a>,
    /// The NamespacedCloudProfile merged into its parent.
    pub together: MergedChild<'a>,
    /// The inactive versions that the API server drops.
    pub dropped: DroppedVersions,
    /// `status.cloudProfileSpec`, as the controller writes it.
    pub spec: Map<String, Json>,
    /// How `providerConfig` was merged.
    pub provider_part: ProviderConfigMerge,
    /// The number of other CloudProfiles with the parent's name.
    pub namesakes: usize,
}

/// Why a NamespacedCloudProfile cannot be rendered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RenderError {
    /// The object or its parent has a syntax error in this file.
    BreaksOff(FileId),
    /// The parent is not in the input.
    NoParent,
}

/// Renders a NamespacedCloudProfile. `stored` is the object that it updates, if any.
///
/// # Errors
/// Fails if the parent is missing or either object has a syntax error.
pub fn render<'p, 'a>(
    item: &'a DecodedObject<'a>,
    child: &'a NamespacedCloudProfile<'a>,
    stored: Option<&NamespacedCloudProfile<'a>>,
    parents: &'p ParentIndex<'a>,
    sources: &Sources,
    settings: &Settings,
) -> Result<RenderedProfile<'p, 'a>, RenderError> {
    render_sharing((item, child), stored, parents, sources, settings, &|_, _, encode| encode())
}

/// Like [`ShareValue`], with the parent that has the node.
pub type ShareInherited<'s, 'a> =
    &'s dyn Fn(&'a DecodedObject<'a>, NodeId, &dyn Fn() -> Json) -> Json;

/// Like [`render`], and passes what is inherited of `providerConfig` through `share`.
pub fn render_sharing<'p, 'a>(
    (item, child): (&'a DecodedObject<'a>, &'a NamespacedCloudProfile<'a>),
    stored: Option<&NamespacedCloudProfile<'a>>,
    parents: &'p ParentIndex<'a>,
    sources: &Sources,
    settings: &Settings,
    share: ShareInherited<'_, 'a>,
) -> Result<RenderedProfile<'p, 'a>, RenderError> {
    let require_parsed = |item: &DecodedObject<'_>| {
        if item.document.incomplete || !item.document.readable() {
            Err(RenderError::BreaksOff(item.file))
        } else {
            Ok(())
        }
    };
    require_parsed(item)?;
    let ParentMatch { parent, candidates, .. } =
        parents.find(item, child, sources).ok_or(RenderError::NoParent)?;
    require_parsed(parent.item)?;
    let extension =
        ProfileExtension::new(item, *parent.profile.provider_type, &settings.provider_rules);
    let spec = ProfileExtension::spec_of_child(extension.as_ref(), child, &parent.vocabulary);
    let (prepared, _) = DefaultedChild::for_run(spec, stored.map(|stored| &stored.spec), settings);
    let share: ShareValue<'_> = &|node, encode| share(parent.item, node, encode);
    Ok(RenderedProfile {
        namesakes: candidates.len() - 1,
        ..RenderedProfile::new(item, extension.as_ref(), prepared, parent, share)
    })
}

/// How the `providerConfig` of a NamespacedCloudProfile and its parent are combined.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProviderConfigMerge {
    /// The result has no `providerConfig`.
    Absent,
    /// The parent's is used unchanged.
    Parents,
    /// Merged, as the provider's webhook does.
    Merged {
        /// The child's entries: image name, version, and whether it overrides one of the parent's.
        versions: Vec<(String, String, bool)>,
    },
    /// Omitted, because the extension's merge behaviour is unknown.
    Unknown,
}

/// Which part of the object `render` prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RenderShape {
    /// The whole object, with its status.
    #[default]
    Object,
    /// Only the status, with the merged spec.
    Status,
    /// A CloudProfile with the merged spec.
    CloudProfile,
}

impl RenderShape {
    /// The keys that lead to the merged spec.
    #[must_use]
    pub fn path(self) -> &'static [&'static str] {
        match self {
            Self::Object => &["status", "cloudProfileSpec"],
            Self::Status => &["cloudProfileSpec"],
            Self::CloudProfile => &["spec"],
        }
    }
}

impl<'p, 'a> RenderedProfile<'p, 'a> {
    /// Merges the child into its parent. `extension` is set if the provider is supported.
    fn new(
        item: &'a DecodedObject<'a>,
        extension: Option<&ProfileExtension<'a>>,
        prepared: DefaultedChild<'a>,
        parent: &'p ParentProfile<'a>,
        share: ShareValue<'_>,
    ) -> Self {
        let DefaultedChild { profile, dropped } = prepared;
        let merged_child = MergedChild::new(&profile, parent);
        let mut spec = merge::render(&merged_child.merged, parent.item.raw(), item.raw());
        let (provider_part, json) = merge_provider_config(item, extension, parent, share);
        if let Some(json) = json {
            spec.insert("providerConfig".to_owned(), json);
        }
        Self { item, parent, together: merged_child, dropped, spec, provider_part, namesakes: 0 }
    }

    /// The result as JSON.
    #[must_use]
    pub fn value(&self, shape: RenderShape) -> Json {
        self.wrap_spec(shape, self.spec.clone())
    }

    /// Like [`Self::value`], but moves `spec` into the result.
    pub fn take_value(&mut self, shape: RenderShape) -> Json {
        let spec = std::mem::take(&mut self.spec);
        self.wrap_spec(shape, spec)
    }

    fn wrap_spec(&self, shape: RenderShape, spec: Map<String, Json>) -> Json {
        let mut value = match shape {
            RenderShape::Object => self.object(),
            RenderShape::Status => json!({}),
            RenderShape::CloudProfile => json!({
                "apiVersion": API_VERSION,
                "kind": "CloudProfile",
                "metadata": { "name": *self.item.object.meta.name },
            }),
        };
        *shape.path().iter().fold(&mut value, |value, key| &mut value[*key]) = Json::Object(spec);
        value
    }

    /// The stored object, with a map as its status. An undecodable object is never stored, so it is
    /// printed as written.
    fn object(&self) -> Json {
        let written = || match self.item.document.tree.to_json(self.item.object.node) {
            Json::Object(map) => map,
            _ => Map::new(),
        };
        let decodes = self.item.shape.is_empty();
        let mut object = if decodes {
            merge::stored(self.item.raw(), Some(&self.dropped), SerializationPurpose::Print)
        } else {
            written()
        };
        let status = object.entry("status").or_insert(Json::Null);
        if !status.is_object() {
            *status = json!({});
        }
        Json::Object(object)
    }

    /// The differences between the merged spec and the parent.
    #[must_use]
    pub fn changes(&self) -> ProfileOverrides {
        let alone =
            merge::render_alone(&merge::alone(&self.parent.profile), self.parent.item.raw());
        let kubernetes =
            self.together.uniform.kubernetes_versions.iter().map(|version| *version.version);
        ProfileOverrides::new(&alone, &self.spec, &self.together.merged.sources, kubernetes)
    }
}

fn merge_provider_config(
    item: &DecodedObject<'_>,
    extension: Option<&ProfileExtension<'_>>,
    parent: &ParentProfile<'_>,
    share: ShareValue<'_>,
) -> (ProviderConfigMerge, Option<Json>) {
    let Some(inherited) = parent.item.raw().field("providerConfig") else {
        return (ProviderConfigMerge::Absent, None);
    };
    // Without a webhook for NamespacedCloudProfiles nothing is merged.
    if item.raw().field("providerConfig").is_none()
        || parent.provided.as_ref().is_some_and(|extension| !extension.provider.sees_children())
    {
        let unchanged = share(inherited, &|| parent.item.document.tree.to_json(inherited));
        return (ProviderConfigMerge::Parents, Some(unchanged));
    }
    let parts = extension.zip(parent.provided.as_ref());
    let Some((own, parents)) =
        parts.and_then(|(own, parents)| own.part.as_ref().zip(parents.part.as_ref()))
    else {
        return (ProviderConfigMerge::Unknown, None);
    };
    let decodes = [own, parents].iter().all(|part| part.undecodable(Webhook::Mutator).is_none());
    let merged = own.provider.merged(&parents.config, &own.config, &parent.vocabulary);
    let json = provider::merge::render_sharing(own.provider, &merged, parents, own, share);
    if json.is_none() || !decodes {
        return (ProviderConfigMerge::Unknown, None);
    }
    let mut versions = Vec::new();
    for image in own.config.images.iter() {
        for version in image.versions.iter().map(|entry| *entry.version) {
            let is_override = parents
                .config
                .images
                .iter()
                .filter(|inherited| *inherited.name == *image.name)
                .flat_map(|inherited| inherited.versions.iter())
                .any(|entry| *entry.version == version);
            versions.push(((*image.name).to_owned(), version.to_owned(), is_override));
        }
    }
    (ProviderConfigMerge::Merged { versions }, json)
}
