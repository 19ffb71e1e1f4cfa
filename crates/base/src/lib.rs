//! Source text, the YAML parser, Gardener API types, findings and settings.
//!
//! Every other layer builds on these types. A file is parsed once, and each value keeps its position.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

pub mod advice;
mod calendar;
mod codes;
pub mod config;
pub mod coverage;
pub mod deployment;
pub mod diagnostic;
pub mod encoding;
pub mod field_evidence;
pub mod finding;
pub mod grouping;
pub mod hardware_words;
pub mod limit;
pub mod line_diff;
pub mod listed_profiles;
pub mod machine_catalog;
pub mod manual;
pub mod memo;
pub mod message;
pub mod model;
pub mod pairing;
pub mod pool;
pub mod progress;
pub mod release;
pub mod revisions;
pub mod sanitize;
pub mod secrets;
pub mod shell;
pub mod short_strings;
pub mod sort;
pub mod source;
pub mod spreadsheet;
pub mod text;
pub mod threads;
pub mod yaml;
