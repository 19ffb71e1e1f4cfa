//! Runs the rules on every document and object of a snapshot.

use std::cell::LazyCell;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::pairing::StoredObjects;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use cpcap_analysis::uses::dependents::ShootsByProfile;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::FileId;
use cpcap_base::threads;
use cpcap_base::yaml::YamlDocument;

use super::clean_shoots::CleanShoots;
use super::decisions::Purpose;
use super::document_rules::run_document_rules;
use super::object::{lint_object, lint_patch};
use super::{
    BatchResult, Condition, Conditions, DecisionLookup, FleetContext, LintContext, ObjectDecision,
    by_profile, cross_object, decisions, hidden_profiles, projects, shoot,
};
use crate::lint::conflicts::UpdateConflicts;
use crate::lint::decoding::{find_broken_templates, run_other_kind_rules};
use crate::lint::patched_fields::ShootPatches;
use crate::rules::shoot::name_too_long::assumes_new_shoot;
use crate::rules::{self};

/// The number of objects that a thread validates per batch.
pub(super) const BATCH_SIZE: usize = 64;

/// Returns the findings about the requests in the input of a snapshot, regardless of rule selection
/// and suppressions. Advice about profiles is left out.
pub fn validate_objects<'a>(
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    projects: &ProjectFacts<'_>,
    settings: &Settings,
) -> Vec<Finding> {
    check_snapshot(snapshot, stored, pairs, projects, None, (settings, Purpose::Request), None)
        .findings
}

pub(super) fn check_snapshot<'a>(
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    projects: &ProjectFacts<'_>,
    decisions: Option<DecisionLookup<'_>>,
    (settings, purpose): (&Settings, Purpose),
    progress: Option<&dyn Fn(usize, usize)>,
) -> BatchResult {
    let landscape = snapshot.input;
    let templates = find_broken_templates(landscape.files().iter().copied());
    let is_rendered =
        |file: FileId, document: &YamlDocument<'_>| !templates.contains(&(file, document.index));
    let mut findings = lint_documents(landscape, is_rendered, settings);
    if snapshot.sources.deployment().target_kubernetes.is_some() {
        rules::schema::kustomize_patch::warn_about_unchecked_upgrade(&mut findings);
    }
    cross_object::report_ambiguous_updates([landscape, stored], pairs, &mut findings);
    cross_object::report_duplicates(landscape, is_rendered, &mut findings);

    let creation_settings =
        decisions.is_some().then(|| Settings { operation: Operation::Create, ..settings.clone() });
    let dependents = &ShootsByProfile::from_snapshot(snapshot);
    let conflicts = &UpdateConflicts::new(snapshot, stored, pairs, settings);
    let patches = &ShootPatches::new(&landscape.patches);
    let mut items = landscape.all();
    items.retain(|item| is_rendered(item.file, item.document));
    let previous = items.iter().filter_map(|item| pairs.of(item));
    let referred =
        &snapshot.resolve_without_merging(&Vec::from_iter(items.iter().copied().chain(previous)));
    let linter = ObjectLinter {
        snapshot,
        pairs,
        profiles: referred,
        projects,
        dependents,
        conflicts,
        patches,
        decisions,
        hides_stored: stored.hides_objects,
        purpose,
        settings,
        creation_settings: creation_settings.as_ref().unwrap_or(settings),
    };
    let batches = by_profile::lint_by_profile(
        &items,
        snapshot,
        referred,
        pairs,
        settings.preview,
        |items, matchers, progress| linter.lint_items(items, matchers, progress),
        progress,
    );
    let mut partial = Vec::from_iter(templates);
    partial.extend(partly_checked_documents(landscape));
    let mut conditions = Conditions::default();
    for mut batch in batches {
        conditions.append(batch.conditions);
        findings.append(&mut batch.findings);
        partial.extend(batch.partial);
    }
    findings.extend(hidden_profiles::report_unreadable_context(&items, snapshot));
    rules::size::add_size_budgets(&mut findings, snapshot, settings.now);

    BatchResult { findings, conditions, partial, possible_users: conflicts.possible_users.clone() }
}

/// The part of a [`LintContext`] that does not depend on which profiles are merged.
struct ObjectLinter<'r, 'a> {
    snapshot: &'r Snapshot<'a>,
    pairs: &'r StoredObjects<'a>,
    profiles: &'r ShootProfiles<'a>,
    projects: &'r ProjectFacts<'r>,
    dependents: &'r ShootsByProfile<'r>,
    conflicts: &'r UpdateConflicts<'r>,
    patches: &'r ShootPatches<'r>,
    decisions: Option<DecisionLookup<'r>>,
    hides_stored: bool,
    purpose: Purpose,
    settings: &'r Settings,
    creation_settings: &'r Settings,
}

impl<'a> ObjectLinter<'_, 'a> {
    /// Lints `items` in parallel. `matchers` has the profiles of the Shoots among them.
    fn lint_items(
        &self,
        items: &[&'a DecodedObject<'a>],
        matchers: &ProfileMatchers<'_, '_>,
        mut progress: &dyn Fn(usize, usize),
    ) -> Vec<BatchResult> {
        let snapshot = self.snapshot;
        let image_lookups = &shoot::build_image_lookups(matchers);
        let shoots = shoot::ShootLintContext {
            ambiguities: snapshot.ties(),
            profiles: self.profiles,
            matchers,
            catalogs: &shoot::build_catalogs(matchers, image_lookups, self.settings.now),
            maintenance: &shoot::build_planners(matchers, self.settings.now),
            image_lookups,
            projects: self.projects,
            clean: &CleanShoots::default(),
            hides_profiles: snapshot.input.hides_profiles() || snapshot.context.hides_profiles(),
        };
        let run = LintContext {
            sources: snapshot.sources,
            parents: snapshot.parents(),
            ambiguities: snapshot.ties(),
            fleet: Some(FleetContext {
                objects: snapshot.objects(),
                dependents: self.dependents,
                conflicts: self.conflicts,
                patches: self.patches,
                shoots,
            }),
            hides_stored: self.hides_stored,
            purpose: self.purpose,
            settings: self.settings,
            creation_settings: self.creation_settings,
        };
        let lint_batch = |items: &[&'a DecodedObject<'a>]| -> Vec<_> {
            items.iter().map(|item| lint_item(item, self.pairs, self.decisions, run)).collect()
        };
        let batches =
            threads::parallel_map(items, threads::MOST, BATCH_SIZE, lint_batch, &mut progress);
        batches.into_iter().flatten().collect()
    }
}

fn lint_item<'a>(
    item: &'a DecodedObject<'a>,
    pairs: &StoredObjects<'a>,
    decisions: Option<DecisionLookup<'_>>,
    run: LintContext<'a>,
) -> BatchResult {
    let mut out = BatchResult::default();
    let decision = decisions.map(|decide| decide(item));
    // A version that the parent releases now is no new override in a child that is not sent.
    let is_kept =
        decision.is_some_and(|decision| !decision.is_sent) && projects::replaces_version(item, run);
    let old = pairs.of(item).or(is_kept.then_some(item));
    if !lint_object(item, old, run, &mut out.findings) {
        out.partial.push((item.file, item.document.index));
    }
    if let Some(decision) = decision {
        add_conditions(item, decision, &out.findings, run, &mut out.conditions);
        if decision.is_new_shoot {
            out.findings.retain(|finding| !assumes_new_shoot(finding));
            for warning in find_creation_warnings(item, &out.findings, run) {
                out.conditions.insert(&warning, Condition::NewShoot);
                out.findings.push(warning);
            }
        } else {
            for warning in out.findings.iter().filter(|finding| assumes_new_shoot(finding)) {
                out.conditions.insert(warning, Condition::Simulated);
            }
        }
    }
    out
}

/// Checks YAML syntax, documents of other kinds and Kustomize patches.
fn lint_documents(
    landscape: &Landscape<'_>,
    is_rendered: impl Fn(FileId, &YamlDocument<'_>) -> bool,
    settings: &Settings,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for file in landscape.files() {
        run_document_rules(file, &mut findings);
    }
    for other in landscape.others.iter().chain(&landscape.lists) {
        if is_rendered(other.file, other.document) {
            run_other_kind_rules(other, &mut findings);
        }
    }
    for item in &landscape.patches {
        if is_rendered(item.file, item.document) {
            lint_patch(item, settings, &mut findings);
        }
    }
    findings
}

/// The documents that not all rules can run on: broken ones, patches and misspelled kinds.
fn partly_checked_documents(landscape: &Landscape<'_>) -> Vec<(FileId, usize)> {
    let broken = landscape.files().iter().flat_map(|file| {
        file.documents
            .iter()
            .filter(|document| document.incomplete || !document.readable())
            .map(|document| (file.file, document.index))
    });
    let patches = landscape.patches.iter().map(|patch| (patch.file, patch.document.index));
    let unknown = landscape
        .others
        .iter()
        .filter(|other| other.what.may_be_ours())
        .map(|other| (other.file, other.document.index));
    broken.chain(patches).chain(unknown).collect()
}

/// Records which of an object's `findings` do not apply to the change.
fn add_conditions<'a>(
    item: &'a DecodedObject<'a>,
    decision: ObjectDecision,
    findings: &[Finding],
    run: LintContext<'a>,
    conditions: &mut Conditions,
) {
    let on_update = LazyCell::new(|| {
        let mut findings = Vec::new();
        lint_object(item, Some(item), run, &mut findings);
        findings.retain(decisions::is_rejection);
        findings
    });
    for rejection in findings.iter().filter(|finding| decisions::is_rejection(finding)) {
        let is_same =
            |other: &Finding| other.rule == rejection.rule && other.place == rejection.place;
        if let Some(condition) =
            decision.find_condition(item, rejection, || on_update.iter().any(is_same))
        {
            conditions.insert(rejection, condition);
        }
    }
}

/// Returns the warnings that a Shoot gets in addition to the `known` ones if it is created.
fn find_creation_warnings<'a>(
    item: &'a DecodedObject<'a>,
    known: &[Finding],
    run: LintContext<'a>,
) -> Vec<Finding> {
    let mut warnings = Vec::new();
    lint_object(item, None, LintContext { settings: run.creation_settings, ..run }, &mut warnings);
    warnings.retain(|warning| {
        warning.severity == Severity::Warning
            && !known.iter().any(|other| other.rule == warning.rule && other.place == warning.place)
    });
    warnings
}
