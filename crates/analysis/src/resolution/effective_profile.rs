//! Effective profiles, which Shoots are validated against: a CloudProfile after defaulting, or a
//! NamespacedCloudProfile merged into its parent.

use std::fmt;
use std::sync::Arc;

use cpcap_base::advice::Advice;
use cpcap_base::config::Preview;
use cpcap_base::impl_detach;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{ObjectKind, qualified_name};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Sources, Span};
use cpcap_gardener::capability::worker;
use cpcap_gardener::effective;
use cpcap_gardener::flavor_map::MapEvidence;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::merge::{self, DroppedVersions};
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::provider::part::Undecodable;
use cpcap_gardener::shoot::{CatalogIdentity, ProfileCatalog, WebhookProfile};
use schemars::JsonSchema;
use serde::Serialize;

use crate::landscape::unreadable_fields::UnreadableFields;
use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::extension::{ProfileExtension, ProfileImageReferences, may_be_truncated};
use crate::resolution::inherited::InheritedEntries;
use crate::resolution::parents::{MergedChild, ParentIndex};

/// A profile after mutation, defaulting and merging.
#[derive(Debug)]
pub struct EffectiveProfile<'a> {
    /// The decoded CloudProfile or NamespacedCloudProfile.
    pub item: &'a DecodedObject<'a>,
    /// The CloudProfile that a NamespacedCloudProfile was merged into.
    pub parent: Option<&'a DecodedObject<'a>>,
    /// The effective spec.
    pub profile: CloudProfile<'a>,
    /// The image references, if the provider is supported.
    pub artifacts: Option<ProfileImageReferences<'a>>,
    inherited: Option<Arc<InheritedEntries<'a>>>,
}

/// The objects that an effective profile is made of.
#[derive(Clone, Copy, Debug)]
pub struct ProfileObjects<'a> {
    pub item: &'a DecodedObject<'a>,
    pub parent: Option<&'a DecodedObject<'a>>,
}

impl<'a> ProfileObjects<'a> {
    /// The object whose file has the value at `span`.
    pub fn owner_of(self, span: Span) -> &'a DecodedObject<'a> {
        match self.parent {
            Some(parent) if span.is_elsewhere() => parent,
            _ => self.item,
        }
    }

    /// The YAML of a machine type, in the file that defines it. A child replaces a machine type as
    /// a whole, so this also gives the effective value of a field that the model lacks.
    pub fn locate(self, machine_type: &MachineType<'_>) -> Option<Cursor<'a>> {
        let owner = if machine_type.is_inherited() { self.parent? } else { self.item };
        let cursor = Cursor::new(&owner.document.tree, owner.text, machine_type.node?);
        Some(if machine_type.is_inherited() { cursor.elsewhere() } else { cursor })
    }

    /// The profile, then its parent.
    pub fn iter(self) -> impl Iterator<Item = &'a DecodedObject<'a>> {
        std::iter::once(self.item).chain(self.parent)
    }

    /// The first of `paths` that is unreadable in the profile or its parent.
    pub fn find_unreadable(
        self,
        paths: &[&'static str],
    ) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
        self.iter().find_map(|item| {
            Some((item, item.unread.first(paths.iter().copied().map(FieldPath::from))?))
        })
    }

    pub fn name(self) -> ProfileName<'a> {
        let object = &self.item.object;
        ProfileName {
            kind: object.kind,
            namespace: object.namespace(),
            name: *object.meta.name,
            parent: self.parent.map(|parent| *parent.object.meta.name),
        }
    }
}

/// The profile fields that affect Shoots.
pub const SHOOT_RELEVANT_FIELDS: &[&str] = &[
    "metadata.name",
    "metadata.namespace",
    "spec.controlPlane",
    "spec.kubernetes",
    "spec.limits",
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
    "spec.parent",
    "spec.regions",
    "spec.type",
    "spec.volumeTypes",
];

/// The fields that identify a profile. If they are unreadable, none of it can be used.
pub const IDENTITY_FIELDS: &[&str] = &["metadata.name", "metadata.namespace", "spec.parent"];

/// The fields that determine a profile's image references.
pub const IMAGE_REFERENCE_FIELDS: &[&str] = &["spec.type", "spec.regions", "spec.providerConfig"];

/// The fields that a NamespacedCloudProfile inherits and cannot override.
const INHERITED_FIELDS: &[&str] =
    &["spec.bastion", "spec.machineCapabilities", "spec.regions", "spec.type"];

/// The Shoot fields that are resolved against the profile.
pub(crate) const PROFILE_DEPENDENT_FIELDS: &[&str] = &[
    "spec.cloudProfile",
    "spec.cloudProfileName",
    "spec.region",
    "spec.kubernetes",
    "spec.maintenance",
    "spec.provider.type",
    "spec.provider.workers",
];

/// The first unreadable field of an object that affects Shoot validation.
#[must_use]
pub fn first_unreadable_field(item: &DecodedObject<'_>) -> Option<FieldPath> {
    let paths = relevant_fields(item).iter().copied().map(FieldPath::from);
    item.unread.first(paths)
}

/// The fields that matter for resolving Shoots against profiles.
pub(crate) fn relevant_fields(item: &DecodedObject<'_>) -> &'static [&'static str] {
    match item.object.kind {
        ObjectKind::Shoot => PROFILE_DEPENDENT_FIELDS,
        ObjectKind::CloudProfile | ObjectKind::NamespacedCloudProfile => SHOOT_RELEVANT_FIELDS,
    }
}

/// The first of `paths` that is unreadable or may be truncated. A field that ends before a syntax
/// error is complete, but an absent field may appear after the error.
#[must_use]
pub fn first_incomplete_field(
    item: &DecodedObject<'_>,
    unread: &UnreadableFields,
    paths: &[&'static str],
) -> Option<FieldPath> {
    let object = item.cursor();
    let is_set = |path: &str| path.split('.').fold(object, Cursor::field).is_set();
    let is_child = item.object.kind == ObjectKind::NamespacedCloudProfile;
    let may_follow = |path: &str| {
        unread.is_incomplete() && !is_set(path) && !(is_child && INHERITED_FIELDS.contains(&path))
    };
    paths
        .iter()
        .find(|path| {
            unread.hides(&FieldPath::from(**path))
                || may_be_truncated(item, path)
                || may_follow(path)
        })
        .map(|path| FieldPath::from(*path))
}

/// A NamespacedCloudProfile whose parent is not in the input.
#[derive(Clone, Copy, Debug)]
pub struct MissingParent<'a> {
    /// The NamespacedCloudProfile.
    pub item: &'a DecodedObject<'a>,
    /// The name of the missing CloudProfile.
    pub parent: &'a str,
}

/// Identifies a profile.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonProfileName")]
pub struct ProfileName<'t> {
    /// Its kind.
    #[schemars(with = "String", extend("enum" = ["CloudProfile", "NamespacedCloudProfile"]))]
    pub kind: ObjectKind,
    /// Its namespace.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub namespace: &'t str,
    /// Its name.
    pub name: &'t str,
    /// The parent that a NamespacedCloudProfile was merged into.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent: Option<&'t str>,
}

impl_detach!(ProfileName { namespace, name, parent; kind });

/// Applies the provider's mutating webhook to a copy of the spec.
fn apply_mutation<'a>(
    written: &CloudProfile<'a>,
    extension: Option<&ProfileExtension<'a>>,
) -> CloudProfile<'a> {
    let mut mutated = written.clone();
    if let Some(extension) = extension {
        extension.mutate(&mut mutated);
    }
    mutated
}

impl<'a> EffectiveProfile<'a> {
    /// Whether the entries that a ManagedCloudProfile synchronizes are missing from it.
    #[doc(hidden)]
    pub fn lacks_synchronized_entries(&self) -> bool {
        self.parent.unwrap_or(self.item).source.lacks_synchronized_entries
    }

    /// Returns a field of the CloudProfile that stands for such entries among the images.
    #[doc(hidden)]
    pub fn find_synchronized_images(&self) -> Option<&'a FieldPath> {
        if !self.lacks_synchronized_entries() {
            return None;
        }
        let mut unread = self.parent.unwrap_or(self.item).unread.values();
        unread.find(|path| path.after(["spec", "machineImages"]).is_some())
    }

    /// Computes the effective profile. `None` for a Shoot. Inactive versions are kept, because the
    /// manifest is assumed to describe the stored object.
    ///
    /// # Errors
    /// Fails if the parent is not in the input.
    pub fn new(
        item: &'a DecodedObject<'a>,
        parents: &ParentIndex<'a>,
        sources: &Sources,
    ) -> Option<Result<Self, MissingParent<'a>>> {
        Self::without(item, None, parents, sources)
    }

    /// Like [`Self::new`], without the versions that the API server drops from a child.
    pub(crate) fn without(
        item: &'a DecodedObject<'a>,
        dropped: Option<&DroppedVersions>,
        parents: &ParentIndex<'a>,
        sources: &Sources,
    ) -> Option<Result<Self, MissingParent<'a>>> {
        let child = match &item.body {
            ObjectSpec::CloudProfile(written) => {
                let extension = ProfileExtension::new(item, *written.provider_type, &parents.rules);
                let profile = effective::stored(&apply_mutation(written, extension.as_ref()));
                let artifacts = extension
                    .as_ref()
                    .map(|extension| ProfileImageReferences::for_profile(extension, &profile));
                return Some(Ok(Self { item, parent: None, profile, artifacts, inherited: None }));
            }
            ObjectSpec::NamespacedCloudProfile(child) => child,
            ObjectSpec::Shoot(_) => return None,
        };
        let Some(nearest) = parents.find(item, child, sources) else {
            return Some(Err(MissingParent { item, parent: *child.parent.name }));
        };
        let parent = nearest.parent;
        let extension = ProfileExtension::new(item, *parent.profile.provider_type, &parents.rules);
        let mut defaulted =
            ProfileExtension::spec_of_child(extension.as_ref(), child, &parent.vocabulary);
        merge::apply_defaults(&mut defaulted);
        if let Some(dropped) = dropped {
            dropped.take_from(&mut defaulted);
        }
        let MergedChild { merged, .. } = MergedChild::new(&defaulted, parent);
        let artifacts = parent.provided.as_ref().map(|in_parent| {
            ProfileImageReferences::merged(
                in_parent,
                extension.as_ref(),
                &merged.profile,
                &parent.vocabulary,
            )
        });
        let inherited = Some(Arc::clone(&parent.inherited));
        Some(Ok(Self {
            item,
            parent: Some(parent.item),
            profile: merged.profile,
            artifacts,
            inherited,
        }))
    }

    /// Returns the profile with a spec from which entries have been removed.
    #[doc(hidden)]
    pub fn with_spec(&self, profile: CloudProfile<'a>) -> Self {
        Self {
            profile,
            artifacts: self.artifacts.clone(),
            inherited: self.inherited.clone(),
            ..*self
        }
    }

    #[doc(hidden)]
    pub fn objects(&self) -> ProfileObjects<'a> {
        ProfileObjects { item: self.item, parent: self.parent }
    }

    /// The merged spec before defaulting.
    #[must_use]
    #[doc(hidden)]
    pub fn written(&self, parents: &ParentIndex<'a>, sources: &Sources) -> CloudProfile<'a> {
        let item = self.item;
        match &item.body {
            ObjectSpec::CloudProfile(written) => {
                // Whatever the controllers decode, the mutating webhook decodes too.
                if let Some(decoded) = &self.artifacts
                    && decoded.is_there
                    && decoded.undecodable.is_none()
                    && !item.cursor().field("metadata").field("deletionTimestamp").is_set()
                {
                    let mut mutated = CloudProfile::clone(written);
                    decoded.provider.mutate_decoded(&mut mutated, &decoded.config);
                    return mutated;
                }
                let extension = ProfileExtension::new(item, *written.provider_type, &parents.rules);
                apply_mutation(written, extension.as_ref())
            }
            ObjectSpec::NamespacedCloudProfile(child) => {
                let Some(nearest) = parents.find(item, child, sources) else {
                    return child.spec.clone();
                };
                let parent = nearest.parent;
                let extension =
                    ProfileExtension::new(item, *parent.profile.provider_type, &parents.rules);
                let own =
                    ProfileExtension::spec_of_child(extension.as_ref(), child, &parent.vocabulary);
                merge::overlay_in(item.release(), parent.written.clone(), &own).profile
            }
            ObjectSpec::Shoot(_) => self.profile.clone(),
        }
    }

    /// The first of `paths` that is unreadable in the profile or its parent.
    #[must_use]
    #[doc(hidden)]
    pub fn unread(&self, paths: &[&'static str]) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
        self.objects().find_unreadable(paths)
    }

    /// Whether everything in `providerConfig` is known. That includes a profile without one.
    #[doc(hidden)]
    pub fn has_readable_provider_config(&self) -> bool {
        let mut artifacts = self.artifacts.iter();
        self.unread(&["spec.providerConfig"]).is_none()
            && artifacts.all(|artifacts| artifacts.undecodable.is_none())
    }

    /// The first of `paths` that is unreadable or may be truncated in the profile or its parent.
    #[must_use]
    #[doc(hidden)]
    pub fn unsettled(&self, paths: &[&'static str]) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
        std::iter::once(self.item)
            .chain(self.parent)
            .find_map(|item| Some((item, first_incomplete_field(item, &item.unread, paths)?)))
    }

    /// The distinct region names.
    #[must_use]
    #[doc(hidden)]
    pub fn regions(&self) -> Vec<&'a str> {
        let mut regions = Vec::new();
        for region in self.profile.regions.iter() {
            if !regions.contains(&*region.name) {
                regions.push(*region.name);
            }
        }
        regions
    }

    /// The image references, if all fields that determine them are readable.
    fn read_artifacts(&self) -> Option<&ProfileImageReferences<'a>> {
        let artifacts = self.artifacts.as_ref()?;
        if self.unsettled(IMAGE_REFERENCE_FIELDS).is_some() {
            return None;
        }
        Some(artifacts)
    }

    /// The image lookup index, if `providerConfig` is readable and the extension can decode it.
    #[must_use]
    #[doc(hidden)]
    pub fn decoded_catalog(&self) -> Option<Catalog<'_, 'a>> {
        let artifacts = self.artifacts.as_ref()?;
        if !self.has_decoded_artifacts() {
            return None;
        }
        Some(artifacts.catalog(&self.profile))
    }

    #[doc(hidden)]
    pub fn has_decoded_artifacts(&self) -> bool {
        self.read_artifacts().is_some_and(|artifacts| artifacts.undecodable.is_none())
    }

    /// The image lookup index, if `providerConfig` is readable and the provider's lookup is
    /// modelled.
    #[must_use]
    #[doc(hidden)]
    pub fn catalog(&self) -> Option<Catalog<'_, 'a>> {
        let is_known =
            |artifacts: &&ProfileImageReferences<'a>| artifacts.provider.lookup.is_known();
        let known = self.read_artifacts().filter(is_known)?;
        Some(known.catalog(&self.profile))
    }

    /// Why the extension cannot read the provider images of [`Self::catalog`], if it cannot.
    #[doc(hidden)]
    pub fn decode_error(&self) -> Option<&Undecodable> {
        let error = self.artifacts.as_ref()?.undecodable.as_ref()?;
        self.read_artifacts()?.provider.lookup.is_known().then_some(error)
    }

    /// Finds out what the machine types of `matcher` need in order to boot.
    #[doc(hidden)]
    pub fn index_hardware(&self, matcher: &Matcher<'_, '_>) -> BootIndex {
        let hardware = self.item.hardware(&self.profile);
        match &self.inherited {
            Some(inherited) => inherited.boot_index().extend(matcher, &hardware),
            None => BootIndex::new(matcher, &hardware),
        }
    }

    /// Returns the names of the parent's machine types, and of all others.
    #[doc(hidden)]
    pub fn copy_machine_type_names(&self) -> (Arc<[String]>, Arc<[String]>) {
        let inherited = self.inherited.as_ref().map(|inherited| inherited.machine_type_names());
        let inherited = inherited.unwrap_or_default();
        // A merge keeps the parent's names, and appends the new ones.
        let machine_types = &self.profile.machine_types;
        let added = (inherited.len()..machine_types.len()).map(|index| &machine_types[index]);
        (inherited, added.map(|entry| (*entry.name).to_owned()).collect())
    }

    /// Returns what a flavor map of this profile knows. `catalog` has its provider images.
    #[doc(hidden)]
    pub fn evidence<'m>(
        &'m self,
        catalog: Option<&'m Catalog<'m, 'a>>,
        boot_index: &'m BootIndex,
    ) -> MapEvidence<'m, 'a> {
        MapEvidence { catalog, decode_error: self.decode_error(), boot_index: Some(boot_index) }
    }

    /// The input of the provider's Shoot webhook, if the provider is supported.
    #[must_use]
    #[doc(hidden)]
    pub fn terms(&self) -> Option<WebhookProfile<'_, 'a>> {
        let artifacts = self.artifacts.as_ref()?;
        let is_known =
            artifacts.undecodable.is_none() && self.unread(&["spec.providerConfig"]).is_none();
        let part = if is_known { artifacts.part } else { None };
        Some(WebhookProfile {
            provider: artifacts.provider,
            profile: &self.profile,
            is_merged: self.parent.is_some(),
            part,
        })
    }

    /// Adds the capability definitions of enabled preview features.
    pub(crate) fn add(&mut self, preview: Preview) {
        if preview.worker_capabilities {
            worker::add_to(&mut self.profile);
        }
    }

    /// Builds the matcher for image and machine type compatibility.
    #[must_use]
    #[doc(hidden)]
    pub fn matcher(&self, preview: Preview) -> Matcher<'_, 'a> {
        if preview.worker_capabilities {
            Matcher::with_workers(&self.profile)
        } else {
            Matcher::new(&self.profile)
        }
    }

    /// Builds the tables for defaulting and admitting Shoots at `now`.
    #[doc(hidden)]
    pub fn admission_catalog(&self, matcher: &'a Matcher<'a, 'a>, now: Time) -> ProfileCatalog<'a> {
        ProfileCatalog::for_release(self.item.release(), matcher, self.identity(), now)
    }

    /// The profile's kind and name, and the CloudProfile that it derives from.
    #[must_use]
    #[doc(hidden)]
    pub fn identity(&self) -> CatalogIdentity<'a> {
        let name = self.name();
        CatalogIdentity {
            kind: name.kind,
            name: name.name,
            family: name.parent.unwrap_or(name.name),
        }
    }

    /// The kind, namespace and name of the profile.
    #[must_use]
    pub fn name(&self) -> ProfileName<'a> {
        self.objects().name()
    }

    /// The path of the spec that Shoots use.
    #[must_use]
    #[doc(hidden)]
    pub fn root(&self) -> &'static str {
        if self.parent.is_some() { "status.cloudProfileSpec" } else { "spec" }
    }
}

impl Default for ProfileName<'_> {
    fn default() -> Self {
        Self { kind: ObjectKind::CloudProfile, namespace: "", name: "", parent: None }
    }
}

impl ProfileName<'_> {
    /// `garden-x/name`, or `name` without a namespace.
    #[must_use]
    pub fn qualified(&self) -> String {
        qualified_name(self.namespace, self.name)
    }
}

/// `CloudProfile name`, `NamespacedCloudProfile garden-x/name (parent other)`
impl fmt::Display for ProfileName<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.as_str(), self.qualified())?;
        self.parent.map_or(Ok(()), |parent| write!(f, " (parent {parent})"))
    }
}

impl fmt::Display for MissingParent<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.item.object.qualified();
        write!(f, "NamespacedCloudProfile `{name}` cannot be merged: ")?;
        if first_incomplete_field(self.item, &self.item.unread, &["spec.parent"]).is_some() {
            let lint = Advice::lint_source(self.item.source);
            return write!(f, "spec.parent is unreadable; run {lint} for details");
        }
        if self.parent.is_empty() {
            return f.write_str("`spec.parent.name` is missing");
        }
        write!(
            f,
            "its parent CloudProfile `{}` is not in the input; add its file with --with",
            self.parent
        )
    }
}
