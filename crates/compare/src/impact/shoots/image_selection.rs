//! Resolves a worker pool against a profile.

use cpcap_analysis::forecast::build_pool_setup;
use cpcap_analysis::forecast::list_setup_fields;
use cpcap_analysis::messages::artifacts::format_fields;
use cpcap_analysis::messages::flavors::name_selection;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_gardener::image_selection::{ImageSelector, PoolPlacement};
use cpcap_gardener::provider::lookup::MissingArtifact;

use crate::impact::revision::describe_selection;
use crate::impact::{ChangeValue, ProfileRevision};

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
            (Some(format_fields(&list_setup_fields(&setup))), None)
        }
        Some(Err(missing)) => (None, Some(missing).filter(MissingArtifact::is_certain)),
    };
    PoolImageSelection { is_compatible: true, flavor, flavor_name, artifact, missing }
}
