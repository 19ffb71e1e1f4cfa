//! Connects the store to `lint --old` and to the commands that edit manifests.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::lint::{self, LintRequest, LintedUpdate};
use cpcap_linter::rules::change::version_drift;
use cpcap_linter::rules::size::client_side_apply;
use cpcap_linter::rules::{self, RuleCheck};

use crate::admission::is_rejection;
use crate::object::object_name;
use crate::simulation::{ObjectChange, Simulation, simulate_changes};
use crate::store::{ApplyStatus, Store};
use crate::uncompared::report_uncompared_shoots;

/// Replaces the rejections of a lint run with those of applying its input to the stored objects, if
/// there are any.
pub fn revise_findings(
    request: LintRequest<'_>,
    update: &LintedUpdate<'_>,
    findings: &mut Vec<Finding>,
) {
    let LintRequest { sources, settings, old, .. } = request;
    let deployment = sources.deployment();
    // The lint pipeline validates an update as a replacement by itself.
    let needs_store = settings.operation == Operation::Update
        && (!deployment.stored_files.is_empty()
            || !old.is_empty() && deployment.apply_mode != ApplyMode::Replace);
    if needs_store {
        replace_rejections(simulate_update(update, sources, settings), findings);
        report_uncompared_shoots(update, sources, findings);
    }
}

/// Returns the errors that applying `edited` newly causes, in any object.
///
/// `files` are all files before the edit, and `is_replaced` selects those that `edited` replaces.
#[must_use]
pub fn rejections_caused_by(
    sources: &Sources,
    files: &[ParsedFile<'_>],
    edited: &[&ParsedFile<'_>],
    is_replaced: impl Fn(FileId) -> bool,
    settings: &Settings,
) -> Vec<Finding> {
    let settings = Settings { operation: Operation::Update, silences: false, ..settings.clone() };
    let (old, context): (Vec<&ParsedFile<'_>>, Vec<_>) =
        files.iter().partition(|file| is_replaced(file.file));
    let errors = |input: &[&ParsedFile<'_>]| {
        let request = LintRequest::new(sources, input, &context, &settings).updating(&old);
        let mut findings = request.for_errors().run_with(&revise_findings).findings;
        findings.retain(|finding| finding.severity == Severity::Error);
        findings
    };
    let after = errors(edited);
    if after.is_empty() { after } else { lint::introduced_errors(&errors(&old), after) }
}

pub(super) fn simulate_update<'a>(
    update: &LintedUpdate<'a>,
    sources: &'a Sources,
    settings: &'a Settings,
) -> Simulation<'a> {
    let mut store = Store::new(sources, settings).with_projects(&[update.input, update.context]);
    store.operation_if_absent = Operation::Update;
    let is_incomplete = update.input.hides_objects || update.context.hides_objects;
    simulate_changes(store, &object_changes(update), update.exports, is_incomplete)
}

pub(super) fn replace_rejections(mut simulation: Simulation<'_>, findings: &mut Vec<Finding>) {
    let is_from_store = |finding: &Finding| {
        is_rejection(finding)
            || rules::find(finding.rule).is_some_and(|rule| matches!(rule.check, RuleCheck::Apply))
    };
    let validated = simulation.objects.iter().filter(|object| {
        object.status != ApplyStatus::Unchanged || simulation.export(object.request.id).is_some()
    });
    let subjects: HashSet<_> =
        validated.map(|object| object.request.manifest.subject_id()).collect();
    let rejections = simulation.objects.iter().flat_map(|object| &object.findings);
    let oversized: HashSet<_> = rejections
        .filter(|finding| finding.rule == client_side_apply::RULE.name)
        .map(|finding| finding.place)
        .collect();
    findings.retain(|finding| {
        finding.rule != client_side_apply::RULE.name || !oversized.contains(&finding.place)
    });
    let key = |finding: &Finding| (finding.rule, finding.place, finding.field.clone());
    let superseded = findings.extract_if(.., |finding| {
        subjects.contains(&finding.subject_id()) && is_from_store(finding)
    });
    let superseded: HashMap<_, _> = superseded.map(|finding| (key(&finding), finding)).collect();
    findings.append(&mut simulation.findings);
    findings.append(&mut simulation.possible_users);
    // The API server validates some fields twice.
    let mut seen = HashSet::new();
    for mut finding in simulation
        .objects
        .into_iter()
        .flat_map(|object| object.findings)
        .filter(is_from_store)
        .filter(|finding| seen.insert((key(finding), finding.message.clone())))
    {
        // Only the store knows the running version.
        if finding.rule != version_drift::RULE.name {
            let linted = superseded.get(&key(&finding));
            finding.fix = linted.and_then(|linted| linted.fix.clone());
            finding.candidate = linted.and_then(|linted| linted.candidate.clone());
        }
        findings.push(finding);
    }
}

fn object_changes<'a>(update: &LintedUpdate<'a>) -> Vec<ObjectChange<'a>> {
    // `--old` may cover only some kinds. Objects of the others are assumed to exist already.
    let old_kinds: Vec<_> = ObjectKind::ALL
        .into_iter()
        .filter(|kind| {
            update.old.items.iter().any(|old| old.object.kind == *kind || old.source.was_searched())
                && !update.old.hides_objects
                && update.pairs.ambiguous.is_empty()
        })
        .collect();
    let exported: HashSet<_> = update.exports.iter().map(object_name).collect();
    let mut paired = HashSet::new();
    let mut changes = Vec::new();
    for new in &update.input.items {
        let old = update.pairs.of(new);
        paired.extend(old.map(DecodedObject::object_id));
        let is_known = old.is_some()
            || old_kinds.contains(&new.object.kind)
            || exported.contains(&object_name(new));
        changes.push(if is_known && new.document.readable() {
            ObjectChange {
                old,
                new: Some(new),
                is_changed: old.is_none_or(|old| !old.is_equivalent(new)),
                is_selected: true,
            }
        } else {
            ObjectChange::context(new)
        });
    }
    // Old Shoots got their defaults from these profiles.
    let unpaired = update
        .old
        .items
        .iter()
        .filter(|old| old.body.profile().is_some() && !paired.contains(&old.object_id()));
    changes.extend(unpaired.map(|old| ObjectChange { new: None, ..ObjectChange::context(old) }));
    changes.extend(update.context.items.iter().map(ObjectChange::context));
    changes
}
