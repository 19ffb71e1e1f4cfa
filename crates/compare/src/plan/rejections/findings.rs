//! Applies the change to the simulated API server, and sorts the resulting findings.

use std::collections::HashSet;

use cpcap_analysis::landscape::pairing::AmbiguousGroup;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use cpcap_analysis::source_map::SourceMap;
use cpcap_apply::{
    Decisions, DriftedVersions, MaterializedObjects, ObjectChange, Simulation, Store, is_rejection,
    list_decisions, simulate_changes, simulate_over_base,
};
use cpcap_base::config::Settings;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::base_findings::{ManifestState, find_in_base};
use cpcap_linter::lint;
use cpcap_linter::rules::{self, RuleRole};
use cpcap_linter::suppress::anchor_findings;

use crate::plan::ChangeState;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::pairs::stored_shoots::{SimulatedShoots, select_shoots};
use crate::plan::rejections::repeated_errors::{fold_repeated_errors, merge_drift_warnings};
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};

/// What a comparison is responsible for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ComparisonExtent {
    /// Everything that applying the new revision to the stored objects does.
    Deployment,
    /// Only what the change adds to deploying the old revision.
    Change,
}

/// The result of applying a change.
pub(crate) struct ApplyPrediction<'a> {
    pub findings: Vec<Finding>,
    /// The findings that the change has no part in.
    pub existing: Vec<Finding>,
    pub decisions: Decisions,
    pub drifted_versions: DriftedVersions,
    /// The Shoots for impact analysis.
    pub shoots: SimulatedShoots<MaterializedObjects<'a>>,
}

/// Lists the objects for the simulated API server. The ID of a paired object is its index in `pairs`.
pub(crate) fn list_changes<'a>(
    pairs: &[ObjectPair<'a>],
    ambiguous: &[AmbiguousGroup<'a>],
    context: &'a Landscape<'a>,
) -> Vec<ObjectChange<'a>> {
    let paired = pairs.iter().map(|pair| ObjectChange {
        // To the API server, an object with a different name is a new object.
        old: if pair.state == ChangeState::Renamed { None } else { pair.old },
        new: pair.new,
        is_changed: pair.state != ChangeState::Same,
        is_selected: pair.is_selected,
    });
    // Objects that could not be paired still exist.
    let unpaired = ambiguous.iter().flat_map(|group| group.new.iter().copied());
    let unchanged = unpaired.chain(&context.items).map(ObjectChange::context);
    paired.chain(unchanged).collect()
}

pub(crate) fn predict_apply<'a>(
    changes: &[ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    Revisions { old, new }: Revisions<&'a Landscape<'a>>,
    context: &'a Landscape<'a>,
    sources: &'a Sources,
    settings: &'a Settings,
    extent: ComparisonExtent,
) -> ApplyPrediction<'a> {
    let store = Store::new(sources, settings).with_projects(&[new, context]);
    let is_incomplete = new.hides_profiles() || context.hides_profiles();
    let mut simulation = match extent {
        ComparisonExtent::Deployment => simulate_changes(store, changes, exports, is_incomplete),
        ComparisonExtent::Change => simulate_over_base(store, changes, exports, is_incomplete),
    };
    let decisions = list_decisions(&simulation, changes);
    drop_known_withdrawals(&mut simulation, [new, context, old], extent);
    let mut findings =
        collect_findings(&mut simulation, Revisions { old, new }, context, sources, settings);
    let mut existing = std::mem::take(&mut simulation.existing);
    if extent == ComparisonExtent::Change {
        merge_drift_warnings(&mut findings);
        merge_drift_warnings(&mut existing);
        // An export that matches several manifests is reported without applying any of them.
        let changed = changes.iter().filter(|change| change.is_changed);
        let changed = changed.filter_map(|change| change.new.or(change.old));
        let changed: HashSet<_> = changed.map(DecodedObject::key).collect();
        let untouched = exports.iter().filter(|item| !changed.contains(&item.key()));
        let untouched: HashSet<_> = untouched.map(DecodedObject::subject_id).collect();
        existing
            .extend(findings.extract_if(.., |finding| untouched.contains(&finding.subject_id())));
    }
    let manifests: Vec<_> =
        simulation.objects.iter().map(|object| object.request.manifest).collect();
    fold_repeated_errors(&mut findings, &manifests);
    fold_repeated_errors(&mut existing, &manifests);
    let files = new.files().iter().chain(context.files());
    anchor_findings(&mut existing, files.copied());
    lint::sort_findings(&mut existing, sources);
    let map = SourceMap::new(sources);
    for finding in &mut existing {
        map.relocate(finding);
    }
    let is_updated = |id: usize| changes[id].is_changed && changes[id].old.is_some();
    let shoots = select_shoots(&simulation, is_updated);
    ApplyPrediction {
        findings,
        existing,
        decisions,
        drifted_versions: std::mem::take(&mut simulation.drifted_versions),
        shoots: SimulatedShoots {
            stored: simulation.stored(&shoots),
            merged: simulation.merged(&shoots),
        },
    }
}

/// A withdrawn version is a state of the profile, which every request would report again. `check` has
/// it from the linter, and the other commands only if the stored profile lacks it.
fn drop_known_withdrawals<'a>(
    simulation: &mut Simulation<'a>,
    landscapes: [&'a Landscape<'a>; 3],
    extent: ComparisonExtent,
) {
    let files = || landscapes.into_iter().flat_map(|side| side.files().iter().copied());
    let is_withdrawal =
        |finding: &mut Finding| rules::role(finding.rule) == Some(RuleRole::Withdrawal);
    for index in 0..simulation.objects.len() {
        let object = &mut simulation.objects[index];
        let id = object.request.id;
        let mut withdrawals: Vec<_> = object.findings.extract_if(.., is_withdrawal).collect();
        if withdrawals.is_empty() || extent == ComparisonExtent::Change {
            continue;
        }
        let mut stored = simulation.revalidate_stored(id);
        anchor_findings(&mut stored, files());
        anchor_findings(&mut withdrawals, files());
        let positions = find_in_base(
            &Vec::from_iter(&withdrawals),
            &Vec::from_iter(&stored),
            ManifestState::PossiblyEdited,
        );
        let added = withdrawals.into_iter().zip(positions).filter(|(_, known)| known.is_none());
        simulation.objects[index].findings.extend(added.map(|(finding, _)| finding));
    }
}

/// Takes the findings out of a simulation, and adds the decoding errors of the applied documents.
fn collect_findings<'a>(
    simulation: &mut Simulation<'a>,
    Revisions { old, new }: Revisions<&'a Landscape<'a>>,
    context: &'a Landscape<'a>,
    sources: &Sources,
    settings: &Settings,
) -> Vec<Finding> {
    let manifests: Vec<&DecodedObject<'a>> =
        simulation.objects.iter().map(|object| object.request.manifest).collect();
    let documents: HashSet<_> =
        manifests.iter().map(|item| (item.file, item.document.index)).collect();
    let is_applied = |file: &&ParsedFile<'_>| {
        file.documents.iter().any(|document| documents.contains(&(file.file, document.index)))
    };
    let mut findings =
        lint::find_syntax_errors(sources, new.files().iter().copied().filter(is_applied));
    findings.retain(|finding| {
        is_rejection(finding) && documents.contains(&(finding.place.file, finding.subject.document))
    });
    findings.append(&mut simulation.findings);
    for object in &mut simulation.objects {
        findings.append(&mut object.findings);
    }

    let files = || [new, context, old].into_iter().flat_map(|side| side.files().iter().copied());
    lint::explain_indentation(&mut findings, files(), &lint::SearchBudget::default());
    anchor_findings(&mut findings, files());
    lint::record_origin_files(&mut findings, &settings.choice, sources);
    findings.retain(|finding| settings.choice.shows_finding(finding));
    lint::link_by_rule_pairs(&mut findings, files(), manifests.into_iter());
    lint::sort_findings(&mut findings, sources);
    findings
}

/// Splits findings into rejections, skipped checks and notes.
pub(crate) fn partition_findings(
    findings: Vec<Finding>,
    drifted_versions: &DriftedVersions,
) -> (Vec<Finding>, Diagnostics) {
    let has_role = |finding: &Finding, role| rules::role(finding.rule) == Some(role);
    let (unchecked, checked): (Vec<_>, Vec<_>) = findings.into_iter().partition(|finding| {
        has_role(finding, RuleRole::Unchecked) && !lint::decisions::is_rejection(finding)
    });
    let (mut rejections, notes): (Vec<_>, Vec<_>) =
        checked.into_iter().partition(|finding| finding.severity == Severity::Error);
    // Rejections that require a change to another object come first. If the object lacks a
    // required value, they come last, because they may only follow from that.
    let required = rejections.iter().filter(|error| error.error_type == Some(ErrorType::Required));
    let incomplete: HashSet<_> = required.map(cpcap_base::finding::Finding::subject_id).collect();
    rejections.stable_sort_by_key(|finding| {
        let is_about_users =
            finding.origin == Origin::Admission && has_role(finding, RuleRole::Change);
        (
            is_about_users && finding.afterwards && incomplete.contains(&finding.subject_id()),
            !is_about_users,
        )
    });
    let classify = |finding: Finding| {
        let kind = match drifted_versions.get(&finding) {
            Some(drift) => DiagnosticKind::SideEffect(drift),
            None => rules::find_diagnostic_kind(finding.rule),
        };
        Diagnostic { finding, kind }
    };
    let unknown = unchecked.into_iter().map(classify).collect();
    let notes = notes.into_iter().map(classify).collect();
    (rejections, Diagnostics { unknown, notes })
}
