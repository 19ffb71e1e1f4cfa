//! Properties that must hold for generated input.

pub(crate) mod algebra;
mod answers;
mod capability_retirement;
mod catalogs;
pub(crate) mod commands;
pub(crate) mod corpus;
pub(crate) mod edits;
pub(crate) mod export_order;
mod flavor_names;
pub(crate) mod flavors;
mod forecasts;
mod inheritance;
pub(crate) mod losses;
mod maintenance;
pub(crate) mod merging;
mod migration;
mod mistakes;
pub(crate) mod retirement;
pub(crate) mod selection;
mod siblings;
mod slips;
mod typos;
