//! Renders the tables that [`crate::ops::table`] builds as text, Markdown, CSV and JSON.

mod csv;
mod json;
mod markdown;
mod names;
mod notation;
mod text;

pub use csv::write as write_csv;
pub use json::{SCHEMA_VERSION, Tables, json};
pub(crate) use markdown::document as markdown;
pub(crate) use names::{group_of, label_lines, listed_names, names_of, notes};
pub(crate) use notation::{CellTone, TableNotation, cell_tone};
pub(crate) use text::document as text;

/// Terminal display options, determined by `cli`.
#[derive(Clone, Copy, Debug)]
pub struct TableDisplayOptions {
    /// The terminal width in columns.
    pub width: usize,
    /// Use ASCII symbols. Names from manifests are unchanged.
    pub ascii: bool,
}
