//! Migrates and verifies all profiles in the input, parents before their NamespacedCloudProfiles.

mod batch;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::messages;
use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_base::config::Settings;
use cpcap_base::grouping::group_by_key;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Source};

use super::MigrationErrorMessage;
use super::context_children::find_changed_children;
use super::documents::{FileRevision, MigrationInputs, SplitDocuments};
use super::failure::MigrationFailure;
use super::family::{ChildRequirements, OriginalParent};
use super::image_options::validate_image_assignments;
use super::pools::verify_pools;
use super::selection::{
    MigratedProfileKey, SelectedCapabilities, list_known_capabilities, record_users,
    select_capabilities,
};
use super::suggest::VersionMerge;
use super::types::{MigrationPlan, MigrationRequest};

/// Migrates all CloudProfiles of the inputs, and then all NamespacedCloudProfiles. Fails if the request
/// does not match the profiles.
pub fn plan_migration(
    texts: MigrationInputs<'_>,
    request: MigrationRequest<'_>,
    settings: &Settings,
) -> Result<MigrationPlan, MigrationErrorMessage> {
    let units = SplitDocuments::new(texts.sources, texts.inputs);
    let mut run = MigrationRun {
        documents: MigrationInputs {
            sources: &units.sources,
            inputs: &units.inputs,
            context: texts.context,
        },
        units: &units,
        request,
        settings,
        requirements: BTreeMap::new(),
        selected: BTreeMap::new(),
        requested: SelectedCapabilities::from_request(request),
        context: Vec::new(),
        batches: Vec::new(),
        plan: MigrationPlan {
            texts: units
                .inputs
                .iter()
                .map(|input| units.sources.get(input.file).text().to_owned())
                .collect(),
            profiles: Vec::new(),
            pools: None,
            refused: Vec::new(),
            harmed_children: Vec::new(),
            variant_switches: Vec::new(),
        },
    };
    let known = run.resolve_parents(texts).map_err(|failure| failure.to_string())?;
    for input in 0..units.inputs.len() {
        run.migrate_documents(&[input], None);
    }
    run.revert_failed_files();
    run.migrate_children(&known);
    let mut harmed_children = run.find_harmed_children();
    if !request.force {
        run.plan.refused.append(&mut harmed_children);
    }
    run.revert_failed_files();
    let mut plan = run.plan;
    plan.texts = units.join_files(&plan.texts, texts.inputs.len());
    for profile in &mut plan.profiles {
        profile.document += units.document(profile.input);
        profile.input = units.input(profile.input);
        profile.parent_input = profile.parent_input.map(|unit| units.input(unit));
    }
    for (input, _) in &mut plan.refused {
        *input = units.input(*input);
    }
    let suggestions: Vec<_> =
        run.selected.values().flat_map(SelectedCapabilities::applied).collect();
    let (pools, variant_switches) =
        verify_pools(texts, &plan.texts, &suggestions, settings).unzip();
    plan.pools = pools;
    plan.variant_switches = variant_switches.unwrap_or_default();
    plan.harmed_children = harmed_children.into_iter().map(|(_, harm)| harm.why).collect();
    Ok(plan)
}

/// Groups the documents that have only a child by its parent. Children with the same name go into
/// different groups, and any other document is a group of its own.
fn group_children(
    children: &[(usize, &DecodedObject<'_>, Option<OriginalParent>)],
    count_objects: &dyn Fn(usize, FileId) -> usize,
) -> Vec<Vec<usize>> {
    let mut occurrences: HashMap<_, usize> = HashMap::new();
    let keyed = children.iter().map(|&(unit, item, origin)| {
        let occurrence = occurrences.entry(item.key()).or_default();
        *occurrence += 1;
        let parent = match origin {
            Some(origin) if count_objects(unit, item.file) == 1 => Some(origin),
            _ => None,
        };
        (parent.map(|parent| (parent.file, parent.input, *occurrence)).ok_or(unit), unit)
    });
    let groups = group_by_key(keyed).into_iter().map(|(_, mut units)| {
        units.dedup();
        units
    });
    groups.collect()
}

impl MigrationInputs<'_> {
    fn source(&self, input: usize) -> &Source {
        self.sources.get(self.inputs[input].file)
    }
}

/// The parent of each NamespacedCloudProfile, by document and object index.
type ParentIndex = BTreeMap<(usize, usize), Option<OriginalParent>>;

/// A NamespacedCloudProfile in the context, which is not migrated.
struct ContextChild {
    file: FileId,
    /// Its object index in the file.
    position: usize,
    title: String,
    origin: OriginalParent,
}

/// The state of a migration. Here, each input is one document from [`SplitDocuments`].
struct MigrationRun<'s> {
    documents: MigrationInputs<'s>,
    units: &'s SplitDocuments,
    request: MigrationRequest<'s>,
    settings: &'s Settings,
    /// The requirements of each CloudProfile's children.
    requirements: BTreeMap<MigratedProfileKey, ChildRequirements>,
    /// The additional capabilities of each CloudProfile, and of each child with variant versions.
    selected: BTreeMap<MigratedProfileKey, SelectedCapabilities>,
    /// The additional capabilities of all other profiles.
    requested: SelectedCapabilities,
    /// The NamespacedCloudProfiles of the context.
    context: Vec<ContextChild>,
    /// The documents with NamespacedCloudProfiles, grouped as they are migrated.
    batches: Vec<Vec<usize>>,
    plan: MigrationPlan,
}

impl MigrationRun<'_> {
    fn migrate_children(&mut self, origins: &ParentIndex) {
        let migrated = self.plan.profiles.len();
        let refused = self.plan.refused.len();
        for batch in std::mem::take(&mut self.batches) {
            self.migrate_documents(&batch, Some(origins));
        }
        self.plan.profiles[migrated..].stable_sort_by_key(|profile| profile.input);
        self.plan.refused[refused..].stable_sort_by_key(|(unit, _)| *unit);
    }

    /// Returns the original and the current revision of a document.
    fn revisions(&self, input: usize) -> Revisions<FileRevision<'_>> {
        let original = FileRevision::original(self.documents.source(input));
        Revisions::new(original, original.with_text(&self.plan.texts[input]))
    }

    /// Describes the children that are not migrated and that their parent breaks, with its document.
    fn find_harmed_children(&self) -> Vec<(usize, MigrationFailure)> {
        let mut harmed = Vec::new();
        let children = self
            .context
            .iter()
            .filter_map(|child| Some(((child.origin.input?, child.file), child)));
        for ((parent, file), children) in group_by_key(children) {
            let revisions = self.revisions(parent);
            if revisions.old.text == revisions.new.text {
                continue;
            }
            let source = self.documents.sources.get(file);
            let changed = find_changed_children(
                FileRevision::original(source),
                &Vec::from_iter(children.iter().map(|child| child.position)),
                revisions,
                &self.version_merges(parent),
                self.request.images,
                self.settings,
            );
            for (child, harm) in children.iter().zip(changed) {
                let Some(harm) = harm else { continue };
                let reason = format!(
                    "{} ({}) is not migrated, so {harm}; migrate it together with its parent",
                    child.title,
                    source.name()
                );
                harmed.push((parent, reason.into()));
            }
        }
        harmed
    }

    /// Reverts the files in which a migration failed, and those with their children.
    fn revert_failed_files(&mut self) {
        let mut known = BTreeSet::new();
        loop {
            let rejected: BTreeSet<usize> =
                self.plan.refused.iter().map(|(unit, _)| self.units.input(*unit)).collect();
            if rejected == known {
                return;
            }
            for (unit, text) in self.plan.texts.iter_mut().enumerate() {
                if rejected.contains(&self.units.input(unit)) {
                    self.documents.source(unit).text().clone_into(text);
                }
            }
            let is_reverted = |unit: usize| rejected.contains(&self.units.input(unit));
            self.plan.profiles.retain(|profile| !is_reverted(profile.input));
            let orphans = self.plan.profiles.iter().filter_map(|profile| {
                let parent =
                    self.documents.source(profile.parent_input.filter(|unit| is_reverted(*unit))?);
                let parent = parent.name();
                let reason = format!(
                    "skipped {}, because its parent in {parent} was not migrated",
                    profile.title
                );
                Some((profile.input, reason.into()))
            });
            let mut orphans: Vec<(usize, MigrationFailure)> = orphans.collect();
            // Report one reason per file.
            orphans.dedup_by_key(|(unit, _)| self.units.input(*unit));
            self.plan.refused.append(&mut orphans);
            known = rejected;
        }
    }

    /// Resolves the parent of each NamespacedCloudProfile and records the child's requirements.
    fn resolve_parents(
        &mut self,
        whole: MigrationInputs<'_>,
    ) -> Result<ParentIndex, MigrationFailure> {
        let MigrationInputs { sources, inputs, context } = whole;
        let primary = parse_files(sources, inputs);
        let around = parse_files(sources, context);
        let manifests = Manifests::new(&primary, &around);
        let snapshot = manifests.snapshot(sources, &self.settings.provider_rules);
        let primary = snapshot.input;
        let around = snapshot.context;
        let (selected, others): (Vec<_>, Vec<_>) = primary
            .items
            .iter()
            .filter(|item| item.body.profile().is_some())
            .partition(|item| self.request.selects(item));
        if let Some(name) = self.request.profile
            && selected.is_empty()
        {
            let hint = format_suggestion(name, others.iter().map(|item| *item.object.meta.name));
            return Err(
                format!("the input has no profile named {}{hint}", messages::quoted(name)).into()
            );
        }
        let parents = snapshot.parents();
        let mut positions: HashMap<(FileId, Option<usize>), usize> = HashMap::new();
        let mut known = ParentIndex::new();
        let mut children = Vec::new();
        for item in primary.all().into_iter().chain(&around.items) {
            let item_unit = self.units.find(item);
            let position = positions.entry((item.file, item_unit)).or_default();
            let index = *position;
            *position += 1;
            let Some(child) = as_namespaced(item) else {
                continue;
            };
            let is_migrated = |object: &DecodedObject<'_>| self.units.find(object).is_some();
            if let Some(tie) = snapshot.ties().for_user(item)
                && (item_unit.is_some() || tie.profiles.iter().copied().any(is_migrated))
            {
                return Err(messages::describe_ambiguous_profile(tie, sources).into());
            }
            let origin = parents.find(item, child, sources).map(|found| {
                let parent = found.parent.item;
                let extension = parents.provided(item, sources);
                let unit = self.units.find(parent);
                if let Some(unit) = unit {
                    self.requirements
                        .entry((unit, (*parent.object.meta.name).to_owned()))
                        .or_default()
                        .add(&child.spec, extension.as_ref());
                }
                OriginalParent {
                    file: parent.file,
                    input: unit,
                    is_legacy: found.parent.vocabulary.is_empty(),
                }
            });
            match (item_unit, origin) {
                (Some(unit), origin) => {
                    known.insert((unit, index), origin);
                    children.push((unit, item, origin));
                }
                (None, Some(origin)) => self.context.push(ContextChild {
                    file: item.file,
                    position: index,
                    title: messages::describe_object(item),
                    origin,
                }),
                (None, None) => {}
            }
        }
        self.batches = group_children(&children, &|unit, file| positions[&(file, Some(unit))]);
        let landscapes = [primary, around];
        let request = self.request;
        let settings = self.settings;
        self.selected = select_capabilities(
            self.request,
            &snapshot,
            self.units,
            &mut self.requirements,
            settings,
        )?;
        validate_image_assignments(
            self.request.images,
            &list_known_capabilities(request, &self.selected, landscapes),
            &selected,
        )?;
        record_users(&mut self.selected, landscapes, self.units, sources, settings);
        Ok(known)
    }

    /// Returns the version merges in a document.
    fn version_merges(&self, unit: usize) -> Vec<VersionMerge> {
        let in_document = self.selected.range((unit, String::new())..);
        in_document
            .take_while(|((index, _), _)| *index == unit)
            .flat_map(|(_, selected)| selected.version_merges())
            .collect()
    }
}
