//! Renders the maintenance report as CSV.

use crate::base::model::time::Time;
use crate::gardener::maintenance::UpdateCause;
use crate::ops::maintain::{ProfileForecast, ShootForecast, VersionDetails};
use crate::output::csv::write_record;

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
            let sides = [Some(&entry.before), entry.after.as_ref()].map(|side| {
                let (version, state) = side.map_or(("", ""), |side| {
                    (side.version, side.classification.unwrap_or_default())
                });
                (
                    version,
                    state,
                    side.map_or_else(String::new, VersionDetails::flavor_cell),
                    side.map_or_else(String::new, VersionDetails::artifact_cell),
                )
            });
            let [
                (before, state, flavor, artifact),
                (after, to_state, to_flavor, to_artifact),
            ] = &sides;
            write_record(
                &mut out,
                &[
                    shoot.place.file,
                    shoot.namespace.unwrap_or_default(),
                    shoot.name,
                    &shoot.profile.qualified(),
                    &date(window.date),
                    &window.at.to_string(),
                    entry.pool.unwrap_or_default(),
                    entry.what.code(),
                    entry.image.unwrap_or_default(),
                    entry.strategy.unwrap_or_default(),
                    before,
                    state,
                    flavor,
                    artifact,
                    entry.outcome.code(),
                    after,
                    to_state,
                    to_flavor,
                    to_artifact,
                    entry.cause.as_ref().map_or("", UpdateCause::code),
                    &entry.reason,
                ],
            );
        }
    }
    out
}

/// Writes a `transition` row per classification change and a `stuck` row per missing upgrade path.
#[must_use]
pub fn profiles(profiles: &[ProfileForecast<'_>]) -> String {
    let mut out = format!("{PROFILES}\n");
    for profile in profiles {
        let (file, name) = (profile.place.file, profile.name.qualified());
        for transition in &profile.transitions {
            let image = transition.image.unwrap_or_default();
            let (from, to) = (transition.from.as_str(), transition.to.as_str());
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
        for dead_end in &profile.stuck {
            let in_place = match (dead_end.image, dead_end.in_place) {
                (None, _) => "",
                (_, true) => "true",
                (_, false) => "false",
            };
            let (image, machines, kubernetes) = (
                dead_end.image.unwrap_or_default(),
                dead_end.machine_types.join(" "),
                dead_end.kubernetes.join(" "),
            );
            let start = [
                file,
                &name,
                "stuck",
                &date(dead_end.date),
                image,
                dead_end.version,
                "",
                "",
            ];
            write_record(
                &mut out,
                &[
                    &start[..],
                    &[&machines, &kubernetes, in_place, &dead_end.reason],
                ]
                .concat(),
            );
        }
    }
    out
}

fn date(date: Option<Time>) -> String {
    date.map_or_else(String::new, |date| date.to_string())
}
