//! Capability defaulting, compatibility and flavor selection (`docs/gardener/capabilities.md`).
//! These are pure functions, independent of files and findings.

pub mod architecture;
mod row;
mod select;
pub mod traits;
pub(crate) mod variants;
mod vocabulary;
pub mod worker;

pub use row::{Bit, BitLayout, CapabilityRow, RowCache};
pub use select::{
    EliminationStep, FlavorSelection, SelectionOutcome, choose_flavor, documented_steps, select,
    select_as_documented,
};
pub use vocabulary::{ARCHITECTURE, ARCHITECTURES, Definition, Vocabulary, declared_values};
pub use worker::WorkerRequirements;

/// The capability name prefix reserved for Gardener.
pub const RESERVED_PREFIX: &str = "gardener-";

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    BitLayout as Layout, CapabilityRow as Row, EliminationStep as Step,
    FlavorSelection as Selection, RowCache as Rows, SelectionOutcome as Selected,
    WorkerRequirements as Demand, choose_flavor as choose, declared_values as written,
    select_as_documented as documented,
};
