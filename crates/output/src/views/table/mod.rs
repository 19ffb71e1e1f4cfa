//! Renders the tables that [`cpcap_ops::table`] builds as text, Markdown, CSV and JSON.

mod availability;
mod csv;
mod headings;
mod json;
mod kubernetes_versions;
mod labels;
mod markdown;
mod names;
mod notation;
mod text;

pub use csv::write as write_csv;
pub(crate) use headings::ColumnHeading;
pub use json::{Tables, json};
pub(crate) use labels::TableTexts;
pub use markdown::render_markdown as markdown;
pub(crate) use names::{column_group, column_names};
pub(crate) use notation::{CellTone, TableNotation, cell_tone_at};
pub use text::render_text as text;

/// Terminal display options, determined by `cli`.
#[derive(Clone, Copy, Debug)]
pub struct TableDisplayOptions {
    /// The terminal width in columns.
    pub width: usize,
    /// Use ASCII symbols. Names from manifests are unchanged.
    pub ascii: bool,
}
