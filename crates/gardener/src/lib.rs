//! Gardener's behaviour as pure functions that return typed reasons.

pub(crate) mod apply;
#[doc(hidden)]
pub(crate) mod capability;
pub(crate) mod cidr;
pub(crate) mod effective;
pub(crate) mod field_support;
pub(crate) mod flavor_map;
pub(crate) mod hardware;
pub(crate) mod image_selection;
#[allow(missing_docs)]
pub(crate) mod maintenance;
pub(crate) mod matching;
#[doc(hidden)]
pub(crate) mod merge;
pub(crate) mod misplaced_fields;
pub(crate) mod node_setup;
pub(crate) mod nodes;
#[doc(hidden)]
pub(crate) mod provider;
pub(crate) mod release_fields;
pub(crate) mod renamed_fields;
#[doc(hidden)]
pub(crate) mod shoot;
pub(crate) mod unknown_fields;
