//! Metadata checks that are specific to Shoots. The `metadata` rules cover the generic ones.

use std::borrow::Cow;
use std::collections::HashSet;

use super::context::{ShootCheck, ValidationContext};
use super::field::ShootField;
use super::formats::{DNS_LABEL, LABEL_VALUE};
use super::violation::ViolationKind::{
    BlockedUpdate, Conflict, Disallowed, Immutable, MalformedName, Missing, Operation,
};

pub(super) const CHECKS: &[ShootCheck] =
    &[validate_name, validate_extension_labels, validate_finalizers, validate_force_deletion];

const FORCE_DELETION: &str = "confirmation.gardener.cloud/force-deletion";
const FORCE_DELETION_CODES: &[&str] = &[
    "ERR_INFRA_UNAUTHENTICATED",
    "ERR_INFRA_UNAUTHORIZED",
    "ERR_INFRA_DEPENDENCIES",
    "ERR_CLEANUP_CLUSTER_RESOURCES",
    "ERR_CONFIGURATION_PROBLEM",
];

/// The Shoot's name, or an example of a generated one, and the field that it comes from.
pub(super) fn effective_name(metadata: ShootField<'_>) -> (ShootField<'_>, Cow<'_, str>) {
    let name = metadata.get("name");
    if name.is_empty()
        && let Some(prefix) = metadata.find("generateName").filter(|prefix| !prefix.is_empty())
    {
        return (prefix, format!("{:.58}xxxxx", prefix.text()).into());
    }
    (name, name.text().into())
}

pub(super) fn validate_name(context: &ValidationContext<'_, '_>) {
    let (field, name) = effective_name(context.new.metadata);
    if name.is_empty() {
        field.required("is required");
    } else if !DNS_LABEL.accepts(&name) {
        field
            .invalid(MalformedName, format!("must be {}", DNS_LABEL.0))
            .reported_as("metadata.name");
    } else if name.contains("--") {
        field
            .invalid(MalformedName, "must not contain two consecutive hyphens")
            .reported_as("metadata.name");
    }
    let prefix = context.new.metadata.get("generateName");
    let mut masked = prefix.text().to_owned();
    // Kubernetes replaces a trailing hyphen, and the character before it, with a letter.
    if masked.len() > 1 && masked.ends_with('-') && masked.is_ascii() {
        masked.replace_range(masked.len() - 2.., "a");
    }
    if !masked.is_empty() && !DNS_LABEL.accepts(&masked) {
        prefix.invalid(MalformedName, "must be a prefix of a DNS label");
    }
}

/// The server adds a label for each extension type in use, and then validates the labels.
fn validate_extension_labels(context: &ValidationContext<'_, '_>) {
    let check = |field: ShootField<'_>| {
        if field.is_unknown() {
            return;
        }
        let violation = match field.text() {
            "" => field.invalid(Missing, "is required because it becomes part of a label key"),
            text if LABEL_VALUE.accepts(text) => return,
            _ => field
                .invalid(MalformedName, "is not valid as part of a label key")
                .help("use up to 63 letters, digits and inner `-`, `_` or `.`"),
        };
        violation.reported_as("metadata.labels");
    };
    let shoot = &context.new;
    check(shoot.provider.get("type"));
    for pool in shoot.workers.items() {
        if let Some(image) = pool.find("machine.image") {
            check(image.get("name"));
        }
        for runtime in pool.get("cri.containerRuntimes").items() {
            check(runtime.get("type"));
        }
        pool.find("controlPlane.exposure.extension.type").into_iter().for_each(check);
    }
    for extension in shoot.spec.get("extensions").items() {
        if !extension.get("disabled").is_true() {
            check(extension.get("type"));
        }
    }
    let typed = shoot.spec.get("dns.providers").items().chain([shoot.networking]);
    typed.filter_map(|section| section.find("type")).for_each(check);
}

fn validate_finalizers(context: &ValidationContext<'_, '_>) {
    let Some(finalizers) = context.new.metadata.find("finalizers") else {
        return;
    };
    let has = |name: &str| finalizers.texts().any(|finalizer| finalizer == name);
    if has("orphan") && has("foregroundDeletion") {
        finalizers.invalid(Conflict, "must not contain both `orphan` and `foregroundDeletion`");
    }
    for finalizer in finalizers.items() {
        if context.request.is_create
            && matches!(finalizer.text(), "gardener" | "gardener.cloud/reference-protection")
        {
            finalizer
                .forbidden(Disallowed, "is added by Gardener and must not be set on a new Shoot");
        }
    }
    if let Some(old) = &context.old
        && context.is_deleting()
    {
        let existing: HashSet<_> = old.metadata.get("finalizers").texts().collect();
        if finalizers.texts().any(|name| !existing.contains(name)) {
            finalizers.forbidden(BlockedUpdate, "cannot be added while the Shoot is being deleted");
        }
    }
}

fn validate_force_deletion(context: &ValidationContext<'_, '_>) {
    let annotations = context.new.annotations;
    let was_forced = context.old.as_ref().is_some_and(|old| old.is_annotation_true(FORCE_DELETION));
    if context.new.is_annotation_true(FORCE_DELETION) == was_forced {
        return;
    }
    let errors = context.status.into_iter().flat_map(|status| status.get("lastErrors").items());
    let has_code = errors
        .flat_map(|error| error.get("codes").texts())
        .any(|code| FORCE_DELETION_CODES.contains(&code));
    // Without a status the error codes are unknown, but an old manifest still shows a deletion.
    let is_allowed = if context.is_status_known() {
        context.is_deleting() && has_code
    } else {
        context.is_deleting() || context.old.is_none()
    };
    let violation = if was_forced {
        annotations.forbidden(Immutable, format!("must keep `{FORCE_DELETION}` once it is true"))
    } else if !is_allowed {
        let help = format!(
            "the deletion must have failed with one of {}",
            FORCE_DELETION_CODES.join(", ")
        );
        annotations
            .key(FORCE_DELETION)
            .forbidden(Operation, "is allowed only after a failed deletion")
            .help(help)
    } else {
        return;
    };
    violation.reported_as(annotations.subscript_path(FORCE_DELETION));
}
