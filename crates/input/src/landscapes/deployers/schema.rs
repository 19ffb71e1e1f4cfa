//! Describes the types of a deployer's objects, and of the objects that those refer to.

use FieldType::{Any, Base64, Boolean, List, Map, Object, Text};

/// What the API server accepts in a field. Every field may be null.
#[derive(Clone, Copy)]
pub(crate) enum FieldType {
    Any,
    Text,
    Boolean,
    Integer,
    /// A string such as `1h30m`.
    Duration,
    Base64,
    OneOf(&'static [&'static str]),
    List(&'static FieldType),
    Map(&'static FieldType),
    Object(&'static [Field]),
    /// A valid field whose effect on Gardener objects cpcap does not know.
    Unmodeled,
}

/// One or more fields of the same type.
#[derive(Clone, Copy)]
pub(crate) struct Field {
    pub names: &'static [&'static str],
    pub field_type: FieldType,
    /// The API versions that have the fields. Empty if all do.
    pub versions: &'static [&'static str],
    pub is_required: bool,
}

pub(super) const fn fields(names: &'static [&'static str], field_type: FieldType) -> Field {
    Field { names, field_type, versions: &[], is_required: false }
}

impl Field {
    pub(super) const fn only_in(self, versions: &'static [&'static str]) -> Self {
        Self { versions, ..self }
    }

    pub(super) const fn required(self) -> Self {
        Self { is_required: true, ..self }
    }
}

pub(crate) struct ObjectSchema {
    /// Empty for the core API group.
    pub group: &'static str,
    pub kinds: &'static [&'static str],
    pub versions: &'static [&'static str],
    /// The fields besides the [`HEADER`].
    pub fields: &'static [Field],
}

pub(super) const TEXTS: FieldType = List(&Text);
pub(super) const TEXT_MAP: FieldType = Map(&Text);
/// A map whose contents cannot affect a Gardener object.
pub(super) const SECTION: FieldType = Map(&Any);

/// The target of a Kustomize patch.
pub(super) const SELECTOR: FieldType = Object(&[
    fields(&["group", "version", "kind", "name", "namespace"], Text),
    fields(&["labelSelector", "annotationSelector"], Text),
]);

const METADATA: FieldType = Object(&[
    fields(&["name", "generateName", "namespace"], Text),
    fields(&["labels"], TEXT_MAP),
    // Kustomize turns their values into strings.
    fields(&["annotations"], SECTION),
    fields(&["finalizers"], TEXTS),
    fields(&["uid", "resourceVersion", "generation", "selfLink", "creationTimestamp"], Any),
    fields(&["deletionTimestamp", "deletionGracePeriodSeconds"], Any),
    fields(&["ownerReferences", "managedFields"], Any),
]);

/// The fields that every object may have.
pub(super) const HEADER: &[Field] = &[
    fields(&["apiVersion", "kind"], Text),
    fields(&["metadata"], METADATA),
    fields(&["status", "sops"], Any),
];

pub(super) const CORE_SCHEMAS: &[ObjectSchema] = &[
    ObjectSchema {
        group: "",
        kinds: &["ConfigMap"],
        versions: &["v1"],
        fields: &[
            fields(&["data"], TEXT_MAP),
            fields(&["binaryData"], Map(&Base64)),
            fields(&["immutable"], Boolean),
        ],
    },
    ObjectSchema {
        group: "",
        kinds: &["Secret"],
        versions: &["v1"],
        fields: &[
            fields(&["data"], Map(&Base64)),
            fields(&["stringData"], TEXT_MAP),
            fields(&["type"], Text),
            fields(&["immutable"], Boolean),
        ],
    },
];
