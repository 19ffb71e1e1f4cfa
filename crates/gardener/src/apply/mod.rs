//! How the stored object differs from its manifest, and what `kubectl apply` does about it.

mod catch_up;
mod conflicts;
pub mod controller_edits;
mod defaults;
mod merge;
mod overlay;
mod ownership;
mod populated;
mod shared_fields;
mod size;
mod versions;

pub use catch_up::{ObjectForms, PendingEdits, find_pending_edits};
pub use conflicts::{FieldConflict, find_applier, find_conflicts};
pub use defaults::{add_profile_defaults, add_shoot_defaults, remove_dropped_versions};
pub use merge::{RepeatedKey, merge_key, repeated_keys, retained_fields};
pub use overlay::FieldOverlay;
pub use ownership::{LAST_APPLIED, was_image_deployed};
pub use populated::{
    POPULATED_FIELDS, PopulatedField, Populator, StoredDependency, assume_stored_values, field_at,
    is_exported,
};
pub use shared_fields::{SharedRemoval, find_shared_removals};
pub use size::{defaults_size, managed_fields_size};
pub use versions::{ShootVersions, VersionField, has_unresolved_versions};
