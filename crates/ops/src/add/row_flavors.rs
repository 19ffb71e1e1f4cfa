//! Decides which flavor each row of an artifact table describes.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cpcap_base::hardware_words::includes_value;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};

use super::artifact_table::ArtifactRow;
use super::flavor_keys::{
    FlavorKey, find_replaced, find_undefined, has_several_values, list_conflicts,
};

/// A flavor of the copied version.
pub(super) struct CopiedFlavor {
    pub key: FlavorKey,
    /// The regions in which it has an image, in lower case. `None` stands for a global image.
    pub regions: Vec<Option<String>>,
}

/// The flavor that a row describes.
pub(super) struct RowFlavor {
    pub key: FlavorKey,
    /// The index of the copied flavor that it continues. The row's values override those of that one.
    pub origin: Option<usize>,
}

pub(super) enum RowFlavorError {
    /// The legacy format has no entry with the row's architecture.
    Unknown,
    /// This many copied flavors have the row's values.
    Ambiguous(usize),
    UndefinedValue {
        capability: String,
        value: String,
    },
    /// A new flavor omits a capability that every copied flavor sets, so it would claim every value.
    MissingCapability(String),
}

pub(super) struct FlavorResolver {
    pub copied: Vec<CopiedFlavor>,
    /// The values of `machineCapabilities`. Empty if the copied version has the legacy format.
    pub defined: FlavorKey,
}

impl FlavorResolver {
    /// Returns the capability that a column states.
    pub(super) fn find_capability(&self, column: &str) -> Option<&str> {
        let copied = self.copied.iter().flat_map(|flavor| flavor.key.keys());
        let mut names = self.defined.keys().chain(copied.filter(|name| *name == ARCHITECTURE));
        names.find(|name| name.eq_ignore_ascii_case(column)).map(String::as_str)
    }

    /// Returns the values that a row states, spelled as in the profile.
    pub(super) fn read_values(&self, row: &ArtifactRow) -> FlavorKey {
        let cells = row.cells.iter().filter_map(|(column, text)| {
            let name = self.find_capability(column)?;
            let respell = |value: &str| {
                let defined = self.defined.get(name).into_iter().flatten().map(String::as_str);
                let built_in: &[&str] = if name == ARCHITECTURE { &ARCHITECTURES } else { &[] };
                let known = defined.chain(built_in.iter().copied());
                let matching = match known.clone().find(|known| known.eq_ignore_ascii_case(value)) {
                    Some(same) => vec![same.to_owned()],
                    None => known
                        .filter(|known| includes_value(value, known))
                        .map(str::to_owned)
                        .collect(),
                };
                if matching.is_empty() { vec![value.to_owned()] } else { matching }
            };
            let values = text.split([',', ';', ' ']).filter(|value| !value.is_empty());
            let values: BTreeSet<String> = values.flat_map(respell).collect();
            (!values.is_empty()).then(|| (name.to_owned(), values))
        });
        cells.collect()
    }

    /// Whether a copied flavor has the only architecture that a row states.
    pub(super) fn has_architecture(&self, architecture: &str) -> bool {
        self.copied.iter().any(|flavor| {
            let values = flavor.key.get(ARCHITECTURE).or_else(|| self.defined.get(ARCHITECTURE));
            values.is_none_or(|values| {
                values.iter().any(|value| value.eq_ignore_ascii_case(architecture))
            })
        })
    }

    /// Returns the flavor of each row.
    pub(super) fn resolve(&self, rows: &[&ArtifactRow]) -> Vec<Result<RowFlavor, RowFlavorError>> {
        let matches: Vec<_> = rows
            .iter()
            .map(|row| {
                let stated = self.read_values(row);
                let found = self.find_copied(&stated, row.get("region"));
                (stated, found)
            })
            .collect();
        let is_listed = |index| {
            matches.iter().any(|(_, found)| matches!(found, Ok(Some(origin)) if *origin == index))
        };
        let unlisted: Vec<&FlavorKey> = (0..self.copied.len())
            .filter(|index| !is_listed(*index))
            .map(|index| &self.copied[index].key)
            .collect();
        let build = |(stated, found): (FlavorKey, Result<_, _>)| {
            self.build_flavor(stated, found?, &unlisted)
        };
        matches.into_iter().map(build).collect()
    }

    /// Returns the copied flavor that has all `stated` values, if any.
    fn find_copied(
        &self,
        stated: &FlavorKey,
        region: Option<&str>,
    ) -> Result<Option<usize>, RowFlavorError> {
        let mut candidates: Vec<usize> = (0..self.copied.len())
            .filter(|index| list_conflicts(&self.copied[*index].key, stated).is_empty())
            .collect();
        let Some(&first) = candidates.first() else {
            return Ok(None);
        };
        candidates.retain(|index| {
            self.copied[*index].regions.iter().any(|mapped| mapped.is_some() == region.is_some())
        });
        if let Some(best) = self.find_best_match(&candidates, stated) {
            return Ok(Some(best));
        }
        let region = region.map(str::to_lowercase);
        candidates.retain(|index| self.copied[*index].regions.contains(&region));
        match candidates[..] {
            [] => Ok(Some(first)),
            [only] => Ok(Some(only)),
            _ => Err(RowFlavorError::Ambiguous(candidates.len())),
        }
    }

    /// Returns the candidate that sets the most `stated` capabilities, unless it sets further ones.
    fn find_best_match(&self, candidates: &[usize], stated: &FlavorKey) -> Option<usize> {
        let rank = |index: &usize| {
            let key = &self.copied[*index].key;
            let shared = key.keys().filter(|name| stated.contains_key(*name)).count();
            let equal =
                key.iter().filter(|(name, values)| stated.get(*name) == Some(values)).count();
            (shared, Reverse(key.len()), equal)
        };
        let best = candidates.iter().copied().max_by_key(rank)?;
        let is_stated = |name: &String| {
            stated.contains_key(name) || self.defined.get(name).is_some_and(|all| all.len() == 1)
        };
        let is_unique = candidates.iter().all(|other| *other == best || rank(other) < rank(&best));
        (is_unique && self.copied[best].key.keys().all(is_stated)).then_some(best)
    }

    /// `unlisted` are the copied flavors that no row matches.
    fn build_flavor(
        &self,
        stated: FlavorKey,
        copied: Option<usize>,
        unlisted: &[&FlavorKey],
    ) -> Result<RowFlavor, RowFlavorError> {
        if self.defined.is_empty() {
            let index = copied.ok_or(RowFlavorError::Unknown)?;
            return Ok(RowFlavor { key: self.copied[index].key.clone(), origin: copied });
        }
        if let Some((capability, value)) = find_undefined(&stated, &self.defined) {
            return Err(RowFlavorError::UndefinedValue {
                capability: capability.to_owned(),
                value: value.to_owned(),
            });
        }
        let origin = copied.or_else(|| {
            let replaced = find_replaced(&stated, unlisted.iter().copied(), &self.defined)?;
            self.copied.iter().position(|flavor| flavor.key == *replaced)
        });
        if let Some(index) = origin {
            let mut key = self.copied[index].key.clone();
            // The only value of a capability goes without saying.
            key.extend(
                stated.into_iter().filter(|(name, _)| has_several_values(&self.defined, name)),
            );
            return Ok(RowFlavor { key, origin });
        }
        let missing = self.defined.keys().find(|name| {
            !stated.contains_key(*name)
                && has_several_values(&self.defined, name)
                && self.copied.iter().all(|flavor| flavor.key.contains_key(*name))
        });
        match missing {
            Some(name) => Err(RowFlavorError::MissingCapability(name.clone())),
            None => Ok(RowFlavor { key: stated, origin: None }),
        }
    }
}
