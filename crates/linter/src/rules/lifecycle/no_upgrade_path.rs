use std::collections::HashSet;

use cpcap_analysis::messages::QuoteStyle;
use cpcap_analysis::messages::maintenance::explain_missing_upgrade_path;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::{SECONDS_PER_DAY, Time};
use cpcap_base::model::version::Version;
use cpcap_gardener::maintenance::{Maintenance, StuckOn, UpdateFailure};

use crate::rules::selection::names;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

rule! {
    name: "lifecycle/no-upgrade-path",
    summary: "A version expires within 90 days and has no upgrade path.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Remark,
    check: CloudProfile(check),
}

/// Covers the default notice period of `cpcap retire`, which is rounded up to midnight.
const HORIZON: i64 = 91 * SECONDS_PER_DAY;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    // An unreadable version could be the missing target.
    if !view.item.is_decoded() {
        return;
    }
    let Some(matcher) = view.matcher else {
        return;
    };
    let profile = matcher.profile();
    let now = view.settings.now;
    let until = Time::from_unix(now.unix().saturating_add(HORIZON));
    let is_expired = |version: &ExpirableVersion<'_>, time| {
        version.classification_at(time) == Classification::Expired
    };
    let image_versions = matcher.versions().iter().map(|entry| &entry.version.expirable);
    if !profile
        .kubernetes_versions
        .iter()
        .chain(image_versions)
        .any(|version| is_expired(version, until) && !is_expired(version, now))
    {
        return;
    }
    let latest =
        profile.kubernetes_versions.iter().filter_map(|entry| Version::parse(*entry.version)).max();
    // `lifecycle/no-lasting-version` covers images whose versions all expire.
    let has_lasting_version: Vec<bool> = profile
        .machine_images
        .iter()
        .map(|image| {
            image.versions.iter().any(|version| !is_expired(&version.expirable, Time::MAX))
        })
        .collect();
    let mut reported = HashSet::new();
    let maintenance = Maintenance::new(matcher);
    for dead_end in maintenance.dead_ends(now, until) {
        if dead_end.fault == UpdateFailure::NotAVersion {
            continue;
        }
        let Some(date) = dead_end.date else {
            continue;
        };
        let (component, version, path, scope) = match dead_end.on.clone() {
            StuckOn::Kubernetes(index) => {
                let version = &profile.kubernetes_versions[index];
                // The API server rejects an expiration date on the latest version.
                if Version::parse(*version.version) == latest {
                    continue;
                }
                (
                    "Kubernetes",
                    version,
                    FieldPath::from("spec.kubernetes.versions").index(index),
                    String::new(),
                )
            }
            StuckOn::Image { version, machines, kubernetes, in_place } => {
                let entry = &matcher.versions()[version];
                if in_place || !reported.insert(version) || !has_lasting_version[entry.image_index]
                {
                    continue;
                }
                let names =
                    machines.iter().map(|index| *matcher.machines()[*index].machine_type.name);
                let mut scope = format!(" on {}", messages::quoted_short_list(names, 3));
                if !kubernetes.is_empty() {
                    scope += &format!(
                        " with Kubernetes {}",
                        messages::join_truncated(&kubernetes, 3, 3)
                    );
                }
                (*entry.image.name, &entry.version.expirable, names::version_path(entry), scope)
            }
        };
        let excluded = maintenance.explain_dead_end(&dead_end, now);
        let message = format!(
            "{component} {} expires on {}, and maintenance will then fail{scope}: {}",
            *version.version,
            date.date(),
            explain_missing_upgrade_path(dead_end.fault, excluded.as_ref(), QuoteStyle::Plain)
        );
        let add = messages::advise_for_profile(&view.settings.call, "add", view.item);
        let add = match dead_end.on {
            StuckOn::Kubernetes(_) => add.word("kubernetes").word("VERSION"),
            StuckOn::Image { .. } => add.word("image").word(component).word("VERSION"),
        };
        reporter.report(
            FindingBuilder::new(version.because(), path, message)
                .value(*version.version)
                .help(format!("add a version to upgrade to ({add}), or postpone the expiration")),
        );
    }
}
