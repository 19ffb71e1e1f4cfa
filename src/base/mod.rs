//! Source text, the YAML parser, Gardener API types, findings and settings.

mod calendar;
pub mod config;
pub(crate) mod coverage;
pub mod deployment;
pub(crate) mod diagnostic;
pub(crate) mod encoding;
pub(crate) mod field_evidence;
pub mod finding;
pub(crate) mod grouping;
pub(crate) mod hardware_words;
pub(crate) mod limit;
pub(crate) mod line_diff;
pub(crate) mod listed_profiles;
pub(crate) mod machine_catalog;
pub(crate) mod memo;
pub(crate) mod message;
#[allow(missing_docs)]
pub mod model;
pub(crate) mod pairing;
pub(crate) mod pool;
pub(crate) mod progress;
pub mod release;
pub(crate) mod reported;
pub(crate) mod revisions;
pub(crate) mod sanitize;
pub(crate) mod secrets;
pub(crate) mod shell;
pub(crate) mod short_strings;
pub(crate) mod sort;
pub mod source;
pub(crate) mod spreadsheet;
#[doc(hidden)]
pub mod threads;
#[doc(hidden)]
pub mod yaml;
