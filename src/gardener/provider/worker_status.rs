//! Schemas for `WorkerStatus`, which every Gardener-maintained extension also registers. A
//! `providerConfig` that declares this kind is decoded against these fields
//! (`docs/gardener/providers/README.md#decoding`).

use crate::base::model::schema::{Field, Omit, Shape, Type};

const fn field(name: &'static str, shape: Shape) -> Field {
    Field {
        name,
        shape,
        omit: Omit::Empty,
    }
}

const fn text(name: &'static str) -> Field {
    field(name, Shape::String)
}

const CAPABILITIES: Field = field("capabilities", Shape::Map(&Shape::List(&Shape::String)));

const fn images(element: &'static Shape) -> Field {
    field("machineImages", Shape::List(element))
}

pub(crate) static LOCAL: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&LOCAL_IMAGE)),
    ],
};

static LOCAL_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[text("name"), text("version"), text("image"), CAPABILITIES],
};

pub(crate) static AWS: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&AWS_IMAGE)),
    ],
};

static AWS_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        text("name"),
        text("version"),
        text("ami"),
        text("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static AZURE: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&AZURE_IMAGE)),
        field("vmoDependencies", Shape::Raw),
    ],
};

static AZURE_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        text("name"),
        text("version"),
        field("acceleratedNetworking", Shape::Bool),
        text("architecture"),
        field("skipMarketplaceAgreement", Shape::Bool),
        text("urn"),
        text("id"),
        text("communityGalleryImageID"),
        text("sharedGalleryImageID"),
        CAPABILITIES,
    ],
};

pub(crate) static GCP: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&GCP_IMAGE)),
    ],
};

static GCP_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        text("name"),
        text("version"),
        text("image"),
        text("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static OPENSTACK: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&OPENSTACK_IMAGE)),
        field("serverGroupDependencies", Shape::Raw),
    ],
};

static OPENSTACK_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        text("name"),
        text("version"),
        text("image"),
        text("id"),
        text("architecture"),
        CAPABILITIES,
    ],
};

pub(crate) static ALICLOUD: Type = Type {
    name: "v1alpha1.WorkerStatus",
    fields: &[
        text("kind"),
        text("apiVersion"),
        images(&Shape::Object(&ALICLOUD_IMAGE)),
    ],
};

static ALICLOUD_IMAGE: Type = Type {
    name: "v1alpha1.MachineImage",
    fields: &[
        text("name"),
        text("version"),
        text("id"),
        field("encrypted", Shape::Bool),
        CAPABILITIES,
    ],
};
