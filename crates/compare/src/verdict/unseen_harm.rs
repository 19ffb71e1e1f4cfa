//! Decides on the risks to Shoots that are not in the input, for every kind of entry and every command.

use std::collections::HashSet;

use cpcap_base::finding::SubjectId;

use super::{LandscapePolicy, RiskDecision};
use crate::impact::{ImpactEntryKind, ShootRisk, UnseenHarm};
use crate::plan::{ChangedObject, Comparison};

impl<'p> LandscapePolicy<'p> {
    /// Decides on a risk of `profile` that has no pools.
    pub(super) fn decide_without_shoots(
        self,
        profile: &ChangedObject<'_>,
        risk: &ShootRisk<'_>,
    ) -> RiskDecision<'p> {
        let decision = self.decide(risk.risk(), &[]);
        if decision != RiskDecision::Unaccepted {
            return decision;
        }
        let reason = self.find_entry_acceptance(risk.kind, &name_entry(profile, risk));
        match (risk.unseen, reason) {
            (UnseenHarm::Unlikely, _) => RiskDecision::Unchecked,
            (_, Some(reason)) => RiskDecision::Accepted(vec![reason]),
            (UnseenHarm::Possible, None) if self.policy.allow_missing.shoots => {
                RiskDecision::Unchecked
            }
            (UnseenHarm::Possible | UnseenHarm::Known, None) => RiskDecision::Unaccepted,
        }
    }

    /// Returns the profiles whose removals need no open question, because they are risks. Unless an
    /// open risk `fails` the command, that holds only once all of them are accepted.
    pub(super) fn list_decided_profiles(
        self,
        comparison: &Comparison<'_>,
        fails: bool,
    ) -> HashSet<SubjectId> {
        let mut profiles = HashSet::new();
        for object in &comparison.objects {
            let mut decisions = object
                .risks
                .iter()
                .filter(|risk| risk.pools.is_empty() && risk.unseen == UnseenHarm::Possible)
                .map(|risk| self.decide_without_shoots(object, risk))
                .filter(|decision| *decision != RiskDecision::HasNotice)
                .peekable();
            if decisions.peek().is_some()
                && (fails
                    || decisions.all(|decision| matches!(decision, RiskDecision::Accepted(_))))
            {
                profiles.insert(object.item.subject_id());
            }
        }
        profiles
    }
}

/// Returns the path by which `check.accept` names the entry of a risk, such as `aws/kubernetes/1.34.3`.
pub(super) fn name_entry(profile: &ChangedObject<'_>, risk: &ShootRisk<'_>) -> String {
    let profile = profile.item.object.qualified();
    let release = || Some(risk.release.as_ref()?.effect.entry());
    let Some(entry) = risk.entries.first().cloned().or_else(release) else {
        return profile;
    };
    let list = match entry.list {
        ImpactEntryKind::Profile => return profile,
        ImpactEntryKind::KubernetesVersion => "kubernetes".to_owned(),
        ImpactEntryKind::ImageVersion => "image".to_owned(),
        list => list.noun().replace(' ', "-"),
    };
    match entry.of {
        "" => format!("{profile}/{list}/{}", entry.name),
        owner => format!("{profile}/{list}/{owner}/{}", entry.name),
    }
}
