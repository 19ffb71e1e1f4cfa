//! The checks of validating admission plugins that need no object other than the Shoot.

use std::collections::HashSet;

use cpcap_base::model::lifecycle::Classification::Unavailable;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::release::Behavior;

use super::changes::is_spec_changed;
use super::context::ValidationContext;
use super::metadata::effective_name;
use super::quotas::{validate_countable_pools, validate_lifetime};
use super::references::{SECRET, reference_kind};
use super::violation::ValidationPhase;
use super::violation::ViolationKind::{
    BlockedUpdate, Conflict, Immutable, NameTooLong, Network, Operation,
};
use crate::cidr::Cidr;

/// The limit for the Shoot name and the project name together.
const MAX_NAME_LENGTH: usize = 21;
const MAX_PROJECT_LENGTH: usize = 10;
/// The length of the random part of a generated namespace.
const SUFFIX_LENGTH: usize = 5;
pub(super) const RESERVED_RANGES: [&str; 3] =
    ["240.0.0.0/6", "244.0.0.0/8", "fd8f:6d53:b97a:1::/96"];
const ISSUER: &str = "authentication.gardener.cloud/issuer";
const LIVE_MIGRATION: &str = "migration.gardener.cloud/live-migrate";

pub(super) fn validate_admission(context: &ValidationContext<'_, '_>) {
    context.collector.begin(ValidationPhase::Admission);
    for check in [
        validate_versions_after_switch,
        validate_name_length,
        validate_seed_name,
        validate_migration,
        validate_hibernation,
        validate_managed_issuer,
    ] {
        context.run(&[check]);
        context.collector.stop_on_error();
    }
    context.run(&[
        validate_network_overlap,
        validate_plugin_secrets,
        validate_seed_selector,
        validate_live_migration,
    ]);
    context.collector.stop_on_error();
    context.run(&[validate_countable_pools]);
    context.collector.stop_on_error();
    context.run(&[validate_lifetime]);
    context.collector.stop_on_error();
    context.run(&[validate_finalizer_removal]);
}

/// A Shoot cannot switch to a profile in which one of its versions is not available yet.
fn validate_versions_after_switch(context: &ValidationContext<'_, '_>) {
    let new = &context.new;
    let (Some(old), Some(catalog)) = (&context.old, context.profile) else { return };
    let identify = |shoot: &Shoot<'_>| {
        shoot.profile().map(|profile| (profile.object_kind(), (*profile.name).to_owned()))
    };
    if !context.has_behavior(Behavior::UnavailableVersionsInUse)
        || identify(new.defaulted) == identify(old.defaulted)
    {
        return;
    }
    let is_unavailable = |version: &str| {
        catalog
            .kubernetes(version)
            .is_some_and(|entry| entry.classification_at(catalog.now) == Unavailable)
    };
    let mut unavailable = Vec::new();
    if is_unavailable(*new.defaulted.kubernetes_version) {
        unavailable.push(new.kubernetes.get("version"));
    }
    for (pool, worker) in new.pools() {
        if worker.kubernetes_version().is_some_and(|version| is_unavailable(*version)) {
            unavailable.push(pool.get("kubernetes.version"));
        }
        let image = worker.image.and_then(|image| catalog.version(*image.name, (*image.version)?));
        if image.is_some_and(|index| catalog.matcher.current(index, catalog.now) == Unavailable) {
            unavailable.push(pool.get("machine.image.version"));
        }
    }
    for version in unavailable {
        version
            .flag(BlockedUpdate, "is not available yet in the profile that the Shoot switches to")
            .related(new.spec.get("cloudProfile.name"), "new profile")
            .help("switch after the first stage of the version's `lifecycle` has started");
    }
}

pub(super) fn validate_name_length(context: &ValidationContext<'_, '_>) {
    if !context.request.is_create {
        return;
    }
    let (field, name) = effective_name(context.new.metadata);
    let project = context.environment.project;
    let length = name.len() + project.map_or(1, str::len);
    if length <= MAX_NAME_LENGTH {
        return;
    }
    let violation = field
        .invalid(NameTooLong, "and the project name must not exceed 21 characters together")
        .reported_as("name");
    if let Some(project) = project {
        violation.help(format!(
            "the project is `{project}`, so shorten `metadata.{}` by {}",
            field.path().last_name(),
            length - MAX_NAME_LENGTH
        ));
    }
}

/// A long name is no certain error if the Shoot may exist already, or if the name of the Project can
/// only be guessed from the namespace.
pub(super) fn warn_about_name_length(context: &ValidationContext<'_, '_>) {
    if context.old.is_some() || context.request.is_stored {
        return;
    }
    let is_create = context.request.is_create;
    let metadata = context.new.metadata;
    let (field, name) = effective_name(metadata);
    let known = context.environment.project;
    let condition = if name.len() + known.map_or(1, str::len) > MAX_NAME_LENGTH {
        if is_create {
            return;
        }
        known.map_or_else(String::new, |project| format!(" in the project `{project}`"))
    } else if known.is_none()
        && let Some(project) = guess_project(metadata.get("namespace").text())
        && name.len() + project.len() > MAX_NAME_LENGTH
    {
        format!(" in a project called `{project}`")
    } else {
        return;
    };
    let limit = "the Shoot name and the project name are limited to 21 characters together";
    if is_create {
        field.flag(NameTooLong, format!("is too long{condition}")).help(limit);
    } else if !metadata.has("creationTimestamp") && !metadata.has("resourceVersion") {
        let help =
            format!("{limit}. If the Shoot exists, keep its name and use `--operation update`");
        field.flag(NameTooLong, format!("is too long for a new Shoot{condition}")).help(help);
    }
}

/// Gardener generates the namespace `garden-PROJECT-SUFFIX` for a Project that sets none.
fn guess_project(namespace: &str) -> Option<&str> {
    let rest = namespace.strip_prefix("garden-")?;
    let generated = rest.rsplit_once('-').filter(|(_, suffix)| suffix.len() == SUFFIX_LENGTH);
    let mut names = std::iter::once(rest).chain(generated.map(|(name, _)| name));
    names.find(|name| name.len() <= MAX_PROJECT_LENGTH)
}

fn validate_seed_name(context: &ValidationContext<'_, '_>) {
    let Some(previous) = context.old.as_ref().map(|old| old.spec.get("seedName")) else {
        return;
    };
    if context.has_behavior(Behavior::RejectedSeedNameUpdate)
        && context.effective("seedName").differs(previous)
    {
        let seed = context.new.spec.get("seedName");
        let predicate = if seed.is_set() {
            "can be changed only through the `binding` subresource"
        } else {
            "cannot be removed"
        };
        seed.flag(Immutable, predicate).related(previous, "previous value");
    }
}

fn validate_migration(context: &ValidationContext<'_, '_>) {
    let Some(status) = context.status.filter(|status| status.has("lastOperation")) else {
        return;
    };
    // Only the `binding` subresource changes the Seed, so the stored one counts.
    let assigned = context.old.as_ref().unwrap_or(&context.new).spec.get("seedName");
    let is_rescheduled =
        assigned.is_set() && status.find("seedName").is_some_and(|seed| seed.differs(assigned));
    let is_migrating = match context.status_text("lastOperation.type") {
        "Migrate" => true,
        "Restore" => context.status_text("lastOperation.state") != "Succeeded",
        _ => false,
    };
    if (is_rescheduled || is_migrating) && is_spec_changed(context) {
        context
            .new
            .spec
            .flag(BlockedUpdate, "cannot change while the Shoot is migrating to a different Seed");
    }
}

fn validate_hibernation(context: &ValidationContext<'_, '_>) {
    let (Some(old), Some(status)) = (&context.old, context.status) else {
        return;
    };
    let enabled = context.new.spec.get("hibernation.enabled");
    if enabled.is_true()
        && !old.wants_hibernation()
        && let Some(constraint) = status
            .get("constraints")
            .items()
            .find(|constraint| constraint.get("type").text() == "HibernationPossible")
        && constraint.get("status").text() != "True"
    {
        enabled
            .flag(BlockedUpdate, "is blocked by the constraint HibernationPossible")
            .related(constraint, "the constraint");
    }
}

fn validate_managed_issuer(context: &ValidationContext<'_, '_>) {
    let annotations = context.new.annotations;
    if annotations.key(ISSUER).text() == "managed" {
        if let Some(issuer) = context.new.api_server.find("serviceAccountConfig.issuer") {
            issuer
                .flag(Conflict, "must not be set together with a managed issuer")
                .related(annotations.key(ISSUER), "enabled here");
        }
    } else if context
        .old
        .as_ref()
        .is_some_and(|old| old.annotations.key(ISSUER).text() == "managed")
    {
        annotations.flag(Immutable, format!("must keep `{ISSUER}: managed` once it is set"));
    }
}

fn validate_network_overlap(context: &ValidationContext<'_, '_>) {
    if !context.new.has_ip_family("IPv4") {
        return;
    }
    context.services.require_disjoint(&context.pods);
    context.services.require_disjoint(&context.nodes);
    context.pods.require_disjoint(&context.nodes);
    if !context.request.is_create || !context.is_scheduled() {
        return;
    }
    for reserved in RESERVED_RANGES.into_iter().filter_map(Cidr::parse) {
        for range in [&context.nodes, &context.pods, &context.services] {
            if range.cidr.is_some_and(|cidr| cidr.overlaps(reserved)) {
                range
                    .field
                    .invalid(Network, format!("overlaps {reserved}, which Gardener reserves"));
            }
        }
    }
}

fn validate_plugin_secrets(context: &ValidationContext<'_, '_>) {
    let Some(plugins) = context.new.api_server.find("admissionPlugins") else {
        return;
    };
    let references =
        context.new.spec.get("resources").items().map(|resource| resource.get("resourceRef"));
    let secrets: HashSet<_> = references
        .filter(|reference| reference_kind(*reference) == SECRET)
        .map(|reference| reference.get("name").text())
        .collect();
    for secret in plugins.items().filter_map(|plugin| plugin.find("kubeconfigSecretName")) {
        if !secrets.contains(secret.text()) {
            secret.invalid(
                Conflict,
                "must be the `resourceRef.name` of a Secret in `spec.resources`",
            );
        }
    }
}

fn validate_seed_selector(context: &ValidationContext<'_, '_>) {
    if context.old.as_ref().is_some_and(|old| old.spec.has("seedSelector"))
        && !context.new.spec.has("seedSelector")
        && context.is_scheduled()
    {
        context
            .new
            .spec
            .get("seedSelector")
            .invalid(Immutable, "cannot be removed once the Shoot is scheduled");
    }
}

fn validate_live_migration(context: &ValidationContext<'_, '_>) {
    if !context.new.is_annotation_true(LIVE_MIGRATION) {
        return;
    }
    let predicate = if context.request.is_create {
        "must not be set on a new Shoot"
    } else if !context.request.deployment.live_migration {
        "requires the Gardener feature gate LiveControlPlaneMigration"
    } else {
        return;
    };
    let annotations = context.new.annotations;
    annotations
        .key(LIVE_MIGRATION)
        .forbidden(Operation, predicate)
        .reported_as(annotations.subscript_path(LIVE_MIGRATION));
}

fn validate_finalizer_removal(context: &ValidationContext<'_, '_>) {
    let (Some(old), Some(status)) = (&context.old, context.status) else {
        return;
    };
    // `kubectl apply` keeps the stored finalizers if the manifest has none.
    let (Some(finalizers), Some(operation)) =
        (context.new.metadata.find("finalizers"), status.find("lastOperation"))
    else {
        return;
    };
    let [has, had] = [finalizers, old.metadata.get("finalizers")]
        .map(|list| list.texts().any(|name| name == "gardener"));
    let is_deleted = operation.get("type").text() == "Delete"
        && operation.get("state").text() == "Succeeded"
        && operation.get("progress").integer() == Some(100);
    if had && !has && !is_deleted && !status.get("technicalID").is_empty() {
        finalizers.flag(BlockedUpdate, "must keep `gardener` until the cluster has been deleted");
    }
}
