//! Decides whether `check.protect` covers a Shoot.

use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::placeholders::PLACEHOLDER_HELP;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::config::shoot_pattern::{matches_any, select_compared_name};
use cpcap_base::coverage::{CoverageGap, PLACEHOLDER};
use cpcap_base::finding::{Finding, Origin, Severity, Subject};
use cpcap_base::message::Message;
use cpcap_base::source::Place;
use cpcap_base::text::Substitution;
use cpcap_base::yaml::{find_placeholders, replace_placeholders};

use super::{Assessment, Category, ExitPolicy, LandscapePolicy, RiskDecision};
use crate::impact::{AffectedPool, Risk};
use crate::plan::{Diagnostic, ShootEvent, ShootPlan};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protection {
    Unprotected,
    /// It depends on the value of a placeholder.
    Unknown,
    Protected,
}

/// A Shoot, as findings and risks refer to it.
#[derive(Clone, Copy)]
pub(super) struct ShootName<'a> {
    pub subject: &'a Arc<Subject>,
    pub affected: AffectedPool<'a>,
}

impl<'a> ShootName<'a> {
    pub(super) fn new(shoot: &'a DecodedObject<'a>) -> Self {
        Self { subject: shoot.subject(), affected: AffectedPool::whole(shoot) }
    }

    /// `at` is the location of its name.
    pub(super) fn from_subject(subject: &'a Arc<Subject>, at: Place) -> Self {
        let namespace = subject.namespace.as_deref().unwrap_or_default();
        let shoot = subject.name.as_deref().unwrap_or_default();
        Self { subject, affected: AffectedPool { namespace, shoot, pool: "", region: "", at } }
    }
}

impl LandscapePolicy<'_> {
    /// Whether an effect that a Shoot's manifest asks for is a risk.
    pub(super) fn gates(self, kind: RiskKind, shoot: &ShootPlan<'_>) -> bool {
        let policy = self.policy;
        let name = shoot.item.object.qualified();
        let is_protected =
            self.find_protection(shoot.item.subject(), &shoot.purposes) == Protection::Protected;
        policy.fail_on.contains(&kind.code())
            || kind != RiskKind::NodesReplaced && is_protected
            || matches!(kind, RiskKind::NodesReplaced | RiskKind::PoolRemoved)
                && matches_any(&policy.deny_node_replacement, &name)
    }

    /// A Shoot is protected by its name, or by any of `purposes`.
    pub(super) fn find_protection(self, shoot: &Subject, purposes: &[&str]) -> Protection {
        let protect = &self.policy.protect;
        let name = shoot.qualified();
        let may_have = |wanted: &&str| purposes.iter().any(|purpose| may_match(purpose, wanted));
        let may_select = |glob: &str| {
            may_match(&name, glob) || may_match(select_compared_name(glob, &name), glob)
        };
        if matches_any(&protect.shoots, &name)
            || protect.purposes.iter().any(|purpose| purposes.contains(purpose))
        {
            Protection::Protected
        } else if protect.shoots.iter().any(|pattern| may_select(pattern.as_str()))
            || protect.purposes.iter().any(may_have)
        {
            Protection::Unknown
        } else {
            Protection::Unprotected
        }
    }
}

/// Whether `text` has placeholders, and the text around them does not contradict the glob.
fn may_match(text: &str, glob: &str) -> bool {
    const WILDCARDS: [char; 4] = ['*', '?', '[', ']'];
    let placeholders = find_placeholders(text, Substitution::AmbiguousMarkers);
    let masked = replace_placeholders(text, &placeholders, "*");
    let is_literal = |(in_text, in_glob): &(char, char)| {
        !WILDCARDS.contains(in_text) && !WILDCARDS.contains(in_glob)
    };
    let prefixes = masked.chars().zip(glob.chars()).take_while(is_literal);
    let suffixes = masked.chars().rev().zip(glob.chars().rev()).take_while(is_literal);
    !placeholders.is_empty()
        && prefixes.chain(suffixes).all(|(in_text, in_glob)| in_text == in_glob)
}

impl Assessment<'_> {
    /// Adds an unknown for each removal or hibernation of a Shoot that may be protected.
    pub(super) fn add_undecided_plans(&mut self) {
        for plan in &self.comparison.nodes.shoots {
            if self.policy.find_protection(plan.item.subject(), &plan.purposes)
                != Protection::Unknown
            {
                continue;
            }
            let is_deleted = matches!(plan.event, ShootEvent::Deleted(_));
            let hibernation = plan.hibernations.iter().find(|change| change.adds_downtime());
            let effects = [
                (RiskKind::ShootRemoved, is_deleted.then_some(plan.place)),
                (RiskKind::PoolRemoved, plan.removed_pools.first().map(|pool| pool.place)),
                (RiskKind::ShootHibernated, hibernation.map(|change| change.place)),
            ];
            for (kind, place) in effects {
                if let Some(place) = place
                    && !self.policy.gates(kind, plan)
                {
                    self.add_undecided_risk(kind, ShootName::new(plan.item), place);
                }
            }
        }
    }

    /// Adds an unknown for a risk that depends on a placeholder, unless the policy accepts it.
    pub(super) fn add_undecided_risk(
        &mut self,
        kind: RiskKind,
        shoot: ShootName<'_>,
        place: Place,
    ) {
        let decision = self.policy.decide(Risk { kind, date: None }, &[shoot.affected]);
        if decision != RiskDecision::Unaccepted || matches!(self.exit, ExitPolicy::Edit) {
            return;
        }
        let message = format!(
            "a placeholder hides whether this change to {} needs approval as `{}` (`check.protect`)",
            shoot.subject.qualified(),
            kind.code()
        );
        let summary = "a placeholder hides whether the change needs approval";
        let message = Message::new(message).summarize(summary);
        let finding = Finding {
            subject: Arc::clone(shoot.subject),
            help: Some(format!("{PLACEHOLDER_HELP}, or accept the risk")),
            ..Finding::without_rule(PLACEHOLDER, Severity::Error, Origin::Change, place, message)
        };
        self.add_diagnostic(Category::Unknown, Diagnostic::gap(CoverageGap::Placeholder, finding));
    }
}
