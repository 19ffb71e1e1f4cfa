//! Suppression comments and annotations, and the anchors that match findings against a baseline.
//! `lint` applies them, and the `suppression` rules report their problems.

mod anchor;
mod directive;
mod silence;

pub use anchor::set_anchors;
pub use directive::{Fault, Selector, State, TOO_WORDS};
pub use silence::{Reach, Silence, Silences};
