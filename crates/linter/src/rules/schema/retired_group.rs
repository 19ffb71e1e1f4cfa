use cpcap_analysis::landscape::{OtherDocument, OtherKind};
use cpcap_base::model::object::{ObjectKind, RETIRED_GROUP, group_of};

use crate::rules::{FindingBuilder, Reporter};

rule! {
    name: "schema/retired-group",
    summary: "A CloudProfile or Shoot uses `garden.sapcloud.io`, the API group that preceded \
     `core.gardener.cloud`.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    role: Outdated,
    check: Other(check),
    scope: Part,
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    let OtherKind::Foreign(foreign) = &other.what else {
        return;
    };
    let (Some(version), Some(kind)) = (*foreign.api_version, foreign.kind) else {
        return;
    };
    if !ObjectKind::is_meant_by(kind) || !is_retired(version) {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            foreign.at,
            "apiVersion",
            format!(
                "current Gardener does not serve the group {RETIRED_GROUP}: the API server \
                 rejects this {kind}, and cpcap did not check it"
            ),
        )
        .value(version)
        .help(match kind {
            "Shoot" => SHOOT,
            _ => PROFILE,
        }),
    );
}

/// Whether an API version belongs to the removed group.
pub(super) fn is_retired(version: &str) -> bool {
    group_of(version) == Some(RETIRED_GROUP)
}

const PROFILE: &str = "rewrite the profile for `core.gardener.cloud/v1beta1`: \
    `spec.<provider>.constraints` became `spec.kubernetes`, `machineImages`, `machineTypes`, \
    `volumeTypes` and `regions`, and the rest moved to `spec.providerConfig`";
const SHOOT: &str = "rewrite the Shoot for `core.gardener.cloud/v1beta1`: `spec.cloud` became \
    `spec.provider`, `region`, `cloudProfile` and `networking`";
