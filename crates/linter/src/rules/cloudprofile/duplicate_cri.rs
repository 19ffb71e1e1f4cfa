use crate::rules::cloudprofile::duplicates;
use crate::rules::{ProfileView, Reporter, edit, walk};

rule! {
    name: "cloudprofile/duplicate-cri",
    summary: "An image version lists the same container runtime interface twice.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::additional_image_versions(view, |path, image, version| {
        let cri = path.field("cri");
        for repeated in duplicates::find_duplicates(version.cri.iter().map(|cri| cri.name)) {
            let message = format!(
                "`{}` is listed twice for version `{}` of `{}`, but each `cri` name must be \
                 unique",
                *repeated.name,
                *version.version(),
                image
            );
            let path = cri.index(repeated.index);
            let report = repeated
                .report(path, message)
                .help("merge the `containerRuntimes` of both into one entry");
            reporter.report(edit::add_duplicate_removal(
                report,
                view.item,
                path,
                repeated.name.span,
            ));
        }
    });
}
