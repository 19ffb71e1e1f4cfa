use std::collections::BTreeMap;

use cpcap_base::config::Operation;
use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_gardener::merge::{DroppedVersion, DroppedVersions, version_list};

use crate::rules::shoot::versions;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "lifecycle/dropped-on-create",
    summary: "The API server drops an expired or unavailable version when the CloudProfile is created.",
    since: "0.1.0",
    origin: Time,
    severity: Note,
    implication: Rejection,
    role: Dropped,
    check: CloudProfile(check),
    scope: Part,
}

/// Maximum number of versions listed.
const NAMED: usize = 3;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let dropped = DroppedVersions::on_create(view.written, view.settings.now);
    let dropped: Vec<DroppedVersion<'_, '_>> = dropped.versions_of(view.written).collect();
    let mut lists: BTreeMap<Option<usize>, Vec<&DroppedVersion<'_, '_>>> = BTreeMap::new();
    for version in &dropped {
        let image = version.image.map(|(index, _)| index);
        lists.entry(image).or_default().push(version);
    }
    for (image, dropped) in &lists {
        // Skip updates, truncated files (which may list more versions), and explicit creates (for
        // which static validation reports the empty list).
        let decided = view.old.is_some() || view.settings.operation == Operation::Create;
        if !decided && !view.item.document.incomplete {
            check_emptied_list(view, *image, dropped, reporter);
        }
    }
    for version in &dropped {
        reporter.report(report(view, version));
    }
}

fn report(view: &ProfileView<'_>, dropped: &DroppedVersion<'_, '_>) -> FindingBuilder {
    let outcome = match view.settings.operation {
        Operation::Create => "the API server silently drops it on create",
        Operation::Update => "the API server silently drops it on create, but keeps it on update",
    };
    versions::report_dropped(dropped, outcome, view.settings.now).help(
        "if you use this file to create a new CloudProfile, remove the version or change its \
         dates. An existing CloudProfile needs no change",
    )
}

/// Reports a list that would be empty, and therefore rejected, on create.
fn check_emptied_list(
    view: &ProfileView<'_>,
    image: Option<usize>,
    dropped: &[&DroppedVersion<'_, '_>],
    reporter: &mut Reporter<'_>,
) {
    let (span, count, owner) = match image {
        None => {
            let list = &view.written.kubernetes_versions;
            (list.span, list.len(), "Kubernetes".to_owned())
        }
        Some(index) => {
            let Some(image) = view.written.machine_images.get(index) else {
                return;
            };
            let list = &image.versions;
            let owner = format!("image {}", messages::quoted(*image.name));
            (list.span, list.len(), owner)
        }
    };
    if dropped.len() < count {
        return;
    }
    let names =
        messages::quoted_short_list(dropped.iter().map(|dropped| *dropped.version.version), NAMED);
    let now = view.settings.now.date();
    let message =
        Message::new(format!("no version of {owner} is active as of {now}")).explain(format!(
            "On create, the API server drops {names} and then rejects the profile because no \
             version is left"
        ));
    reporter.report(
        FindingBuilder::new(span, version_list(image), message).severity(Severity::Error).help(
            "add an active version. If the CloudProfile already exists, pass it with \
                 `--old`, because updates do not drop versions",
        ),
    );
}
