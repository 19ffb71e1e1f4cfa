use cpcap_base::finding::ErrorType;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::version::Version;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "lifecycle/expiring-latest-version",
    summary: "The highest Kubernetes version has an `expirationDate`, or its `lifecycle` ends in \
     `expired`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.part.is_whole() {
        return;
    }
    let mut latest: Option<(Version<'_>, _)> = None;
    for version in view.profile.kubernetes_versions.iter() {
        // The latest version is undefined if any version is invalid.
        let Some(parsed) = Version::parse(*version.version) else {
            return;
        };
        if latest.as_ref().is_none_or(|(highest, _)| parsed > *highest) {
            latest = Some((parsed, version));
        }
    }
    let Some((_, latest)) = latest else { return };
    let spec = view.spec();
    let kubernetes = spec.field("kubernetes");
    let help = "remove the expiration until the profile lists a newer version";
    let list = kubernetes.field("versions");
    let path = list.field("");
    let name = messages::quoted(*latest.version);
    if latest.expiration_date.is_set() {
        let message = format!(
            "the latest Kubernetes version, {name}, must not have an expiration date: Shoots \
             would have no upgrade path"
        );
        reporter.report(
            FindingBuilder::new(latest.expiration_date.span, path.field("expirationDate"), message)
                .error(ErrorType::Invalid)
                .also(latest.version.span, "the highest version")
                .help(help),
        );
    }
    if let Some(last) = latest
        .stages()
        .last()
        .filter(|last| *last.classification == Classification::Expired.as_str())
    {
        let message = format!(
            "the lifecycle of the latest Kubernetes version, {name}, must not end in `expired`: \
             Shoots would have no upgrade path"
        );
        reporter.report(
            FindingBuilder::new(last.classification.span, path.field("lifecycle"), message)
                .error(ErrorType::Invalid)
                .also(latest.version.span, "the highest version")
                .help(help),
        );
    }
}
