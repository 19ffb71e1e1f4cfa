//! Measures `status.cloudProfileSpec` as JSON, without `providerConfig`. A project costs only the
//! entries that it names, because the rest has the same size as in an empty one.

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::shared_list::Named;
use cpcap_base::release::GardenerRelease;
use serde_json::{Map, Value as Json};

use super::render::{RawObject, render_alone, render_spec, render_without};
use super::{MergeBase, alone};

/// The large fields that a project cannot change.
const INHERITED_FIELDS: &[&str] = &["regions"];

/// Returns the size of the status of an empty NamespacedCloudProfile.
pub fn measure_alone(parent: &CloudProfile<'_>, raw: RawObject<'_>) -> u64 {
    measure(&render_alone(&alone(parent), raw))
}

/// Returns the bytes that `child` adds to [`measure_alone`]. It must be in the parent's format.
pub fn measure_difference<'t>(
    release: GardenerRelease,
    (parent, raw_parent): (&CloudProfile<'t>, RawObject<'_>),
    (child, raw_child): (&CloudProfile<'t>, RawObject<'_>),
) -> i64 {
    let mut named = parent.clone();
    named.machine_types.value =
        parent.machine_types.select(child.machine_types.iter().map(Named::name));
    let is_named = |name: &str| child.kubernetes_versions.iter().any(|own| *own.version == name);
    let mut is_first = true;
    // Without the first entry, the list could lose its brackets.
    named
        .kubernetes_versions
        .value
        .retain(|entry| std::mem::take(&mut is_first) || is_named(*entry.version));
    for image in &mut named.machine_images.value {
        let own = child.machine_images.iter().filter(|own| *own.name == *image.name);
        let versions = own.flat_map(|own| own.versions.iter()).map(Named::name);
        image.versions.value = image.versions.select(versions);
    }
    let before = render_spec(&alone(&named).profile, raw_parent, raw_parent, INHERITED_FIELDS);
    let merged = MergeBase::new(named).merge(release, child);
    let after = render_without(&merged, raw_parent, raw_child, INHERITED_FIELDS);
    measure(&after).cast_signed() - measure(&before).cast_signed()
}

fn measure(spec: &Map<String, Json>) -> u64 {
    serde_json::to_string(spec).map_or(0, |text| text.len() as u64)
}
