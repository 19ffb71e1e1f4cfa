use cpcap_base::finding::ErrorType;
use cpcap_base::release::Behavior;
use cpcap_base::source::Span;

use crate::rules::metadata::report_twice_on_update;
use crate::rules::{FindingBuilder, ObjectView, Reporter, paths};

rule! {
    name: "metadata/malformed-owner-reference",
    summary: "An owner reference is incomplete, or several owners are marked as the controller.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let owners = paths::METADATA.field("ownerReferences");
    let mut controller: Option<Span> = None;
    let is_indexed = view.item.release().has(Behavior::IndexedOwnerReferences);
    for (index, owner) in view.item.object.meta.more().owner_references.iter().enumerate() {
        let path = if is_indexed { owners.index(index) } else { owners };
        let parts = [
            ("apiVersion", owner.api_version, has_version(*owner.api_version), "has no version"),
            ("kind", owner.kind, !owner.kind.is_empty(), "is empty"),
            ("name", owner.name, !owner.name.is_empty(), "is empty"),
            ("uid", owner.uid, !owner.uid.is_empty(), "is empty"),
        ];
        for (field, part, is_valid, problem) in parts {
            if !is_valid {
                let report = FindingBuilder::new(
                    part.span,
                    path.field(field),
                    format!("the owner reference's `{field}` {problem}"),
                )
                .error(if is_indexed && part.is_empty() {
                    ErrorType::Required
                } else {
                    ErrorType::Invalid
                })
                .value(*part)
                .help(
                    "remove the reference, or set `apiVersion`, `kind`, `name` and `uid`. Owner \
                     references are set by controllers and rarely belong in a manifest",
                );
                report_twice_on_update(view, reporter, report);
            }
        }
        if *owner.api_version == "v1" && *owner.kind == "Event" {
            let report = FindingBuilder::new(
                owner.kind.span,
                path,
                "an Event cannot own an object: Events expire within hours, which would delete \
                 the object too",
            )
            .error(ErrorType::Invalid)
            .help("remove the owner reference");
            report_twice_on_update(view, reporter, report);
        }
        if *owner.controller == Some(true) {
            match controller {
                Some(first) => {
                    let report = FindingBuilder::new(
                        owner.controller.span,
                        owners,
                        "only one owner reference can be the controller",
                    )
                    .error(ErrorType::Invalid)
                    .also(first, "this owner is already the controller")
                    .help("remove `controller: true` from all but one");
                    report_twice_on_update(view, reporter, report);
                }
                None => controller = Some(owner.controller.span),
            }
        }
    }
}

/// Whether an `apiVersion` has a version: `v1`, `apps/v1`.
fn has_version(api_version: &str) -> bool {
    match api_version.split_once('/') {
        Some((_, version)) => !version.is_empty() && !version.contains('/'),
        None => !api_version.is_empty(),
    }
}
