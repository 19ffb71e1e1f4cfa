//! Identifies the objects in a document and reads their metadata.

mod dispatch;

use crate::deployment::OwnedObjectKey;
use crate::model::cursor::{Cursor, Spanned, TimestampField};
use crate::model::object::dispatch::{EnclosingList, classify_node};
use crate::model::path::{FieldPath, PathStep, element};
use crate::model::spelling::near;
use crate::release::{GardenerRelease, NEWER_KINDS};
use crate::source::Span;
use crate::yaml::{NodeId, NodeValue, Tree};

/// The API group of the three kinds.
pub const GROUP: &str = "core.gardener.cloud";
/// The only served version of the group that cpcap knows.
pub const API_VERSION: &str = "core.gardener.cloud/v1beta1";
/// Gardener's former API group.
pub const RETIRED_GROUP: &str = "garden.sapcloud.io";
/// Kinds in the API group that cpcap skips.
pub(crate) const OTHER_KINDS: &[&str] = &[
    "BackupBucket",
    "BackupEntry",
    "ControllerDeployment",
    "ControllerInstallation",
    "ControllerRegistration",
    "ExposureClass",
    "InternalSecret",
    "Project",
    "Quota",
    "SecretBinding",
    "Seed",
    "ShootState",
];

/// The kinds in the API group that cpcap skips, in any release.
pub fn skipped_kinds() -> impl Iterator<Item = &'static str> {
    OTHER_KINDS.iter().chain(NEWER_KINDS).copied()
}

pub fn is_skipped_kind(name: &str) -> bool {
    skipped_kinds().any(|kind| kind == name)
}

/// The kinds that cpcap reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
pub enum ObjectKind {
    /// `CloudProfile`
    CloudProfile,
    /// `NamespacedCloudProfile`
    NamespacedCloudProfile,
    /// `Shoot`
    Shoot,
}

impl ObjectKind {
    pub const ALL: [Self; 3] = [Self::CloudProfile, Self::NamespacedCloudProfile, Self::Shoot];

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::CloudProfile => "CloudProfile",
            Self::NamespacedCloudProfile => "NamespacedCloudProfile",
            Self::Shoot => "Shoot",
        }
    }

    /// Whether objects of the kind live in a namespace.
    #[must_use]
    pub fn namespaced(self) -> bool {
        self != Self::CloudProfile
    }

    /// The kind of that name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == name)
    }

    /// Whether `name` is a supported kind or its List kind.
    #[must_use]
    pub fn is_meant_by(name: &str) -> bool {
        Self::from_name(name.trim_suffix("List")).is_some()
    }
}

/// The content of a document, or of an item of a list.
#[derive(Clone, Debug)]
pub enum DocumentContent<'t> {
    /// One of the three kinds.
    Object(RecognizedObject<'t>),
    /// An object of the group that cannot be read: another version, or a kind that does not exist.
    Unknown(UnrecognizedObject<'t>),
    /// Anything else: skipped and counted.
    Foreign(ForeignObject<'t>),
    /// A bare sequence of objects. Its items follow.
    List(Span),
}

/// An object of one of the three kinds.
#[derive(Clone, Debug)]
pub struct RecognizedObject<'t> {
    pub kind: ObjectKind,
    pub node: NodeId,
    /// The path to it when it is an item of a list (`items[2]`), else empty.
    pub prefix: FieldPath,
    pub meta: ObjectMeta<'t>,
}

/// `garden-x/name`, or `name` without a namespace.
#[must_use]
pub fn qualified_name(namespace: &str, name: &str) -> String {
    if namespace.is_empty() { name.to_owned() } else { format!("{namespace}/{name}") }
}

impl<'t> RecognizedObject<'t> {
    pub fn owned_key(&self) -> OwnedObjectKey {
        OwnedObjectKey {
            kind: self.kind.as_str(),
            namespace: self.namespace().to_owned(),
            name: (*self.meta.name).to_owned(),
        }
    }

    /// The namespace. Always empty for a CloudProfile.
    #[must_use]
    pub fn namespace(&self) -> &'t str {
        if self.kind.namespaced() { *self.meta.namespace } else { "" }
    }

    /// `garden-x/name`, or `name` without a namespace.
    #[must_use]
    pub fn qualified(&self) -> String {
        qualified_name(self.namespace(), *self.meta.name)
    }
}

/// An object of the group that cpcap cannot read.
#[derive(Clone, Debug)]
pub struct UnrecognizedObject<'t> {
    pub api_version: Spanned<&'t str>,
    pub kind: Spanned<&'t str>,
    /// The API version is supported, so it is the kind that is unknown.
    pub known_version: bool,
    /// `metadata.name`
    pub name: Option<&'t str>,
    /// The path to it when it is an item of a list.
    pub prefix: FieldPath,
}

/// A document that cpcap does not validate.
#[derive(Clone, Debug)]
pub struct ForeignObject<'t> {
    /// `apiVersion`, if there is one.
    pub api_version: Spanned<Option<&'t str>>,
    /// `kind`, if there is one.
    pub kind: Option<&'t str>,
    pub at: Span,
    /// An `apiVersion` or `kind` that is not a string. The span is `None` if the value is
    /// unreadable.
    pub no_text: Option<(&'static str, Option<Span>)>,
    /// It resembles a supported object, but its `apiVersion` or `kind` is incomplete.
    pub looks_like_ours: bool,
    /// It is a list whose objects are not read.
    pub list: Option<(ListFault, Span)>,
    /// It has no kind and shares a file with Gardener objects, so it may be a fragment of one.
    pub is_fragment: bool,
    /// The path to it when it is an item of a list.
    pub prefix: FieldPath,
}

/// Why the objects of a list are not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListFault {
    /// `items` is not a list.
    NoItems,
    /// The `items` key is misspelt.
    OtherItems,
    /// It is an item of another list.
    Nested,
    /// A list item is not an object.
    NoObject,
    /// Its `apiVersion` or `kind` is missing or misspelt.
    NoList,
}

/// The group of an API version. The Kubernetes core group has none.
#[must_use]
pub fn group_of(version: &str) -> Option<&str> {
    match version.split_once('/') {
        Some((group, _)) => Some(group),
        None => version.contains('.').then_some(version),
    }
}

/// Whether an API version is one of the group.
#[must_use]
pub fn is_of_group(version: &str) -> bool {
    group_of(version) == Some(GROUP)
}

impl UnrecognizedObject<'_> {
    /// Whether `release` is newer than cpcap and may have this kind, which is no misspelling.
    pub fn may_be_newer_kind(&self, release: GardenerRelease) -> bool {
        release.is_newer_than_known()
            && self.known_version
            && !self.kind.is_empty()
            && self.kind.bytes().all(|byte| byte.is_ascii_alphanumeric())
            && near(*self.kind, ObjectKind::ALL.map(ObjectKind::as_str)).is_none()
    }

    /// Whether it could be a supported kind, rather than another known Gardener kind.
    #[must_use]
    pub fn may_be_ours(&self) -> bool {
        !is_skipped_kind(*self.kind)
    }
}

impl ForeignObject<'_> {
    /// Whether it could be a supported object with a mistake in `apiVersion` or `kind`.
    #[must_use]
    pub fn may_be_ours(&self) -> bool {
        self.no_text.is_some()
            || self.list.is_some()
            || self.looks_like_ours
            || self.kind.is_some_and(ObjectKind::is_meant_by) && self.may_be_in_group()
    }

    /// Whether `apiVersion` could mean Gardener's group: templated, misspelt or the former group.
    /// Other groups may define kinds of the same name.
    fn may_be_in_group(&self) -> bool {
        let Some(version) = *self.api_version else {
            return true;
        };
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b".-/".contains(&byte);
        group_of(version).is_none_or(|group| {
            group == RETIRED_GROUP
                || near(group, [GROUP]).is_some()
                || !version.bytes().all(is_plain)
        })
    }

    /// Adjusts the classification for a patch, which may omit `apiVersion` and `kind`.
    #[must_use]
    pub fn in_patch(mut self, is_patch: bool) -> Self {
        if is_patch {
            self.no_text = None;
            self.list = None;
        }
        self.looks_like_ours &= !is_patch;
        self
    }

    /// A document without content.
    #[must_use]
    pub fn unread(at: Span) -> Self {
        Self {
            api_version: Spanned::default(),
            kind: None,
            at,
            no_text: None,
            looks_like_ours: false,
            list: None,
            is_fragment: false,
            prefix: FieldPath::ROOT,
        }
    }
}

/// The metadata that validation uses.
#[derive(Clone, Debug)]
pub struct ObjectMeta<'t> {
    /// The `metadata` key, or the nearest enclosing one.
    at: Span,
    pub name: Spanned<&'t str>,
    pub namespace: Spanned<&'t str>,
    rest: Option<Box<MoreMeta<'t>>>,
}

/// Metadata other than name and namespace, which most manifests omit.
#[derive(Clone, Debug)]
pub struct MoreMeta<'t> {
    pub generate_name: Spanned<&'t str>,
    uid: Spanned<Option<&'t str>>,
    pub deletion_timestamp: Spanned<TimestampField>,
    pub labels: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>,
    pub annotations: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>,
    pub owner_references: Spanned<Vec<OwnerReference<'t>>>,
    pub finalizers: Spanned<Vec<Spanned<&'t str>>>,
}

const EMPTY_SPAN: Span = Span { start: 0, end: 0 };
static EMPTY_METADATA: MoreMeta<'static> = MoreMeta {
    generate_name: Spanned::new("", EMPTY_SPAN),
    uid: Spanned::new(None, EMPTY_SPAN),
    deletion_timestamp: Spanned::new(TimestampField::Unset, EMPTY_SPAN),
    labels: Spanned::new(Vec::new(), EMPTY_SPAN),
    annotations: Spanned::new(Vec::new(), EMPTY_SPAN),
    owner_references: Spanned::new(Vec::new(), EMPTY_SPAN),
    finalizers: Spanned::new(Vec::new(), EMPTY_SPAN),
};

#[derive(Clone, Debug)]
pub struct OwnerReference<'t> {
    pub api_version: Spanned<&'t str>,
    pub kind: Spanned<&'t str>,
    pub name: Spanned<&'t str>,
    pub uid: Spanned<&'t str>,
    pub controller: Spanned<Option<bool>>,
}

impl<'t> ObjectMeta<'t> {
    /// Reads `metadata` of an object.
    pub(crate) fn read(object: Cursor<'t>) -> Self {
        let meta = object.field("metadata");
        let has_more = meta.has_others(&["name", "namespace"]);
        Self {
            at: meta.at(),
            name: meta.field("name").string(),
            namespace: meta.field("namespace").string(),
            rest: has_more.then(|| Box::new(MoreMeta::read(meta))),
        }
    }

    /// The remaining metadata. Absent fields may have no span.
    #[must_use]
    pub fn more(&self) -> &MoreMeta<'t> {
        self.rest.as_deref().unwrap_or(&EMPTY_METADATA)
    }

    /// `metadata.uid`, or the span at which it is missing.
    #[must_use]
    pub fn uid(&self) -> Spanned<Option<&'t str>> {
        let absent = Spanned::new(None, self.at);
        self.rest.as_deref().map_or(absent, |rest| rest.uid)
    }

    /// Whether the object is being deleted, in which case its references are ignored.
    #[must_use]
    pub fn is_deleted(&self) -> bool {
        self.more().deletion_timestamp.is_set()
    }
}

impl<'t> MoreMeta<'t> {
    fn read(meta: Cursor<'t>) -> Self {
        Self {
            generate_name: meta.field("generateName").string(),
            uid: meta.field("uid").optional_string(),
            deletion_timestamp: meta.field("deletionTimestamp").moment(),
            labels: meta.field("labels").string_map(),
            annotations: meta.field("annotations").string_map(),
            owner_references: meta.field("ownerReferences").list(|node| OwnerReference {
                api_version: node.field("apiVersion").string(),
                kind: node.field("kind").string(),
                name: node.field("name").string(),
                uid: node.field("uid").string(),
                controller: node.field("controller").boolean(),
            }),
            finalizers: meta.field("finalizers").list(Cursor::string),
        }
    }
}

/// Returns the document's object, or the items of its List, in order.
#[must_use]
pub fn classify_document<'t>(tree: &'t Tree<'t>, text: &'t str) -> Vec<DocumentContent<'t>> {
    let mut contents = Vec::new();
    let Some(root) = tree.root() else {
        return contents;
    };
    if tree.value(root) == NodeValue::Sequence {
        for (index, item) in tree.items(root).iter().enumerate() {
            let path = FieldPath::ROOT.index(index);
            classify_node(tree, text, *item, path, EnclosingList::None, &mut contents);
        }
        if contents.iter().any(DocumentContent::is_ours) {
            contents.insert(0, DocumentContent::List(tree.span(root)));
            return contents;
        }
        // Any other sequence counts as one skipped document.
        contents.clear();
    }
    classify_node(tree, text, root, FieldPath::ROOT, EnclosingList::None, &mut contents);
    contents
}

/// The `items[N]` prefix of a path, or the root if the object is not in a List.
#[must_use]
pub fn list_item_path(path: &FieldPath) -> FieldPath {
    let steps = path.steps();
    let length = match steps {
        [PathStep::Index(_), ..] => 1,
        _ if element(steps, "items").is_some() => 2,
        _ => 0,
    };
    FieldPath::of(&steps[..length])
}

impl DocumentContent<'_> {
    /// Whether it is an object of the group, or looks like one.
    #[must_use]
    pub fn is_ours(&self) -> bool {
        match self {
            Self::Foreign(foreign) => foreign.looks_like_ours,
            Self::Object(_) | Self::Unknown(_) | Self::List(_) => true,
        }
    }

    /// Whether it could be a supported object that contains a mistake.
    #[must_use]
    pub fn may_be_ours(&self) -> bool {
        match self {
            Self::Unknown(unknown) => unknown.may_be_ours(),
            Self::Foreign(foreign) => foreign.may_be_ours(),
            Self::Object(_) | Self::List(_) => false,
        }
    }
}

/// Whether a node is a map: anything else at the top of a document is not an object.
#[must_use]
pub fn is_map(tree: &Tree<'_>, node: NodeId) -> bool {
    tree.value(node) == NodeValue::Mapping
}
