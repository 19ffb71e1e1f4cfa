//! Describes an [`Uncertainty`] in one line, for the commands that do not report findings.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::resolution::effective_profile::MissingParent;
use cpcap_analysis::uses::required_fields;
use cpcap_analysis::{Uncertainty, messages};
use cpcap_base::advice::Advice;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{Source, Sources};

use crate::rules::yaml::parse_failure;

fn refer_to_lint(source: &Source) -> String {
    format!("run {} for details", Advice::lint_source(source))
}

/// Says what cannot be determined, where, and what to do about it.
#[must_use]
pub fn describe_uncertainty(uncertainty: &Uncertainty<'_>, sources: &Sources) -> String {
    match uncertainty {
        Uncertainty::UnreadableDocument(place) => {
            let help = refer_to_lint(sources.get(place.file));
            format!("{}: cannot parse this document; {help}", sources.place_of(*place))
        }
        Uncertainty::MissingSeparator { place, ignores_second } => format!(
            "{}: missing `---` before this manifest, so it {}",
            sources.place_of(*place),
            if *ignores_second { "is ignored" } else { "overwrites the previous one" }
        ),
        Uncertainty::UnknownKind(place) => format!(
            "{}: unrecognized apiVersion or kind in what may be a Shoot or a profile; {}",
            sources.place_of(*place),
            refer_to_lint(sources.get(place.file))
        ),
        Uncertainty::UnreadableField(object, path) => describe_field(object, path, sources),
        Uncertainty::DuplicateObject(copies) => messages::describe_duplicates(copies, sources),
        Uncertainty::MissingProfile(object) => describe_missing_profile(object),
        Uncertainty::AmbiguousProfile(ambiguity) => {
            messages::describe_ambiguous_profile(ambiguity, sources)
        }
        Uncertainty::PartialVersion(shoot) => format!(
            "{} does not specify a full version, so the version it runs is unknown",
            messages::describe_object(shoot)
        ),
        Uncertainty::NoShoots(profile) => format!(
            "the input has no Shoots for {}; add them with --with",
            messages::describe_object(profile)
        ),
    }
}

fn describe_field(object: &DecodedObject<'_>, path: &FieldPath, sources: &Sources) -> String {
    let name = messages::describe_object(object);
    let help = refer_to_lint(object.source);
    // After a syntax error the field may simply be absent, so the error is the useful location.
    if object.document.incomplete
        && let Some((span, reason)) = parse_failure(object.document, object.source.text())
    {
        let place = object.source.place_of(span.start);
        return format!("{place}: cannot parse the rest of {name} ({reason}); {help}");
    }
    let place = sources.place_of(required_fields::field_location(object, path));
    if object.unread.is_empty() && required_fields::invalid_reference(object).as_ref() == Some(path)
    {
        return format!(
            "{place}: {name} has no valid profile reference at {path}, so it may use any profile"
        );
    }
    let field = required_fields::field_label(object, path);
    format!("{place}: cannot read {field} of {name}; {help}")
}

fn describe_missing_profile(object: &DecodedObject<'_>) -> String {
    let name = messages::describe_object(object);
    match &object.body {
        ObjectSpec::NamespacedCloudProfile(child) => {
            let parent = *child.parent.name;
            MissingParent { item: object, parent }.to_string()
        }
        ObjectSpec::Shoot(Some(reference)) if !reference.name.is_empty() => {
            let kind = if reference.kind.is_empty() { "CloudProfile" } else { *reference.kind };
            format!(
                "{name}: {kind} `{}` is not in the input; add its file with --with",
                *reference.name
            )
        }
        ObjectSpec::Shoot(_) | ObjectSpec::CloudProfile(_) => {
            format!("{name} does not reference a profile")
        }
    }
}
