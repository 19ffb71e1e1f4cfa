//! Renders command results as text, Markdown, CSV and JSON, with one module per command.

mod acceptances;
pub mod add;
mod artifact_name;
pub mod check;
pub mod codes;
pub mod config;
pub mod diff;
pub mod edit_review;
mod machine_types;
pub mod maintain;
pub mod match_;
pub mod migrate;
pub mod new_machine_types;
pub mod projects;
pub mod render;
pub mod resolve;
pub mod retire;
pub mod risks;
pub mod rule_page;
pub mod rules;
pub mod table;
pub mod unknown;
pub mod uses;
pub mod verbs;

pub(crate) use artifact_name::short_artifact_name;
