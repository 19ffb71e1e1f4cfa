//! Lists an image version's provider flavors or architectures with their regional image references.
//! Uses the image lookup's data without performing selection.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashMap};

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;

use crate::capability::{ARCHITECTURE, declared_values};
use crate::merge::architecture_only;
use crate::provider::lookup::{Artifact, Catalog, LookupStrategy};

/// A provider flavor or its legacy equivalent.
#[derive(Clone, Debug)]
pub struct FlavorListing<'t> {
    /// The index in `capabilityFlavors`, or `None` for a legacy or missing entry.
    pub flavor: Option<usize>,
    /// The explicit or implied capabilities, or `None` if the image applies to all machine types.
    pub capabilities: Option<Capabilities<'t>>,
    /// The image references, each with its index in the requested regions, in that order.
    pub artifacts: Vec<(usize, Artifact<'t>)>,
}

/// Identifies a row by flavor index and span, or by implied legacy capabilities. The last element
/// distinguishes otherwise equal rows.
type ListingKey<'t> = (Option<(usize, Span)>, Vec<(&'t str, Vec<&'t str>)>, usize);

/// A row and its image reference in one region.
type RegionListing<'a, 't> = (ListingKey<'t>, Option<Cow<'a, Capabilities<'t>>>, Artifact<'t>);

impl<'a, 't> Catalog<'a, 't> {
    /// Like [`Self::listing`], but only the rows have capabilities.
    pub fn list_references(
        &self,
        image: &str,
        version: &str,
        architectures: &[&'t str],
        regions: &[&str],
    ) -> Vec<FlavorListing<'t>> {
        let mut positions: HashMap<ListingKey<'t>, usize> = HashMap::new();
        let mut keys: Vec<ListingKey<'t>> = Vec::new();
        let mut lines: Vec<FlavorListing<'t>> = Vec::new();
        let mut add = |region: Option<usize>, region_lines: Vec<RegionListing<'a, 't>>| {
            for (index, (key, capabilities, artifact)) in region_lines.into_iter().enumerate() {
                // Most regions have the rows of the first one, which saves hashing their keys.
                let position = if keys.get(index) == Some(&key) {
                    index
                } else {
                    *positions.entry(key.clone()).or_insert(lines.len())
                };
                if position == lines.len() {
                    lines.push(FlavorListing {
                        flavor: key.0.map(|(flavor, _)| flavor),
                        capabilities: capabilities.map(Cow::into_owned),
                        artifacts: Vec::new(),
                    });
                    keys.push(key);
                }
                lines[position].artifacts.extend(region.map(|region| (region, artifact)));
            }
        };
        let lines_in = |region: &str| self.list_in_region(image, version, region, architectures);
        if self.is_regional() {
            let mapped: BTreeSet<&str> = self.named_regions(image, version).into_iter().collect();
            // All unmapped regions share the same result.
            let mut fallback = None;
            for (index, region) in regions.iter().enumerate() {
                if mapped.contains(region) {
                    add(Some(index), lines_in(region));
                } else {
                    add(Some(index), fallback.get_or_insert_with(|| lines_in(region)).clone());
                }
            }
            // Include rows that exist only in other regions.
            let requested: BTreeSet<&str> = regions.iter().copied().collect();
            for region in mapped.difference(&requested) {
                add(None, lines_in(region));
            }
            let architecture = |line: &FlavorListing<'t>| {
                line.capabilities
                    .as_ref()
                    .and_then(|capabilities| declared_values(capabilities, ARCHITECTURE).first())
                    .map(|value| value.value)
            };
            lines.stable_sort_by_key(|line| {
                (line.flavor, line.flavor.is_none().then(|| architecture(line)))
            });
        } else {
            add(Some(0), lines_in(""));
        }
        for architecture in architectures {
            if !lines.iter().any(|line| self.is_for(line, architecture)) {
                let architecture = Spanned::new(*architecture, Span::default());
                lines.push(FlavorListing {
                    flavor: None,
                    capabilities: Some(vec![architecture_only(architecture)]),
                    artifacts: Vec::new(),
                });
            }
        }
        lines
    }

    /// Whether a row applies to the given architecture.
    #[must_use]
    pub fn is_for(&self, line: &FlavorListing<'t>, architecture: &str) -> bool {
        let Some(capabilities) = &line.capabilities else {
            return true;
        };
        let values = self
            .vocabulary()
            .defaulted(capabilities, ARCHITECTURE)
            .unwrap_or_else(|| declared_values(capabilities, ARCHITECTURE));
        values.iter().any(|value| value.value == architecture)
    }

    /// Whether an image reference is the global fallback for regions without a mapping.
    #[must_use]
    pub fn is_fallback(&self, artifact: &Artifact<'_>) -> bool {
        self.provider()
            .fields
            .in_region
            .is_some_and(|field| artifact.names().all(|(name, _)| name != field))
    }

    fn list_in_region(
        &self,
        image: &str,
        version: &str,
        region: &str,
        architectures: &[&'t str],
    ) -> Vec<RegionListing<'a, 't>> {
        let without_flavors = |architecture: &str| {
            let candidate =
                self.lookup_without_flavors(image, version, region, architecture)?.ok()?;
            Some(self.artifact_without_flavors(&candidate))
        };
        if matches!(self.provider().lookup.way, LookupStrategy::Entries(_)) {
            let line = |architecture: &&'t str| {
                let artifact = without_flavors(architecture)?;
                let capabilities =
                    vec![architecture_only(Spanned::new(*architecture, artifact.at))];
                Some((
                    (None, without_spans(&capabilities), 0),
                    Some(Cow::Owned(capabilities)),
                    artifact,
                ))
            };
            return architectures.iter().filter_map(line).collect();
        }
        if self.is_direct() {
            let line = |artifact| ((None, Vec::new(), 0), None, artifact);
            return without_flavors("").map(line).into_iter().collect();
        }
        let mut occurrences: HashMap<Vec<(&'t str, Vec<&'t str>)>, usize> = HashMap::new();
        let mut lines = Vec::new();
        for candidate in self.candidates(image, version, region).unwrap_or_default() {
            let key = match candidate.flavor {
                Some(flavor) => (Some((flavor, candidate.at)), Vec::new(), 0),
                None => {
                    let description = without_spans(&candidate.capabilities);
                    let number = occurrences.entry(description.clone()).or_default();
                    *number += 1;
                    (None, description, *number)
                }
            };
            let artifact = self.artifact_without_flavors(&candidate);
            lines.push((key, Some(candidate.capabilities), artifact));
        }
        lines
    }
}

fn without_spans<'t>(capabilities: &Capabilities<'t>) -> Vec<(&'t str, Vec<&'t str>)> {
    capabilities
        .iter()
        .map(|capability| {
            (*capability.name, capability.values.iter().map(|value| value.value).collect())
        })
        .collect()
}
