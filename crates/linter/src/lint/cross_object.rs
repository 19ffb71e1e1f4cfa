//! Checks that involve several objects: duplicates, ambiguous updates and unreadable users.

use cpcap_analysis::landscape::Landscape;
use cpcap_analysis::landscape::pairing::StoredObjects;
use cpcap_analysis::messages;
use cpcap_analysis::uses::required_fields::{self, RequiredFields};
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_base::finding::Finding;
use cpcap_base::source::FileId;
use cpcap_base::yaml::YamlDocument;

use crate::lint::UnreadableUser;
use crate::rules::{self, RuleCheck};

/// Reports objects that could update any of several stored objects.
pub(super) fn report_ambiguous_updates(
    [landscape, stored]: [&Landscape<'_>; 2],
    pairs: &StoredObjects<'_>,
    out: &mut Vec<Finding>,
) {
    // An unreadable object might resolve the ambiguity, and is reported anyway.
    if landscape.hides_objects || stored.hides_objects {
        return;
    }
    for group in &pairs.ambiguous {
        let Some(item) = group.new.first() else {
            continue;
        };
        // So might an unreadable field.
        let mut objects = group.old.iter().chain(&group.new);
        if objects.any(|item| !item.unread.is_empty()) {
            continue;
        }
        for rule in rules::all() {
            if let RuleCheck::Pairing(check) = rule.check {
                check(group, &mut rule.object_reporter(item, out));
            }
        }
    }
}

/// Reports objects that a file defines more than once.
pub(super) fn report_duplicates(
    landscape: &Landscape<'_>,
    is_linted: impl Fn(FileId, &YamlDocument<'_>) -> bool,
    out: &mut Vec<Finding>,
) {
    for (item, last) in landscape.repeated() {
        if !is_linted(item.file, item.document) || !is_linted(last.file, last.document) {
            continue;
        }
        for rule in rules::all() {
            if let RuleCheck::Repeated(check) = rule.check {
                check(item, last, &mut rule.object_reporter(item, out));
            }
        }
    }
}

/// Finds the unreadable documents and fields that may refer to an entry that an update removes.
pub(super) fn find_unreadable_users<'a>(
    snapshot: &Snapshot<'a>,
    pairs: &StoredObjects<'a>,
) -> Vec<UnreadableUser> {
    let landscape = snapshot.input;
    let mut shrinking = Vec::new();
    for item in &landscape.items {
        if item.body.profile().is_some()
            && let Some(stored) = pairs.of(item)
            && !stored.is_same_object(item)
        {
            let required = RequiredFields::for_change(stored, item);
            if !required.is_empty() {
                shrinking.push((item, required));
            }
        }
    }
    let Some((first, _)) = shrinking.first() else {
        return Vec::new();
    };
    let mut users = Vec::new();
    for (profile, required) in &shrinking {
        for (user, path) in snapshot.unreadable_users(profile, required) {
            users.push(UnreadableUser {
                place: required_fields::field_location(user, &path),
                what: format!(
                    "cannot determine {} of {}",
                    required_fields::field_label(user, &path),
                    messages::describe_object(user)
                ),
                profile: messages::describe_object(profile),
            });
        }
    }
    // Syntax errors in the input are already reported as findings.
    let mut problems = landscape.input_problems();
    problems.retain(|problem| matches!(problem, Uncertainty::UnknownKind(_)));
    problems
        .extend(snapshot.context.input_problems().into_iter().filter(Uncertainty::hides_objects));
    for place in problems.iter().filter_map(Uncertainty::place) {
        users.push(UnreadableUser {
            place,
            what: "the document is unreadable".to_owned(),
            profile: messages::describe_object(first),
        });
    }
    users
}
