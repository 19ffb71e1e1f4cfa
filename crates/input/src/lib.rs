//! Loads a command's input from files, git, renderers, deployers, exports and kubectl.
//!
//! The options that select the input are declared here, because the commands and the language
//! server share them.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]
#![allow(
    clippy::disallowed_methods,
    reason = "this layer reads the files that the layers below receive as text"
)]

pub mod baseline;
pub mod exports;
pub mod flags;
pub mod input_errors;
pub mod inputs;
pub mod landscapes;
pub mod patches;
pub mod prerendered;
pub mod profile_selection;
pub mod reader;
pub mod repository;
pub mod runner;
pub mod saved_reports;
pub mod settings;
pub mod values;
