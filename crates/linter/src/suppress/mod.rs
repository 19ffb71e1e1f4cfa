//! Suppression comments and annotations, and the anchors that match findings against a baseline.
//! `lint` applies them, and the `suppression` rules report their problems.

mod anchor;
mod directive;
mod index;

pub use anchor::anchor_findings;
pub(crate) use anchor::build_anchor;
pub(crate) use directive::{DirectiveError, SelectorState, SuppressionSelector};
pub(crate) use index::Suppression;
pub use index::{SuppressionIndex, SuppressionScope};
