//! Gives each flavor of a profile one short name, such as `amd64 nvidia`.
//!
//! A flavor is identified by its effective capabilities, so it has the same name in every version.

mod formatter;
mod tree;

use std::collections::HashMap;

pub(crate) use self::formatter::NameFormatter;
use self::tree::FlavorTree;
use super::{IndexedImageVersion, Matcher};
use crate::base::model::cloudprofile::{Capabilities, Capability};
use crate::base::model::cursor::Spanned;
use crate::base::source::Span;
use crate::gardener::capability::CapabilityRow;

/// If a name would have more capabilities than this, brevity outranks clarity.
const MAX_CAPABILITIES: usize = 5;

/// The name of a flavor that nothing sets apart.
const UNRESTRICTED: &str = "any";

#[derive(Debug)]
pub(super) struct FlavorNames {
    flavors: Vec<NamedFlavor>,
    /// Indices into `flavors`, by version class and flavor index.
    by_class: Vec<Vec<usize>>,
}

#[derive(Debug)]
struct NamedFlavor {
    /// The index of a version that has the flavor, and the flavor's index in it.
    origin: (usize, usize),
    /// The capabilities in the name.
    capabilities: Vec<usize>,
    name: String,
}

impl<'t> Matcher<'_, 't> {
    /// Returns the name of a version's flavor.
    pub(crate) fn flavor_name(&self, version: &IndexedImageVersion<'_, '_>, index: usize) -> &str {
        let names = self.flavor_names();
        &names.flavors[names.by_class[version.class][index]].name
    }

    /// Names a flavor as it is written, whether or not a version of the profile has it.
    pub(crate) fn name_capabilities(&self, flavor: &Capabilities<'t>) -> String {
        if self.vocabulary.is_empty() {
            Self::name_implied(flavor)
        } else {
            self.name_row(&self.layout.row(flavor))
        }
    }

    /// Like [`Self::name_capabilities`], for capabilities without a location.
    pub(crate) fn name_values(&self, flavor: &[(&'t str, Vec<&'t str>)]) -> String {
        let span = Span::default();
        let capabilities = flavor.iter().map(|(name, values)| Capability {
            name: Spanned::new(*name, span),
            values: Spanned::new(
                values.iter().map(|value| Spanned::new(*value, span)).collect(),
                span,
            ),
        });
        self.name_capabilities(&capabilities.collect())
    }

    /// Names an entry in the legacy format by the values that its provider derives from it.
    pub(crate) fn name_implied(flavor: &[Capability<'_>]) -> String {
        let values = flavor.iter().flat_map(|capability| capability.values.iter());
        let values: Vec<&str> = values.map(|value| value.value).collect();
        if values.is_empty() { UNRESTRICTED.to_owned() } else { values.join(" ") }
    }

    /// Names any flavor. One that the profile lacks is named after the most similar one that it has,
    /// plus the differences.
    pub(crate) fn name_row(&self, row: &CapabilityRow<'t>) -> String {
        let flavors = &self.flavor_names().flavors;
        let list_differences = |flavor: &NamedFlavor| {
            let (version, index) = flavor.origin;
            self.layout.differing(row, &self.versions[version].flavors[index])
        };
        let formatter = NameFormatter::new(&self.layout);
        let Some(mut similar) = flavors.iter().min_by_key(|flavor| list_differences(flavor).len())
        else {
            let capabilities = self.layout.differing(row, &self.layout.row(&Capabilities::new()));
            return formatter.format(row, &capabilities);
        };
        let mut capabilities = similar.capabilities.clone();
        loop {
            let differences = list_differences(similar);
            if differences.is_empty() {
                return similar.name.clone();
            }
            capabilities.extend(differences);
            capabilities.sort_unstable();
            capabilities.dedup();
            let name = formatter.format(row, &capabilities);
            let is_new = |index: &usize| !capabilities.contains(index);
            match flavors.iter().find(|flavor| flavor.name == name) {
                Some(namesake) if list_differences(namesake).iter().any(is_new) => {
                    similar = namesake;
                }
                _ => return name,
            }
        }
    }

    fn flavor_names(&self) -> &FlavorNames {
        self.flavor_names.get_or_init(|| FlavorNames::new(self))
    }
}

impl FlavorNames {
    fn new(matcher: &Matcher<'_, '_>) -> Self {
        let mut positions = HashMap::new();
        let mut origins = Vec::new();
        let mut tree = FlavorTree {
            layout: &matcher.layout,
            rows: Vec::new(),
            versions: Vec::new(),
            images: matcher.versions.iter().map(|version| version.image_index).collect(),
        };
        let mut by_class = Vec::new();
        for &version in &matcher.version_classes {
            let rows = matcher.versions[version].flavors.iter().enumerate();
            let indices = rows.map(|(index, row)| {
                *positions.entry(row).or_insert_with(|| {
                    origins.push((version, index));
                    tree.rows.push(row);
                    tree.versions.push(Vec::new());
                    origins.len() - 1
                })
            });
            by_class.push(indices.collect::<Vec<_>>());
        }
        for (index, version) in matcher.versions.iter().enumerate() {
            by_class[version.class].iter().for_each(|flavor| tree.versions[*flavor].push(index));
        }
        // Flavors that tie are one flavor.
        tree.versions.iter_mut().for_each(Vec::dedup);
        let formatter = NameFormatter::new(&matcher.layout);
        let mut selections = tree.select_capabilities(true);
        tree.prefer_unique_values(&mut selections, &formatter);
        if selections.iter().any(|capabilities| capabilities.len() > MAX_CAPABILITIES) {
            selections = tree.select_capabilities(false);
        }
        let flavors = origins.into_iter().zip(selections).zip(&tree.rows).map(
            |((origin, capabilities), row)| {
                let name = formatter.format(row, &capabilities);
                NamedFlavor { origin, capabilities, name }
            },
        );
        Self { flavors: flavors.collect(), by_class }
    }
}
