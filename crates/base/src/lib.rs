//! Source text, the YAML parser, Gardener API types, findings and settings.

mod calendar;
pub(crate) mod config;
pub(crate) mod coverage;
pub(crate) mod deployment;
pub(crate) mod diagnostic;
pub(crate) mod encoding;
pub(crate) mod field_evidence;
pub(crate) mod finding;
pub(crate) mod grouping;
pub(crate) mod hardware_words;
pub(crate) mod limit;
pub(crate) mod line_diff;
pub(crate) mod listed_profiles;
pub(crate) mod machine_catalog;
pub(crate) mod manual;
pub(crate) mod memo;
pub(crate) mod message;
#[allow(missing_docs)]
pub(crate) mod model;
pub(crate) mod pairing;
pub(crate) mod pool;
pub(crate) mod progress;
pub mod release;
pub(crate) mod revisions;
pub(crate) mod sanitize;
pub(crate) mod secrets;
pub(crate) mod shell;
pub(crate) mod short_strings;
pub(crate) mod sort;
pub(crate) mod source;
pub(crate) mod spreadsheet;
pub(crate) mod text;
pub(crate) mod threads;
#[doc(hidden)]
pub(crate) mod yaml;
