//! The settings of a run: reference time, feature gates, operation and rule selection.

pub mod baseline;
mod choice;
pub mod file;
pub mod risk;
pub mod shoot_pattern;

use std::fmt;

use crate::advice::Call;
use crate::finding::Severity;
pub(crate) use crate::listed_profiles::ListedProfiles;
use crate::model::spelling::near;
use crate::model::time::Time;
use crate::release::{Behavior, GardenerRelease, SHOOT_FEATURE_GATES};

pub use crate::deployment::Deployment;
pub use crate::release;
use baseline::Baseline;
pub use choice::{RuleSelection, SelectionLayer, selector_specificity};

/// The options that affect validation.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The reference time for expiration dates and lifecycles.
    pub now: Time,
    /// The feature gates of the server.
    pub gates: Gates,
    /// Whether objects are validated as new or as existing.
    pub operation: Operation,
    /// Proposed Gardener features to enable.
    pub preview: Preview,
    /// Which provider's validation applies to `providerConfig`.
    pub provider_rules: ProviderRules,
    /// The enabled rules and their severities.
    pub choice: RuleSelection,
    /// The least severity to show; findings of selected rules always show.
    pub level: Severity,
    /// Whether suppression comments and annotations apply. Turn this off to predict rejections.
    pub silences: bool,
    /// Known findings to suppress.
    pub baseline: Option<Baseline>,
    /// Whether to record each object's admission result, regardless of which findings are shown.
    pub answers: bool,
    /// Where a profile that the input lacks is known not to exist.
    pub listed_profiles: ListedProfiles,
    /// The command line, from which advice is built.
    #[doc(hidden)]
    pub call: Call,
}

impl Settings {
    /// The default settings at `now`. Nothing is suppressed, and all severities are shown.
    #[must_use]
    pub fn at(now: Time) -> Self {
        Self {
            now,
            gates: Gates::default(),
            operation: Operation::default(),
            preview: Preview::default(),
            provider_rules: ProviderRules::default(),
            choice: RuleSelection::default(),
            level: Severity::Note,
            silences: false,
            baseline: None,
            answers: false,
            listed_profiles: ListedProfiles::None,
            call: Call::default(),
        }
    }
}

/// Which provider's validation applies to a profile's `providerConfig`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ProviderRules {
    /// The extension that `spec.type` names.
    #[default]
    ByType,
    /// No provider validation or mutation.
    Off,
    /// This provider, regardless of `spec.type`. Landscapes may run an extension under a custom
    /// name.
    Always(String),
}

impl ProviderRules {
    /// The provider that validates a profile of this type, if any.
    #[must_use]
    pub fn of<'a>(&'a self, profile_type: &'a str) -> Option<&'a str> {
        match self {
            Self::ByType => Some(profile_type),
            Self::Off => None,
            Self::Always(provider) => Some(provider),
        }
    }
}

/// Features that are not part of Gardener yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Preview {
    /// Worker capabilities (GEP-54): what worker pools ask of their images
    /// (`docs/gardener/shoot.md#worker-capabilities`).
    pub worker_capabilities: bool,
}

/// The API request that is simulated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Operation {
    /// The object is new: inactive versions are dropped first.
    Create,
    /// The object exists: everything in it is validated.
    #[default]
    Update,
}

/// The feature gates that decide what the server accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gates {
    /// Whether `CloudProfileCapabilities` is on.
    pub capabilities: bool,
    /// Whether `VersionClassificationLifecycle` is on.
    pub lifecycle: bool,
    /// Whether `InPlaceNodeUpdates` is on.
    pub in_place: bool,
}

/// A feature gate and the Gardener releases that introduced and enabled it.
#[derive(Debug)]
pub struct Gate {
    /// The name that settings and the server use.
    pub name: &'static str,
    /// The minor release that introduced it.
    pub exists_from: u64,
    /// The minor release that enabled it by default, if any.
    pub on_from: Option<u64>,
    set: fn(&mut Gates, bool),
}

/// The feature gates that affect profile validation (`docs/gardener/README.md#feature-gates`).
pub static GATES: [Gate; 3] = [
    Gate {
        name: "CloudProfileCapabilities",
        exists_from: Behavior::CapabilitiesGate.since().minor(),
        on_from: Some(Behavior::CapabilitiesByDefault.since().minor()),
        set: |gates, on| gates.capabilities = on,
    },
    Gate {
        name: "VersionClassificationLifecycle",
        exists_from: Behavior::LifecycleGate.since().minor(),
        on_from: None,
        set: |gates, on| gates.lifecycle = on,
    },
    Gate {
        name: "InPlaceNodeUpdates",
        exists_from: Behavior::InPlaceGate.since().minor(),
        on_from: None,
        set: |gates, on| gates.in_place = on,
    },
];

impl Gate {
    pub fn exists_in(&self, release: GardenerRelease) -> bool {
        release.minor() >= self.exists_from
    }
}

impl Gates {
    /// The defaults of Gardener 1.`minor`.
    #[must_use]
    pub fn for_version(minor: u64) -> Self {
        let mut gates = Self { capabilities: false, lifecycle: false, in_place: false };
        for gate in &GATES {
            (gate.set)(&mut gates, gate.on_from.is_some_and(|from| minor >= from));
        }
        gates
    }

    /// A release's default gates with overrides applied.
    ///
    /// # Errors
    /// Fails if the release does not have one of the gates.
    #[doc(hidden)]
    pub fn chosen<'n>(
        minor: Option<u64>,
        set: impl Iterator<Item = (&'n str, bool)>,
    ) -> Result<Self, String> {
        let mut gates = minor.map_or_else(Self::default, Self::for_version);
        for (name, on) in set {
            validate_gate_release(name, minor).map_err(|error| error.to_string())?;
            gates.set(name, on);
        }
        Ok(gates)
    }

    /// Whether a gate is on. False where no gate has that name.
    #[must_use]
    pub fn is_on(&self, name: &str) -> bool {
        match name {
            "CloudProfileCapabilities" => self.capabilities,
            "VersionClassificationLifecycle" => self.lifecycle,
            "InPlaceNodeUpdates" => self.in_place,
            _ => false,
        }
    }

    /// Sets a gate. False where no gate has that name.
    pub fn set(&mut self, name: &str, on: bool) -> bool {
        let gate = GATES.iter().find(|gate| gate.name == name);
        if let Some(gate) = gate {
            (gate.set)(self, on);
        }
        gate.is_some()
    }
}

/// A feature gate that the selected Gardener release does not have yet.
#[derive(Debug)]
struct UnavailableGateError {
    gate: &'static Gate,
    minor: u64,
}

impl fmt::Display for UnavailableGateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "Gardener 1.{} has no feature gate {}: it requires 1.{} or later",
            self.minor, self.gate.name, self.gate.exists_from
        )
    }
}

impl std::error::Error for UnavailableGateError {}

/// Checks that Gardener 1.`minor` has a gate. Unknown gates are reported by [`known_gate`].
fn validate_gate_release(name: &str, minor: Option<u64>) -> Result<(), UnavailableGateError> {
    match (GATES.iter().find(|gate| gate.name == name), minor) {
        (Some(gate), Some(minor)) if minor < gate.exists_from => {
            Err(UnavailableGateError { gate, minor })
        }
        _ => Ok(()),
    }
}

/// The minor version of a Gardener version `1.145`, `v1.145.2`.
///
/// # Errors
/// Describes the expected format.
pub fn gardener_minor(text: &str) -> Result<u64, String> {
    text.parse().map(GardenerRelease::minor).map_err(|error| error.to_string())
}

/// Whether there is such a gate.
///
/// # Errors
/// Suggests a similar gate or lists the known ones.
pub fn known_gate(name: &str) -> Result<(), String> {
    let known = gate_names();
    if known.clone().any(|gate| gate == name) {
        return Ok(());
    }
    let hint = near(name, known.clone()).map_or_else(
        || format!("known gates: {}", known.collect::<Vec<_>>().join(", ")),
        |name| format!("did you mean `{name}`?"),
    );
    Err(format!("ignoring unknown feature gate `{name}`; {hint}"))
}

/// The names of all feature gates that affect validation.
pub fn gate_names() -> impl Iterator<Item = &'static str> + Clone {
    GATES.iter().map(|gate| gate.name).chain(SHOOT_FEATURE_GATES.iter().map(|gate| gate.name))
}

impl Default for Gates {
    fn default() -> Self {
        Self::for_version(NEWEST_MINOR)
    }
}

/// The minor version of Gardener 1.x whose behaviour was recorded.
pub const NEWEST_MINOR: u64 = GardenerRelease::NEWEST.minor();

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gates_follow_the_version() {
        assert!(Gates::default().capabilities);
        assert!(!Gates::for_version(145).capabilities);
        assert!(Gates::for_version(146).capabilities);
        assert!(!Gates::for_version(150).lifecycle);
    }
}
