//! kubevirt: a source URL for each version (`docs/gardener/providers/kubevirt.md`). Its webhook
//! ignores fields that it does not know, and prints paths from `providerConfig`.

use crate::base::model::path::Path;
use crate::gardener::provider::Provider;
use crate::gardener::provider::checks::{Checks, Decoding};
use crate::gardener::provider::config::{ArchitectureAt, Fields};
use crate::gardener::provider::fault::Faults;
use crate::gardener::provider::mapping::{self, Mapping};
use crate::gardener::provider::schema;
use crate::gardener::provider::unversed::{self, Known};

pub static PROVIDER: Provider = Provider {
    name: "kubevirt",
    title: "KubeVirt",
    api_version: "kubevirt.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::KUBEVIRT_CLOUDPROFILECONFIG),
    fields: Fields {
        references: &["sourceURL"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Nowhere,
    },
    checks: Checks {
        decoding: Decoding::Lenient,
        relative: true,
        ..Checks::WEBHOOK
    },
    validate,
    ..unversed::BASE
};

fn validate<'t>(mapping: &Mapping<'_, 't>, faults: &mut Faults<'t>) {
    let images = Path::new("machineImages");
    mapping::some_images(mapping.config, &images, faults);
    Known::new(mapping.core).compare(&mapping.config.images, "sourceURL", &images, faults);
}
