//! An in-memory model of the objects that the API server stores.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_analysis::resolution::references::refers_to_profile;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_gardener::apply::ShootVersions;
use cpcap_linter::rules::change::{exported_metadata, repeated_merge_key};
use cpcap_linter::rules::size::client_side_apply;
use serde_json::Value as Json;

use crate::admission::{admit_requests, is_rejection};
use crate::kept::KeptFields;
use crate::object::{ApplyRequest, MaterializedObjects, MergedRequest, StoredObject};
use crate::request::{merge_fields, merge_request};

/// The number of objects whose merged content is held in memory at a time.
pub(super) const BATCH_SIZE: usize = 4096;

/// What happened to an applied manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ApplyStatus {
    /// The object was created or updated.
    Stored,
    /// The manifest changes nothing, so the API server skips admission.
    Unchanged,
    /// The stored object, if any, stays as it was.
    Rejected,
}

/// The API server's response to one manifest.
#[derive(Clone, Debug)]
pub struct SimulatedResponse {
    /// Whether the object was stored.
    pub status: ApplyStatus,
    /// The reasons for a rejection, and other findings about the change.
    pub findings: Vec<Finding>,
}

/// The stored objects. Cloning is cheap, so alternatives can be tried on a copy.
#[derive(Clone, Debug)]
pub struct Store<'a> {
    pub(super) sources: &'a Sources,
    pub(super) settings: &'a Settings,
    /// The mode of the objects that are in no unit. See [`Self::mode_of`].
    pub(super) mode: ApplyMode,
    /// How an object that is not in the store is validated.
    pub(super) operation_if_absent: Operation,
    /// Whether unreadable input may contain further objects.
    pub(super) is_incomplete: bool,
    /// Whether a Shoot counts as a user of the version that it is only assumed to run.
    pub(super) trusts_assumed_versions: bool,
    /// The Projects in the input, which are read but not applied.
    projects: Arc<ProjectFacts<'a>>,
    objects: Vec<Option<StoredObject<'a>>>,
    /// The pruned NamespacedCloudProfiles. A finalizer keeps each until its Shoots have left.
    pub(super) terminating: Vec<StoredObject<'a>>,
}

impl<'a> Store<'a> {
    /// Creates an empty store that uses the apply mode of `sources`.
    #[must_use]
    pub fn new(sources: &'a Sources, settings: &'a Settings) -> Self {
        Self {
            sources,
            settings,
            mode: sources.deployment().apply_mode,
            operation_if_absent: Operation::Create,
            is_incomplete: false,
            trusts_assumed_versions: true,
            projects: Arc::default(),
            objects: Vec::new(),
            terminating: Vec::new(),
        }
    }

    /// Lets admission see the Projects in `landscapes`.
    pub fn with_projects(mut self, landscapes: &[&'a Landscape<'a>]) -> Self {
        self.projects = Arc::new(ProjectFacts::new(landscapes));
        self
    }

    /// Merges, defaults, admits and stores manifests of one kind.
    ///
    /// Objects of one kind never refer to each other, so this equals applying them one at a time.
    pub fn send(&mut self, requests: &[ApplyRequest<'a>]) -> Vec<SimulatedResponse> {
        let mut responses = Vec::with_capacity(requests.len());
        for batch in requests.chunks(BATCH_SIZE) {
            for (request, (response, object)) in batch.iter().zip(self.dry_run(batch)) {
                if response.status != ApplyStatus::Rejected {
                    self.set(request.id, Some(object));
                }
                responses.push(response);
            }
        }
        responses
    }

    pub(super) fn mode_of(&self, manifest: &DecodedObject<'_>) -> ApplyMode {
        manifest.apply_mode(self.sources)
    }

    /// Merges a manifest into the stored object as its deployer does. Also returns the conflicts.
    pub(super) fn merge(&self, request: ApplyRequest<'a>) -> (MergedRequest<'a>, Vec<Finding>) {
        let manifest = request.manifest;
        let (mut merged, mut conflicts) =
            merge_request(request, self.get(request.id), self.mode_of(manifest));
        let kept = KeptFields::for_object(manifest, self.sources);
        if let Some(stored) = &merged.previous
            && !kept.is_empty()
            && manifest.is_decoded()
        {
            let mut overlay = merged.object.overlay_copy();
            kept.restore(&mut overlay, stored.cursor(), manifest.cursor());
            merged.object.overlay = Some(Arc::new(overlay));
            merged.content = merged.object.content();
            let is_kept = |finding: &Finding| {
                let field = finding.field.below(&manifest.object.prefix);
                field.is_some_and(|field| kept.contains(field))
            };
            conflicts.retain(|conflict| !is_kept(conflict));
            merged.findings.retain(|finding| !is_kept(finding));
        }
        (merged, conflicts)
    }

    /// Returns the response to each manifest, and the object that it would store if admitted.
    pub(super) fn dry_run(
        &self,
        requests: &[ApplyRequest<'a>],
    ) -> Vec<(SimulatedResponse, StoredObject<'a>)> {
        let merge = |request: &ApplyRequest<'a>| self.merge(*request);
        let (merged, conflicts): (Vec<_>, Vec<_>) = requests.iter().map(merge).unzip();
        let defaulted = self.with_defaults(&merged, self.operation_if_absent == Operation::Update);
        let needs_admission: Vec<bool> = (0..merged.len())
            .map(|index| {
                conflicts[index].is_empty() && !self.is_unchanged(&merged[index], &defaulted[index])
            })
            .collect();
        let changed: Vec<_> = merged
            .iter()
            .zip(&needs_admission)
            .filter_map(|(request, needed)| needed.then_some(request))
            .collect();
        let mut admitted = self.validate(&changed);
        self.drop_unmerged_errors(&changed, &mut admitted);
        let mut admitted = admitted.into_iter();
        let responses =
            conflicts.into_iter().zip(needs_admission).zip(requests.iter().zip(merged)).map(
                |((mut findings, is_changed), (request, merged))| {
                    if is_changed {
                        findings = admitted.next().unwrap_or_default();
                        findings.extend(merged.findings);
                        self.check_transport(*request, &mut findings);
                    }
                    let status = match (findings.iter().any(is_rejection), is_changed) {
                        (true, _) => ApplyStatus::Rejected,
                        (false, true) => ApplyStatus::Stored,
                        (false, false) => ApplyStatus::Unchanged,
                    };
                    SimulatedResponse { status, findings }
                },
            );
        responses.zip(defaulted).collect()
    }

    /// A manifest with decoding errors is validated without the stored fields that it would retain.
    /// Drops the findings that are only due to their absence.
    fn drop_unmerged_errors(&self, requests: &[&MergedRequest<'a>], findings: &mut [Vec<Finding>]) {
        let mut merged = Vec::new();
        let mut unmerged = Vec::new();
        for (request, findings) in requests.iter().zip(findings) {
            let id = request.id;
            let manifest = request.object.base;
            if !manifest.shape.is_empty() && request.previous.is_some() {
                let request = ApplyRequest { id, manifest };
                let mode = self.mode_of(manifest);
                merged.push(merge_fields(request, self.get(id), mode).0);
                unmerged.push(findings);
            }
        }
        let confirmed = self.validate(&Vec::from_iter(&merged));
        for (findings, confirmed) in unmerged.into_iter().zip(&confirmed) {
            let confirmed = confirmed.iter().map(|finding| (finding.rule, &finding.field));
            let confirmed: HashSet<_> = confirmed.collect();
            findings.retain(|finding| {
                finding.origin == Origin::Decode
                    || confirmed.contains(&(finding.rule, &finding.field))
            });
        }
    }

    /// The stored object as JSON.
    #[must_use]
    pub fn to_json(&self, id: usize) -> Option<Json> {
        let content = self.get(id)?.content();
        let object = content.cursor();
        Some(object.tree().to_json(object.node()?))
    }

    pub(super) fn get(&self, id: usize) -> Option<&StoredObject<'a>> {
        self.objects.get(id)?.as_ref()
    }

    /// Writes or deletes an object without admission.
    pub(super) fn set(&mut self, id: usize, object: Option<StoredObject<'a>>) {
        if id >= self.objects.len() {
            self.objects.resize(id + 1, None);
        }
        self.objects[id] = object;
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (usize, &StoredObject<'a>)> {
        self.objects.iter().enumerate().filter_map(|(id, object)| Some((id, object.as_ref()?)))
    }

    /// The export from which a stored object was loaded, if any.
    pub(super) fn export(&self, id: usize) -> Option<&'a DecodedObject<'a>> {
        let base = self.get(id)?.base;
        base.is_stored_state(self.sources).then_some(base)
    }

    /// All stored CloudProfiles and NamespacedCloudProfiles.
    pub(super) fn profiles(&self) -> MaterializedObjects<'a> {
        let profiles = self.iter().filter(|(_, object)| object.kind() != ObjectKind::Shoot);
        MaterializedObjects(profiles.map(|(_, object)| object.content()).collect())
    }

    /// Validates each request against all other stored objects.
    pub(super) fn validate(&self, requests: &[&MergedRequest<'a>]) -> Vec<Vec<Finding>> {
        let mut findings = vec![Vec::new(); requests.len()];
        for (exists, operation) in [(true, Operation::Update), (false, self.operation_if_absent)] {
            let (positions, group): (Vec<usize>, Vec<&MergedRequest<'a>>) = requests
                .iter()
                .copied()
                .enumerate()
                .filter(|(_, request)| request.previous.is_some() == exists)
                .unzip();
            if group.is_empty() {
                continue;
            }
            let others = self.admission_context(&group);
            let mut context = others.landscape();
            context.hides_objects = self.is_incomplete;
            let settings = Settings { operation, ..self.settings.clone() };
            for (position, new_findings) in positions.into_iter().zip(admit_requests(
                &group,
                &context,
                &self.projects,
                self.sources,
                &settings,
            )) {
                findings[position] = new_findings;
            }
        }
        findings
    }

    /// Validates stored objects of one kind as updates that change nothing.
    pub(super) fn revalidate(&self, ids: &[usize]) -> Vec<Vec<Finding>> {
        let request = |id: &usize| {
            let stored = self.get(*id)?;
            // Findings are matched to their object by its subject, which copies share.
            let _ = stored.base.subject();
            Some(MergedRequest::new(*id, stored.clone(), Some(stored.content())))
        };
        let mut findings = Vec::with_capacity(ids.len());
        for batch in ids.chunks(BATCH_SIZE) {
            let requests: Vec<_> = batch.iter().map(request).collect();
            let stored: Vec<_> = requests.iter().flatten().collect();
            let mut new_findings = self.validate(&stored).into_iter();
            findings.extend(requests.iter().map(|request| {
                request.as_ref().and_then(|_| new_findings.next()).unwrap_or_default()
            }));
        }
        findings
    }

    /// The other objects that admission consults. Shoots matter only to profile updates, and of
    /// their defaults only the versions do.
    fn admission_context(&self, requests: &[&MergedRequest<'a>]) -> MaterializedObjects<'a> {
        let ids: HashSet<usize> = requests.iter().map(|request| request.id).collect();
        let needs_shoots = requests.iter().any(|request| {
            request.previous.is_some() && request.object.kind() != ObjectKind::Shoot
        });
        let others = self.iter().filter(|(id, _)| !ids.contains(id));
        let contents = others.filter_map(|(_, object)| match object.kind() {
            ObjectKind::Shoot if !needs_shoots => None,
            ObjectKind::Shoot
                if !self.trusts_assumed_versions && !object.assumed_versions.is_empty() =>
            {
                Some(object.without_assumed_versions().content())
            }
            ObjectKind::Shoot if !object.has_resolved_versions() => Some(object.base_content()),
            _ => Some(object.content()),
        });
        let is_being_left = |profile: &&StoredObject<'a>| {
            let refers = |shoot: &StoredObject<'a>| refers_to_profile(shoot.base, profile.base);
            requests.iter().any(|request| self.get(request.id).is_some_and(refers))
                && !requests.iter().any(|request| refers(&request.object))
        };
        let previous = self.terminating.iter().filter(is_being_left).map(StoredObject::content);
        MaterializedObjects(contents.chain(previous).collect())
    }

    /// Whether the manifest was applied before, and resolves to the same object again.
    fn is_unchanged(&self, request: &MergedRequest<'a>, defaulted: &StoredObject<'a>) -> bool {
        let (Some(stored), Some(previous)) = (self.get(request.id), &request.previous) else {
            return false;
        };
        if !stored.last_applied.is_some_and(|manifest| manifest.is_equivalent(defaulted.base)) {
            return false;
        }
        if stored.kind() != ObjectKind::Shoot {
            let [old, new] = [previous, &request.content].map(|side| side.cursor().field("spec"));
            return self.export(request.id).is_none() || old.same_as(new);
        }
        let next = defaulted.content();
        let objects = [previous.cursor(), next.cursor()];
        let [old_name, new_name] =
            objects.map(|shoot| *shoot.field("spec").field("cloudProfileName").string());
        let [old, new] = objects.map(ShootVersions::read);
        old_name == new_name
            && new
                .fields
                .iter()
                .all(|field| old.get(field).map_or("", |old| *old.version) == *field.version)
    }

    /// Whether the stored object is too large to have been applied in the default mode, which the
    /// user has not confirmed.
    fn is_applied_server_side(&self, id: usize) -> bool {
        let last_applied = self.get(id).and_then(|stored| stored.last_applied);
        self.sources.deployment().is_apply_mode_assumed
            && last_applied.is_some_and(|old| client_side_apply::excessive_size(old).is_some())
    }

    /// Adds the effects of how a manifest is sent, as opposed to what it says.
    fn check_transport(&self, request: ApplyRequest<'a>, findings: &mut Vec<Finding>) {
        let mode = self.mode_of(request.manifest);
        let exists = self.get(request.id).is_some();
        if exists && mode == ApplyMode::Client {
            repeated_merge_key::merge_duplicates(request.manifest, findings);
        }
        if mode == ApplyMode::Client && !self.is_applied_server_side(request.id) {
            let is_too_large = |finding: &Finding| finding.origin == Origin::Size;
            if !findings.iter().any(is_too_large) {
                client_side_apply::reject_if_too_large(request.manifest, findings);
            }
        }
        if mode != ApplyMode::Replace {
            let is_new = !exists && self.operation_if_absent == Operation::Create;
            exported_metadata::report(
                request.manifest,
                self.export(request.id),
                is_new,
                mode,
                findings,
            );
        }
    }
}
