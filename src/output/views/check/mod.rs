//! The report of `cpcap check`: the `diff` report of each landscape, with lint findings and policy.

mod annotations;
mod json;
mod summary;

use std::collections::BTreeSet;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::impact::Impact;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::model::object::ObjectKind;
use crate::base::source::{Place, Source, Sources, Span};
use crate::ops::check::LintComparison;
use crate::ops::check::policy::{LandscapePolicy, RiskDecision};
use crate::ops::diff::{ChangeState, ChangeVerdict, Diff};
use crate::output::views::diff::{
    self, ChangeMatrix, ChangeReport, DiffOutcome, DiffView, ReportEntry, ReportSection,
};

pub(crate) use json::CheckJson;

/// What a finding means for the check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum FindingCategory {
    /// The API server would reject the change, or the change adds an error.
    Error,
    /// The change harms an existing Shoot.
    Risk,
    /// Part of the change could not be checked.
    Unknown,
    /// A risk that the policy accepts.
    Accepted,
    /// A new finding below the failing severity.
    Warning,
    /// An error that the base already has.
    Existing,
    /// A change to the configuration file or the baseline.
    Policy,
}

struct CheckFinding {
    landscape: Option<String>,
    category: FindingCategory,
    fails: bool,
    risk: Option<&'static str>,
    finding: Finding,
}

/// Collects the results of all landscapes.
#[derive(Default)]
pub(crate) struct CheckReport {
    /// The name of the base revision.
    pub base: String,
    expand: bool,
    has_json: bool,
    findings: Vec<CheckFinding>,
    entries: Vec<ReportEntry>,
    matrices: Vec<ChangeMatrix>,
    landscapes: Vec<json::LandscapeJson>,
    changed_objects: usize,
    removed_shoots: usize,
    unlisted_findings: usize,
}

impl CheckReport {
    /// With `has_json`, the report also keeps the complete comparison of each landscape.
    pub fn new(base: &str, expand: bool, has_json: bool) -> Self {
        Self {
            base: base.to_owned(),
            expand,
            has_json,
            ..Self::default()
        }
    }

    pub fn passed(&self) -> bool {
        !self.findings.iter().any(|finding| finding.fails)
    }

    pub fn add_landscape(
        &mut self,
        diff: &Diff<'_>,
        lint: LintComparison,
        policy: LandscapePolicy<'_>,
        sources: &Sources,
    ) -> serde_json::Result<()> {
        let end = if diff.verdict() == ChangeVerdict::Refused {
            DiffOutcome::Denied
        } else {
            DiffOutcome::Fine
        };
        let (mut report, comparison) =
            DiffView::with(diff, &BTreeSet::new(), end, sources, |view| {
                (
                    self.apply_policy(view, policy),
                    self.has_json
                        .then(|| serde_json::to_value(diff::json(view))),
                )
            });
        for finding in &diff.refused {
            self.push(FindingCategory::Error, None, finding.clone(), policy);
        }
        for finding in diff.unreadable.iter().chain(&diff.unchecked) {
            self.push(FindingCategory::Unknown, None, finding.clone(), policy);
        }
        for open in &diff.open {
            let place = open.places.first().copied().unwrap_or_default();
            let finding = Finding {
                subject: Arc::new(open.subject.clone()),
                ..Finding::without_rule(
                    "check/unknown",
                    Severity::Error,
                    Origin::Change,
                    place,
                    diff::uncertainty(open, sources),
                )
            };
            self.push(FindingCategory::Unknown, None, finding, policy);
        }
        for (category, section, findings) in [
            (FindingCategory::Error, ReportSection::Rejected, lint.errors),
            (
                FindingCategory::Warning,
                ReportSection::Warning,
                lint.warnings,
            ),
            (
                FindingCategory::Existing,
                ReportSection::Existing,
                lint.existing,
            ),
        ] {
            for finding in findings {
                report
                    .entries
                    .push(ReportEntry::from_finding(section, &finding, sources));
                self.push(category, None, finding, policy);
            }
        }
        if let Some(name) = policy.landscape {
            // A file that was not read has neither an object nor a position, and may be in no landscape.
            let is_about_file =
                |entry: &ReportEntry| entry.group.is_some() && entry.location.is_empty();
            for entry in report
                .entries
                .iter_mut()
                .filter(|entry| !is_about_file(entry))
            {
                entry.object = format!("[{name}] {}", entry.object).trim_end().to_owned();
            }
        }
        self.entries.extend(report.entries);
        self.matrices.extend(report.matrices);
        self.changed_objects += diff
            .objects
            .iter()
            .filter(|object| object.state != ChangeState::Same)
            .count();
        self.removed_shoots += diff
            .objects
            .iter()
            .filter(|object| {
                object.state == ChangeState::Removed && object.item.object.kind == ObjectKind::Shoot
            })
            .count();
        self.unlisted_findings += lint.unlisted;
        self.landscapes.push(json::LandscapeJson {
            name: policy.landscape.map(str::to_owned),
            objects: lint.objects,
            diff: comparison.transpose()?.unwrap_or_default(),
        });
        Ok(())
    }

    fn apply_policy(&mut self, view: DiffView<'_>, policy: LandscapePolicy<'_>) -> ChangeReport {
        for object in view
            .objects
            .iter()
            .filter(|object| object.is_removed_in_use())
        {
            let subject = Arc::clone(object.item.subject());
            let message = format!(
                "{} {} is deleted but still in use",
                subject.kind(),
                subject.qualified()
            );
            let user = object.lost.all().next().unwrap_or(object.item);
            let finding = Finding::without_rule(
                "check/deleted-in-use",
                Severity::Error,
                Origin::Change,
                user.name_at(),
                message,
            );
            self.push(
                FindingCategory::Error,
                None,
                Finding { subject, ..finding },
                policy,
            );
        }
        ChangeReport::with_policy(view, self.expand, |object, impact, risk, entry| {
            if entry.section != ReportSection::Risk {
                return;
            }
            let code = risk.kind.code();
            let (category, detail) = match policy.decide(risk, &impact.pools) {
                RiskDecision::Fails => (FindingCategory::Risk, format!("risk: {code}")),
                RiskDecision::HasNotice => (
                    FindingCategory::Accepted,
                    format!(
                        "accepted: more than {} days' notice",
                        policy.policy.forced_upgrade_days
                    ),
                ),
                RiskDecision::NotEnforced => (
                    FindingCategory::Accepted,
                    format!("accepted: {code} is not in `check.fail-on`"),
                ),
                RiskDecision::Accepted(reasons) => (
                    FindingCategory::Accepted,
                    format!("accepted: {}", reasons.join("; ")),
                ),
            };
            if category == FindingCategory::Accepted {
                (entry.section, entry.symbol) = (ReportSection::Accepted, "!");
            }
            entry.details.push(detail);
            let message = format!("{}; {}", entry.text, entry.details.join("; "));
            let place = impact.new.unwrap_or_else(|| object.item.name_at());
            let finding = Finding {
                subject: Arc::clone(object.item.subject()),
                anchor: risk_anchor(code, impact),
                ..Finding::without_rule(
                    "check/risk",
                    Severity::Error,
                    Origin::Change,
                    place,
                    message,
                )
            };
            self.push(category, Some(code), finding, policy);
        })
    }

    fn push(
        &mut self,
        category: FindingCategory,
        risk: Option<&'static str>,
        finding: Finding,
        policy: LandscapePolicy<'_>,
    ) {
        let fails = matches!(
            category,
            FindingCategory::Error | FindingCategory::Risk | FindingCategory::Unknown
        );
        self.findings.push(CheckFinding {
            landscape: policy
                .landscape
                .filter(|_| !finding.rule.starts_with("input/"))
                .map(str::to_owned),
            category,
            fails,
            risk,
            finding,
        });
    }

    /// Points out that the change modifies `file`, which configures the check itself.
    pub fn add_policy_change(&mut self, file: &str, description: String, sources: &mut Sources) {
        self.entries
            .push(ReportEntry::new(ReportSection::Policy, file, &description));
        let place = Place {
            file: sources.add(Source::new(file, "")),
            span: Span::at(0),
        };
        self.findings.push(CheckFinding {
            landscape: None,
            category: FindingCategory::Policy,
            fails: false,
            risk: None,
            finding: Finding::without_rule(
                "check/policy-changed",
                Severity::Warning,
                Origin::Change,
                place,
                description,
            ),
        });
    }
}

/// Identifies a risk in fingerprints, which must not change when a message is reworded.
fn risk_anchor(code: &str, impact: &Impact<'_>) -> String {
    let entry = impact
        .entry
        .iter()
        .flat_map(|entry| [entry.of, &*entry.name]);
    let images = impact
        .images
        .iter()
        .flat_map(|&(image, version)| [image, version]);
    let mut parts = vec![code, impact.kind().code()];
    parts.extend(entry.chain(images));
    parts.extend(
        impact
            .machine_types
            .iter()
            .chain(&impact.volume_types)
            .chain(&impact.regions),
    );
    parts.join(" ")
}
