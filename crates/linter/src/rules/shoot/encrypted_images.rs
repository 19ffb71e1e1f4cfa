//! On Alibaba Cloud, the pools with an encrypted system disk share one image for each version.

use std::collections::HashMap;

use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::extensions::alicloud;
use cpcap_base::model::shoot::Worker;

use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

/// Reports each encrypted pool that needs another flavor than an earlier one with its version.
pub(super) fn report_shared_images(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    if *view.judged.shoot.provider.provider_type != alicloud::NAME {
        return;
    }
    let mut firsts = HashMap::new();
    for (index, (_, worker)) in view.pools().enumerate() {
        let Some((version, flavor)) = find_encrypted_image(view, worker) else {
            continue;
        };
        let (first, first_flavor) = *firsts.entry(version).or_insert((worker, flavor));
        if flavor != first_flavor {
            reporter.report(report(index, worker, first));
        }
    }
}

/// Returns the indices of a pool's image version and flavor.
fn find_encrypted_image<'a>(view: &ShootView<'a>, worker: &Worker<'a>) -> Option<(usize, usize)> {
    if *worker.volume.as_ref()?.encrypted != Some(true) {
        return None;
    }
    let catalog = view.catalog_if_defaulted()?;
    let machine = catalog.find_machine(*worker.machine_type)?;
    let image = worker.image?;
    let version = catalog.version(*image.name, image.version.unwrap_or_default())?;
    let flavor = view.with_flavor_map(|map| map.find_flavor(machine, version))??;
    Some((version, flavor))
}

fn report(index: usize, worker: &Worker<'_>, first: &Worker<'_>) -> FindingBuilder {
    let message = Message::new(format!(
        "pools {} and {} need different flavors of one version, but share one encrypted image",
        messages::quoted(*first.name),
        messages::quoted(*worker.name)
    ))
    .explain("The API server accepts the Shoot, but the machines of one pool cannot start");
    let path = FieldPath::from("spec.provider.workers").index(index).field("machine").field("type");
    FindingBuilder::new(worker.machine_type.span, path, message)
        .value(*worker.machine_type)
        .also(first.machine_type.span, "the other pool")
        .help("give the pools different image versions, or turn off `volume.encrypted` in one")
}
