//! The first line of `cpcap check`, which names the most important consequence of a change.

use super::clause::{Clauses, Topic};
use super::failure_line::{FailureLine, add_location, elide};
use super::passing_line::PassingLine;
use crate::analysis::messages::pluralize;
use crate::base::config::risk::RiskKind;
use crate::compare::impact::{ReleaseEffect, name_machine_types};
use crate::compare::verdict::{Category, FailureKind, FailureScope, Failures, Summary, Verdict};
use crate::output::views::diff::{
    EntryMarker, ReportEntry, ReportStatus, describe_entry, describe_gaps, describe_harms,
    describe_hazards, describe_release, list_shoot_names, shorten_path,
};

/// Introduces a cause that explains only a part of the effect.
const EXAMPLE: &str = "; for example, ";

/// The entry below the first line has the rest of a longer summary.
const MAX_MISTAKE_CHARS: usize = 240;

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
    /// Whether the command has already said what it does to the profiles.
    pub has_described_edit: bool,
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
        let Some((kind, scope)) = self.failures.most_important() else {
            return "the policy does not permit the change".to_owned();
        };
        let problems: Vec<_> =
            self.entries.iter().filter(|entry| entry.marker == EntryMarker::Failure).collect();
        let count = problems.len() + describe_gaps(self.summary, |gap| gap.fails).len();
        if count > 1 {
            return self.format_consequence(kind, scope, &format!(" ({count} problems in all)"));
        }
        let line = self.format_consequence(kind, scope, "");
        match (kind, problems.first()) {
            // An error's message need not say which of a profile's many entries it is about.
            (FailureKind::Rejected | FailureKind::NewError, Some(error))
                if error.subject.is_some() =>
            {
                add_location(line, &error.location)
            }
            _ => line,
        }
    }

    /// Counts several Shoots instead of naming them if that leaves room for the cause.
    fn format_consequence(self, kind: &FailureKind, scope: &FailureScope, suffix: &str) -> String {
        let names: Vec<String> = scope.shoots.iter().map(|shoot| shoot.name.clone()).collect();
        let line = describe_consequence(kind, scope, &list_shoot_names(&names), self.entries);
        if names.len() < 2 || line.fits(suffix) {
            return line.format(suffix);
        }
        let count = pluralize(names.len(), "Shoot");
        describe_consequence(kind, scope, &count, self.entries).format(suffix)
    }

    fn describe_pass(self, lead: &str) -> String {
        let summary = self.summary;
        let mut clauses = Clauses::default();
        clauses.add(Topic::Hazard, describe_hazards(summary));
        if summary.count(Category::Blocker) > 0 {
            clauses.add(Topic::Blocker, ["an existing error blocks the deployment".to_owned()]);
        }
        if let Some((kind, scope)) = self.failures.most_important_accepted() {
            clauses.add(Topic::AcceptedRisk, [self.format_consequence(kind, scope, "")]);
        }
        // Naming the machine types that get another flavor says more than a warning that follows from it.
        let names_selection = !summary.profiles.moves.is_empty()
            || summary.timeline.releases.0.keys().any(ReleaseEffect::changes_selection);
        let mistakes = summary.mistakes.iter();
        let mistakes =
            mistakes.filter(|mistake| !(names_selection && mistake.follows_from_selection));
        if let Some(mistake) = mistakes.min_by_key(|mistake| mistake.kind) {
            clauses.add(Topic::Mistake, [elide(&mistake.summary, MAX_MISTAKE_CHARS)]);
        }
        let line = PassingLine {
            summary,
            entries: self.entries,
            names_profile_edits: !self.has_described_edit,
            all_clear: (self.status() == ReportStatus::Passed).then(|| self.describe_all_clear()),
        };
        line.describe(lead, clauses)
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

fn describe_consequence(
    kind: &FailureKind,
    scope: &FailureScope,
    shoots: &str,
    entries: &[ReportEntry],
) -> FailureLine {
    let objects = match (scope.objects.first(), scope.objects.last()) {
        (Some((kind, name)), _) if scope.objects.len() == 1 => format!("{kind} {name}"),
        (Some((kind, _)), Some((last, _))) => {
            pluralize(scope.objects.len(), if kind == last { kind } else { "object" })
        }
        // An error without an object, such as a syntax error, has only a location.
        _ => entries
            .iter()
            .find(|entry| {
                entry.section == Category::Error
                    && entry.subject.is_none()
                    && !entry.location.is_empty()
            })
            .map_or_else(|| "the input".to_owned(), |entry| shorten_path(&entry.location)),
    };
    match kind {
        FailureKind::RemovedInUse(name) => FailureLine::cause_first(
            format!("{} is removed", describe_entry(&name.entry(), 1)),
            ", but ",
            format!("still used by {shoots}"),
        ),
        FailureKind::Rejected => explain(format!("the API server would reject {objects}"), scope),
        FailureKind::DeletedInUse => {
            explain("the change deletes something in use".to_owned(), scope)
        }
        FailureKind::NotApplied => {
            explain("the deployer would not apply the change".to_owned(), scope)
        }
        FailureKind::Unknown(_) => explain("the result is unknown".to_owned(), scope),
        FailureKind::NewError => explain(format!("the change adds an error to {objects}"), scope),
        FailureKind::Risk(kind) => describe_timed_risk(*kind, scope, shoots),
    }
}

fn explain(effect: String, scope: &FailureScope) -> FailureLine {
    let link = if scope.is_partly_explained { EXAMPLE } else { ": " };
    FailureLine::effect_first(effect, link, &scope.cause)
}

/// Adds the time, and the release that leads to the risk.
fn describe_timed_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> FailureLine {
    let first = if scope.has_later_shoots() { ", the first" } else { "" };
    let when = match scope.first_date() {
        Some(date) => format!("{first} after {}", date.date()),
        None if kind.is_update() => format!("{first} in the next window"),
        None => String::new(),
    };
    let harm = describe_risk(kind, scope, shoots);
    match scope.releases.0.iter().max_by_key(|(_, reached)| reached.shoots.len()) {
        Some((effect, reached)) if effect.risk().is_some() => {
            let clause = describe_release(effect, reached);
            if reached.shoots.len() < scope.shoots.len() {
                FailureLine::effect_first(format!("{harm}{when}"), EXAMPLE, &clause)
            } else {
                FailureLine::Sentence(format!("{clause}{when}"))
            }
        }
        Some((effect, reached)) if reached.shoots.len() == scope.shoots.len() => {
            let cause = effect.describe(&name_machine_types(&reached.machine_types));
            FailureLine::cause_first(cause, ", so ", format!("{harm}{when}"))
        }
        _ => explain(format!("{harm}{when}"), scope),
    }
}

fn describe_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> String {
    match kind {
        RiskKind::UpdatesBlocked => format!("{shoots} can no longer be updated"),
        RiskKind::Unavailable => format!("{shoots} could not be created again"),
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
        | RiskKind::ProtectionRemoved => describe_harms(&scope.hazards).join("; "),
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
