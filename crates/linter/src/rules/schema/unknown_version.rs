use cpcap_analysis::landscape::{OtherDocument, OtherKind};
use cpcap_base::model::object::{API_VERSION, GROUP};
use cpcap_base::yaml;
use cpcap_edit::replace_scalar;

use crate::rules::{FindingBuilder, Reporter};

rule! {
    name: "schema/unknown-version",
    summary: "A `core.gardener.cloud` object has an API version that Gardener does not serve for its kind.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Other(check),
    scope: Part,
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    let OtherKind::Unknown(unknown) = &other.what else {
        return;
    };
    if unknown.known_version {
        return;
    }
    let version = *unknown.api_version;
    // `yaml/unrendered-template` reports this.
    if yaml::template(version).is_some() {
        return;
    }
    let message = format!(
        "the group {GROUP} does not serve this kind as `{version}`, so cpcap did not check this \
         object"
    );
    let report =
        FindingBuilder::new(unknown.api_version.span, "apiVersion", message).value(version).help(
            format!("write `apiVersion: {API_VERSION}`, the only version for profiles and Shoots"),
        );
    let edit = replace_scalar(other.text, unknown.api_version, API_VERSION);
    reporter.report(report.maybe_unsafe_fix(format!("write `{API_VERSION}`"), edit));
}
