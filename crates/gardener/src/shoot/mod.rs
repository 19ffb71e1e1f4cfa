//! Models how the API server defaults, validates and admits a Shoot (`docs/gardener/shoot.md`). The
//! caller supplies the profile. [`validation`] covers the fields that do not depend on it.

mod admission;
mod artifact;
mod catalog;
mod decision;
mod defaulted_fields;
mod defaults;
mod error;
pub(crate) mod fields;
mod mutate;
mod pipeline;
mod profile_fields;
mod profile_sections;
mod profile_switch;
mod reference;
mod rejection;
mod request;
mod statics;
pub(crate) mod unknown_extensions;
pub(crate) mod unmanaged;
pub(crate) mod validation;
mod webhook;

pub(crate) use admission::minimum_node_count;
pub(crate) use artifact::ImageLookupCache;
pub use catalog::{CatalogIdentity, ProfileCatalog};
pub(crate) use decision::{
    AdmissionRequest, ExtensionInputs, PreviousShoot, SubmittedShoot, decide_admission,
};
pub(crate) use defaulted_fields::{
    DefaultSource, DefaultedField, DefaultedValue, list_defaulted_fields,
};
pub(crate) use defaults::apply_defaults;
pub use error::ImageCause;
pub use error::MachineTypeCause;
pub use error::ShootError;
pub use error::ShootErrorReason;
pub(crate) use error::{
    AllowedRange, DuplicateKind, EnumeratedField, ImmutabilityReason, MissingShootField, NameKind,
    PoolSkipReason, ProfileReferenceError, ProfileSwitchError, RolloutBudgetError, SysctlError,
};
pub use pipeline::admit_shoot;
pub(crate) use pipeline::{AdmittedShoot, default_shoot};
pub(crate) use profile_fields::edit_depends_on_profile;
pub(crate) use profile_sections::{IMAGE_SECTIONS, revert_unreliable_defaults};
pub(crate) use rejection::{
    ImageVersion, Rejection, RejectionCause, TypeName, find_disallowed_values,
    find_unavailable_entries,
};
pub use request::ProfileAvailability;
pub use request::ShootRequest;
pub(crate) use webhook::WebhookProfile;
