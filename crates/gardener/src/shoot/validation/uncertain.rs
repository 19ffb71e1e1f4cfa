//! An unknown field may replace a required one, or lift a restriction. So the other rules for a
//! configuration that has one cannot claim that the extension rejects it.

use std::collections::HashSet;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;

use super::context::{ShootEnvironment, ValidationContext, ValidationRequest};
use super::extensions::{self, ConfigSection};
use super::violation::{ValidationPhase, Violation, ViolationKind};
use crate::field_support::{FieldSupport, UnknownField};

/// A violation that an unknown field may void.
#[derive(Debug)]
pub struct UncertainViolation {
    pub warning: Violation,
    /// The name of that field.
    pub unknown_field: String,
}

/// Removes the violations in configurations with unknown fields. Returns those worth a warning.
pub(super) fn take_uncertain(
    context: &ValidationContext<'_, '_>,
    violations: &mut Vec<Violation>,
) -> Vec<UncertainViolation> {
    let fields = context.collector.unchecked.take();
    if fields.is_empty() || violations.is_empty() {
        return Vec::new();
    }
    let existing = find_existing_violations(context);
    let mut uncertain = Vec::new();
    let count = violations.len();
    violations.retain(|violation| {
        let mut causes = fields
            .iter()
            .filter(|(field, _)| may_void(field, violation, context.request.new.manifest));
        let Some((first, _)) = causes.clone().next() else {
            return true;
        };
        let is_explained = match &existing {
            _ if violation.kind == ViolationKind::ZoneWithoutSubnet
                && violation.related.is_none() =>
            {
                true
            }
            Some(existing) if existing.contains(&identify(violation)) => true,
            // The field was there before, so it is this update that causes the violation.
            Some(_) if causes.clone().all(|(_, support)| *support == FieldSupport::InBase) => {
                return true;
            }
            Some(_) if is_malformed(violation) => return true,
            // Only an edit of the unknown field, such as a switch of modes, explains such an update.
            Some(_)
                if is_forbidden_update(violation)
                    && causes.clone().all(|(field, _)| is_unchanged(field, context)) =>
            {
                return true;
            }
            Some(_) => false,
            None if is_malformed(violation)
                && causes.clone().all(|(_, support)| *support == FieldSupport::Confirmed) =>
            {
                return true;
            }
            None => {
                violation.value.is_none()
                    && causes.any(|(field, _)| field.may_replace(&violation.manifest_path))
            }
        };
        if !is_explained {
            uncertain.push(UncertainViolation {
                warning: Violation {
                    phase: ValidationPhase::Warning,
                    error_type: None,
                    reported_path: violation.manifest_path.clone(),
                    remedy: None,
                    deferred: false,
                    ..violation.clone()
                },
                unknown_field: first.name().to_owned(),
            });
        }
        false
    });
    // The webhook reaches its later stages unless an earlier error remains.
    let mut remaining = violations.iter().filter(|violation| is_in_webhook(violation));
    if violations.len() < count && remaining.all(|violation| violation.deferred) {
        for violation in violations.iter_mut().filter(|violation| is_in_webhook(violation)) {
            violation.deferred = false;
        }
    }
    uncertain
}

/// No other field makes `banana` a CIDR.
fn is_malformed(violation: &Violation) -> bool {
    let value = violation.value.as_deref();
    violation.kind == ViolationKind::Malformed && value.is_some_and(|value| !value.is_empty())
}

/// Whether a value is rejected because of the one that it replaces.
fn is_forbidden_update(violation: &Violation) -> bool {
    violation.value.is_some() && violation.related.is_some_and(|related| related.in_old_shoot)
}

fn is_unchanged(field: &UnknownField, context: &ValidationContext<'_, '_>) -> bool {
    let read = |shoot: Cursor<'_>| {
        let node = field.path.find_node(shoot.tree(), shoot.node()?)?;
        Some(shoot.tree().to_json(node))
    };
    let request = &context.request;
    request.old.is_some_and(|old| read(old.manifest) == read(request.new.manifest))
}

fn is_in_webhook(violation: &Violation) -> bool {
    matches!(
        violation.phase,
        ValidationPhase::ProviderMutation | ValidationPhase::ProviderValidation
    )
}

/// Whether a violation rests on the configuration that has `field`.
fn may_void(field: &UnknownField, violation: &Violation, shoot: Cursor<'_>) -> bool {
    let config = &field.section.path;
    let refers_to_config = || {
        let related = violation.related.filter(|related| !related.in_old_shoot)?;
        let node = config.find_node(shoot.tree(), shoot.node()?)?;
        let range = shoot.tree().span(node).range();
        Some(range.contains(&related.span.range().start))
    };
    // An add-on's controller makes checks that its webhook does not.
    let is_in_controller = violation.phase == ValidationPhase::Warning
        && config.after(["spec", "extensions"]).is_some();
    (is_in_webhook(violation) || is_in_controller)
        && match violation.kind {
            ViolationKind::UndecodableConfig => false,
            // A whole configuration is compared as JSON, whatever its fields mean.
            ViolationKind::Immutable if violation.manifest_path == *config => false,
            ViolationKind::ZoneWithoutSubnet => {
                config.last_name() == ConfigSection::Infrastructure.field()
            }
            _ => {
                violation.manifest_path.below(config).is_some() || refers_to_config() == Some(true)
            }
        }
}

/// The provider violations of the Shoot that an update replaces.
fn find_existing_violations(
    context: &ValidationContext<'_, '_>,
) -> Option<HashSet<(FieldPath, String)>> {
    let request = ValidationRequest {
        new: context.request.old?,
        old: None,
        is_stored: true,
        ..context.request
    };
    let environment = ShootEnvironment { run_profile_check: None, ..context.environment };
    let collector = request.build_collector(environment.preview);
    let mut context = collector
        .isolate(|| ValidationContext::new(request, context.profile, environment, &collector));
    extensions::run_webhooks(&context);
    // Some add-ons do not check a stored configuration again.
    context.request.is_stored = false;
    extensions::run_addons(&context);
    Some(collector.take().iter().map(identify).collect())
}

fn identify(violation: &Violation) -> (FieldPath, String) {
    (violation.manifest_path.pattern(), violation.message.clone())
}
