//! Renders command results as text, Markdown, CSV and JSON, with one module per command.

mod acceptances;
pub(crate) mod add;
mod artifact_name;
pub(crate) mod check;
pub(crate) mod codes;
pub(crate) mod config;
pub(crate) mod diff;
pub(crate) mod edit_review;
mod machine_types;
pub(crate) mod maintain;
pub(crate) mod match_;
pub(crate) mod migrate;
pub(crate) mod new_machine_types;
pub(crate) mod projects;
pub(crate) mod render;
pub(crate) mod resolve;
pub(crate) mod retire;
pub(crate) mod risks;
pub(crate) mod rule_page;
pub(crate) mod rules;
pub(crate) mod table;
pub(crate) mod unknown;
pub(crate) mod uses;
pub(crate) mod verbs;

pub(crate) use artifact_name::short_artifact_name;
