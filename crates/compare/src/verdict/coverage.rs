//! What an assessment saw of a change. Only complete coverage permits a green verdict.

use std::collections::{BTreeSet, HashSet};
use std::fmt;

use cpcap_base::coverage::{CoverageGap, CoverageQuestion};
use cpcap_base::deployment::ExportSummary;
use cpcap_base::finding::{Finding, Severity, Subject};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::rules::schema::unknown_field;

use super::{AssessedItem, Assessment, Category, ItemContent, RiskDecision};
use crate::changed_files::{ChangedFile, Obstacle, Reach};
use crate::duplicates::Duplicates;
use crate::plan::{ChangeState, OpenReason, find_unapplied_patch};

/// The answers to the coverage questions. There is no default: it is derived from an assessment.
#[derive(Clone, Debug)]
pub(crate) struct Coverage {
    /// Ordered by kind, without duplicates.
    gaps: Vec<RecordedGap>,
}

/// Something that was not checked.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RecordedGap {
    pub kind: CoverageGap,
    pub subject: GapSubject,
    /// Whether it fails the command.
    pub fails: bool,
    /// Whether `check.allow-missing` accepts it.
    pub is_allowed: bool,
    /// Whether it only follows from an error.
    pub is_consequence: bool,
}

/// What a gap is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GapSubject {
    File(String),
    /// The kind, and the name with its namespace if there is one.
    Object(String, Option<String>),
    Field(String),
    /// The edit to an object that Shoots refer to, by kind and name.
    Neighbor(String, String),
    Landscape(String),
    Version(String),
}

impl GapSubject {
    /// Returns the object that has a finding, or else its file.
    pub(super) fn find_owner(finding: &Finding, sources: &Sources) -> Self {
        match finding.subject.name {
            Some(_) => Self::from(&*finding.subject),
            None => Self::File(sources.get(finding.place.file).name().to_owned()),
        }
    }
}

impl From<&Subject> for GapSubject {
    fn from(subject: &Subject) -> Self {
        Self::Object(subject.kind().to_owned(), subject.name.as_ref().map(|_| subject.qualified()))
    }
}

impl fmt::Display for GapSubject {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Object(kind, Some(name)) => write!(out, "{kind} {name}"),
            Self::Object(kind, None) => write!(out, "a {kind}"),
            Self::Neighbor(kind, name) => write!(out, "the change to {kind} {name}"),
            Self::File(name) | Self::Field(name) | Self::Landscape(name) | Self::Version(name) => {
                out.write_str(name)
            }
        }
    }
}

/// Proof that every coverage question has a positive answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CompleteCoverage(());

impl Coverage {
    pub(super) fn new(assessment: &Assessment<'_>, sources: &Sources) -> Self {
        let mut coverage = Self { gaps: Vec::new() };
        coverage.extend(assessment.items.iter().filter_map(|item| {
            let (kind, subject) = find_gap(item, sources)?;
            let is_allowed = !item.fails && assessment.allows_missing(item.gap, &item.content);
            Some(RecordedGap {
                kind,
                subject,
                fails: item.fails,
                is_allowed,
                is_consequence: false,
            })
        }));
        // An open question and the risks of its profile are about the same Shoots.
        coverage.gaps.dedup_by(|failing, other| {
            let is_same = failing.kind == CoverageGap::NoShoots
                && (failing.kind, &failing.subject) == (other.kind, &other.subject);
            other.fails |= is_same;
            is_same
        });
        coverage
    }

    /// Rules out a green verdict for every path that was not reached.
    pub(super) fn add_changed_files(&mut self, files: &[ChangedFile]) {
        // The gap of a chart or kustomization stands for all its files.
        let has_source_gap =
            self.gaps.iter().any(|gap| gap.kind.question() == CoverageQuestion::EditsRendered);
        self.extend(files.iter().filter_map(|file| {
            let kind = match &file.reach {
                Reach::Reached(_) | Reach::Unrelated(_) => return None,
                Reach::Unreached(Obstacle::Reported(_)) if has_source_gap => return None,
                Reach::Unreached(Obstacle::Reported(_) | Obstacle::Unread { .. }) => {
                    CoverageGap::UnreadFile
                }
                Reach::Unreached(
                    Obstacle::Untraced { .. }
                    | Obstacle::Script { .. }
                    | Obstacle::ScriptInput { .. },
                ) => CoverageGap::UntracedEdit,
            };
            Some(RecordedGap {
                kind,
                subject: GapSubject::File(file.path.clone()),
                fails: false,
                is_allowed: false,
                is_consequence: false,
            })
        }));
    }

    pub(crate) fn extend(&mut self, gaps: impl IntoIterator<Item = RecordedGap>) {
        self.gaps.extend(gaps);
        self.gaps.stable_sort_by(RecordedGap::cmp);
        // A gap is allowed only if all its occurrences are, and those that are not come first.
        self.gaps.dedup_by(|a, b| (a.kind, &a.subject, a.fails) == (b.kind, &b.subject, b.fails));
    }

    pub(crate) fn gaps(&self) -> &[RecordedGap] {
        &self.gaps
    }

    pub(crate) fn complete(&self) -> Option<CompleteCoverage> {
        self.gaps.is_empty().then_some(CompleteCoverage(()))
    }
}

impl Assessment<'_> {
    /// Marks the gaps that only the consequences of an error have.
    pub fn mark_consequent_gaps(&mut self, sources: &Sources) {
        let (folded, shown): (Vec<_>, Vec<_>) =
            self.items.iter().partition(|item| item.follows.is_some());
        let list_gaps = |items: Vec<&AssessedItem<'_>>| -> BTreeSet<_> {
            items.into_iter().filter_map(|item| find_gap(item, sources)).collect()
        };
        let folded = list_gaps(folded);
        if folded.is_empty() {
            return;
        }
        let shown = list_gaps(shown);
        for gap in self.summary.coverage.iter_mut().flat_map(|coverage| &mut coverage.gaps) {
            let key = (gap.kind, gap.subject.clone());
            gap.is_consequence = folded.contains(&key) && !shown.contains(&key);
        }
    }

    pub(super) fn list_unanalyzed_fields(
        &self,
        sources: &Sources,
    ) -> BTreeSet<(GapSubject, GapSubject)> {
        let items = self.items.iter().filter(|item| item.category == Category::Unanalyzed);
        let fields = items.filter_map(|item| {
            let (_, field) = find_gap(item, sources)?;
            Some((field, GapSubject::from(&**item.subject()?)))
        });
        fields.collect()
    }

    pub fn add_unanalyzed_field(&mut self, field: String, finding: Finding, sources: &Sources) {
        let field = GapSubject::Field(field);
        self.summary
            .unanalyzed_fields
            .insert((field.clone(), GapSubject::find_owner(&finding, sources)));
        self.add_gap(CoverageGap::UnanalyzedField, field, finding);
    }

    /// Adds a finding that rules out a green verdict. `subject` names it in the headline.
    pub fn add_gap(&mut self, kind: CoverageGap, subject: GapSubject, finding: Finding) {
        self.summary.record_gap(kind, subject);
        self.add_findings(Category::Gap, [finding]);
    }

    /// Adds the findings that the base has too. If the stored objects lack an unknown field of an
    /// edited manifest, the API server may never have accepted it.
    pub fn add_existing(&mut self, findings: Vec<Finding>, sources: &Sources) {
        let deployment = sources.deployment();
        let edited: HashSet<_> = self
            .comparison
            .objects
            .iter()
            .filter(|object| object.state == ChangeState::Changed)
            .filter(|object| {
                let count = |export: &ExportSummary| match object.item.object.kind {
                    ObjectKind::Shoot => export.shoots,
                    _ => export.profiles,
                };
                deployment.exports.iter().any(|export| count(export) > 0)
            })
            .map(|object| GapSubject::from(&**object.item.subject()))
            .collect();
        for finding in findings {
            let subject = GapSubject::from(&*finding.subject);
            if finding.rule != unknown_field::RULE.name
                || finding.severity != Severity::Warning
                || !edited.contains(&subject)
            {
                self.add_findings(Category::Existing, [finding]);
                continue;
            }
            let message = finding.to_message().append(", but no live object has it");
            let finding = finding.with_message(message);
            self.add_gap(CoverageGap::UnknownStoredState, subject, finding);
        }
    }

    pub fn add_duplicates(&mut self, duplicates: Duplicates) {
        for finding in duplicates.findings {
            // It is the error that fails, so the gap must not count as a second problem.
            let subject = GapSubject::from(&*finding.subject);
            self.summary.record_gap(CoverageGap::AmbiguousObject, subject);
            let category = match finding.severity {
                Severity::Error => Category::Error,
                _ => Category::Gap,
            };
            self.add_findings(category, [finding]);
        }
    }
}

/// Returns what an item leaves unchecked, and what that is about.
pub(super) fn find_gap(
    item: &AssessedItem<'_>,
    sources: &Sources,
) -> Option<(CoverageGap, GapSubject)> {
    match &item.content {
        ItemContent::Finding(finding) => {
            item.gap.map(|kind| (kind, name_gap(kind, finding, sources)))
        }
        ItemContent::Question(question) => {
            let kind = match question.why {
                OpenReason::Pairing(_) | OpenReason::Reference => CoverageGap::AmbiguousObject,
                OpenReason::MissingProfiles(_) => CoverageGap::PartialFleet,
                OpenReason::NoShoots { removed: false, .. } => CoverageGap::NoShoots,
                OpenReason::NoShoots { removed: true, .. } | OpenReason::RemovedUsers => {
                    CoverageGap::PendingDeletion
                }
                OpenReason::UnnamedVersions { .. } => CoverageGap::UnknownStoredState,
                OpenReason::Unreadable(_) => CoverageGap::UndeterminedValue,
            };
            Some((kind, GapSubject::from(&question.subject)))
        }
        ItemContent::Risk(risk) => {
            let is_decided = item.fails || matches!(risk.decision, RiskDecision::Accepted(_));
            (risk.pools.is_empty() && !is_decided)
                .then(|| (CoverageGap::NoShoots, GapSubject::from(&**risk.object.item.subject())))
        }
        ItemContent::Field(_, field) => (item.category == Category::Unanalyzed)
            .then(|| (CoverageGap::UnanalyzedField, GapSubject::Field(field.path.to_string()))),
        ItemContent::Hazard(_)
        | ItemContent::NodeRisk(_)
        | ItemContent::NodeStep(_)
        | ItemContent::SkippedStage(..)
        | ItemContent::Release(..)
        | ItemContent::Change(..)
        | ItemContent::Object(_) => None,
    }
}

fn name_gap(kind: CoverageGap, finding: &Finding, sources: &Sources) -> GapSubject {
    let is_about_file = matches!(
        kind,
        CoverageGap::UnreadFile
            | CoverageGap::UnreadDocument
            | CoverageGap::UnrenderedEdit
            | CoverageGap::PartlyRenderedEdit
    );
    if is_about_file || finding.subject.kind.is_none() {
        let file = find_unapplied_patch(finding, sources).unwrap_or(finding.place.file);
        return GapSubject::File(sources.get(file).name().to_owned());
    }
    GapSubject::from(&*finding.subject)
}

/// Returns `Shoot garden-shop/web`.
pub fn name_subject(subject: &Subject) -> String {
    GapSubject::from(subject).to_string()
}
