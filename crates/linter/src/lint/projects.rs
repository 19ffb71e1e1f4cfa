//! Finds what the NamespacedCloudProfiles in a run add to their parent, or replace in it.

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_base::model::cloudprofile::{Capabilities, CloudProfile};
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_gardener::matching::ProjectEntries;
use cpcap_gardener::merge;

use super::LintContext;

/// Returns `None` if no child of `parent` has machine types or flavors of its own.
pub(super) fn collect_project_entries<'a>(
    parent: &DecodedObject<'_>,
    run: LintContext<'a>,
) -> Option<ProjectEntries<'a>> {
    let mut entries = ProjectEntries::default();
    let mut known_types = HashSet::new();
    let mut known_flavors = HashSet::new();
    for &item in run.fleet?.objects {
        let Some(child) = as_namespaced(item) else { continue };
        let found = run.parents.find(item, child, run.sources);
        let Some(found) = found.filter(|found| found.parent.item.is_same_object(parent)) else {
            continue;
        };
        let vocabulary = &found.parent.vocabulary;
        if !child.spec.machine_types.is_empty() {
            let mut spec = NamespacedCloudProfile::read(item.cursor().elsewhere()).spec;
            merge::apply_defaults(&mut spec);
            merge::convert_to_parent_format(&mut spec, vocabulary);
            for machine in spec.machine_types.value.to_mut().drain(..) {
                let values = list_values(&machine.capabilities);
                if known_types.insert((
                    *machine.name,
                    *machine.architecture,
                    *machine.usable,
                    values,
                )) {
                    entries.owners.entry(*machine.name).or_insert_with(|| item.object.qualified());
                    entries.machine_types.push(machine);
                }
            }
        }
        let mut versions = child.spec.machine_images.iter().flat_map(|image| image.versions.iter());
        if !vocabulary.is_empty() && versions.any(merge::replaces_parent_version) {
            let extension = run.parents.provided(item, run.sources);
            let mut spec = ProfileExtension::spec_of_child(extension.as_ref(), child, vocabulary);
            merge::convert_to_parent_format(&mut spec, vocabulary);
            let versions = spec.machine_images.iter().flat_map(|image| image.versions.iter());
            for flavor in versions.flat_map(|version| version.capability_flavors.iter()) {
                if known_flavors.insert(list_values(&flavor.capabilities)) {
                    entries.flavors.push(flavor.capabilities.clone());
                }
            }
        }
    }
    (!entries.machine_types.is_empty() || !entries.flavors.is_empty()).then_some(entries)
}

/// Whether `item` is a NamespacedCloudProfile that defines an image version which its parent has too.
pub(super) fn replaces_version(item: &DecodedObject<'_>, run: LintContext<'_>) -> bool {
    let Some(child) = as_namespaced(item) else {
        return false;
    };
    let Some(found) = run.parents.find(item, child, run.sources) else {
        return false;
    };
    child.spec.machine_images.iter().any(|image| {
        image.versions.iter().any(|version| {
            merge::replaces_parent_version(version)
                && has_image_version(&found.parent.profile, *image.name, *version.version())
        })
    })
}

fn has_image_version(profile: &CloudProfile<'_>, image_name: &str, version_name: &str) -> bool {
    profile
        .machine_images
        .iter()
        .filter(|image| *image.name == image_name)
        .flat_map(|image| image.versions.iter())
        .any(|version| *version.version() == version_name)
}

fn list_values<'t>(capabilities: &Capabilities<'t>) -> Vec<(&'t str, &'t str)> {
    let pairs = capabilities.iter().flat_map(|capability| {
        capability.values.iter().map(|value| (*capability.name, value.value))
    });
    pairs.collect()
}
