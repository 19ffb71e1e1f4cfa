//! The language features, as pure functions from buffer contents to LSP types. They use the same
//! analysis as the commands and know nothing about the transport.

mod actions;
mod blocks;
pub mod check;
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
pub use actions::{ActionRequest, FIX_ALL, FileRewrites, SHOW_PAGE, actions};
pub use completions::completions;
pub use diagnostics::{ConfigDiagnostic, config_diagnostics, diagnostics};
pub use hints::hints;
pub use hover::hover;
pub use lenses::lenses;
pub use links::{links, page};
pub use navigation::{definitions, highlights, references};
pub use options::{HintOptions, SECTION};
pub use outline::{folds, selections, symbols};
pub use positions::{PositionConverter, PositionEncoding};
pub use rename::{RenameError, renamable, rename};
pub use text::apply_changes;
pub use view::{DocumentAnalysis, analyze_document, has_shoots};
pub use workspace_edit::DocumentUris;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ActionRequest as Asked, ConfigDiagnostic as Fault, DocumentAnalysis as View,
    DocumentUris as Names, FileRewrites as Ask, HintOptions as Options,
    PositionConverter as Positions, PositionEncoding as Encoding, analyze_document as view,
    apply_changes as edited, config_diagnostics as faults,
};
