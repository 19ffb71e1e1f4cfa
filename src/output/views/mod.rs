//! Renders command results as text, Markdown, CSV and JSON, with one module per command.

pub mod add;
mod artifact_name;
pub(crate) mod check;
pub(crate) mod codes;
pub mod config;
pub mod diff;
pub(crate) mod edit_review;
mod machine_types;
pub mod maintain;
pub mod match_;
pub mod migrate;
pub(crate) mod projects;
pub mod render;
pub mod resolve;
pub mod retire;
pub(crate) mod risks;
pub(crate) mod rule_page;
pub mod rules;
pub mod table;
pub(crate) mod unknown;
pub mod uses;
pub mod verbs;

pub(crate) use artifact_name::short_artifact_name;

// Names from earlier releases.
#[doc(hidden)]
pub use self::render as changes;
