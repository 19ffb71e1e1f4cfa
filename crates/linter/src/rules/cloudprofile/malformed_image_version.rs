use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::{MAX_VERSION_BYTES, Version};

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/malformed-image-version",
    summary: "A machine image version is missing or is not a version number.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view, |path, image, version| {
        let version = version.version();
        let path = path.field("version");
        if version.is_empty() {
            if !view.item.document.incomplete {
                report_missing_version(image, version, &path, reporter);
            }
        } else if Version::parse(*version).is_none() {
            let message = format!("`{}` is not a version number", version.escape_debug());
            reporter.report(
                FindingBuilder::new(version.span, path, message)
                    .error(ErrorType::Invalid)
                    .value(*version)
                    .help(suggest_correction(*version)),
            );
        }
    });
}

/// The API server reports a missing version twice: as required and as invalid.
fn report_missing_version(
    image: &str,
    version: Spanned<&str>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    let help = "set `version` to a version number such as `1.2.3`, or remove the entry";
    let message = format!("an entry of machine image `{image}` has no version");
    reporter.report(
        FindingBuilder::new(version.span, path, message).error(ErrorType::Required).help(help),
    );
    let message = "an empty string is not a version number";
    reporter.report(
        FindingBuilder::new(version.span, path, message).error(ErrorType::Invalid).help(help),
    );
}

/// Returns help for an invalid version, based on what it most likely is.
fn suggest_correction(version: &str) -> String {
    const PROVIDER: &str = "belongs in `spec.providerConfig.machineImages`. Use a version number \
     such as `1.2.3` here";
    let (core, suffix) = version
        .split_once(['-', '+'])
        .map_or((version, None), |(core, suffix)| (core, Some(suffix)));
    let numbers: Vec<&str> = core.trim_prefix('v').split('.').collect();
    let numeric = |part: &&str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if version.len() > MAX_VERSION_BYTES {
        format!("shorten it to {MAX_VERSION_BYTES} bytes (currently {})", version.len())
    } else if version.trim() != version {
        format!("remove the white space around it: `{}`", version.trim())
    } else if version.contains(['/', ':', '@']) {
        format!("a provider or registry reference {PROVIDER}")
    } else if !numbers
        .first()
        .is_some_and(|first| first.bytes().next().is_some_and(|byte| byte.is_ascii_digit()))
    {
        format!("a name such as `{}` {PROVIDER}", version.escape_debug())
    } else if version.contains('_') {
        format!(
            "versions cannot contain `_`: use `{}` here, in `providerConfig` and in Shoots",
            version.replace('_', "-")
        )
    } else if numbers.len() > 3 && numbers.iter().all(numeric) {
        format!(
            "a version has at most three numbers, but this one has {}. Shorten it, and use the \
             same version in `providerConfig`",
            numbers.len()
        )
    } else if numbers.iter().any(|number| numeric(number) && number.parse::<u64>().is_err()) {
        "each number must fit 64 bits: at most 18446744073709551615".to_owned()
    } else if suffix.is_some_and(|suffix| {
        suffix.split('.').any(|part| part.len() > 1 && part.starts_with('0') && numeric(&part))
    }) {
        "numeric pre-release identifiers must not start with `0`: remove the zero, or put a \
         letter before it"
            .to_owned()
    } else {
        "use one to three dot-separated numbers and an optional pre-release, such as `1.2.3` or \
         `1.2.3-beta.1`"
            .to_owned()
    }
}
