//! Message fragments about version states and available versions.

use std::fmt::Display;

use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::time::Time;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{FindingBuilder, messages};
use crate::gardener::merge::DroppedVersion;

/// Formats a state as `has been expired since 2026-01-31`, or as `is expired` if it has no start
/// date.
pub(in crate::check::rules) fn describe_state(
    state: impl Display,
    version: Option<&ExpirableVersion<'_>>,
    now: Time,
) -> String {
    let since = version.and_then(|version| messages::maintenance::last_transition(version, now));
    since.map_or_else(
        || format!("is {state}"),
        |time| format!("has been {state} since {}", messages::format_date(time)),
    )
}

/// Reports a version that the API server drops. `condition` explains when that happens.
pub(in crate::check::rules) fn report_dropped(
    entry: &DroppedVersion<'_, '_>,
    condition: &str,
    now: Time,
) -> FindingBuilder {
    let (version, name) = (entry.version, *entry.version.version);
    let owner = entry.image.map_or(VersionOwner::Kubernetes, |(_, image)| {
        VersionOwner::Image(image)
    });
    let current = version.classification_at(now).as_str();
    let message = format!(
        "{} {}: {condition}",
        owner.version(name),
        describe_state(current, Some(version), now)
    );
    FindingBuilder::new(
        version.version.span,
        entry.list().index(entry.index),
        message,
    )
    .value(name)
    .also(
        version.because(),
        format!("the version is {current} because of this"),
    )
}

/// Lists the available versions, marking previews.
pub(super) fn describe_available(supported: &[&str], preview: &[&str]) -> String {
    if supported.is_empty() {
        return "the profile has no usable version".to_owned();
    }
    let shown: Vec<String> = supported
        .iter()
        .map(|name| {
            if preview.contains(name) {
                format!("{name} (preview)")
            } else {
                (*name).to_owned()
            }
        })
        .collect();
    format!(
        "available versions: {}",
        messages::quoted_list(shown.iter().map(String::as_str))
    )
}
