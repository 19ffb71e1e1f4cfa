use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::is_kubernetes_version;
use cpcap_edit::replace_scalar;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/malformed-kubernetes-version",
    summary: "A Kubernetes version does not have the form `major.minor.patch`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::kubernetes_versions(view, |path, version| {
        let version = version.version;
        let cut_off = version.is_empty() && view.item.document.incomplete;
        if is_kubernetes_version(*version) || cut_off || view.refused.has(&path.field("version")) {
            return;
        }
        reporter.report(report(view, version, path));
    });
}

fn report(view: &ProfileView<'_>, version: Spanned<&str>, path: &Path<'_>) -> FindingBuilder {
    if version.is_empty() {
        return FindingBuilder::new(
            version.span,
            path,
            "a Kubernetes version entry has no version",
        )
        .error(ErrorType::Invalid)
        .help(
            "set `version` to three numbers separated by dots, such as `1.33.1`, or remove the \
             entry",
        );
    }
    let message = format!(
        "`{}` is not a valid Kubernetes version: it must be three numbers separated by dots",
        version.escape_debug()
    );
    let report =
        FindingBuilder::new(version.span, path, message).error(ErrorType::Invalid).value(*version);
    if let Some(bare) = version.strip_prefix('v').filter(|bare| is_kubernetes_version(bare)) {
        let report = report.help(format!("write `{bare}`, without the `v`"));
        let edit = replace_scalar(view.item.text, version, bare);
        return report.maybe_safe_fix("remove the leading `v`", edit);
    }
    if is_kubernetes_version(&format!("{}.0", *version)) {
        return report.help(format!(
            "add the patch version, as in `{}.1`: each patch version needs its own entry",
            *version
        ));
    }
    report.help(if version.starts_with('v') {
        "write it without the `v` and with all three numbers, such as `1.33.1`"
    } else if version.contains(['-', '+']) {
        "remove the suffix; pre-releases and vendor builds are not allowed"
    } else {
        "write it as in `1.33.1`"
    })
}
