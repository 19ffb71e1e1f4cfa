use cpcap_base::config::Operation;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::merge::{DroppedVersion, DroppedVersions, PreviousState};

use crate::rules::shoot::versions;
use crate::rules::{FindingBuilder, NamespacedView, Reporter, messages};

rule! {
    name: "namespaced/dropped-on-create",
    summary: "The API server silently drops an expired or unavailable version, or an empty image entry.",
    since: "0.1.0",
    origin: Time,
    severity: Note,
    role: Dropped,
    check: Namespaced(check),
    scope: Part,
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let written = &view.child.spec;
    // Without the stored object, an update may keep an entry that a create would drop.
    let known = view.old.is_some() || view.settings.operation == Operation::Create;
    let dropped = if known {
        view.prepared.dropped.clone()
    } else {
        DroppedVersions::for_namespaced(written, PreviousState::Nothing, view.settings.now)
    };
    for version in dropped.versions_of(written) {
        reporter.report(report(view, &version));
    }
    if view.item.document.incomplete {
        return;
    }
    for index in &dropped.images {
        let Some(image) =
            written.machine_images.get(*index).filter(|image| image.versions.is_empty())
        else {
            continue;
        };
        reporter.report(
            FindingBuilder::new(
                image.name.span,
                FieldPath::from("spec.machineImages").index(*index),
                format!(
                    "image {} has neither versions nor an update strategy: the API server drops \
                     it silently",
                    messages::quoted(*image.name)
                ),
            )
            .value(*image.name)
            .help("list versions, or remove the entry"),
        );
    }
}

fn report(view: &NamespacedView<'_>, dropped: &DroppedVersion<'_, '_>) -> FindingBuilder {
    let state = dropped.version.classification_at(view.settings.now);
    let mut help = "set an `expirationDate` in the future, or remove the entry".to_owned();
    let outcome = match view.settings.operation {
        Operation::Create => "the API server silently drops it on create",
        Operation::Update if view.old.is_some() => {
            "the API server silently drops it from this update because it is not in the live \
             object"
        }
        Operation::Update => {
            if state == Classification::Expired {
                help += ". To validate an update, pass the live object with `--old`";
            }
            "the API server silently drops the version unless it is already stored"
        }
    };
    versions::report_dropped(dropped, outcome, view.settings.now).help(help)
}
