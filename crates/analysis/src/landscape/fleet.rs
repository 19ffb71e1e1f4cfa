//! Tells whether the Shoots that may use a profile were all read.

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;

use crate::landscape::DecodedObject;

/// Whether an export has the Shoots of all namespaces.
pub fn has_whole_fleet(sources: &Sources) -> bool {
    sources
        .deployment()
        .exports
        .iter()
        .any(|export| export.namespaces.is_none() && export.shoots > 0)
}

/// If users of `profile` may be in a namespace that was not read, describes those that were.
pub fn describe_partial_fleet(profile: &DecodedObject<'_>, sources: &Sources) -> Option<String> {
    let namespaces =
        sources.deployment().exports.iter().find_map(|export| export.namespaces.as_deref())?;
    let is_read = profile.object.kind == ObjectKind::NamespacedCloudProfile
        && namespaces.iter().any(|name| name == profile.object.namespace());
    (!is_read && !has_whole_fleet(sources)).then(|| describe_namespaces(namespaces))
}

pub(super) fn describe_namespaces(namespaces: &[String]) -> String {
    match namespaces.len() {
        count @ 5.. => format!("{count} namespaces"),
        _ => namespaces.join(", "),
    }
}
