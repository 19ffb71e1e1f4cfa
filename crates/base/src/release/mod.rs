//! Gardener releases and the differences between them.
//!
//! Other modules ask whether a release [has](GardenerRelease::has) a named [`Behavior`]. They never
//! compare version numbers.

mod table;

use std::fmt;
use std::ops::RangeInclusive;

pub(crate) use table::NEWER_KINDS;
pub use table::{Behavior, CHANGES, SHOOT_FEATURE_GATES};

/// A Gardener 1.x release. The default is [`Self::NEWEST`] without the restrictions added after 1.150.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct GardenerRelease {
    minor: u64,
    patch: u64,
    /// Set only in [`Self::ASSUMED`].
    is_assumed: bool,
}

/// A difference between a release and its predecessor.
#[derive(Debug)]
pub struct ReleaseChange {
    /// The first minor release with the change.
    pub release: GardenerRelease,
    /// The patch releases of earlier minors that received it.
    pub backports: &'static [GardenerRelease],
    /// What changed.
    pub effect: ReleaseEffect,
    /// Whether the change applies if the user selects no release.
    is_assumed: bool,
}

/// A feature gate of the API server that affects only Shoots.
#[derive(Debug)]
pub struct ShootFeatureGate {
    pub name: &'static str,
    /// The behaviour that turns it on by default, if any.
    enabled_by: Option<Behavior>,
    /// The behaviour that locks it to its default, if any.
    locked_by: Option<Behavior>,
}

impl ShootFeatureGate {
    pub fn is_locked(&self, release: GardenerRelease) -> bool {
        self.locked_by.is_some_and(|behavior| release.has(behavior))
    }

    pub fn is_on_by_default(&self, release: GardenerRelease) -> bool {
        self.enabled_by.is_some_and(|behavior| release.has(behavior))
    }
}

/// What a [`ReleaseChange`] does. Fields are given by kinds and a path, with `[]` after each list.
#[derive(Debug)]
pub enum ReleaseEffect {
    /// Introduces a behaviour, which the text describes.
    Introduces(Behavior, &'static str),
    /// Adds an API field.
    AddsField(&'static [&'static str], &'static str),
    /// Removes an API field, which may already have been forbidden from a Kubernetes minor version.
    RemovesField(&'static [&'static str], &'static str, Option<u64>),
    /// Sets the oldest and the newest supported Kubernetes minor version.
    SupportsKubernetes(u64, u64),
    /// A change that cpcap does not simulate.
    NotSimulated(&'static str),
}

impl GardenerRelease {
    /// The oldest release whose behaviour is known.
    pub const OLDEST: Self = Self::new(134, 0);
    /// The newest release whose behaviour is known. [`CHANGES`] also has a few changes of the next.
    pub const NEWEST: Self = Self::new(table::KNOWN_MINOR, 0);
    /// The newest release whose responses were recorded.
    #[doc(hidden)]
    pub const RECORDED: Self = Self::new(table::RECORDED_MINOR, 0);
    /// The release of the first recordings, and of the extensions that cpcap knows without a version.
    pub const SNAPSHOT: Self = Self::new(150, 0);
    /// Stands for 1.150 or any later release, if the user selects none. It accepts what one of them
    /// accepts.
    pub const ASSUMED: Self = Self { is_assumed: true, ..Self::NEWEST };

    /// Returns release 1.`minor`.`patch`.
    #[must_use]
    pub const fn new(minor: u64, patch: u64) -> Self {
        Self { minor, patch, is_assumed: false }
    }

    /// The `x` of `1.x`.
    #[must_use]
    pub const fn minor(self) -> u64 {
        self.minor
    }

    /// Whether the release has a behaviour, possibly through a backport.
    #[must_use]
    pub fn has(self, behavior: Behavior) -> bool {
        self.includes(behavior.change())
    }

    pub fn includes(self, change: &ReleaseChange) -> bool {
        if self.is_assumed {
            return change.is_assumed;
        }
        self >= change.release
            || change
                .backports
                .iter()
                .any(|backport| self.minor == backport.minor && self >= *backport)
    }

    /// Whether the release may have changes that cpcap does not know.
    #[must_use]
    pub fn is_newer_than_known(self) -> bool {
        self.minor > Self::NEWEST.minor
    }

    /// Whether the release is newer than the extensions that cpcap knows without a version.
    pub fn is_newer_than_snapshots(self) -> bool {
        self.earliest().minor > Self::SNAPSHOT.minor
    }

    /// The oldest release that this one stands for.
    pub fn earliest(self) -> Self {
        if self.is_assumed { Self::SNAPSHOT } else { self }
    }

    pub fn is_assumed(self) -> bool {
        self.is_assumed
    }

    /// Whether the release is outside the known range, so that no answer for it is certain.
    pub fn is_unknown(self) -> bool {
        self < Self::OLDEST || self.is_newer_than_known()
    }

    /// The Kubernetes minor versions that the release can run. Unknown before [`Self::OLDEST`].
    #[must_use]
    pub fn kubernetes_minors(self) -> Option<RangeInclusive<u64>> {
        CHANGES.iter().rev().find_map(|change| match change.effect {
            ReleaseEffect::SupportsKubernetes(oldest, newest) if self.includes(change) => {
                Some(oldest..=newest)
            }
            _ => None,
        })
    }

    /// Explains how a release outside the known range is treated.
    pub fn range_notice(self) -> Option<String> {
        if self.is_newer_than_known() {
            Some(format!(
                "Gardener {self} is not supported yet; validating against {}",
                Self::NEWEST
            ))
        } else {
            (self < Self::OLDEST).then(|| {
                format!(
                    "Gardener {self} is older than cpcap supports; validating against {}",
                    Self::OLDEST
                )
            })
        }
    }
}

impl Default for GardenerRelease {
    fn default() -> Self {
        Self::ASSUMED
    }
}

impl fmt::Display for GardenerRelease {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.patch {
            0 => write!(f, "1.{}", self.minor),
            patch => write!(f, "1.{}.{patch}", self.minor),
        }
    }
}

/// A string that is not a Gardener version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseReleaseError(String);

impl fmt::Display for ParseReleaseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` is not a Gardener version; expected one such as 1.145 or v1.145.2", self.0)
    }
}

impl std::error::Error for ParseReleaseError {}

impl serde::Serialize for GardenerRelease {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl std::str::FromStr for GardenerRelease {
    type Err = ParseReleaseError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let parts = text.trim_prefix('v').split('.');
        let numbers: Option<Vec<u64>> = parts.map(|part| part.parse().ok()).collect();
        match numbers.as_deref() {
            Some(&[1, minor]) => Ok(Self::new(minor, 0)),
            Some(&[1, minor, patch]) => Ok(Self::new(minor, patch)),
            _ => Err(ParseReleaseError(text.to_owned())),
        }
    }
}

impl Behavior {
    /// Returns the row that introduces the behaviour. Every behaviour has one.
    pub(crate) const fn change(self) -> &'static ReleaseChange {
        let mut index = 0;
        while !matches!(CHANGES[index].effect, ReleaseEffect::Introduces(behavior, _) if behavior as usize == self as usize)
        {
            index += 1;
        }
        &CHANGES[index]
    }

    /// The first minor release with the behaviour.
    #[must_use]
    pub const fn since(self) -> GardenerRelease {
        self.change().release
    }

    /// Returns a phrase such as "requires Gardener 1.149 or later".
    pub fn requirement(self) -> String {
        self.change().requirement()
    }
}

impl ReleaseChange {
    pub fn requirement(&self) -> String {
        if self.release.is_newer_than_known() {
            return format!("requires a Gardener release after {}", GardenerRelease::NEWEST);
        }
        let requirement = format!("requires Gardener {} or later", self.release);
        let backports: Vec<String> = self.backports.iter().map(ToString::to_string).collect();
        if backports.is_empty() {
            requirement
        } else {
            format!("{requirement} (backported to {})", backports.join(" and "))
        }
    }
}
