use std::collections::HashSet;

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::messages;
use cpcap_base::finding::Finding;
use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_gardener::apply::StoredDependency;
use cpcap_gardener::merge::{DroppedVersion, DroppedVersions, PreviousState};

use crate::rules::FindingBuilder;

rule! {
    name: "change/unknown-stored-state",
    summary: "The result of an apply depends on cluster state that cpcap cannot infer from the input.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Gap(UnknownStoredState),
    check: Apply,
}

/// Reports an exported object that cannot be matched to exactly one manifest.
pub fn report_ambiguous_export(export: &DecodedObject<'_>, out: &mut Vec<Finding>) {
    let message = format!(
        "this `--stored` object was ignored, because several `--stored` files or several \
         manifests define {}",
        messages::describe_object(export)
    );
    let report = FindingBuilder::new(export.name_at().span, "metadata.name", message)
        .help("check one landscape at a time, with its own `--stored` file");
    RULE.object_reporter(export, out).report(report);
}

/// Replaces the rejections of changed dates in overrides that were already expired in `old`. The API
/// server dropped such an override if it had expired before it was first applied.
pub fn downgrade_expired_overrides<'a>(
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
        (dropped.image.map(|(_, name)| name), *dropped.version.version)
    };
    let [dropped_before, dropped_after] = [before, after]
        .map(|child| DroppedVersions::for_namespaced(&child.spec, PreviousState::Nothing, now));
    let doubtful: HashSet<_> =
        dropped_before.versions_of(&before.spec).map(|dropped| key(&dropped)).collect();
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
        let report = FindingBuilder::for_finding(
            new,
            &rejection,
            Message::new("the old and the new expiration date are both in the past").explain(
                "The API server may have dropped this expired version from the live object. If \
                 the version is still there, the change is rejected",
            ),
        );
        RULE.object_reporter(new, findings).report(
            report.help(
                "remove this version's entry, or pass an export of the live profile with `--stored FILE`",
            ),
        );
    }
}

/// Reports an edit at `span` whose result depends on a value of the live Shoot.
pub fn report_dependency(
    shoot: &DecodedObject<'_>,
    dependency: StoredDependency,
    span: Span,
    out: &mut Vec<Finding>,
) {
    const EXPORT: &str = "pass an export of the live Shoot with `--stored FILE`";
    let (field, message, help): (FieldPath, _, _) = match dependency {
        StoredDependency::AdoptedValue(field) => (
            field.path.into(),
            Message::new(format!(
                "the live Shoot already has {}, and the field is immutable",
                field.describe_default()
            ))
            .explain("The change is accepted only if it sets the same value"),
            EXPORT.to_owned(),
        ),
        StoredDependency::SeedOwner => (
            "spec.seedName".into(),
            Message::new("`seedName` cannot be removed").explain(
                "Server-side apply keeps it only if the scheduler set it before the manifest did",
            ),
            "export the live Shoot with `--show-managed-fields`, and pass it with `--stored FILE`"
                .to_owned(),
        ),
        StoredDependency::NodeMask { max_pods } => (
            "spec.kubernetes.kubeControllerManager.nodeCIDRMaskSize".into(),
            Message::new(format!(
                "the immutable node mask was derived from `maxPods` when the Shoot was created, \
                 and may be too small for {max_pods} pods"
            )),
            EXPORT.to_owned(),
        ),
        StoredDependency::Overlay => (
            "spec.networking.ipFamilies".into(),
            Message::new("IPv6 is rejected if the live Shoot has an overlay network").explain(
                "The webhook keeps that setting even after it is removed from the manifest",
            ),
            format!("set `networking.providerConfig.overlay.enabled: false`, or {EXPORT}"),
        ),
        StoredDependency::RotationPhase(annotation) => (
            FieldPath::from("metadata.annotations").field(annotation),
            Message::new(
                "the API server accepts this operation only in a particular phase of the \
                 credentials rotation",
            )
            .append(", which only the Shoot's status shows"),
            EXPORT.to_owned(),
        ),
    };
    let report = FindingBuilder::new(span, field, message).help(help);
    RULE.object_reporter(shoot, out).report(report);
}

/// Reports a `rejection` of a profile that rests on the assumed versions of its Shoots.
pub fn report_assumed_version(
    profile: &DecodedObject<'_>,
    rejection: &Finding,
    out: &mut Vec<Finding>,
) {
    let message = Message::new("a Shoot omits a version")
        .explain(format!("If it runs the default of the old profile, {}", rejection.message));
    let report = FindingBuilder::for_finding(profile, rejection, message).help(
        "set the version in the Shoot, or pass an export of the live Shoot with `--stored FILE`",
    );
    RULE.object_reporter(profile, out).report(report);
}
