//! Gives selection rules the flavor map, so that they recommend only what runs.

use cpcap_analysis::landscape::ObjectSpec;
use cpcap_analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use cpcap_gardener::flavor_map::{FlavorMap, MapEvidence, list_regions};
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::Matcher;

use crate::rules::ProfileView;

/// Calls `consume` with the map of a profile. It has provider images only for a CloudProfile with a
/// valid `providerConfig`, because other rules report a missing or invalid one.
pub(super) fn with_flavor_map<'a, T>(
    view: &ProfileView<'a>,
    matcher: &'a Matcher<'a, 'a>,
    consume: impl for<'m> FnOnce(&FlavorMap<'m, 'a>) -> T,
) -> T {
    let profile = matcher.profile();
    let extension = matches!(view.item.body, ObjectSpec::CloudProfile(_)).then(|| {
        ProfileExtension::new(view.item, *profile.provider_type, &view.settings.provider_rules)
    });
    let references = extension
        .flatten()
        .map(|extension| ProfileImageReferences::for_profile(&extension, profile))
        .filter(|found| {
            found.is_there && found.undecodable.is_none() && found.provider.lookup.is_known()
        });
    let catalog = references.as_ref().map(|references| references.catalog(profile));
    let boot_index = BootIndex::new(matcher, &view.item.hardware(profile));
    let evidence = MapEvidence {
        catalog: catalog.as_ref(),
        decode_error: None,
        boot_index: Some(&boot_index),
    };
    consume(&FlavorMap::new(matcher, evidence, list_regions(matcher)))
}
