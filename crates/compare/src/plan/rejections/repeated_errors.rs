//! Keeps one error for each mistake, where the API server reports it several times.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::pluralize;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::path::{FieldPath, element};
use cpcap_base::source::{FileId, Span};
use cpcap_linter::rules::change::{field_conflict, removed_in_use, version_drift};
use cpcap_linter::rules::lifecycle::disabled_gate;
use cpcap_linter::rules::lifecycle::several_supported;
use cpcap_linter::rules::provider::missing_artifact;
use cpcap_linter::rules::provider::unmapped_flavor;
use cpcap_linter::rules::provider::unmapped_version;
use cpcap_linter::rules::{self, RuleRole};

use crate::impact::{ChangeValue, ImpactKind};
use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::{ChangeState, ChangedObject};

/// Drops identical findings, and the errors of worker pools that only inherit a rejected version.
pub(crate) fn fold_repeated_errors(findings: &mut Vec<Finding>, manifests: &[&DecodedObject<'_>]) {
    let manifests: HashMap<_, _> =
        manifests.iter().map(|manifest| (manifest.subject_id(), *manifest)).collect();
    let relative_field = |finding: &Finding| {
        let manifest = *manifests.get(&finding.subject_id())?;
        let field = FieldPath::of(finding.field.below(&manifest.object.prefix)?);
        (finding.severity == Severity::Error).then_some((manifest, field))
    };
    let rejected_versions: HashSet<_> = findings
        .iter()
        .filter(|finding| {
            relative_field(finding).is_some_and(|(_, field)| field == "spec.kubernetes.version")
        })
        .map(cpcap_base::finding::Finding::subject_id)
        .collect();
    let mut seen = HashSet::new();
    findings.retain(|finding| {
        let subject = finding.subject_id();
        let is_inherited = rejected_versions.contains(&subject)
            && relative_field(finding)
                .is_some_and(|(shoot, field)| inherits_version(shoot, &field));
        let text = (finding.field.clone(), finding.message.clone());
        !is_inherited && seen.insert((subject, finding.rule, finding.place, text))
    });
}

/// Whether `field` is the Kubernetes version of a worker pool that does not set one.
fn inherits_version(shoot: &DecodedObject<'_>, field: &FieldPath) -> bool {
    let in_provider = field.after(["spec", "provider"]).unwrap_or_default();
    let Some((index, rest)) = element(in_provider, "workers") else {
        return false;
    };
    let pools = shoot.cursor().field("spec").field("provider").field("workers");
    let versions = pools.list(|pool| pool.field("kubernetes").field("version").is_set());
    FieldPath::of(rest) == "kubernetes.version" && versions.get(index) == Some(&false)
}

/// Merges the warning about a drifted version into the rejection that it causes.
pub(crate) fn merge_drift_warnings(findings: &mut Vec<Finding>) {
    let is_error = |finding: &Finding| finding.severity == Severity::Error;
    let errors = findings.iter().filter(|finding| is_error(finding));
    let rejected: HashSet<_> = errors.map(|error| error.place).collect();
    let drifts: HashMap<_, _> = findings
        .extract_if(.., |finding| {
            finding.rule == version_drift::RULE.name && rejected.contains(&finding.place)
        })
        .map(|drift| (drift.place, drift))
        .collect();
    for error in findings.iter_mut().filter(|finding| is_error(finding)) {
        if let Some(drift) = drifts.get(&error.place) {
            // A conflict has its own advice.
            if error.rule != field_conflict::RULE.name {
                error.help.clone_from(&drift.help);
            }
            error.related.extend_from_slice(&drift.related);
        }
    }
}

/// Equal for the errors that one edit fixes.
#[derive(PartialEq, Eq, Hash)]
struct MistakeKey {
    rule: &'static str,
    object: String,
    file: FileId,
    scope: MistakeScope,
}

#[derive(PartialEq, Eq, Hash)]
enum MistakeScope {
    Object,
    MinorVersion {
        list: FieldPath,
        minor: String,
    },
    /// A template or an anchor supplies the value of several list entries.
    Value {
        span: Span,
        pattern: FieldPath,
        help: Option<String>,
    },
}

impl MistakeKey {
    fn new(error: &Finding) -> Option<Self> {
        let scope = match error.rule {
            rule if rule == disabled_gate::RULE.name => MistakeScope::Object,
            rule if rule == several_supported::RULE.name => MistakeScope::MinorVersion {
                list: error.field.parent()?,
                minor: Vec::from_iter(error.value.as_ref()?.split('.').take(2)).join("."),
            },
            // Each rejected removal has its own users.
            rule if rules::role(rule) == Some(RuleRole::Change) => return None,
            _ => MistakeScope::Value {
                span: error.place.span,
                pattern: error.field.pattern(),
                help: error.help.clone(),
            },
        };
        Some(Self {
            rule: error.rule,
            object: error.subject.kind_and_name(),
            file: error.place.file,
            scope,
        })
    }
}

/// Keeps the first error of a mistake that affects several list entries, unless `others` has one.
/// The locations must have been traced to their sources.
pub fn fold_shared_mistakes(errors: &mut Vec<Finding>, others: &[Finding]) {
    let reported: HashSet<_> = others.iter().filter_map(MistakeKey::new).collect();
    let mut fields: HashMap<MistakeKey, HashSet<FieldPath>> = HashMap::new();
    errors.retain(|error| {
        let Some(key) = MistakeKey::new(error) else {
            return true;
        };
        let is_value = matches!(key.scope, MistakeScope::Value { .. });
        if !is_value && reported.contains(&key) {
            return false;
        }
        let fields = fields.entry(key).or_default();
        // One field can have several different errors.
        let is_kept =
            fields.is_empty() || is_value && fields.len() == 1 && fields.contains(&error.field);
        fields.insert(error.field.clone());
        is_kept
    });
    for error in errors {
        let fields = MistakeKey::new(error).and_then(|key| fields.remove(&key));
        let named = if error.rule == several_supported::RULE.name { 2 } else { 1 };
        let count = fields.map_or(0, |fields| fields.len().saturating_sub(named));
        if count > 0 {
            let others = pluralize(count, "more field");
            error.explain(format!("The same applies to {others}"));
        }
    }
}

/// No Shoot is updated to an image version that the profile is rejected for.
pub(crate) fn drop_risks_of_rejected_images(objects: &mut [ChangedObject<'_>], errors: &[Finding]) {
    let missing_images =
        [missing_artifact::RULE.name, unmapped_flavor::RULE.name, unmapped_version::RULE.name];
    let errors = errors.iter().filter(|error| missing_images.contains(&error.rule));
    let errors: Vec<_> = errors.collect();
    for object in objects {
        let object_errors = errors.iter().filter(|error| object.item.is_meant_by(error));
        let rejected: HashSet<_> =
            object_errors.filter_map(|error| find_image_version(object.item, error)).collect();
        object.risks.retain(|risk| {
            risk.kind != RiskKind::NoArtifact
                || !risk.entries.iter().any(|entry| rejected.contains(&(entry.of, &*entry.name)))
        });
        object.impacts.retain(|change| match (&change.entry, &change.after) {
            (Some(from), Some(ChangeValue::Target(to))) if change.what.missing().is_some() => {
                !rejected.contains(&(from.of, to.as_str()))
            }
            _ => true,
        });
    }
}

/// A project keeps an image version that its parent is not allowed to remove. So what would remain
/// of its override, without the parent's entry, is no effect of the change.
pub(crate) fn drop_effects_of_rejected_removals<'a>(
    objects: &mut Vec<ChangedObject<'a>>,
    revisions: &ComparedRevisions<'a>,
    errors: &[Finding],
) {
    let is_rejected = |parent: &&ChangedObject<'_>| {
        let mut errors = errors.iter();
        errors
            .any(|error| error.rule == removed_in_use::RULE.name && parent.item.is_meant_by(error))
    };
    let parents = objects.iter().filter(is_rejected);
    let removals: Vec<_> =
        parents.map(|parent| (parent.item, list_removed_images(parent))).collect();
    for (parent, removed) in removals {
        for child in objects.iter_mut().filter(|child| child.state == ChangeState::Same) {
            let profile = revisions.referenced_profile(child.item);
            if profile.is_some_and(|profile| profile.is_same_object(parent)) {
                child.impacts.retain(|impact| {
                    impact.images.is_empty()
                        || impact.images.iter().any(|version| !removed.contains(version))
                });
            }
        }
    }
    // An unchanged object is listed only for its impacts.
    objects.retain(|object| object.state != ChangeState::Same || object.has_impact());
}

fn list_removed_images<'a>(profile: &ChangedObject<'a>) -> HashSet<(&'a str, &'a str)> {
    let impacts = profile.impacts.iter();
    let removals =
        impacts.filter(|impact| impact.kind() == ImpactKind::Removed || impact.is_removed());
    removals.flat_map(|impact| impact.images.iter().copied()).collect()
}

/// The image name and version that an error is about.
fn find_image_version<'a>(
    profile: &DecodedObject<'a>,
    error: &Finding,
) -> Option<(&'a str, &'a str)> {
    let field = FieldPath::of(error.field.below(&profile.object.prefix)?);
    let spec = profile.cursor().field("spec");
    let (owner, steps) = match field.after(["spec", "providerConfig"]) {
        Some(steps) => (spec.field("providerConfig"), steps),
        None => (spec, field.after(["spec"])?),
    };
    let (image, steps) = element(steps, "machineImages")?;
    let (version, _) = element(steps, "versions")?;
    let image = *owner.field("machineImages").list(|image| image).get(image)?;
    let version = *image.field("versions").list(|entry| entry).get(version)?;
    Some((*image.field("name").string(), *version.field("version").string()))
}
