//! Models how the API server defaults, validates and admits a Shoot (`docs/gardener/shoot.md`). The
//! caller supplies the profile. [`validation`] covers the fields that do not depend on it.

mod admission;
mod artifact;
mod defaults;
mod fault;
mod filled;
mod judge;
mod moved;
mod mutate;
mod offer;
mod parts;
mod pool;
mod reference;
mod request;
mod statics;
pub mod validation;
mod webhook;

pub use admission::least_nodes;
pub use artifact::{Artifacts, artifacts};
pub use defaults::default;
pub use fault::{
    BudgetFault, Fault, ImageCause, ImmutableWhy, MachineTypeCause, Missing, MoveFault, NameKind,
    Range, Reason, ReferenceFault, SysctlFault, Twice, Unjudged, Word,
};
pub use filled::{FillRule, Filled, FilledValue, filled};
pub use judge::{Judged, judge, stored};
pub use offer::{Identity, Offer};
pub use parts::{OF_IMAGES, take_back};
pub use pool::{PoolAlone, PoolKey};
pub use request::{Known, Request, Stored};
pub use webhook::{Terms, webhook};
