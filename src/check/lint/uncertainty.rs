//! Describes an [`Uncertainty`] in one line, for the commands that do not report findings.

use crate::analysis::landscape::{Body, Item};
use crate::analysis::resolution::usable::NoParent;
use crate::analysis::uses::hidden;
use crate::analysis::{Uncertainty, messages};
use crate::base::model::path::FieldPath;
use crate::base::source::Sources;
use crate::check::rules::yaml::stopped;

const SEE_LINT: &str = "run `cpcap lint` for details";

/// Says what cannot be determined, where, and what to do about it.
#[must_use]
pub fn describe_uncertainty(uncertainty: &Uncertainty<'_>, sources: &Sources) -> String {
    match uncertainty {
        Uncertainty::UnreadableDocument(place) => {
            format!(
                "{}: cannot parse this document; {SEE_LINT}",
                sources.place_of(*place)
            )
        }
        Uncertainty::MissingSeparator {
            place,
            ignores_second,
        } => format!(
            "{}: missing `---` before this manifest, so it {}",
            sources.place_of(*place),
            if *ignores_second {
                "is ignored"
            } else {
                "overwrites the previous one"
            }
        ),
        Uncertainty::UnknownKind(place) => format!(
            "{}: unrecognized apiVersion or kind in what may be a Shoot or a profile; {SEE_LINT}",
            sources.place_of(*place)
        ),
        Uncertainty::UnreadableField(object, path) => describe_field(object, path, sources),
        Uncertainty::DuplicateObject(copies) => messages::unclear(copies, sources),
        Uncertainty::MissingProfile(object) => describe_missing_profile(object),
        Uncertainty::AmbiguousProfile(tie) => messages::tied(tie, sources),
        Uncertainty::PartialVersion(shoot) => format!(
            "{} does not specify a full version, so the version it runs is unknown",
            messages::object(shoot)
        ),
        Uncertainty::NoShoots(profile) => format!(
            "the input has no Shoots for {}; add them with --with",
            messages::object(profile)
        ),
    }
}

fn describe_field(object: &Item<'_>, path: &FieldPath, sources: &Sources) -> String {
    let name = messages::object(object);
    // After a syntax error the field may simply be absent, so the error is the useful location.
    if object.document.incomplete
        && let Some((span, reason)) = stopped(object.document, object.source.text())
    {
        let place = object.source.place_of(span.start);
        return format!("{place}: cannot parse the rest of {name} ({reason}); {SEE_LINT}");
    }
    let place = sources.place_of(hidden::place(object, path));
    if object.unread.is_empty() && hidden::no_reference(object).as_ref() == Some(path) {
        return format!(
            "{place}: {name} has no valid profile reference at {path}, so it may use any profile"
        );
    }
    let field = hidden::untold(object, path);
    format!("{place}: cannot read {field} of {name}; {SEE_LINT}")
}

fn describe_missing_profile(object: &Item<'_>) -> String {
    let name = messages::object(object);
    match &object.body {
        Body::NamespacedCloudProfile(child) => {
            let parent = *child.parent.name;
            NoParent {
                item: object,
                parent,
            }
            .to_string()
        }
        Body::Shoot(Some(reference)) if !reference.name.is_empty() => {
            let kind = if reference.kind.is_empty() {
                "CloudProfile"
            } else {
                *reference.kind
            };
            format!(
                "{name}: {kind} `{}` is not in the input; add its file with --with",
                *reference.name
            )
        }
        Body::Shoot(_) | Body::CloudProfile(_) => format!("{name} does not reference a profile"),
    }
}
