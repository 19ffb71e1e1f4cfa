use std::collections::BTreeMap;

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::path::Path;
use cpcap_gardener::merge;

use crate::rules::walk::VersionOwner;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, walk};

rule! {
    name: "namespaced/override-without-effect",
    summary: "A version override has the same expiration date as the parent.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Remark,
    role: Unused,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let known = index_versions(family.parent.profile.kubernetes_versions.iter());
    walk::kubernetes_versions(&family.new.uniform, |path, version| {
        check_override(VersionOwner::Kubernetes, version, &known, path, reporter);
    });
    for (path, image, parent) in family.extended_images() {
        let known = index_versions(parent.versions.iter().map(|version| &version.expirable));
        let owner = VersionOwner::Image(*image.name);
        let list = path.field("versions");
        for (index, version) in image.versions.iter().enumerate() {
            if !merge::replaces_parent_version(version) {
                let path = list.index(index);
                check_override(owner, &version.expirable, &known, &path, reporter);
            }
        }
    }
}

fn index_versions<'a, 't: 'a>(
    versions: impl Iterator<Item = &'a ExpirableVersion<'t>>,
) -> BTreeMap<&'t str, &'a ExpirableVersion<'t>> {
    versions.map(|version| (*version.version, version)).collect()
}

fn check_override(
    owner: VersionOwner<'_>,
    version: &ExpirableVersion<'_>,
    known: &BTreeMap<&str, &ExpirableVersion<'_>>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    let Some(before) = known.get(*version.version) else {
        return;
    };
    let (Some(own), Some(inherited)) =
        (version.expiration_date.time(), before.expiration_date.time())
    else {
        return;
    };
    if own == inherited {
        let subject = owner.version(*version.version);
        let message = format!(
            "{subject} already expires on {own} in the parent. The override has no effect now, but \
             would keep this date if the parent's date changes"
        );
        reporter.report(
            FindingBuilder::new(
                version.expiration_date.span,
                path.field("expirationDate"),
                message,
            )
            .value(own)
            .also(before.expiration_date.span, "the parent's date")
            .help("set another date, or remove the override"),
        );
    }
}
