use cpcap_base::finding::ErrorType;
use cpcap_base::model::version::Version;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/malformed-in-place-minimum",
    summary: "`inPlaceUpdates.minVersionForUpdate` is not a version number.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view, |path, image, version| {
        let Some(minimum) =
            version.in_place_updates.as_ref().map(|updates| updates.min_version_for_update)
        else {
            return;
        };
        let Some(text) = minimum.value.filter(|text| Version::parse(text).is_none()) else {
            return;
        };
        let message = format!(
            "`{}` is not a version number, so the API server cannot decide which nodes may \
             update in place to version `{}` of `{}`",
            text.escape_debug(),
            *version.version(),
            image
        );
        reporter.report(
            FindingBuilder::new(
                minimum.span,
                path.field("minVersionForInPlaceUpdate"),
                message,
            )
            .error(ErrorType::Invalid)
            .value(text)
            .help(
                "set `inPlaceUpdates.minVersionForUpdate` to the oldest version to update from, \
                 such as `1.2.3`. The API server's errors call this field \
                 `minVersionForInPlaceUpdate`",
            ),
        );
    });
}
