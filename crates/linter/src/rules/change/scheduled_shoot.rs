//! Edits that Gardener rejects once a Shoot is scheduled.
//!
//! The validator reports them only if it sees a `seedName`. An old manifest rarely has one, but
//! describes a running Shoot.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::finding::{ErrorType, Finding, Origin};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::apply::field_at;

use crate::rules::FindingBuilder;
use crate::rules::shoot::immutable_field::RULE;

/// Takes the path of a field and its values.
type FieldCheck = fn(&'static str, Revisions<Cursor<'_>>) -> Option<FindingBuilder>;

const CHECKS: &[(&str, FieldCheck)] = &[
    ("spec.controlPlane.highAvailability.failureTolerance.type", check_failure_tolerance),
    ("spec.seedSelector", check_seed_selector),
    ("spec.dns.providers", check_primary_provider),
];

pub fn report(shoots: Revisions<&DecodedObject<'_>>, out: &mut Vec<Finding>) {
    if shoots.iter().any(|shoot| field_at(shoot.cursor(), "spec.seedName").is_set()) {
        return;
    }
    for &(path, check) in CHECKS {
        if let Some(report) = check(path, shoots.map(|shoot| field_at(shoot.cursor(), path)))
            && !shoots.iter().any(|shoot| shoot.unread.hides(&path.into()))
        {
            RULE.object_reporter(shoots.new, out).report(report);
        }
    }
}

fn check_failure_tolerance(
    path: &'static str,
    values: Revisions<Cursor<'_>>,
) -> Option<FindingBuilder> {
    let Revisions { old, new } = values.map(Cursor::string);
    (!old.is_empty() && *old != *new).then(|| {
        let message =
            format!("the failure tolerance of a running Shoot is immutable (was {})", quoted(*old));
        FindingBuilder::new(new.span, path, message).error(ErrorType::Invalid)
    })
}

fn check_seed_selector(
    path: &'static str,
    values: Revisions<Cursor<'_>>,
) -> Option<FindingBuilder> {
    (values.old.is_set() && !values.new.is_set()).then(|| {
        FindingBuilder::new(
            values.new.at(),
            path,
            "`seedSelector` cannot be removed once the Shoot is scheduled",
        )
        .error(ErrorType::Invalid)
        .origin(Origin::Admission)
        .help("keep the field in the manifest")
    })
}

/// Gardener may make any provider of the same type the primary one.
fn check_primary_provider(
    path: &'static str,
    values: Revisions<Cursor<'_>>,
) -> Option<FindingBuilder> {
    let providers = values.map(|list| list.list(|provider| provider).value);
    let primary =
        providers.old.iter().find(|provider| *provider.field("primary").boolean() == Some(true))?;
    let provider_type = primary.field("type").optional_string().value?;
    if providers.new.iter().any(|provider| *provider.field("type").string() == provider_type) {
        return None;
    }
    let message = format!(
        "a running Shoot must keep its primary DNS provider of type {}",
        quoted(provider_type)
    );
    Some(FindingBuilder::new(values.new.at(), path, message).error(ErrorType::Forbidden))
}
