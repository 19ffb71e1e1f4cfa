use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::is_kubernetes_version;

use crate::rules::cloudprofile::duplicates;
use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/duplicate-version",
    summary: "A Kubernetes version or machine image version is listed twice.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = view.spec();
    if view.part.has_all_lists() {
        check_kubernetes_versions(view, &spec, reporter);
    }
    check_image_versions(view, &spec, reporter);
}

fn check_kubernetes_versions(view: &ProfileView<'_>, spec: &Path<'_>, reporter: &mut Reporter<'_>) {
    let kubernetes = spec.field("kubernetes");
    let list = kubernetes.field("versions");
    let versions = view.profile.kubernetes_versions.iter().map(|version| version.version);
    // Malformed versions are not also reported as duplicates.
    for repeated in duplicates::find_duplicates(versions)
        .into_iter()
        .filter(|repeated| is_kubernetes_version(*repeated.name))
    {
        let message = format!(
            "Kubernetes version `{}` is listed twice, but versions must be unique",
            *repeated.name
        );
        let report = repeated.report(list.index(repeated.index).field("version"), message);
        reporter.report(report.help(
            "keep the entry with the intended classification and dates, and remove the other",
        ));
    }
}

/// The API server identifies versions by the string `<image>-<version>` across all images. Images
/// added by a NamespacedCloudProfile are checked individually.
fn check_image_versions(view: &ProfileView<'_>, spec: &Path<'_>, reporter: &mut Reporter<'_>) {
    let list = spec.field("machineImages");
    let mut seen: BTreeMap<String, (&str, Spanned<&str>)> = BTreeMap::new();
    let is_validated =
        |index: &usize| view.part.has_all_lists() || view.part.validates_image(*index);
    for (image_index, image) in
        view.profile.machine_images.iter().enumerate().filter(|(index, _)| is_validated(index))
    {
        if !view.part.has_all_lists() {
            seen.clear();
        }
        let path = list.index(image_index);
        let versions = path.field("versions");
        for (version_index, version) in
            image.versions.iter().map(MachineImageVersion::version).enumerate()
        {
            match seen.entry(format!("{}-{}", *image.name, *version)) {
                Entry::Vacant(entry) => _ = entry.insert((*image.name, version)),
                Entry::Occupied(entry) => {
                    let (first_image, first) = *entry.get();
                    let (message, help) =
                        explain_duplicate(entry.key(), first_image, *image.name, *version);
                    reporter.report(
                        FindingBuilder::new(version.span, versions.index(version_index), message)
                            .error(ErrorType::Duplicate)
                            .value(entry.key())
                            .also(first.span, "first listed here")
                            .help(help),
                    );
                }
            }
        }
    }
}

fn explain_duplicate(
    key: &str,
    first_image: &str,
    image: &str,
    version: &str,
) -> (String, &'static str) {
    if first_image == image {
        let subject = if version.is_empty() {
            "an entry without a version".to_owned()
        } else {
            format!("version `{version}`")
        };
        return (
            format!(
                "{subject} is listed twice for machine image `{image}`, but versions must be unique"
            ),
            "merge the two entries into one",
        );
    }
    (
        format!(
            "version `{version}` of machine image `{image}` collides with a version of \
             `{first_image}`: the API server identifies both as `{key}`"
        ),
        "rename one of the two images, or one of the two versions",
    )
}
