use cpcap_base::config::file::FEATURE_GATES;
use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "lifecycle/disabled-gate",
    summary: "A version has a `lifecycle`, but the feature gate `VersionClassificationLifecycle` of \
     gardener-apiserver is off.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.settings.gates.lifecycle {
        return;
    }
    walk::expirable_versions(view, |path, owner, version| {
        if version.stages().is_empty() {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                version.lifecycle.span,
                path.field("lifecycle"),
                Message::new(format!(
                    "{} has a `lifecycle`, but the feature gate VersionClassificationLifecycle \
                     is disabled",
                    owner.version(*version.version)
                ))
                .summarize("`lifecycle` needs the feature gate VersionClassificationLifecycle"),
            )
            .error(ErrorType::Forbidden)
            .help(format!(
                "write `classification` and `expirationDate` instead. The gate is disabled by \
                 default. If your landscape enables it, set {}, or pass `--feature-gate \
                 VersionClassificationLifecycle=true`",
                FEATURE_GATES.advise("{VersionClassificationLifecycle: true}")
            )),
        );
    });
}
