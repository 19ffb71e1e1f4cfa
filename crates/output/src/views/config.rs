//! The versioned JSON format of `config`.

use cpcap_base::config::file::Schema;
use cpcap_base::yaml::AnnotationStep;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Map, Value};

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The source of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase", tag = "by")]
pub enum Origin {
    /// A command-line flag.
    Flag {
        /// Its name, such as `--deny`.
        flag: String,
    },
    /// The configuration file.
    File {
        /// The one-based line number.
        line: u32,
        /// The one-based column, in characters.
        column: u32,
    },
    /// The built-in default.
    Default,
}

/// The output of `cpcap config --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct SettingsReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The configuration file, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    /// The effective settings, in the format of the configuration file.
    #[schemars(with = "Schema")]
    settings: &'a Map<String, Value>,
    /// The source of each setting. A path that is not listed has the source of its parent.
    origins: Vec<JsonOrigin<'a>>,
}

/// The source of a setting.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonOrigin<'a> {
    /// The path of the setting within `settings`.
    path: Vec<JsonStep<'a>>,
    /// The source of a setting.
    #[serde(flatten)]
    origin: &'a Origin,
}

/// An object key or a zero-based list index.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(untagged)]
enum JsonStep<'a> {
    Key(&'a str),
    Item(usize),
}

/// Builds the JSON output.
#[must_use]
pub fn json<'a>(
    file: Option<&'a str>,
    settings: &'a Map<String, Value>,
    origins: &'a [(Vec<AnnotationStep>, Origin)],
) -> SettingsReport<'a> {
    let step = |step| match step {
        &AnnotationStep::Item(position) => JsonStep::Item(position),
        AnnotationStep::Key(key) => JsonStep::Key(key),
    };
    let origins = origins
        .iter()
        .map(|(path, origin)| JsonOrigin { path: path.iter().map(step).collect(), origin });
    SettingsReport { schema_version: SCHEMA_VERSION, file, settings, origins: origins.collect() }
}
