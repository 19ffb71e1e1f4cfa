//! Decided by [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_image_version`].

use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::shoot::ImageCause;

use crate::rules::shoot::view::ErrorView;
use crate::rules::shoot::{images, versions};
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unfit-image-version",
    summary: "A worker pool uses an image version that is expired or otherwise unusable for the pool.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] },
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    index: usize,
    causes: &[ImageCause<'_>],
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let version = catalog.version_at(index);
    let expirable = &version.version.expirable;
    let pool = view.describe_pool();
    let mut clauses = Vec::new();
    let mut places = Vec::new();
    for cause in causes {
        match cause {
            ImageCause::Inactive(state) => {
                // A version that is not yet available is rejected like an expired one.
                let like = if *state == Classification::Expired {
                    ""
                } else {
                    ", which counts as expired"
                };
                clauses.push(format!(
                    "it {}{like}",
                    versions::describe_state(*state, Some(expirable), view.settings.now)
                ));
                places.push((expirable.because(), "this makes the version unusable"));
            }
            ImageCause::Architecture { pool } => {
                let has = messages::quoted_list(version.architectures.iter().copied());
                let has = if has.is_empty() { "none".to_owned() } else { has };
                clauses.push(format!(
                    "it does not support the pool's architecture {} (supported: {has})",
                    messages::quoted(pool)
                ));
                places.push((version.version.architectures.span, "the version's architectures"));
            }
            ImageCause::InPlace => {
                clauses.push(
                    "it does not support in-place updates, which the pool asks for".to_owned(),
                );
                places.push((expirable.at, "this version lacks `inPlaceUpdates.supported: true`"));
            }
            ImageCause::MinVersion { current, least } => {
                let current = current.map_or_else(|| "no version".to_owned(), messages::quoted);
                clauses.push(match least {
                    Some(least) => {
                        format!(
                            "an in-place update to it needs version {} or later, and the pool \
                            has {current}",
                            messages::quoted(least)
                        )
                    }
                    None => "no pool can be updated to it in place: it has no \
                        `minVersionForUpdate`"
                        .to_owned(),
                });
                places.push((
                    version
                        .version
                        .in_place_updates
                        .as_ref()
                        .map_or(expirable.at, |updates| updates.at),
                    "in-place update settings",
                ));
            }
        }
    }
    let written = view.error.worker.and_then(|pool| view.written.workers.get(pool));
    let is_default = written
        .zip(view.pool())
        .is_some_and(|(written, worker)| images::is_defaulted(written, worker));
    // On update, the defaulted value may come from the stored Shoot.
    let default_suffix = match (is_default, view.old) {
        (true, None) => ", which is the default",
        (true, Some(_)) => " (defaulted)",
        (false, _) => "",
    };
    let message = format!(
        "{pool} cannot use version {} of image {}{default_suffix}: {}",
        view.quoted_value(),
        messages::quoted(*version.image.name),
        clauses.join("; ")
    );
    let mut help = images::describe_compatible_versions(
        view,
        version.image_index,
        "the image currently has no compatible version: choose a different image",
    );
    if view.old.is_none() && causes.iter().any(|cause| matches!(cause, ImageCause::Inactive(_))) {
        help.push_str(
            ". If the pool already exists, it can keep its version. To validate an update, pass \
             the previous Shoot with `--old`",
        );
    }
    let mut report = view.report(message).help(help);
    for (span, text) in places {
        report = view.label_in_profile(report, span, text);
    }
    Some(report)
}
