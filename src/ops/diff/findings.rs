//! Applies the change to the simulated API server, and sorts the resulting findings.

use std::collections::HashSet;

use crate::analysis::landscape::pairing::AmbiguousGroup;
use crate::analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use crate::base::config::Settings;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::source::Sources;
use crate::check::apply::{
    MaterializedObjects, ObjectChange, Simulation, Store, is_rejection, simulate_changes,
};
use crate::check::lint;
use crate::check::rules::{self, RuleRole};
use crate::check::suppress::set_anchors;
use crate::ops::diff::ChangeState;
use crate::ops::diff::objects::ObjectPair;
use crate::ops::diff::stored_shoots::select_shoots;

/// Returns the findings of applying the change, and the stored and merged Shoots for impact analysis.
pub(super) fn predict_apply<'a>(
    pairs: &[ObjectPair<'a>],
    ambiguous: &[AmbiguousGroup<'a>],
    exports: &'a [DecodedObject<'a>],
    [old, new, context]: [&'a Landscape<'a>; 3],
    sources: &'a Sources,
    settings: &'a Settings,
) -> (Vec<Finding>, [MaterializedObjects<'a>; 2]) {
    let mut simulation = apply_change(pairs, ambiguous, exports, [new, context], sources, settings);
    let findings = collect_findings(&mut simulation, [old, new, context], sources, settings);
    let is_updated = |id: usize| {
        pairs
            .get(id)
            .is_some_and(|pair| pair.state == ChangeState::Changed)
    };
    let shoots = select_shoots(&simulation, is_updated);
    (
        findings,
        [simulation.stored(&shoots), simulation.merged(&shoots)],
    )
}

/// Simulates the change. The ID of a paired object is its index in `pairs`.
fn apply_change<'a>(
    pairs: &[ObjectPair<'a>],
    ambiguous: &[AmbiguousGroup<'a>],
    exports: &'a [DecodedObject<'a>],
    [new, context]: [&'a Landscape<'a>; 2],
    sources: &'a Sources,
    settings: &'a Settings,
) -> Simulation<'a> {
    let paired = pairs.iter().map(|pair| ObjectChange {
        // To the API server, an object with a different name is a new object.
        old: pair.old.filter(|_| pair.state != ChangeState::Renamed),
        new: pair.new,
        is_changed: pair.state != ChangeState::Same,
        is_selected: pair.is_selected,
    });
    // Objects that could not be paired still exist.
    let unpaired = ambiguous.iter().flat_map(|group| group.new.iter().copied());
    let unchanged = unpaired.chain(&context.items).map(ObjectChange::context);
    let changes: Vec<_> = paired.chain(unchanged).collect();
    let is_incomplete = new.hides_objects || context.hides_objects;
    simulate_changes(
        Store::new(sources, settings).with_projects(&[new, context]),
        &changes,
        exports,
        is_incomplete,
    )
}

/// Takes the findings out of a simulation, and adds the decoding errors of the applied documents.
fn collect_findings<'a>(
    simulation: &mut Simulation<'a>,
    [old, new, context]: [&'a Landscape<'a>; 3],
    sources: &Sources,
    settings: &Settings,
) -> Vec<Finding> {
    let manifests: Vec<&DecodedObject<'a>> = simulation
        .objects
        .iter()
        .map(|object| object.request.manifest)
        .collect();
    let documents: HashSet<_> = manifests
        .iter()
        .map(|item| (item.file, item.document.index))
        .collect();
    let is_applied = |file: &&ParsedFile<'_>| {
        file.documents
            .iter()
            .any(|document| documents.contains(&(file.file, document.index)))
    };
    let mut findings = lint::check_syntax(sources, new.files().iter().copied().filter(is_applied));
    findings.retain(|finding| {
        is_rejection(finding) && documents.contains(&(finding.place.file, finding.subject.document))
    });
    findings.append(&mut simulation.findings);
    for object in &mut simulation.objects {
        findings.append(&mut object.findings);
    }
    findings.retain(|finding| settings.choice.shows(finding.rule, finding.place.file));
    let files = || {
        [new, context, old]
            .into_iter()
            .flat_map(|side| side.files().iter().copied())
    };
    set_anchors(&mut findings, files());
    rules::causes::link_causes(&mut findings, files(), manifests.into_iter());
    lint::sort_findings(&mut findings, sources);
    findings
}

/// Splits findings into rejections, skipped checks and notes.
pub(super) fn partition_findings(
    findings: Vec<Finding>,
) -> (Vec<Finding>, Vec<Finding>, Vec<Finding>) {
    let has_role = |finding: &Finding, role| rules::role(finding.rule) == Some(role);
    let (unchecked, checked): (Vec<_>, Vec<_>) = findings
        .into_iter()
        .partition(|finding| has_role(finding, RuleRole::Unchecked));
    let (errors, notes): (Vec<_>, Vec<_>) = checked
        .into_iter()
        .partition(|finding| finding.severity == Severity::Error);
    // Rejections that require a change to another object come first.
    let (mut rejections, others): (Vec<_>, Vec<_>) = errors.into_iter().partition(|finding| {
        finding.origin == Origin::Admission && has_role(finding, RuleRole::Change)
    });
    rejections.extend(others);
    (rejections, unchecked, notes)
}
