//! Rules for suppression comments, annotations and baselines.

mod malformed_comment;
mod missing_reason;
mod outdated_baseline;
mod unused;

use crate::rules::FieldDependencies;

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    unused,
    malformed_comment,
    missing_reason,
    outdated_baseline,
}
