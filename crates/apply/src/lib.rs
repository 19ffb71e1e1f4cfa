//! Predicts what `kubectl apply` does with a change, using an in-memory model of the API server.
//!
//! [`Store::send`] is the one operation: merge a manifest into the stored object, default it, admit
//! it against the other stored objects, and store it. `simulation` loads the old revision into a
//! store and applies the new one. Every command that reports on a change takes its rejections from
//! there.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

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
pub use decisions::{Decisions, ManifestId, list_decisions};
pub use drift::DriftedVersions;
pub use existing::simulate_over_base;
pub use kept::KeptFields;
pub use object::{ApplyRequest, MaterializedObjects};
pub use outdated::OutdatedExports;
pub use passes::SimulatedObject;
pub use references::check_reference_order;
pub use simulation::{ObjectChange, Simulation, simulate_changes};
pub use slots::DeploymentPath;
pub use snapshot::StoredForms;
pub use store::{ApplyStatus, Store};
pub use update::{rejections_caused_by, revise_findings};
