//! Finds unreadable values on which the verdict depends, in changed objects and in their possible
//! users.

use std::collections::HashSet;

use cpcap_analysis::embedded::CONTROLLER_MARKERS;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::resolution::effective_profile::first_unreadable_field;
use cpcap_analysis::uses::required_fields::{self, RequiredFields};
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::path::FieldPath;

use crate::plan::gaps::placeholders::PlaceholderReview;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair, removed_objects};
use crate::plan::results::question::{OpenQuestion, OpenReason};

/// An object and the path of an unreadable value.
type UnreadableValue<'a> = (&'a DecodedObject<'a>, FieldPath);

/// Returns one open question for each changed object that depends on unreadable values. A value
/// that one of `errors` rejects needs none, and neither does a placeholder that is left to `review`.
pub(crate) fn find_unreadable_values<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
    errors: &[Finding],
    mut review: Option<&mut PlaceholderReview<'_, 'a>>,
) -> Vec<OpenQuestion> {
    let before = &revisions.snapshots.old;
    let after = &revisions.snapshots.new;
    let mut objects = after.objects().iter().copied().chain(&before.input.items);
    if objects.all(required_fields::is_fully_readable) {
        return Vec::new();
    }
    // Objects that the change removes remain users until they are deleted.
    let removed = removed_objects(pairs);
    let profile_of = |item: &DecodedObject<'a>| revisions.referenced_profile(item);
    let errors = errors.iter().filter(|error| error.origin != Origin::Admission);
    let rejected: HashSet<_> =
        errors.map(|error| (error.subject_id(), error.field.clone())).collect();
    let mut questions = Vec::new();
    for pair in pairs.iter().filter(|pair| pair.is_selected_change()) {
        let Some(item) = pair.item() else {
            continue;
        };
        let required = match (pair.old, pair.new) {
            (Some(old), Some(new)) => RequiredFields::for_change(old, new),
            _ => RequiredFields::default(),
        };
        let mut values: Vec<UnreadableValue<'a>> = own_unreadable_values(pair, &required);
        let mut users = Vec::new();
        if matches!(item.body, ObjectSpec::Shoot(_)) {
            let is_validated = match (pair.old, pair.new) {
                (Some(old), Some(new)) => required_fields::needs_revalidation(old, new),
                (old, _) => old.is_none(),
            };
            let profile = if is_validated { profile_of(item) } else { None };
            let profiles = profile.into_iter().chain(profile.and_then(profile_of));
            values.extend(
                profiles.filter_map(|profile| Some((profile, first_unreadable_field(profile)?))),
            );
        } else {
            let is_new = pair.old.is_none();
            if pair.new.is_some()
                && let Some(parent) = profile_of(item)
            {
                let path =
                    if is_new { first_unreadable_field(parent) } else { required.first_of(parent) };
                values.extend(path.map(|path| (parent, path)));
            }
            if let Some(old) = pair.old {
                users.extend(after.unreadable_users(item, &required));
                users.extend(
                    before
                        .unreadable_users(old, &required)
                        .into_iter()
                        .filter(|(user, _)| removed.contains(&user.object_id())),
                );
            }
        }
        if let Some(review) = review.as_deref_mut() {
            leave_placeholders_to(review, pair, &mut values);
        }
        values.append(&mut users);
        let mut seen: HashSet<(ObjectId<'a>, FieldPath)> = HashSet::new();
        values.retain(|(item, path)| seen.insert((item.object_id(), path.clone())));
        values.retain(|(item, path)| {
            !rejected.contains(&(item.subject_id(), item.object.prefix.clone().join(path)))
        });
        if !values.is_empty() {
            if let Some(review) = review.as_deref_mut() {
                review.add_failure(item);
            }
            let name = |(owner, path): &UnreadableValue<'a>| {
                let value = required_fields::field_label(owner, path);
                if owner.key() == item.key() {
                    return value;
                }
                let kind = owner.object.kind.as_str();
                let name = owner.object.qualified();
                format!("{value} of {kind} {name}")
            };
            // Both revisions of an object can have the value.
            let names = values.iter().map(name);
            let mut named = HashSet::new();
            let names = names.filter(|name| named.insert(name.clone()));
            questions.push(OpenQuestion {
                why: OpenReason::Unreadable(names.collect()),
                subject: (**item.subject()).clone(),
                places: vec![item.name_at()],
                users: values
                    .iter()
                    .map(|(item, path)| required_fields::field_location(item, path))
                    .collect(),
            });
        }
    }
    questions
}

/// Removes the placeholders that do not make the result unknown: those that the change leaves alone,
/// and those of an object that does not exist yet.
fn leave_placeholders_to<'a>(
    review: &mut PlaceholderReview<'_, 'a>,
    pair: &ObjectPair<'a>,
    values: &mut Vec<UnreadableValue<'a>>,
) {
    if values.is_empty() {
        return;
    }
    let Some(new) = pair.new else {
        return;
    };
    let is_changed = pair.old.is_none_or(|old| {
        required_fields::changed_unreadable_field(new, Some(old)).is_some()
            || required_fields::changed_unreadable_field(old, Some(new)).is_some()
    });
    let may_harm = is_changed && review.may_exist(pair);
    values.retain(|(owner, _)| {
        let is_own =
            std::ptr::eq(*owner, new) || pair.old.is_some_and(|old| std::ptr::eq(*owner, old));
        if is_own && may_harm || !owner.lacks_only_placeholders() {
            return true;
        }
        if !matches!(owner.body, ObjectSpec::Shoot(_)) {
            review.add_profile(new, owner);
        }
        false
    });
}

/// Whether all unreadable values stand for what the controller of a ManagedCloudProfile adds.
fn has_only_synchronized_values(item: &DecodedObject<'_>) -> bool {
    let is_synchronized = |path: &FieldPath| {
        let text = item.source.slice(required_fields::field_location(item, path).span);
        CONTROLLER_MARKERS.iter().any(|marker| text.contains(marker))
    };
    item.source.embedding.is_some()
        && !item.unread.is_incomplete()
        && item.unread.values().all(is_synchronized)
}

/// The relevant unreadable values in a changed object. `required` lists the fields that its change
/// depends on.
fn own_unreadable_values<'a>(
    pair: &ObjectPair<'a>,
    required: &RequiredFields,
) -> Vec<UnreadableValue<'a>> {
    let value = |item: Option<&'a DecodedObject<'a>>, other| {
        let item = item?;
        required_fields::changed_unreadable_field(item, other).map(|path| (item, path))
    };
    // Nothing can use a new profile yet, so what its controller adds cannot do harm.
    if pair.old.is_none() && pair.new.is_some_and(has_only_synchronized_values) {
        return Vec::new();
    }
    let mut values: Vec<UnreadableValue<'a>> = value(pair.new, pair.old).into_iter().collect();
    // The content of a removed object is irrelevant. Only references to it matter.
    if pair.new.is_some() {
        values.extend(value(pair.old, pair.new));
    }
    if let (Some(old), Some(new)) = (pair.old, pair.new)
        && values.is_empty()
    {
        let path = if !matches!(new.body, ObjectSpec::Shoot(_)) {
            required.first_of(new)
        } else if required_fields::needs_revalidation(old, new) {
            required_fields::unreadable_update_field(new)
        } else {
            None
        };
        values.extend(path.map(|path| (new, path)));
    }
    values
}
