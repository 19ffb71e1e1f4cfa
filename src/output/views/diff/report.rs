//! The format-independent report on an assessment: entries to display, and findings for JSON and CI.

use std::sync::Arc;

use super::context::{ReportContext, object_finding};
use super::matrix::ChangeMatrix;
use super::{
    EntryMarker, ReportEntry, ReportFinding, ReportStatus, fields, messages, nodes, risks, routine,
    summary,
};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::group_by_key;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;
use crate::check::rules;
use crate::ops::assessment::{AssessedItem, Assessment, Category, ItemContent};
use crate::ops::diff::{ChangeState, ComparedObject};
use crate::output::findings::group_similar;

/// The report on a change. It owns its text, so callers can extend it or combine several.
#[derive(Clone, Debug, Default)]
pub(crate) struct ChangeReport {
    /// The command that produced the report.
    pub command: &'static str,
    pub status: ReportStatus,
    /// The verdict as one sentence.
    pub headline: String,
    /// Within a section the most severe entry comes first, so that truncation keeps it.
    pub entries: Vec<ReportEntry>,
    /// For each landscape, how many Shoots were considered and where they came from.
    pub coverage: Vec<String>,
    /// The closing line with the totals. May be empty.
    pub summary: String,
    /// How to proceed. May be empty.
    pub hint: String,
    /// The title of the HTML page.
    pub title: String,
    /// Tables that only the HTML page shows.
    pub matrices: Vec<ChangeMatrix>,
}

impl ChangeReport {
    /// Builds the report. With `expand`, lists are not abbreviated.
    pub(crate) fn from_assessment(
        assessment: &Assessment<'_>,
        sources: &Sources,
        expand: bool,
    ) -> Self {
        let context = ReportContext {
            assessment,
            sources,
            expand,
        };
        let mut entries = context.finding_entries();
        entries.extend(risks::list_entries(context));
        entries.extend(fields::list_entries(context));
        let items = assessment.items.iter();
        entries.extend(items.filter_map(|item| context.entry(item)));
        entries.extend(routine::list_entries(context));
        let matrices = assessment.comparison.objects().filter_map(|object| {
            let title = messages::object_title(&object, sources);
            ChangeMatrix::new(title, &object.details.changes)
        });
        Self {
            command: "cpcap diff",
            status: assessment.summary.verdict().into(),
            headline: summary::format_headline(assessment),
            entries: fold_across_objects(entries, expand),
            summary: summary::format_totals(assessment),
            coverage: (assessment.comparison.coverage.iter())
                .filter(|coverage| !assessment.items.is_empty() || !coverage.exports.is_empty())
                .map(|coverage| format!("Considered {coverage}"))
                .collect(),
            hint: String::new(),
            title: summary::page_title(&assessment.comparison.diff.objects, sources),
            matrices: matrices.collect(),
        }
    }

    /// Returns the coverage and the totals.
    pub(crate) fn closing_lines(&self) -> impl Iterator<Item = &String> {
        let lines = self.coverage.iter().chain([&self.summary]);
        lines.filter(|line| !line.is_empty())
    }

    /// Returns the sections that have entries, in display order.
    pub(crate) fn sections(&self) -> Vec<(Category, Vec<&ReportEntry>)> {
        let mut entries: Vec<_> = self.entries.iter().collect();
        entries.stable_sort_by_key(|entry| entry.section);
        let sections = entries.chunk_by(|a, b| a.section == b.section);
        sections
            .map(|entries| (entries[0].section, entries.to_vec()))
            .collect()
    }
}

/// Lists an entry once if many objects have it, as when all Shoots get the same edit.
fn fold_across_objects(entries: Vec<ReportEntry>, expand: bool) -> Vec<ReportEntry> {
    let key = |entry: &ReportEntry| (entry.section, entry.text.clone(), entry.details.clone());
    let groups = group_by_key(entries.into_iter().map(|entry| (key(&entry), entry))).into_iter();
    groups
        .flat_map(|(_, entries)| {
            let is_folded = entries.iter().any(|entry| !entry.similar.is_empty());
            ReportEntry::fold(entries, expand || is_folded)
        })
        .collect()
}

/// Returns one finding for each item, except for the routine and unanalyzed changes.
pub(crate) fn list_findings(assessment: &Assessment<'_>, sources: &Sources) -> Vec<ReportFinding> {
    let context = ReportContext {
        assessment,
        sources,
        expand: false,
    };
    let items = assessment.items.iter();
    items
        .filter(|item| !matches!(item.category, Category::Routine | Category::Unanalyzed))
        .filter_map(|item| context.finding(item))
        .collect()
}

/// Whether a finding concerns a whole file or the repository. It then has no position and no
/// landscape, and its message names its subject.
fn is_about_repository(finding: &Finding) -> bool {
    finding.rule.starts_with("input/")
        || finding.subject.kind.is_none() && rules::find(finding.rule).is_none()
}

impl<'a> ReportContext<'a> {
    /// Lists the findings of rules. Those that repeat one mistake share an entry.
    fn finding_entries(self) -> Vec<ReportEntry> {
        let findings = (self.assessment.items.iter()).filter_map(|item| match &item.content {
            ItemContent::Finding(finding) => Some((item.category, &**finding)),
            _ => None,
        });
        let mut entries = Vec::new();
        for (category, findings) in group_by_key(findings) {
            let describe = |finding| self.finding_entry(category, finding);
            for group in group_similar(&findings, |_| self.expand) {
                entries.push(ReportEntry {
                    similar: group.others.into_iter().map(describe).collect(),
                    ..describe(group.first)
                });
            }
        }
        entries
    }

    fn finding_entry(self, category: Category, finding: &Finding) -> ReportEntry {
        let mut entry = ReportEntry::new(category, "", &finding.message);
        let removal = self.assessment.rejected_removal(finding);
        let users = removal.map_or(&[][..], |change| &change.pools);
        let shown = match finding.related.len() {
            // The list of affected Shoots takes the place of their locations.
            _ if users.len() > 1 && !self.expand => 1,
            count => count,
        };
        for label in finding.related.iter().take(shown) {
            entry.add_detail(
                &self.sources.place_of(label.place),
                Some(label.text.clone()),
            );
        }
        if users.len() > 1 {
            entry.add_affected(users, self.sources, self.expand);
        }
        entry.add_detail("help", finding.help.clone());
        entry.is_about_file = is_about_repository(finding);
        if !entry.is_about_file {
            let subject = &finding.subject;
            let object = format!("{} {}", subject.kind(), subject.qualified());
            object.trim().clone_into(&mut entry.object);
            entry.text = format!("{}{}", finding.relative_prefix(), finding.display_message());
            entry.location = self.sources.place_of(finding.place);
            entry.add_detail("rule", Some(finding.rule.to_owned()));
        }
        entry
    }

    /// Describes an item that needs no grouping.
    fn entry(self, item: &AssessedItem<'a>) -> Option<ReportEntry> {
        Some(match item.content {
            ItemContent::Question(question) => {
                let text = messages::describe_question(question, self.sources);
                ReportEntry::new(item.category, "", text)
            }
            ItemContent::Object(object) => self.object_entry(item.category, object),
            ItemContent::NodeStep(ref step) => nodes::describe_step(self, step).entry,
            ItemContent::NodeRisk(ref risk) => {
                let entry = nodes::describe_risk(self, item.category, risk).entry;
                entry.failing(item.fails)
            }
            ItemContent::Finding(_)
            | ItemContent::Risk(_)
            | ItemContent::Change(..)
            | ItemContent::Field(..) => return None,
        })
    }

    fn finding(self, item: &AssessedItem<'a>) -> Option<ReportFinding> {
        let wrap = |finding| ReportFinding::new(item.category, item.fails, finding);
        let mut finding = match &item.content {
            ItemContent::Finding(finding) => wrap(Finding::clone(finding)),
            ItemContent::Risk(risk) => risks::build_finding(self, item, risk),
            ItemContent::NodeStep(step) => wrap(nodes::step_finding(self, step)),
            ItemContent::NodeRisk(risk) => nodes::risk_finding(self, item, risk),
            ItemContent::Question(question) => wrap(Finding {
                subject: Arc::new(question.subject.clone()),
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
                let code = "check/deleted-in-use";
                wrap(object_finding(code, object.item, user, message))
            }
            ItemContent::Change(object, change) => {
                let message =
                    routine::describe_changes(self, item.category, *object, &[change]).text;
                let finding = object_finding("check/denied", object.item, change.new, message);
                wrap(finding)
            }
            ItemContent::Object(object) => {
                let message = self.object_entry(item.category, *object).text;
                wrap(object_finding("check/renamed", object.item, None, message))
            }
            ItemContent::Field(..) => return None,
        };
        if !is_about_repository(&finding.finding) {
            finding.landscape = self.assessment.policy.landscape.map(str::to_owned);
        }
        Some(finding)
    }

    fn object_entry(self, category: Category, object: ComparedObject<'a>) -> ReportEntry {
        let title = messages::object_title(&object, self.sources);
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
            location: self.sources.place_of(object.place()),
            ..ReportEntry::new(category, "", text)
        }
    }
}
