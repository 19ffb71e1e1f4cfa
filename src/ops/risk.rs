//! The harm that the impacts of a comparison do to existing Shoots.

pub use crate::base::config::risk::RiskKind;
pub use crate::compare::impact::Risk;
