//! Decided by:
//!
//! - each use of [`cpcap_gardener::provider::shoots::ShootWebhookErrorKind::NotAllowed`]
//! - [`cpcap_gardener::provider::openstack::shoots::check_server_group`]
//! - [`cpcap_gardener::provider::metal::shoots::check_pools`]

use std::collections::HashSet;

use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_gardener::provider::metal::shoots::lacks_automatic_version;
use cpcap_gardener::shoot::ShootError;

use crate::rules::{FindingBuilder, ShootView, messages};

rule! {
    name: "provider/disallowed-in-shoot",
    summary: "A Shoot uses a provider-specific value that its profile does not allow.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
}

/// Maximum number of allowed values listed.
const NAMED: usize = 5;

/// The label for the list of allowed values.
const ALLOWED_LABEL: &str = "allowed values";

pub(in crate::rules) fn report_value(
    view: &ShootView<'_>,
    error: &ShootError<'_>,
    noun: &str,
    allowed: &[&str],
    in_region: bool,
    span: Span,
) -> FindingBuilder {
    if lacks_automatic_version(error.path.last_name(), error.value) {
        let problem = format!(
            "{} has no `supported` {noun} for `auto`, the default, to select",
            view.profile_name()
        );
        let mut help =
            "classify a version in `firewallControllerVersions` of the profile as `supported`"
                .to_owned();
        if !allowed.is_empty() {
            help += &format!(", or set `controllerVersion`: {}", describe_allowed(allowed));
        }
        return view.label_in_profile(report(error, &problem).help(help), span, ALLOWED_LABEL);
    }
    let pool_suffix = if error.worker.is_some() {
        format!(" of {}", view.describe_pool(error))
    } else {
        String::new()
    };
    let region = if in_region {
        format!(" in region {}", messages::quoted(*view.judged.shoot.region))
    } else {
        String::new()
    };
    let problem = format!(
        "{} does not allow {noun} {}{pool_suffix}{region}",
        view.profile_name(),
        messages::quoted(error.value)
    );
    // A list entry is compared by its settings, so another name would not help.
    if error.path.is_element() {
        let help = format!(
            "use the settings of one of these: {}",
            messages::quoted_short_list(allowed.iter().copied(), NAMED)
        );
        return view.label_in_profile(report(error, &problem).help(help), span, ALLOWED_LABEL);
    }
    if allowed.is_empty() {
        let help = describe_missing_entry(error, noun, &region);
        return view.label_in_profile(report(error, &problem).help(help), span, ALLOWED_LABEL);
    }
    // A pattern is not a value that a Shoot could use.
    let names = || allowed.iter().copied().filter(|name| !name.contains('*'));
    let near = messages::did_you_mean(messages::closest_matches(error.value, names()));
    let report = report(error, &problem).help(format!("{near}{}", describe_allowed(allowed)));
    let report = view.suggest_closest(report, error, names());
    view.label_in_profile(report, span, ALLOWED_LABEL)
}

pub(in crate::rules) fn report_missing_policy(
    view: &ShootView<'_>,
    error: &ShootError<'_>,
    allowed: &[&str],
    span: Span,
) -> FindingBuilder {
    let problem = format!("the server group of {} has no policy", view.describe_pool(error));
    let help = if allowed.is_empty() {
        describe_missing_entry(error, "server group policy", "")
    } else {
        describe_allowed(allowed)
    };
    view.label_in_profile(report(error, &problem).help(help), span, ALLOWED_LABEL)
}

pub(in crate::rules) fn report_removed_image(
    view: &ShootView<'_>,
    error: &ShootError<'_>,
    image: &str,
) -> FindingBuilder {
    let problem = format!(
        "{} keeps version {} of image {}, which {} no longer has",
        view.describe_pool(error),
        messages::quoted(error.value),
        messages::quoted(image),
        view.profile_name()
    );
    let images =
        view.catalog().map_or_else(Span::default, |catalog| catalog.profile().machine_images.span);
    view.label_in_profile(
        report(error, &problem).help("use a version listed in the profile"),
        images,
        "the images of the profile",
    )
}

fn report(error: &ShootError<'_>, problem: &str) -> FindingBuilder {
    ShootView::report(
        error,
        Message::new(problem).append("; the extension's webhook rejects the Shoot"),
    )
}

/// Advises on a profile that allows no value. Each of these fields is required, and only a server
/// group can be left out as a whole.
fn describe_missing_entry(error: &ShootError<'_>, noun: &str, region: &str) -> String {
    let help = format!("the profile has no {noun}{region}; add one to its `providerConfig`");
    if error.path.last_name() == "policy" { help + ", or remove `serverGroup`" } else { help }
}

fn describe_allowed(allowed: &[&str]) -> String {
    let mut seen = HashSet::new();
    let distinct = allowed.iter().copied().filter(|name| seen.insert(*name));
    format!("`providerConfig` allows {}", messages::quoted_short_list(distinct, NAMED))
}
