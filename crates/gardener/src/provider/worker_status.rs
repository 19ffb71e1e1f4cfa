//! Schemas for `WorkerStatus`, which every Gardener-maintained extension also registers. A
//! `providerConfig` that declares this kind is decoded against these fields
//! (`docs/gardener/providers/README.md#decoding`).

use cpcap_base::model::schema::{Field, Omit, Shape, Type};

const fn typed_field(name: &'static str, shape: Shape) -> Field {
    Field { name, shape, omit: Omit::Empty }
}

const fn string_field(name: &'static str) -> Field {
    typed_field(name, Shape::String)
}

const CAPABILITIES: Field = typed_field("capabilities", Shape::Map(&Shape::List(&Shape::String)));

const fn images_field(element: &'static Shape) -> Field {
    typed_field("machineImages", Shape::List(element))
}

pub(crate) static LOCAL: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&LOCAL_IMAGE)),
    ],
};

static LOCAL_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[string_field("name"), string_field("version"), string_field("image"), CAPABILITIES],
};

pub(crate) static AWS: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&AWS_IMAGE)),
    ],
};

static AWS_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        string_field("name"),
        string_field("version"),
        string_field("ami"),
        string_field("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static AZURE: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&AZURE_IMAGE)),
        typed_field("vmoDependencies", Shape::Raw),
    ],
};

static AZURE_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        string_field("name"),
        string_field("version"),
        typed_field("acceleratedNetworking", Shape::Bool),
        string_field("architecture"),
        typed_field("skipMarketplaceAgreement", Shape::Bool),
        string_field("urn"),
        string_field("id"),
        string_field("communityGalleryImageID"),
        string_field("sharedGalleryImageID"),
        CAPABILITIES,
    ],
};

pub(crate) static GCP: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&GCP_IMAGE)),
    ],
};

static GCP_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        string_field("name"),
        string_field("version"),
        string_field("image"),
        string_field("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static OPENSTACK: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&OPENSTACK_IMAGE)),
        typed_field("serverGroupDependencies", Shape::Raw),
    ],
};

static OPENSTACK_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        string_field("name"),
        string_field("version"),
        string_field("image"),
        string_field("id"),
        string_field("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static ALICLOUD: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        string_field("kind"),
        string_field("apiVersion"),
        images_field(&Shape::Object(&ALICLOUD_IMAGE)),
    ],
};

static ALICLOUD_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        string_field("name"),
        string_field("version"),
        string_field("id"),
        typed_field("encrypted", Shape::Bool),
        CAPABILITIES,
    ],
};
