use std::collections::BTreeSet;

use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "provider/disallowed-in-shoot",
    Provider,
    Error,
    Fault,
    "A Shoot uses a provider-specific value that its profile does not allow."
);

/// Maximum number of allowed values listed.
const NAMED: usize = 5;

/// The label for the list of allowed values.
const ALLOWS: &str = "allowed values";

pub(in crate::check::rules) fn value(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    what: &str,
    allowed: &[&str],
    in_region: bool,
    at: Span,
) -> FindingBuilder {
    let pool_suffix = if fault.worker.is_some() {
        format!(" of {}", view.describe_pool(fault))
    } else {
        String::new()
    };
    let region = if in_region {
        format!(" in region {}", messages::quoted(*view.judged.shoot.region))
    } else {
        String::new()
    };
    let why = format!(
        "{} does not allow {what} {}{pool_suffix}{region}",
        view.profile_name(),
        messages::quoted(fault.value)
    );
    // A list entry is compared by its settings, so another name would not help.
    if fault.path.is_element() {
        let help = format!(
            "use the settings of one of these: {}",
            messages::quoted_short_list(allowed.iter().copied(), NAMED)
        );
        return view.label_in_profile(report(fault, &why).help(help), at, ALLOWS);
    }
    // A pattern is not a value that a Shoot could use.
    let names = || allowed.iter().copied().filter(|name| !name.contains('*'));
    let near = messages::did_you_mean(messages::closest_match(fault.value, names()));
    let report = report(fault, &why).help(format!("{near}{}", allows(allowed)));
    let report = view.suggest_closest(report, fault, names());
    view.label_in_profile(report, at, ALLOWS)
}

pub(in crate::check::rules) fn no_policy(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    allowed: &[&str],
    at: Span,
) -> FindingBuilder {
    let why = format!(
        "the server group of {} has no policy",
        view.describe_pool(fault)
    );
    view.label_in_profile(report(fault, &why).help(allows(allowed)), at, ALLOWS)
}

pub(in crate::check::rules) fn lost_image(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    image: &str,
) -> FindingBuilder {
    let why = format!(
        "{} keeps version {} of image {}, which {} no longer has",
        view.describe_pool(fault),
        messages::quoted(fault.value),
        messages::quoted(image),
        view.profile_name()
    );
    let images = view.catalog().map_or_else(Span::default, |catalog| {
        catalog.profile().machine_images.span
    });
    view.label_in_profile(
        report(fault, &why).help("use a version listed in the profile"),
        images,
        "the images of the profile",
    )
}

fn report(fault: &ShootError<'_>, why: &str) -> FindingBuilder {
    ShootView::report(
        fault,
        format!("{why}; the extension's webhook rejects the Shoot"),
    )
}

fn allows(allowed: &[&str]) -> String {
    if allowed.is_empty() {
        "remove the value, or allow it in the profile's `providerConfig`".to_owned()
    } else {
        let mut seen = BTreeSet::new();
        format!(
            "`providerConfig` allows {}",
            messages::quoted_short_list(
                allowed.iter().copied().filter(|name| seen.insert(*name)),
                NAMED
            )
        )
    }
}
