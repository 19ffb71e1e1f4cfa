//! The typed form of an [`Impact`], whose old and new values are only text.

use std::fmt;
use std::ops::{Deref, DerefMut};

use super::{Impact, ImpactCause, ImpactDetail};
use crate::analysis::forecast::FlavorValues;
use crate::base::config::risk::RiskKind;
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::model::time::Time;

/// One difference between two revisions. Dereferences to everything but its values.
#[derive(Clone, Debug)]
pub(crate) struct Change<'a> {
    /// Its `before` and `after` are unset. [`Change::to_impact`] fills them in.
    pub(super) impact: Impact<'a>,
    pub before: Option<ChangeValue>,
    pub after: Option<ChangeValue>,
    /// The harm to the Shoots in `pools`.
    pub risk: Option<Risk>,
    /// Whether [`ShootRisk`](super::ShootRisk)s describe that harm more precisely.
    pub is_superseded: bool,
}

/// The harm that an impact does to the Shoots in [`Impact::pools`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Risk {
    /// The kind of harm.
    pub kind: RiskKind,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
}

impl Risk {
    /// Returns whether the harm occurs at or before `deadline`.
    #[must_use]
    pub fn occurs_by(self, deadline: Time) -> bool {
        self.date.is_none_or(|date| date <= deadline)
    }
}

/// The old or the new value of a [`Change`]. Displays in the notation of the JSON format.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ChangeValue {
    /// A value that is only displayed.
    Text(String),
    Enabled(bool),
    Lifecycle(Lifecycle),
    /// When a version without an upgrade path expires. [`Time::MIN`] if it already has.
    Expiration(Time),
    /// The version that a maintenance window updates to.
    Target(String),
    /// The maintenance window fails.
    Fails,
    /// The selected flavor, or several that tie. Each lists its capabilities as `name=values`.
    Flavors(Vec<Vec<String>>),
    /// The name and values of each entry in `machineCapabilities`.
    Capabilities(Vec<(String, Vec<String>)>),
    Image {
        name: String,
        version: String,
    },
    AutoUpdate {
        kubernetes: bool,
        images: bool,
    },
}

/// The current classification of a version, and those that follow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Lifecycle {
    pub current: String,
    /// Each classification applies after its date.
    pub later: Vec<(Time, String)>,
}

impl<'a> Change<'a> {
    pub(crate) fn new(detail: ImpactDetail<'a>, causes: Vec<ImpactCause>) -> Self {
        Self {
            impact: Impact::new(detail, causes),
            before: None,
            after: None,
            risk: None,
            is_superseded: false,
        }
    }

    pub(crate) fn to_impact(&self) -> Impact<'a> {
        Impact {
            before: self.before.as_ref().map(ToString::to_string),
            after: self.after.as_ref().map(ToString::to_string),
            ..self.impact.clone()
        }
    }

    /// Whether the maintenance window fails after the change.
    pub(crate) fn fails(&self) -> bool {
        self.after == Some(ChangeValue::Fails)
    }
}

impl<'a> Deref for Change<'a> {
    type Target = Impact<'a>;

    fn deref(&self) -> &Impact<'a> {
        &self.impact
    }
}

impl DerefMut for Change<'_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.impact
    }
}

impl ChangeValue {
    pub(super) fn from_flavors(flavors: &[FlavorValues<'_>]) -> Self {
        let format = |(name, values): &(&str, Vec<&str>)| format!("{name}={}", values.join("|"));
        let flavors = flavors
            .iter()
            .map(|flavor| flavor.iter().map(format).collect());
        Self::Flavors(flavors.collect())
    }

    /// The version that a maintenance window updates to, unless it fails.
    pub(crate) fn target(&self) -> Option<&str> {
        match self {
            Self::Target(version) => Some(version),
            _ => None,
        }
    }

    /// When the version expires. [`Time::MIN`] if it already has.
    pub(crate) fn expiration(&self) -> Option<Time> {
        let expired = Classification::Expired.as_str();
        match self {
            Self::Expiration(date) => Some(*date),
            Self::Lifecycle(lifecycle) if lifecycle.current == expired => Some(Time::MIN),
            Self::Lifecycle(lifecycle) => {
                let mut stages = lifecycle.later.iter();
                stages.find_map(|(date, stage)| (stage == expired).then_some(*date))
            }
            _ => None,
        }
    }
}

impl fmt::Display for ChangeValue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) | Self::Target(text) => out.write_str(text),
            Self::Enabled(enabled) => enabled.fmt(out),
            Self::Lifecycle(lifecycle) => lifecycle.fmt(out),
            Self::Expiration(date) if *date == Time::MIN => out.write_str("now"),
            Self::Expiration(date) => date.fmt(out),
            Self::Fails => out.write_str("fails"),
            Self::Flavors(flavors) => {
                let flavors = flavors.iter().map(|flavor| match flavor.as_slice() {
                    [] => "any".to_owned(),
                    capabilities => capabilities.join(" "),
                });
                out.write_str(&flavors.collect::<Vec<_>>().join(" or "))
            }
            Self::Capabilities(definitions) => {
                let definitions = definitions
                    .iter()
                    .map(|(name, values)| format!("{name}: {}", values.join(", ")));
                out.write_str(&definitions.collect::<Vec<_>>().join("; "))
            }
            Self::Image { name, version } => write!(out, "{name} {version}"),
            Self::AutoUpdate { kubernetes, images } => out.write_str(match (kubernetes, images) {
                (true, true) => "Kubernetes version and machine images",
                (true, false) => "Kubernetes version",
                (false, true) => "machine images",
                (false, false) => "none",
            }),
        }
    }
}

impl Lifecycle {
    pub(crate) fn new<'t>(
        current: CurrentClassification<'t>,
        later: impl IntoIterator<Item = (Time, CurrentClassification<'t>)>,
    ) -> Self {
        let later = later.into_iter();
        Self {
            current: current.as_str().to_owned(),
            later: later
                .map(|(date, stage)| (date, stage.as_str().to_owned()))
                .collect(),
        }
    }
}

/// Prints, for example, `supported; expired after 2030-01-01T00:00:00Z`.
impl fmt::Display for Lifecycle {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.current)?;
        let mut stages = self.later.iter();
        stages.try_for_each(|(date, stage)| write!(out, "; {stage} after {date}"))
    }
}
