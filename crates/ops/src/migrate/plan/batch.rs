//! Migrates and verifies the profiles of several documents that have the same parent, which is then
//! read and validated once for all of them.

use std::cell::OnceCell;

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, InputFile, ObjectSpec, parse_files};
use cpcap_analysis::messages;
use cpcap_analysis::resolution::parents::{ParentProfile, as_namespaced};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{LintOutcome, LintRequest};

use super::{MigrationRun, ParentIndex};
use crate::migrate::capability_options::CapabilityOptions;
use crate::migrate::documents::{EditedProfile, FileRevision, index_objects};
use crate::migrate::failure::{MigrationFailure, describe_error};
use crate::migrate::family::{
    ChildRequirements, MigratedParent, MigrationRole, OriginalParent, has_unmigrated_entries,
};
use crate::migrate::flavor_labels::label_flavors;
use crate::migrate::flavor_values::LabelSources;
use crate::migrate::merge_versions::merge_variant_versions;
use crate::migrate::pairs::VerificationOptions;
use crate::migrate::selection::{SelectedCapabilities, build_profile_key};
use crate::migrate::stages::plan_stages;
use crate::migrate::suggest::VersionMerge;
use crate::migrate::types::ProfileMigration;
use crate::migrate::verification::{MigrationVerification, VerificationRequest, verify_migrations};
use crate::migrate::{MigrationStep, MigrationSteps, migrate_profile};

/// The maximum number of existing errors listed per profile.
const MAX_LISTED_ERRORS: usize = 3;

/// A document, and the position of an object in it.
type Location = (usize, usize);

/// The documents that are migrated together.
struct Batch<'b> {
    locations: &'b [Location],
    /// The findings in their original text.
    findings: OnceCell<LintOutcome>,
}

/// What is needed to verify a text of a profile.
struct VerificationInputs<'r> {
    original: FileRevision<'r>,
    around: Option<Revisions<FileRevision<'r>>>,
    position: usize,
    merges: Vec<VersionMerge>,
    users: Vec<FileRevision<'r>>,
}

impl VerificationInputs<'_> {
    fn request<'v>(&'v self, stored: &'v str, after: &'v str) -> VerificationRequest<'v> {
        VerificationRequest {
            before: self.original,
            stored: self.original.with_text(stored),
            after: self.original.with_text(after),
            around: self.around.map(|parent| [parent.old, parent.new]),
            position: self.position,
            united: &self.merges,
            users: &self.users,
        }
    }
}

/// A migration that is not verified yet.
struct Draft<'r> {
    migration: ProfileMigration,
    inputs: VerificationInputs<'r>,
    /// The text that the result updates.
    stored: String,
    /// The text to verify if the profile is unchanged, but its parent is not.
    unchanged: Option<&'r str>,
}

impl Draft<'_> {
    fn request(&self) -> Option<VerificationRequest<'_>> {
        let after = self.migration.migrated.text.as_deref().or(self.unchanged)?;
        Some(self.inputs.request(&self.stored, after))
    }
}

type MigrationResult = Result<ProfileMigration, MigrationFailure>;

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

impl MigrationRun<'_> {
    /// Returns the additional capabilities that a child gets from its parent.
    fn find_inherited_capabilities(&self, migrated: MigratedParent<'_>) -> &SelectedCapabilities {
        let key = migrated.origin.input.map(|unit| build_profile_key(unit, migrated.parent.item));
        key.and_then(|key| self.selected.get(&key)).unwrap_or(&self.requested)
    }

    /// Returns all other original documents, which may use a merged version.
    fn other_documents(&self, excluded: usize) -> Vec<FileRevision<'_>> {
        let others = (0..self.documents.inputs.len()).filter(|unit| *unit != excluded);
        let others = others.map(|unit| self.documents.source(unit));
        let context =
            self.documents.context.iter().map(|input| self.documents.sources.get(input.file));
        others.chain(context).map(FileRevision::original).collect()
    }

    /// Migrates the CloudProfiles of some documents or, given their `origins`, the
    /// NamespacedCloudProfiles. Several documents must each have one child of the same parent.
    pub(super) fn migrate_documents(&mut self, inputs: &[usize], origins: Option<&ParentIndex>) {
        let mut locations: Vec<Location> = inputs.iter().map(|input| (*input, 0)).collect();
        while !locations.is_empty() {
            let batch = Batch { locations: &locations, findings: OnceCell::new() };
            let mut remaining = Vec::new();
            let drafts = self.draft_next_profiles(&batch, origins, &mut remaining);
            for (input, result) in self.verify_drafts(drafts) {
                match result {
                    Err(reason) => self.plan.refused.push((input, reason)),
                    Ok(migration) => {
                        if let Some(text) = &migration.migrated.text {
                            self.plan.texts[input].clone_from(text);
                        }
                        self.plan.profiles.push(migration);
                    }
                }
            }
            locations = remaining;
        }
    }

    /// Migrates the next profile of each document, and adds the one after it to `remaining`.
    fn draft_next_profiles(
        &self,
        batch: &Batch<'_>,
        origins: Option<&ParentIndex>,
        remaining: &mut Vec<Location>,
    ) -> Vec<(usize, Result<Draft<'_>, MigrationFailure>)> {
        let mut sources = Sources::default();
        let current = batch.locations.iter().map(|(input, _)| self.revisions(*input).new);
        let batch_files: Vec<InputFile> =
            current.map(|revision| revision.add_to(&mut sources)).collect();
        let (first, _) = batch.locations[0];
        let around: Vec<InputFile> = origins
            .into_iter()
            .flat_map(|origins| origins.range((first, 0)..(first + 1, 0)))
            .filter_map(|(_, origin)| self.parent_revisions(first, (*origin)?))
            .map(|parent| parent.new.add_to(&mut sources))
            .collect();
        let files = [&batch_files, &around].map(|inputs| parse_files(&sources, inputs));
        let manifests = Manifests::new(&files[0], &files[1]);
        let snapshot = manifests.snapshot(&sources, &self.settings.provider_rules);
        let objects = index_objects(snapshot.input);
        let kind = origins.map_or(ObjectKind::CloudProfile, |_| ObjectKind::NamespacedCloudProfile);
        let mut drafts = Vec::new();
        for (&(input, start), file) in batch.locations.iter().zip(&batch_files) {
            let items = objects.get(&file.file).map_or(&[][..], Vec::as_slice);
            let mut positions = (start..items.len()).filter(|index| {
                items[*index].object.kind == kind && self.request.selects(items[*index])
            });
            let Some(position) = positions.next() else { continue };
            remaining.extend(positions.next().map(|next| (input, next)));
            let item = items[position];
            let draft = match as_namespaced(item).zip(origins) {
                Some((child, origins)) => {
                    let parent =
                        snapshot.parents().find(item, child, &sources).map(|found| found.parent);
                    let origin = origins.get(&(input, position)).copied().flatten();
                    self.draft_child(batch, (input, position), item, parent, origin)
                }
                None => self.draft_profile(batch, (input, position), item, None),
            };
            drafts.push((input, draft));
        }
        drafts
    }

    fn verify(&self, requests: &[VerificationRequest<'_>]) -> Vec<Option<MigrationVerification>> {
        let options = VerificationOptions {
            images: self.request.images,
            omits_harmless: self.request.omits_harmless,
        };
        verify_migrations(
            requests,
            options,
            self.documents.sources.profile_apply_mode(),
            self.settings,
        )
    }

    fn verify_drafts(
        &self,
        drafts: Vec<(usize, Result<Draft<'_>, MigrationFailure>)>,
    ) -> Vec<(usize, MigrationResult)> {
        let requests = drafts.iter().filter_map(|(_, draft)| draft.as_ref().ok()?.request());
        let mut proofs = self.verify(&Vec::from_iter(requests)).into_iter();
        let mut complete = |draft: Draft<'_>| {
            if draft.request().is_none() {
                return Ok(draft.migration);
            }
            let mut migration = draft.migration;
            let text = migration.migrated.text.as_deref();
            let fits_file =
                text.is_none_or(|text| self.units.strip_frame(migration.input, text).is_some());
            let verified = match proofs.next().flatten() {
                Some(verified) if fits_file => verified,
                _ => {
                    return Err(MigrationFailure::from(format!(
                        "cannot verify the migration of {}, because the result cannot be \
                         compared with the original",
                        migration.title
                    )));
                }
            };
            migration.proof = Some(verified);
            Ok(migration)
        };
        drafts.into_iter().map(|(input, draft)| (input, draft.and_then(&mut complete))).collect()
    }

    /// Migrates a NamespacedCloudProfile under its parent.
    fn draft_child(
        &self,
        batch: &Batch<'_>,
        location: Location,
        item: &DecodedObject<'_>,
        parent: Option<&ParentProfile<'_>>,
        origin: Option<OriginalParent>,
    ) -> Result<Draft<'_>, MigrationFailure> {
        let child = messages::describe_object(item);
        let (Some(parent), Some(origin)) = (parent, origin) else {
            return Err(
                format!("the parent of {child} is not in the input; pass it with --with").into()
            );
        };
        if !parent.vocabulary.is_empty() {
            return self.draft_profile(
                batch,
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
        child_input: usize,
        origin: OriginalParent,
    ) -> Option<Revisions<FileRevision<'_>>> {
        match origin.input {
            Some(input) => (input != child_input).then(|| self.revisions(input)),
            None => Some(Revisions::both(FileRevision::original(
                self.documents.sources.get(origin.file),
            ))),
        }
    }

    /// Migrates one profile.
    fn draft_profile(
        &self,
        batch: &Batch<'_>,
        (input, position): Location,
        item: &DecodedObject<'_>,
        migrated_parent: Option<MigratedParent<'_>>,
    ) -> Result<Draft<'_>, MigrationFailure> {
        let origin = migrated_parent.map(|parent| parent.origin);
        let around = origin.and_then(|origin| self.parent_revisions(input, origin));
        let Revisions { old: original, new: FileRevision { text: current, .. } } =
            self.revisions(input);
        let inherited = migrated_parent.map(|parent| self.find_inherited_capabilities(parent));
        let chosen = self.selected.get(&build_profile_key(input, item));
        if let Some(chosen) = chosen {
            require_applicable(chosen, item)?;
        }
        let selected = chosen.or(inherited).unwrap_or(&self.requested);
        let merges = inherited.into_iter().chain(chosen);
        let merges: Vec<_> = merges.flat_map(SelectedCapabilities::version_merges).collect();
        let users = match migrated_parent {
            None if !merges.is_empty() => self.other_documents(input),
            _ => Vec::new(),
        };
        let inputs = VerificationInputs { original, around, position, merges, users };
        let no_requirements = ChildRequirements::default();
        let role = match migrated_parent {
            Some(parent) => MigrationRole::Child(parent),
            None => {
                let key = build_profile_key(input, item);
                MigrationRole::Parent(self.requirements.get(&key).unwrap_or(&no_requirements))
            }
        };
        // A legacy child gets the same values as if it had been migrated with its parent.
        let infers_values =
            !self.request.only_drops_legacy() || has_unmigrated_entries(item, migrated_parent);
        let options = CapabilityOptions { infers_values, ..selected.options.clone() };
        let migrate = |steps: &MigrationSteps| {
            let rules = &self.settings.provider_rules;
            let result = migrate_profile(item, role, rules, (steps, &options))?;
            // Both lists of flavors have to stay equal.
            if !infers_values
                || !steps.contains(&MigrationStep::Images)
                || !steps.contains(&MigrationStep::Provider)
            {
                return Ok(result);
            }
            let edited = EditedProfile { original, position, current };
            let parent = migrated_parent.map(|migrated| &migrated.parent.profile);
            let sources =
                LabelSources { assignments: self.request.images, selected, parent, rules };
            let result = label_flavors(result, edited, item, sources)?;
            match chosen {
                Some(chosen) => merge_variant_versions(result, chosen, edited),
                None => Ok(result),
            }
        };
        let mut steps = MigrationSteps::from(MigrationStep::ALL);
        if !self.request.drop_legacy {
            steps.remove(&MigrationStep::Finish);
        }
        let mut migrated = migrate(&steps)?;
        self.require_valid_profile(batch, input, item, origin)?;
        let mut stage = None;
        let mut stored = original.text.to_owned();
        if let Some(last) = self.request.stage {
            let is_accepted = |stored: &str, after: &str| {
                let proofs = self.verify(&[inputs.request(stored, after)]);
                matches!(&proofs[..], [Some(verified)] if verified.holds_as_update())
            };
            let (planned, changes, previous) = plan_stages(last, current, migrate, is_accepted)?;
            stage = Some(planned);
            migrated = changes;
            stored = previous;
        }
        let (_, namespace, name) = item.key();
        let migration = ProfileMigration {
            input,
            parent_input: origin.and_then(|origin| origin.input),
            document: item.document.index,
            title: messages::describe_object(item),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            migrated,
            suggestions: chosen.map(|chosen| chosen.suggestions.clone()).unwrap_or_default(),
            proof: None,
            stage,
        };
        // An unchanged child must still be verified against its migrated parent.
        let has_new_parent = around.is_some_and(|parent| parent.old.text != parent.new.text)
            || origin.is_some_and(|origin| origin.is_legacy);
        Ok(Draft { migration, inputs, stored, unchanged: has_new_parent.then_some(current) })
    }

    /// Fails if a legacy profile already has errors. A partly migrated profile is exempt, because
    /// completing the migration may fix them.
    fn require_valid_profile(
        &self,
        batch: &Batch<'_>,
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
        let around = match parent.map(|parent| (parent.input, parent.file)) {
            Some((Some(unit), _)) if unit != input => vec![self.documents.inputs[unit]],
            Some((None, file)) => vec![InputFile { file, fault: None }],
            _ => Vec::new(),
        };
        let outcome = batch.findings.get_or_init(|| {
            let batch_files: Vec<_> =
                batch.locations.iter().map(|(unit, _)| self.documents.inputs[*unit]).collect();
            let sources = self.documents.sources;
            let files = [&batch_files, &around].map(|inputs| parse_files(sources, inputs));
            let [input, context] = files.each_ref().map(Vec::from_iter);
            LintRequest::new(sources, &input, &context, self.settings)
                .tracing_causes()
                .for_errors()
                .run()
        });
        let errors =
            outcome.errors_in_document(self.documents.inputs[input].file, item.document.index);
        if errors.is_empty() {
            return Ok(());
        }
        let errors = errors.iter().map(|error| describe_error(error, item));
        Err(MigrationFailure {
            why: format!(
                "{} already has errors; fix them first (run {} for details)",
                messages::describe_object(item),
                messages::advise_for_profile(&self.settings.call, "lint", item)
            ),
            details: messages::truncate_list(errors, MAX_LISTED_ERRORS, "and "),
        })
    }
}
