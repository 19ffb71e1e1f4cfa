//! The versioned JSON format of `diff`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_base::config::risk::{RISK_NAMES, RiskKind};
use cpcap_base::finding::{Finding, Subject};
use cpcap_base::model::path::FieldPath;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{Place, Sources};
use cpcap_base::text::KnownSecrets;
use cpcap_compare::impact::{
    Impact, ImpactCause, ImpactEntryKind, ImpactKind, RejectionScope, ShootRisk,
};
use cpcap_compare::plan::{ChangeState, ChangedObject, OpenQuestion, OpenReason};
use cpcap_compare::verdict::{Assessment, ChangeVerdict};
use cpcap_gardener::maintenance::UpdateFailure;
use cpcap_gardener::provider::lookup::NoArtifact;
use schemars::JsonSchema;
use serde::Serialize;

use super::nodes::{JsonPoolPlan, pool_plans};
use super::summary::AffectedCounts;
use super::{EventJson, FindingJson, list_findings, messages};

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap diff --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct DiffReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The exit code. 0: accepted or unknown. 1: rejected, or denied by a `--deny-*` flag. 2:
    /// unreadable input, or objects that cannot be matched between the revisions.
    exit_code: u8,
    /// `accepted`: all offline checks pass. `refused`: the API server would reject the change, or
    /// the change deletes a profile in use or blocks Shoot updates. `notKnown`: see `unreadable`,
    /// `unchecked` and `notKnown`.
    #[schemars(with = "String", extend("enum" = ChangeVerdict::CODES))]
    verdict: ChangeVerdict,
    /// Every error, risk and unknown of the report, as `cpcap check` lists them. Omitted inside the
    /// output of `cpcap check`.
    #[serde(skip_serializing_if = "Option::is_none")]
    findings: Option<Vec<FindingJson>>,
    /// Other reasons why the verdict is unknown.
    not_known: Vec<NotKnown<'a>>,
    /// Documents that could not be read and were not compared.
    unreadable: Vec<JsonFinding<'a>>,
    /// The errors that the API server would return.
    refused: Vec<JsonFinding<'a>>,
    /// Checks that could not be run, usually because a profile is not in the input.
    unchecked: Vec<JsonFinding<'a>>,
    /// Findings that do not affect the verdict.
    notes: Vec<JsonFinding<'a>>,
    /// The objects that are added, removed or changed, or whose parent changes.
    objects: Vec<JsonObject<'a>>,
    /// What happens to running Shoots, ordered by time and then by the number of Shoots. Omitted
    /// inside the output of `cpcap check`.
    #[serde(skip_serializing_if = "Option::is_none")]
    timeline: Option<Vec<EventJson>>,
    /// What happens to the nodes of each affected worker pool. Rejected Shoots are left out.
    nodes: Vec<JsonPoolPlan>,
    /// The Shoots that were considered, and where they came from.
    #[serde(skip_serializing_if = "Option::is_none")]
    coverage: Option<ShootCounts>,
    /// The number of impacts of each kind.
    counts: BTreeMap<&'static str, usize>,
    /// The impact kinds and risks that occurred and match `--deny-impact`.
    denied: Vec<&'static str>,
    /// The number of distinct Shoots and worker pools that are affected.
    concerned: Concerned,
}

/// A reason why the verdict is unknown.
#[derive(Debug, Serialize, JsonSchema)]
struct NotKnown<'a> {
    /// The reason:
    ///
    /// - `ambiguousPairing`: objects with the same name cannot be matched, and are not compared.
    /// - `ambiguousReference`: several profiles with the same name are equally close.
    /// - `missingProfiles`: a removed entry may be used through a missing NamespacedCloudProfile.
    /// - `noShoots`: an entry is removed, and the input has no Shoots for the profile.
    /// - `removedUsers`: an entry is removed together with the objects that use it.
    /// - `unnamedVersions`: Shoots without a full version may be running a removed one.
    /// - `unreadable`: a relevant value cannot be determined.
    #[schemars(with = "String", extend("enum" = OpenReason::CODES))]
    reason: &'a OpenReason,
    /// The object.
    object: Name<'a>,
    /// The locations of the object, followed by those of its referrers or of the unreadable values.
    places: Vec<JsonPlace<'a>>,
    /// A human-readable description of the reason.
    message: String,
}

/// The number of distinct Shoots and worker pools that are affected.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Concerned {
    /// Shoots, including those with an affected worker pool.
    shoots: usize,
    /// Worker pools.
    worker_pools: usize,
}

/// A finding.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonFinding<'a> {
    /// The rule.
    rule: &'a str,
    /// The component that would report the problem.
    origin: &'a str,
    /// The object.
    object: Name<'a>,
    /// The path as the API server prints it.
    field: &'a FieldPath,
    /// The source location.
    place: JsonPlace<'a>,
    /// The error message.
    message: Cow<'a, str>,
    /// A suggested fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    help: Option<&'a str>,
    /// Related locations, such as the Shoots that must be updated first.
    related: Vec<Related<'a>>,
}

/// A related location.
#[derive(Debug, Serialize, JsonSchema)]
struct Related<'a> {
    /// The source location.
    place: JsonPlace<'a>,
    /// A description of the location.
    text: &'a str,
}

/// A source location.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonPlace<'a> {
    /// The file path, or `REVISION:PATH` for a file in git.
    file: &'a str,
    /// The one-based line number.
    line: u32,
    /// The one-based column, in characters.
    column: u32,
}

/// The name of an object.
#[derive(Debug, Serialize, JsonSchema)]
struct Name<'a> {
    /// Its kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<&'a str>,
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// Its name.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    /// The file, which distinguishes objects with the same name. Omitted if a location is given.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
}

/// A changed object.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonObject<'a> {
    #[serde(flatten)]
    name: Name<'a>,
    /// The type of change. `parent`: only its parent changed. `renamed`: it was compared with the
    /// only old object of its kind, which has a different name.
    #[schemars(with = "String", extend("enum" = ChangeState::CODES))]
    change: ChangeState,
    /// The old object. Present only if `change` is `renamed`.
    #[serde(skip_serializing_if = "Option::is_none")]
    compared_with: Option<Name<'a>>,
    /// The objects that still refer to a removed profile, or to the old name of a renamed one. A
    /// finalizer blocks deletion while Shoots do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    in_use: Vec<Name<'a>>,
    /// The changed fields whose effect is not analyzed.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    not_judged: &'a [String],
    /// The changed values within `notJudged`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unanalyzed: Vec<UnanalyzedJson<'a>>,
    /// The impacts, most severe first. For a Shoot, they are ordered by worker pool.
    impacts: Vec<JsonImpact<'a>>,
}

/// A changed value whose effect is not analyzed.
#[derive(Debug, Serialize, JsonSchema)]
struct UnanalyzedJson<'a> {
    /// The path. List entries are identified by name.
    field: String,
    /// The location in the new revision.
    place: JsonPlace<'a>,
    /// The old value, or null if it was not set.
    before: Option<serde_json::Value>,
    /// The new value, or null if it is not set.
    after: Option<serde_json::Value>,
}

/// One effect of the change.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonImpact<'a> {
    /// The kind of impact.
    #[schemars(with = "String", extend("enum" = ImpactKind::CODES))]
    kind: ImpactKind,
    /// The harm to the Shoots in `pools`. Omitted if the impact harms no Shoot in the input.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = RISK_NAMES))]
    risk: Option<RiskKind>,
    /// The expiration date after which the harm occurs. Omitted if it is immediate.
    #[serde(skip_serializing_if = "Option::is_none")]
    risk_date: Option<String>,
    /// The causes, most likely first.
    #[schemars(with = "Vec<String>")]
    causes: &'a [ImpactCause],
    /// The list that contains the affected entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    list: Option<ImpactEntryKind>,
    /// The name of the affected entry. An image version includes its image name.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// The affected machine types.
    machine_types: Vec<&'a str>,
    /// The affected volume types.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    volume_types: Vec<&'a str>,
    /// The affected image versions. The impact applies to every combination with `machineTypes`.
    image_versions: Vec<ImageVersion<'a>>,
    /// The affected regions. Empty means all.
    regions: Vec<&'a str>,
    /// The old value. Omitted if there was none or if it is given per image version.
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<String>,
    /// The new value. Omitted if there is none or if it is given per image version.
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<String>,
    /// For `stuck`: the reason why there is no upgrade path.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    fault: Option<UpdateFailure>,
    /// For `stuck`: only pools with in-place updates are affected.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    in_place: bool,
    /// For `stuck`: only pools with these Kubernetes versions are affected. Omitted if all are.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    kubernetes: &'a [&'a str],
    /// For `impossible`: the entry was removed. No separate `removed` impact is reported.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    gone: bool,
    /// The requests that are rejected: `newPools` (creating such a pool or switching to it),
    /// `everyUpdate` (any update of the Shoot), `webhook` (any update, by the provider webhook) or
    /// `change` (this change to the Shoot; see `refused`).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = RejectionScope::CODES))]
    refuses: Option<RejectionScope>,
    /// The reason why the provider image is missing. For `maintenance`, it refers to the target
    /// version.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("enum" = NoArtifact::CODES))]
    no_artifact: Option<&'a str>,
    /// The location in the old revision.
    #[serde(skip_serializing_if = "Option::is_none")]
    old: Option<JsonPlace<'a>>,
    /// The location in the new revision.
    #[serde(skip_serializing_if = "Option::is_none")]
    new: Option<JsonPlace<'a>>,
    /// The affected worker pools of the Shoots in the input.
    pools: Vec<JsonPool<'a>>,
}

/// An image version.
#[derive(Debug, Serialize, JsonSchema)]
struct ImageVersion<'a> {
    /// The image.
    image: &'a str,
    /// The version. Omitted if the whole image is affected.
    #[serde(skip_serializing_if = "str::is_empty")]
    version: &'a str,
    /// The changed provider images. Each applies to all of `machineTypes`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    artifacts: Vec<Artifact<'a>>,
}

/// A changed provider image, such as an AMI.
#[derive(Debug, Serialize, JsonSchema)]
struct Artifact<'a> {
    /// The region. Omitted if the change applies to all regions.
    #[serde(skip_serializing_if = "str::is_empty")]
    region: &'a str,
    /// The old image, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<&'a str>,
    /// The new image, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<&'a str>,
}

/// A worker pool.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonPool<'a> {
    /// The namespace of the Shoot.
    namespace: &'a str,
    /// The Shoot.
    shoot: &'a str,
    /// The pool name. Omitted if the whole Shoot is affected.
    #[serde(skip_serializing_if = "str::is_empty")]
    pool: &'a str,
    /// The file of the Shoot.
    file: &'a str,
}

impl<'a> DiffReport<'a> {
    pub fn new(assessment: &Assessment<'a>, sources: &'a Sources) -> Self {
        let comparison = assessment.comparison;
        let convert = |finding| convert_finding(finding, sources);
        let mut counts = BTreeMap::new();
        for impact in comparison.objects.iter().flat_map(|object| &object.impacts) {
            *counts.entry(impact.kind().code()).or_default() += 1;
        }
        let questions = comparison.open.iter().chain(assessment.risk_questions.iter().copied());
        let objects = comparison.objects.iter();
        let secrets = sources.list_known_secrets();
        let findings = list_findings(assessment, sources);
        let affected = AffectedCounts::new(assessment);
        Self {
            schema_version: SCHEMA_VERSION,
            exit_code: assessment.summary.exit_code(),
            verdict: ChangeVerdict::from(&assessment.summary),
            findings: Some(findings.iter().map(|item| item.json(sources)).collect()),
            not_known: questions.map(|question| convert_question(question, sources)).collect(),
            unreadable: comparison.unreadable.iter().map(convert).collect(),
            refused: comparison.refused.iter().map(convert).collect(),
            unchecked: comparison.unchecked().map(convert).collect(),
            notes: comparison.notes().map(convert).collect(),
            objects: objects
                .map(|object| convert_object(object, assessment, &secrets, sources))
                .collect(),
            timeline: Some(EventJson::list(&assessment.summary.timeline)),
            nodes: pool_plans(&comparison.nodes, sources),
            coverage: Some(comparison.coverage.clone()),
            counts,
            denied: assessment.denied.clone(),
            concerned: Concerned { shoots: affected.shoots, worker_pools: affected.pools },
        }
    }

    /// Omits `findings`, for a report that lists them itself.
    pub(crate) fn without_findings(self) -> Self {
        Self { findings: None, timeline: None, ..self }
    }
}

fn convert_question<'v>(question: &'v OpenQuestion, sources: &'v Sources) -> NotKnown<'v> {
    let places = question.places.iter().chain(&question.users);
    NotKnown {
        reason: &question.why,
        object: convert_subject(&question.subject),
        places: places.map(|location| convert_place(*location, sources)).collect(),
        message: messages::describe_question(question, sources),
    }
}

fn convert_place(location: Place, sources: &Sources) -> JsonPlace<'_> {
    let source = sources.get(location.file);
    let position = source.position(location.span.start);
    JsonPlace { file: source.name(), line: position.line, column: position.column }
}

fn convert_subject(subject: &Subject) -> Name<'_> {
    Name {
        kind: subject.kind.as_deref(),
        namespace: subject.namespace.as_deref(),
        name: subject.name.as_deref(),
        file: None,
    }
}

fn name_with_file<'i>(item: &'i DecodedObject<'_>) -> Name<'i> {
    Name { file: Some(item.source.name()), ..convert_subject(item.subject()) }
}

fn convert_finding<'v>(finding: &'v Finding, sources: &'v Sources) -> JsonFinding<'v> {
    JsonFinding {
        rule: finding.rule,
        origin: finding.origin.as_str(),
        object: convert_subject(&finding.subject),
        field: &finding.field,
        place: convert_place(finding.place, sources),
        message: finding.display_message(),
        help: finding.help.as_deref(),
        related: finding
            .related
            .iter()
            .map(|label| Related { place: convert_place(label.place, sources), text: &label.text })
            .collect(),
    }
}

fn convert_object<'v>(
    object: &'v ChangedObject<'v>,
    assessment: &Assessment<'_>,
    secrets: &KnownSecrets,
    sources: &'v Sources,
) -> JsonObject<'v> {
    JsonObject {
        name: name_with_file(object.item),
        change: object.state,
        compared_with: object.other.map(name_with_file),
        in_use: object.lost.all().map(|item| name_with_file(item)).collect(),
        not_judged: &object.not_judged,
        unanalyzed: object
            .unanalyzed
            .iter()
            .map(|field| {
                let Revisions { old: before, new: after } = field.report_values().mask();
                UnanalyzedJson {
                    field: field.path.to_string(),
                    place: convert_place(field.place, sources),
                    before,
                    after,
                }
            })
            .collect(),
        impacts: object
            .impacts
            .iter()
            .map(|impact| {
                convert_impact(impact, assessment.risks.find_harm(object, impact), secrets, sources)
            })
            .collect(),
    }
}

fn convert_impact<'v>(
    impact: &'v Impact<'v>,
    risk: Option<&ShootRisk<'_>>,
    secrets: &KnownSecrets,
    sources: &'v Sources,
) -> JsonImpact<'v> {
    let missing_path = impact.missing_upgrade_path();
    let mask = |name: &&'v str| secrets.mask_name(name);
    let mask_text = |text: String| secrets.mask_name(&text).to_owned();
    JsonImpact {
        kind: impact.kind(),
        risk: risk.map(|risk| risk.kind),
        risk_date: risk.and_then(|risk| risk.date).map(|date| date.to_string()),
        causes: &impact.causes,
        list: impact.list(),
        name: impact.entry.as_ref().map(ToString::to_string).map(mask_text),
        machine_types: impact.machine_types.iter().map(mask).collect(),
        volume_types: impact.volume_types.iter().map(mask).collect(),
        image_versions: image_versions(impact),
        regions: impact.regions.iter().map(mask).collect(),
        before: impact.before.as_ref().map(ToString::to_string).map(mask_text),
        after: impact.after.as_ref().map(ToString::to_string).map(mask_text),
        fault: missing_path.map(|missing_path| missing_path.fault),
        in_place: missing_path.is_some_and(|missing_path| missing_path.in_place),
        kubernetes: missing_path.map_or(&[], |missing_path| &missing_path.kubernetes),
        gone: impact.is_removed(),
        refuses: impact.rejection_scope(),
        no_artifact: impact.missing().map(|missing| missing.why.code()),
        old: impact.old.map(|location| convert_place(location, sources)),
        new: impact
            .new
            .filter(|_| !impact.marks_removal)
            .map(|location| convert_place(location, sources)),
        pools: impact
            .pools
            .iter()
            .map(|pool| JsonPool {
                namespace: pool.namespace,
                shoot: pool.shoot,
                pool: pool.pool,
                file: sources.get(pool.at.file).name(),
            })
            .collect(),
    }
}

fn image_versions<'v>(impact: &'v Impact<'v>) -> Vec<ImageVersion<'v>> {
    let mut versions: Vec<ImageVersion<'v>> = impact
        .images
        .iter()
        .map(|(image, version)| ImageVersion { image, version, artifacts: Vec::new() })
        .collect();
    for replacement in impact.moves() {
        if let Some(version) = versions.get_mut(replacement.image) {
            let before = replacement.before.as_deref();
            let after = replacement.after.as_deref();
            version.artifacts.push(Artifact { region: replacement.region, before, after });
        }
    }
    versions
}
