//! Gardener's behaviour as pure functions that return typed reasons.
//!
//! It defaults, merges, admits and maintains objects as Gardener and its extensions do. Every command
//! uses these functions, and the higher layers word their results.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod apply;
pub mod capability;
pub mod cidr;
mod codes;
pub mod effective;
pub mod field_support;
pub mod flavor_map;
pub mod hardware;
pub mod image_selection;
pub mod maintenance;
pub mod matching;
pub mod merge;
pub mod misplaced_fields;
pub mod node_setup;
pub mod nodes;
pub mod provider;
pub mod release_fields;
pub mod renamed_fields;
pub mod shoot;
pub mod unknown_fields;
