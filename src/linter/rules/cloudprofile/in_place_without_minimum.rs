use crate::base::message::Message;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/in-place-without-minimum",
    summary: "An image version has `inPlaceUpdates.supported: true` but no `minVersionForUpdate`.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view.profile, |path, image, version| {
        let Some(updates) = &version.in_place_updates else {
            return;
        };
        if updates.supported.value != Some(true) || updates.min_version_for_update.is_some() {
            return;
        }
        let message = Message::new(format!(
            "version `{}` of `{image}` supports in-place updates but has no `minVersionForUpdate`",
            *version.version()
        ))
        .append(": new worker pools can use it, but existing pools cannot update to it in place");
        reporter.report(
            FindingBuilder::new(
                updates.supported.span,
                path.field("inPlaceUpdates"),
                message,
            )
            .help(
                "set `minVersionForUpdate` to the oldest version from which nodes can update in \
                 place",
            ),
        );
    });
}
