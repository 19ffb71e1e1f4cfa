use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema::{self, Omit};
use cpcap_base::model::version::Version;
use cpcap_gardener::apply::{FieldConflict, VersionField, find_conflicts};

use crate::rules::FindingBuilder;

rule! {
    name: "change/field-conflict",
    summary: "Server-side apply would overwrite a field that another field manager has set.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    verdict: Advice,
    role: Change,
    check: Apply,
}

pub fn report(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    stored: &str,
    out: &mut Vec<Finding>,
) {
    let is_rejected_downgrade = field.image.is_none()
        && matches!(
            (Version::parse(*field.version), Version::parse(stored)),
            (Some(requested), Some(running)) if requested < running
        );
    let stored = quoted(stored);
    let message = format!(
        "server-side apply fails with a conflict: the manifest sets {}, but another field manager, \
         usually Gardener's Shoot maintenance, has set {stored}",
        quoted(*field.version)
    );
    let mut help = format!("set the version to {stored} or omit the field");
    if !is_rejected_downgrade {
        help += ". To overwrite the live version, apply with `--force-conflicts`";
    }
    let report = FindingBuilder::new(field.version.span, field.path(), message)
        .value(field.managed_path())
        .help(help);
    RULE.object_reporter(shoot, out).report(report);
}

/// Reports the conflicts that the `managedFields` of `stored` show. The versions of a Shoot are left
/// to [`report`], which also works without them.
pub fn report_owned_fields(
    manifest: &DecodedObject<'_>,
    stored: Cursor<'_>,
    out: &mut Vec<Finding>,
) {
    for conflict in find_conflicts(stored, manifest.cursor()) {
        let path = &conflict.path;
        let is_version = manifest.object.kind == ObjectKind::Shoot
            && path.last_name() == "version"
            && [["spec", "kubernetes"], ["spec", "provider"]]
                .into_iter()
                .any(|section| path.after(section).is_some());
        if !is_version && !manifest.unread.hides(path) {
            RULE.object_reporter(manifest, out).report(describe(manifest.object.kind, &conflict));
        }
    }
}

fn is_required(kind: ObjectKind, path: &FieldPath) -> bool {
    let parent = path.parent().unwrap_or_default();
    let names: Vec<_> = parent.steps().iter().filter_map(PathStep::name).collect();
    let owner = schema::root(kind.as_str()).and_then(|root| root.at(&names));
    let field = owner.and_then(|owner| owner.field(path.last_name()));
    field.is_some_and(|field| field.omit == Omit::Never)
}

fn describe(kind: ObjectKind, conflict: &FieldConflict<'_>) -> FindingBuilder {
    let wanted = conflict.wanted;
    let manager = quoted(conflict.manager);
    let values = wanted.optional_string().zip(*conflict.stored.optional_string());
    let (span, reason) = match values {
        Some((new, old)) => (
            wanted.span(),
            format!(
                "the manifest sets {}, but the field manager {manager} has set {}",
                quoted(new),
                quoted(old)
            ),
        ),
        None => (wanted.at(), format!("the field manager {manager} has set a different value")),
    };
    let message = format!("server-side apply fails with a conflict: {reason}");
    let advice = if is_required(kind, &conflict.path) {
        "set the live value"
    } else {
        "omit the field, or set the live value"
    };
    FindingBuilder::new(span, &conflict.path, message)
        .value(&conflict.path)
        .help(format!("{advice}. To overwrite it, apply with `--force-conflicts`"))
}
