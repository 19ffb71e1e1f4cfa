//! The CSV format of `resolve`: one RFC 4180 record per worker pool.

use cpcap_analysis::messages::artifacts::flavor_cell;
use cpcap_ops::resolve::{AdmissionResult, ResolvedShoot, ResolvedValue};

use crate::csv::write_record;
use crate::views::resolve::messages;

const HEADING: &str = "file,namespace,shoot,profile,pool,kubernetes,kubernetes_rule,machine_type,architecture,architecture_rule,image,\
                       image_rule,version,version_rule,classification,flavor,artifact,admitted,reasons,\
                       shoot_admitted,shoot_reasons";

/// Renders resolved Shoots as CSV.
#[must_use]
pub fn csv(shoots: &[ResolvedShoot<'_>]) -> String {
    let mut out = format!("{HEADING}\n");
    for shoot in shoots {
        let shoot_values: Vec<String> =
            shoot.rejections(None).map(messages::describe_rejection).collect();
        let shoot_values = shoot_values.join("; ");
        for (index, pool) in shoot.pools.iter().enumerate() {
            let rule = |field: ResolvedValue<'_>| field.rule.map_or("", |rule| rule.code());
            let reasons = shoot.rejections(Some(index)).map(messages::describe_rejection);

            let reasons: Vec<String> =
                reasons.chain(messages::pool_warnings(shoot, index)).collect();
            let artifact = match &pool.artifact {
                Some(Ok(name)) => name.clone(),
                _ => messages::format_artifact(pool),
            };
            write_record(
                &mut out,
                &[
                    shoot.place.file,
                    shoot.namespace,
                    shoot.name,
                    &shoot.profile.qualified(),
                    pool.name,
                    pool.kubernetes.value,
                    rule(pool.kubernetes),
                    pool.machine_type,
                    pool.architecture.value,
                    rule(pool.architecture),
                    pool.image.value,
                    rule(pool.image),
                    pool.version.value,
                    rule(pool.version),
                    pool.classification.map_or("", |state| state.as_str()),
                    &flavor_cell(shoot.used_flavor(index).as_ref()),
                    &artifact,
                    format_admission(pool.admitted),
                    &reasons.join("; "),
                    format_admission(shoot.admitted),
                    &shoot_values,
                ],
            );
        }
    }
    out
}

fn format_admission(admitted: AdmissionResult) -> &'static str {
    match admitted {
        AdmissionResult::Yes => "true",
        AdmissionResult::No => "false",
        AdmissionResult::Unknown(_) => "unknown",
    }
}
