use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::quoted;
use crate::base::finding::Finding;
use crate::base::model::version::Version;
use crate::check::rules::FindingBuilder;
use crate::gardener::apply::VersionField;

rule!(
    "change/field-conflict",
    Admission,
    Error,
    Apply,
    "Server-side apply would overwrite a version that another field manager has set."
);

pub(crate) fn report(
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
        help += ". To overwrite the stored version, apply with `--force-conflicts`";
    }
    let report = FindingBuilder::new(field.version.span, field.path(), message)
        .value(field.managed_path())
        .help(help);
    RULE.reporter_of(shoot, out).report(report);
}
