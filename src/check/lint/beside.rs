//! What is wrong with objects beside each other: those of one name.

use crate::analysis::landscape::pairing::Stored;
use crate::analysis::landscape::{Item, Landscape};
use crate::analysis::messages;
use crate::analysis::uses::hidden::{self, Asked};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::finding::Finding;
use crate::base::source::FileId;
use crate::base::yaml::Document;
use crate::check::lint::UnreadUser;
use crate::check::rules::{self, Check};

/// Judges objects that replace one of several stored ones, where nothing decides which.
pub(super) fn ambiguous(
    [landscape, stored]: [&Landscape<'_>; 2],
    pairs: &Stored<'_>,
    out: &mut Vec<Finding>,
) {
    // Another unreadable object may decide which belong together; what is unreadable is reported.
    if landscape.hides_objects || stored.hides_objects {
        return;
    }
    for of in &pairs.ambiguous {
        let Some(item) = of.new.first() else { continue };
        // So may an unknown part of these.
        let mut all = of.old.iter().chain(&of.new);
        if all.any(|item| !item.unread.is_empty()) {
            continue;
        }
        for rule in rules::all() {
            if let Check::Pairing(check) = rule.check {
                check(of, &mut rule.reporter_of(item, out));
            }
        }
    }
}

/// Judges objects that stand in their text once more.
pub(super) fn repeated(
    landscape: &Landscape<'_>,
    judged: impl Fn(FileId, &Document<'_>) -> bool,
    out: &mut Vec<Finding>,
) {
    for (item, last) in landscape.repeated() {
        if !judged(item.file, item.document) || !judged(last.file, last.document) {
            continue;
        }
        for rule in rules::all() {
            if let Check::Repeated(check) = rule.check {
                check(item, last, &mut rule.reporter_of(item, out));
            }
        }
    }
}

/// What may use something that a profile loses against the stored one: it could not be read, or does
/// not say so.
pub(super) fn unread_users<'a>(snapshot: &Snapshot<'a>, pairs: &Stored<'a>) -> Vec<UnreadUser> {
    let landscape = snapshot.input;
    let changes = |item: &&'a Item<'a>| {
        item.body.profile()?;
        let asked = Asked::of_change(pairs.of(item)?, item);
        (!asked.is_empty()).then_some((*item, asked))
    };
    let lose: Vec<(&Item<'_>, Asked)> = landscape
        .items
        .iter()
        .filter_map(|item| changes(&item))
        .collect();
    let Some((first, _)) = lose.first() else {
        return Vec::new();
    };
    let mut found = Vec::new();
    for (profile, asked) in &lose {
        for (user, path) in snapshot.unreadable_users(profile, asked) {
            found.push(UnreadUser {
                place: hidden::place(user, &path),
                what: format!(
                    "no file tells {} of {}",
                    hidden::untold(user, &path),
                    messages::object(user)
                ),
                profile: messages::object(profile),
            });
        }
    }
    // Syntax errors in the input are already reported as findings.
    let mut problems = landscape.input_problems();
    problems.retain(|problem| matches!(problem, Uncertainty::UnknownKind(_)));
    problems.extend(
        snapshot
            .context
            .input_problems()
            .into_iter()
            .filter(Uncertainty::hides_objects),
    );
    found.extend(
        problems
            .iter()
            .filter_map(Uncertainty::place)
            .map(|place| UnreadUser {
                place,
                what: "what stands here cannot be read".to_owned(),
                profile: messages::object(first),
            }),
    );
    found
}
