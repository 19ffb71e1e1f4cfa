//! Finds the flavors of a version that begin to share a provider image.

use std::collections::HashSet;

use super::succession::FlavorPairing;
use crate::base::model::cursor::Spanned;
use crate::base::yaml::template;
use crate::gardener::capability::{ARCHITECTURE, CapabilityRow};
use crate::gardener::matching::{IndexedImageVersion, Matcher};
use crate::gardener::provider::lookup::Catalog;

/// The fields that identify a provider image.
type ImageFields<'t> = Vec<(&'static str, Spanned<&'t str>)>;

/// An image version, and the provider images of its profile.
#[derive(Clone, Copy)]
pub(crate) struct MappedVersion<'m, 't> {
    pub version: &'m IndexedImageVersion<'m, 't>,
    pub catalog: &'m Catalog<'m, 't>,
}

/// Two flavors that have the same provider image in some region.
pub(crate) struct SharedImage<'t> {
    /// The flavor that `providerConfig` lists first, and its reference.
    pub first: (CapabilityRow<'t>, Spanned<&'t str>),
    pub second: (CapabilityRow<'t>, Spanned<&'t str>),
    /// Whether the earlier version has both flavors, with different images.
    pub were_distinct: bool,
}

/// Returns the pairs of flavors that share an image in the `later` version, but not in the `earlier` one.
pub(crate) fn find_newly_shared_images<'t>(
    matcher: &Matcher<'_, 't>,
    earlier: MappedVersion<'_, 't>,
    later: MappedVersion<'_, 't>,
) -> Vec<SharedImage<'t>> {
    let mut shared = list_shared_images(matcher, later);
    if shared.is_empty() {
        return shared;
    }
    let known = list_shared_images(matcher, earlier);
    let pairing = FlavorPairing::new(matcher, earlier.version, later.version, &[]);
    let find_origin = |row: &CapabilityRow<'t>| {
        let index = later.version.flavors.iter().position(|flavor| flavor == row)?;
        Some(&pairing.rows[pairing.find_origin(index)?])
    };
    shared.retain_mut(|image| {
        let Some((first, second)) = find_origin(&image.first.0).zip(find_origin(&image.second.0))
        else {
            return true;
        };
        image.were_distinct = true;
        !known.iter().any(|known| {
            let rows = (&known.first.0, &known.second.0);
            rows == (first, second) || rows == (second, first)
        })
    });
    shared
}

/// Leaves out the flavors of different architectures if `provider/shared-artifact` reports them.
fn list_shared_images<'t>(
    matcher: &Matcher<'_, 't>,
    MappedVersion { version, catalog }: MappedVersion<'_, 't>,
) -> Vec<SharedImage<'t>> {
    if !catalog.is_by_flavor() || matcher.vocabulary().is_empty() {
        return Vec::new();
    }
    let layout = matcher.layout();
    let image = *version.image.name;
    let name = *version.version.version();
    let mut seen = HashSet::new();
    let mut shared = Vec::new();
    for region in catalog.named_regions(image, name).into_iter().chain([""]) {
        let mut earlier: Vec<(CapabilityRow<'t>, ImageFields<'t>)> = Vec::new();
        for candidate in catalog.candidates(image, name, region).unwrap_or_default() {
            let fields = catalog.names(&candidate);
            let Some(&(field, reference)) = fields.first() else {
                continue;
            };
            if reference.is_empty() || template(*reference).is_some() {
                continue;
            }
            let row = matcher.encode_flavor(version, &candidate.capabilities);
            let values = |fields: &[(&str, Spanned<&'t str>)]| {
                fields.iter().map(|(_, value)| value.value).collect::<Vec<_>>()
            };
            for (other, other_fields) in
                earlier.iter().filter(|(_, other)| values(other) == values(&fields))
            {
                let is_reported = catalog.provider().fields.of_one_architecture.contains(&field)
                    && layout
                        .differing(other, &row)
                        .iter()
                        .any(|index| layout.name(*index) == ARCHITECTURE);
                if *other != row && !is_reported && seen.insert((other.clone(), row.clone())) {
                    shared.push(SharedImage {
                        first: (other.clone(), other_fields[0].1),
                        second: (row.clone(), reference),
                        were_distinct: false,
                    });
                }
            }
            earlier.push((row, fields));
        }
    }
    shared
}
