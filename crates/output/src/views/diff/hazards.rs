//! Describes hazards, for the first line and as entries.

use std::collections::BTreeSet;

use cpcap_analysis::messages::{join_with_and, truncate_list};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::limit::Limit;
use cpcap_base::message::Message;
use cpcap_compare::plan::Harm;
use cpcap_compare::verdict::{AssessedHazard, AssessedItem};
use cpcap_gardener::shoot::validation::HazardKind;

use super::context::ReportContext;
use super::risks::describe_acceptance;
use super::{DetailLabel, EntryMarker, ReportEntry, ReportFinding};

/// The number of Shoots that an entry names.
const MAX_NAMED: usize = 3;

/// Shoots and values beyond the two limits are counted.
pub(crate) fn describe_harm(
    harm: &Harm,
    names: &BTreeSet<String>,
    max_shoots: usize,
    max_values: Limit,
) -> String {
    let shoots = join_with_and(&truncate_list(names, max_shoots, ""));
    let list = |values: &[String]| join_with_and(&truncate_list(values, max_values, ""));
    let loses = if names.len() == 1 { "loses its" } else { "lose their" };
    match harm {
        Harm::RangesBlocked(ranges) => {
            format!("the API server of {shoots} locks out clients in {}", list(ranges))
        }
        Harm::AccessRestricted(ranges) => {
            format!("the API server of {shoots} locks out clients outside {}", list(ranges))
        }
        Harm::LoginRemoved => format!("{shoots} {loses} OIDC login"),
        Harm::LoginIssuersRemoved(issuers) => {
            format!("{shoots} {loses} OIDC login through {}", list(issuers))
        }
        Harm::IssuersDropped(issuers) => {
            format!("service account tokens from {} stop working in {shoots}", list(issuers))
        }
        Harm::PoolStops { pool, nodes, is_rolling } => {
            let count =
                if nodes.minimum == nodes.maximum { format!(" {nodes}") } else { String::new() };
            let when = if *is_rolling { "" } else { " in the next rollout" };
            format!("all{count} nodes of {shoots} (pool {pool}) may stop at once{when}")
        }
        Harm::Unbootable => format!("nodes of {shoots} cannot boot"),
        Harm::Setting(HazardKind::FailingNodes) => format!("nodes of {shoots} cannot start"),
        Harm::Setting(HazardKind::FailingReconciliation) => {
            format!("every reconciliation of {shoots} fails")
        }
        Harm::Setting(HazardKind::DisabledAddon) => {
            format!("maintenance uninstalls nginx-ingress from {shoots}")
        }
        Harm::Setting(HazardKind::UnusableRange) => {
            format!("a network range of {shoots} may be unusable")
        }
        Harm::Setting(HazardKind::SkippedRotation) => {
            format!("the etcd encryption key of {shoots} is never rotated")
        }
        Harm::AutoscalingCapped { limit } => format!(
            "the autoscaler of {shoots} stops at a node count of {limit}, although the pools allow more"
        ),
        Harm::VariantLeft { pool, from, to, is_unbootable } => format!(
            "maintenance moves {shoots} (pool {pool}) from {from} to {to}, {}",
            if *is_unbootable { "which does not boot" } else { "for other hardware" }
        ),
        Harm::EntryLost(role) => format!("{shoots} {loses} {} {}", role.noun, role.name),
        Harm::ProtectionRemoved => format!("{shoots} {loses} protection under `check.protect`"),
        Harm::AllPoolsTainted => format!(
            "every pool of {shoots} is tainted, so pods without a toleration cannot be scheduled"
        ),
        Harm::AllowListInverted => {
            format!("the API server of {shoots} opens to every address that is not listed")
        }
        Harm::AccessOpened => format!("the API server of {shoots} opens to every address"),
        Harm::AudienceChanged => {
            format!("the OIDC login of {shoots} accepts tokens for different audiences")
        }
        Harm::MonitoringRemoved => format!("{shoots} {loses} monitoring and logging"),
    }
}

/// Names the edit that causes a hazard, for the first line of a report.
pub(super) fn summarize_cause<'a>(hazard: &'a AssessedHazard<'_>) -> &'a str {
    match hazard.harm {
        Harm::RangesBlocked(_) => "the rule of the `acl` extension changes",
        Harm::AccessRestricted(_) => "the `acl` extension gets an allow list",
        Harm::AllowListInverted => "the `action` of the `acl` extension becomes `DENY`",
        Harm::AccessOpened => "the `acl` extension no longer restricts access",
        Harm::LoginRemoved => "the login configuration is removed",
        Harm::LoginIssuersRemoved(_) => "the authentication ConfigMap drops the issuer",
        Harm::AudienceChanged => "`audiences` or `clientID` changes",
        Harm::IssuersDropped(_) => "`serviceAccountConfig` drops the issuer",
        Harm::PoolStops { .. } => "`maxUnavailable` and `maxSurge` permit that",
        Harm::Unbootable | Harm::Setting(_) => {
            hazard.reason.as_ref().map_or("a setting changes", Message::summary)
        }
        Harm::ProtectionRemoved | Harm::MonitoringRemoved => "`spec.purpose` changes",
        Harm::AutoscalingCapped { .. } => "`maxNodesTotal` or the size of a pool changes",
        Harm::VariantLeft { .. } => "the pool gets a version that maintenance does not keep",
        Harm::EntryLost(_) => "the profile's `providerConfig` drops the entry",
        Harm::AllPoolsTainted => "the last pool without a taint gets one",
    }
}

fn suggest_remedy(harm: &Harm) -> Option<&'static str> {
    match harm {
        Harm::IssuersDropped(_) => {
            Some("keep an old issuer in `acceptedIssuers` until its tokens have expired")
        }
        Harm::PoolStops { .. } => {
            Some("lower `maxUnavailable`, and set `maxSurge` to at least the number of zones")
        }
        Harm::AutoscalingCapped { .. } => {
            Some("raise `maxNodesTotal`, or lower the `maximum` of the pools")
        }
        Harm::VariantLeft { .. } => {
            Some("offer the variant as a capability flavor, or under an image name of its own")
        }
        Harm::EntryLost(_) => Some("keep the entry in `providerConfig` while a Shoot needs it"),
        Harm::MonitoringRemoved => Some("every purpose but `testing` keeps them"),
        _ => None,
    }
}

pub(super) fn describe_hazard(
    context: ReportContext<'_>,
    item: &AssessedItem<'_>,
    hazard: &AssessedHazard<'_>,
) -> ReportEntry {
    let shoots = hazard.totals().0.into_values().flatten().collect();
    let text = describe_harm(&hazard.harm, &shoots, MAX_NAMED, Limit::Unlimited);
    let mut entry = ReportEntry {
        location: context.location(Some(hazard.place)),
        marker: EntryMarker::Warning,
        ..ReportEntry::new(item.category, "", text)
    };
    if hazard.pools.len() > MAX_NAMED {
        entry.add_affected(&hazard.pools, context.sources, context.expand);
    }
    entry.add_detail(DetailLabel::Reason, hazard.reason.as_ref().map(|reason| reason.text.clone()));
    entry.add_detail(
        DetailLabel::Help,
        hazard.help.clone().or(suggest_remedy(&hazard.harm).map(str::to_owned)),
    );
    if let Some((kind, decision)) = &hazard.risk {
        entry.add_detail(DetailLabel::Risk, Some(kind.code().to_owned()));
        entry.add_detail(DetailLabel::Accepted, describe_acceptance(context, *kind, decision));
    }
    entry.failing(item.fails)
}

pub(super) fn build_finding(
    context: ReportContext<'_>,
    item: &AssessedItem<'_>,
    hazard: &AssessedHazard<'_>,
) -> ReportFinding {
    let message = describe_hazard(context, item, hazard).message();
    let code = if hazard.risk.is_some() { "check/risk" } else { "check/hazard" };
    let finding = Finding {
        subject: hazard.shoot.clone(),
        anchor: build_anchor(&hazard.harm),
        ..Finding::without_rule(code, Severity::Error, Origin::Change, hazard.place, message)
    };
    match hazard.risk {
        Some((kind, _)) => ReportFinding::for_risk(item, kind, &hazard.pools, finding),
        None => ReportFinding::new(item.category, item.fails, finding),
    }
}

/// Identifies a hazard in fingerprints, which must not change when a message is reworded.
fn build_anchor(harm: &Harm) -> String {
    String::from(match harm {
        Harm::RangesBlocked(_) | Harm::AccessRestricted(_) | Harm::AccessOpened => "acl",
        Harm::LoginRemoved | Harm::LoginIssuersRemoved(_) => "login",
        Harm::AllowListInverted => "acl action",
        Harm::AudienceChanged => "audience",
        Harm::IssuersDropped(_) => "issuers",
        Harm::PoolStops { pool, .. } => return format!("outage {pool}"),
        Harm::VariantLeft { pool, .. } => return format!("variant {pool}"),
        Harm::AllPoolsTainted => "taints",
        Harm::EntryLost(role) => return format!("entry {} {}", role.noun, role.name),
        Harm::AutoscalingCapped { .. } => "node limit",
        Harm::Unbootable => "boot",
        Harm::Setting(_) => "setting",
        Harm::ProtectionRemoved => "protection",
        Harm::MonitoringRemoved => "monitoring",
    })
}
