//! Loads the manifests of each landscape from plain files, kustomizations, Helm charts and deployers.

mod assembly;
mod coverage;
mod deployers;
mod error;
mod files;
mod init;
mod loading;
mod named;
mod overlay_root;
mod preview;
mod reloader;
mod rendering;
mod scanning;
mod selection;
mod unit_changes;
mod workspace;

pub(crate) use coverage::review::find_added_suppressions;
pub(crate) use deployers::DeployerKind;
pub use error::SourceError;
pub(crate) use files::content::contains_gardener_objects;
pub(crate) use files::content::{
    find_syntax_error, has_nested_object, has_object_document, has_only_objects, is_partial_object,
    kinds_in, object_identities, parse_documents,
};
pub use init::proposal::{Proposal, propose_landscapes};
pub(crate) use loading::globs::SourcePattern;
pub use loading::job_filter::JobFilter;
pub use loading::manifests::LandscapeManifests;
pub(crate) use loading::manifests::move_gaps_to_mistakes;
pub(crate) use named::{
    NamedFiles, NamedSelection, PathRole, describe_compared_base, is_below, load_named_files,
};
pub(crate) use overlay_root::has_unreachable_base;
pub use preview::{FileUsers, LandscapePreview, RenderedLandscape, UnrenderedUser};
pub use rendering::kustomize::is_overlay;
pub(crate) use rendering::render::RenderOptions;
pub use rendering::rendered::name_manifest;
pub(crate) use rendering::requirements::CHART_FILE;
pub use selection::has_hidden_input;
pub(crate) use selection::references::list_missing_profiles;
pub(crate) use selection::{LandscapeQuery, LandscapeSelection, UnlistedFile, select_landscapes};
pub use workspace::Workspace;
pub(crate) use workspace::open_work_tree;
pub use workspace::parts::{LandscapePart, list_possible_users, load_parts, open_listed_tree};
pub use workspace::target_branch::MovedTarget;
