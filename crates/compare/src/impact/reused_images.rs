//! Finds a provider image that a change takes from another version.

use std::collections::HashMap;

use cpcap_gardener::provider::lookup::references::{
    ReferenceUse, are_different_releases, list_references,
};
use cpcap_gardener::shoot::ImageVersion;

use super::ProfileRevision;
use super::causes::ProfileComparison;
use super::releases::{ReleaseEffectKind, ReleaseImpact};

/// Reports the first reference of a version that the base has for exactly one other release.
/// `provider/shared-artifact` reports it instead if it is pinned, and that release still has it.
pub(super) fn find_reused_image<'a>(
    ProfileComparison { old, new, .. }: ProfileComparison<'_, 'a>,
    (image, version): ImageVersion<'a>,
) -> Option<ReleaseImpact<'a>> {
    let fields = &new.usable.artifacts.as_ref()?.provider.fields;
    let references = list_uses(new, image);
    let mut owners: HashMap<_, Vec<&str>> = HashMap::new();
    for (owner, usage) in list_uses(old, image) {
        owners.entry(identify(&usage)).or_default().push(owner);
    }
    references.iter().filter(|(owner, _)| *owner == version).find_map(|(_, usage)| {
        let owners = owners.get(&identify(usage))?;
        let other = owners[0];
        let is_of_one_release = owners.iter().all(|owner| {
            are_different_releases(owner, version) && !are_different_releases(owner, other)
        });
        let is_reported = || {
            usage.is_pinned(fields)
                && references
                    .iter()
                    .any(|(owner, known)| *owner == other && identify(known) == identify(usage))
        };
        if !is_of_one_release || usage.is_alias() || is_reported() {
            return None;
        }
        let kind = ReleaseEffectKind::ReusedImage(other.to_owned());
        let impact = ReleaseImpact::new(kind, (image, version), new);
        Some(ReleaseImpact { place: new.place(usage.artifact.span), ..impact }.compared_with(other))
    })
}

fn identify<'a>(usage: &ReferenceUse<'a>) -> (&'static str, &'a str) {
    (usage.field, *usage.artifact)
}

/// Returns the references of all versions of an image.
fn list_uses<'a>(profile: &ProfileRevision<'a>, image: &str) -> Vec<(&'a str, ReferenceUse<'a>)> {
    let mut uses = Vec::new();
    let Some(artifacts) = &profile.usable.artifacts else {
        return uses;
    };
    for (_, _, entry) in artifacts.config.entries().filter(|(_, listed, _)| *listed.name == image) {
        let references =
            list_references(&artifacts.provider.fields, profile.matcher.vocabulary(), entry);
        uses.extend(references.into_iter().map(|usage| (*entry.version, usage)));
    }
    uses
}
