//! Resolves a worker pool against a profile.

use crate::analysis::forecast::build_pool_setup;
use crate::analysis::messages::artifacts::format_fields;
use crate::analysis::messages::flavors::name_selection;
use crate::base::model::shoot::{Shoot, Worker};
use crate::compare::impact::revision::describe_selection;
use crate::compare::impact::{ChangeValue, ProfileRevision};
use crate::gardener::image_selection::{ImageSelector, PoolPlacement};
use crate::gardener::provider::lookup::MissingArtifact;

/// The compatibility, flavor and provider image of a worker pool.
#[derive(Default)]
pub(super) struct PoolImageSelection {
    pub is_compatible: bool,
    pub flavor: Option<ChangeValue>,
    pub flavor_name: String,
    pub artifact: Option<String>,
    /// Why there is no provider image, if that is certain.
    pub missing: Option<MissingArtifact>,
}

pub(super) fn select_pool_image<'a>(
    revision: &ProfileRevision<'a>,
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
) -> PoolImageSelection {
    let Some(image) = &worker.image else {
        return PoolImageSelection::default();
    };
    let name = *image.name;
    let version = image.version.unwrap_or_default();
    let machine = revision.matcher.find_machine(*worker.machine_type);
    let Some((machine, index)) = machine.zip(revision.versions.get(&(name, version))) else {
        return PoolImageSelection::default();
    };
    let matcher = revision.matcher;
    let version = &matcher.versions()[*index];
    let pool = PoolPlacement::for_worker(shoot, worker);
    let selector = ImageSelector { matcher, catalog: revision.catalog.as_ref() };
    let image = selector.select(&matcher.machines()[machine], version, pool);
    if !image.is_compatible || !version.architectures.contains(&pool.architecture) {
        return PoolImageSelection::default();
    }
    let flavor = describe_selection(version, &image.flavor);
    let flavor_name = name_selection(matcher, version, &image.flavor)
        .unwrap_or_else(|| pool.architecture.to_owned());
    let (artifact, missing) = match image.artifact {
        None => (None, None),
        Some(Ok(artifact)) => {
            let setup =
                build_pool_setup(revision.usable, Some(revision.machine_type(machine)), &artifact);
            (Some(format_fields(&setup.list_fields())), None)
        }
        Some(Err(missing)) => (None, Some(missing).filter(MissingArtifact::is_certain)),
    };
    PoolImageSelection { is_compatible: true, flavor, flavor_name, artifact, missing }
}
