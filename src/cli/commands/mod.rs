//! One module per subcommand: its arguments and its entry point.

pub(crate) mod add;
pub(super) mod check;
pub(crate) mod completions;
pub(crate) mod config;
pub(crate) mod diff;
pub(crate) mod explain;
pub(crate) mod init;
pub(crate) mod lint;
pub(crate) mod maintain;
pub(crate) mod man;
pub(crate) mod match_;
pub(crate) mod migrate;
pub(crate) mod render;
pub(crate) mod report;
pub(crate) mod resolve;
pub(crate) mod retire;
pub(crate) mod rules;
pub(crate) mod schema;
pub(crate) mod table;
pub(crate) mod uses;
pub(crate) mod verbs;
