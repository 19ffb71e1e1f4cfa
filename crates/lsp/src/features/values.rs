//! Completion candidates that come from a profile: capabilities, machine types, versions and so on.

use cpcap_analysis::embedded::string_field;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::schema::Shape;
use cpcap_base::model::shoot::Worker;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::NodeId;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::image_selection::PoolPlacement;
use cpcap_gardener::shoot::validation::Extension;

use super::DocumentAnalysis;
use super::completion_context::CompletionContext;
use super::fields::find_shoot_config;

/// The fields in which an add-on's configuration names an entry of `spec.resources`.
const RESOURCE_REFERENCES: [&str; 6] = [
    "caBundleSecretReferenceName",
    "credentials",
    "keySecretName",
    "privateKeySecretName",
    "secretName",
    "secretReferenceName",
];

/// A candidate and its optional detail text.
pub(super) type CompletionCandidate = (String, Option<String>);

/// The capability names, if the cursor is in a capabilities map.
pub(super) fn list_key_candidates<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    context: &CompletionContext<'_>,
) -> Vec<CompletionCandidate> {
    if !is_capabilities(context) {
        return Vec::new();
    }
    let list_keys = |profile: &EffectiveProfile<'v>| {
        profile
            .profile
            .machine_capabilities
            .iter()
            .map(|capability| {
                let values: Vec<&str> = capability.values.iter().map(|value| value.value).collect();
                ((*capability.name).to_owned(), Some(values.join(", ")))
            })
            .collect()
    };
    analysis.with_profile(item, list_keys).unwrap_or_default()
}

/// The candidate values for a key.
pub(super) fn list_value_candidates<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    context: &CompletionContext<'_>,
    key: &str,
) -> Vec<CompletionCandidate> {
    let mut path = context.field_path();
    path.push(key);
    if path == ["spec", "cloudProfile", "name"] {
        return list_profiles(analysis, item, context);
    }
    if path == ["spec", "networking", "type"] {
        let plugins = Extension::all().filter(|extension| extension.is_network());
        return to_candidates(plugins.map(|extension| extension.name));
    }
    if path == ["spec", "extensions", "type"] {
        return to_candidates(Extension::addons().map(|addon| addon.name));
    }
    if path.starts_with(&["spec", "extensions", "providerConfig"])
        && RESOURCE_REFERENCES.contains(&key)
    {
        let resources = item.cursor().field("spec").field("resources");
        let names = resources.list(|resource| *resource.field("name").string());
        return to_candidates(names.value.into_iter());
    }
    if matches!(key, "apiVersion" | "kind")
        && let Some(schema) = context.enclosing.last().and_then(|level| level.field)
        && let Some((extension, section)) = find_shoot_config(item, schema)
        && !extension.reads_plain_json(section)
    {
        return to_candidates(
            extension.schema(section).map(|_| extension.header_value(section, key)).into_iter(),
        );
    }
    analysis
        .with_profile(item, |profile| {
            let spec = &profile.profile;
            if is_capabilities(context) {
                return spec
                    .machine_capabilities
                    .iter()
                    .filter(|capability| *capability.name == key)
                    .flat_map(|capability| capability.values.iter())
                    .map(|value| (value.value.to_owned(), None))
                    .collect();
            }
            if !matches!(item.body, ObjectSpec::Shoot(_)) {
                return Vec::new();
            }
            match &path[..] {
                [.., "machine", "type"] => list_machine_types(spec),
                [.., "machine", "image", "name"] => {
                    to_candidates(spec.machine_images.iter().map(|image| *image.name))
                }
                [.., "machine", "image", "version"] => {
                    list_image_versions(analysis, item, context, profile)
                }
                ["spec", "kubernetes", "version"] | [.., "workers", "kubernetes", "version"] => {
                    rank_versions(analysis, spec.kubernetes_versions.iter().collect())
                }
                ["spec", "region"] => to_candidates(spec.regions.iter().map(|region| *region.name)),
                [.., "workers", "zones"] | [.., "controlPlaneConfig", "zone"] => {
                    let region = find_nested_string(item, item.object.node, ["spec", "region"]);
                    let regions = spec.regions.iter().filter(|entry| Some(*entry.name) == region);
                    to_candidates(
                        regions.flat_map(|entry| entry.zones.iter().map(|zone| *zone.name)),
                    )
                }
                [.., "providerConfig", "serverGroup", "policy"] => {
                    let config = profile.terms().and_then(|webhook| webhook.part);
                    let policies = config.map(|config| {
                        config.field("serverGroupPolicies").list(|policy| *policy.string())
                    });
                    to_candidates(policies.into_iter().flat_map(|policies| policies.value))
                }
                [.., "volume", "type"] => to_candidates(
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

fn to_candidates<'a>(names: impl Iterator<Item = &'a str>) -> Vec<CompletionCandidate> {
    names.map(|name| (name.to_owned(), None)).collect()
}

/// The profiles that a Shoot can refer to.
fn list_profiles(
    analysis: &DocumentAnalysis<'_>,
    item: &DecodedObject<'_>,
    context: &CompletionContext<'_>,
) -> Vec<CompletionCandidate> {
    let kind = context
        .enclosing
        .last()
        .and_then(|level| string_field(&item.document.tree, level.node, "kind"))
        .unwrap_or("CloudProfile");
    let is_compatible = |profile: &&DecodedObject<'_>| {
        profile.object.kind.as_str() == kind
            && (!profile.object.kind.namespaced()
                || *profile.object.meta.namespace == *item.object.meta.namespace)
    };
    let mut candidates: Vec<CompletionCandidate> = Vec::new();
    for profile in analysis.objects().filter(is_compatible) {
        let name = *profile.object.meta.name;
        let file = profile.source.name().to_owned();
        match candidates.iter_mut().find(|(listed, _)| listed == name) {
            Some((_, Some(files))) => *files += &format!(", {file}"),
            _ => candidates.push((name.to_owned(), Some(file))),
        }
    }
    candidates
}

fn list_machine_types(spec: &CloudProfile<'_>) -> Vec<CompletionCandidate> {
    let usable = spec.machine_types.iter().filter(|machine| *machine.usable != Some(false));
    usable
        .map(|machine| {
            let text = |amount: Option<&cpcap_base::model::quantity::Quantity>| {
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
    analysis: &DocumentAnalysis<'_>,
    mut versions: Vec<&ExpirableVersion<'_>>,
) -> Vec<CompletionCandidate> {
    let now = analysis.settings.now;
    versions.retain(|version| version.classification_at(now) != Classification::Expired);
    versions
        .stable_sort_by_key(|version| version.classification_at(now) != Classification::Supported);
    let named = |version: &&ExpirableVersion<'_>| {
        let detail = version.classification_at(now).as_str().to_owned();
        ((*version.version).to_owned(), Some(detail))
    };
    versions.iter().map(named).collect()
}

/// The image versions that are compatible with a pool, best first. Those that do not run say why.
fn list_image_versions<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    context: &CompletionContext<'_>,
    profile: &EffectiveProfile<'v>,
) -> Vec<CompletionCandidate> {
    let Some(shoot) = item.shoot() else {
        return Vec::new();
    };
    let tree = &item.document.tree;
    let machine = context.enclosing.iter().find(|level| level.is_field("machine"));
    let Some(machine) = machine.map(|level| level.node) else {
        return Vec::new();
    };
    let span = tree.span(machine);
    let is_here = |pool: &Worker<'_>| {
        let position = pool.machine_type.span.start;
        span.start <= position && position < span.end
    };
    let image = find_nested_string(item, machine, ["image", "name"]).unwrap_or_default();
    let matcher = profile.matcher(analysis.settings.preview);
    let prepared = PreparedProfile::new(profile, &matcher, analysis.settings.now);
    let stored = prepared.stored(&shoot).shoot;
    let Some(image) = prepared.offer.image(image) else {
        return Vec::new();
    };
    // Use the defaulted pool, which has an architecture.
    let workers = shoot.workers.iter().zip(stored.workers.iter());
    let worker =
        workers.filter(|(written, _)| is_here(written)).map(|(_, defaulted)| defaulted).next();
    let Some(worker) = worker else {
        return Vec::new();
    };
    let catalog = &prepared.offer;
    let find =
        |version: &str| catalog.version(*profile.profile.machine_images[image].name, version);
    let compatible =
        catalog.compatible_versions(&stored, worker, image).into_iter().filter_map(find);
    let listed = compatible.map(|index| &catalog.version_at(index).version.expirable);
    let boot_index = profile.index_hardware(&matcher);
    // Without a `providerConfig`, the provider images set no version apart.
    let has_config = profile.artifacts.as_ref().is_some_and(|artifacts| artifacts.is_there);
    let provider_images = if has_config { prepared.catalog.as_ref() } else { None };
    let evidence = profile.evidence(provider_images, &boot_index);
    let map = FlavorMap::new(&matcher, evidence, Vec::new());
    let pool = PoolPlacement::for_worker(&stored, worker);
    let machine = catalog.find_machine(*worker.machine_type);
    let mut running = Vec::new();
    let mut failing = Vec::new();
    for (version, detail) in rank_versions(analysis, listed.collect()) {
        let pair = machine.zip(find(&version));
        match pair.map(|(machine, index)| map.answer_for_placement(pool, machine, index)) {
            Some(Answer::Runs) | None => running.push((version, detail)),
            Some(answer) => {
                let reason = describe_answer(&answer);
                failing.push((version, detail.map(|detail| format!("{detail}; {reason}"))));
            }
        }
    }
    running.append(&mut failing);
    running
}

/// The string at `parent.name` below a map.
fn find_nested_string<'t>(
    item: &'t DecodedObject<'_>,
    map: NodeId,
    [parent, name]: [&str; 2],
) -> Option<&'t str> {
    let tree = &item.document.tree;
    string_field(tree, tree.get(map, parent)?.value, name)
}

/// Whether the cursor is in `capabilities` or in a flavor under `spec.machineImages`.
fn is_capabilities(context: &CompletionContext<'_>) -> bool {
    matches!(context.shape, Some(Shape::Map(_)))
        && context
            .enclosing
            .iter()
            .rev()
            .take(2)
            .any(|level| level.is_field("capabilities") || level.is_field("capabilityFlavors"))
}
