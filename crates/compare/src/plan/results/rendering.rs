//! Accounts for Helm and Kustomize in the result of a comparison.

use cpcap_analysis::messages::join_truncated;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::coverage::{CoverageGap, UNRENDERED};
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::{FileId, GapEffect, HelmFeature, Place, Sources};

use crate::impact::ImpactKind;
use crate::plan::ChangedObject;
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};

/// More unchanged files than this share one note, because every pull request repeats them.
const MAX_LISTED_GAPS: usize = 3;

fn summarize_gaps(mut notes: Vec<Diagnostic>, sources: &Sources) -> Vec<Diagnostic> {
    if notes.len() > MAX_LISTED_GAPS {
        let names = notes.iter().map(|note| sources.get(note.finding.place.file).name());
        let names: Vec<&str> = names.collect();
        notes.truncate(1);
        let message = format!(
            "{} files were not rendered or read: {}. The verdict does not take them into account",
            names.len(),
            join_truncated(&names, MAX_LISTED_GAPS, MAX_LISTED_GAPS)
        );
        notes[0].finding.set_message(message);
    }
    notes
}

/// Returns the unrendered patch that may add the entry for which a Shoot is rejected.
pub(crate) fn find_unapplied_patch(rejection: &Finding, sources: &Sources) -> Option<FileId> {
    if rejection.origin != Origin::Admission || rejection.subject.kind() != "Shoot" {
        return None;
    }
    let path = sources.get(rejection.place.file).path();
    let gap =
        sources.gaps.iter().find(|gap| gap.unreliable_paths.iter().any(|other| other == path))?;
    Some(gap.file)
}

/// Helm never sends a hook as an update, and a value may be missing only because `lookup` found nothing.
fn doubt_helm_rejection(finding: &Finding, sources: &Sources) -> Option<Diagnostic> {
    let source = sources.get(finding.place.file);
    let feature = source.helm_feature.as_ref()?.feature;
    let is_missing = finding.error_type == Some(ErrorType::Required)
        || source.slice(finding.place.span).trim_matches(['"', '\'']).is_empty();
    let message = finding.to_message();
    let message = match feature {
        HelmFeature::Hook => message
            .explain("The object is a Helm hook, so Helm may not send this update")
            .summarize("the update is invalid, but Helm may not update a hook"),
        HelmFeature::ReleaseState(name) if is_missing => message
            .explain(format!("The value may depend on `{name}`"))
            .summarize(format!("a missing value may depend on `{name}`")),
        HelmFeature::ReleaseState(_) => return None,
    };
    let finding = finding.clone().with_message(message);
    let code = feature.code();
    Some(Diagnostic::with_code(code, Finding { rule: code.name, error_type: None, ..finding }))
}

/// Reports the files that were not rendered or read, and traces rendered locations to their
/// sources. `affects_users` is whether the verdict depends on knowing every Shoot.
pub(in crate::plan) fn account_for_rendering(
    rejections: &mut Vec<Finding>,
    unreadable: &mut [Finding],
    diagnostics: &mut Diagnostics,
    objects: &[ChangedObject<'_>],
    sources: &Sources,
    affects_users: bool,
) {
    let profiles = objects.iter().filter(|object| object.profile.is_some());
    let mut changes = profiles.flat_map(|object| &object.impacts);
    let may_harm_users = changes.any(|change| {
        matches!(
            change.kind(),
            ImpactKind::Flavor
                | ImpactKind::Artifact
                | ImpactKind::Classification
                | ImpactKind::Stuck
        )
    });
    let mut ignored = Vec::new();
    for gap in &sources.gaps {
        let place = Place { file: gap.file, span: sources.get(gap.file).line_span(gap.line - 1) };
        let mut finding = Finding {
            help: Some(gap.help.clone()).filter(|help| !help.is_empty()),
            ..Finding::without_rule(
                gap.code.name,
                Severity::Warning,
                Origin::Input,
                place,
                Message { text: gap.message.clone(), summary: gap.summary.clone() },
            )
        };
        let kind = gap.code.gap.unwrap_or(CoverageGap::UnreadFile);
        match gap.effect {
            GapEffect::Blocking => diagnostics.unknown.push(Diagnostic::gap(kind, finding)),
            GapEffect::MayHideUsers if affects_users || may_harm_users => {
                diagnostics.unknown.push(Diagnostic::gap(kind, finding));
            }
            _ if gap.is_repeated => {}
            GapEffect::MayHideUsers => {
                finding.explain("The verdict does not take this file into account");
                ignored.push(Diagnostic::with_code(gap.code, finding));
            }
            GapEffect::Note => diagnostics.notes.push(Diagnostic::with_code(gap.code, finding)),
        }
    }
    diagnostics.notes.extend(summarize_gaps(ignored, sources));
    let doubtful =
        rejections.extract_if(.., |finding| find_unapplied_patch(finding, sources).is_some());
    let doubtful = doubtful.map(|finding| {
        let message = finding
            .to_message()
            .prepend(&format!("{}: ", sources.place_of(finding.place)))
            .explain("This error may disappear once the Kustomize patches are applied");
        let finding = finding.with_message(message);
        Finding { rule: UNRENDERED.name, help: None, error_type: None, ..finding }
    });
    diagnostics
        .unknown
        .extend(doubtful.map(|finding| Diagnostic::gap(CoverageGap::UnreadFile, finding)));
    rejections.retain(|finding| {
        let doubt = doubt_helm_rejection(finding, sources);
        let is_certain = doubt.is_none();
        diagnostics.unknown.extend(doubt);
        is_certain
    });

    let map = SourceMap::new(sources);
    let others = diagnostics
        .unknown
        .iter_mut()
        .chain(&mut diagnostics.notes)
        .map(|diagnostic| &mut diagnostic.finding);
    for finding in rejections.iter_mut().chain(unreadable).chain(others) {
        map.relocate(finding);
    }
}
