//! The first line of a check that fails: the most important effect, and its cause.

use cpcap_analysis::messages::pluralize;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::limit::Limit;
use cpcap_base::model::object::ObjectKind;
use cpcap_compare::impact::name_machine_types;
use cpcap_compare::verdict::{Category, FailureKind, FailureScope, RecordedGap};

use super::CheckOutcome;
use super::wording::Wordings;
use crate::views::diff::{
    EntryMarker, ReportEntry, describe_entry, describe_gaps, describe_harm, describe_release,
    list_shoot_names, shorten_path,
};

/// Introduces a cause that explains only a part of the effect.
const EXAMPLE: &str = "; for example, ";

const UNKNOWN: &str = "missing input";

/// Continues `Failed`.
pub(super) fn describe_failure(outcome: CheckOutcome<'_>) -> String {
    let Some((kind, scope)) = outcome.failures.most_important() else {
        return ": the policy does not permit the change".to_owned();
    };
    let problems: Vec<_> =
        outcome.entries.iter().filter(|entry| entry.marker == EntryMarker::Failure).collect();
    let count = problems.len()
        + describe_gaps(outcome.summary, |gap| gap.fails && !gap.is_consequence).len();
    let mut wordings = describe_consequence(kind, scope, outcome);
    let mut endings = vec![String::new()];
    if count > 1 {
        endings = vec![format!(" ({count} problems in all)"), format!(" ({} more)", count - 1)];
    } else if let (FailureKind::Rejected | FailureKind::NewError, [error]) = (kind, &problems[..])
        && error.subject.is_some()
        && let Some(location) = &error.location
    {
        // An error's message need not say which of a profile's many entries it is about.
        let first = outcome
            .entries
            .iter()
            .find(|entry| entry.section == Category::Error && entry.marker != EntryMarker::Failure);
        let location = first.and_then(|first| first.location.as_ref()).unwrap_or(location);
        wordings = wordings.with_optional_suffix(&format!(" ({location})"));
    }
    match kind {
        FailureKind::NotApplied => {
            let is_cause = |gap: &RecordedGap| gap.fails && gap.kind == CoverageGap::NotApplied;
            wordings = wordings.prefer_fallbacks(describe_gaps(outcome.summary, is_cause));
            let first = outcome.entries.iter().find(|entry| entry.section == Category::NotApplied);
            if let Some(location) = first.and_then(|first| first.location.as_ref()) {
                wordings = wordings.with_optional_suffix(&format!(" ({location})"));
            }
        }
        FailureKind::Unknown(kind) => {
            let gaps = describe_gaps(outcome.summary, |gap| gap.fails && gap.kind == *kind);
            wordings =
                wordings.prefer_fallbacks(gaps.iter().map(|gap| format!("{UNKNOWN}: {gap}")));
        }
        _ => {}
    }
    wordings.select(": ", &endings, outcome.room())
}

/// Words an effect with its cause, and falls back to the effect alone.
pub(super) fn describe_consequence(
    kind: &FailureKind,
    scope: &FailureScope,
    outcome: CheckOutcome<'_>,
) -> Wordings {
    let names: Vec<String> = scope.shoots.iter().map(|shoot| shoot.name.clone()).collect();
    let mut shoots = vec![list_shoot_names(&names)];
    if names.len() > 1 {
        shoots.push(pluralize(names.len(), "Shoot"));
    }
    let [objects, short_name] = name_objects(scope, outcome.entries);
    let effect = match kind {
        FailureKind::RemovedInUse(name) => {
            let entry = describe_entry(&name.entry(), 1);
            let describe = |shoots| format!("{entry} is removed, but still used by {shoots}");
            return Vec::from_iter(shoots.iter().map(describe)).into();
        }
        FailureKind::Risk(kind) => return describe_timed_risk(*kind, scope, &shoots),
        FailureKind::UnseenRisk(_) if outcome.summary.lacks_shoots => {
            return Wordings::from(scope.cause.clone())
                .with_optional_suffix("; no Shoots were given");
        }
        FailureKind::UnseenRisk(_) => return scope.cause.clone().into(),
        FailureKind::Rejected => {
            let is = if scope.objects.len() > 1 { "are" } else { "is" };
            let effects = [
                format!("the API server would reject {objects}"),
                format!("{short_name} {is} rejected"),
            ];
            return describe_error(&effects, &short_name, scope);
        }
        FailureKind::NewError => {
            let effects = [format!("the change adds an error to {objects}")];
            return describe_error(&effects, &short_name, scope);
        }
        FailureKind::DeletedInUse => "the change deletes something in use",
        FailureKind::NotApplied => "the deployer would not apply the change",
        FailureKind::Unknown(_) => UNKNOWN,
    };
    // These causes name their object.
    let brief = match kind {
        // On its own, such a cause could read like a certain error.
        FailureKind::Unknown(gap) if *gap != CoverageGap::NoShoots => {
            explain("cannot check", scope)
        }
        _ => scope.cause.clone(),
    };
    Wordings::from(vec![explain(effect, scope), brief]).with_fallbacks(vec![effect.to_owned()])
}

/// An error's message need not name its object, so each wording starts with that.
fn describe_error(effects: &[String], name: &str, scope: &FailureScope) -> Wordings {
    let mut wordings =
        Wordings::from(Vec::from_iter(effects.iter().map(|effect| explain(effect, scope))));
    if !scope.is_partly_explained {
        wordings = wordings.or(explain(name, scope));
    }
    wordings.with_fallbacks(effects.to_vec())
}

/// Returns the objects with an error, and a shorter wording of the same.
fn name_objects(scope: &FailureScope, entries: &[ReportEntry]) -> [String; 2] {
    let objects = match (scope.objects.first(), scope.objects.last()) {
        (Some((kind, name)), _) if scope.objects.len() == 1 => {
            let full = format!("{kind} {name}");
            let short = match ObjectKind::from_name(kind) {
                Some(ObjectKind::Shoot) if name.contains('/') => name.clone(),
                Some(ObjectKind::NamespacedCloudProfile) => format!("profile {name}"),
                _ => full.clone(),
            };
            return [full, short];
        }
        (Some((kind, _)), Some((last, _))) => {
            pluralize(scope.objects.len(), if kind == last { kind } else { "object" })
        }
        // An error without an object, such as a syntax error, has only a location.
        _ => entries
            .iter()
            .filter(|entry| entry.section == Category::Error && entry.subject.is_none())
            .find_map(|entry| entry.location.as_ref())
            .map_or_else(|| "the input".to_owned(), |location| shorten_path(&location.to_string())),
    };
    [objects.clone(), objects]
}

fn explain(effect: &str, scope: &FailureScope) -> String {
    let link = if scope.is_partly_explained { EXAMPLE } else { ": " };
    format!("{effect}{link}{}", scope.cause)
}

/// Adds the time, and the release that leads to the risk. `shoots` are wordings of the same Shoots.
fn describe_timed_risk(kind: RiskKind, scope: &FailureScope, shoots: &[String]) -> Wordings {
    let first = if scope.has_later_shoots() { ", the first" } else { "" };
    let when = match scope.first_date() {
        Some(date) => format!("{first} after {}", date.date()),
        None if kind.is_update() && scope.hazards.0.is_empty() => {
            format!("{first} in the next window")
        }
        None => String::new(),
    };
    let full = shoots.iter().map(|shoots| describe_risk(kind, scope, shoots));
    let brief = shoots.iter().filter_map(|shoots| abbreviate_risk(kind, scope, shoots));
    let effects: Vec<String> = full.chain(brief).map(|effect| effect + &when).collect();
    let explained = match scope.releases.0.iter().max_by_key(|(_, reached)| reached.shoots.len()) {
        Some((effect, reached)) if effect.risk().is_some() => {
            let clause = describe_release(effect, reached);
            if reached.shoots.len() < scope.shoots.len() {
                effects.iter().map(|harm| format!("{harm}{EXAMPLE}{clause}")).collect()
            } else {
                let brief = shoots.iter().map(|shoots| effect.describe(shoots));
                [clause].into_iter().chain(brief).map(|clause| clause + &when).collect()
            }
        }
        Some((effect, reached)) if reached.shoots.len() == scope.shoots.len() => {
            let cause = effect.describe(&name_machine_types(&reached.machine_types));
            let harms = shoots.iter().map(|shoots| describe_risk(kind, scope, shoots));
            let linked = harms.map(|harm| format!("{cause}, so {harm}{when}"));
            let brief = effects.iter().map(|harm| format!("{harm}: {cause}"));
            linked.chain(brief).chain([cause.clone()]).collect()
        }
        // This cause names the version and the stage.
        _ if kind == RiskKind::StageSkipped => return scope.cause.clone().into(),
        // The effect names the edit already.
        _ if scope.moves_hibernation => effects.clone(),
        _ => effects.iter().map(|harm| explain(harm, scope)).collect(),
    };
    Wordings::from(explained).with_fallbacks(effects)
}

/// Words a risk briefly, to leave room for its cause.
fn abbreviate_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> Option<String> {
    let effect = match kind {
        RiskKind::UpdatesBlocked => "cannot be updated",
        RiskKind::Unavailable => "could not be created again",
        RiskKind::NoArtifact => "would have no image",
        RiskKind::WrongArchitecture => "would not boot",
        RiskKind::MaintenanceFails => "would fail maintenance",
        RiskKind::ForcedUpgrade => "must upgrade",
        RiskKind::FlavorChanged => "would swap flavors",
        RiskKind::ArtifactChanged if !scope.is_networking => "would switch images",
        RiskKind::ImageRollback => "would get an older image",
        RiskKind::ShootRenamed => "may be deleted",
        RiskKind::ProfileRollout => "would replace nodes",
        _ => return None,
    };
    Some(format!("{shoots} {effect}"))
}

fn describe_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> String {
    match kind {
        RiskKind::UpdatesBlocked => format!("{shoots} can no longer be updated"),
        RiskKind::Unavailable => {
            format!("{shoots} would keep running, but could not be created again")
        }
        RiskKind::NoArtifact => format!("{shoots} would have no provider image"),
        RiskKind::WrongArchitecture => {
            format!("{shoots} would get an image for another architecture")
        }
        RiskKind::MaintenanceFails => format!("maintenance would fail for {shoots}"),
        RiskKind::NoUpgradePath => format!("{shoots} would have no upgrade path"),
        RiskKind::ConsecutiveUpgrades => {
            format!("{shoots} would get two forced minor upgrades in a row")
        }
        RiskKind::ForcedUpgrade => format!("{shoots} would be upgraded without enough notice"),
        RiskKind::VariantChanged => format!("{shoots} would get an image for other hardware"),
        RiskKind::Unbootable => format!("{shoots} would get an image that does not boot"),
        RiskKind::FlavorDowngraded => format!("{shoots} would get a less preferred flavor"),
        RiskKind::CapabilityOmitted => {
            format!("{shoots} would get a flavor that omits a capability")
        }
        RiskKind::FlavorChanged => format!("{shoots} would get a different image flavor"),
        RiskKind::ArtifactChanged if scope.is_networking => {
            format!("{shoots} would get different networking")
        }
        RiskKind::ArtifactChanged => {
            format!("{shoots} would get a different provider image for the same version")
        }
        RiskKind::StageSkipped => "the change skips a stage of the promotion order".to_owned(),
        RiskKind::ShootRemoved => format!("the change deletes {shoots}, which needs approval"),
        RiskKind::ShootHibernated if scope.moves_hibernation => {
            format!("the hibernation hours of {shoots} move, which needs approval")
        }
        RiskKind::ShootHibernated => {
            format!("the change hibernates {shoots}, which needs approval")
        }
        RiskKind::PoolRemoved => {
            format!("the change removes a pool of {shoots}, which needs approval")
        }
        RiskKind::AccessRemoved
        | RiskKind::AccessOpened
        | RiskKind::AudienceChanged
        | RiskKind::NodesFail
        | RiskKind::PoolOutage
        | RiskKind::ProtectionRemoved => {
            let harm = scope.hazards.0.first_key_value();
            harm.map(|(harm, shoots)| describe_harm(harm, shoots, 3, Limit::AtMost(3)))
                .unwrap_or_default()
        }
        RiskKind::ImageRollback => format!("{shoots} would be rolled back to an older image"),
        RiskKind::DeletionRejected => {
            format!("the API server would reject the deletion of {shoots}")
        }
        RiskKind::ShootRenamed => format!("the change can delete the cluster of {shoots}"),
        RiskKind::PoolRenamed => {
            format!("all nodes of a pool in {shoots} would be drained at once")
        }
        RiskKind::ZoneShrinks => format!("a zone of {shoots} would lose running nodes"),
        RiskKind::ProfileRollout => {
            format!("the nodes of {shoots} would be drained outside maintenance")
        }
        RiskKind::NodesReplaced => format!("draining the nodes of {shoots} needs approval"),
    }
}
