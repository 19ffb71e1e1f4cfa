//! Each command, tested through its command line.

pub(crate) mod add;
pub(crate) mod bastion;
pub(crate) mod check;
pub(crate) mod cli;
pub(crate) mod completions;
pub(crate) mod config;
pub(crate) mod diff;
mod editing;
pub(crate) mod fix;
pub(crate) mod help;
mod input_ways;
pub(crate) mod lint_formats;
pub(crate) mod lint_summary;
mod machine_catalog;
pub(crate) mod maintain;
pub(crate) mod match_;
pub(crate) mod match_regions;
pub(crate) mod migrate;
pub(crate) mod plugin;
pub(crate) mod preview;
pub(crate) mod quiet;
pub(crate) mod render;
pub(crate) mod report;
pub(crate) mod resolve;
pub(crate) mod retire;
pub(crate) mod schema;
#[cfg(unix)]
mod source_edits;
pub(crate) mod suppress;
pub(crate) mod table;
pub(crate) mod uses;
