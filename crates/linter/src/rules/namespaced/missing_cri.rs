use std::cmp::Reverse;

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::sort::StableSort as _;
use cpcap_edit::insert_entry_after;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "namespaced/missing-cri",
    summary: "A NamespacedCloudProfile adds an image version without `cri`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Spec(check),
}

const ADD_CRI: &str = "add `cri: [{name: containerd}]`";
const MAX_LISTED: usize = 5;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::additional_image_versions(view, |path, image, version| {
        // Never empty in a CloudProfile, where the field is defaulted.
        if version.cri.is_empty() {
            let message = format!(
                "version {} of image {} must set `cri`",
                messages::quoted(*version.version()),
                messages::quoted(image)
            );
            let report = FindingBuilder::new(version.version().span, path.field("cri"), message)
                .error(ErrorType::Required);
            reporter.report(add_remedy(report, view, image, version));
        }
    });
}

/// The entry is either a new version, or a mistyped override of one of the parent's versions.
/// Adding `cri` to the latter would offer a version that has no image.
fn add_remedy(
    report: FindingBuilder,
    view: &ProfileView<'_>,
    image: &str,
    version: &MachineImageVersion<'_>,
) -> FindingBuilder {
    // An inherited version is in another file and cannot be fixed here.
    let node = if version.is_inherited() { None } else { version.expirable.node };
    let Some(node) = node else {
        return report.help(ADD_CRI);
    };
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let entry = Cursor::new(tree, text, node);
    let has_date = entry.field("expirationDate").is_set() || entry.field("lifecycle").is_set();
    let describes_image =
        entry.has_others(&["version", "expirationDate", "lifecycle", "classification"]);
    let cri = serde_json::json!([{"name": "containerd"}]);
    let edit = insert_entry_after(tree, text, node, "version", "cri", cri);
    if (describes_image && !has_date) || has_provider_image(view, image, *version.version()) {
        return report.help(ADD_CRI).maybe_safe_fix(ADD_CRI, edit);
    }
    if !has_date {
        return report.help(ADD_CRI).maybe_unsafe_fix(ADD_CRI, edit);
    }
    let report = report.help(format!(
        "to extend a version of the parent, {}. For a new version, {ADD_CRI} and a provider image",
        advise_override(view, image, *version.version())
    ));
    if describes_image { report.maybe_unsafe_fix(ADD_CRI, edit) } else { report }
}

/// Whether the project's `providerConfig` has an entry for a version.
fn has_provider_image(view: &ProfileView<'_>, image: &str, version: &str) -> bool {
    let config = view.item.cursor().field("spec").field("providerConfig");
    for entry in config.field("machineImages").list(|entry| entry).value {
        if *entry.field("name").string() != image {
            continue;
        }
        let versions = entry.field("versions").list(|entry| *entry.field("version").string());
        if versions.contains(&version) {
            return true;
        }
    }
    false
}

/// Names the inherited versions of an image, starting with those most similar to `written`.
fn advise_override(view: &ProfileView<'_>, image: &str, written: &str) -> String {
    let images = view.profile.machine_images.iter().filter(|entry| *entry.name == image);
    let mut inherited: Vec<&str> = images
        .flat_map(|entry| entry.versions.iter())
        .filter(|version| version.is_inherited())
        .map(|version| *version.version())
        .collect();
    if inherited.is_empty() {
        return "spell the image and the version as the parent does".to_owned();
    }
    inherited.stable_sort_by_key(|version| {
        Reverse(version.bytes().zip(written.bytes()).take_while(|(a, b)| a == b).count())
    });
    let listed = messages::quoted_short_list(inherited, MAX_LISTED);
    format!("correct the number (inherited: {listed})")
}
