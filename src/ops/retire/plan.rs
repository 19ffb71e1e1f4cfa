//! Assembles a retirement plan: the next edit, and its effect on maintenance.

use std::collections::{BTreeMap, BTreeSet};

use super::effects::lost_upgrade_paths;
use super::next_edit::NextEdit;
use super::selection::{require_unambiguous, select_profile};
use super::usage::EntryUsage;
use super::{
    Mover, Refused, Request, Retirement, State, Texts, announce, expiration, spec_of, version_of,
};
use crate::analysis::landscape::{Item, read};
use crate::analysis::resolution::prepared::Prepared;
use crate::analysis::resolution::references::shoots_near;
use crate::analysis::resolution::referred::Referred;
use crate::analysis::resolution::usable::{DECISIVE, Usable};
use crate::analysis::uses::{Key, What, versions};
use crate::analysis::{Manifests, messages};
use crate::base::config::{Preview, Settings};
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::source::{FileId, Place};
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::ops::diff::diff;
use crate::ops::maintain::{self, StuckAnswer};

/// Like [`super::retire`]. `report` also receives the Shoots that lose their upgrade path.
pub(crate) fn plan_retirement<T>(
    texts: Texts<'_>,
    request: Request<'_>,
    allow_removal: bool,
    settings: &Settings,
    report: impl FnOnce(&Retirement<'_>, Vec<String>) -> T,
) -> Result<T, Refused> {
    let (sources, entry, now) = (texts.sources, request.entry, settings.now);
    let files = read(sources, texts.inputs);
    let manifests = Manifests::new(&files, &[]);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let uses = snapshot.uses(now);
    let primary: BTreeSet<FileId> = files
        .iter()
        .take(texts.asked)
        .map(|file| file.file)
        .collect();
    let profile = select_profile(&uses.profiles, request, &primary, sources)?;
    require_unambiguous(profile, &snapshot, &primary)?;
    let item = profile.item;
    let spec = spec_of(item).ok_or_else(|| messages::undecodable(&messages::object(item)))?;
    let usage = EntryUsage::new(&snapshot, profile, entry);
    let mut edit = NextEdit::new(item, spec, &usage, request, allow_removal, settings);
    let edited = edit.validate(item, sources, &files, settings);
    let stranded = match edit.state {
        State::Removable => lost_upgrade_paths(profile, spec, entry, now),
        _ => Vec::new(),
    };

    let deprecated = edit.text.as_ref().and_then(|_| edited.parse().pop());
    let new_files = files.iter().map(|file| match &deprecated {
        Some(new) if file.file == item.file => new,
        _ => file,
    });
    let new_manifests = Manifests::with_preview(new_files, [], Preview::default());
    let new_snapshot = new_manifests.snapshot(&edited.sources, &settings.provider_rules);
    let old_matchers = snapshot.referred().matchers(Preview::default());
    let new_matchers = new_snapshot.referred().matchers(Preview::default());
    let old_profiles = Prepared::all(&old_matchers, now);
    let new_profiles = Prepared::all(&new_matchers, now);
    let (old_items, new_items) = (&snapshot.input.items, &new_snapshot.input.items);
    let (shoots, unjudged) = affected_shoots(&usage, old_items, |index| {
        let old = profile_of(&old_items[index], snapshot.referred(), &old_profiles);
        let item = new_items.get(index)?;
        old.zip(profile_of(item, new_snapshot.referred(), &new_profiles))
    });
    let index = old_items.iter().position(|old| std::ptr::eq(old, item));
    let usable = index.and_then(|index| new_snapshot.profile_for(new_items.get(index)?).ok());
    let version = version_of(spec, entry);
    let classification = version.map(|version| version.classification_at(now));
    let others = other_versions(spec, entry, now);
    let nearby_shoot = shoots_near(item, snapshot.objects(), sources).next();
    let (file, span) = (item.file, announce::place(spec, entry));
    let retirement = Retirement {
        sources: &edited.sources,
        profile: item,
        entry,
        place: Place { file, span },
        classification,
        expires: version.and_then(expiration),
        is_editable: edit.is_possible(),
        state: edit.state,
        date: edit.date,
        until: edit.until,
        text: edit.text,
        refused: edit.rejections,
        lost: edit.lost_comments,
        removal: edit.removal,
        errors: edit.existing_errors,
        remaining: edit.remaining_errors,
        shoots,
        unjudged,
        is_open: usage.is_uncertain(),
        children: usage.children,
        dangling: usage.orphaned_shoots,
        hides_users: usage.hides_users,
        untold: usage.unreadable_fields,
        knows_shoots: usage.knows_shoots,
        may_be_used: usage.may_be_used,
        hides_objects: snapshot.input.hides_users(),
        is_highest: classification.is_some_and(|current| current == Classification::Supported)
            && is_above(entry.name, &others),
        are_elsewhere: uses.shoots > 0 && nearby_shoot.is_none(),
        others,
        stuck: usable.map_or_else(Vec::new, |usable| missing_upgrade_paths(usable, entry, now)),
        diff: None,
    };
    if edited.copies.is_empty() {
        return Ok(report(&retirement, stranded));
    }
    Ok(diff(edited.revisions(texts.inputs), settings, |diff| {
        let diff = Some(diff);
        report(&Retirement { diff, ..retirement }, stranded)
    }))
}

/// Splits the entry's Shoots by whether their maintenance can be simulated. `profiles` returns a
/// Shoot's profile before and after the edit.
fn affected_shoots<'a>(
    usage: &EntryUsage<'a>,
    items: &'a [Item<'a>],
    profiles: impl Fn(usize) -> Option<(&'a Prepared<'a>, &'a Prepared<'a>)>,
) -> (Vec<Mover<'a>>, Vec<&'a Item<'a>>) {
    let (mut shoots, mut unknown) = (Vec::new(), Vec::new());
    for (index, (control_plane, pools)) in &usage.shoots {
        let item = &items[*index];
        match item.shoot().zip(profiles(*index)) {
            // The stored Shoot was defaulted before the edit.
            Some((shoot, (before, profile))) => shoots.push(Mover {
                item,
                stored: before.stored(&shoot).shoot,
                profile,
                whole: *control_plane,
                pools: pools.clone(),
            }),
            None => unknown.push(item),
        }
    }
    (shoots, unknown)
}

fn missing_upgrade_paths<'a>(
    usable: &Usable<'a>,
    entry: Key<'_>,
    now: Time,
) -> Vec<StuckAnswer<'a>> {
    let matcher = Matcher::new(&usable.profile);
    let image = (entry.what != What::KubernetesVersion).then_some(entry.image);
    maintain::stuck(&Maintenance::new(&matcher), now)
        .filter(|stuck| (stuck.image, stuck.version) == (image, entry.name))
        .collect()
}

/// Returns a Shoot's profile, if all fields that affect its versions are readable.
fn profile_of<'p, 'v>(
    shoot: &Item<'v>,
    referred: &Referred<'v>,
    prepared: &'p BTreeMap<usize, Prepared<'v>>,
) -> Option<&'p Prepared<'v>> {
    let (at, found) = referred.of(shoot)?;
    let usable = found.as_ref().ok()?;
    let is_read = shoot.unread.is_empty() && usable.unread(DECISIVE).is_none();
    prepared.get(&at).filter(|_| is_read)
}

/// Whether a version is higher than all others.
fn is_above(name: &str, others: &[&str]) -> bool {
    let version = Version::parse(name);
    version.is_some() && others.iter().all(|other| Version::parse(other) < version)
}

/// Returns the other supported versions, as targets for a manual upgrade.
fn other_versions<'t>(spec: &CloudProfile<'t>, entry: Key<'_>, now: Time) -> Vec<&'t str> {
    versions(spec, entry)
        .filter(|version| *version.version != entry.name)
        .filter(|version| {
            let current = version.classification_at(now);
            current.is_active()
                && current != Classification::Preview
                && current != Classification::Deprecated
        })
        .map(|version| *version.version)
        .collect()
}
