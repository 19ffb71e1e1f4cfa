//! Loads a command's input from files, git, renderers, deployers, exports and kubectl.
//!
//! The options that select the input are declared here, because the commands and the language
//! server share them.

#![allow(
    clippy::disallowed_methods,
    reason = "this layer reads the files that the layers below receive as text"
)]

pub(crate) mod baseline;
pub(crate) mod exports;
pub(crate) mod flags;
pub(crate) mod input_errors;
pub(crate) mod inputs;
pub(crate) mod landscapes;
pub(crate) mod patches;
pub(crate) mod prerendered;
pub(crate) mod profile_selection;
pub(crate) mod reader;
pub(crate) mod repository;
pub(crate) mod runner;
pub(crate) mod saved_reports;
pub(crate) mod settings;
pub(crate) mod values;
