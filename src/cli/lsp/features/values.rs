//! Completion candidates that come from a profile: capabilities, machine types, versions and so on.

use super::DocumentAnalysis;
use super::completion_context::CompletionContext;
use super::fields::find_shoot_config;
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use crate::base::model::lifecycle::Classification;
use crate::base::model::schema::Shape;
use crate::base::model::shoot::Worker;
use crate::base::yaml::NodeValue;
use crate::gardener::matching::Matcher;
use crate::gardener::shoot::validation::Extension;

/// A candidate and its optional detail text.
pub(super) type CompletionCandidate = (String, Option<String>);

/// The capability names, if the cursor is in a capabilities map.
pub(super) fn keys<'v>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    place: &CompletionContext<'_>,
) -> Vec<CompletionCandidate> {
    if !is_capabilities(place) {
        return Vec::new();
    }
    let all = |profile: &EffectiveProfile<'v>| {
        let all = profile.profile.machine_capabilities.iter();
        all.map(|capability| {
            let values: Vec<&str> = capability.values.iter().map(|value| value.value).collect();
            ((*capability.name).to_owned(), Some(values.join(", ")))
        })
        .collect()
    };
    view.with_profile(item, all).unwrap_or_default()
}

/// The candidate values for a key.
pub(super) fn values<'v>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    place: &CompletionContext<'_>,
    key: &str,
) -> Vec<CompletionCandidate> {
    let mut path: Vec<&str> = place
        .around
        .iter()
        .filter_map(|level| level.field.map(|known| known.field.name))
        .collect();
    path.push(key);
    if path == ["spec", "cloudProfile", "name"] {
        return profiles(view, item, place);
    }
    if path == ["spec", "networking", "type"] {
        let plugins = Extension::all().filter(|extension| extension.is_network());
        return names(plugins.map(|extension| extension.name));
    }
    if matches!(key, "apiVersion" | "kind")
        && let Some(known) = place.around.last().and_then(|level| level.field)
        && let Some((extension, section)) = find_shoot_config(item, known.owner, known.field.name)
    {
        return names(
            extension
                .schema(section)
                .map(|_| extension.header_value(section, key))
                .into_iter(),
        );
    }
    view.with_profile(item, |profile| {
        let spec = &profile.profile;
        if is_capabilities(place) {
            let all = spec.machine_capabilities.iter();
            return all
                .filter(|capability| *capability.name == key)
                .flat_map(|capability| capability.values.iter())
                .map(|value| (value.value.to_owned(), None))
                .collect();
        }
        if !matches!(item.body, ObjectSpec::Shoot(_)) {
            return Vec::new();
        }
        match &path[..] {
            [.., "machine", "type"] => machine_types(spec),
            [.., "machine", "image", "name"] => {
                names(spec.machine_images.iter().map(|image| *image.name))
            }
            [.., "machine", "image", "version"] => versions(view, item, place, profile),
            ["spec", "kubernetes", "version"] | [.., "workers", "kubernetes", "version"] => {
                rank_versions(view, spec.kubernetes_versions.iter().collect())
            }
            ["spec", "region"] => names(spec.regions.iter().map(|region| *region.name)),
            [.., "workers", "zones"] | [.., "controlPlaneConfig", "zone"] => {
                let region = text(item, item.object.node, &["spec", "region"]);
                let regions = spec
                    .regions
                    .iter()
                    .filter(|entry| Some(*entry.name) == region);
                names(regions.flat_map(|entry| entry.zones.iter().map(|zone| *zone.name)))
            }
            [.., "providerConfig", "serverGroup", "policy"] => {
                let config = profile.terms().and_then(|webhook| webhook.part);
                let policies = config.map(|config| {
                    config
                        .field("serverGroupPolicies")
                        .list(|policy| *policy.string())
                });
                names(policies.into_iter().flat_map(|policies| policies.value))
            }
            [.., "volume", "type"] => names(
                spec.volume_types
                    .iter()
                    .filter(|volume| *volume.usable != Some(false))
                    .map(|volume| *volume.name),
            ),
            _ => Vec::new(),
        }
    })
    .unwrap_or_default()
}

fn names<'a>(all: impl Iterator<Item = &'a str>) -> Vec<CompletionCandidate> {
    all.map(|name| (name.to_owned(), None)).collect()
}

/// The profiles that a Shoot can refer to.
fn profiles(
    view: &DocumentAnalysis<'_>,
    item: &DecodedObject<'_>,
    place: &CompletionContext<'_>,
) -> Vec<CompletionCandidate> {
    let kind = place
        .around
        .last()
        .and_then(|level| match item.document.tree.get(level.node, "kind") {
            Some(entry) => match item.document.tree.value(entry.value) {
                NodeValue::String(kind) => Some(kind),
                _ => None,
            },
            None => None,
        })
        .unwrap_or("CloudProfile");
    let compatible = |profile: &&DecodedObject<'_>| {
        profile.object.kind.as_str() == kind
            && (!profile.object.kind.namespaced()
                || *profile.object.meta.namespace == *item.object.meta.namespace)
    };
    let mut all: Vec<CompletionCandidate> = Vec::new();
    for profile in view.all().filter(compatible) {
        let (name, file) = (*profile.object.meta.name, profile.source.name().to_owned());
        match all.iter_mut().find(|(known, _)| known == name) {
            Some((_, Some(files))) => *files += &format!(", {file}"),
            _ => all.push((name.to_owned(), Some(file))),
        }
    }
    all
}

fn machine_types(spec: &CloudProfile<'_>) -> Vec<CompletionCandidate> {
    let usable = spec
        .machine_types
        .iter()
        .filter(|machine| *machine.usable != Some(false));
    usable
        .map(|machine| {
            let text = |amount: Option<&crate::base::model::quantity::Quantity>| {
                amount.map_or_else(String::new, ToString::to_string)
            };
            let detail = format!(
                "cpu {}, memory {}",
                text(machine.cpu.value.as_ref()),
                text(machine.memory.value.as_ref())
            );
            ((*machine.name).to_owned(), Some(detail))
        })
        .collect()
}

/// The unexpired versions, with supported ones first.
fn rank_versions(
    view: &DocumentAnalysis<'_>,
    versions: Vec<&ExpirableVersion<'_>>,
) -> Vec<CompletionCandidate> {
    let now = view.settings.now;
    let mut all: Vec<&ExpirableVersion<'_>> = versions;
    all.retain(|version| version.classification_at(now) != Classification::Expired);
    all.sort_by_key(|version| version.classification_at(now) != Classification::Supported);
    let named = |version: &&ExpirableVersion<'_>| {
        let detail = version.classification_at(now).as_str().to_owned();
        ((*version.version).to_owned(), Some(detail))
    };
    all.iter().map(named).collect()
}

/// The image versions that are compatible with a pool, best first.
fn versions<'v>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    place: &CompletionContext<'_>,
    profile: &EffectiveProfile<'v>,
) -> Vec<CompletionCandidate> {
    let Some(shoot) = item.shoot() else {
        return Vec::new();
    };
    let (tree, mut levels) = (&item.document.tree, place.around.iter());
    let machine = levels.find(|level| {
        level
            .field
            .is_some_and(|known| known.field.name == "machine")
    });
    let Some(machine) = machine.map(|level| level.node) else {
        return Vec::new();
    };
    let span = tree.span(machine);
    let is_here = |pool: &Worker<'_>| {
        let at = pool.machine_type.span.start;
        span.start <= at && at < span.end
    };
    let image = text(item, machine, &["image", "name"]).unwrap_or_default();
    let matcher = Matcher::new(&profile.profile);
    let prepared = PreparedProfile::new(profile, &matcher, view.settings.now);
    let stored = prepared.stored(&shoot).shoot;
    let Some(image) = prepared.offer.image(image) else {
        return Vec::new();
    };
    // Use the defaulted pool, which has an architecture.
    let workers = shoot.workers.iter().zip(stored.workers.iter());
    let worker = workers
        .filter(|(written, _)| is_here(written))
        .map(|(_, defaulted)| defaulted)
        .next();
    let listed = |version: &str| {
        let at = matcher
            .range_of(image)
            .find(|at| *matcher.versions()[*at].version.version() == version)?;
        Some(&matcher.versions()[at].version.expirable)
    };
    let compatible = match worker {
        Some(worker) => prepared.offer.compatible_versions(&stored, worker, image),
        None => Vec::new(),
    };
    rank_versions(view, compatible.into_iter().filter_map(listed).collect())
}

/// The string at a path below a map.
fn text<'t>(
    item: &'t DecodedObject<'_>,
    map: crate::base::yaml::NodeId,
    path: &[&str],
) -> Option<&'t str> {
    let tree = &item.document.tree;
    let mut steps = path.iter();
    let node = steps.try_fold(map, |node, name| Some(tree.get(node, name)?.value))?;
    match tree.value(node) {
        NodeValue::String(text) => Some(text),
        _ => None,
    }
}

/// Whether the cursor is in `capabilities` or in a flavor under `spec.machineImages`.
fn is_capabilities(place: &CompletionContext<'_>) -> bool {
    matches!(place.shape, Some(Shape::Map(_)))
        && place.around.iter().rev().take(2).any(|level| {
            level.field.is_some_and(|known| {
                matches!(known.field.name, "capabilities" | "capabilityFlavors")
            })
        })
}
