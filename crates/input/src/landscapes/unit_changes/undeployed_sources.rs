//! Finds the manifests and kustomizations that Flux never applies.
//!
//! A file that no deployer reads normally counts as applied by other means. That does not hold if Flux
//! takes its path from another repository, or is bootstrapped here and deploys its kind of object.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::coverage::PARTIAL_FLEET;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;

use crate::landscapes::deployers::{Definition, GapScope};
use crate::landscapes::files::content::{ObjectIdentity, object_identities};
use crate::landscapes::files::outline::list_profile_references;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::landscapes::unit_changes::destination_aliases::list_changed_profiles;
use crate::repository::{is_manifest_name, is_within};

/// A manifest or a kustomization that no deployer reads.
struct LooseSource {
    file: String,
    inputs: Vec<String>,
    objects: Vec<ObjectIdentity>,
    /// The deployer that reads this path from another repository.
    foreign_reader: Option<String>,
}

/// Returns the files to leave out of each revision, and records them so that an edit is noted.
pub(crate) fn find_undeployed_sources(
    loader: &mut ManifestLoader<'_>,
    roots: &BTreeMap<String, Revisions<LoadedSources>>,
) -> Revisions<Vec<String>> {
    let mut deployed = Revisions::<LoadedSources>::default();
    for sides in roots.values() {
        deployed.old.extend(&sides.old);
        deployed.new.extend(&sides.new);
    }
    record_undeployed(loader, &deployed, &|_, _| true)
}

/// Records the undeployed files in `directory` that no configured source reads.
pub(crate) fn find_unlisted_sources(
    loader: &mut ManifestLoader<'_>,
    deployed: &Revisions<LoadedSources>,
    directory: &str,
) {
    record_undeployed(loader, deployed, &|loader, file| {
        is_within(file, directory)
            && loader.is_unrendered(file)
            && !loader.cache.loaded_paths.contains(file)
    });
}

/// Lists the undeployed manifests and kustomization files of the only revision.
pub(crate) fn list_undeployed_sources(
    loader: &mut ManifestLoader<'_>,
    loaded: LoadedSources,
) -> BTreeSet<String> {
    let head = loader.head_revision();
    let is_complete = is_followed_from_bootstrap(&loader.inventory(head, ""), &loaded);
    let deployed = Revisions::new(loaded, LoadedSources::default());
    let mut sources = list_loose_sources(loader, head, &deployed, is_complete);
    retain_undeployed(loader, &mut sources, &deployed);
    sources.into_iter().map(|source| source.file).collect()
}

fn record_undeployed(
    loader: &mut ManifestLoader<'_>,
    deployed: &Revisions<LoadedSources>,
    is_candidate: &dyn Fn(&ManifestLoader<'_>, &str) -> bool,
) -> Revisions<Vec<String>> {
    let mut skipped = Revisions::<Vec<String>>::default();
    if loader.base.is_none() {
        return skipped;
    }
    let is_complete = loader.revisions().into_iter().all(|revision| {
        is_followed_from_bootstrap(&loader.inventory(revision, ""), &deployed[revision.side()])
    });
    for revision in loader.revisions() {
        let mut sources = list_loose_sources(loader, revision, deployed, is_complete);
        sources.retain(|source| is_candidate(loader, &source.file));
        if sources.is_empty() {
            continue;
        }
        retain_undeployed(loader, &mut sources, deployed);
        if revision.is_head {
            note_possible_users(loader, &sources, deployed);
        }
        for source in sources {
            let reason = match source.foreign_reader {
                Some(reader) => format!("{reader} reads that path from another repository"),
                None => "no Flux Kustomization leads to it".to_owned(),
            };
            for file in source.inputs {
                loader.cache.undeployed.insert(file.clone(), reason.clone());
                skipped[revision.side()].push(file);
            }
        }
    }
    loader.cache.rendered_paths.extend(skipped.iter().flatten().cloned());
    skipped
}

fn list_loose_sources(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    deployed: &Revisions<LoadedSources>,
    is_complete: bool,
) -> Vec<LooseSource> {
    let inventory = loader.inventory(revision, "");
    let files = inventory
        .object_files
        .iter()
        .filter(|file| !inventory.fragments.contains(*file))
        .map(|file| (file, vec![file.clone()]));
    let builds = inventory
        .root_kustomizations()
        .filter(|root| inventory.is_relevant(&root.file))
        .map(|root| (&root.file, root.inputs.iter().cloned().collect()));
    let mut sources = Vec::new();
    for (file, inputs) in files.chain(builds) {
        let foreign_reader = inventory
            .foreign_targets
            .iter()
            .find_map(|(path, reader)| is_within(file, path).then(|| reader.clone()));
        if (is_complete || foreign_reader.is_some())
            && !deployed.iter().any(|side| side.deployer_paths.contains(file))
        {
            let objects = inputs
                .iter()
                .flat_map(|input| object_identities(&revision.tree.read_lossy(input)))
                .collect();
            sources.push(LooseSource { file: file.clone(), inputs, objects, foreign_reader });
        }
    }
    sources
}

/// Removes the sources whose objects probably reach the garden by other means.
fn retain_undeployed(
    loader: &ManifestLoader<'_>,
    sources: &mut Vec<LooseSource>,
    deployed: &Revisions<LoadedSources>,
) {
    let old = loader.identities(&deployed.old.manifests);
    let new = loader.identities(&deployed.new.manifests);
    let kinds: HashSet<ObjectKind> = old.iter().map(|(kind, ..)| *kind).collect();
    let used_profiles: BTreeSet<String> = deployed
        .iter()
        .flat_map(|side| &side.manifests)
        .flat_map(|input| list_profile_references(loader.sources.get(input.file).text()))
        .collect();
    let is_undeployed = |object: &ObjectIdentity| {
        let (kind, _, name) = object;
        // Where Shoots are applied by other means, so may their profiles be.
        let is_managed = kinds.contains(kind) && kinds.contains(&ObjectKind::Shoot);
        let is_used = *kind != ObjectKind::Shoot && used_profiles.contains(name);
        old.contains(object) || is_managed && !is_used && !new.contains(object)
    };
    sources.retain(|source| {
        source.foreign_reader.is_some()
            || !source.objects.is_empty() && source.objects.iter().all(is_undeployed)
    });
}

/// Someone may still have applied such an object, so a change to its profile gets no tick.
fn note_possible_users(
    loader: &mut ManifestLoader<'_>,
    sources: &[LooseSource],
    deployed: &Revisions<LoadedSources>,
) {
    let mut changed =
        list_changed_profiles(loader, &deployed.old.manifests, &deployed.new.manifests);
    if let Some(base) = loader.base {
        for file in
            loader.head.changed_files(base).into_iter().filter(|file| is_manifest_name(file))
        {
            let objects = object_identities(&base.read_lossy(file));
            changed.extend(
                objects
                    .into_iter()
                    .filter(|(kind, ..)| *kind != ObjectKind::Shoot)
                    .map(|(.., name)| name),
            );
        }
    }
    let is_user = |file: &String| {
        !deployed.new.deployer_paths.contains(file)
            && list_profile_references(&loader.head.read_lossy(file))
                .iter()
                .any(|name| changed.contains(name))
    };
    if let Some(source) = sources.iter().find(|source| source.inputs.iter().any(is_user)) {
        let message = format!(
            "manifests that Flux does not deploy, such as {}, use a changed profile and were not checked",
            loader.display_name(&source.file)
        );
        let help = "if you apply them by other means, list them under `landscapes`; otherwise add them to `exclude`";
        loader.add_note(&source.file, PARTIAL_FLEET, message, help);
    }
}

/// Returns whether Flux deploys its own Kustomizations from here, and every deployer was rendered.
fn is_followed_from_bootstrap(inventory: &SourceInventory, loaded: &LoadedSources) -> bool {
    let is_flux =
        |definition: &Definition| definition.kind.deployer().apply_mode() == Some(ApplyMode::Flux);
    let is_bootstrap = |definition: &Definition| {
        definition.targets.iter().any(|target| is_within(&definition.file, target))
    };
    inventory.deployers.iter().any(is_bootstrap)
        && inventory.deployers.iter().all(|definition| {
            is_flux(definition) && loaded.deployer_paths.contains(&definition.file)
        })
        && !loaded
            .units
            .iter()
            .flat_map(|unit| &unit.gaps)
            .any(|gap| matches!(gap.scope, GapScope::Unrendered(_)))
}
