//! The harm that the impacts of a comparison do to existing Shoots.

pub use crate::analysis::impact::Risk;
pub use crate::base::config::risk::RiskKind;
