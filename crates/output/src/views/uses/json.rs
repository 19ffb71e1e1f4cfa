//! The versioned JSON format of `uses`.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::pool_images::ChosenImage;
use cpcap_analysis::uses::{
    DanglingReference, EntryKind, EntryPresence, EntryUsage, EntryUser, OverrideKind, ProfileShoot,
    ProfileUses, UsageKind,
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::uses::{UsesView, messages};

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap uses --format json`. It covers only the objects in the input.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct UsesReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The number of objects in the input that could use a profile.
    known: Known,
    /// The CloudProfiles and NamespacedCloudProfiles, in the order of the files.
    profiles: Vec<Profile<'a>>,
    /// Objects whose profile is not in the input.
    dangling: Vec<Reference<'a>>,
}

/// The number of objects in the input that could use a profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Known {
    /// NamespacedCloudProfiles.
    namespaced_cloud_profiles: usize,
    /// Shoots.
    shoots: usize,
}

/// A profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Profile<'a> {
    #[serde(flatten)]
    object: Object<'a>,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// The parent of a NamespacedCloudProfile.
    #[serde(skip_serializing_if = "Option::is_none")]
    parent: Option<&'a str>,
    /// The NamespacedCloudProfiles of this parent.
    namespaced_cloud_profiles: Vec<Object<'a>>,
    /// The Shoots that refer to it, or to one of its NamespacedCloudProfiles.
    shoots: Vec<Shoot<'a>>,
    /// The profile's entries, and entries that are used but not listed.
    entries: Vec<JsonEntry<'a>>,
}

/// An object.
#[derive(Debug, Serialize, JsonSchema)]
struct Object<'a> {
    /// Its kind.
    #[schemars(extend("enum" = ["CloudProfile", "NamespacedCloudProfile", "Shoot"]))]
    kind: &'a str,
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// Its name.
    name: &'a str,
    /// The file, which distinguishes objects with the same name.
    file: &'a str,
}

/// A Shoot that uses the profile.
#[derive(Debug, Serialize, JsonSchema)]
struct Shoot<'a> {
    #[serde(flatten)]
    object: Object<'a>,
    /// The NamespacedCloudProfile that the Shoot refers to. Omitted for a direct reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    through: Option<&'a str>,
}

/// A version, image, machine type or volume type.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonEntry<'a> {
    /// The kind of entry.
    #[schemars(with = "String", extend("enum" = EntryKind::CODES))]
    what: EntryKind,
    /// The image of an image version.
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<&'a str>,
    /// Its name or version.
    name: &'a str,
    /// `listed`: in the profile. `missing`: used but not in the profile. `prefix`: a version prefix
    /// that the API server resolves.
    #[schemars(with = "String", extend("enum" = EntryPresence::CODES))]
    presence: EntryPresence,
    /// The objects in the input that use the entry.
    users: Vec<JsonUser<'a>>,
    /// Whether other objects may also use the entry: Shoots without a full version, Shoots whose
    /// NamespacedCloudProfile is missing, or unreadable or incomplete objects. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schemars(default)]
    may_be_used: bool,
}

/// An object that uses an entry.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonUser<'a> {
    #[serde(flatten)]
    object: Object<'a>,
    /// The worker pool. Omitted if the use applies to the whole Shoot.
    #[serde(skip_serializing_if = "Option::is_none")]
    worker_pool: Option<&'a str>,
    /// Whether the Shoot refers to a NamespacedCloudProfile of this parent.
    #[serde(skip_serializing_if = "Option::is_none")]
    through_child: Option<bool>,
    /// How a NamespacedCloudProfile overrides the entry: `adjusts` its date or update strategy,
    /// `extends` the image with versions, or `replaces` it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = OverrideKind::CODES))]
    relation: Option<OverrideKind>,
    /// The version prefix in the Shoot that resolves to this version.
    #[serde(skip_serializing_if = "Option::is_none")]
    written: Option<&'a str>,
    /// The flavor of an image version that the pool gets. In the legacy format, its architecture.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor: Option<&'a str>,
    /// The provider image that it gets, such as an AMI. Several fields are joined with spaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    provider_image: Option<String>,
}

/// An object whose profile is not in the input.
#[derive(Debug, Serialize, JsonSchema)]
struct Reference<'a> {
    #[serde(flatten)]
    object: Object<'a>,
    /// The profile that it refers to.
    profile: Referred<'a>,
}

/// A profile reference.
#[derive(Debug, Serialize, JsonSchema)]
struct Referred<'a> {
    /// The kind, after defaulting.
    kind: &'a str,
    /// The name.
    name: &'a str,
}

/// Builds the JSON output.
#[must_use]
pub fn json(view: UsesView<'_>) -> UsesReport<'_> {
    UsesReport {
        schema_version: SCHEMA_VERSION,
        known: Known { namespaced_cloud_profiles: view.uses.children, shoots: view.uses.shoots },
        profiles: view.profiles().map(|usage| convert_profile(usage, &view)).collect(),
        dangling: view.uses.dangling.iter().map(convert_reference).collect(),
    }
}

fn non_empty(text: &str) -> Option<&str> {
    Some(text).filter(|text| !text.is_empty())
}

fn convert_object<'v>(item: &'v DecodedObject<'v>) -> Object<'v> {
    let object = &item.object;
    Object {
        kind: object.kind.as_str(),
        namespace: non_empty(*object.meta.namespace),
        name: *object.meta.name,
        file: item.source.name(),
    }
}

fn convert_profile<'v>(usage: &'v ProfileUses<'v>, view: &UsesView<'v>) -> Profile<'v> {
    let shoot = |shoot: &'v ProfileShoot<'v>| Shoot {
        object: convert_object(shoot.item),
        through: shoot.through.map(|child| *child.object.meta.name),
    };
    Profile {
        object: convert_object(usage.item),
        document: usage.item.document.index,
        parent: usage.parent,
        namespaced_cloud_profiles: usage.children.iter().map(|item| convert_object(item)).collect(),
        shoots: usage.shoots.iter().map(shoot).collect(),
        entries: view.entries(usage).map(|entry| convert_entry(entry, view)).collect(),
    }
}

fn convert_entry<'v>(entry: &'v EntryUsage<'v>, view: &UsesView<'v>) -> JsonEntry<'v> {
    JsonEntry {
        what: entry.key.what,
        image: non_empty(entry.key.image),
        name: entry.key.name,
        presence: entry.presence,
        users: entry
            .users
            .iter()
            .map(|user| convert_user(user, view.find_image(entry, user)))
            .collect(),
        may_be_used: entry.is_open(),
    }
}

fn convert_user<'v>(user: &'v EntryUser<'v>, image: Option<&'v ChosenImage>) -> JsonUser<'v> {
    let (relation, through_child) = match user.how {
        UsageKind::Child(relation) => (Some(relation), None),
        UsageKind::Shoot { through_child, .. } => (None, Some(through_child)),
    };
    JsonUser {
        object: convert_object(user.item),
        worker_pool: messages::pool_name(user),
        through_child,
        relation,
        written: user.written,
        flavor: image.map(|image| image.flavor.as_str()),
        provider_image: image
            .map(|image| image.references.join(" "))
            .filter(|name| !name.is_empty()),
    }
}

fn convert_reference<'v>(dangling: &'v DanglingReference<'v>) -> Reference<'v> {
    Reference {
        object: convert_object(dangling.item),
        profile: Referred { kind: dangling.kind, name: dangling.name },
    }
}
