use cpcap_base::finding::{Edit, ErrorType};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::spelling::near;
use cpcap_base::source::Span;
use cpcap_edit::remove_list_item;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, edit, walk};

rule! {
    name: "cloudprofile/unsupported-cri",
    summary: "An image version lists a container runtime interface other than `containerd`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

const CONTAINERD: &str = "containerd";

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::additional_image_versions(view, |path, _, version| {
        let path = path.field("cri");
        let spans: Vec<Span> = version.cri.iter().map(|cri| cri.span).collect();
        let has_containerd = version.cri.iter().any(|cri| *cri.name == CONTAINERD);
        for (index, cri) in
            version.cri.iter().enumerate().filter(|(_, cri)| *cri.name != CONTAINERD)
        {
            let removal =
                if has_containerd { remove_list_item(view.item.text, &spans, index) } else { None };
            reporter.report(report(
                view,
                cri.name,
                has_containerd,
                removal,
                &path.index(index).field("name"),
            ));
        }
    });
}

/// `has_containerd` is whether the version also has a supported entry.
fn report(
    view: &ProfileView<'_>,
    name: Spanned<&str>,
    has_containerd: bool,
    removal: Option<Edit>,
    path: &Path<'_>,
) -> FindingBuilder {
    let message = match *name {
        "docker" => {
            "`docker` is no longer supported; Gardener supports only `containerd`".to_owned()
        }
        "" => "this `cri` entry has no name; Gardener supports only `containerd`".to_owned(),
        other => {
            format!(
                "Gardener does not know the container runtime interface `{}`; it supports only \
                 `containerd`",
                other.escape_debug()
            )
        }
    };
    let report =
        FindingBuilder::new(name.span, path, message).error(ErrorType::NotSupported).value(*name);
    if near(*name, [CONTAINERD]).is_some() {
        let report = report.help("did you mean `containerd`?");
        return edit::correct_keyword(report, view.item.text, name, CONTAINERD);
    }
    if !has_containerd {
        // The default applies only to CloudProfiles.
        return report.help(match view.part {
            ValidatedPart::CloudProfile => {
                "replace it with `containerd`, if that is what runs in this image; the default of \
                 `cri` is `containerd`"
            }
            _ => "replace it with `containerd`, if that is what runs in this image",
        });
    }
    let report = report.help("remove the entry");
    let title = format!("remove the entry `{}`", *name);
    // Any other entry may belong in the `containerRuntimes` of containerd, as `gvisor` does.
    if *name == "docker" {
        report.maybe_safe_fix(title, removal)
    } else {
        report.maybe_unsafe_fix(title, removal)
    }
}
