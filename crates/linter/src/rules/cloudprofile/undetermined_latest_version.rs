use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::Version;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/undetermined-latest-version",
    summary: "An invalid version prevents the API server from determining the latest version.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = view.spec();
    let kubernetes = spec.field("kubernetes");
    let versions = &view.profile.kubernetes_versions;
    if !view.part.is_whole() {
        // Additions to a parent need no latest version.
    } else if versions.is_empty() {
        reporter.report(
            FindingBuilder::new(
                versions.span,
                kubernetes.field("versions"),
                "the API server cannot determine the latest Kubernetes version, because there is \
                 none",
            )
            .error(ErrorType::Invalid)
            .help("adding a Kubernetes version also fixes this error"),
        );
    } else if let Some(invalid) =
        find_invalid_version(versions.iter().map(|version| version.version))
    {
        let message = format!(
            "the API server cannot determine the latest Kubernetes version because {} is not a \
             version number",
            describe_version(*invalid)
        );
        reporter.report(report(invalid, &kubernetes.field("versions"), message));
    }
    if !view.part.has_all_lists() {
        return;
    }
    // The API server stops at the first image for which it fails.
    let failing = view.profile.machine_images.iter().find_map(|image| {
        let versions = image.versions.iter().map(MachineImageVersion::version);
        Some((image, find_invalid_version(versions)?))
    });
    if let Some((image, invalid)) = failing {
        let message = format!(
            "the API server cannot determine the latest version of machine image `{}`, because \
             {} is not a version number",
            *image.name,
            describe_version(*invalid)
        );
        reporter.report(report(invalid, &spec.field("machineImages"), message));
    }
}

fn find_invalid_version<'t>(
    mut versions: impl Iterator<Item = Spanned<&'t str>>,
) -> Option<Spanned<&'t str>> {
    versions.find(|version| Version::parse(**version).is_none())
}

fn describe_version(version: &str) -> String {
    if version.is_empty() {
        "an entry without a version".to_owned()
    } else {
        format!("`{}`", version.escape_debug())
    }
}

fn report(version: Spanned<&str>, path: &Path<'_>, message: String) -> FindingBuilder {
    FindingBuilder::new(version.span, path, message).error(ErrorType::Invalid).value(*version).help(
        "correct the invalid version. The API server checks the latest version only if it \
             can parse the whole list",
    )
}
