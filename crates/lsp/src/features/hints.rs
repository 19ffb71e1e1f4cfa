//! Inlay hints: relative dates, Shoot defaults and each worker pool's selected flavor.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::messages::pluralize;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line as clean;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_ops::resolve::{PoolFlavor, ResolvedShoot, ResolvedValue};
use cpcap_output::views::resolve::describe_default;
use lsp_types::{InlayHint, InlayHintLabel, InlayHintTooltip, Range};

use super::positions::touches_cursor;
use super::{DocumentAnalysis, HintOptions, pools};

/// A hint to show after an offset.
struct PendingHint {
    offset: u32,
    label: String,
    tooltip: Option<String>,
}

/// The inlay hints in a range.
pub(crate) fn hints(
    analysis: &DocumentAnalysis<'_>,
    range: Range,
    options: HintOptions,
) -> Vec<InlayHint> {
    let span = analysis.positions.span(range);
    let mut hints = Vec::new();
    for item in &analysis.items {
        match (&item.body, item.body.profile()) {
            (ObjectSpec::Shoot(_), _) if options.defaults || options.flavors => {
                hints.extend(shoot_hints(analysis, item, options));
            }
            (_, Some(profile)) if options.dates => {
                add_date_hints(profile, analysis.settings.now, &mut hints);
            }
            _ => {}
        }
    }
    hints.retain(|hint| touches_cursor(span, hint.offset));
    hints.stable_sort_by_key(|hint| hint.offset);
    let hint = |hint: PendingHint| InlayHint {
        position: analysis.positions.position(hint.offset),
        label: InlayHintLabel::String(clean(&hint.label).into_owned()),
        kind: None,
        text_edits: None,
        tooltip: hint.tooltip.map(|text| InlayHintTooltip::String(clean(&text).into_owned())),
        padding_left: Some(true),
        padding_right: None,
        data: None,
    };
    hints.into_iter().map(hint).collect()
}

/// Adds a relative date to each expiration date and lifecycle stage.
fn add_date_hints(profile: &CloudProfile<'_>, now: Time, hints: &mut Vec<PendingHint>) {
    let image_entries = profile
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter().map(|entry| &entry.expirable));
    for version in profile.kubernetes_versions.iter().chain(image_entries) {
        let stages = version.stages().iter().map(|stage| &stage.start_time);
        for date in std::iter::once(&version.expiration_date).chain(stages) {
            hints.extend(date.time().map(|time| PendingHint {
                offset: date.span.end,
                label: relative_date(time, now),
                tooltip: None,
            }));
        }
    }
}

/// `in 34 days`
fn relative_date(to: Time, now: Time) -> String {
    let days = to.day() - now.day();
    let number = |days: i64| pluralize(usize::try_from(days).unwrap_or(usize::MAX), "day");
    match days {
        0 => "today".to_owned(),
        1.. => format!("in {}", number(days)),
        _ => format!("{} ago", number(-days)),
    }
}

fn shoot_hints<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    options: HintOptions,
) -> Vec<PendingHint> {
    let Some(shoot) = item.shoot() else {
        return Vec::new();
    };
    let hints = analysis.with_profile(item, |profile| {
        pools::with_resolved_shoot(analysis, item, profile, false, |resolved| {
            resolved_shoot_hints(&shoot, resolved, options)
        })
    });
    hints.flatten().unwrap_or_default()
}

fn resolved_shoot_hints(
    shoot: &Shoot<'_>,
    resolved: &ResolvedShoot<'_>,
    options: HintOptions,
) -> Vec<PendingHint> {
    let mut hints = Vec::new();
    if options.defaults {
        add_default_hints(shoot, resolved, &mut hints);
    }
    if options.flavors {
        let workers = shoot.workers.iter().enumerate();
        hints.extend(
            workers.filter_map(|(index, worker)| {
                build_flavor_hint(worker, resolved.pool_flavor(index)?)
            }),
        );
    }
    hints
}

/// Adds a hint for each version and image that the API server fills in.
fn add_default_hints(
    shoot: &Shoot<'_>,
    resolved: &ResolvedShoot<'_>,
    hints: &mut Vec<PendingHint>,
) {
    let version = &shoot.kubernetes_version;
    hints.extend(build_default_hint(**version, version.span, "Kubernetes", resolved.kubernetes));
    for (worker, pool) in shoot.workers.iter().zip(&resolved.pools) {
        if let Some(kubernetes) = worker.kubernetes.as_ref()
            && pool.own_kubernetes
        {
            let version = &kubernetes.version;
            let written = version.value.unwrap_or_default();
            hints.extend(build_default_hint(written, version.span, "Kubernetes", pool.kubernetes));
        }
        let span = find_image_span(worker);
        let image = worker.image.as_ref();
        if image.is_none_or(|image| image.name.is_empty()) {
            hints.extend(build_default_hint("", span, "image", pool.image));
        }
        let written = image.and_then(|image| image.version.value).unwrap_or_default();
        hints.extend(build_default_hint(written, span, "version", pool.version));
    }
}

/// Returns `None` unless the value is a default.
fn build_default_hint(
    written: &str,
    span: Span,
    label: &str,
    value: ResolvedValue<'_>,
) -> Option<PendingHint> {
    let tooltip = describe_default(value)?;
    let label = match written {
        "" => format!("{label} {}", value.value),
        _ => format!("→ {}", value.value),
    };
    Some(PendingHint { offset: span.end, label, tooltip: Some(tooltip) })
}

/// The value that image hints attach to: the version, else the image name, else the machine type.
fn find_image_span(worker: &Worker<'_>) -> Span {
    match &worker.image {
        Some(image) if image.version.value.is_some() => image.version.span,
        Some(image) if !image.name.is_empty() => image.name.span,
        _ => worker.machine_type.span,
    }
}

/// The name of the selected flavor, with a fallback or a tie as the tooltip.
fn build_flavor_hint(worker: &Worker<'_>, flavor: &PoolFlavor) -> Option<PendingHint> {
    let label = format!("flavor {}", flavor.name.as_ref()?);
    Some(PendingHint {
        offset: find_image_span(worker).end,
        label,
        tooltip: flavor.warning.clone(),
    })
}
