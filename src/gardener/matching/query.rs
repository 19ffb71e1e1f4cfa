//! Resolves the patterns of a query against a profile.

use std::collections::BTreeSet;

use crate::gardener::matching::{Matcher, NamePattern, QueriedSide, VersionPattern};

/// A query for machine types, images or both, optionally restricted to some versions.
#[derive(Clone, Debug, Default)]
pub struct Query {
    /// The machine type patterns. Empty means all.
    pub machine_types: Vec<NamePattern>,
    /// The image patterns. Empty means all.
    pub images: Vec<NamePattern>,
    /// The version patterns. Empty means all.
    pub versions: Vec<VersionPattern>,
}

/// The indices of the entries that match a query, in profile order. For duplicate names the first
/// entry is used, as in the API server.
#[derive(Clone, Debug, Default)]
pub struct ResolvedQuery {
    /// The machine type indices.
    pub machines: Vec<usize>,
    /// The image indices.
    pub images: Vec<usize>,
    /// The indices of the matching versions of these images.
    pub versions: Vec<usize>,
    /// The patterns without a match.
    pub missing: BTreeSet<UnmatchedName>,
}

/// A pattern that matches nothing in a profile.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnmatchedName {
    /// The kind of entry that was searched for.
    pub what: QueriedKind,
    /// The name, glob or version as the user wrote it.
    pub text: String,
}

/// A kind of profile entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QueriedKind {
    /// An entry of `spec.machineTypes`.
    MachineType,
    /// An entry of `spec.machineImages`.
    Image,
    /// A version of an image.
    Version,
}

impl Query {
    /// Returns whether the query specifies machine types, images or both.
    #[must_use]
    pub fn queried_side(&self) -> QueriedSide {
        match (self.machine_types.is_empty(), self.images.is_empty()) {
            (_, true) => QueriedSide::MachineType,
            (true, false) => QueriedSide::Image,
            (false, false) => QueriedSide::Pairs,
        }
    }

    /// Returns the queried version if there is exactly one and a Shoot could specify it.
    #[must_use]
    pub fn version(&self) -> Option<&str> {
        match &self.versions[..] {
            [one] if !one.is_glob() => Some(one.text()),
            _ => None,
        }
    }

    /// Whether the query specifies a single machine type by its exact name.
    #[must_use]
    pub fn names_one_machine_type(&self) -> bool {
        matches!(&self.machine_types[..], [one] if !one.is_glob())
    }

    /// Resolves the patterns against a profile.
    #[must_use]
    pub fn look_up(&self, matcher: &Matcher<'_, '_>) -> ResolvedQuery {
        let mut missing = BTreeSet::new();
        let machine_types = matcher.names(QueriedKind::MachineType);
        let machines = among(
            &machine_types,
            &self.machine_types,
            QueriedKind::MachineType,
            &mut missing,
        );
        let images = among(
            &matcher.names(QueriedKind::Image),
            &self.images,
            QueriedKind::Image,
            &mut missing,
        );
        let mut named = ResolvedQuery {
            machines,
            images,
            versions: Vec::new(),
            missing,
        };
        self.look_up_versions(matcher, &mut named);
        named
    }

    fn look_up_versions(&self, matcher: &Matcher<'_, '_>, named: &mut ResolvedQuery) {
        let image_versions = |image: usize| {
            (0..matcher.versions().len())
                .filter(move |index| matcher.versions()[*index].image_index == image)
        };
        if self.versions.is_empty() {
            named.versions = named
                .images
                .iter()
                .flat_map(|image| image_versions(*image))
                .collect();
            return;
        }
        let mut found = vec![false; self.versions.len()];
        let mut versions = BTreeSet::new();
        for image in &named.images {
            let positions: Vec<usize> = image_versions(*image).collect();
            let texts: Vec<&str> = positions
                .iter()
                .map(|index| *matcher.versions()[*index].version.version())
                .collect();
            for (pattern, found) in self.versions.iter().zip(&mut found) {
                if !pattern.applies_to(*matcher.profile().machine_images[*image].name) {
                    continue;
                }
                let hits = pattern.among(&texts);
                *found |= !hits.is_empty();
                versions.extend(hits.into_iter().map(|hit| positions[hit]));
            }
        }
        named.versions = versions.into_iter().collect();
        // Drop images without a matching version.
        named.images.retain(|image| {
            named
                .versions
                .iter()
                .any(|version| matcher.versions()[*version].image_index == *image)
        });
        let lost = self
            .versions
            .iter()
            .zip(found)
            .filter_map(|(pattern, found)| (!found).then_some(pattern));
        named.missing.extend(lost.map(|pattern| UnmatchedName {
            what: QueriedKind::Version,
            text: pattern.text().to_owned(),
        }));
    }
}

fn among(
    names: &[&str],
    patterns: &[NamePattern],
    what: QueriedKind,
    missing: &mut BTreeSet<UnmatchedName>,
) -> Vec<usize> {
    for pattern in patterns {
        if !names.iter().any(|name| pattern.matches(name)) {
            missing.insert(UnmatchedName {
                what,
                text: pattern.text().to_owned(),
            });
        }
    }
    let mut seen = BTreeSet::new();
    let wanted =
        |name: &str| patterns.is_empty() || patterns.iter().any(|pattern| pattern.matches(name));
    names
        .iter()
        .enumerate()
        .filter(|(_, name)| wanted(name) && seen.insert(**name))
        .map(|(index, _)| index)
        .collect()
}

impl<'t> Matcher<'_, 't> {
    /// Returns the names of all entries of one kind, in profile order.
    #[must_use]
    pub fn names(&self, what: QueriedKind) -> Vec<&'t str> {
        match what {
            QueriedKind::MachineType => self
                .profile()
                .machine_types
                .iter()
                .map(|machine_type| *machine_type.name)
                .collect(),
            QueriedKind::Image => self
                .profile()
                .machine_images
                .iter()
                .map(|image| *image.name)
                .collect(),
            QueriedKind::Version => self
                .versions()
                .iter()
                .map(|version| *version.version.version())
                .collect(),
        }
    }
}
