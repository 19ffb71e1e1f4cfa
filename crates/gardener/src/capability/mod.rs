//! Capability defaulting, compatibility and flavor selection (`docs/gardener/capabilities.md`).
//! These are pure functions, independent of files and findings.

pub(crate) mod architecture;
mod row;
mod select;
pub(crate) mod traits;
pub(crate) mod variants;
mod vocabulary;
pub(crate) mod worker;

pub use row::BitLayout;
pub use row::CapabilityRow;
pub(crate) use row::{Bit, RowCache};
pub use select::SelectionOutcome;
pub use select::choose_flavor;
pub use select::select;
pub use select::select_as_documented;
pub(crate) use select::{EliminationStep, FlavorSelection, documented_steps};
pub use vocabulary::Vocabulary;
pub(crate) use vocabulary::{ARCHITECTURE, ARCHITECTURES, Definition, declared_values};
pub use worker::WorkerRequirements;

/// The capability name prefix reserved for Gardener.
pub(crate) const RESERVED_PREFIX: &str = "gardener-";
