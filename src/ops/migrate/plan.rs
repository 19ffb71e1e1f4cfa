//! Migrates and verifies all profiles in the input, parents before their NamespacedCloudProfiles.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use super::context_children::find_changed_children;
use super::documents::{MigrationInputs, SplitDocuments};
use super::failure::MigrationFailure;
use super::family::{ChildRequirements, MigratedParent, MigrationRole, OriginalParent};
use super::merge_versions::merge_variant_versions;
use super::pools::verify_pools;
use super::selection::{
    MigratedProfileKey, SelectedCapabilities, record_users, select_capabilities,
};
use super::stages::plan_stages;
use super::suggest::VersionMerge;
use super::types::{MigrationPlan, MigrationRequest, ProfileMigration};
use super::verification::{
    FileRevision, MigrationVerification, VerificationRequest, verify_migration,
};
use super::{MigrationErrorMessage, MigrationStep, MigrationSteps, migrate_profile};
use crate::analysis::Manifests;
use crate::analysis::landscape::{DecodedObject, InputFile, ObjectSpec, parse_files};
use crate::analysis::messages;
use crate::analysis::resolution::parents::{ParentProfile, as_namespaced};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::revisions::Revisions;
use crate::base::source::{FileId, Source, Sources};
use crate::linter::lint::lint_with_context;

/// The maximum number of existing errors listed per profile.
const MAX_LISTED_ERRORS: usize = 3;

/// Migrates all CloudProfiles of the inputs, and then all NamespacedCloudProfiles.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::InputFile;
/// use cpcap::migrate::{MigrationRequest, MigrationInputs, plan_migration};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: local}
/// spec:
///   type: local
///   regions: [{name: local}]
///   kubernetes: {versions: [{version: 1.33.2}]}
///   machineTypes: [{name: m, cpu: '2', gpu: '0', memory: 8Gi}]
///   machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
///   providerConfig:
///     apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
///     kind: CloudProfileConfig
///     machineImages: [{name: linux, versions: [{version: 1.0.0, image: a}]}]
/// ";
/// let mut sources = Sources::default();
/// let inputs = [InputFile { file: sources.add(Source::new("profile.yaml", text)), fault: None }];
/// let texts = MigrationInputs { sources: &sources, inputs: &inputs, context: &[] };
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let plan = plan_migration(texts, MigrationRequest::default(), &settings).unwrap();
/// assert!(plan.texts[0].contains("machineCapabilities:"));
/// assert!(plan.profiles[0].proof.is_some() && plan.profiles[0].holds());
/// ```
///
/// # Errors
/// Fails if the options do not match the profiles.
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
        plan: MigrationPlan {
            texts: units
                .inputs
                .iter()
                .map(|input| units.sources.get(input.file).text().to_owned())
                .collect(),
            profiles: Vec::new(),
            pools: None,
            refused: Vec::new(),
        },
    };
    let known = run.resolve_parents(texts).map_err(|failure| failure.to_string())?;
    for input in 0..units.inputs.len() {
        run.migrate_document(input, None);
    }
    run.revert_failed_files();
    let with_children: BTreeSet<usize> = known.keys().map(|(input, _)| *input).collect();
    for input in with_children {
        run.migrate_document(input, Some(&known));
    }
    run.verify_context_children();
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
    plan.pools = verify_pools(texts, &plan.texts, settings);
    Ok(plan)
}

/// Fails if a selected suggestion is ambiguous.
fn require_applicable(
    selected: &SelectedCapabilities,
    item: &DecodedObject<'_>,
) -> Result<(), MigrationFailure> {
    let obstacles = selected.applied().flat_map(|suggestion| &suggestion.hurdles);
    let obstacles: Vec<String> = obstacles.cloned().collect();
    if !obstacles.is_empty() {
        return Err(MigrationFailure {
            why: format!(
                "cannot migrate {}, because a selected suggestion is ambiguous",
                messages::describe_object(item)
            ),
            details: obstacles,
        });
    }
    Ok(())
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
    /// The additional capabilities of each CloudProfile.
    selected: BTreeMap<MigratedProfileKey, SelectedCapabilities>,
    /// The additional capabilities of all other profiles.
    requested: SelectedCapabilities,
    /// The NamespacedCloudProfiles of the context.
    context: Vec<ContextChild>,
    plan: MigrationPlan,
}

impl MigrationRun<'_> {
    fn verify(&self, verification: &VerificationRequest<'_>) -> Option<MigrationVerification> {
        verify_migration(verification, self.documents.sources.profile_apply_mode(), self.settings)
    }

    /// Returns the original and the current revision of a document.
    fn revisions(&self, input: usize) -> [FileRevision<'_>; 2] {
        let original = FileRevision::original(self.documents.source(input));
        [original, original.with_text(&self.plan.texts[input])]
    }

    /// Fails a CloudProfile's migration if it changes the images of a child that is not migrated.
    fn verify_context_children(&mut self) {
        let mut rejected = Vec::new();
        let children = self.context.iter().filter(|_| !self.request.force);
        let children =
            children.filter_map(|child| Some(((child.origin.input?, child.file), child)));
        for ((parent, file), children) in messages::group_by_key(children) {
            let [old, new] = self.revisions(parent);
            if old.text == new.text {
                continue;
            }
            let source = self.documents.sources.get(file);
            let changed = find_changed_children(
                FileRevision::original(source),
                &Vec::from_iter(children.iter().map(|child| child.position)),
                Revisions::new(old, new),
                &self.version_merges(parent),
                &self.settings.provider_rules,
            );
            for (child, _) in children.iter().zip(changed).filter(|(_, is_changed)| *is_changed) {
                let reason = format!(
                    "worker pools that use {} ({}) would get different images, because it \
                     remains in the legacy format; migrate both together",
                    child.title,
                    source.name()
                );
                rejected.push((parent, reason.into()));
            }
        }
        self.plan.refused.append(&mut rejected);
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
        let parents = snapshot.parents();
        let mut positions: HashMap<(FileId, Option<usize>), usize> = HashMap::new();
        let mut known = ParentIndex::new();
        for item in primary.all().into_iter().chain(&around.items) {
            let own = self.units.find(item.file, item.document.index);
            let position = positions.entry((item.file, own)).or_default();
            let index = *position;
            *position += 1;
            let Some(child) = as_namespaced(item) else {
                continue;
            };
            let is_migrated = |object: &DecodedObject<'_>| {
                self.units.find(object.file, object.document.index).is_some()
            };
            if let Some(tie) = snapshot.ties().for_user(item)
                && (own.is_some() || tie.profiles.iter().copied().any(is_migrated))
            {
                return Err(messages::describe_ambiguous_profile(tie, sources).into());
            }
            let origin = parents.find(item, child, sources).map(|found| {
                let parent = found.parent.item;
                let extension = parents.provided(item, sources);
                let unit = self.units.find(parent.file, parent.document.index);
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
            match (own, origin) {
                (Some(unit), origin) => {
                    known.insert((unit, index), origin);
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
        let landscapes = [primary, around];
        let request = self.request;
        let settings = self.settings;
        self.selected =
            select_capabilities(request, landscapes, self.units, &mut self.requirements, settings)?;
        record_users(&mut self.selected, landscapes, self.units, sources, settings);
        Ok(known)
    }

    /// Returns a profile's additional capabilities. A child uses its parent's.
    fn selected_capabilities(
        &self,
        unit: usize,
        item: &DecodedObject<'_>,
        migrated_parent: Option<MigratedParent<'_>>,
    ) -> &SelectedCapabilities {
        let (unit, name) = match migrated_parent {
            None => (Some(unit), *item.object.meta.name),
            Some(MigratedParent { parent, origin }) => {
                (origin.input, *parent.item.object.meta.name)
            }
        };
        let selected = unit.and_then(|unit| self.selected.get(&(unit, name.to_owned())));
        selected.unwrap_or(&self.requested)
    }

    /// Returns the version merges in a document.
    fn version_merges(&self, unit: usize) -> Vec<VersionMerge> {
        let in_document = self.selected.range((unit, String::new())..);
        in_document
            .take_while(|((index, _), _)| *index == unit)
            .flat_map(|(_, selected)| selected.version_merges())
            .collect()
    }

    /// Returns all other original documents, which may use a merged version.
    fn other_documents(&self, own: usize) -> Vec<FileRevision<'_>> {
        let others = (0..self.documents.inputs.len()).filter(|unit| *unit != own);
        let others = others.map(|unit| self.documents.source(unit));
        let context =
            self.documents.context.iter().map(|input| self.documents.sources.get(input.file));
        others.chain(context).map(FileRevision::original).collect()
    }

    /// Migrates a document's CloudProfiles or, given the `origins` parents, its
    /// NamespacedCloudProfiles.
    fn migrate_document(&mut self, input: usize, origins: Option<&ParentIndex>) {
        let mut position = 0;
        loop {
            let mut sources = Sources::default();
            let [_, current] = self.revisions(input);
            let own = [current.add_to(&mut sources)];
            let around: Vec<InputFile> = origins
                .into_iter()
                .flat_map(|origins| origins.range((input, 0)..(input + 1, 0)))
                .filter_map(|(_, origin)| self.parent_revisions(input, (*origin)?))
                .map(|[_, after]| after.add_to(&mut sources))
                .collect();
            let files = [&own[..], &around].map(|inputs| parse_files(&sources, inputs));
            let manifests = Manifests::new(&files[0], &files[1]);
            let snapshot = manifests.snapshot(&sources, &self.settings.provider_rules);
            let primary = snapshot.input;
            let parents = snapshot.parents();
            let mut is_new = false;
            let items = primary.all();
            while let Some(item) = items.get(position).copied().filter(|_| !is_new) {
                let result = match (&item.body, origins) {
                    (ObjectSpec::CloudProfile(_), None) => {
                        self.migrate_and_verify((input, position), item, None)
                    }
                    (ObjectSpec::NamespacedCloudProfile(child), Some(origins)) => {
                        let found = parents.find(item, child, &sources);
                        let origin = origins.get(&(input, position)).copied().flatten();
                        let parent = found.map(|found| found.parent);
                        self.migrate_child((input, position), item, parent, origin)
                    }
                    _ => {
                        position += 1;
                        continue;
                    }
                };
                position += 1;
                match result {
                    Err(reason) => self.plan.refused.push((input, reason)),
                    Ok(migration) => {
                        if let Some(text) = &migration.migrated.text {
                            self.plan.texts[input].clone_from(text);
                            is_new = true;
                        }
                        self.plan.profiles.push(migration);
                    }
                }
            }
            if !is_new {
                return;
            }
        }
    }

    /// Migrates a NamespacedCloudProfile under its parent.
    fn migrate_child(
        &self,
        location: (usize, usize),
        item: &DecodedObject<'_>,
        parent: Option<&ParentProfile<'_>>,
        origin: Option<OriginalParent>,
    ) -> Result<ProfileMigration, MigrationFailure> {
        let child = messages::describe_object(item);
        let (Some(parent), Some(origin)) = (parent, origin) else {
            return Err(
                format!("the parent of {child} is not in the input; pass it with --with").into()
            );
        };
        if !parent.vocabulary.is_empty() {
            return self.migrate_and_verify(
                location,
                item,
                Some(MigratedParent { parent, origin }),
            );
        }
        let parent = messages::describe_object(parent.item);
        Err(MigrationFailure::from(match origin.input {
            Some(_) => format!("skipped {child}, because {parent} was not migrated"),
            None => format!(
                "cannot migrate {child}, because {parent} defines no `machineCapabilities`; \
                 migrate the parent first, or both together"
            ),
        }))
    }

    /// Returns the parent's document before and after migration, unless it also contains the child.
    fn parent_revisions(
        &self,
        own: usize,
        origin: OriginalParent,
    ) -> Option<[FileRevision<'_>; 2]> {
        match origin.input {
            Some(input) => (input != own).then(|| self.revisions(input)),
            None => Some([FileRevision::original(self.documents.sources.get(origin.file)); 2]),
        }
    }

    /// Migrates and verifies one profile.
    fn migrate_and_verify(
        &self,
        (input, position): (usize, usize),
        item: &DecodedObject<'_>,
        migrated_parent: Option<MigratedParent<'_>>,
    ) -> Result<ProfileMigration, MigrationFailure> {
        let origin = migrated_parent.map(|parent| parent.origin);
        let around = origin.and_then(|origin| self.parent_revisions(input, origin));
        let [own, FileRevision { text: current, .. }] = self.revisions(input);
        let selected = self.selected_capabilities(input, item, migrated_parent);
        if migrated_parent.is_none() {
            require_applicable(selected, item)?;
        }
        let merges = selected.version_merges();
        let users = match migrated_parent {
            None if !merges.is_empty() => self.other_documents(input),
            _ => Vec::new(),
        };
        let verify = |stored: &str, after: &str| {
            self.verify(&VerificationRequest {
                before: own,
                stored: own.with_text(stored),
                after: own.with_text(after),
                around,
                position,
                united: &merges,
                users: &users,
            })
        };
        let no_requirements = ChildRequirements::default();
        let role = match migrated_parent {
            Some(parent) => MigrationRole::Child(parent),
            None => {
                let key = (input, (*item.object.meta.name).to_owned());
                MigrationRole::Parent(self.requirements.get(&key).unwrap_or(&no_requirements))
            }
        };
        let migrate = |steps: &MigrationSteps| {
            let rules = &self.settings.provider_rules;
            let result = migrate_profile(item, role, rules, (steps, &selected.options))?;
            let merges_versions = [MigrationStep::Images, MigrationStep::Provider]
                .iter()
                .all(|step| steps.contains(step));
            if merges_versions && migrated_parent.is_none() {
                merge_variant_versions(result, selected, own, (position, current))
            } else {
                Ok(result)
            }
        };
        let mut steps = MigrationSteps::from(MigrationStep::ALL);
        if !self.request.drop_legacy {
            steps.remove(&MigrationStep::Finish);
        }
        let mut migrated = migrate(&steps)?;
        self.require_valid_profile(input, item, origin)?;
        let mut stage = None;
        let mut stored = own.text.to_owned();
        if let Some(last) = self.request.stage {
            let is_accepted = |stored: &str, after: &str| {
                verify(stored, after).is_some_and(|proof| proof.holds_as_update())
            };
            let (planned, changes, previous) = plan_stages(last, current, migrate, is_accepted)?;
            stage = Some(planned);
            migrated = changes;
            stored = previous;
        }
        let (_, namespace, name) = item.key();
        let mut migration = ProfileMigration {
            input,
            parent_input: origin.and_then(|origin| origin.input),
            document: item.document.index,
            title: messages::describe_object(item),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            migrated,
            suggestions: match migrated_parent {
                None => selected.suggestions.clone(),
                Some(_) => Vec::new(),
            },
            proof: None,
            stage,
        };
        // An unchanged child must still be verified against its migrated parent.
        let has_new_parent = around.is_some_and(|[before, after]| before.text != after.text)
            || origin.is_some_and(|origin| origin.is_legacy);
        let after = migration.migrated.text.as_deref();
        if let Some(after) = after.or(has_new_parent.then_some(current)) {
            let proof = verify(&stored, after).ok_or_else(|| {
                format!(
                    "cannot verify the migration of {}, because the result cannot be \
                     compared with the original",
                    migration.title
                )
            })?;
            migration.proof = Some(proof);
        }
        Ok(migration)
    }

    /// Fails if a legacy profile already has errors. A partly migrated profile is exempt, because
    /// completing the migration may fix them.
    fn require_valid_profile(
        &self,
        input: usize,
        item: &DecodedObject<'_>,
        parent: Option<OriginalParent>,
    ) -> Result<(), MigrationFailure> {
        let is_legacy = match (&item.body, parent) {
            (ObjectSpec::CloudProfile(profile), _) => profile.machine_capabilities.is_empty(),
            (_, parent) => parent.is_some_and(|parent| parent.is_legacy),
        };
        if self.request.force || !is_legacy {
            return Ok(());
        }
        let own = std::slice::from_ref(&self.documents.inputs[input]);
        let around = match parent.map(|parent| (parent.input, parent.file)) {
            Some((Some(unit), _)) if unit != input => vec![self.documents.inputs[unit]],
            Some((None, file)) => vec![InputFile { file, fault: None }],
            _ => Vec::new(),
        };
        let outcome = lint_with_context(self.documents.sources, own, &around, &[], self.settings);
        let errors =
            outcome.errors_in_document(self.documents.inputs[input].file, item.document.index);
        if errors.is_empty() {
            return Ok(());
        }
        let errors = errors.iter().map(Finding::field_and_message);
        Err(MigrationFailure {
            why: format!(
                "{} already has errors; fix them first (run `cpcap lint` for details)",
                messages::describe_object(item)
            ),
            details: messages::truncate_list(errors, MAX_LISTED_ERRORS, "and "),
        })
    }
}
