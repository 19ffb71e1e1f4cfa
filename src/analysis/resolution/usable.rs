//! Effective profiles, which Shoots are validated against: a CloudProfile after defaulting, or a
//! NamespacedCloudProfile merged into its parent.

use std::fmt;

use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::landscape::unread::Unread;
use crate::analysis::landscape::{Body, Item};
use crate::analysis::resolution::parents::{Parents, Together};
use crate::analysis::resolution::provided::{Artifacts, Provided, may_go_on};
use crate::base::config::Preview;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::cursor::Cursor;
use crate::base::model::object::{ObjectKind, qualified};
use crate::base::model::path::FieldPath;
use crate::base::source::Sources;
use crate::gardener::capability::worker;
use crate::gardener::effective;
use crate::gardener::matching::Matcher;
use crate::gardener::merge;
use crate::gardener::provider::lookup::Catalog;
use crate::gardener::shoot::{Identity, Terms};

/// A profile after mutation, defaulting and merging.
#[derive(Debug)]
pub struct Usable<'a> {
    /// The decoded CloudProfile or NamespacedCloudProfile.
    pub item: &'a Item<'a>,
    /// The CloudProfile that a NamespacedCloudProfile was merged into.
    pub parent: Option<&'a Item<'a>>,
    /// The effective spec.
    pub profile: CloudProfile<'a>,
    /// The image references, if the provider is supported.
    pub artifacts: Option<Artifacts<'a>>,
}

/// The profile fields that affect Shoots.
pub const DECISIVE: &[&str] = &[
    "metadata.name",
    "metadata.namespace",
    "spec.controlPlane",
    "spec.kubernetes",
    "spec.limits",
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
    "spec.parent",
    "spec.regions",
    "spec.type",
    "spec.volumeTypes",
];

/// The fields that identify a profile. If they are unreadable, none of it can be used.
pub const NAMING: &[&str] = &["metadata.name", "metadata.namespace", "spec.parent"];

/// The fields that determine a profile's image references.
pub const ARTIFACTS: &[&str] = &["spec.type", "spec.regions", "spec.providerConfig"];

/// The fields that a NamespacedCloudProfile inherits and cannot override.
const OF_PARENTS: &[&str] = &[
    "spec.bastion",
    "spec.machineCapabilities",
    "spec.regions",
    "spec.type",
];

/// The Shoot fields that are resolved against the profile.
pub const OF_SHOOTS: &[&str] = &[
    "spec.cloudProfile",
    "spec.cloudProfileName",
    "spec.region",
    "spec.kubernetes",
    "spec.maintenance",
    "spec.provider.type",
    "spec.provider.workers",
];

/// The first unreadable field of an object that affects Shoot validation.
#[must_use]
pub fn first_unread(item: &Item<'_>) -> Option<FieldPath> {
    let decisive = if item.object.kind == ObjectKind::Shoot {
        OF_SHOOTS
    } else {
        DECISIVE
    };
    item.unread
        .first(decisive.iter().copied().map(FieldPath::from))
}

/// The first of `paths` that is unreadable or may be truncated. A field that ends before a syntax
/// error is complete, but an absent field may appear after the error.
#[must_use]
pub fn unsettled(item: &Item<'_>, unread: &Unread, paths: &[&'static str]) -> Option<FieldPath> {
    let object = Cursor::new(&item.document.tree, item.text, item.object.node);
    let is_there = |path: &str| path.split('.').fold(object, Cursor::field).is_set();
    let is_child = item.object.kind == ObjectKind::NamespacedCloudProfile;
    let may_follow = |path: &str| {
        unread.is_incomplete() && !is_there(path) && !(is_child && OF_PARENTS.contains(&path))
    };
    paths
        .iter()
        .find(|path| {
            unread.hides(&FieldPath::from(**path)) || may_go_on(item, path) || may_follow(path)
        })
        .map(|path| FieldPath::from(*path))
}

/// A NamespacedCloudProfile whose parent is not in the input.
#[derive(Clone, Copy, Debug)]
pub struct NoParent<'a> {
    /// The NamespacedCloudProfile.
    pub item: &'a Item<'a>,
    /// The name of the missing CloudProfile.
    pub parent: &'a str,
}

/// Identifies a profile.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonProfileName")]
pub struct ProfileName<'t> {
    /// Its kind.
    #[schemars(with = "String", extend("enum" = ["CloudProfile", "NamespacedCloudProfile"]))]
    pub kind: ObjectKind,
    /// Its namespace.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub namespace: &'t str,
    /// Its name.
    pub name: &'t str,
    /// The parent that a NamespacedCloudProfile was merged into.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent: Option<&'t str>,
}

/// Applies the provider's mutating webhook to a copy of the spec.
fn mutated<'a>(written: &CloudProfile<'a>, provided: Option<&Provided<'a>>) -> CloudProfile<'a> {
    let mut mutated = written.clone();
    if let Some(provided) = provided {
        provided.mutate(&mut mutated);
    }
    mutated
}

impl<'a> Usable<'a> {
    /// Computes the effective profile. `None` for a Shoot.
    ///
    /// # Errors
    /// Fails if the parent is not in the input.
    pub fn new(
        item: &'a Item<'a>,
        parents: &Parents<'a>,
        sources: &Sources,
    ) -> Option<Result<Self, NoParent<'a>>> {
        let child = match &item.body {
            Body::CloudProfile(written) => {
                let provided = Provided::new(item, *written.provider_type, &parents.rules);
                let profile = effective::stored(&mutated(written, provided.as_ref()));
                let artifacts = provided
                    .as_ref()
                    .map(|provided| Artifacts::of_profile(provided, &profile));
                return Some(Ok(Self {
                    item,
                    parent: None,
                    profile,
                    artifacts,
                }));
            }
            Body::NamespacedCloudProfile(child) => child,
            Body::Shoot(_) => return None,
        };
        let Some(found) = parents.find(item, child, sources) else {
            return Some(Err(NoParent {
                item,
                parent: *child.parent.name,
            }));
        };
        // Inactive versions are kept: the manifest is assumed to describe the stored object.
        let parent = found.parent;
        let provided = Provided::new(item, *parent.profile.provider_type, &parents.rules);
        let mut defaulted = Provided::spec_of_child(provided.as_ref(), child, &parent.vocabulary);
        merge::default(&mut defaulted);
        let Together { merged, .. } = Together::new(&defaulted, parent);
        let artifacts = parent.provided.as_ref().map(|of_parent| {
            Artifacts::merged(
                of_parent,
                provided.as_ref(),
                &merged.profile,
                &parent.vocabulary,
            )
        });
        Some(Ok(Self {
            item,
            parent: Some(parent.item),
            profile: merged.profile,
            artifacts,
        }))
    }

    /// The merged spec before defaulting.
    #[must_use]
    pub fn written(&self, parents: &Parents<'a>, sources: &Sources) -> CloudProfile<'a> {
        let item = self.item;
        match &item.body {
            Body::CloudProfile(written) => {
                let provided = Provided::new(item, *written.provider_type, &parents.rules);
                mutated(written, provided.as_ref())
            }
            Body::NamespacedCloudProfile(child) => {
                let Some(found) = parents.find(item, child, sources) else {
                    return child.spec.clone();
                };
                let parent = found.parent;
                let provided = Provided::new(item, *parent.profile.provider_type, &parents.rules);
                let own = Provided::spec_of_child(provided.as_ref(), child, &parent.vocabulary);
                merge::overlay(&parent.written, &own).profile
            }
            Body::Shoot(_) => self.profile.clone(),
        }
    }

    /// The first of `paths` that is unreadable in the profile or its parent.
    #[must_use]
    pub fn unread(&self, paths: &[&'static str]) -> Option<(&'a Item<'a>, FieldPath)> {
        let first_unreadable = |item: &'a Item<'a>| {
            Some((
                item,
                item.unread
                    .first(paths.iter().copied().map(FieldPath::from))?,
            ))
        };
        first_unreadable(self.item).or_else(|| first_unreadable(self.parent?))
    }

    /// The first of `paths` that is unreadable or may be truncated in the profile or its parent.
    #[must_use]
    pub fn unsettled(&self, paths: &[&'static str]) -> Option<(&'a Item<'a>, FieldPath)> {
        std::iter::once(self.item)
            .chain(self.parent)
            .find_map(|item| Some((item, unsettled(item, &item.unread, paths)?)))
    }

    /// The distinct region names.
    #[must_use]
    pub fn regions(&self) -> Vec<&'a str> {
        let mut regions = Vec::new();
        for region in self.profile.regions.iter() {
            if !regions.contains(&*region.name) {
                regions.push(*region.name);
            }
        }
        regions
    }

    /// The image references, if all fields that determine them are readable.
    fn read_artifacts(&self) -> Option<&Artifacts<'a>> {
        let artifacts = self.artifacts.as_ref();
        artifacts.filter(|_| self.unsettled(ARTIFACTS).is_none())
    }

    /// The image lookup index, if `providerConfig` is readable and the extension can decode it.
    #[must_use]
    pub fn decoded_catalog(&self) -> Option<Catalog<'_, 'a>> {
        let decoded = |artifacts: &&Artifacts<'a>| artifacts.undecodable.is_none();
        let known = self.read_artifacts().filter(decoded)?;
        Some(known.catalog(&self.profile))
    }

    /// The image lookup index, if `providerConfig` is readable and the provider's lookup is
    /// modelled.
    #[must_use]
    pub fn catalog(&self) -> Option<Catalog<'_, 'a>> {
        let is_known = |artifacts: &&Artifacts<'a>| artifacts.provider.lookup.is_known();
        let known = self.read_artifacts().filter(is_known)?;
        Some(known.catalog(&self.profile))
    }

    /// The input of the provider's Shoot webhook, if the provider is supported.
    #[must_use]
    pub fn terms(&self) -> Option<Terms<'_, 'a>> {
        let artifacts = self.artifacts.as_ref()?;
        let is_known =
            artifacts.undecodable.is_none() && self.unread(&["spec.providerConfig"]).is_none();
        let part = artifacts.part.filter(|_| is_known);
        Some(Terms {
            provider: artifacts.provider,
            profile: &self.profile,
            is_merged: self.parent.is_some(),
            part,
        })
    }

    /// Adds the capability definitions of enabled preview features.
    pub fn add(&mut self, preview: Preview) {
        if preview.worker_capabilities {
            worker::add_to(&mut self.profile);
        }
    }

    /// Builds the matcher for image and machine type compatibility.
    #[must_use]
    pub fn matcher(&self, preview: Preview) -> Matcher<'_, 'a> {
        if preview.worker_capabilities {
            Matcher::with_workers(&self.profile)
        } else {
            Matcher::new(&self.profile)
        }
    }

    /// The profile's kind and name, and the CloudProfile that it derives from.
    #[must_use]
    pub fn identity(&self) -> Identity<'a> {
        let name = self.name();
        Identity {
            kind: name.kind,
            name: name.name,
            family: name.parent.unwrap_or(name.name),
        }
    }

    /// The kind, namespace and name of the profile.
    #[must_use]
    pub fn name(&self) -> ProfileName<'a> {
        let object = &self.item.object;
        ProfileName {
            kind: object.kind,
            namespace: object.namespace(),
            name: *object.meta.name,
            parent: self.parent.map(|parent| *parent.object.meta.name),
        }
    }

    /// The path of the spec that Shoots use.
    #[must_use]
    pub fn root(&self) -> &'static str {
        if self.parent.is_some() {
            "status.cloudProfileSpec"
        } else {
            "spec"
        }
    }
}

impl Default for ProfileName<'_> {
    fn default() -> Self {
        Self {
            kind: ObjectKind::CloudProfile,
            namespace: "",
            name: "",
            parent: None,
        }
    }
}

impl ProfileName<'_> {
    /// `garden-x/name`, or `name` without a namespace.
    #[must_use]
    pub fn qualified(&self) -> String {
        qualified(self.namespace, self.name)
    }
}

/// `CloudProfile name`, `NamespacedCloudProfile garden-x/name (parent other)`
impl fmt::Display for ProfileName<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.as_str(), self.qualified())?;
        self.parent
            .map_or(Ok(()), |parent| write!(f, " (parent {parent})"))
    }
}

impl fmt::Display for NoParent<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.item.object.qualified();
        write!(f, "NamespacedCloudProfile `{name}` cannot be merged: ")?;
        if unsettled(self.item, &self.item.unread, &["spec.parent"]).is_some() {
            return f.write_str("spec.parent is unreadable; run `cpcap lint` for details");
        }
        if self.parent.is_empty() {
            return f.write_str("`spec.parent.name` is missing");
        }
        write!(
            f,
            "its parent CloudProfile `{}` is not in the input; add its file with --with",
            self.parent
        )
    }
}
