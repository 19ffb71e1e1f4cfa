//! Version guards, for both the current Kubernetes version and the target of an upgrade.

use cpcap_base::model::normalised;

use super::field::{ShootField, ViolationHandle};
use super::violation::ViolationKind::{UnavailableInVersion, UpgradeBlocker};

/// The Kubernetes version that a component is validated against.
#[derive(Clone, Copy, Default)]
pub(super) struct VersionGuard {
    /// The `x` of `1.x`, if known.
    pub minor: Option<u64>,
    /// Whether the version reaches validation although it cannot be parsed.
    pub is_malformed: bool,
    /// The minor version for which upgrade blockers are reported.
    pub target: Option<u64>,
}

impl VersionGuard {
    /// `version` is the value of `field` after defaulting.
    pub(crate) fn new(field: ShootField<'_>, version: &str) -> Self {
        let dots = version.bytes().filter(|byte| *byte == b'.').count();
        let number = if dots > 0 { normalised::number(version) } else { None };
        let minor = number.map(|number| match number.major {
            0 => 0,
            1 => number.minor,
            _ => u64::from(u32::MAX),
        });
        Self {
            minor,
            is_malformed: minor.is_none() && dots == 2 && !field.is_unknown(),
            target: None,
        }
    }

    pub(crate) fn at_least(self, minor: u64) -> bool {
        self.minor.is_some_and(|current| current >= minor)
    }

    pub(crate) fn before(self, minor: u64) -> bool {
        self.minor.is_some_and(|current| current < minor)
    }

    /// Whether the upgrade reaches `minor` from an earlier version.
    pub(crate) fn will_reach(self, minor: u64) -> bool {
        !self.at_least(minor) && self.target.is_some_and(|target| target >= minor)
    }

    /// Reports a restriction that starts in `minor` as an error, or as an upgrade blocker.
    pub(crate) fn restrict_from<'a>(
        self,
        minor: u64,
        field: ShootField<'a>,
        restriction: &str,
    ) -> ViolationHandle<'a> {
        let predicate = || format!("{restriction} in Kubernetes 1.{minor} and later");
        if self.at_least(minor) {
            field.forbidden(UnavailableInVersion, predicate())
        } else if self.will_reach(minor) {
            field.flag(UpgradeBlocker, predicate())
        } else {
            ViolationHandle::default()
        }
    }

    pub(crate) fn require_at_least(self, minor: u64, field: ShootField<'_>) -> ViolationHandle<'_> {
        if !self.before(minor) {
            return ViolationHandle::default();
        }
        field.forbidden(UnavailableInVersion, format!("requires Kubernetes 1.{minor} or later"))
    }
}
