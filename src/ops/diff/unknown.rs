//! Finds unreadable values on which the verdict depends, in changed objects and in their possible
//! users.

use std::collections::BTreeSet;

use crate::analysis::landscape::pairing::Standing;
use crate::analysis::landscape::{Body, Item};
use crate::analysis::resolution::usable::first_unread;
use crate::analysis::uses::hidden::{self, Asked};
use crate::base::model::path::FieldPath;
use crate::base::ordering::CollectOrdered as _;
use crate::ops::diff::State;
use crate::ops::diff::objects::{Landscapes, Pair};
use crate::ops::diff::open_questions::{Open, Why};

/// An object and the path of an unreadable value.
type Value<'a> = (&'a Item<'a>, FieldPath);

/// Returns one open question for each changed object that depends on unreadable values.
pub(super) fn open<'a>(all: &[Pair<'a>], landscapes: &Landscapes<'a>) -> Vec<Open> {
    let [before, after] = &landscapes.snapshots;
    let mut objects = after.objects().iter().copied().chain(&before.input.items);
    if objects.all(hidden::is_clear) {
        return Vec::new();
    }
    // Objects that the change removes remain users until they are deleted.
    let removed: BTreeSet<Standing<'a>> = all
        .iter()
        .filter(|pair| pair.state == State::Removed)
        .filter_map(|pair| Some(pair.old?.standing()))
        .collect_ordered();
    let (items, index) = (after.objects(), after.index());
    let profile_of = |item: &Item<'a>| items.get(index.referred_by(item)?).copied();
    let mut found = Vec::new();
    let changes = |pair: &&Pair<'a>| pair.asked && pair.state != State::Same;
    for pair in all.iter().filter(changes) {
        let Some(item) = pair.new.or(pair.old) else {
            continue;
        };
        let asked = match (pair.old, pair.new) {
            (Some(old), Some(new)) => Asked::of_change(old, new),
            _ => Asked::default(),
        };
        let mut values: Vec<Value<'a>> = own(pair, &asked);
        if matches!(item.body, Body::Shoot(_)) {
            let is_judged = match (pair.old, pair.new) {
                (Some(old), Some(new)) => hidden::is_judged_anew(old, new),
                (old, _) => old.is_none(),
            };
            let profile = profile_of(item).filter(|_| is_judged);
            let both = [profile, profile.and_then(profile_of)]
                .into_iter()
                .flatten();
            values.extend(both.filter_map(|profile| Some((profile, first_unread(profile)?))));
        } else {
            let is_new = pair.old.is_none();
            let parent = profile_of(item).filter(|_| pair.new.is_some());
            values.extend(parent.and_then(|parent| {
                let path = match is_new {
                    true => first_unread(parent),
                    false => asked.first_of(parent),
                };
                Some((parent, path?))
            }));
            if let Some(old) = pair.old {
                values.extend(after.unreadable_users(item, &asked));
                let former_users = before.unreadable_users(old, &asked).into_iter();
                values.extend(former_users.filter(|(user, _)| removed.contains(&user.standing())));
            }
        }
        let mut seen: BTreeSet<(Standing<'a>, FieldPath)> = BTreeSet::new();
        values.retain(|(item, path)| seen.insert((item.standing(), path.clone())));
        if !values.is_empty() {
            let name = |(owner, path): &Value<'a>| {
                let value = hidden::untold(owner, path);
                if owner.standing() == item.standing() {
                    return value;
                }
                let (kind, name) = (owner.object.kind.as_str(), owner.object.qualified());
                format!("{value} of {kind} {name}")
            };
            found.push(Open {
                why: Why::Unreadable(values.iter().map(name).collect()),
                subject: (**item.subject()).clone(),
                places: vec![item.name_at()],
                users: values
                    .iter()
                    .map(|(item, path)| hidden::place(item, path))
                    .collect(),
            });
        }
    }
    found
}

/// The relevant unreadable values in a changed object. `asked` lists the fields that its change
/// depends on.
fn own<'a>(pair: &Pair<'a>, asked: &Asked) -> Vec<Value<'a>> {
    let value = |item: Option<&'a Item<'a>>, other| {
        let item = item?;
        Some((item, hidden::changed(item, other)?))
    };
    // The content of a removed object is irrelevant. Only references to it matter.
    let before = pair.old.filter(|_| pair.new.is_some());
    let mut values: Vec<Value<'a>> = value(pair.new, pair.old).into_iter().collect();
    values.extend(value(before, pair.new));
    if let (Some(old), Some(new)) = (pair.old, pair.new)
        && values.is_empty()
    {
        let path = if matches!(new.body, Body::Shoot(_)) {
            hidden::is_judged_anew(old, new)
                .then(|| hidden::of_update(new))
                .flatten()
        } else {
            asked.first_of(new)
        };
        values.extend(path.map(|path| (new, path)));
    }
    values
}
