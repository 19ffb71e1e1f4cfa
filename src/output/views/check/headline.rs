//! The first line of `cpcap check`, which names the most important consequence of a change.

use super::passing_line::PassingLine;
use crate::analysis::impact::{ImpactCause, name_machine_types};
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::config::risk::RiskKind;
use crate::base::coverage::CoverageGap;
use crate::ops::assessment::{
    Category, FailureKind, FailureScope, Failures, LikelyMistake, Summary, Verdict,
};
use crate::output::views::diff::{
    EntryMarker, ReportEntry, ReportStatus, describe_entry, describe_gaps, describe_harms,
    describe_hazards, describe_release, describe_unapplied_files, list_shoot_names,
};

/// The result of a check in one or more landscapes.
#[derive(Clone, Copy)]
pub(crate) struct CheckOutcome<'a> {
    pub summary: &'a Summary,
    pub failures: &'a Failures,
    /// The merged entries of its report.
    pub entries: &'a [ReportEntry],
    /// Whether a changed file has a Gardener object, or is an input of one.
    pub touches_objects: bool,
    /// Whether a changed file counts as unrelated only because the settings allow templates.
    pub ignores_templates: bool,
}

impl CheckOutcome<'_> {
    /// A check has three results. A gap that the policy allows is a reason to look, like any other.
    pub(crate) fn status(self) -> ReportStatus {
        match self.summary.verdict() {
            Verdict::Passed(_) => ReportStatus::Passed,
            Verdict::Risky | Verdict::Unknown => ReportStatus::Risky,
            Verdict::Incomplete | Verdict::Denied | Verdict::Rejected => ReportStatus::Failed,
        }
    }

    /// Continues one of the two beginnings with the reason.
    pub(crate) fn describe(self, passed: &str, failed: &str) -> String {
        match self.status() {
            ReportStatus::Failed => format!("{failed}: {}", self.describe_failure()),
            _ => self.describe_pass(passed),
        }
    }

    fn describe_failure(self) -> String {
        let unapplied = describe_unapplied_files(self.summary);
        let unknown =
            describe_gaps(self.summary, |gap| gap.fails && gap.kind != CoverageGap::NotApplied);
        let Some((kind, scope)) = self.failures.most_important() else {
            let reasons = join_with_and(&unknown);
            return match unapplied {
                None => format!("the result is unknown, because {reasons}"),
                Some(clause) if unknown.is_empty() => clause,
                Some(clause) => format!("{clause}; the rest is unknown, because {reasons}"),
            };
        };
        let problems = self.entries.iter().filter(|entry| entry.marker == EntryMarker::Failure);
        let clause = describe_consequence(kind, scope);
        match problems.count() + unknown.len() + usize::from(unapplied.is_some()) {
            0 | 1 => clause,
            count => format!("{clause} ({count} problems in all)"),
        }
    }

    fn describe_pass(self, lead: &str) -> String {
        let mut warnings = Vec::new();
        if self.summary.count(Category::Blocker) > 0 {
            warnings.push("an existing error blocks the deployment".to_owned());
        }
        let accepted = self.failures.most_important_accepted();
        warnings.extend(accepted.map(|(kind, scope)| describe_consequence(kind, scope)));
        warnings.extend(self.summary.mistakes.first().map(describe_mistake));
        let line = PassingLine {
            summary: self.summary,
            entries: self.entries,
            hazards: describe_hazards(self.summary),
            warnings,
            all_clear: (self.status() == ReportStatus::Passed).then(|| self.describe_all_clear()),
        };
        line.describe(lead)
    }

    fn describe_all_clear(self) -> &'static str {
        let summary = self.summary;
        if summary.changed_objects > 0 && summary.lacks_shoots {
            "no new errors; there were no Shoots to check"
        } else if summary.changed_objects > 0 {
            "no new errors, and no Shoot in the input is disturbed"
        } else if self.ignores_templates {
            "no manifest changed; the output of templates was not checked"
        } else if self.touches_objects {
            "the edits leave every Gardener object as it is"
        } else if summary.linted_objects == 0 {
            "no Gardener object changed, and none was found"
        } else {
            "no Gardener object changed"
        }
    }
}

fn describe_mistake(mistake: &LikelyMistake) -> String {
    match mistake {
        LikelyMistake::ProviderImage(reference) => {
            // The last segment of a path names the image, unless it is only a version.
            let name =
                reference.rsplit('/').next().filter(|name| name.contains(char::is_alphabetic));
            format!("provider image {} may be the wrong one", name.unwrap_or(reference))
        }
        LikelyMistake::MachineType(name) => format!("machine type {name} may have wrong values"),
        LikelyMistake::MemoryWithoutUnit(number) => {
            format!("a machine type has {number} bytes of memory")
        }
        LikelyMistake::Design(summary) => summary.clone(),
        LikelyMistake::EmptyRegion(name) => format!("the new region {name} has no provider images"),
        LikelyMistake::EarlyPromotion(version) => {
            format!("{version} becomes supported while it is a preview in another landscape")
        }
    }
}

fn describe_consequence(kind: &FailureKind, scope: &FailureScope) -> String {
    let names: Vec<String> = scope.shoots.iter().map(|shoot| shoot.name.clone()).collect();
    let shoots = list_shoot_names(&names);
    let objects = match (scope.objects.first(), scope.objects.last()) {
        (Some((kind, name)), _) if scope.objects.len() == 1 => format!("{kind} {name}"),
        (Some((kind, _)), Some((last, _))) => {
            pluralize(scope.objects.len(), if kind == last { kind } else { "object" })
        }
        _ => "the input".to_owned(),
    };
    let error = scope.profile_error.as_ref().filter(|_| scope.objects.len() == 1);
    let error = error.map(|error| format!(": {error}")).unwrap_or_default();
    match kind {
        FailureKind::RemovedInUse(name) => {
            let entry = describe_entry(&name.entry(), 1);
            format!("{entry} is removed, but still used by {shoots}")
        }
        FailureKind::Rejected => format!("the API server would reject {objects}{error}"),
        FailureKind::DeletedInUse => format!("the change deletes {objects} while still in use"),
        FailureKind::NewError => format!("the change adds an error to {objects}{error}"),
        FailureKind::Risk(RiskKind::ShootRenamed) if !scope.objects.is_empty() => {
            format!("the change to {objects} can delete {shoots}")
        }
        FailureKind::Risk(kind) => describe_timed_risk(*kind, scope, &shoots),
    }
}

/// Adds the time, and the release that leads to the risk.
fn describe_timed_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> String {
    let when = match scope.first_date() {
        Some(date) => format!(" after {}", date.date()),
        None if kind.is_update() => " in the next window".to_owned(),
        None => String::new(),
    };
    let harm = describe_risk(kind, scope, shoots);
    match scope.releases.0.iter().max_by_key(|(_, reached)| reached.shoots.len()) {
        Some((effect, reached)) if effect.risk().is_some() => {
            let clause = describe_release(effect, reached);
            if reached.shoots.len() < scope.shoots.len() {
                format!("{harm}{when}; for example, {clause}")
            } else {
                format!("{clause}{when}")
            }
        }
        Some((effect, reached)) if reached.shoots.len() == scope.shoots.len() => {
            let cause = effect.describe(&name_machine_types(&reached.machine_types));
            format!("{cause}, so {harm}{when}")
        }
        _ => format!("{harm}{when}"),
    }
}

fn describe_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> String {
    match kind {
        RiskKind::UpdatesBlocked => format!("{shoots} can no longer be updated"),
        RiskKind::Unavailable => match scope.entries.first() {
            Some(name) if scope.entries.len() == 1 => {
                let entry = describe_entry(&name.entry(), 1);
                format!("{entry} would not be offered, but is used by {shoots}")
            }
            _ => format!("the profile would not offer everything that is used by {shoots}"),
        },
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
        RiskKind::VariantChanged => match scope.entries.first() {
            Some(name) if scope.entries.len() == 1 => {
                format!("{shoots} would get an image for other hardware ({})", name.entry())
            }
            _ => format!("{shoots} would get an image for other hardware"),
        },
        RiskKind::FlavorDowngraded => format!("{shoots} would get a less preferred flavor"),
        RiskKind::CapabilityOmitted => {
            format!("{shoots} would get a flavor that omits a capability")
        }
        RiskKind::FlavorChanged
            if scope.causes.iter().eq([&Some(ImpactCause::ReorderedVocabulary)]) =>
        {
            format!(
                "the new order of `machineCapabilities` gives {shoots} a different image flavor"
            )
        }
        RiskKind::FlavorChanged => format!("{shoots} would get a different image flavor"),
        RiskKind::ArtifactChanged => {
            format!("{shoots} would get a different provider image for the same version")
        }
        RiskKind::StageSkipped => {
            let versions = match scope.entries.first() {
                Some(name) if scope.entries.len() == 1 => describe_entry(&name.entry(), 1),
                _ => pluralize(scope.entries.len(), "version"),
            };
            format!("{versions} would skip a stage of the promotion order")
        }
        RiskKind::ShootRemoved => format!("the change deletes {shoots}, which needs approval"),
        RiskKind::ShootHibernated => {
            format!("the change hibernates {shoots}, which needs approval")
        }
        RiskKind::PoolRemoved => {
            format!("the change removes a pool of {shoots}, which needs approval")
        }
        RiskKind::AccessRemoved
        | RiskKind::NodesFail
        | RiskKind::PoolOutage
        | RiskKind::ProtectionRemoved => describe_harms(&scope.hazards).join("; "),
        RiskKind::ImageRollback => format!("{shoots} would be rolled back to an older image"),
        RiskKind::DeletionRejected => {
            format!("the API server would reject the deletion of {shoots}")
        }
        RiskKind::ShootRenamed => format!("a rename would delete {shoots}"),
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
