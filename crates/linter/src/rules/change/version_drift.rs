use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{describe_object, quoted};
use cpcap_analysis::namesakes::{UnmatchedShoot, advise_key, describe_candidates, lacks_name};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Finding;
use cpcap_base::model::version::Version;
use cpcap_base::source::Sources;
use cpcap_base::source::units::UnitId;
use cpcap_edit::replace_scalar;
use cpcap_gardener::apply::{VersionField, field_at, was_image_deployed};

use crate::rules::FindingBuilder;

rule! {
    name: "change/version-drift",
    summary: "Gardener has changed, or has probably changed, a version or another field that a Shoot manifest sets.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Drift,
    role: Change,
    check: Apply,
}

/// Reports a difference from the exported Shoot.
pub fn report_actual(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    (export, stored): (&DecodedObject<'_>, &VersionField<'_>),
    out: &mut Vec<Finding>,
) {
    let version = quoted(*stored.version);
    // The finding may move to a source line that several Shoots share.
    let is_rendered = shoot.source.rendered_from().is_some();
    let name = if is_rendered { describe_object(shoot) } else { "Shoot".to_owned() };
    let message = format!(
        "the live {name} runs version {version} of {field}, but the manifest sets {}",
        quoted(*field.version)
    );
    let report = FindingBuilder::new(field.version.span, field.path(), message)
        .value(*stored.version)
        .also_in_object(export, stored.version.span, "live version");
    let title = format!("set the running version {version}");
    // A partial version is written so that it floats.
    let edit =
        replace_scalar(shoot.text, field.version, *stored.version).filter(|_| field.is_complete());
    let report = match find_cause(shoot, field, export, stored) {
        // The summary does not count this fix, because only rendering again can verify it.
        DriftCause::Maintenance if is_rendered && field.is_complete() => report
            .help(format!(
                "if Gardener updated the Shoot during maintenance, set {version} for this Shoot \
                 to keep that update, by hand or with `cpcap lint --fix`"
            ))
            .maybe_safe_fix(title, edit),
        DriftCause::Maintenance => report
            .help(format!(
                "if Gardener updated the Shoot during maintenance, set {version} in the manifest \
                 to keep that update"
            ))
            .maybe_safe_fix(title, edit),
        DriftCause::Rollback => report
            .help(format!(
                "set {version} in the manifest, unless it rolls the image back on purpose"
            ))
            .maybe_unsafe_fix(title, edit),
        DriftCause::PendingUpdate => {
            report.help("the manifest has an update that is not applied yet")
        }
    };
    RULE.object_reporter(shoot, out).report(report);
}

/// Reports a version that cannot be compared with the `stored` one, because the deployer supplies it.
pub fn report_placeholder(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    stored: &VersionField<'_>,
    out: &mut Vec<Finding>,
) {
    let message = format!(
        "the live Shoot runs version {} of {field}, and cpcap cannot tell whether the placeholder \
         {} has that value",
        quoted(*stored.version),
        quoted(*field.version)
    );
    let mut report = FindingBuilder::new(field.version.span, field.path(), message)
        .help("give the placeholder a value in the `variables` of a landscape in .cpcap.yaml");
    if has_outdated_default(field, stored) {
        report = report.value(*stored.version);
    }
    RULE.object_reporter(shoot, out).report(report);
}

/// Whether a placeholder has a default that differs from the `stored` version.
pub fn has_outdated_default(field: &VersionField<'_>, stored: &VersionField<'_>) -> bool {
    find_default(*field.version).is_some_and(|default| default != *stored.version)
}

/// Returns the default in `${NAME:=default}` or `${NAME:-default}`.
fn find_default(placeholder: &str) -> Option<&str> {
    let inner = placeholder.strip_circumfix("${", '}')?;
    inner.split_once(':')?.1.strip_prefix(['=', '-'])
}

/// Reports a manifest whose drift is unknown, so that the absence of findings means there is none.
pub fn report_unmatched(shoot: &UnmatchedShoot<'_>, sources: &Sources, out: &mut Vec<Finding>) {
    let manifest = shoot.manifest;
    // The syntax error already says that the document was not checked.
    if !manifest.document.readable() || manifest.document.incomplete {
        return;
    }
    let reason = describe_candidates(manifest, &shoot.candidates);
    let message = format!("{reason}, so their versions were not compared");
    let namespace = manifest.cursor().field("metadata").field("namespace");
    // Helm supplies `default`, so that value has no line in the source.
    let is_written = namespace.node().is_some() && manifest.object.namespace() != "default";
    let (span, field) = if is_written && !lacks_name(manifest) {
        (namespace.span(), "metadata.namespace")
    } else {
        (manifest.name_at().span, "metadata.name")
    };
    let report = FindingBuilder::new(span, field, message).help(advise_key(manifest, sources));
    RULE.object_reporter(manifest, out).report(report);
}

/// Why a stored Shoot was not compared with a manifest. The strings are file names.
#[derive(Clone, Copy)]
pub enum UncomparedReason<'a> {
    SeveralManifests(&'a str, &'a str),
    SeveralExports,
    Unreadable(&'a str),
    /// Its manifest, and those of `others`, may be in a file that was not rendered or parsed.
    NoManifest {
        unread: &'a str,
        others: usize,
    },
}

pub fn report_uncompared(
    export: &DecodedObject<'_>,
    reason: UncomparedReason<'_>,
    out: &mut Vec<Finding>,
) {
    const SEPARATE: &str = "lint the manifests of one garden at a time, with its own live objects";
    let mut subject = describe_object(export);
    if let UncomparedReason::NoManifest { others: others @ 1.., .. } = reason {
        subject = format!("{subject} and {others} more");
    }
    let (cause, help) = match reason {
        UncomparedReason::SeveralManifests(first, second) => {
            (format!("both {first} and {second} define it"), SEPARATE)
        }
        UncomparedReason::SeveralExports => ("it was exported twice".to_owned(), SEPARATE),
        UncomparedReason::Unreadable(file) => {
            (format!("{file} cannot be parsed"), "correct its syntax")
        }
        UncomparedReason::NoManifest { unread, .. } => (
            format!("no manifest was found, and {unread} was not rendered or parsed"),
            "correct that file or add it to a landscape in .cpcap.yaml. If it defines no live \
             Shoot, add it to `exclude`",
        ),
    };
    let message = format!("the versions of {subject} were not compared: {cause}");
    let report = FindingBuilder::new(export.name_at().span, "metadata.name", message).help(help);
    RULE.object_reporter(export, out).report(report);
}

/// The likely reason why a manifest and its stored Shoot have different versions.
enum DriftCause {
    Maintenance,
    /// The manifest may have been given an older image version deliberately.
    Rollback,
    /// The manifest has a newer version or another image.
    PendingUpdate,
}

fn find_cause(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    export: &DecodedObject<'_>,
    stored: &VersionField<'_>,
) -> DriftCause {
    let versions = Version::parse(*field.version).zip(Version::parse(*stored.version));
    if field.image != stored.image || versions.is_none_or(|(written, running)| written >= running) {
        return DriftCause::PendingUpdate;
    }
    // Kubernetes cannot be rolled back.
    let (Some((_, pool)), Some(_)) = (field.pool, &field.image) else {
        return DriftCause::Maintenance;
    };
    // Another machine type may need the older version.
    if read_machine_type(shoot, field) != read_machine_type(export, stored)
        || was_image_deployed(export.cursor(), pool, *stored.version)
    {
        DriftCause::Rollback
    } else {
        DriftCause::Maintenance
    }
}

fn read_machine_type<'a>(
    shoot: &'a DecodedObject<'_>,
    field: &VersionField<'_>,
) -> Option<&'a str> {
    let workers = field_at(shoot.cursor(), "spec.provider.workers");
    let types = workers.list(|worker| *field_at(worker, "machine.type").string());
    types.get(field.pool?.0).copied()
}

/// Reports a version that maintenance updates to `target` under the old profile.
pub fn report_likely(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    target: &str,
    mode: ApplyMode,
    sources: &Sources,
    out: &mut Vec<Finding>,
) {
    let effect = match (mode, field.image) {
        (ApplyMode::Server, _) => "fails with a field conflict",
        (_, Some(_)) => "rolls the image back",
        (_, None) => "is rejected as a downgrade",
    };
    let message = format!(
        "maintenance has probably updated {field} from {} to {}; if so, this apply {effect}",
        quoted(*field.version),
        quoted(target)
    );
    let help = if sources.deployment().stored_files.is_empty() {
        "update the manifest, or check against the live objects with `--stored FILE`"
    } else {
        "update the manifest, or make sure that a live Shoot has its name and namespace"
    };
    let report =
        FindingBuilder::new(field.version.span, field.path(), message).value(target).help(help);
    RULE.object_reporter(shoot, out).report(report);
}

/// Reports a version that both automatic updates and a self-healing `unit` write. It has not drifted
/// yet, so the finding has no value.
pub fn report_self_healing(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    unit: &UnitId,
    out: &mut Vec<Finding>,
) {
    let effect = match field.image {
        Some(_) => "rolls the nodes back",
        None => "is rejected as a downgrade",
    };
    let message = format!(
        "after an automatic update of {field}, {unit} applies {} again, which {effect}",
        quoted(*field.version)
    );
    // Argo CD cannot keep one field of a pool without keeping all pools.
    let help = if field.path().steps().iter().any(|step| step.position().is_some()) {
        "turn off `spec.maintenance.autoUpdate`, or remove the version from the pool"
    } else {
        "turn off `spec.maintenance.autoUpdate`, or make the deployer keep the live version"
    };
    let report = FindingBuilder::new(field.version.span, field.path(), message).help(help);
    RULE.object_reporter(shoot, out).report(report);
}
