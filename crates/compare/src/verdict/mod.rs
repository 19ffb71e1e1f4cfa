//! Decides what a change means: its errors, risks and unknowns, and the verdict.
//!
//! `check`, `diff` and the editing commands all report an [`Assessment`]. They differ only in their
//! [`ExitPolicy`].

mod allowances;
mod causes;
mod consequences;
mod coverage;
mod edit_keys;
mod failures;
mod fleet;
mod hazards;
mod mistakes;
mod nodes;
mod policy;
mod profile_edits;
mod protection;
mod releases;
mod removals;
mod risk_index;
mod risks;
mod server_verdict;
mod shoot_edits;
mod statements;
mod summary;
mod timeline;
mod unseen_harm;

use std::collections::{HashMap, HashSet};

use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, FindingCause};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::rules::{self, Rule};
use schemars::JsonSchema;
use serde::Serialize;

use crate::impact::{Impact, ImpactKind, ReleaseImpact};
use crate::plan::{
    ChangeState, ChangedObject, Comparison, Diagnostic, DiagnosticKind, FieldEdit, NodeStep,
    OpenQuestion, OpenReason,
};

pub use causes::{CauseId, RiskEffect};
pub use consequences::FindingId;
pub(crate) use coverage::{CompleteCoverage, Coverage};
pub use coverage::{GapSubject, RecordedGap, name_subject};
pub use edit_keys::{EditKey, is_general_default};
pub use failures::{FailureKind, FailureScope, Failures};
pub use hazards::AssessedHazard;
pub(crate) use hazards::HazardTotals;
pub use mistakes::{LikelyMistake, SkippedStage};
pub use nodes::AssessedNodeRisk;
pub use policy::{DeniedKind, ExitPolicy, LandscapePolicy, RiskDecision};
pub use profile_edits::{EditScope, EditedProfiles, ProfileEdit};
pub use releases::ReleaseScope;
pub use risks::{AssessedRisk, unite_pools};
pub use server_verdict::ChangeVerdict;
pub(crate) use shoot_edits::ShootEdits;
pub use shoot_edits::{EditedNeighbor, EditedShoot, ShootEdit};
pub use statements::Statement;
pub use summary::{Summary, Verdict};
pub use timeline::{EventKind, EventTime, ShootId, ShootNodes, Timeline, TimelineEvent};

/// What a finding means for the change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "FindingCategory")]
pub enum Category {
    /// The API server would reject the change, or the change adds an error.
    Error,
    /// The change harms an existing Shoot.
    Risk,
    /// An otherwise routine change that matches `--deny-impact`.
    Denied,
    /// Part of the change could not be checked.
    Unknown,
    /// The section of the report for the unknowns and gaps that the deployer does not apply.
    #[schemars(skip)]
    NotApplied,
    /// Part of the change was not checked, which only rules out a green verdict.
    #[serde(rename = "unknown")]
    #[schemars(skip)]
    Gap,
    /// An error that the base already has, and that keeps this change from being deployed.
    #[serde(rename = "existing")]
    #[schemars(skip)]
    Blocker,
    /// A change to the configuration file or the baseline.
    Policy,
    /// A risk that the policy accepts.
    Accepted,
    /// What the change does to the nodes of a worker pool.
    Nodes,
    /// Something to know before applying the change, such as the order of the objects.
    Advice,
    /// A new finding below the failing severity.
    Warning,
    /// A changed field whose effect is not analyzed. Not a finding.
    #[schemars(skip)]
    Unanalyzed,
    /// A change that harms no Shoot in the input. Not a finding.
    #[schemars(skip)]
    Routine,
    /// An error that the base already has.
    Existing,
    /// A remark that does not affect the verdict.
    Note,
}

/// The assessment of a change to one landscape.
pub struct Assessment<'a> {
    pub comparison: &'a Comparison<'a>,
    /// Within a category, the most severe item comes first.
    pub items: Vec<AssessedItem<'a>>,
    /// The names in `--deny-impact` that the change matches.
    pub denied: Vec<&'static str>,
    /// The questions that the policy raises in addition to those of the comparison.
    pub risk_questions: Vec<&'a OpenQuestion>,
    pub summary: Summary,
    pub risks: risk_index::RiskIndex<'a>,
    pub policy: LandscapePolicy<'a>,
    /// The new warnings from which an error follows.
    pub failure_causes: Vec<FindingId>,
    exit: ExitPolicy<'a>,
    /// The files whose gap is due to a template that cpcap cannot evaluate.
    template_gaps: HashSet<FileId>,
    /// The removals that the API server rejects.
    rejected_removals: HashMap<removals::RemovalId, &'a Impact<'a>>,
}

/// One thing to report.
pub struct AssessedItem<'a> {
    pub category: Category,
    /// Whether it makes the command fail.
    pub fails: bool,
    /// What was not checked, if the content is a finding of the comparison.
    gap: Option<CoverageGap>,
    pub content: ItemContent<'a>,
    /// The finding that it only follows from.
    pub follows: Option<FindingCause>,
}

impl AssessedItem<'_> {
    /// The section of the report that lists it.
    pub fn section(&self) -> Category {
        if matches!(self.gap, Some(CoverageGap::NotApplied | CoverageGap::PartlyRemoved)) {
            Category::NotApplied
        } else {
            self.category
        }
    }

    /// Whether it only says that something was not checked.
    pub fn is_gap(&self) -> bool {
        match &self.content {
            ItemContent::Risk(risk) => {
                let is_open = risk.decision == RiskDecision::Unaccepted && risk.is_known();
                risk.pools.is_empty()
                    && !(self.fails
                        || is_open
                        || matches!(risk.decision, RiskDecision::Accepted(_)))
                    && risk.effects.iter().all(|effect| effect.risk.release.is_none())
            }
            _ => {
                matches!(self.category, Category::Unknown | Category::Gap)
                    && !self.gap.is_some_and(CoverageGap::is_finding)
            }
        }
    }
}

pub enum ItemContent<'a> {
    Finding(Box<Finding>),
    Question(&'a OpenQuestion),
    Risk(AssessedRisk<'a>),
    NodeRisk(AssessedNodeRisk<'a>),
    Hazard(AssessedHazard<'a>),
    NodeStep(NodeStep<'a>),
    SkippedStage(Box<SkippedStage>, RiskDecision<'a>),
    Release(&'a ChangedObject<'a>, &'a ReleaseImpact<'a>),
    Change(&'a ChangedObject<'a>, &'a Impact<'a>),
    /// An object that is added, removed or renamed, or whose modification has no other item.
    Object(&'a ChangedObject<'a>),
    Field(&'a ChangedObject<'a>, &'a FieldEdit),
}

impl<'a> Assessment<'a> {
    pub fn new(
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
        exit: ExitPolicy<'a>,
    ) -> Self {
        let mut assessment = Self {
            comparison,
            items: Vec::new(),
            denied: Vec::new(),
            risk_questions: risks::find_risk_questions(comparison, policy, exit),
            summary: Summary::new(comparison, exit),
            policy,
            exit,
            failure_causes: Vec::new(),
            template_gaps: sources
                .gaps
                .iter()
                .filter(|gap| gap.is_template)
                .map(|gap| gap.file)
                .collect(),
            risks: risk_index::RiskIndex::default(),
            rejected_removals: HashMap::new(),
        };
        assessment.summary.lacks_shoots = comparison.coverage.shoots == 0;
        assessment.add_rejections(sources);
        for finding in &comparison.unreadable {
            let unknown = Diagnostic::gap(CoverageGap::UnreadDocument, finding.clone());
            assessment.add_diagnostic(Category::Unknown, unknown);
        }
        for unknown in &comparison.diagnostics.unknown {
            assessment.add_diagnostic(Category::Unknown, unknown.clone());
        }
        let decided = policy.list_decided_profiles(comparison, matches!(exit, ExitPolicy::Gate));
        for question in comparison.open.iter().chain(assessment.risk_questions.clone()) {
            if matches!(question.why, OpenReason::NoShoots { removed: false, .. })
                && decided.contains(&question.subject.id)
            {
                continue;
            }
            let category = if assessment.is_existing_duplicate(question) {
                Category::Gap
            } else {
                Category::Unknown
            };
            assessment.add(category, ItemContent::Question(question));
        }
        for note in &comparison.diagnostics.notes {
            let category = match note.kind {
                DiagnosticKind::Gap(CoverageGap::PartialFleet)
                    if fleet::depends_on_unseen_shoots(
                        &note.finding,
                        comparison,
                        sources,
                        policy,
                    ) =>
                {
                    Category::Unknown
                }
                DiagnosticKind::Gap(_) => Category::Gap,
                DiagnosticKind::Mistake(_)
                    if rules::find(note.finding.rule).is_some_and(Rule::needs_stored) =>
                {
                    Category::Advice
                }
                DiagnosticKind::SideEffect(_)
                | DiagnosticKind::Drift
                | DiagnosticKind::ApplyOrder
                | DiagnosticKind::Advice => Category::Advice,
                DiagnosticKind::Mistake(_) | DiagnosticKind::Hazard | DiagnosticKind::Remark => {
                    Category::Note
                }
                DiagnosticKind::NoShoots => continue,
            };
            assessment.add_diagnostic(category, note.clone());
        }
        assessment.add_objects();
        assessment.add_risks_and_changes(sources);
        assessment.drop_fleet_notes();
        assessment.add_releases();
        assessment.summary.coverage = Some(Coverage::new(&assessment, sources));
        let deployment = sources.deployment();
        if deployment.release.is_unknown()
            && (!comparison.objects.is_empty() || deployment.previous_release.is_some())
        {
            let release = GapSubject::Version(format!("Gardener {}", deployment.release));
            assessment.summary.record_gap(CoverageGap::UnknownRelease, release);
        }
        assessment.summary.unanalyzed_fields = assessment.list_unanalyzed_fields(sources);
        assessment.summary.shoots = ShootEdits::new(&assessment);
        assessment.summary.profiles = EditedProfiles::new(&assessment);
        assessment
    }

    pub fn add_findings(
        &mut self,
        category: Category,
        findings: impl IntoIterator<Item = Finding>,
    ) {
        for finding in findings {
            self.add(category, ItemContent::Finding(Box::new(finding)));
        }
    }

    fn add_diagnostic(&mut self, category: Category, Diagnostic { finding, kind }: Diagnostic) {
        let gap = match kind {
            DiagnosticKind::Gap(gap) => Some(gap),
            _ => None,
        };
        self.add_item(category, gap, ItemContent::Finding(Box::new(finding)));
    }

    /// Returns the removal of an entry in use that an error rejects.
    pub fn rejected_removal(&self, error: &Finding) -> Option<&'a Impact<'a>> {
        let removal = removals::RemovalId::of_error(error)?;
        self.rejected_removals.get(&removal).copied()
    }

    /// Whether a question is about a second definition that the base has too. The edited one was
    /// compared with its own predecessor, so the check does not fail.
    fn is_existing_duplicate(&self, question: &OpenQuestion) -> bool {
        let OpenReason::Pairing(pairing) = &question.why else { return false };
        matches!(self.exit, ExitPolicy::Gate)
            && pairing.old.is_empty()
            && self.comparison.objects.iter().any(|object| {
                object.state == ChangeState::Changed && pairing.new == [object.item.name_at()]
            })
    }

    fn add(&mut self, category: Category, content: ItemContent<'a>) {
        self.add_item(category, None, content);
    }

    fn add_item(&mut self, category: Category, gap: Option<CoverageGap>, content: ItemContent<'a>) {
        let fails = match &content {
            ItemContent::Risk(risk) => {
                self.exit.fails_on_risk(risk.kind, &risk.decision, &risk.pools)
            }
            ItemContent::NodeRisk(node) => {
                self.exit.fails_on_risk(node.risk.kind(), &node.decision, &node.pools)
            }
            ItemContent::Hazard(AssessedHazard { risk: Some((kind, decision)), pools, .. }) => {
                self.exit.fails_on_risk(*kind, decision, pools)
            }
            ItemContent::SkippedStage(..) => category == Category::Risk,
            _ if category == Category::Unknown && self.allows_missing(gap, &content) => false,
            _ if category == Category::Unknown && self.is_unread_source(gap, &content) => true,
            _ => self.exit.fails_on(category),
        };
        self.summary.record(category, fails);
        let mut item = AssessedItem { category, fails, gap, content, follows: None };
        if matches!(category, Category::Risk | Category::Accepted) {
            self.summary.has_known_risk |= !item.is_gap();
        }
        if let Some(suggestion) = self.suggest_allowance(&item)
            && let ItemContent::Finding(finding) = &mut item.content
        {
            allowances::add_help(finding, &suggestion);
        }
        self.items.push(item);
    }

    fn add_objects(&mut self) {
        let reported: HashSet<_> = self
            .comparison
            .refused
            .iter()
            .chain(self.comparison.unchecked())
            .map(|finding| (&*finding.subject, finding.field.to_string()))
            .collect();
        let rejected: HashSet<_> =
            self.comparison.refused.iter().map(|error| &*error.subject).collect();
        for object in &self.comparison.objects {
            let subject = &**object.item.subject();
            for field in &object.unanalyzed {
                // A field that is rejected or could not be checked is listed already.
                if !reported.contains(&(subject, field.path.to_string())) {
                    self.add(Category::Unanalyzed, ItemContent::Field(object, field));
                }
            }
            // The edits of a rejected Shoot never take effect.
            if !(object.is_shoot() && rejected.contains(subject)) {
                for field in &object.other_edits {
                    self.add(Category::Routine, ItemContent::Field(object, field));
                }
            }
            if object.state == ChangeState::Renamed {
                self.add(Category::Advice, ItemContent::Object(object));
            } else if object.impacts.is_empty()
                && object.risks.is_empty()
                && object.unanalyzed.is_empty()
                && (object.other_edits.is_empty() || object.state == ChangeState::Added)
                && !object.affects_nodes
                && !(object.state == ChangeState::Changed && rejected.contains(subject))
            {
                self.add(Category::Routine, ItemContent::Object(object));
            }
        }
    }

    /// Removes the findings that do not fail the command, and that another item repeats.
    pub fn remove_notes(&mut self, is_repeated: impl Fn(&Finding) -> bool) {
        self.items.retain(|item| {
            item.fails || !matches!(&item.content, ItemContent::Finding(note) if is_repeated(note))
        });
    }

    /// A risk that fails for want of Shoots says more than a note that they are missing.
    fn drop_fleet_notes(&mut self) {
        let mut profiles = HashSet::new();
        for item in self.items.iter().filter(|item| item.fails) {
            if matches!(&item.content, ItemContent::Risk(risk) if risk.pools.is_empty()) {
                profiles.extend(item.subject().cloned());
            }
        }
        self.items.retain(|item| {
            (item.category, item.gap) != (Category::Gap, Some(CoverageGap::PartialFleet))
                || item.subject().is_none_or(|subject| !profiles.contains(subject))
        });
    }

    fn add_releases(&mut self) {
        let landscape = self.policy.landscape;
        for object in &self.comparison.objects {
            for impact in &object.releases {
                self.summary.timeline.releases.add_impact(landscape, impact, &impact.pools);
                self.add(Category::Advice, ItemContent::Release(object, impact));
            }
            let potential = object.risks.iter().filter(|risk| risk.pools.is_empty());
            for impact in potential.filter_map(|risk| risk.release.as_ref()) {
                self.summary.timeline.releases.add_impact(landscape, impact, &[]);
            }
        }
    }

    fn add_risks_and_changes(&mut self, sources: &Sources) {
        let risks::AssessedChanges {
            index,
            risks,
            mut changes,
            mut denied,
            rejected_removals,
            updates,
        } = risks::RiskAssessor::new(self.comparison, sources, self.policy, self.exit).assess();
        self.risks = index;
        let timeline = &mut self.summary.timeline;
        let landscape = self.policy.landscape;
        timeline.add_updates(landscape, &updates);
        timeline.add_node_plan(landscape, &self.comparison.nodes);
        self.rejected_removals.extend(rejected_removals);
        let mut at_risk = self.summary.count_shoots(&risks);
        for risk in risks::order_by_urgency(risks) {
            let category = match risk.decision {
                RiskDecision::Denied | RiskDecision::Unaccepted | RiskDecision::Unchecked => {
                    Category::Risk
                }
                _ => Category::Accepted,
            };
            self.add(category, ItemContent::Risk(risk));
        }
        at_risk.extend(self.add_hazards(&mut denied));
        at_risk.extend(self.add_nodes(&mut denied));
        self.summary.shoots_at_risk = at_risk.len();
        self.denied = denied.into_iter().map(DeniedKind::code).collect();
        changes.stable_sort_by_key(|(_, object, change)| {
            // An addition is listed after the removals, and before what else its release changes.
            let kind = change.kind();
            let rank = if kind == ImpactKind::Added { ImpactKind::Flavor } else { kind };
            (is_consequence(object, change), rank)
        });
        for (category, object, change) in changes {
            self.add(category, ItemContent::Change(object, change));
        }
    }
}

/// Whether a change is an expected result of other changes, and is listed after them.
fn is_consequence(object: &ChangedObject<'_>, impact: &Impact<'_>) -> bool {
    match impact.kind() {
        ImpactKind::Default | ImpactKind::Maintenance => true,
        ImpactKind::Flavor | ImpactKind::Artifact => object.is_shoot(),
        _ => false,
    }
}
