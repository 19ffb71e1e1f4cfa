//! Fields that objects have in a preview only: no released server knows them, so they are in no
//! other table (`docs/gardener/shoot.md#worker-capabilities`).

use crate::model::schema::extensions::openstack::WORKER_CONFIG;
use crate::model::schema::gardener::MACHINE;
use crate::model::schema::{Field, Omit, Shape, Type};

/// The fields, by the type that has them.
pub(super) static FIELDS: [(&Type, Field); 3] = [
    (&MACHINE, Field { name: "secureBoot", shape: Shape::Bool, omit: Omit::Unset }),
    (&MACHINE, Field { name: "gpu", shape: Shape::Object(&GPU), omit: Omit::Unset }),
    (
        &WORKER_CONFIG,
        Field { name: "trustedLaunch", shape: Shape::Object(&TRUSTED_LAUNCH), omit: Omit::Unset },
    ),
];

static TRUSTED_LAUNCH: Type = Type {
    name: "v1alpha1.TrustedLaunch",
    fields: &[Field { name: "enabled", shape: Shape::Bool, omit: Omit::Never }],
};

static GPU: Type = Type {
    name: "v1beta1.MachineGPU",
    fields: &[Field { name: "type", shape: Shape::String, omit: Omit::Never }],
};
