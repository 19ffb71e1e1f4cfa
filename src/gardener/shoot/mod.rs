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
mod pool;
mod profile_fields;
mod profile_sections;
mod profile_switch;
mod reference;
mod rejection;
mod request;
mod statics;
pub(crate) mod unknown_extensions;
pub(crate) mod unmanaged;
pub mod validation;
mod webhook;

pub use admission::minimum_node_count;
pub use artifact::{ImageLookupCache, check_image_references};
pub use catalog::{CatalogIdentity, ProfileCatalog};
pub(crate) use decision::{
    AdmissionRequest, ExtensionInputs, PreviousShoot, SubmittedShoot, decide_admission,
};
pub use defaulted_fields::{DefaultSource, DefaultedField, DefaultedValue, list_defaulted_fields};
pub use defaults::apply_defaults;
pub use error::{
    AllowedRange, DuplicateKind, EnumeratedField, ImageCause, ImmutabilityReason, MachineTypeCause,
    MissingShootField, NameKind, PoolSkipReason, ProfileReferenceError, ProfileSwitchError,
    RolloutBudgetError, ShootError, ShootErrorReason, SysctlError,
};
pub use pipeline::{AdmittedShoot, admit_shoot, default_shoot};
pub use pool::{PoolAdmissionKey, StandalonePool};
pub(crate) use profile_fields::edit_depends_on_profile;
pub use profile_sections::{IMAGE_SECTIONS, revert_unreliable_defaults};
pub(crate) use rejection::{
    ImageVersion, Rejection, RejectionCause, TypeName, find_disallowed_values,
    find_unavailable_entries,
};
pub use request::{ProfileAvailability, ShootRequest, StoredShoot};
pub use webhook::{WebhookProfile, check_provider_constraints};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    AdmittedShoot as Judged, AllowedRange as Range, CatalogIdentity as Identity,
    DefaultSource as FillRule, DefaultedField as Filled, DefaultedValue as FilledValue,
    DuplicateKind as Twice, EnumeratedField as Word, IMAGE_SECTIONS as OF_IMAGES,
    ImageLookupCache as Artifacts, ImmutabilityReason as ImmutableWhy,
    MissingShootField as Missing, PoolAdmissionKey as PoolKey, PoolSkipReason as Unjudged,
    ProfileAvailability as Known, ProfileCatalog as Offer, ProfileReferenceError as ReferenceFault,
    ProfileSwitchError as MoveFault, RolloutBudgetError as BudgetFault, ShootError as Fault,
    ShootErrorReason as Reason, ShootRequest as Request, StandalonePool as PoolAlone,
    StoredShoot as Stored, SysctlError as SysctlFault, WebhookProfile as Terms,
    admit_shoot as judge, apply_defaults as default, check_image_references as artifacts,
    check_provider_constraints as webhook, default_shoot as stored,
    list_defaulted_fields as filled, minimum_node_count as least_nodes,
    revert_unreliable_defaults as take_back,
};
