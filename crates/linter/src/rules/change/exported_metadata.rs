use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::apply::field_at;

use crate::rules::FindingBuilder;

rule! {
    name: "change/exported-metadata",
    summary: "A manifest contains server-managed metadata that can make an apply fail.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Advice,
    implication: Condition,
    role: Change,
    check: Apply,
}

/// `export` is the stored object, if it was supplied. `is_new` says that none exists.
pub fn report(
    manifest: &DecodedObject<'_>,
    export: Option<&DecodedObject<'_>>,
    is_new: bool,
    mode: ApplyMode,
    out: &mut Vec<Finding>,
) {
    let metadata = manifest.cursor().field("metadata");
    let mut add = |name: &str, is_rejected: bool, message: &str| {
        let mut report = FindingBuilder::new(
            metadata.field(name).at(),
            FieldPath::from("metadata").field(name),
            message,
        )
        .help(format!("remove `{name}` from the manifest"));
        if is_rejected {
            report = report.severity(Severity::Error).origin(Origin::Admission);
        }
        RULE.object_reporter(manifest, out).report(report);
    };
    let version = *metadata.field("resourceVersion").string();
    let stored =
        export.map_or("", |export| *field_at(export.cursor(), "metadata.resourceVersion").string());
    if !version.is_empty() {
        let is_stale = !stored.is_empty() && stored != version;
        let message = if is_stale {
            "the apply fails with a conflict, because `resourceVersion` is out of date"
        } else {
            "the apply fails with a conflict if the object has been modified since this \
             `resourceVersion` was exported"
        };
        add("resourceVersion", is_stale, message);
    }
    if mode.is_server_side() && metadata.field("managedFields").is_set() {
        add(
            "managedFields",
            true,
            "server-side apply rejects a manifest that contains `managedFields`",
        );
    }
    if mode.is_server_side() && is_new && !metadata.field("uid").string().is_empty() {
        add(
            "uid",
            true,
            "server-side apply cannot create an object from a manifest that contains a `uid`",
        );
    }
}
