//! Checks that only older Gardener releases perform. They report under the closest current rule.

use std::collections::{HashMap, HashSet};

use cpcap_base::finding::{ErrorType, Finding, Origin};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::TimestampField;
use cpcap_base::model::path::{FieldPath, element};
use cpcap_base::model::version::Version;
use cpcap_base::release::{Behavior, CHANGES, ReleaseEffect};
use cpcap_base::yaml::NodeValue;
use cpcap_gardener::merge::Verb;
use cpcap_gardener::release_fields::find_fields;

use crate::rules::change::lowered_node_limit;
use crate::rules::namespaced::view::MergeResults;
use crate::rules::namespaced::{changed_override, overridden_field, required_verbs};
use crate::rules::shoot::{node_limit_exceeded, unavailable_in_version};
use crate::rules::{FindingBuilder, NamespacedView, ShootView, messages};

/// Checks a NamespacedCloudProfile without its parent.
pub(crate) fn check_namespaced(view: &NamespacedView<'_>, findings: &mut Vec<Finding>) {
    let behavior = Behavior::LowerableNamespacedLimit;
    let limit = view.child.spec.max_nodes_total;
    let stored = view.old.and_then(|old| *old.child.spec.max_nodes_total);
    if let Some((from, to)) = stored.zip(*limit)
        && to < from
        && !view.item.release().has(behavior)
    {
        let message =
            format!("lowering the node limit from {from} to {to} {}", behavior.requirement());
        let report = FindingBuilder::new(limit.span, "spec.limits.maxNodesTotal", message)
            .error(ErrorType::Invalid)
            .value(to)
            .help(format!("keep at least {from}"));
        lowered_node_limit::RULE.object_reporter(view.item, findings).report(report);
    }
}

/// Checks a NamespacedCloudProfile against its parent. Returns whether it is rejected.
pub(crate) fn check_against_parent(
    view: &NamespacedView<'_>,
    family: &MergeResults<'_>,
    findings: &mut Vec<Finding>,
) -> bool {
    let release = view.item.release();
    let parent = &family.parent.profile;
    let spec = &view.child.spec;
    if let Some(verb) = Verb::for_limits(release, spec, view.old_profile.as_ref(), Some(parent)) {
        let message = format!(
            "a limit above the parent's requires the verb `{}` before Gardener {}",
            verb.name,
            Behavior::RaiseLimitsWithoutVerb.since()
        );
        let verbs =
            messages::advise_for_profile(&view.settings.call, "verbs", view.item).flag("rbac");
        let report = FindingBuilder::new(spec.max_nodes_total.span, "spec.limits", message)
            .help(format!("generate a Role with {verbs}"));
        required_verbs::RULE.object_reporter(view.item, findings).report(report);
    }
    let count = findings.len();
    if !release.has(Behavior::MachineTypeOverride) {
        check_machine_type_overrides(view, parent, findings);
    }
    if !release.has(Behavior::MutableOverrideExpiration) {
        check_override_dates(view, parent, findings);
    }
    findings.len() > count
}

fn check_machine_type_overrides(
    view: &NamespacedView<'_>,
    parent: &CloudProfile<'_>,
    findings: &mut Vec<Finding>,
) {
    let mut reserved: HashSet<&str> =
        parent.machine_types.iter().map(|entry| *entry.name).collect();
    for stored in view.old_profile.iter().flat_map(|old| old.machine_types.iter()) {
        reserved.remove(*stored.name);
    }
    for (index, entry) in view.child.spec.machine_types.iter().enumerate() {
        if reserved.contains(*entry.name) {
            let message = format!(
                "replacing the parent's machine type {} {}",
                messages::quoted(*entry.name),
                Behavior::MachineTypeOverride.requirement()
            );
            let report = FindingBuilder::new(
                entry.name.span,
                FieldPath::from("spec.machineTypes").index(index),
                message,
            )
            .value(*entry.name)
            .help("remove the entry, or pass --old if it is already stored");
            overridden_field::RULE.object_reporter(view.item, findings).report(report);
        }
    }
}

fn expiration_dates<'a>(profile: &CloudProfile<'a>) -> HashMap<(&'a str, &'a str), TimestampField> {
    profile
        .machine_images
        .iter()
        .flat_map(|image| {
            image.versions.iter().map(|version| {
                ((*image.name, *version.version()), *version.expirable.expiration_date)
            })
        })
        .collect()
}

fn check_override_dates(
    view: &NamespacedView<'_>,
    parent: &CloudProfile<'_>,
    findings: &mut Vec<Finding>,
) {
    let Some(old) = &view.old_profile else { return };
    let inherited = expiration_dates(parent);
    let stored = expiration_dates(old);
    for (image_index, image) in view.prepared.profile.machine_images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            let key = (*image.name, *version.version());
            let date = version.expirable.expiration_date;
            if inherited.contains_key(&key) && stored.get(&key).is_some_and(|old| *old != *date) {
                let path = FieldPath::from("spec.machineImages")
                    .index(image_index)
                    .field("versions")
                    .index(index);
                let message = format!(
                    "changing the expiration date of an override {}",
                    Behavior::MutableOverrideExpiration.requirement()
                );
                let report = FindingBuilder::new(date.span, path, message)
                    .error(ErrorType::Forbidden)
                    .value(key.1)
                    .help("keep the live date");
                changed_override::RULE.object_reporter(view.item, findings).report(report);
            }
        }
    }
}

/// Checks a Shoot, and explains those of its `findings` that the release causes.
pub(crate) fn check_shoot(view: &ShootView<'_>, findings: &mut Vec<Finding>) {
    let release = view.item.release();
    if !release.has(Behavior::InferredArchitecture) {
        explain_default_architecture(view, findings);
    }
    if !release.has(Behavior::PoolMaximumAboveLimit) {
        check_pool_maximums(view, findings);
    }
    for change in CHANGES {
        if let ReleaseEffect::RemovesField(_, pattern, Some(minor)) = change.effect
            && !release.includes(change)
        {
            check_legacy_field(view, pattern, minor, findings);
        }
    }
}

fn pool_index(path: &FieldPath) -> Option<usize> {
    element(path.after(["spec", "provider"])?, "workers").map(|(index, _)| index)
}

fn explain_default_architecture(view: &ShootView<'_>, findings: &mut [Finding]) {
    let Some(catalog) = view.catalog() else {
        return;
    };
    for finding in findings.iter_mut().filter(|finding| finding.origin == Origin::Admission) {
        // Image defaulting reports its errors at the pool itself.
        if let Some(index) = pool_index(&finding.field)
            && finding.field.steps().get(4).is_none_or(|step| step.name() == Some("machine"))
            && let Some((written, defaulted)) =
                view.written.workers.get(index).zip(view.judged.shoot.workers.get(index))
            && written.architecture.is_none()
            && let Some(machine) = catalog.machine(*written.machine_type)
            && let Some(architecture) = catalog.machine_at(machine).architecture
            && *defaulted.architecture != Some(architecture)
        {
            let requirement = Behavior::InferredArchitecture.requirement();
            let suffix = format!("; inferring the architecture {requirement}");
            finding.set_message(finding.to_message().append(suffix));
            finding.help =
                Some(format!("set `machine.architecture` to {}", messages::quoted(architecture)));
        }
    }
}

fn check_pool_maximums(view: &ShootView<'_>, findings: &mut Vec<Finding>) {
    let Some(limit) = view.catalog().and_then(|catalog| *catalog.profile().max_nodes_total) else {
        return;
    };
    for (index, pool) in view.written.workers.iter().enumerate() {
        if let Some(maximum) = pool.maximum.filter(|maximum| *maximum > limit) {
            let path = FieldPath::from("spec.provider.workers").index(index).field("maximum");
            let message = format!(
                "a `maximum` above the profile's node limit of {limit} {}",
                Behavior::PoolMaximumAboveLimit.requirement()
            );
            let report = FindingBuilder::new(pool.maximum.span, path, message)
                .error(ErrorType::Forbidden)
                .value(maximum)
                .help(format!("lower it to {limit}"));
            node_limit_exceeded::RULE.object_reporter(view.item, findings).report(report);
        }
    }
}

/// Reports a field that the release still has, but forbids from Kubernetes 1.`minor`.
fn check_legacy_field(
    view: &ShootView<'_>,
    pattern: &str,
    minor: u64,
    findings: &mut Vec<Finding>,
) {
    let shoot = &view.judged.shoot;
    let tree = &view.item.document.tree;
    for field in find_fields(view.item.cursor(), pattern) {
        let version = pool_index(&field.path)
            .and_then(|index| shoot.workers.get(index)?.kubernetes_version())
            .unwrap_or(shoot.kubernetes_version);
        if tree.value(field.value) != NodeValue::Null
            && Version::parse(*version).is_some_and(|version| version.minor >= minor)
        {
            let message = format!(
                "`{}` is forbidden in Kubernetes 1.{minor} and later",
                field.path.last_name()
            );
            let report = FindingBuilder::new(tree.span(field.key), field.path, message)
                .help("remove it")
                .removable();
            unavailable_in_version::RULE.object_reporter(view.item, findings).report(report);
        }
    }
}
