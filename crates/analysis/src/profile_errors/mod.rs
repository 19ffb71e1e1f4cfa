//! The errors for which Gardener rejects a profile, and the answers that they leave unknown.
//!
//! Decoding drops what it does not understand, and an omitted capability means "every value", so a
//! typo can make anything compatible. `linter::lint::validate_profiles` finds the errors, and every
//! command that answers from a profile asks [`ProfileErrors`] which of them it would read.

mod damage;
mod pruning;
mod scope;
mod shoots;

use std::sync::Arc;

use cpcap_base::model::cloudprofile::MachineImage;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::source::Place;
use cpcap_gardener::matching::VersionPrefix;
use schemars::JsonSchema;
use serde::Serialize;

pub use damage::{list_displaced_fields, list_split_fields};
pub use scope::{EntryName, ErrorScope, ImagePart};
pub use shoots::ShootQuestion;

/// An error in a profile, as `cpcap lint` reports it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct ProfileError {
    /// The name of the rule.
    pub rule: &'static str,
    /// The file.
    pub file: String,
    /// The one-based line.
    pub line: u32,
    /// The one-based column.
    pub column: u32,
    /// The field path.
    pub field: String,
    /// A human-readable description.
    pub message: String,
    /// The field path without its indexes.
    #[serde(skip)]
    pub pattern: FieldPath,
    #[serde(skip)]
    pub place: Place,
    /// Whether a value is lost before the API server validates the object.
    #[serde(skip)]
    pub is_structural: bool,
    /// The rejected value.
    #[serde(skip)]
    pub value: Option<String>,
    /// The entries that have the error. With YAML aliases, there can be several.
    #[serde(skip)]
    pub scopes: Vec<ErrorScope>,
}

/// An answer that is left out, because it depends on an entry that Gardener rejects.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct UnknownAnswer {
    /// What the answer is about.
    pub kind: AnswerKind,
    /// Its name. For `imageVersion` and `defaultVersion`, that of the image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The version, for `imageVersion`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// The first error that it depends on.
    pub error: ProfileError,
}

/// The subject of an unknown answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum AnswerKind {
    /// Everything about a profile.
    Profile,
    /// A machine type.
    MachineType,
    /// All versions of an image.
    Image,
    /// One version of an image.
    ImageVersion,
    /// The version for a pool that names only the image.
    DefaultVersion,
    /// The image for a pool that names none.
    DefaultImage,
    /// The Kubernetes versions.
    Kubernetes,
    /// A region.
    Region,
    /// A volume type.
    VolumeType,
    /// A Shoot.
    Shoot,
}

/// The errors of a profile, including those of its parent.
#[derive(Clone, Debug, Default)]
pub struct ProfileErrors {
    /// Of consecutive errors in the same entry, only the first.
    pub own: Arc<[ProfileError]>,
    /// The number of all own errors.
    pub count: usize,
    pub inherited: Arc<[ProfileError]>,
    /// Whether each unreadable value has an error, so that the other entries can be trusted.
    pub is_complete: bool,
}

impl UnknownAnswer {
    pub fn new(kind: AnswerKind, name: Option<&str>, error: &ProfileError) -> Self {
        Self { kind, name: name.map(str::to_owned), version: None, error: error.clone() }
    }

    pub fn with_version(self, version: &str) -> Self {
        Self { version: Some(version.to_owned()), ..self }
    }

    pub fn is_about(&self, kind: AnswerKind, name: Option<&str>) -> bool {
        self.kind == kind && self.name.as_deref() == name
    }
}

impl ProfileErrors {
    fn iter(&self) -> impl Iterator<Item = &ProfileError> {
        self.own.iter().chain(self.inherited.iter())
    }

    pub fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }

    pub fn find(&self, is_read: impl Fn(&ErrorScope) -> bool) -> Option<&ProfileError> {
        self.iter().find(|error| error.scopes.iter().any(&is_read))
    }

    /// Returns an error that leaves no answer at all.
    pub fn for_profile(&self) -> Option<&ProfileError> {
        self.find(|scope| *scope == ErrorScope::Profile)
    }

    /// Like [`Self::for_profile`], or an error that reaches all machine types or all images.
    pub fn for_whole_matrix(&self) -> Option<&ProfileError> {
        self.for_profile().or_else(|| {
            self.find(|scope| {
                matches!(
                    scope,
                    ErrorScope::MachineType(EntryName::Any)
                        | ErrorScope::Image(EntryName::Any, EntryName::Any, ImagePart::Selection)
                )
            })
        })
    }

    pub fn for_machine_type(&self, name: &str) -> Option<&ProfileError> {
        self.find(|scope| matches!(scope, ErrorScope::MachineType(entry) if entry.matches(name)))
    }

    pub fn for_region(&self, name: &str) -> Option<&ProfileError> {
        self.find(|scope| matches!(scope, ErrorScope::Region(entry) if entry.matches(name)))
    }

    /// Returns an error in the flavors, provider images or classification of a version.
    pub fn for_version(&self, image: &str, version: &str) -> Option<&ProfileError> {
        self.find(|scope| scope.version_of(image).is_some_and(|entry| entry.matches(version)))
    }

    /// Returns an error in a version that the users of `version` may be updated to. `image` is
    /// `None` for Kubernetes.
    pub fn for_successors(&self, image: Option<&str>, version: &str) -> Option<&ProfileError> {
        let may_follow = |successor: &EntryName| {
            *successor != EntryName::Exact(version.to_owned())
                && shoots::may_follow(successor, version)
        };
        self.find(|scope| match (scope, image) {
            (ErrorScope::KubernetesVersion(successor), None) => may_follow(successor),
            (ErrorScope::Image(name, successor, part), Some(image)) => {
                name.matches(image) && *part != ImagePart::Runtimes && may_follow(successor)
            }
            _ => false,
        })
    }

    /// Returns an own error that may hide a whole section of `spec`.
    pub fn for_sections(&self) -> Option<&ProfileError> {
        let is_section = |scope: &ErrorScope| {
            matches!(
                scope,
                ErrorScope::Profile
                    | ErrorScope::Limits
                    | ErrorScope::Image(EntryName::Any, ..)
                    | ErrorScope::KubernetesVersion(EntryName::Any)
            )
        };
        self.own.iter().find(|error| error.is_structural && error.scopes.iter().any(is_section))
    }

    /// Returns an error in any machine type or image, for an answer that chooses among them.
    pub fn for_any_pair(&self) -> Option<&ProfileError> {
        self.find(|scope| {
            matches!(
                scope,
                ErrorScope::MachineType(_) | ErrorScope::Image(_, _, ImagePart::Selection)
            )
        })
    }

    /// Returns an error in a version that could be the default of `image` once it is corrected.
    /// `requested` is the version prefix of the pool, and `chosen` the default as it stands.
    pub fn for_default_version(
        &self,
        image: &MachineImage<'_>,
        requested: Option<&str>,
        chosen: Option<&str>,
        now: Time,
    ) -> Option<&ProfileError> {
        let has_classification = |version: &str, classification: Classification| {
            let mut entries = image.versions.iter().filter(|entry| *entry.version() == version);
            entries.all(|entry| entry.expirable.classification_at(now) == classification)
        };
        let prefix = requested.and_then(VersionPrefix::parse);
        let chosen =
            chosen.filter(|chosen| !has_classification(chosen, Classification::Deprecated));
        let may_win = |name: &EntryName| {
            let Some((text, version)) = name.as_version() else {
                return true;
            };
            prefix.is_none_or(|prefix| prefix.matches(&version))
                && chosen.and_then(Version::parse).is_none_or(|chosen| version >= chosen)
                && !has_classification(text, Classification::Preview)
        };
        self.find(|scope| scope.version_of(*image.name).is_some_and(may_win))
    }

    /// Returns an error in the images that a pool without one tries before it gets `chosen`.
    pub fn for_skipped_images(
        &self,
        images: &[MachineImage<'_>],
        chosen: Option<&str>,
    ) -> Option<&ProfileError> {
        let mut skipped = images.iter().take_while(|image| Some(*image.name) != chosen);
        skipped.find_map(|image| self.find(|scope| scope.version_of(*image.name).is_some()))
    }
}
