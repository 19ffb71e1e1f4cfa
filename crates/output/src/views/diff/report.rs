//! The format-independent report on an assessment: entries to display, and findings for JSON and CI.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_base::text::KnownSecrets;
use cpcap_compare::changed_files::DELETED_IN_USE;
use cpcap_compare::plan::{
    ChangeState, ChangedObject, NodeRisk, NodeStep, OpenQuestion, OpenReason, PlannedPool,
};
use cpcap_compare::verdict::{
    AssessedItem, Assessment, Category, EditKey, Failures, ItemContent, Verdict,
};
use cpcap_gardener::nodes::NodeAction;

use super::context::{ReportContext, object_finding};
use super::entry::EntrySubject;
use super::failure_causes::is_about_repository;
use super::matrix::ChangeMatrix;
use super::{
    CheckOutcome, DetailLabel, EntryDetail, EntryMarker, ReportEntry, ReportFinding, ReportStatus,
    TimelineTable, describe_entry, fields, hazards, merge_entries, messages, nodes, releases,
    risks, routine, stages, summarize_cause, summary,
};
use crate::findings::group_similar;

/// The report on a change. It owns its text, so callers can extend it or combine several.
#[derive(Clone, Debug, Default)]
pub struct ChangeReport {
    /// The command that produced the report.
    pub command: &'static str,
    pub status: ReportStatus,
    /// The verdict as one sentence.
    pub headline: String,
    /// The result in each landscape, which only the HTML page shows.
    pub landscapes: Vec<LandscapeResult>,
    pub timeline: TimelineTable,
    /// Within a section the most severe entry comes first, so that truncation keeps it.
    pub entries: Vec<ReportEntry>,
    /// For each landscape, how many Shoots were considered and where they came from.
    pub coverage: Vec<String>,
    /// The closing line with the totals. May be empty.
    pub summary: String,
    /// How many Shoots are added, changed and removed. May be empty.
    pub plan: String,
    /// How to proceed. May be empty.
    pub hint: String,
    /// YAML list items that follow the hint. They are not wrapped, so that they can be pasted.
    pub acceptances: Vec<String>,
    /// The title of the HTML page.
    pub title: String,
    /// Tables that only the HTML page shows.
    pub matrices: Vec<ChangeMatrix>,
}

/// The result in one landscape.
#[derive(Clone, Debug)]
pub struct LandscapeResult {
    pub name: String,
    pub status: ReportStatus,
    pub headline: String,
    /// What was checked.
    pub totals: String,
}

impl ChangeReport {
    /// Builds the report. With `expand`, lists are not abbreviated.
    pub fn from_assessment(assessment: &Assessment<'_>, sources: &Sources, expand: bool) -> Self {
        let summary = &assessment.summary;
        let entries = list_entries(assessment, sources, expand);
        let entries = merge_entries(entries, &summary.timeline, &[], expand);
        let outcome = CheckOutcome {
            summary,
            failures: &Failures::new(assessment, sources, summarize_cause),
            entries: &entries,
            touches_objects: true,
            ignores_templates: false,
            has_described_edit: false,
            only_landscape: None,
        };
        let (status, headline) = outcome.describe_diff(assessment);
        let objects = &assessment.comparison.objects;
        let skips_checks = summary.verdict() < Verdict::Incomplete
            && objects.iter().any(|object| object.item.is_shoot());
        let report = Self {
            command: "cpcap diff",
            status,
            headline,
            landscapes: Vec::new(),
            timeline: TimelineTable::new(&assessment.summary.timeline, &[]),
            entries,
            summary: summary::format_totals(assessment),
            coverage: std::iter::once(&assessment.comparison.coverage)
                .filter(|coverage| !assessment.items.is_empty() || !coverage.exports.is_empty())
                .map(|coverage| format!("Considered {coverage}"))
                .chain(
                    skips_checks.then(|| "Checks that need cluster access were skipped".to_owned()),
                )
                .collect(),
            plan: String::new(),
            hint: String::new(),
            acceptances: Vec::new(),
            title: summary::page_title(&assessment.comparison.objects, sources),
            matrices: list_matrices(assessment, sources),
        };
        report.without_secrets(&sources.list_message_secrets())
    }

    pub fn without_secrets(mut self, secrets: &KnownSecrets) -> Self {
        let hide = |text: &mut String| secrets.hide_in(text);
        hide(&mut self.headline);
        hide(&mut self.hint);
        self.landscapes.iter_mut().for_each(|landscape| hide(&mut landscape.headline));
        self.entries.iter_mut().for_each(|entry| entry.edit_texts(&hide));
        for row in &mut self.timeline.rows {
            hide(&mut row.what);
            row.flavors.iter_mut().chain(&mut row.names).for_each(hide);
            row.shoots.iter_mut().chain(&mut row.shoots_by_landscape).for_each(hide);
        }
        self
    }

    /// Returns the coverage and the totals.
    pub(crate) fn closing_lines(&self) -> impl Iterator<Item = &String> {
        let lines = self.coverage.iter().chain([&self.summary, &self.plan]);
        lines.filter(|line| !line.is_empty())
    }

    /// Returns the sections that have entries, in display order.
    pub(crate) fn sections(&self) -> Vec<(Category, Vec<&ReportEntry>)> {
        let mut entries: Vec<_> = self.entries.iter().collect();
        entries.stable_sort_by_key(|entry| entry.section);
        let sections = entries.chunk_by(|a, b| a.section == b.section);
        sections.map(|entries| (entries[0].section, entries.to_vec())).collect()
    }
}

/// Describes the items of an assessment. The entries of different objects are not merged yet.
pub(crate) fn list_entries(
    assessment: &Assessment<'_>,
    sources: &Sources,
    expand: bool,
) -> Vec<ReportEntry> {
    let context = ReportContext { assessment, sources, expand };
    let mut entries = context.finding_entries();
    entries.extend(risks::list_entries(context));
    entries.extend(context.items().filter_map(|item| context.entry(item)));
    entries.extend(routine::list_entries(context));
    entries.extend(fields::list_entries(context));
    let landscape = assessment.policy.landscape.map(str::to_owned);
    for entry in &mut entries {
        entry.landscape.clone_from(&landscape);
        for similar in &mut entry.similar {
            similar.landscape.clone_from(&landscape);
        }
    }
    entries
}

pub(crate) fn list_matrices(assessment: &Assessment<'_>, sources: &Sources) -> Vec<ChangeMatrix> {
    let secrets = sources.list_known_secrets();
    let matrices = assessment.comparison.objects.iter().filter_map(|object| {
        let mut title = messages::object_title(object, sources);
        title.extend(assessment.policy.landscape.map(|name| format!(", in {name}")));
        ChangeMatrix::new(title, &object.impacts, &secrets)
    });
    matrices.collect()
}

/// Returns one finding for each item, except for the routine and unanalyzed changes.
pub(crate) fn list_findings(assessment: &Assessment<'_>, sources: &Sources) -> Vec<ReportFinding> {
    let context = ReportContext { assessment, sources, expand: false };
    assessment
        .items
        .iter()
        .filter(|item| !matches!(item.category, Category::Routine | Category::Unanalyzed))
        .filter_map(|item| context.finding(item))
        .collect()
}

/// Returns a finding for each edit to review by hand. Only annotations have them.
pub(crate) fn list_review_findings(assessment: &Assessment<'_>) -> Vec<ReportFinding> {
    let reviews = assessment.items.iter().filter_map(|item| match item.content {
        ItemContent::Field(object, field) if item.category == Category::Unanalyzed => {
            let message = format!("the effect of changing {} was not analyzed", field.path);
            let finding = Finding {
                anchor: field.path.to_string(),
                ..object_finding("check/review", object.item, Some(field.place), message)
            };
            Some(ReportFinding {
                is_gap: true,
                landscape: assessment.policy.landscape.map(str::to_owned),
                ..ReportFinding::new(item.category, false, finding)
            })
        }
        _ => None,
    });
    reviews.collect()
}

impl<'a> ReportContext<'a> {
    /// Lists the findings of rules. Those that repeat one mistake share an entry.
    fn finding_entries(self) -> Vec<ReportEntry> {
        let mut entries = Vec::new();
        let mut causes = 0;
        for (category, findings) in self.group_findings() {
            let mut unrendered = Vec::new();
            let mut remaining = Vec::new();
            for finding in findings {
                if finding.rule == UNRENDERED_EDIT.name && finding.help.is_some() && !self.expand {
                    unrendered.push((&finding.help, finding));
                } else {
                    remaining.push(finding);
                }
            }
            for (_, group) in group_by_key(unrendered) {
                entries.push(self.repeated_entry(category, &group));
            }
            for group in group_similar(&remaining, |_| self.expand) {
                let mut entry = self.finding_entry(category, group.first);
                let similar = group.others.iter().map(|other| self.finding_entry(category, other));
                entry.add_similar(similar.collect());
                if category == Category::Warning && self.assessment.explains_failure(group.first) {
                    entries.insert(causes, ReportEntry { section: Category::Error, ..entry });
                    causes += 1;
                } else if category == Category::Warning && group.first.severity == Severity::Note {
                    entries.push(ReportEntry {
                        section: Category::Note,
                        marker: EntryMarker::Note,
                        ..entry
                    });
                } else {
                    entries.push(entry);
                }
            }
        }
        entries
    }

    /// Groups the findings that get an entry by their section and profile.
    fn group_findings(self) -> Vec<(Category, Vec<&'a Finding>)> {
        let neighbors = &self.assessment.summary.shoots.neighbors;
        let shown_as_diff: HashSet<_> =
            neighbors.iter().map(|neighbor| (&neighbor.subject, neighbor.place)).collect();
        let mut keyed = Vec::new();
        for item in self.items() {
            let ItemContent::Finding(reported) = &item.content else {
                continue;
            };
            let finding: &Finding = reported;
            if item.category == Category::Gap
                && shown_as_diff.contains(&(&finding.subject, finding.place))
            {
                continue;
            }
            // The findings of different profiles are merged later, if they have the same cause.
            let is_shoot = finding.subject.kind() == ObjectKind::Shoot.as_str();
            let profile = if is_shoot { None } else { Some(finding.subject.qualified()) };
            keyed.push(((item.section(), profile), finding));
        }
        let groups = group_by_key(keyed).into_iter();
        groups.map(|((category, _), findings)| (category, findings)).collect()
    }

    /// Describes the same finding about several files. `findings` is not empty.
    fn repeated_entry(self, category: Category, findings: &[&Finding]) -> ReportEntry {
        let mut entry = self.finding_entry(category, findings[0]);
        let others: Vec<_> = findings[1..]
            .iter()
            .filter_map(|finding| self.location(Some(finding.place)))
            .map(|location| location.to_string())
            .collect();
        if !others.is_empty() {
            entry.details.insert(0, EntryDetail::new(DetailLabel::Also, others.join(", ")));
        }
        entry
    }

    fn finding_entry(self, category: Category, finding: &Finding) -> ReportEntry {
        let mut entry = ReportEntry::new(category, "", &finding.message);
        let removal = self.assessment.rejected_removal(finding);
        let users = removal.map_or(&[][..], |change| &change.pools);
        let shown = match finding.related.len() {
            // The list of affected Shoots takes the place of their locations.
            _ if !users.is_empty() && !self.expand => 1,
            count => count,
        };
        for label in finding.related.iter().take(shown) {
            entry.details.push(EntryDetail {
                location: self.location(Some(label.place)),
                ..EntryDetail::from(label.text.clone())
            });
        }
        if !users.is_empty() {
            entry.add_affected(users, self.sources, self.expand);
        }
        entry.edits.push(EditKey::for_finding(self.assessment, finding));
        let removed = removal.and_then(|change| change.entry.as_ref());
        entry.merged_text = removed.map(|entry| {
            format!("{} cannot be removed, because it is still in use", describe_entry(entry, 1))
        });
        entry.add_detail(DetailLabel::Help, finding.help.clone());
        if !self.expand {
            let consequences = self.assessment.list_consequences(finding);
            entry
                .details
                .extend(messages::count_consequences(&consequences).map(EntryDetail::from));
        }
        entry.is_about_file = is_about_repository(finding);
        if !entry.is_about_file {
            let subject = &finding.subject;
            let object = subject.kind_and_name();
            object.trim().clone_into(&mut entry.object);
            entry.subject = subject.kind.is_some().then(|| EntrySubject::new(subject));
            entry.text = format!("{}{}", finding.relative_prefix(), finding.display_message());
            entry.location = self.location(Some(finding.place));
            let rule = (category != Category::Routine).then(|| finding.rule.to_owned());
            entry.add_detail(DetailLabel::Rule, rule);
        }
        entry
    }

    /// Describes an item that needs no grouping.
    fn entry(self, item: &AssessedItem<'a>) -> Option<ReportEntry> {
        Some(match item.content {
            ItemContent::Question(question) => {
                let mut entry = self.question_entry(item.category, question);
                entry.add_detail(DetailLabel::Help, self.assessment.suggest_allowance(item));
                entry
            }
            ItemContent::Object(object) => self.object_entry(item.category, object),
            ItemContent::NodeStep(ref step) => {
                let entry = nodes::describe_step(self, step).entry;
                match step {
                    NodeStep::ProfileAction(pools) => identify_rollout(entry, pools[0]),
                    _ => entry,
                }
            }
            ItemContent::Hazard(ref hazard) => hazards::describe_hazard(self, item, hazard),
            ItemContent::NodeRisk(ref risk) => {
                let entry = nodes::describe_risk(self, item.category, risk).entry;
                match &risk.risk {
                    NodeRisk::ProfileRollout(pools) => identify_rollout(entry, pools[0]),
                    _ => entry,
                }
                .failing(item.fails)
            }
            ItemContent::Release(object, impact) => {
                releases::describe_impact(self, item.category, object, impact)
            }
            ItemContent::SkippedStage(ref stage, ref decision) => {
                stages::describe_stage(self, item, stage, decision)
            }
            ItemContent::Finding(_)
            | ItemContent::Risk(_)
            | ItemContent::Change(..)
            | ItemContent::Field(..) => return None,
        })
    }

    fn question_entry(self, category: Category, question: &OpenQuestion) -> ReportEntry {
        let OpenReason::NoShoots { removed, elsewhere } = question.why else {
            let text = messages::describe_question(question, self.sources);
            return ReportEntry::new(category, "", text);
        };
        let subject = EntrySubject::new(&question.subject);
        let heading = format!("{} {}", subject.kind, subject.name);
        let text = messages::describe_missing_shoots(removed, elsewhere, self.sources);
        ReportEntry {
            location: self.location(question.places.first().copied()),
            edits: vec![EditKey::NoShoots { removed, elsewhere }],
            subject: Some(subject),
            ..ReportEntry::new(category, heading, text)
        }
    }

    fn finding(self, item: &AssessedItem<'a>) -> Option<ReportFinding> {
        let wrap = |finding| ReportFinding::new(item.category, item.fails, finding);
        let mut finding = match &item.content {
            ItemContent::Finding(finding) => wrap(Finding::clone(finding)),
            ItemContent::Risk(risk) => risks::build_finding(self, item, risk),
            ItemContent::Release(object, impact) => ReportFinding::for_pools(
                item,
                &impact.pools,
                releases::build_finding(object, impact),
            ),
            ItemContent::SkippedStage(stage, _) => stages::build_finding(item, stage),
            ItemContent::NodeStep(step) => nodes::step_finding(self, step),
            ItemContent::Hazard(hazard) => hazards::build_finding(self, item, hazard),
            ItemContent::NodeRisk(risk) => nodes::risk_finding(self, item, risk),
            ItemContent::Question(question) => wrap(Finding {
                subject: Arc::new(question.subject.clone()),
                help: self.assessment.suggest_allowance(item),
                ..Finding::without_rule(
                    "check/unknown",
                    Severity::Error,
                    Origin::Change,
                    question.places.first().copied().unwrap_or_default(),
                    messages::describe_question(question, self.sources),
                )
            }),
            ItemContent::Change(object, _) if object.is_removed_in_use() => {
                let title = messages::object_title(object, self.sources);
                let user = object.lost.all().next().map(DecodedObject::name_at);
                let message = format!("{title} is deleted but still in use");
                let code = DELETED_IN_USE;
                wrap(object_finding(code, object.item, user, message))
            }
            ItemContent::Change(object, change) => {
                let message =
                    routine::describe_changes(self, item.category, object, &[change]).text;
                let finding = object_finding("check/denied", object.item, change.new, message);
                wrap(finding)
            }
            ItemContent::Object(object) => {
                let message = self.object_entry(item.category, object).text;
                wrap(object_finding("check/renamed", object.item, None, message))
            }
            ItemContent::Field(..) => return None,
        };
        finding.is_gap = item.is_gap();
        finding.finding.cause.clone_from(&item.follows);
        if !is_about_repository(&finding.finding) {
            finding.landscape = self.assessment.policy.landscape.map(str::to_owned);
        }
        Some(finding)
    }

    fn object_entry(self, category: Category, object: &'a ChangedObject<'a>) -> ReportEntry {
        let title = messages::object_title(object, self.sources);
        let (marker, text) = match (object.state, object.other) {
            (_, Some(previous)) => (
                EntryMarker::Changed,
                messages::describe_rename(&title, previous, &object.lost, self.expand),
            ),
            (ChangeState::Added, _) => (EntryMarker::Added, format!("added {title}")),
            (ChangeState::Removed, _) => (EntryMarker::Removed, format!("removed {title}")),
            _ => (
                EntryMarker::Changed,
                format!(
                    "modified {title}: no effect on versions, image selection or maintenance was found"
                ),
            ),
        };
        ReportEntry {
            marker,
            location: self.location(Some(object.place())),
            edits: vec![EditKey::for_object(object)],
            ..ReportEntry::new(category, "", text)
        }
    }
}

/// Lets the rollouts that one edit causes in several profiles share an entry. The timeline has the
/// totals.
fn identify_rollout(entry: ReportEntry, pool: PlannedPool<'_>) -> ReportEntry {
    let text = match pool.change.action {
        NodeAction::Roll => "replaces the nodes of running Shoots",
        NodeAction::InPlace => "drains and updates the nodes of running Shoots in place",
        NodeAction::Unknown => "may replace the nodes of running Shoots",
        NodeAction::None => "restarts kubelet in running Shoots",
        NodeAction::Create | NodeAction::Delete => return entry,
    };
    ReportEntry {
        edits: vec![EditKey::for_rollout(pool)],
        subject: pool.shoot.changed_profile.map(|profile| EntrySubject::new(profile.subject())),
        merged_text: Some(text.to_owned()),
        ..entry
    }
}
