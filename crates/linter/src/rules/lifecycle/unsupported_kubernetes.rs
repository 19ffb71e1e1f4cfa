use std::cell::LazyCell;
use std::collections::HashSet;

use cpcap_base::finding::Severity;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::FieldPath;
use cpcap_base::release::GardenerRelease;
use cpcap_gardener::apply::field_at;

use crate::rules::{FindingBuilder, ProfileUsageView, Reporter, paths};

rule! {
    name: "lifecycle/unsupported-kubernetes",
    summary: "A Kubernetes version is not supported by the Gardener release.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Used(check),
}

fn check(view: &ProfileUsageView<'_>, reporter: &mut Reporter<'_>) {
    let release = view.item.release();
    let Some(profile) = view.item.body.profile() else {
        let version = shoot_version(view.item.cursor());
        if let Some(report) = report_unsupported(release, version, "spec.kubernetes.version") {
            let breaks_cluster =
                view.previous_release.is_some_and(|previous| is_supported(previous, *version));
            reporter.report(if breaks_cluster {
                report.severity(Severity::Error).help("move the Shoot to a supported version first")
            } else {
                report
            });
        }
        return;
    };
    let used = LazyCell::new(|| {
        view.shoots.iter().map(|shoot| *shoot_version(shoot.cursor())).collect::<HashSet<_>>()
    });
    for (index, entry) in profile.kubernetes_versions.iter().enumerate() {
        let path = paths::KUBERNETES_VERSIONS.index(index);
        if let Some(report) = report_unsupported(release, entry.version, path.field("version"))
            && (entry.classification_at(view.now).is_active() || used.contains(*entry.version))
        {
            reporter.report(report);
        }
    }
}

fn shoot_version(shoot: Cursor<'_>) -> Spanned<&str> {
    field_at(shoot, "spec.kubernetes.version").string()
}

fn parse_minor(version: &str) -> Option<u64> {
    version.strip_prefix("1.")?.split('.').next()?.parse().ok()
}

fn is_supported(release: GardenerRelease, version: &str) -> bool {
    release
        .kubernetes_minors()
        .zip(parse_minor(version))
        .is_some_and(|(range, minor)| range.contains(&minor))
}

/// Returns a report if `release` is not known to support `version`.
fn report_unsupported(
    release: GardenerRelease,
    version: Spanned<&str>,
    path: impl Into<FieldPath>,
) -> Option<FindingBuilder> {
    let minor = parse_minor(*version)?;
    let supported = release.kubernetes_minors()?;
    if supported.contains(&minor) {
        return None;
    }
    let (oldest, newest) = supported.into_inner();
    // The assumed release stands for several.
    let message = if release == GardenerRelease::ASSUMED {
        format!(
            "Gardener {} cannot run Kubernetes 1.{minor}: recent releases support 1.{oldest} to \
             1.{newest}",
            GardenerRelease::NEWEST
        )
    } else if !release.is_newer_than_known() {
        format!(
            "Gardener {release} cannot run Kubernetes 1.{minor}: that release supports 1.{oldest} \
             to 1.{newest}"
        )
    } else if minor < oldest {
        format!(
            "Gardener {release} cannot run Kubernetes 1.{minor}: that release requires at least \
             1.{oldest}"
        )
    } else {
        format!(
            "Kubernetes 1.{minor} may be new in Gardener {release}: cpcap only knows of support up \
             to 1.{newest}"
        )
    };
    let help = if minor < oldest {
        "upgrade the Shoots and expire the version, or set --gardener-version if you run an older \
         release"
    } else {
        "use a Gardener release that supports this Kubernetes version. Otherwise, the cluster \
         will not start"
    };
    Some(FindingBuilder::new(version.span, path, message).value(*version).help(help))
}
