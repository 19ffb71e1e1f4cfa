//! Models how the API server defaults, validates and admits a Shoot (`docs/gardener/shoot.md`). The
//! caller supplies the profile. [`validation`] covers the fields that do not depend on it.

mod admission;
mod artifact;
mod catalog;
mod decision;
mod defaulted_fields;
mod defaults;
mod error;
pub mod fields;
mod mutate;
mod pipeline;
mod profile_fields;
mod profile_sections;
mod profile_switch;
mod reference;
mod rejection;
mod request;
pub mod unknown_extensions;
pub mod unmanaged;
pub mod validation;
mod versions;
mod webhook;

pub use admission::minimum_node_count;
pub use artifact::ImageLookupCache;
pub use catalog::{CatalogIdentity, ProfileCatalog};
pub use decision::{
    AdmissionRequest, ExtensionInputs, PreviousShoot, SubmittedShoot, decide_admission,
};
pub use defaulted_fields::{DefaultSource, DefaultedField, DefaultedValue, list_defaulted_fields};
pub(crate) use defaults::apply_defaults;
pub use error::{
    ImageCause, ImmutabilityReason, MachineTypeCause, MissingShootField, PoolSkipReason,
    ProfileReferenceError, ProfileSwitchError, ShootError, ShootErrorReason,
};
pub use pipeline::{AdmittedShoot, admit_shoot, default_shoot};
pub use profile_fields::edit_depends_on_profile;
pub use profile_sections::{IMAGE_SECTIONS, revert_unreliable_defaults};
pub use rejection::{
    ImageVersion, Rejection, RejectionCause, TypeName, find_disallowed_values,
    find_unavailable_entries,
};
pub use request::{ProfileAvailability, ShootRequest};
pub use webhook::WebhookProfile;
