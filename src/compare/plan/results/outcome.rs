//! The released result of a comparison.

use crate::base::finding::Finding;
use crate::compare::plan::{ChangedObject, OpenQuestion};

/// The impacts and rejections of a change.
#[derive(Debug)]
pub struct Diff<'a> {
    /// The added, removed and modified objects, and those affected by a changed parent.
    pub objects: Vec<ChangedObject<'a>>,
    /// Whether either revision contains an object, changed or not.
    pub has_objects: bool,
    /// One finding for each document that could not be read and was not compared.
    pub unreadable: Vec<Finding>,
    /// The API server's rejections. Those that require changing another object come first.
    pub refused: Vec<Finding>,
    /// The checks that could not be run.
    pub unchecked: Vec<Finding>,
    /// Other reasons why the verdict is uncertain.
    pub open: Vec<OpenQuestion>,
    /// Warnings and advice, such as the apply order.
    pub notes: Vec<Finding>,
}

/// The overall result of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeVerdict {
    /// The API server would accept every object, possibly only in a particular order.
    Accepted,
    /// An object would be rejected, a profile in use is deleted, or later Shoot updates are
    /// blocked.
    Refused,
    /// Nothing is known to be rejected, but the input is insufficient to be sure.
    NotKnown,
}
