//! Describes objects and uncertainties, and abbreviates lists of names.

use std::fmt::Display;

use cpcap_analysis::embedded::SYNCHRONIZED_HELP;
use cpcap_analysis::embedded::synchronized::is_in_incomplete_profile;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::placeholders::{PLACEHOLDER_HELP, has_placeholder};
use cpcap_analysis::messages::{self, join_with_and, join_with_commas, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::qualified_name;
use cpcap_base::source::{Place, Sources};
use cpcap_compare::impact::{AffectedPool, Impact};
use cpcap_compare::plan::{
    ChangeState, ChangedObject, DanglingReferences, OpenQuestion, OpenReason,
};
use cpcap_compare::verdict::Category;

use crate::findings::format_counts;
use crate::views::short_artifact_name;

/// Longer lists of names are abbreviated.
pub(super) const MAX_NAMES: usize = 4;

/// Explains why the verdict is unknown, and how to resolve that.
pub(super) fn describe_question(question: &OpenQuestion, sources: &Sources) -> String {
    let subject = question.subject.kind_and_name();
    let places = format_locations(&question.places, sources);
    let users = format_locations(&question.users, sources);
    let count_users = |noun| pluralize(question.users.len(), noun);
    match &question.why {
        OpenReason::Pairing(ambiguous) => {
            messages::describe_ambiguous_pairing(ambiguous, sources).text
        }
        OpenReason::NoShoots { removed, elsewhere } => {
            let text = describe_missing_shoots(*removed, *elsewhere, sources);
            format!("{subject} ({places}): {text}")
        }
        OpenReason::RemovedUsers => format!(
            "{subject} ({places}): the removed entries are used by {} that the change also deletes \
             ({users}). Wait for the deletion to finish before you apply the profile",
            count_users("object"),
        ),
        OpenReason::MissingProfiles(profiles) => {
            let profiles = profiles.iter().map(|name| format!("NamespacedCloudProfile {name}"));
            format!(
                "{subject} ({places}): {} ({users}) may be affected through a profile that \
                 is not in the input. Pass {} with --with",
                count_users("Shoot"),
                name_list(profiles, "NamespacedCloudProfile", false),
            )
        }
        OpenReason::UnnamedVersions { versions, by_pools, by_maintenance: true } => format!(
            "{subject}: the change removes {} ({places}), to which maintenance has probably updated \
             {} ({users}). Use --live or --stored to see what runs, or let the version expire first",
            messages::join_with_and(versions),
            count_users(if *by_pools { "worker pool" } else { "Shoot" }),
        ),
        OpenReason::UnnamedVersions { versions, by_pools, .. } => format!(
            "{subject}: the change removes {} ({places}). This may affect {} whose exact version is \
             unknown ({users}). Set the full version in the manifest, or use Shoots exported \
              from the cluster",
            messages::join_with_and(versions),
            count_users(if *by_pools { "worker pool" } else { "Shoot" }),
        ),
        OpenReason::Unreadable(values) => format!(
            "{subject} ({places}): the result depends on {} ({users}), which cannot be determined. {}",
            name_list(values, "value", false),
            advise_on_unreadable_values(&question.users, sources),
        ),
        OpenReason::Reference => format!(
            "{subject} is defined at {places}, so the reference in {} is ambiguous ({users}). {}",
            count_users("object"),
            if question.is_in_one_file() {
                "Keep only one definition"
            } else {
                "Keep each landscape in its own directory, or run `cpcap init` to list them"
            },
        ),
    }
}

fn advise_on_unreadable_values(places: &[Place], sources: &Sources) -> String {
    if places.iter().any(|place| has_placeholder(sources.get(place.file), place.span)) {
        format!("To check it, {PLACEHOLDER_HELP}")
    } else if !places.iter().all(|place| is_in_incomplete_profile(*place, sources)) {
        "Fix or render the file, or exclude it".to_owned()
    } else if sources.deployment().stored_files.is_empty() {
        format!("To check it, {SYNCHRONIZED_HELP}")
    } else {
        "The export does not show what the ManagedCloudProfile synchronizes after this change, so \
         review it by hand"
            .to_owned()
    }
}

pub(super) fn describe_missing_shoots(removed: bool, elsewhere: bool, sources: &Sources) -> String {
    let advice = advise_on_missing_shoots(elsewhere, sources);
    let reason = if removed {
        "The change also removes all Shoots of this landscape; wait until they are deleted \
         before you apply the profile"
            .to_owned()
    } else if elsewhere {
        format!(
            "The Shoots in the input belong to a closer profile with the same name; {advice}, or \
             compare the files in their landscape directory"
        )
    } else {
        format!("The input has no Shoots for this profile; {advice}")
    };
    format!("the removed entries may still be in use. {reason}")
}

/// How to supply the Shoots of a profile. `elsewhere` means that those in the input belong to
/// another profile with the same name.
fn advise_on_missing_shoots(elsewhere: bool, sources: &Sources) -> &'static str {
    if elsewhere {
        "pass this profile's Shoots with --with"
    } else if sources.deployment().exports.is_empty() {
        "pass them with --stored or --live"
    } else {
        "check that the live objects are from the right garden cluster"
    }
}

fn format_locations(places: &[Place], sources: &Sources) -> String {
    let places = places.iter().map(|place| sources.place_of(*place));
    messages::join_with_and(&messages::truncate_list(places, MAX_NAMES, ""))
}

/// Returns `Shoot garden-shop/web`.
pub(super) fn object_name(item: &DecodedObject<'_>) -> String {
    format!("{} {}", item.object.kind.as_str(), item.object.qualified())
}

/// Returns `CloudProfile aws`, followed by the file if another object has the same name.
pub(super) fn object_title(object: &ChangedObject<'_>, sources: &Sources) -> String {
    let item = object.item;
    let mut title = object_name(item);
    if object.has_namesake {
        let file = sources.get(item.file).name();
        title += &format!(" ({})", messages::format_document(file, item.document.index));
    }
    if object.state == ChangeState::Same {
        title += " (inherited from its parent)";
    }
    title
}

/// Warns that applying an object under a new name does not update the old one.
pub(super) fn describe_rename(
    title: &str,
    previous: &DecodedObject<'_>,
    referrers: &DanglingReferences<'_>,
    expand: bool,
) -> String {
    let previous = previous.object.qualified();
    let mut text = format!(
        "{title} was compared with {previous}. The names differ, so applying it creates a second \
         object and leaves {previous} unchanged"
    );
    if !referrers.is_empty() {
        text += &format!(
            ". Before you delete {previous}, note that {}",
            remaining_references(referrers, expand)
        );
    }
    text
}

/// Lists the objects that still refer to a deleted profile.
pub(super) fn remaining_references(referrers: &DanglingReferences<'_>, expand: bool) -> String {
    let list = |items: &[&DecodedObject<'_>], noun: &str| {
        let duplicates = messages::names_in_several_files(
            items.iter().map(|item| (item.object.qualified(), item.file)),
        );
        let names = items.iter().map(|item| match item.object.qualified() {
            name if duplicates.contains(&name) => format!("{name} ({})", item.source.name()),
            name => name,
        });
        name_list(names, noun, expand)
    };
    let mut parts = Vec::new();
    if !referrers.shoots.is_empty() {
        let shoots = list(&referrers.shoots, "Shoot");
        parts.push(format!(
            "its finalizer blocks the deletion until you move {shoots} to another profile"
        ));
    }
    if !referrers.children.is_empty() {
        let children = list(&referrers.children, "NamespacedCloudProfile");
        parts.push(format!("it is still the parent of {children}"));
    }
    parts.join("; ")
}

/// Returns `a, b`, or `7 regions (a, b, c, …)` for a long list.
pub(super) fn name_list(
    names: impl IntoIterator<Item = impl AsRef<str>, IntoIter: ExactSizeIterator>,
    noun: &str,
    expand: bool,
) -> String {
    let names = names.into_iter();
    if expand || names.len() <= MAX_NAMES {
        return join_with_commas(&names.collect::<Vec<_>>());
    }
    let total = pluralize(names.len(), noun);
    let first: Vec<_> = names.take(MAX_NAMES - 1).collect();
    format!("{total} ({}, …)", join_with_commas(&first))
}

/// Returns `old → new`.
pub(crate) fn format_transition<T: Display>(before: Option<T>, after: Option<T>) -> String {
    let describe =
        |value: Option<T>| value.map_or_else(|| "none".into(), |value| value.to_string());
    format!("{} → {}", describe(before), describe(after))
}

/// Returns `ami-1 → ami-2`.
pub(super) fn artifact_transition(before: Option<&str>, after: Option<&str>) -> String {
    format_transition(before.map(short_artifact_name), after.map(short_artifact_name))
}

/// Like [`artifact_transition`], without the leading and trailing segments that two paths share.
pub(super) fn abbreviate_artifact_transition(before: Option<&str>, after: Option<&str>) -> String {
    let Some((old, new)) = before.zip(after).filter(|(old, new)| old != new) else {
        return artifact_transition(before, after);
    };
    let old: Vec<&str> = old.split('/').collect();
    let new: Vec<&str> = new.split('/').collect();
    let limit = old.len().min(new.len()) - 1;
    let is_shared = |(old, new): &(&&str, &&str)| old == new;
    let leading = old.iter().zip(&new).take(limit).take_while(is_shared).count();
    let from_end = old.iter().rev().zip(new.iter().rev());
    let trailing = from_end.take(limit - leading).take_while(is_shared).count();
    let abbreviate = |segments: &[&str]| {
        let prefix = if leading > 0 { "…/" } else { "" };
        let suffix = if trailing > 0 { "/…" } else { "" };
        format!("{prefix}{}{suffix}", segments[leading..segments.len() - trailing].join("/"))
    };
    artifact_transition(Some(&abbreviate(&old)), Some(&abbreviate(&new)))
}

/// Returns the old and the new value of a change.
pub(super) fn value_transition(impact: &Impact<'_>) -> String {
    format_transition(impact.before.as_ref(), impact.after.as_ref())
}

/// Returns each Shoot with its pools. An ambiguous name is followed by its file.
pub(super) fn list_shoots<'a>(
    pools: &[AffectedPool<'a>],
    sources: &Sources,
) -> Vec<(String, Vec<&'a str>)> {
    let duplicates = messages::names_in_several_files(
        pools.iter().map(|pool| ((pool.namespace, pool.shoot), pool.at.file)),
    );
    let shoots = group_by_key(pools.iter().map(|pool| (pool.at, pool)));
    let shoots = shoots.into_iter().map(|(place, pools)| {
        let key = (pools[0].namespace, pools[0].shoot);
        let mut name = qualified_name(key.0, key.1);
        if duplicates.contains(&key) {
            name += &format!(" in {}", sources.get(place.file).name());
        }
        let names = pools.iter().map(|pool| pool.pool);
        (name, names.filter(|name| !name.is_empty()).collect())
    });
    shoots.collect()
}

/// `this also causes 3 errors, 1 risk and 2 other effects (use --expand)`.
pub(super) fn count_consequences(categories: &[Category]) -> Option<String> {
    let count = |wanted: &[Category]| {
        categories.iter().filter(|category| wanted.contains(category)).count()
    };
    let errors = count(&[Category::Error]);
    let risks = count(&[Category::Risk, Category::Accepted]);
    let warnings = count(&[Category::Warning]);
    let others = categories.len() - errors - risks - warnings;
    let noun = if others == categories.len() { "effect" } else { "other effect" };
    let counts =
        format_counts(&[(errors, "error"), (risks, "risk"), (warnings, "warning"), (others, noun)]);
    let gaps = if count(&[Category::Unknown, Category::Gap]) > 0 {
        "; the change was not fully checked"
    } else {
        ""
    };
    (!counts.is_empty())
        .then(|| format!("this also causes {}{gaps} (use --expand)", join_with_and(&counts)))
}
