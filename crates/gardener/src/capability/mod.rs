//! Capability defaulting, compatibility and flavor selection (`docs/gardener/capabilities.md`).
//! These are pure functions, independent of files and findings.

pub mod architecture;
mod row;
mod select;
pub mod traits;
pub mod variants;
mod vocabulary;
pub mod worker;

pub use row::{Bit, BitLayout, CapabilityRow, RowCache};
pub(crate) use select::documented_steps;
pub use select::{
    EliminationStep, FlavorSelection, SelectionOutcome, choose_flavor, select, select_as_documented,
};
pub use vocabulary::{ARCHITECTURE, ARCHITECTURES, Definition, Vocabulary, declared_values};
pub use worker::WorkerRequirements;

/// The capability name prefix reserved for Gardener.
pub const RESERVED_PREFIX: &str = "gardener-";
