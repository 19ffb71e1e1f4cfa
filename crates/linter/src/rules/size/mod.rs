//! The `size` rules.

mod budget;
pub mod client_side_apply;
mod large_status;
pub(super) mod measure;
pub(crate) mod near_limit;
mod too_large;

pub(crate) use budget::add_size_budgets;
pub use measure::{describe_size, estimate_size};

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&["spec"]);

rules! {
    too_large,
    near_limit,
    client_side_apply,
    large_status,
}
