//! Resolves the patterns of a query against a profile.

use std::collections::{BTreeSet, HashSet};

use crate::matching::{Matcher, NamePattern, QueriedSide, VersionPattern};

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
    #[doc(hidden)]
    pub fn version(&self) -> Option<&str> {
        match &self.versions[..] {
            [pattern] if !pattern.is_glob() => Some(pattern.text()),
            _ => None,
        }
    }

    /// Whether the query specifies a single machine type by its exact name.
    #[must_use]
    #[doc(hidden)]
    pub fn names_one_machine_type(&self) -> bool {
        matches!(&self.machine_types[..], [pattern] if !pattern.is_glob())
    }

    /// Resolves the patterns against a profile.
    #[must_use]
    pub fn look_up(&self, matcher: &Matcher<'_, '_>) -> ResolvedQuery {
        let mut missing = BTreeSet::new();
        let machine_types = matcher.names(QueriedKind::MachineType);
        let machines = match_names(
            &machine_types,
            &self.machine_types,
            QueriedKind::MachineType,
            &mut missing,
        );
        let images = match_names(
            &matcher.names(QueriedKind::Image),
            &self.images,
            QueriedKind::Image,
            &mut missing,
        );
        let mut resolved = ResolvedQuery { machines, images, versions: Vec::new(), missing };
        self.look_up_versions(matcher, &mut resolved);
        resolved
    }

    fn look_up_versions(&self, matcher: &Matcher<'_, '_>, resolved: &mut ResolvedQuery) {
        if self.versions.is_empty() {
            resolved.versions =
                resolved.images.iter().flat_map(|image| matcher.range_of(*image)).collect();
            return;
        }
        let mut is_matched = vec![false; self.versions.len()];
        let mut versions = BTreeSet::new();
        for image in &resolved.images {
            let range = matcher.range_of(*image);
            let texts: Vec<&str> = matcher.versions()[range.clone()]
                .iter()
                .map(|version| *version.version.version())
                .collect();
            for (pattern, is_matched) in self.versions.iter().zip(&mut is_matched) {
                if !pattern.applies_to(*matcher.profile().machine_images[*image].name) {
                    continue;
                }
                let hits = pattern.among(&texts);
                *is_matched |= !hits.is_empty();
                versions.extend(hits.into_iter().map(|hit| range.start + hit));
            }
        }
        // Drop images without a matching version.
        resolved.images.retain(|image| versions.range(matcher.range_of(*image)).next().is_some());
        resolved.versions = versions.into_iter().collect();
        for (pattern, is_matched) in self.versions.iter().zip(is_matched) {
            if !is_matched {
                let text = pattern.text().to_owned();
                resolved.missing.insert(UnmatchedName { what: QueriedKind::Version, text });
            }
        }
    }
}

fn match_names(
    names: &[&str],
    patterns: &[NamePattern],
    what: QueriedKind,
    missing: &mut BTreeSet<UnmatchedName>,
) -> Vec<usize> {
    for pattern in patterns {
        if !names.iter().any(|name| pattern.matches(name)) {
            missing.insert(UnmatchedName { what, text: pattern.text().to_owned() });
        }
    }
    let mut seen = HashSet::new();
    let mut indices = Vec::new();
    for (index, &name) in names.iter().enumerate() {
        let is_wanted = patterns.is_empty() || patterns.iter().any(|pattern| pattern.matches(name));
        if is_wanted && seen.insert(name) {
            indices.push(index);
        }
    }
    indices
}

impl<'t> Matcher<'_, 't> {
    /// Returns the names of all entries of one kind, in profile order.
    #[must_use]
    #[doc(hidden)]
    pub fn names(&self, kind: QueriedKind) -> Vec<&'t str> {
        let profile = self.profile();
        let versions = self.versions().iter();
        match kind {
            QueriedKind::MachineType => {
                profile.machine_types.iter().map(|entry| *entry.name).collect()
            }
            QueriedKind::Image => profile.machine_images.iter().map(|image| *image.name).collect(),
            QueriedKind::Version => versions.map(|entry| *entry.version.version()).collect(),
        }
    }
}
