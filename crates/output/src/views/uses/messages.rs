//! The messages that the text and Markdown formats of `uses` share.

use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{
    format_document, join_truncated, join_with_commas, pluralize, truncate_list,
};
use cpcap_analysis::uses::{
    CONTROL_PLANE, EntryKind, EntryPresence, EntryUsage, EntryUser, ProfileUses, UsageKind,
};
use cpcap_base::limit::Limit;

use crate::views::uses::UsesView;

/// Longer lists of names are abbreviated.
const NAMED: usize = 3;

/// The note at the end of every report.
pub(super) const CAVEAT: &str =
    "Only the input was searched. Other Shoots and NamespacedCloudProfiles may use more entries.";

/// Returns the noun for a kind of entry.
pub(super) fn kind_noun(kind: EntryKind) -> &'static str {
    match kind {
        EntryKind::KubernetesVersion => "Kubernetes version",
        EntryKind::MachineImage => "machine image",
        EntryKind::ImageVersion => "image version",
        EntryKind::MachineType => "machine type",
        EntryKind::VolumeType => "volume type",
    }
}

/// Returns the heading for a kind of entry.
pub(super) fn kind_heading(kind: EntryKind) -> &'static str {
    match kind {
        EntryKind::KubernetesVersion => "Kubernetes versions",
        EntryKind::MachineImage => "Machine images",
        EntryKind::ImageVersion => "Image versions",
        EntryKind::MachineType => "Machine types",
        EntryKind::VolumeType => "Volume types",
    }
}

/// `NamespacedCloudProfile garden-x/name (parent aws)`
pub(super) fn format_title(profile: &ProfileUses<'_>) -> String {
    let parent = profile.parent.map(|parent| format!(" (parent {parent})")).unwrap_or_default();
    format!("{} {}{parent}", profile.item.object.kind.as_str(), profile.item.object.qualified())
}

/// Returns the profile's file and the number of objects that refer to it.
pub(super) fn format_subtitle(profile: &ProfileUses<'_>, view: &UsesView<'_>) -> String {
    let file = view.sources.get(profile.item.file).name();
    let through = profile.shoots.iter().filter(|shoot| shoot.through.is_some()).count();
    let mut users = Vec::new();
    if !profile.children.is_empty() {
        users.push(pluralize(profile.children.len(), "NamespacedCloudProfile"));
    }
    if !profile.shoots.is_empty() {
        let through = match through {
            0 => String::new(),
            count if count == profile.shoots.len() => " (indirectly)".to_owned(),
            count => format!(" ({count} indirectly)"),
        };
        users.push(format!("{}{through}", pluralize(profile.shoots.len(), "Shoot")));
    }
    let place = format_document(file, profile.item.document.index);
    if users.is_empty() {
        if profile.hides_users || profile.may_have_child {
            format!("{place}: usage cannot be determined")
        } else {
            format!("{place}: not used in the input")
        }
    } else {
        format!("{place}: used by {}", users.join(" and "))
    }
}

/// `gardenlinux 1592.1.0`
pub(super) fn entry_name(entry: &EntryUsage<'_>) -> String {
    let name = entry.key.name;
    if entry.key.image.is_empty() { name.to_owned() } else { format!("{} {name}", entry.key.image) }
}

const MAY_BE_USED: &str = "may be used by Shoots that do not specify a full version";

const MAINTAINED: &str = "may be used by Shoots that maintenance has updated";

const HIDDEN: &str = "may be used by unreadable or incomplete objects";

const BY_CHILD: &str = "may be used by Shoots whose NamespacedCloudProfile is not in the input";

/// The reasons why usage can be uncertain, from narrowest to broadest.
pub(super) const UNCERTAINTY_NOTES: [&str; 4] = [MAINTAINED, MAY_BE_USED, BY_CHILD, HIDDEN];

/// Returns the broadest reason why an entry's usage is uncertain.
pub(super) fn uncertainty_note(entry: &EntryUsage<'_>) -> Option<&'static str> {
    let reasons = [
        entry.is_maintenance_target,
        entry.may_be_used,
        entry.may_be_used_by_child,
        entry.is_hidden,
    ];
    let mut reasons = UNCERTAINTY_NOTES.into_iter().zip(reasons).rev();
    reasons.find_map(|(note, applies)| applies.then_some(note))
}

/// Returns a note for an entry that is not listed in the profile.
pub(super) fn presence_note(presence: EntryPresence) -> Option<&'static str> {
    match presence {
        EntryPresence::Listed => None,
        EntryPresence::Missing => Some("not in the profile"),
        EntryPresence::Prefix => Some("version prefix"),
    }
}

/// Disambiguates objects with the same name by their file.
pub(super) struct ObjectNamer<'v> {
    view: UsesView<'v>,
    /// The number of objects with each name.
    known: BTreeMap<String, usize>,
}

impl<'v> ObjectNamer<'v> {
    pub(super) fn new(view: UsesView<'v>, users: &[&'v DecodedObject<'v>]) -> Self {
        let mut known = BTreeMap::new();
        let mut users = users.to_vec();
        users.dedup_by(|a, b| a.is_same_object(b));
        for user in users {
            *known.entry(user.object.qualified()).or_default() += 1;
        }
        Self { view, known }
    }

    /// Returns an object's name, and its location if the name is not unique.
    pub(super) fn name_and_location(&self, user: &DecodedObject<'_>) -> (String, Option<String>) {
        let name = user.object.qualified();
        let is_ambiguous = self.known.get(&name).is_some_and(|number| *number > 1);
        let place = is_ambiguous.then(|| {
            let file = self.view.sources.get(user.file).name();
            format_document(file, user.document.index)
        });
        (name, place)
    }
}

/// Lists the NamespacedCloudProfiles, then the Shoots.
pub(super) fn list_users(users: &[EntryUser<'_>], view: UsesView<'_>) -> String {
    let children = list_children(users, view);
    let shoots = list_shoots(users, view);
    if children.is_empty() || shoots.is_empty() {
        children + &shoots
    } else {
        format!("{children}; {shoots}")
    }
}

/// Returns a sentence such as `Used by garden-x/a (pool1)`.
pub(super) fn describe_usage(entry: &EntryUsage<'_>, view: UsesView<'_>) -> String {
    let used = if entry.users.is_empty() {
        "Not used in the input".to_owned()
    } else {
        format!("Used by {}", list_users(&entry.users, view))
    };
    match uncertainty_note(entry) {
        Some(note) => format!("{used}; {note}"),
        None => used,
    }
}

/// Lists the NamespacedCloudProfiles, such as `garden-x/a (adjusts)`.
pub(super) fn list_children(users: &[EntryUser<'_>], view: UsesView<'_>) -> String {
    let mut overrides: Vec<_> = users
        .iter()
        .filter_map(|user| match user.how {
            UsageKind::Child(relation) => Some((user.item, relation.code())),
            UsageKind::Shoot { .. } => None,
        })
        .collect();
    overrides.dedup_by_key(|(item, relation)| (item.object_id(), *relation));
    let items: Vec<&DecodedObject<'_>> = overrides.iter().map(|(item, _)| *item).collect();
    let namer = ObjectNamer::new(view, &items);
    let names = overrides.iter().map(|(item, relation)| {
        let (name, place) = namer.name_and_location(item);
        let place = place.map_or_else(String::new, |place| format!("{place}; "));
        format!("{name} ({place}{relation})")
    });
    format_list("NamespacedCloudProfile", view.expand, names)
}

/// Lists the Shoots with their pools, such as `garden-x/a (pool1, pool2)`.
pub(super) fn list_shoots(users: &[EntryUser<'_>], view: UsesView<'_>) -> String {
    let expand = view.expand;
    let shoot_entries: Vec<&EntryUser<'_>> =
        users.iter().filter(|user| matches!(user.how, UsageKind::Shoot { .. })).collect();
    let groups: Vec<_> = shoot_entries.chunk_by(|a, b| a.item.is_same_object(b.item)).collect();
    let items: Vec<&DecodedObject<'_>> = groups.iter().map(|group| group[0].item).collect();
    let namer = ObjectNamer::new(view, &items);
    let names = groups.iter().map(|group| {
        let (name, place) = namer.name_and_location(group[0].item);
        let mut pools: Vec<&str> = group.iter().filter_map(|user| pool_name(user)).collect();
        if !pools.is_empty() && group.iter().any(|user| is_control_plane(user)) {
            pools.insert(0, CONTROL_PLANE);
        }
        let limit = Limit::unless(expand, NAMED);
        let written = group
            .iter()
            .find_map(|user| user.written)
            .map(|written| format!("resolved from {written}"));
        let pools = (!pools.is_empty()).then(|| truncate_list(&pools, limit, "").join(", "));
        let inside: Vec<String> = place.into_iter().chain(pools).chain(written).collect();
        if inside.is_empty() { name } else { format!("{name} ({})", inside.join("; ")) }
    });
    format_list("Shoot", expand, names)
}

/// Returns the worker pool that a use refers to.
pub(super) fn pool_name<'t>(user: &EntryUser<'t>) -> Option<&'t str> {
    user.pool().map(|(_, pool)| pool).filter(|pool| !pool.is_empty())
}

/// Returns whether the use is by the control plane rather than a pool.
fn is_control_plane(user: &EntryUser<'_>) -> bool {
    matches!(user.how, UsageKind::Shoot { pool: None, .. })
}

/// Joins names, abbreviating a long list.
fn format_list(noun: &str, expand: bool, names: impl ExactSizeIterator<Item = String>) -> String {
    let total = names.len();
    if expand || total <= NAMED {
        return join_with_commas(&names.collect::<Vec<_>>());
    }
    let names = join_truncated(names, NAMED - 1, NAMED);
    format!("{}: {names}", pluralize(total, noun))
}

/// Lists the objects whose profile is missing, if any.
pub(super) fn describe_dangling(view: &UsesView<'_>) -> Option<String> {
    let references = &view.uses.dangling;
    if references.is_empty() {
        return None;
    }
    let items: Vec<&DecodedObject<'_>> = references.iter().map(|dangling| dangling.item).collect();
    let namer = ObjectNamer::new(*view, &items);
    let names = references.iter().map(|dangling| {
        let (name, place) = namer.name_and_location(dangling.item);
        format!(
            "{} {name}{} → {} {}",
            dangling.item.object.kind.as_str(),
            place.map_or_else(String::new, |place| format!(" ({place})")),
            dangling.kind,
            dangling.name
        )
    });
    let lead = if references.len() == 1 {
        "refers to a profile that is"
    } else {
        "refer to profiles that are"
    };
    Some(format!(
        "{} {lead} not in the input: {}",
        pluralize(references.len(), "object"),
        format_list("object", view.expand, names)
    ))
}
