//! Predicts what `kubectl apply` does with a change, using an in-memory model of the API server.
//!
//! [`Store::send`] is the one operation: merge a manifest into the stored object, default it, admit
//! it against the other stored objects, and store it. `simulation` loads the old revision into a
//! store and applies the new one. Every command that reports on a change takes its rejections from
//! there.

mod admission;
mod advice;
mod assumptions;
mod decisions;
mod defaulting;
mod drift;
mod dry_run;
mod existing;
mod kept;
mod maintenance;
mod object;
mod order;
mod outdated;
mod passes;
mod references;
mod request;
mod retained;
mod simulation;
mod slots;
mod snapshot;
mod steps;
mod store;
mod uncompared;
mod update;

pub use admission::is_rejection;
pub(crate) use decisions::{Decisions, ManifestId, list_decisions};
pub(crate) use drift::DriftedVersions;
pub(crate) use existing::simulate_over_base;
pub(crate) use kept::KeptFields;
pub use object::ApplyRequest;
pub(crate) use object::MaterializedObjects;
pub(crate) use outdated::OutdatedExports;
pub use passes::SimulatedObject;
pub(crate) use references::check_reference_order;
pub(crate) use simulation::{ObjectChange, Simulation, simulate_changes};
pub(crate) use slots::DeploymentPath;
pub(crate) use snapshot::StoredForms;
pub use store::{ApplyStatus, Store};
pub(crate) use update::rejections_caused_by;
pub(crate) use update::revise_findings;
