//! Suppression comments and annotations, and the anchors that match findings against a baseline.
//! `lint` applies them, and the `suppression` rules report their problems.

mod anchor;
mod directive;
mod index;

pub use anchor::set_anchors;
pub(crate) use anchor::{anchor_findings, build_anchor};
pub use directive::{DirectiveError, FOREIGN_DIRECTIVES, SelectorState, SuppressionSelector};
pub use index::{Suppression, SuppressionIndex, SuppressionScope};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    DirectiveError as Fault, FOREIGN_DIRECTIVES as TOO_WORDS, SelectorState as State,
    Suppression as Silence, SuppressionIndex as Silences, SuppressionScope as Reach,
    SuppressionSelector as Selector,
};
