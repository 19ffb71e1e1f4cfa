//! The language features, as pure functions from buffer contents to LSP types. They use the same
//! analysis as the commands and know nothing about the transport.

mod actions;
mod blocks;
pub(crate) mod check;
mod completion_context;
mod completions;
mod diagnostics;
mod fields;
mod flavors;
mod hints;
mod hover;
mod lenses;
mod links;
mod navigation;
mod occurrences;
mod options;
mod outline;
mod pools;
mod positions;
mod rename;
mod snippets;
mod text;
mod values;
mod view;
mod workspace_edit;

#[cfg(test)]
pub(crate) use actions::READINGS;
pub(crate) use actions::{ActionRequest, FIX_ALL, FileRewrites, SHOW_PAGE, actions};
pub use completions::completions;
pub(crate) use diagnostics::{ConfigDiagnostic, config_diagnostics, diagnostics};
pub(crate) use hints::hints;
pub use hover::hover;
pub use lenses::lenses;
pub(crate) use links::{links, page};
pub(crate) use navigation::{definitions, highlights, references};
pub(crate) use options::{HintOptions, SECTION};
pub(crate) use outline::{flatten_symbols, selections};
pub use outline::{folds, symbols};
pub use positions::{PositionConverter, PositionEncoding};
pub use rename::renamable;
pub(crate) use rename::rename;
pub use text::apply_changes;
pub use view::analyze_document;
pub(crate) use view::{DocumentAnalysis, has_shoots};
pub(crate) use workspace_edit::DocumentUris;
