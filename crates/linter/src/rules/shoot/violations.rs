//! Converts the violations of a Shoot into findings.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Edit, Finding, Origin, Severity, Stage};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Place;
use cpcap_edit::{find_owner, remove_field, rename_key, scalar_to_reference};
use cpcap_gardener::shoot::validation::{Remedy, ValidationPhase, Violation, ViolationKind};

use super::{
    bad_node_count, bad_rollout_budget, blocked_update, conflicting_settings, deprecated_setting,
    disabled_in_place_updates, duplicate_name, duplicate_value, forbidden_setting, immutable_field,
    invalid_network_range, invalid_operation, invalid_provider_config, malformed_ca_bundle,
    malformed_kubernetes_version, malformed_label, malformed_name, malformed_sysctl,
    malformed_value, malformed_volume, missing_value, name_too_long, no_room_for_system_components,
    overdue_rotation, setting_out_of_range, too_many_volumes, unavailable_in_version,
    unknown_feature, unknown_zone, unsupported_value, upgrade_blocker, workerless_setting,
    zone_without_subnet,
};
use crate::rules::{FindingBuilder, Rule, edit};

fn rule_for(kind: ViolationKind) -> &'static Rule {
    match kind {
        ViolationKind::Missing => &missing_value::RULE,
        ViolationKind::Malformed => &malformed_value::RULE,
        ViolationKind::MalformedName => &malformed_name::RULE,
        ViolationKind::MalformedVersion => &malformed_kubernetes_version::RULE,
        ViolationKind::NameTooLong => &name_too_long::RULE,
        ViolationKind::Unsupported => &unsupported_value::RULE,
        ViolationKind::OutOfRange => &setting_out_of_range::RULE,
        ViolationKind::Duplicate => &duplicate_value::RULE,
        ViolationKind::DuplicateName => &duplicate_name::RULE,
        ViolationKind::NodeCount => &bad_node_count::RULE,
        ViolationKind::RolloutBudget => &bad_rollout_budget::RULE,
        ViolationKind::SystemComponents => &no_room_for_system_components::RULE,
        ViolationKind::DisabledInPlace => &disabled_in_place_updates::RULE,
        ViolationKind::Label => &malformed_label::RULE,
        ViolationKind::Sysctl => &malformed_sysctl::RULE,
        ViolationKind::CaBundle => &malformed_ca_bundle::RULE,
        ViolationKind::Volume => &malformed_volume::RULE,
        ViolationKind::TooManyVolumes => &too_many_volumes::RULE,
        ViolationKind::Disallowed => &forbidden_setting::RULE,
        ViolationKind::Conflict => &conflicting_settings::RULE,
        ViolationKind::Workerless => &workerless_setting::RULE,
        ViolationKind::UnavailableInVersion => &unavailable_in_version::RULE,
        ViolationKind::UnknownFeature => &unknown_feature::RULE,
        ViolationKind::Network => &invalid_network_range::RULE,
        ViolationKind::UnknownZone => &unknown_zone::RULE,
        ViolationKind::ZoneWithoutSubnet => &zone_without_subnet::RULE,
        ViolationKind::UndecodableConfig => &invalid_provider_config::RULE,
        ViolationKind::Operation => &invalid_operation::RULE,
        ViolationKind::Immutable => &immutable_field::RULE,
        ViolationKind::BlockedUpdate => &blocked_update::RULE,
        ViolationKind::Deprecated => &deprecated_setting::RULE,
        ViolationKind::OverdueRotation => &overdue_rotation::RULE,
        ViolationKind::UpgradeBlocker => &upgrade_blocker::RULE,
    }
}

/// Appends the finding for a violation. Upgrade blockers are errors if the user chose the target.
pub(crate) fn report_violation(
    violation: &Violation,
    item: &DecodedObject<'_>,
    old: Option<&DecodedObject<'_>>,
    has_upgrade_target: bool,
    findings: &mut Vec<Finding>,
) {
    if violation.kind == ViolationKind::SystemComponents
        && !no_room_for_system_components::is_certain(item)
    {
        return;
    }
    let rule = rule_for(violation.kind);
    report_violation_as(rule, violation, item, old, has_upgrade_target, findings);
}

/// Like [`report_violation`], under another rule than that of the violation's kind.
pub(crate) fn report_violation_as(
    rule: &'static Rule,
    violation: &Violation,
    item: &DecodedObject<'_>,
    old: Option<&DecodedObject<'_>>,
    has_upgrade_target: bool,
    findings: &mut Vec<Finding>,
) {
    let report = FindingBuilder::new(violation.span, &violation.reported_path, &violation.message);
    let mut report = match violation.phase {
        ValidationPhase::Static => report.origin(Origin::Static),
        ValidationPhase::Admission => report.origin(Origin::Admission),
        ValidationPhase::ProviderMutation | ValidationPhase::ProviderValidation => {
            report.origin(Origin::Provider)
        }
        ValidationPhase::Warning => report.origin(Origin::Documented).severity(Severity::Warning),
        ValidationPhase::Upgrade if has_upgrade_target => report.severity(Severity::Error),
        ValidationPhase::Upgrade => report,
    };
    if let Some(related) = violation.related {
        let file = match old {
            Some(old) if related.in_old_shoot => old.file,
            _ => item.file,
        };
        report = report.also_in(Place { file, span: related.span }, related.label);
    }
    let written = Spanned::new(violation.value.as_deref().unwrap_or_default(), violation.span);
    if let Some(Remedy::ReplaceValue(value)) = violation.remedy {
        report = edit::add_name_fix(report, item.text, written, Some(value));
    } else if let Some(Remedy::ReplaceReference(name)) = &violation.remedy {
        report = edit::propose_reference(report, item.text, written, Some(name));
    } else if violation.remedy == Some(Remedy::RemoveItem) {
        report = report.removable_item();
    } else if let Some((title, edits)) = edit_field(violation, item) {
        // A suggested spelling is a guess, and most removals change how the cluster behaves.
        let needs_review = violation.remedy == Some(Remedy::Remove)
            || violation.kind == ViolationKind::UndecodableConfig;
        report = if needs_review {
            report.unsafe_fix(title, edits)
        } else {
            report.safe_fix(title, edits)
        };
    }
    if let Some(value) = &violation.value {
        report = report.value(value);
    }
    if let Some(help) = &violation.help {
        report = report.help(help);
    }
    rule.object_reporter(item, findings).report(report);
    if let Some(finding) = findings.last_mut() {
        finding.error_type = violation.error_type;
        // If a value has several errors, show the one about the field itself first.
        finding.follows = violation.reported_path != violation.manifest_path;
        finding.afterwards = violation.deferred;
        if violation.phase == ValidationPhase::ProviderMutation {
            finding.stage = Some(Stage::Mutation);
        }
    }
}

/// Returns the title and edits of a fix that removes or replaces a field.
fn edit_field(violation: &Violation, item: &DecodedObject<'_>) -> Option<(String, Vec<Edit>)> {
    let remedy = violation.remedy.as_ref()?;
    let path = &violation.manifest_path;
    let tree = &item.document.tree;
    let text = item.text;
    let map = find_owner(path, item)?;
    let name = path.last_name();
    let entry = tree.get(map, name)?;
    let remove = || Some((format!("remove `{name}`"), vec![remove_field(path, item)?]));
    let (key, fields): (_, &[(&str, &str)]) = match *remedy {
        Remedy::Remove | Remedy::RemoveUnused => return remove(),
        Remedy::ReplaceValue(_) | Remedy::ReplaceReference(_) | Remedy::RemoveItem => return None,
        Remedy::RenameKey(key) => (key, &[]),
        Remedy::UseProfileReference => ("cloudProfile", &[("kind", "CloudProfile")]),
        Remedy::UseCredentialsReference => {
            ("credentialsRef", &[("apiVersion", "v1"), ("kind", "Secret")])
        }
    };
    if let Some(successor) = tree.get(map, key) {
        let successor = tree.get(successor.value, "name").unwrap_or(successor);
        let is_redundant = tree.to_json(successor.value) == tree.to_json(entry.value);
        return if is_redundant { remove() } else { None };
    }
    let mut edits = vec![rename_key(tree, text, entry.key, key)?];
    if fields.is_empty() {
        return Some((format!("rename `{name}` to `{key}`"), edits));
    }
    edits.push(scalar_to_reference(tree, text, map, entry.value, fields)?);
    Some((format!("replace `{name}` with `{key}`"), edits))
}
