use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::Cri;
use cpcap_base::model::name::unprefixed_fault;
use cpcap_base::model::path::Path;

use crate::rules::cloudprofile::duplicates;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, walk};

rule! {
    name: "cloudprofile/bad-container-runtime",
    summary: "A container runtime's `type` is missing, malformed or listed twice.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::additional_image_versions(view, |path, _, version| {
        let path = path.field("cri");
        for (index, cri) in version.cri.iter().enumerate() {
            let path = path.index(index);
            check_runtimes(cri, &path.field("containerRuntimes"), view.item, reporter);
        }
    });
}

fn check_runtimes(
    cri: &Cri<'_>,
    path: &Path<'_>,
    item: &DecodedObject<'_>,
    reporter: &mut Reporter<'_>,
) {
    for (index, runtime) in cri.container_runtimes.iter().enumerate() {
        if item.document.incomplete && runtime.is_empty() {
            continue;
        }
        let Some(problem) = unprefixed_fault(runtime) else {
            continue;
        };
        let message = if runtime.is_empty() {
            "a container runtime has no type".to_owned()
        } else {
            format!("the container runtime type `{}` {problem}", runtime.escape_debug())
        };
        reporter.report(
            FindingBuilder::new(runtime.span, path.index(index).field("type"), message)
                .error(ErrorType::Invalid)
                .value(runtime.value)
                .help(
                    "use the type that the runtime's extension registers, such as `gvisor`: up \
                     to 63 letters, digits, `-`, `_` and `.`",
                ),
        );
    }
    for repeated in duplicates::find_duplicates(cri.container_runtimes.iter().copied()) {
        let message =
            format!("container runtime `{}` is listed twice for `{}`", *repeated.name, *cri.name);
        let entry = path.index(repeated.index);
        let path = entry.field("type");
        let report = repeated.report(path, message).help("remove one of the two");
        reporter.report(edit::add_duplicate_removal(report, item, path, repeated.name.span));
    }
}
