//! Message fragments about version states and available versions.

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::merge::DroppedVersion;

use crate::rules::shoot::view::ErrorView;
use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, messages};

/// Formats a state as `expired on 2026-01-31` or `has been deprecated since 2026-01-31`, or as
/// `is expired` if it has no start date.
pub(in crate::rules) fn describe_state(
    state: CurrentClassification<'_>,
    version: Option<&ExpirableVersion<'_>>,
    now: Time,
) -> String {
    let since = version.and_then(|version| messages::maintenance::last_transition(version, now));
    match since {
        None => format!("is {state}"),
        Some(time) if state == Classification::Expired => format!("expired on {}", time.date()),
        Some(time) => format!("has been {state} since {}", messages::format_date(time)),
    }
}

/// Reports a version that the API server drops. `condition` explains when that happens.
pub(in crate::rules) fn report_dropped(
    entry: &DroppedVersion<'_, '_>,
    condition: &str,
    now: Time,
) -> FindingBuilder {
    let version = entry.version;
    let name = *entry.version.version;
    let owner =
        entry.image.map_or(VersionOwner::Kubernetes, |(_, image)| VersionOwner::Image(image));
    let current = version.classification_at(now);
    let message = format!(
        "{} {}: {condition}",
        owner.version(name),
        describe_state(current, Some(version), now)
    );
    FindingBuilder::new(version.version.span, entry.list().index(entry.index), message)
        .value(name)
        .also(version.because(), format!("the version is {current} because of this"))
}

/// The Kubernetes versions that can replace a rejected one. An update could also use an expired
/// version, but maintenance would replace that at once.
pub(super) fn list_usable<'a>(view: &ErrorView<'a>) -> Vec<&'a ExpirableVersion<'a>> {
    let active = view.catalog().map(|catalog| catalog.active_kubernetes().to_vec());
    let mut versions = active.unwrap_or_default();
    let stored = if view.error.worker.is_none() { view.old } else { None };
    let stored = stored.map(|old| *field_at(old.cursor(), "spec.kubernetes.version").string());
    if let Some(stored) = stored.and_then(Version::parse) {
        // The control plane can neither be downgraded nor skip a minor version.
        versions.retain(|entry| {
            Version::parse(*entry.version).is_some_and(|version| {
                version >= stored && version.minor <= stored.minor.saturating_add(1)
            })
        });
    }
    versions
}

/// Lists the usable versions. The others that the API server lists as `supported` follow, with the
/// reason not to choose them.
pub(super) fn describe_choices(view: &ErrorView<'_>, supported: &[&str]) -> String {
    let usable = list_usable(view);
    let now = view.settings.now;
    let is_active = |version: &&str| {
        let entry = view.catalog().and_then(|catalog| catalog.kubernetes(version));
        entry.is_some_and(|entry| entry.classification_at(now).is_active())
    };
    let others = supported.iter().copied();
    let (unreachable, inactive): (Vec<&str>, Vec<&str>) = others
        .filter(|version| usable.iter().all(|entry| *entry.version != *version))
        .partition(is_active);
    let mut parts = vec![describe_available(&usable, now)];
    for (versions, reason) in
        [(unreachable, "Not reachable from the current version"), (inactive, INACTIVE_VERSIONS)]
    {
        if !versions.is_empty() {
            let names: Vec<String> =
                versions.into_iter().map(|version| mark_preview(view, version)).collect();
            parts.push(format!(
                "{reason}: {}",
                messages::quoted_list(names.iter().map(String::as_str))
            ));
        }
    }
    parts.join(". ")
}

/// Like the API server, goes by the written classification, even if the version has expired.
fn mark_preview(view: &ErrorView<'_>, version: &str) -> String {
    let entry = view.catalog().and_then(|catalog| catalog.kubernetes(version));
    if entry.is_some_and(|entry| *entry.classification == Some(Classification::Preview.as_str())) {
        format!("{version} (preview)")
    } else {
        version.to_owned()
    }
}

/// Introduces versions that the API server accepts in an update, but maintenance would replace.
pub(super) const INACTIVE_VERSIONS: &str = "Expired or not released yet";

/// Lists the available versions, marking previews.
fn describe_available(versions: &[&ExpirableVersion<'_>], now: Time) -> String {
    if versions.is_empty() {
        return "the profile has no usable version".to_owned();
    }
    let shown: Vec<String> = versions
        .iter()
        .map(|entry| {
            if entry.classification_at(now) == Classification::Preview {
                format!("{} (preview)", *entry.version)
            } else {
                (*entry.version).to_owned()
            }
        })
        .collect();
    format!("available versions: {}", messages::quoted_list(shown.iter().map(String::as_str)))
}
