//! Compares the images of existing worker pools before and after a migration.

use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, InputFile, ParsedFile, parse_files};
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::messages::{self, artifacts};
use cpcap_analysis::resolution::effective_profile::SHOOT_RELEVANT_FIELDS;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::config::{Preview, Settings};
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileId, Sources};
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::matching::count_occurrence;

use super::documents::MigrationInputs;
use super::suggest::CapabilitySuggestion;
use crate::maintain::find_pool_artifact;

/// The result of comparing all worker pools.
#[derive(Debug)]
pub struct PoolVerification {
    /// How many Shoots were compared.
    pub shoots: usize,
    /// How many worker pools they have.
    pub pools: usize,
    /// The pools whose image changes.
    pub changes: Vec<PoolChange>,
    /// The names of the Shoots that could not be compared.
    pub unjudged: Vec<String>,
}

/// A worker pool whose image changes.
#[derive(Debug)]
pub struct PoolChange {
    /// The file of the Shoot.
    pub file: String,
    /// The position of its document.
    pub document: usize,
    pub namespace: String,
    pub shoot: String,
    pub pool: String,
    pub before: PoolImageResult,
    pub after: PoolImageResult,
}

/// The image that a worker pool resolves to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PoolImageResult {
    /// The image name.
    pub image: String,
    pub version: String,
    /// The image reference or the reason why there is none. `None` for an unsupported provider.
    pub artifact: Option<Result<String, String>>,
    /// Whether the API server rejects the pool in a new Shoot.
    pub is_refused: bool,
}

impl PoolVerification {
    /// Whether every change repairs a broken pool.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.changes.iter().all(PoolChange::fixes)
    }
}

impl PoolImageResult {
    /// Compares results, ignoring the format-specific reason for a missing reference.
    fn is_same(&self, other: &Self) -> bool {
        fn artifact(resolved: &PoolImageResult) -> Option<Option<&String>> {
            Some(resolved.artifact.as_ref()?.as_ref().ok())
        }
        (&self.image, &self.version, self.is_refused, artifact(self))
            == (&other.image, &other.version, other.is_refused, artifact(other))
    }
}

impl PoolChange {
    /// Whether the change repairs a broken pool. Switching to a different image never counts.
    #[must_use]
    pub fn fixes(&self) -> bool {
        let before = &self.before;
        let after = &self.after;
        if matches!(before.artifact, Some(Err(_))) {
            return !after.is_refused && matches!(after.artifact, Some(Ok(_)));
        }
        // The image is unchanged, and is now also valid for new Shoots.
        let if_accepted = PoolImageResult { is_refused: false, ..before.clone() };
        before.is_refused && if_accepted.is_same(after)
    }
}

/// A pool that gets another image once it changes from a suffixed version to the merged version.
#[derive(Clone, Debug)]
pub struct VariantSwitch {
    /// The pool and its Shoot, formatted for messages.
    pub pool: String,
    pub capability: String,
    /// The values of the capability in the two images.
    pub values: Revisions<String>,
}

struct ResolvedPool {
    name: String,
    image: PoolImageResult,
    switch: Option<VariantSwitch>,
}

/// `None` if the Shoot or its profile is unreadable.
type ResolvedPools = Option<Vec<ResolvedPool>>;

/// Compares the pools of all Shoots. `after` holds the migrated input files.
pub(super) fn verify_pools(
    texts: MigrationInputs<'_>,
    after: &[String],
    applied: &[&CapabilitySuggestion],
    settings: &Settings,
) -> Option<(PoolVerification, Vec<VariantSwitch>)> {
    let original_text = |input: &InputFile| texts.sources.get(input.file).text();
    if texts.inputs.iter().zip(after).all(|(input, text)| original_text(input) == text) {
        return None;
    }
    let context = parse_files(texts.sources, texts.context);
    let before = parse_files(texts.sources, texts.inputs);
    let old_files = || before.iter().chain(&context);
    let has_shoots = |file: &ParsedFile<'_>| file.text.contains("Shoot");
    if !old_files().any(has_shoots) {
        return None;
    }
    let mut sources = texts.sources.clone();
    let mut files = HashMap::new();
    let inputs: Vec<InputFile> = texts
        .inputs
        .iter()
        .zip(after)
        .map(|(input, text)| {
            let file = sources.add(texts.sources.get(input.file).with_text(text));
            files.insert(file, input.file);
            InputFile { file, ..*input }
        })
        .collect();
    let new = parse_files(&sources, &inputs);
    let mut switches = Vec::new();
    let mut migrated = HashMap::new();
    resolve_shoots(
        new.iter().chain(&context),
        &sources,
        applied,
        settings,
        |item, position, pools| {
            switches.extend(pools.iter().flatten().filter_map(|pool| pool.switch.clone()));
            let original = files.get(&item.file).unwrap_or(&item.file);
            migrated.insert((*original, position), pools);
        },
    );
    let mut pools =
        PoolVerification { shoots: 0, pools: 0, changes: Vec::new(), unjudged: Vec::new() };
    resolve_shoots(old_files(), texts.sources, &[], settings, |item, position, old_pools| {
        let Some(new_pools) = migrated.get(&(item.file, position)) else {
            return;
        };
        let (Some(old_pools), Some(new_pools)) = (old_pools, new_pools) else {
            return pools.unjudged.push(messages::describe_object(item));
        };
        pools.shoots += 1;
        pools.pools += old_pools.len();
        let meta = &item.object.meta;
        let changed =
            old_pools.iter().zip(new_pools).filter(|(old, new)| !old.image.is_same(&new.image));
        pools.changes.extend(changed.map(|(old, new)| PoolChange {
            file: texts.sources.get(item.file).name().to_owned(),
            document: item.document.index,
            namespace: (*meta.namespace).to_owned(),
            shoot: (*meta.name).to_owned(),
            pool: old.name.clone(),
            before: old.image.clone(),
            after: new.image.clone(),
        }));
    });
    (pools.shoots + pools.unjudged.len() > 0).then_some((pools, switches))
}

/// Visits each Shoot whose profile is in `files`, with its object index in its file and its pools.
fn resolve_shoots<'f>(
    files: impl Iterator<Item = &'f ParsedFile<'f>>,
    sources: &Sources,
    applied: &[&CapabilitySuggestion],
    settings: &Settings,
    mut visit: impl FnMut(&DecodedObject<'_>, usize, ResolvedPools),
) {
    let manifests =
        Manifests::with_preview(files, [], Preview::default()).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let landscape = snapshot.input;
    let mut positions: BTreeMap<FileId, usize> = BTreeMap::new();
    let shoots = landscape.items.iter().filter_map(|item| {
        let position = count_occurrence(&mut positions, item.file) - 1;
        (item.is_shoot() && snapshot.nearest_profile(item).is_some()).then_some((item, position))
    });
    let shoots: Vec<_> = shoots.collect();
    let find_readable_profile = |item| {
        let profile = snapshot.locate_profile(item).ok()?;
        if !item.unread.is_empty() {
            return None;
        }
        profile.find_unreadable(SHOOT_RELEVANT_FIELDS).is_none().then_some(profile.item)
    };
    let resolved = visit_merged(
        [&snapshot],
        &shoots,
        |(item, _)| [find_readable_profile(item)],
        |[profile], group| {
            let matcher = profile.map(|profile| profile.matcher(Preview::default()));
            let prepared = profile
                .zip(matcher.as_ref())
                .map(|(profile, matcher)| PreparedProfile::new(profile, matcher, settings.now));
            let resolve = |item: &DecodedObject<'_>| {
                Some(resolve_shoot(item, &item.shoot()?, prepared.as_ref()?, applied))
            };
            group.iter().map(|(item, _)| resolve(item)).collect()
        },
    );
    for ((item, position), pools) in shoots.into_iter().zip(resolved) {
        visit(item, position, pools);
    }
}

fn resolve_shoot<'v>(
    item: &DecodedObject<'v>,
    shoot: &Shoot<'v>,
    profile: &PreparedProfile<'v>,
    applied: &[&CapabilitySuggestion],
) -> Vec<ResolvedPool> {
    let in_deletion = item.object.meta.is_deleted();
    let admitted = profile.admit(shoot, false, in_deletion);
    let rejected: HashSet<usize> = admitted
        .faults()
        .filter(|problem| problem.error.is_some())
        .filter_map(|problem| problem.worker)
        .collect();
    let stored = &admitted.shoot;
    let pools = stored.workers.iter().enumerate();
    pools
        .map(|(index, worker)| ResolvedPool {
            name: (*worker.name).to_owned(),
            image: resolve_pool(stored, worker, profile, rejected.contains(&index)),
            switch: applied
                .iter()
                .find_map(|suggestion| find_switch(item, stored, worker, profile, suggestion)),
        })
        .collect()
}

fn find_switch<'v>(
    item: &DecodedObject<'v>,
    shoot: &Shoot<'v>,
    worker: &Worker<'v>,
    profile: &PreparedProfile<'v>,
    suggestion: &CapabilitySuggestion,
) -> Option<VariantSwitch> {
    let image = *worker.image?.name;
    let version = (*worker.image?.version)?;
    let merge = suggestion
        .united
        .iter()
        .find(|merge| merge.version != version && merge.contains(image, version))?;
    let images = profile.usable.profile.machine_images.iter().filter(|entry| *entry.name == image);
    let mut listed = images.flat_map(|image| image.versions.iter()).map(|entry| *entry.version());
    let versions = Revisions::new(version, listed.find(|name| *name == merge.version)?);
    let artifacts = versions
        .map(|version| find_pool_artifact(profile, shoot, worker, (image, version))?.ok())
        .transpose()?;
    if artifacts.old.names().eq(artifacts.new.names()) {
        return None;
    }
    let values = artifacts.map(|artifact| {
        let values = declared_values(&artifact.capabilities, &suggestion.axis.name);
        Vec::from_iter(values.iter().map(|value| value.value)).join(",")
    });
    values.is_changed().then(|| VariantSwitch {
        pool: format!(
            "worker pool {} of {}",
            messages::quoted(*worker.name),
            messages::describe_object(item)
        ),
        capability: suggestion.axis.name.clone(),
        values,
    })
}

fn resolve_pool<'v>(
    shoot: &Shoot<'v>,
    worker: &Worker<'v>,
    profile: &PreparedProfile<'v>,
    is_rejected: bool,
) -> PoolImageResult {
    let (image, version) = worker
        .image
        .as_ref()
        .map_or(("", ""), |image| (*image.name, image.version.unwrap_or_default()));
    let lookup = find_pool_artifact(profile, shoot, worker, (image, version));
    let effective = profile.usable;
    let accelerates = |artifact: &_| {
        let mut types = effective
            .profile
            .machine_types
            .iter()
            .filter(|machine| *machine.name == *worker.machine_type);
        let references = effective.artifacts.as_ref().zip(types.next());
        references.is_some_and(|(references, machine)| {
            references.accelerates(&effective.profile, machine, artifact)
        })
    };
    PoolImageResult {
        image: image.to_owned(),
        version: version.to_owned(),
        artifact: lookup.map(|lookup| match lookup {
            Ok(artifact) if accelerates(&artifact) => {
                Ok(format!("{}, accelerated networking", artifacts::format_reference(&artifact)))
            }
            Ok(artifact) => Ok(artifacts::format_reference(&artifact)),
            Err(missing) => Err(artifacts::describe_lookup_failure(&missing.why)),
        }),
        is_refused: is_rejected,
    }
}
