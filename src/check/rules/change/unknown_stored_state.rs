use std::collections::HashSet;

use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::messages;
use crate::base::finding::Finding;
use crate::base::model::cursor::Cursor;
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::check::rules::FindingBuilder;
use crate::gardener::merge::{DroppedVersion, DroppedVersions, PreviousState};

rule!(
    "change/unknown-stored-state",
    Change,
    Warning,
    Apply,
    "The result of an apply depends on cluster state that cpcap cannot infer from the input."
);

/// Reports an exported object that cannot be matched to exactly one manifest.
pub(crate) fn report_ambiguous_export(export: &DecodedObject<'_>, out: &mut Vec<Finding>) {
    let message = format!(
        "this `--stored` object was ignored, because several `--stored` files or several \
         manifests define {}",
        messages::describe_object(export)
    );
    let report = FindingBuilder::new(export.name_at().span, "metadata.name", message)
        .help("check one landscape at a time, with its own `--stored` file");
    RULE.reporter_of(export, out).report(report);
}

/// Replaces the rejections of changed dates in overrides that were already expired in `old`. The API
/// server dropped such an override if it had expired before it was first applied.
pub(crate) fn doubt_expired_overrides<'a>(
    old: &'a DecodedObject<'a>,
    new: &'a DecodedObject<'a>,
    now: Time,
    findings: &mut Vec<Finding>,
) {
    let (ObjectSpec::NamespacedCloudProfile(before), ObjectSpec::NamespacedCloudProfile(after)) =
        (&old.body, &new.body)
    else {
        return;
    };
    if old.object.meta.uid().is_some() {
        return;
    }
    let key = |dropped: &DroppedVersion<'_, 'a>| {
        (
            dropped.image.map(|(_, name)| name),
            *dropped.version.version,
        )
    };
    let [dropped_before, dropped_after] = [before, after]
        .map(|child| DroppedVersions::of_namespaced(&child.spec, PreviousState::Nothing, now));
    let doubtful: HashSet<_> = dropped_before
        .versions_of(&before.spec)
        .map(|dropped| key(&dropped))
        .collect();
    let dates: HashSet<_> = dropped_after
        .versions_of(&after.spec)
        .filter(|dropped| doubtful.contains(&key(dropped)))
        .map(|dropped| dropped.version.expiration_date)
        .filter(|date| date.is_set())
        .map(|date| date.span)
        .collect();
    let is_doubtful = |finding: &mut Finding| {
        finding.stage.is_some()
            && finding.place.file == new.file
            && dates.contains(&finding.place.span)
    };
    for rejection in findings.extract_if(.., is_doubtful).collect::<Vec<_>>() {
        let field = FieldPath::of(
            rejection
                .field
                .below(&new.object.prefix)
                .unwrap_or_default(),
        );
        let report = FindingBuilder::new(
            rejection.place.span,
            field,
            "the old and the new expiration date are both in the past. The API server may have \
             dropped this expired version from the live object. If the version is still there, \
             the change is rejected",
        );
        RULE.reporter_of(new, findings).report(
            report.help(
                "remove this version's entry, or supply the live objects with `--stored FILE`",
            ),
        );
    }
}

/// Reports a changed failure tolerance, which is immutable once the scheduler has set `seedName`.
pub(crate) fn doubt_failure_tolerance<'a>(
    old: &DecodedObject<'a>,
    new: &DecodedObject<'a>,
    findings: &mut Vec<Finding>,
) {
    const FIELD: &str = "spec.controlPlane.highAvailability.failureTolerance.type";
    let [before, after] = [old, new].map(|shoot| {
        FIELD
            .split('.')
            .fold(shoot.cursor(), Cursor::field)
            .string()
    });
    let lacks_seed = |shoot: &DecodedObject<'_>| {
        shoot.is_decoded() && !shoot.cursor().field("spec").field("seedName").is_set()
    };
    let is_export = old.cursor().field("status").is_set();
    if !before.is_empty() && *before != *after && !is_export && lacks_seed(old) && lacks_seed(new) {
        let message = format!(
            "the failure tolerance cannot be changed from {} if the Shoot is already running",
            messages::quoted(*before)
        );
        let report = FindingBuilder::new(after.span, FIELD, message)
            .help("revert the change, or supply the live objects with `--stored FILE`");
        RULE.reporter_of(new, findings).report(report);
    }
}
