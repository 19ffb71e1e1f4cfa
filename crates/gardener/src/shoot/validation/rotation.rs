//! The server's warnings about credentials that are due for rotation.

use super::context::ValidationContext;
use super::field::ShootField;
use super::operations::{CA, ETCD_KEY, SERVICE_ACCOUNT_KEY};
use super::violation::ViolationKind::OverdueRotation;

/// The default rotation interval. A rotation should complete within a third of it.
const INTERVAL_DAYS: i64 = 90;

pub(super) fn warn_about_rotation(context: &ValidationContext<'_, '_>) {
    let (Some(old), Some(status)) = (&context.old, context.status) else {
        return;
    };
    let time = |field: ShootField<'_>| field.read().moment().time();
    let is_older = |field: ShootField<'_>, days: i64| {
        time(field).map(|time| context.request.now.unix() - time.unix() > days * 86_400)
    };
    // The status is not part of the new manifest, so the warning points at the Shoot's name.
    let warn = |field: ShootField<'_>, message: String, help: &str| {
        let violation = context.new.metadata.get("name").flag(OverdueRotation, "");
        violation
            .reported_as(field)
            .related(field, "live status")
            .help(help)
            .update(|violation| violation.message = message);
    };
    let start = "start a rotation with the `gardener.cloud/operation` annotation";
    let is_old = is_older(old.metadata.get("creationTimestamp"), INTERVAL_DAYS) == Some(true);
    let rotation = status.get("credentials.rotation");
    if !rotation.is_set() {
        if is_old {
            warn(
                rotation,
                format!("no credentials have been rotated in {INTERVAL_DAYS} days"),
                start,
            );
        }
        return;
    }
    let credentials = [
        (CA, true),
        (ETCD_KEY, true),
        (SERVICE_ACCOUNT_KEY, true),
        ("observability", context.new.spec.get("purpose").text() != "testing"),
        ("sshKeypair", context.new.has_ssh_access()),
    ];
    for (name, is_used) in credentials {
        let entry = rotation.get(name);
        if is_old
            && is_used
            && is_older(entry.get("lastInitiationTime"), INTERVAL_DAYS) != Some(false)
        {
            warn(entry, format!("`{name}` has not been rotated in {INTERVAL_DAYS} days"), start);
        }
        let prepared = entry.get("lastInitiationFinishedTime");
        let days = INTERVAL_DAYS / 3;
        if is_older(prepared, days) == Some(true)
            && time(entry.get("lastCompletionTriggeredTime")) <= time(prepared)
        {
            warn(
                prepared,
                format!(
                    "the `{name}` rotation was prepared over {days} days ago but not completed"
                ),
                "complete the rotation with the `gardener.cloud/operation` annotation",
            );
        }
    }
}
