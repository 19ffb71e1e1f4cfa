//! Gardener's behaviour as pure functions that return typed reasons.

pub(crate) mod apply;
#[doc(hidden)]
pub mod capability;
pub(crate) mod cidr;
pub mod effective;
pub(crate) mod field_support;
pub(crate) mod flavor_map;
pub(crate) mod hardware;
pub(crate) mod image_selection;
#[allow(missing_docs)]
pub mod maintenance;
pub mod matching;
#[doc(hidden)]
pub mod merge;
pub(crate) mod misplaced_fields;
pub(crate) mod node_setup;
pub(crate) mod nodes;
#[doc(hidden)]
pub mod provider;
pub(crate) mod release_fields;
pub(crate) mod renamed_fields;
#[doc(hidden)]
pub mod shoot;
pub(crate) mod unknown_fields;
