//! Selects the profile to edit and the version to copy.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::image_locations::find_version_lists;
use cpcap_analysis::uses::{EntryKey, EntryKind, entry_title, may_list, sibling_versions};
use cpcap_analysis::{Snapshot, messages};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_gardener::merge::replaces_parent_version;
use cpcap_gardener::provider::part::Webhook;
use cpcap_linter::lint::describe_uncertainty;

use super::{AddRequest, EditInputs};
use crate::editing::{EditError, find_version, require_editable, require_unpaused};

/// Returns the profile and the version to copy, which is empty if there is none yet. A CloudProfile takes precedence over the
/// NamespacedCloudProfiles that override its versions, unless only one of those has the preview
/// that `is_promotable` looks for.
pub(super) fn select_template<'a>(
    snapshot: &Snapshot<'a>,
    inputs: EditInputs<'_>,
    request: AddRequest<'_>,
    is_promotable: &dyn Fn(&DecodedObject<'_>) -> bool,
) -> Result<(&'a DecodedObject<'a>, &'a str), EditError> {
    let profiles: Vec<&DecodedObject<'_>> = snapshot
        .input
        .items
        .iter()
        .filter(|item| item.body.profile().is_some() && inputs.is_primary(item.file))
        .filter(|item| request.profile.is_none_or(|name| item.is_called(name)))
        .collect();
    let kind = "profile";
    if profiles.is_empty() {
        let name = request.profile.map(str::to_owned);
        return Err(EditError::NoProfile { kind, name });
    }
    let template = request.template();
    let entry = match request.like {
        "" => format!("a version lower than {}", entry_title(request.entry)),
        _ => entry_title(template),
    };
    let candidates: Vec<_> = profiles
        .iter()
        .filter_map(|item| Some((*item, template_version(item.body.profile()?, request)?)))
        .collect();
    let parents: Vec<_> = candidates
        .iter()
        .copied()
        .filter(|(item, _)| matches!(item.body, ObjectSpec::CloudProfile(_)))
        .collect();
    let mut previews = candidates.iter().filter(|(item, _)| is_promotable(item));
    if let (Some(only), None, 0 | 1) = (previews.next(), previews.next(), parents.len()) {
        return Ok(*only);
    }
    match (&candidates[..], &parents[..]) {
        ([(item, like)], _) | (_, [(item, like)]) => {
            // A version that a project only reschedules is its parent's, which may have a nearer one.
            let parent = snapshot.locate_profile(item).ok().and_then(|objects| objects.parent);
            let copied = EntryKey { name: like, ..request.entry };
            let is_inherited = parent.is_some_and(|parent| find_listed(parent, copied).is_some());
            if is_inherited
                && *like != request.entry.name
                && let Some(nearest) = find_inherited_version(item, request, snapshot)
            {
                return Ok((item, nearest));
            }
            Ok((item, like))
        }
        ([], _) => {
            // A version that is already listed needs no template.
            if let [item] = profiles[..]
                && let Some(listed) = find_listed(item, request.entry)
            {
                return Ok((item, *listed.version));
            }
            if let [item] = profiles[..]
                && let Some(like) = find_inherited_version(item, request, snapshot)
            {
                return Ok((item, like));
            }
            if let Some(unreadable) = profiles.iter().find(|item| may_list(item, template)) {
                return Err(EditError::undecodable(unreadable));
            }
            let known: BTreeSet<&str> = profiles
                .iter()
                .filter_map(|item| item.body.profile())
                .flat_map(|spec| sibling_versions(spec, template))
                .map(|known| *known.version)
                .collect();
            if request.like.is_empty() && known.is_empty() {
                return Ok((select_first_profile(&profiles, request, snapshot)?, ""));
            }
            let hint = match request.like {
                "" => "; use --like to select the version to copy".to_owned(),
                name => messages::suggest_alternatives(name, "versions", &known),
            };
            Err(EditError::Unlisted { kind, entry, hint })
        }
        _ => {
            let items: Vec<_> = candidates.iter().map(|(item, _)| *item).collect();
            let entry = if request.like.is_empty() { "a version to copy" } else { &entry };
            let reason = messages::ask_to_select_profile(entry, &items, inputs.sources);
            Err(EditError::Unresolved { reason })
        }
    }
}

/// Returns the profile that gets the first version of a list.
fn select_first_profile<'a>(
    profiles: &[&'a DecodedObject<'a>],
    request: AddRequest<'_>,
    snapshot: &Snapshot<'a>,
) -> Result<&'a DecodedObject<'a>, EditError> {
    let entry = request.entry;
    let is_parent = |item: &&DecodedObject<'_>| matches!(item.body, ObjectSpec::CloudProfile(_));
    let mut profiles = profiles.to_vec();
    if profiles.iter().any(is_parent) || entry.what == EntryKind::KubernetesVersion {
        profiles.retain(is_parent);
    }
    let effective = profiles.iter().filter_map(|item| snapshot.profile_for(item).ok());
    let images = effective.flat_map(|effective| effective.profile.machine_images.iter());
    let names: BTreeSet<&str> = images.map(|image| *image.name).collect();
    let similar = near_miss(entry.image, names.iter().copied())
        .filter(|_| !request.allows_similar_name && !names.contains(entry.image));
    let reason = match (&profiles[..], similar) {
        (_, Some(name)) if entry.what == EntryKind::ImageVersion => {
            format!(
                "unknown image {}; did you mean `{name}`? To add a new image, use --write --force",
                messages::quoted(entry.image)
            )
        }
        ([item], _) => return Ok(item),
        ([], _) => "a NamespacedCloudProfile cannot add a Kubernetes version; add it to the parent"
            .to_owned(),
        _ => format!(
            "none of the {} profiles has a version to copy for {}; select one with --profile",
            profiles.len(),
            entry_title(entry)
        ),
    };
    Err(EditError::Unresolved { reason })
}

/// Returns the image version to copy from the parent of a NamespacedCloudProfile.
fn find_inherited_version<'a>(
    item: &'a DecodedObject<'a>,
    request: AddRequest<'_>,
    snapshot: &Snapshot<'a>,
) -> Option<&'a str> {
    let parent = snapshot.locate_profile(item).ok()?.parent?;
    if request.entry.what != EntryKind::ImageVersion {
        return None;
    }
    template_version(parent.body.profile()?, request)
}

/// Returns the profile that defines the version to copy. A child that only overrides its date does not.
pub(super) fn find_template_profile<'a>(
    item: &'a DecodedObject<'a>,
    request: AddRequest<'_>,
    snapshot: &Snapshot<'a>,
) -> Result<&'a DecodedObject<'a>, EditError> {
    let entry = request.entry;
    let images = item.body.profile().into_iter().flat_map(|spec| spec.machine_images.iter());
    let mut versions =
        images.filter(|image| *image.name == entry.image).flat_map(|image| image.versions.iter());
    let is_own = versions
        .any(|version| *version.version() == request.like && replaces_parent_version(version));
    let parent = snapshot.locate_profile(item).ok().and_then(|objects| objects.parent);
    let parent = parent.filter(|parent| {
        !is_own
            && entry.what == EntryKind::ImageVersion
            && find_listed(parent, request.template()).is_some()
    });
    match parent {
        Some(parent) if find_listed(parent, entry).is_some() => Err(EditError::Unresolved {
            reason: format!(
                "{} already inherits {} from its parent",
                messages::describe_object(item),
                entry_title(entry)
            ),
        }),
        _ => Ok(parent.unwrap_or(item)),
    }
}

/// Looks up a version in a profile.
pub(super) fn find_listed<'p, 't>(
    item: &'p DecodedObject<'t>,
    entry: EntryKey<'_>,
) -> Option<&'p ExpirableVersion<'t>> {
    find_version(item.body.profile()?, entry)
}

/// Returns the requested version, or else the nearest lower one. Suffixes often mark variants such
/// as `-gen2`, so a version with the same suffix is preferred.
fn template_version<'t>(spec: &CloudProfile<'t>, request: AddRequest<'_>) -> Option<&'t str> {
    let mut names = sibling_versions(spec, request.entry).map(|version| *version.version);
    if !request.like.is_empty() {
        return names.find(|name| *name == request.like);
    }
    let new = Version::parse(request.entry.name)?;
    names
        .filter_map(|name| Some((Version::parse(name)?, name)))
        .filter(|(version, _)| *version <= new)
        .max_by_key(|(version, _)| (version.pre == new.pre, *version))
        .map(|(_, name)| name)
}

/// Whether the minor of a new version has a preview but no supported version. The same applies to
/// the major of an image, because some images publish their patches as minor versions.
pub(super) fn is_unreleased_line(spec: &CloudProfile<'_>, entry: EntryKey<'_>, now: Time) -> bool {
    let Some(new) = Version::parse(entry.name) else {
        return false;
    };
    let is_unreleased = |minor: Option<_>| {
        let has = |classification: Classification| {
            sibling_versions(spec, entry).any(|listed| {
                listed.classification_at(now) == classification
                    && Version::parse(*listed.version).is_some_and(|version| {
                        version.major == new.major
                            && minor.is_none_or(|minor| version.minor == minor)
                    })
            })
        };
        has(Classification::Preview) && !has(Classification::Supported)
    };
    is_unreleased(Some(new.minor)) || (entry.what == EntryKind::ImageVersion && is_unreleased(None))
}

/// Whether the minor of a new version has a version that is classified as `supported`.
pub(super) fn has_supported_patch(spec: &CloudProfile<'_>, entry: EntryKey<'_>, now: Time) -> bool {
    let minor = |name| Version::parse(name).map(|version| (version.major, version.minor));
    sibling_versions(spec, entry).any(|listed| {
        listed.classification_at(now) == Classification::Supported
            && minor(*listed.version) == minor(entry.name)
    })
}

/// Checks that the profile can be edited, and that the version can be added.
pub(super) fn check_profile<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    entry: EntryKey<'_>,
) -> Result<(), EditError> {
    require_editable(item, snapshot)?;
    require_unpaused(item, entry)?;
    if matches!(item.body, ObjectSpec::NamespacedCloudProfile(_))
        && let Err(uncertainty) = snapshot.parent_of(item)
    {
        let reason = describe_uncertainty(&uncertainty, snapshot.sources);
        return Err(EditError::Unresolved { reason });
    }
    read_profile(item, snapshot, entry).map(|_| ())
}

/// Returns a profile's spec and provider configuration, which must not have the new version yet.
pub(super) fn read_profile<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    entry: EntryKey<'_>,
) -> Result<(&'a CloudProfile<'a>, Option<ProfileExtension<'a>>), EditError> {
    let spec = item.body.profile().ok_or_else(|| EditError::undecodable(item))?;
    let profile = messages::describe_object(item);
    let title = entry_title(entry);
    let extension = snapshot.parents().provided(item, snapshot.sources);
    if let Some(extension) = &extension {
        if extension.undecodable(Webhook::Validator).is_some() {
            let object = format!("`providerConfig` of {profile}");
            let reason = messages::describe_undecodable(&object, item.source);
            return Err(EditError::Unresolved { reason });
        }
        let lists = find_version_lists(item, &extension.provider.fields, entry.image);
        let mut versions = lists.iter().flat_map(|list| &list.versions);
        if versions.any(|listed| listed.version == entry.name) {
            return Err(EditError::PartlyListed { profile, entry: title });
        }
    }
    Ok((spec, extension))
}
