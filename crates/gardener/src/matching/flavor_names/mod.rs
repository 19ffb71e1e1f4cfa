//! Gives each flavor of a profile one short name, such as `amd64 nvidia`.
//!
//! A flavor is identified by its effective capabilities, so it has the same name in every version.

mod formatter;
mod tree;

use std::collections::HashMap;

pub use self::formatter::NameFormatter;
use cpcap_base::model::cloudprofile::{Capabilities, Capability};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Span;

use self::tree::FlavorTree;
use super::{IndexedImageVersion, Matcher};
use crate::capability::CapabilityRow;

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
    #[doc(hidden)]
    pub fn flavor_name(&self, version: &IndexedImageVersion<'_, '_>, index: usize) -> &str {
        let names = self.flavor_names();
        &names.flavors[names.by_class[version.class.0][index]].name
    }

    /// Names a flavor as it is written, whether or not a version of the profile has it.
    #[doc(hidden)]
    pub fn name_capabilities(&self, flavor: &Capabilities<'t>) -> String {
        if self.vocabulary.is_empty() {
            Self::name_implied(flavor)
        } else {
            self.name_row(&self.layout.row(flavor))
        }
    }

    /// Like [`Self::name_capabilities`], for capabilities without a location.
    #[doc(hidden)]
    pub fn name_values(&self, flavor: &[(&'t str, Vec<&'t str>)]) -> String {
        self.name_capabilities(&build_capabilities(flavor))
    }

    /// Like [`Self::name_pair`], for capabilities without a location.
    #[doc(hidden)]
    pub fn name_value_pair(
        &self,
        flavors: Revisions<&[(&'t str, Vec<&'t str>)]>,
    ) -> Revisions<String> {
        if self.vocabulary.is_empty() {
            return flavors.map(|flavor| self.name_values(flavor));
        }
        self.name_pair(flavors.map(|flavor| self.layout.row(&build_capabilities(flavor))).as_ref())
    }

    /// Names two flavors that are compared. If their usual names would contrast the values of different
    /// capabilities, both are named by the capabilities in which they differ.
    #[doc(hidden)]
    pub fn name_pair(&self, rows: Revisions<&CapabilityRow<'t>>) -> Revisions<String> {
        let formatter = NameFormatter::new(&self.layout);
        let mut named = rows.map(|row| self.select_capabilities(row, &formatter));
        let differing = self.layout.differing(rows.old, rows.new);
        let (mut shown, one_sided): (Vec<usize>, Vec<usize>) = (named.old.iter().chain(&named.new))
            .partition(|index| named.old.contains(index) && named.new.contains(index));
        if one_sided.iter().any(|index| !differing.contains(index))
            && !shown.iter().any(|index| differing.contains(index))
        {
            shown.extend(differing);
            shown.sort_unstable();
            shown.dedup();
            named = Revisions::new(shown.clone(), shown);
        }
        rows.zip(named).map(|(row, capabilities)| formatter.format(row, &capabilities))
    }

    /// Names an entry in the legacy format by the values that its provider derives from it.
    #[doc(hidden)]
    pub fn name_implied(flavor: &[Capability<'_>]) -> String {
        let values = flavor.iter().flat_map(|capability| capability.values.iter());
        let values: Vec<&str> = values.map(|value| value.value).collect();
        if values.is_empty() { UNRESTRICTED.to_owned() } else { values.join(" ") }
    }

    /// Names any flavor. One that the profile lacks is named after the most similar one that it has,
    /// plus the differences.
    #[doc(hidden)]
    pub fn name_row(&self, row: &CapabilityRow<'t>) -> String {
        let formatter = NameFormatter::new(&self.layout);
        formatter.format(row, &self.select_capabilities(row, &formatter))
    }

    /// Returns the capabilities in the name of any flavor.
    fn select_capabilities(
        &self,
        row: &CapabilityRow<'t>,
        formatter: &NameFormatter<'_, 't>,
    ) -> Vec<usize> {
        let flavors = &self.flavor_names().flavors;
        let Some(mut similar) =
            flavors.iter().min_by_key(|flavor| self.list_differences(row, flavor).len())
        else {
            return self.layout.differing(row, &self.layout.row(&Capabilities::new()));
        };
        let mut capabilities = similar.capabilities.clone();
        loop {
            let differences = self.list_differences(row, similar);
            if differences.is_empty() {
                return similar.capabilities.clone();
            }
            capabilities.extend(differences);
            capabilities.sort_unstable();
            capabilities.dedup();
            let name = formatter.format(row, &capabilities);
            let Some(namesake) = flavors.iter().find(|flavor| flavor.name == name) else {
                return capabilities;
            };
            let remaining = self.list_differences(row, namesake);
            if remaining.iter().all(|index| capabilities.contains(index)) {
                return capabilities;
            }
            similar = namesake;
        }
    }

    /// Returns the capabilities in which `row` differs from a flavor of the profile.
    fn list_differences(&self, row: &CapabilityRow<'t>, flavor: &NamedFlavor) -> Vec<usize> {
        let (version, index) = flavor.origin;
        self.layout.differing(row, &self.versions[version].flavors[index])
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
            let rows = &matcher.versions[version].flavors;
            let mut indices: Vec<usize> = Vec::with_capacity(rows.len());
            for (index, row) in rows.iter().enumerate() {
                let position = positions.entry(row).or_insert_with(|| {
                    origins.push((version, index));
                    tree.rows.push(row);
                    tree.versions.push(Vec::new());
                    origins.len() - 1
                });
                indices.push(*position);
            }
            by_class.push(indices);
        }
        for (index, version) in matcher.versions.iter().enumerate() {
            for &flavor in &by_class[version.class.0] {
                tree.versions[flavor].push(index);
            }
        }
        // Flavors that tie are one flavor.
        for versions in &mut tree.versions {
            versions.dedup();
        }
        Self { flavors: name_flavors(&tree, origins), by_class }
    }
}

fn build_capabilities<'t>(flavor: &[(&'t str, Vec<&'t str>)]) -> Capabilities<'t> {
    let span = Span::default();
    let capabilities = flavor.iter().map(|(name, values)| Capability {
        name: Spanned::new(*name, span),
        values: Spanned::new(values.iter().map(|value| Spanned::new(*value, span)).collect(), span),
    });
    capabilities.collect()
}

/// `origins` has the [`NamedFlavor::origin`] of each flavor of the tree.
fn name_flavors(tree: &FlavorTree<'_, '_>, origins: Vec<(usize, usize)>) -> Vec<NamedFlavor> {
    let formatter = NameFormatter::new(tree.layout);
    let mut selections = tree.select_capabilities(true);
    tree.prefer_unique_values(&mut selections, &formatter);
    if selections.iter().any(|capabilities| capabilities.len() > MAX_CAPABILITIES) {
        selections = tree.select_capabilities(false);
    }
    let mut flavors = Vec::with_capacity(origins.len());
    for ((origin, capabilities), row) in origins.into_iter().zip(selections).zip(&tree.rows) {
        let name = formatter.format(row, &capabilities);
        flavors.push(NamedFlavor { origin, capabilities, name });
    }
    flavors
}
