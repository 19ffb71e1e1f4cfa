//! Renders the maintenance report as CSV.

use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::UpdateCause;
use cpcap_ops::maintain::{ProfileForecast, ShootForecast, VersionDetails};

use super::document::{artifact_cell, flavor_cell};
use crate::csv::write_record;

const SHOOTS: &str = "file,namespace,shoot,profile,date,at,pool,what,image,strategy,version,classification,flavor,artifact,outcome,to,\
                      to_classification,to_flavor,to_artifact,cause,reason";
const PROFILES: &str =
    "file,profile,record,date,image,version,from,to,machine_types,kubernetes,in_place,reason";

/// Writes one row per Shoot, window and component.
#[must_use]
pub fn shoots(shoots: &[ShootForecast<'_>]) -> String {
    let mut out = format!("{SHOOTS}\n");
    for shoot in shoots {
        for (window, entry) in shoot
            .windows
            .iter()
            .flat_map(|window| window.versions.iter().map(move |entry| (window, entry)))
        {
            let [before, classification, flavor, artifact] = format_cells(&entry.before);
            let [after, to_classification, to_flavor, to_artifact] =
                entry.after.as_ref().map(format_cells).unwrap_or_default();
            write_record(
                &mut out,
                &[
                    shoot.place.file,
                    shoot.namespace.unwrap_or_default(),
                    shoot.name,
                    &shoot.profile.qualified(),
                    &format_optional_date(window.date),
                    &window.at.to_string(),
                    entry.pool.unwrap_or_default(),
                    entry.what.code(),
                    entry.image.unwrap_or_default(),
                    entry.strategy.unwrap_or_default(),
                    &before,
                    &classification,
                    &flavor,
                    &artifact,
                    entry.outcome.code(),
                    &after,
                    &to_classification,
                    &to_flavor,
                    &to_artifact,
                    entry.cause.as_ref().map_or("", UpdateCause::code),
                    &entry.reason,
                ],
            );
        }
    }
    out
}

fn format_cells(details: &VersionDetails<'_>) -> [String; 4] {
    [
        details.version.to_owned(),
        details.classification.unwrap_or_default().to_owned(),
        flavor_cell(details),
        details.artifact.clone().unwrap_or_else(|| artifact_cell(details)),
    ]
}

/// Writes a `transition` row per classification change and a `stuck` row per missing upgrade path.
#[must_use]
pub fn profiles(profiles: &[ProfileForecast<'_>]) -> String {
    let mut out = format!("{PROFILES}\n");
    for profile in profiles {
        let file = profile.place.file;
        let name = profile.name.qualified();
        for transition in &profile.transitions {
            let image = transition.image.unwrap_or_default();
            let from = transition.from.as_str();
            let to = transition.to.as_str();
            write_record(
                &mut out,
                &[
                    file,
                    &name,
                    "transition",
                    &transition.date.to_string(),
                    image,
                    transition.version,
                    from,
                    to,
                    "",
                    "",
                    "",
                    "",
                ],
            );
        }
        for missing in &profile.stuck {
            let in_place = match (missing.image, missing.in_place) {
                (None, _) => "",
                (_, true) => "true",
                (_, false) => "false",
            };
            write_record(
                &mut out,
                &[
                    file,
                    &name,
                    "stuck",
                    &format_optional_date(missing.date),
                    missing.image.unwrap_or_default(),
                    missing.version,
                    "",
                    "",
                    &missing.machine_types.join(" "),
                    &missing.kubernetes.join(" "),
                    in_place,
                    &missing.reason,
                ],
            );
        }
    }
    out
}

fn format_optional_date(date: Option<Time>) -> String {
    date.map_or_else(String::new, |date| date.to_string())
}
