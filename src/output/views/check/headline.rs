//! The first line of `cpcap check`, which names the most important consequence of a change.

use super::failure_line::FailureLine;
use super::passing_line::PassingLine;
use crate::analysis::impact::name_machine_types;
use crate::analysis::messages::pluralize;
use crate::base::config::risk::RiskKind;
use crate::base::coverage::CoverageGap;
use crate::ops::assessment::{
    Category, FailureKind, FailureScope, Failures, LikelyMistake, Summary, Verdict,
};
use crate::output::views::diff::{
    EntryMarker, ReportEntry, ReportStatus, describe_entry, describe_gaps, describe_harms,
    describe_hazards, describe_release, list_shoot_names, name_unapplied_files, shorten_path,
};

/// Introduces a cause that explains only a part of the effect.
const EXAMPLE: &str = "; for example, ";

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
        let unapplied = name_unapplied_files(self.summary);
        let unknown =
            describe_gaps(self.summary, |gap| gap.fails && gap.kind != CoverageGap::NotApplied);
        let problems = self.entries.iter().filter(|entry| entry.marker == EntryMarker::Failure);
        let suffix = match problems.count() + unknown.len() + usize::from(unapplied.is_some()) {
            0 | 1 => String::new(),
            count => format!(" ({count} problems in all)"),
        };
        if let Some((kind, scope)) = self.failures.most_important() {
            return describe_consequence(kind, scope, self.entries).format(&suffix);
        }
        if let Some(files) = unapplied {
            let effect = "the deployer would not apply the change".to_owned();
            let line = match self.explain_gap(CoverageGap::NotApplied) {
                Some(reason) => FailureLine::effect_first(effect, ": ", &reason),
                None => FailureLine::effect_first(effect, " to ", &files),
            };
            return line.format(&suffix);
        }
        let effect = "the result is unknown".to_owned();
        let unread = [CoverageGap::UnreadFile, CoverageGap::UnreadDocument];
        let reason = unread.into_iter().find_map(|kind| self.explain_gap(kind));
        let reason = reason.or_else(|| unknown.into_iter().next()).unwrap_or_default();
        FailureLine::effect_first(effect, ", because ", &reason).format(&suffix)
    }

    /// Returns what the report says about the first file that has a failing gap of this kind.
    fn explain_gap(self, kind: CoverageGap) -> Option<String> {
        let gaps = self.summary.gaps();
        let file = &gaps.iter().find(|gap| gap.fails && gap.kind == kind)?.subject;
        let name = shorten_path(file);
        self.entries.iter().filter(|entry| entry.section != Category::Routine).find_map(|entry| {
            if entry.is_about_file {
                let rest = entry.text.strip_prefix(file)?.strip_prefix(' ')?;
                return Some(format!("{name} {rest}"));
            }
            let is_in_file = entry.location.strip_prefix(file)?.starts_with(':');
            (is_in_file && entry.section == Category::Unknown)
                .then(|| format!("{name} was not fully checked: {}", entry.text))
        })
    }

    fn describe_pass(self, lead: &str) -> String {
        let mut warnings = Vec::new();
        if self.summary.count(Category::Blocker) > 0 {
            warnings.push("an existing error blocks the deployment".to_owned());
        }
        let accepted = self.failures.most_important_accepted();
        warnings.extend(
            accepted
                .map(|(kind, scope)| describe_consequence(kind, scope, self.entries).format("")),
        );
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

fn describe_consequence(
    kind: &FailureKind,
    scope: &FailureScope,
    entries: &[ReportEntry],
) -> FailureLine {
    let names: Vec<String> = scope.shoots.iter().map(|shoot| shoot.name.clone()).collect();
    let shoots = list_shoot_names(&names);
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
        FailureKind::DeletedInUse => FailureLine::cause_first(
            format!("the change deletes {objects}"),
            " while ",
            "still in use".to_owned(),
        ),
        FailureKind::NewError => explain(format!("the change adds an error to {objects}"), scope),
        FailureKind::Risk(RiskKind::Unavailable)
            if scope.entries.len() == 1 && scope.first_date().is_none() =>
        {
            let entry: String =
                scope.entries.iter().map(|name| describe_entry(&name.entry(), 1)).collect();
            FailureLine::cause_first(
                format!("{entry} would not be offered"),
                ", but ",
                format!("is used by {shoots}"),
            )
        }
        FailureKind::Risk(kind) => describe_timed_risk(*kind, scope, &shoots),
    }
}

fn explain(effect: String, scope: &FailureScope) -> FailureLine {
    let link = if scope.is_partly_explained { EXAMPLE } else { ": " };
    FailureLine::effect_first(effect, link, &scope.cause)
}

/// Adds the time, and the release that leads to the risk.
fn describe_timed_risk(kind: RiskKind, scope: &FailureScope, shoots: &str) -> FailureLine {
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
                FailureLine::effect_first(format!("{harm}{when}"), EXAMPLE, &clause)
            } else {
                // The clause names both the release and what it does.
                FailureLine::cause_first(clause, "", when)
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
