//! Checks an edit as a second revision, and decides whether it is safe to write.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::config::Settings;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::{ErrorType, Finding, Severity};
use cpcap_base::model::object::qualified_name;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_compare::impact::AffectedPool;
use cpcap_compare::plan::{ChangeState, Comparison};
use cpcap_compare::verdict::{Assessment, Category, ItemContent, LandscapePolicy};
use cpcap_gardener::flavor_map::comparison::EditTrust;
use cpcap_linter::rules::size::client_side_apply;

use super::EditedFiles;
use crate::check::mistakes::LandscapeMistakes;
use crate::check::{CheckRequest, CheckStorage, check_change};

/// The landscape before an edit, and the settings that `check` would use for it.
#[derive(Clone, Copy)]
pub struct ReviewRequest<'a> {
    pub manifests: &'a [InputFile],
    pub context: &'a [InputFile],
    pub settings: &'a Settings,
    /// The lowest severity at which a new finding fails the check.
    pub deny: Severity,
    pub policy: LandscapePolicy<'a>,
    /// Whether the edit may outgrow client-side apply. Server-side apply still accepts it.
    pub may_need_server_side: bool,
    /// Whether a first profile is being written, so that what it lacks is no obstacle.
    pub is_draft: bool,
    /// Whether to add the warnings that only the base reveals. A migration lists its pairs itself.
    pub finds_mistakes: bool,
    pub trust: EditTrust,
}

/// Why an edit is not written by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EditObstacle {
    /// The API server rejects an edited object.
    Rejected,
    /// The edit causes another error.
    NewError,
    BreaksMaintenance,
    /// The edit can harm a Shoot or project in an input that was not read.
    UnreadInput,
}

/// Owns what the result of [`EditedFiles::review`] borrows.
#[derive(Default)]
pub struct ReviewStorage<'a> {
    manifests: Revisions<Vec<InputFile>>,
    context: Vec<InputFile>,
    check: CheckStorage<'a>,
    comparison: Option<Comparison<'a>>,
}

impl EditedFiles {
    /// Runs `check` on the edit.
    pub fn review<'a>(
        &'a self,
        request: ReviewRequest<'a>,
        storage: &'a mut ReviewStorage<'a>,
    ) -> (Assessment<'a>, Option<EditObstacle>) {
        let sources = &self.sources;
        let settings = request.settings;
        let inputs = [request.manifests, request.context].concat();
        let mut others: HashSet<u32> = request.context.iter().map(|input| input.file.0).collect();
        others.extend(&sources.deployment().stored_files);
        let (old, context): (Vec<InputFile>, Vec<InputFile>) = inputs.iter().partition(|input| {
            self.copies.contains_key(&input.file) || !others.contains(&input.file.0)
        });
        let edit = |input: &InputFile| *self.copies.get(&input.file).unwrap_or(input);
        let new = old.iter().map(edit).collect();
        storage.manifests = Revisions { old, new };
        storage.context = context;
        let check = CheckRequest {
            budget: None,
            sources,
            old: &storage.manifests.old,
            new: &storage.manifests.new,
            context: &storage.context,
            settings,
            base_gates: settings.gates,
            deny: request.deny,
            trust: request.trust,
            unread_files: &[],
            dry_run: None,
            coverage: None,
        };
        let (comparison, lint) = check_change(check, &mut storage.check);
        let comparison = storage.comparison.insert(comparison);
        let mut assessment = lint.assess(comparison, check, request.policy);
        if request.finds_mistakes {
            LandscapeMistakes::default().add_to(&mut assessment, check);
        }
        let is_obstacle = |error: &Finding| {
            !request.may_need_server_side || error.rule != client_side_apply::RULE.name
        };
        let causes_errors = assessment.items.iter().any(|item| match &item.content {
            _ if item.category != Category::Error => false,
            ItemContent::Finding(error) => error.severity == Severity::Error && is_obstacle(error),
            _ => true,
        });
        let obstacle = if request.is_draft {
            let errors = self.new_errors(&parse_files(sources, &inputs), settings);
            let is_wrong = |error: &Finding| {
                error.error_type != Some(ErrorType::Required) && is_obstacle(error)
            };
            errors.iter().any(is_wrong).then_some(EditObstacle::NewError)
        } else if find_rejections(&assessment).any(is_obstacle) {
            Some(EditObstacle::Rejected)
        } else if causes_errors {
            Some(EditObstacle::NewError)
        } else if find_broken_maintenance(&assessment).is_some() {
            Some(EditObstacle::BreaksMaintenance)
        } else {
            depends_on_unread_input(&assessment, sources).then_some(EditObstacle::UnreadInput)
        };
        (assessment, obstacle)
    }
}

fn depends_on_unread_input(assessment: &Assessment<'_>, sources: &Sources) -> bool {
    assessment.items.iter().any(|item| match &item.content {
        ItemContent::Finding(finding) if item.category == Category::Unknown && item.fails => {
            let file = finding.place.file;
            sources.gaps.iter().any(|gap| gap.file == file)
                || assessment.comparison.unreadable.iter().any(|other| other.place.file == file)
        }
        _ => false,
    })
}

/// Returns the reasons why the API server rejects the edited objects, including existing errors.
pub fn find_rejections<'a>(
    assessment: &Assessment<'a>,
) -> impl Iterator<Item = &'a Finding> + use<'a> {
    let edited: Vec<_> = assessment
        .comparison
        .objects
        .iter()
        .filter(|object| object.state == ChangeState::Changed)
        .map(|object| object.item.subject())
        .collect();
    assessment.comparison.refused.iter().filter(move |error| {
        edited.iter().any(|subject| {
            error.subject.kind == subject.kind && error.subject.qualified() == subject.qualified()
        })
    })
}

/// Returns the Shoots whose maintenance no longer succeeds, unless the policy accepts that. The set
/// is empty if the affected Shoots are not in the input, and `None` if there is no such risk.
pub(crate) fn find_broken_maintenance(assessment: &Assessment<'_>) -> Option<BTreeSet<String>> {
    let name = |pool: &AffectedPool<'_>| qualified_name(pool.namespace, pool.shoot);
    let mut shoots = None;
    for item in &assessment.items {
        if let (Category::Risk, ItemContent::Risk(risk)) = (item.category, &item.content)
            && risk.is_known()
            && breaks_maintenance(risk.kind)
        {
            let names = risk.pools.iter().map(name);
            shoots.get_or_insert_with(BTreeSet::new).extend(names);
        }
    }
    shoots
}

/// Whether a window is rejected, finds no target, or leaves a pool without a usable image.
fn breaks_maintenance(kind: RiskKind) -> bool {
    matches!(
        kind,
        RiskKind::UpdatesBlocked
            | RiskKind::NoArtifact
            | RiskKind::WrongArchitecture
            | RiskKind::MaintenanceFails
            | RiskKind::NoUpgradePath
    )
}
