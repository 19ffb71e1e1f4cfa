//! Finds the flavors of a version that begin to share a provider image.

use std::collections::HashSet;

use cpcap_base::model::cursor::Spanned;
use cpcap_base::yaml::template;

use super::succession::FlavorPairing;
use crate::capability::{ARCHITECTURE, BitLayout, CapabilityRow};
use crate::matching::{IndexedImageVersion, Matcher};
use crate::provider::lookup::Catalog;

/// The fields that identify a provider image.
type ImageFields<'t> = Vec<(&'static str, Spanned<&'t str>)>;

/// An image version, and the provider images of its profile.
#[derive(Clone, Copy)]
pub struct MappedVersion<'m, 't> {
    pub version: &'m IndexedImageVersion<'m, 't>,
    pub catalog: &'m Catalog<'m, 't>,
}

/// Two flavors that have the same provider image in some region.
pub struct SharedImage<'t> {
    /// The flavor that `providerConfig` lists first, and its reference.
    pub first: (CapabilityRow<'t>, Spanned<&'t str>),
    pub second: (CapabilityRow<'t>, Spanned<&'t str>),
    /// Whether the earlier version has both flavors, with different images.
    pub were_distinct: bool,
}

impl<'t> SharedImage<'t> {
    /// Whether these are the two flavors, in either order.
    fn is_between(&self, first: &CapabilityRow<'t>, second: &CapabilityRow<'t>) -> bool {
        let rows = (&self.first.0, &self.second.0);
        rows == (first, second) || rows == (second, first)
    }
}

/// Returns the pairs of flavors that share an image in the `later` version, but not in the `earlier` one.
pub fn find_newly_shared_images<'t>(
    matcher: &Matcher<'_, 't>,
    earlier: MappedVersion<'_, 't>,
    later: MappedVersion<'_, 't>,
) -> Vec<SharedImage<'t>> {
    let mut shared = list_shared_images(matcher, later);
    if shared.is_empty() {
        return shared;
    }
    let shared_before = list_shared_images(matcher, earlier);
    let pairing = FlavorPairing::new(matcher, earlier.version, later.version, &[]);
    shared.retain_mut(|image| {
        let first = find_earlier_row(&pairing, later.version, &image.first.0);
        let second = find_earlier_row(&pairing, later.version, &image.second.0);
        let (Some(first), Some(second)) = (first, second) else {
            return true;
        };
        image.were_distinct = true;
        !shared_before.iter().any(|before| before.is_between(first, second))
    });
    shared
}

/// Returns the flavor of the earlier version that a `row` of the `later` one stands for.
fn find_earlier_row<'p, 't>(
    pairing: &'p FlavorPairing<'t>,
    later: &IndexedImageVersion<'_, 't>,
    row: &CapabilityRow<'t>,
) -> Option<&'p CapabilityRow<'t>> {
    let index = later.flavors.iter().position(|flavor| flavor == row)?;
    Some(&pairing.rows[pairing.find_origin(index)?])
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
            for (other, other_fields) in &earlier {
                if !have_same_values(other_fields, &fields) {
                    continue;
                }
                let is_reported = catalog.provider().fields.of_one_architecture.contains(&field)
                    && differ_in_architecture(layout, other, &row);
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

fn have_same_values(first: &ImageFields<'_>, second: &ImageFields<'_>) -> bool {
    first.iter().map(|(_, value)| value.value).eq(second.iter().map(|(_, value)| value.value))
}

fn differ_in_architecture<'t>(
    layout: &BitLayout<'t>,
    first: &CapabilityRow<'t>,
    second: &CapabilityRow<'t>,
) -> bool {
    layout.differing(first, second).iter().any(|index| layout.name(*index) == ARCHITECTURE)
}
