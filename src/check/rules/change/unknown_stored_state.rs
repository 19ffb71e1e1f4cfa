use std::collections::HashSet;

use crate::analysis::landscape::{Body, Item};
use crate::analysis::messages;
use crate::base::finding::Finding;
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::check::rules::Report;
use crate::gardener::merge::{Before, Dropped, DroppedVersion};

rule!(
    "change/unknown-stored-state",
    Change,
    Warning,
    Apply,
    "The result of an apply depends on stored state that the input does not determine."
);

/// Reports an exported object that cannot be matched to exactly one manifest.
pub(crate) fn report_ambiguous_export(export: &Item<'_>, out: &mut Vec<Finding>) {
    let message = format!(
        "this export was not used, because several manifests or exports define {}",
        messages::object(export)
    );
    let report = Report::new(export.name_at().span, "metadata.name", message)
        .help("check one landscape at a time, with its own `--stored` file");
    RULE.reporter_of(export, out).report(report);
}

/// Replaces the rejections of changed dates in overrides that were already expired in `old`. The API
/// server dropped such an override if it had expired before it was first applied.
pub(crate) fn doubt_expired_overrides<'a>(
    old: &'a Item<'a>,
    new: &'a Item<'a>,
    now: Time,
    findings: &mut Vec<Finding>,
) {
    let (Body::NamespacedCloudProfile(before), Body::NamespacedCloudProfile(after)) =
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
    let [dropped_before, dropped_after] =
        [before, after].map(|child| Dropped::of_namespaced(&child.spec, Before::Nothing, now));
    let doubtful: HashSet<_> = dropped_before
        .versions_of(&before.spec)
        .map(|dropped| key(&dropped))
        .collect();
    let dates: HashSet<_> = dropped_after
        .versions_of(&after.spec)
        .filter(|dropped| doubtful.contains(&key(dropped)))
        .map(|dropped| dropped.version.expiration_date.span)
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
        let report = Report::new(
            rejection.place.span,
            field,
            "cannot determine whether this expired override is stored: the new date is rejected if the override was first applied before it expired, and ignored otherwise",
        );
        RULE.reporter_of(new, findings).report(
            report.help("remove the override, or supply the live objects with `--stored FILE`"),
        );
    }
}
