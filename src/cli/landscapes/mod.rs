//! Loads the manifests of each landscape from plain files, kustomizations, Helm charts and Flux.

mod content;
mod deployer_gaps;
mod deployers;
mod discovery;
mod error;
mod failures;
mod flux;
mod flux_jobs;
mod flux_values;
mod gaps;
mod helm;
mod inventory;
mod kustomize;
mod loader;
mod mentions;
mod preview;
mod proposal;
mod render;
mod rendered;
mod review;
mod secrets;
mod selection;
mod sources;
mod summary;
mod variables;
mod workspace;

pub(super) use loader::LandscapeManifests;
pub(super) use mentions::find_unevaluated_mentions;
pub(super) use preview::{LandscapePreview, RenderedLandscape};
pub(super) use proposal::propose_landscapes;
pub(super) use selection::select_landscapes;
pub(super) use workspace::Workspace;
