//! Decides which risks are accepted, and what makes a command fail.

use std::sync::LazyLock;

use cpcap_base::config::file::{AcceptedRisk, CheckPolicy};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::config::shoot_pattern::matches_any;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::time::Time;

use super::Category;
use crate::impact::{AffectedPool, Impact, ImpactKind, Risk};

const SECONDS_PER_DAY: i64 = 86_400;

/// What the policy decides about a risk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RiskDecision<'p> {
    /// It matches `--deny-impact`, which overrides the policy.
    Denied,
    /// The policy does not accept it.
    Unaccepted,
    /// Its Shoots are not in the input, and the harm is unlikely or `allow-missing` has `shoots`.
    Unchecked,
    /// A forced upgrade that is announced early enough.
    HasNotice,
    /// The risk is not listed in `fail-on`.
    NotEnforced,
    /// Every affected Shoot is covered by `accept`, for these reasons.
    Accepted(Vec<&'p str>),
}

/// The `check` section of the configuration file, as it applies to one landscape at one time.
#[derive(Clone, Copy, Debug)]
pub struct LandscapePolicy<'p> {
    pub policy: &'p CheckPolicy,
    pub landscape: Option<&'p str>,
    pub now: Time,
}

/// What makes a command fail, besides an error.
#[derive(Clone, Copy, Debug)]
pub enum ExitPolicy<'p> {
    /// `check`: every risk that is not accepted, and everything unknown.
    Gate,
    /// `diff`: blocked updates, unusable input, and what its flags deny.
    Report {
        denied: &'p [DeniedKind],
        deny_unknown: bool,
        /// Whether every input could be read.
        is_complete: bool,
    },
    /// `add`, `retire` and `migrate`: blocked updates.
    Edit,
}

/// A value of `--deny-impact`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeniedKind {
    Any,
    Impact(ImpactKind),
    Risk(RiskKind),
}

impl<'p> LandscapePolicy<'p> {
    /// Returns the configured policy, or the default one.
    pub fn new(policy: Option<&'p CheckPolicy>, landscape: Option<&'p str>, now: Time) -> Self {
        static DEFAULT: LazyLock<CheckPolicy> = LazyLock::new(CheckPolicy::default);
        Self { policy: policy.unwrap_or(&DEFAULT), landscape, now }
    }

    /// Without `pools`, no entry of `accept` applies.
    pub(super) fn decide(self, risk: Risk, pools: &[AffectedPool<'_>]) -> RiskDecision<'p> {
        if risk.kind == RiskKind::ForcedUpgrade && self.has_notice(risk.date) {
            return RiskDecision::HasNotice;
        }
        // These risks arise only where the policy gates them.
        if !risk.kind.is_opt_in() && !self.policy.fail_on.contains(&risk.kind.code()) {
            return RiskDecision::NotEnforced;
        }
        let mut reasons = Vec::new();
        for pool in pools {
            let shoot = qualified_name(pool.namespace, pool.shoot);
            match self.policy.accept.iter().find(|entry| self.accepts(entry, risk.kind, &shoot)) {
                None => return RiskDecision::Unaccepted,
                Some(entry) if reasons.contains(&entry.reason.as_str()) => {}
                Some(entry) => reasons.push(entry.reason.as_str()),
            }
        }
        if reasons.is_empty() {
            return RiskDecision::Unaccepted;
        }
        RiskDecision::Accepted(reasons)
    }

    /// Whether a date is more than `forced-upgrade-days` away. `None` is the next window.
    fn has_notice(self, date: Option<Time>) -> bool {
        let notice = i64::from(self.policy.forced_upgrade_days) * SECONDS_PER_DAY;
        date.is_some_and(|date| date.unix().saturating_sub(notice) > self.now.unix())
    }

    /// Decides on a risk that concerns no particular Shoot, so an entry with `shoots` does not apply.
    pub(super) fn decide_for_landscape(self, kind: RiskKind) -> RiskDecision<'p> {
        if !self.policy.fail_on.contains(&kind.code()) {
            return RiskDecision::NotEnforced;
        }
        match self.policy.accept.iter().find(|entry| self.accepts(entry, kind, "")) {
            Some(entry) => RiskDecision::Accepted(vec![entry.reason.as_str()]),
            None => RiskDecision::Unaccepted,
        }
    }

    /// Returns the reason for accepting a risk to the unknown users of the profile entry at `path`.
    pub(super) fn find_entry_acceptance(self, kind: RiskKind, path: &str) -> Option<&'p str> {
        let acceptance = self.policy.accept.iter().find(|entry| {
            self.applies(entry, kind, "")
                && entry
                    .entries
                    .as_ref()
                    .is_none_or(|patterns| patterns.iter().any(|pattern| pattern.matches(path)))
        });
        acceptance.map(|entry| entry.reason.as_str())
    }

    fn accepts(self, entry: &AcceptedRisk, kind: RiskKind, shoot: &str) -> bool {
        entry.entries.is_none() && self.applies(entry, kind, shoot)
    }

    fn applies(self, entry: &AcceptedRisk, kind: RiskKind, shoot: &str) -> bool {
        // A Shoot that may be deleted may also lose its protection.
        let is_implied =
            kind == RiskKind::ProtectionRemoved && entry.risk == RiskKind::ShootRemoved.code();
        (entry.risk == kind.code() || is_implied)
            && entry.landscape.as_deref().is_none_or(|name| self.landscape == Some(name))
            && entry.until.is_none_or(|until| self.now.day() <= until.day())
            && entry.shoots.as_ref().is_none_or(|patterns| matches_any(patterns, shoot))
    }
}

impl<'p> ExitPolicy<'p> {
    pub(super) fn fails_on(self, category: Category) -> bool {
        match category {
            Category::Error | Category::Denied => true,
            Category::Unknown => {
                matches!(self, Self::Gate | Self::Report { deny_unknown: true, .. })
            }
            _ => false,
        }
    }

    pub(super) fn fails_on_risk(
        self,
        kind: RiskKind,
        decision: &RiskDecision<'_>,
        pools: &[AffectedPool<'_>],
    ) -> bool {
        match (decision, self) {
            (RiskDecision::Denied, _) | (RiskDecision::Unaccepted, Self::Gate) => true,
            (RiskDecision::Unaccepted, _) => self.rejects(kind) && !pools.is_empty(),
            _ => false,
        }
    }

    /// Whether a risk counts as a rejection, which the policy cannot accept.
    pub(super) fn rejects(self, kind: RiskKind) -> bool {
        kind == RiskKind::UpdatesBlocked && !matches!(self, Self::Gate)
    }

    fn denied(self) -> &'p [DeniedKind] {
        match self {
            Self::Report { denied, .. } => denied,
            Self::Gate | Self::Edit => &[],
        }
    }

    /// Returns the kind under which a change is denied. One change can count as several kinds: a
    /// removal that invalidates worker pools is both `impossible` and `removed`.
    pub(super) fn denies_change(self, impact: &Impact<'_>) -> Option<DeniedKind> {
        let denies = |kind| self.denied().contains(&DeniedKind::Impact(kind));
        if impact.missing().is_some() && denies(ImpactKind::NoArtifact) {
            return Some(DeniedKind::Impact(ImpactKind::NoArtifact));
        }
        let is_denied = self.denied().contains(&DeniedKind::Any)
            || denies(impact.kind())
            || impact.is_removed() && denies(ImpactKind::Removed);
        is_denied.then(|| DeniedKind::Impact(impact.kind()))
    }

    pub(super) fn denies_risk(self, kind: RiskKind) -> Option<DeniedKind> {
        let mut denied = self.denied().iter().copied();
        // `noArtifact` names both an impact and a risk.
        denied.find_map(|denied| match denied {
            DeniedKind::Any => (!kind.is_exposure()).then_some(DeniedKind::Risk(kind)),
            _ => (denied.code() == kind.code()).then_some(denied),
        })
    }
}

impl DeniedKind {
    /// Returns every value, in the order of the help text.
    pub fn all() -> impl Iterator<Item = Self> {
        let risks = RiskKind::ALL.iter().copied();
        // Only `check` compares landscapes and lints.
        let risks = risks.filter(|kind| {
            !matches!(kind, RiskKind::NoArtifact | RiskKind::StageSkipped | RiskKind::NodesFail)
        });
        let impacts = ImpactKind::ALL.into_iter().map(Self::Impact);
        impacts.chain(risks.map(Self::Risk)).chain([Self::Any])
    }

    pub fn code(self) -> &'static str {
        match self {
            Self::Any => "any",
            Self::Impact(kind) => kind.code(),
            Self::Risk(kind) => kind.code(),
        }
    }
}
