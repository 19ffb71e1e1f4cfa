//! Resolves each Shoot against its profile.

use std::collections::{BTreeMap, HashMap};

use cpcap_analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::neighbors::{Neighbors, list_distinct_files};
use cpcap_analysis::profile_errors::{ShootQuestion, UnknownAnswer};
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, IDENTITY_FIELDS, ProfileObjects, SHOOT_RELEVANT_FIELDS,
    first_unreadable_field,
};
use cpcap_analysis::resolution::prepared::{PreparedProfile, UnresolvedShoot};
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_apply::StoredForms;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::object::list_item_path;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::pool::{Detach as _, Pool, TextPool};
use cpcap_base::source::{self, FileId, Sources};
use cpcap_base::yaml;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::shoot::{IMAGE_SECTIONS, list_defaulted_fields, revert_unreliable_defaults};
use cpcap_linter::lint::{LintRequest, ValidatedProfiles};
use cpcap_linter::neighbors::{NeighborScope, check_neighbors};

use crate::maintain::DocumentLocation;
use crate::resolve::{
    AdmissionResult, AppliedDefaults, KUBERNETES, ResolvedPool, ResolvedShoot, ShootRejection,
    UnknownAdmission,
};

/// Applies defaulting and admission to Shoots. `files` is `[input, context]`. The result borrows
/// intermediate data, so it is passed to a callback instead of being returned.
pub fn resolve<T>(
    sources: &Sources,
    files: [&[ParsedFile<'_>]; 2],
    settings: &Settings,
    consume: impl FnOnce(&ResolvedFleet<'_>) -> T,
) -> T {
    let manifests = Manifests::with_preview(files[0], files[1], settings.preview);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    consume(&resolve_fleet(&snapshot, &ValidatedProfiles::default(), settings, &Pool::default()))
}

/// The Shoots in the input, in their order.
#[derive(Default)]
#[non_exhaustive]
pub struct ResolvedFleet<'v> {
    /// The resolved Shoots.
    pub shoots: Vec<ResolvedShoot<'v>>,
    /// The reasons why other Shoots could not be resolved.
    pub unanswered: Vec<UnresolvedShoot<'v>>,
    /// The Shoots that depend on an error in their profile.
    #[doc(hidden)]
    pub unknown: Vec<UnknownAnswer>,
}

/// Resolves all Shoots in the input. The result borrows its flavor selections from `flavors`.
pub fn resolve_fleet<'v, 'a>(
    snapshot: &'v Snapshot<'a>,
    validated: &ValidatedProfiles<'a>,
    settings: &Settings,
    flavors: &'v Pool<SelectionOutcome>,
) -> ResolvedFleet<'v> {
    let landscape = snapshot.input;
    let stored = StoredForms::new(snapshot, settings);
    let has_shoots = landscape.shoots().next().is_some();
    let applied = has_shoots.then(|| stored.apply(snapshot, settings));
    let (rejections, updates) = applied
        .map(|applied| {
            let mut findings = applied.outcome.findings;
            findings.extend(check_against_neighbors(snapshot, settings));
            (group_rejections(&findings), applied.shoots)
        })
        .unwrap_or_default();
    let updates = updates.landscape();
    let updates: HashMap<_, _> =
        updates.shoots().map(|(item, shoot)| (owned_id(item), shoot)).collect();
    let unclear: Vec<source::Place> = [landscape, snapshot.context]
        .into_iter()
        .flat_map(Landscape::unclear)
        .flat_map(|copies| copies.places)
        .collect();
    let mut fleet = ResolvedFleet::default();
    let mut located = Vec::new();
    for item in landscape.items.iter().filter(|item| item.is_shoot()) {
        match snapshot.locate_shoot_profile(item) {
            Ok(profile) => match profile.find_unreadable(IDENTITY_FIELDS) {
                Some((object, path)) => {
                    fleet.unanswered.push(UnresolvedShoot::Unread(object, path));
                }
                None => located.push((item, profile)),
            },
            Err(reason) => fleet.unanswered.push(reason),
        }
    }
    let resolve_group =
        |effective: &EffectiveProfile<'a>,
         group: &[&(&'a DecodedObject<'a>, ProfileObjects<'a>)]| {
            let matcher = effective.matcher(settings.preview);
            let profile = &PreparedProfile::new(effective, &matcher, settings.now);
            let profile_errors = validated.errors_of(effective.item);
            let resolve = |&&(item, objects): &&(&'a DecodedObject<'a>, ProfileObjects<'a>)| {
                if let Some(answer) =
                    profile_errors.for_shoot(item, profile, ShootQuestion::Admission)
                {
                    return Some(Err(answer));
                }
                let id = owned_id(item);
                let errors = rejections.get(&id).cloned().unwrap_or_default();
                let request =
                    ResolveRequest { item, shoot: &item.shoot()?, update: updates.get(&id) };
                let mut resolved =
                    resolve_shoot(request, profile, errors, snapshot.sources, settings);
                if objects.iter().chain([item]).any(|item| unclear.contains(&item.name_at())) {
                    mark_unknown(&mut resolved, UnknownAdmission::Copies);
                }
                let is_marker = |name: &str| yaml::template(name).is_some();
                if item.hides_key() || is_marker(item.key().2) || is_marker(item.key().1) {
                    mark_unknown(&mut resolved, UnknownAdmission::Unread);
                }
                Some(Ok(detach_shoot(resolved, item, objects, &snapshot.text, flavors)))
            };
            group.iter().map(resolve).collect()
        };
    let results = visit_merged(
        [snapshot],
        &located,
        |(_, profile)| [Some(profile.item)],
        |[profile], group| match profile {
            Some(profile) => resolve_group(profile, group),
            None => group.iter().map(|_| None).collect(),
        },
    );
    for result in results.into_iter().flatten() {
        match result {
            Ok(shoot) => fleet.shoots.push(shoot),
            Err(answer) => fleet.unknown.push(answer),
        }
    }
    fleet
}

/// Checks the Shoots against bindings, Quotas and other related objects, as `lint` does.
fn check_against_neighbors(snapshot: &Snapshot<'_>, settings: &Settings) -> Vec<Finding> {
    let input = snapshot.input.files();
    let files = list_distinct_files(input, snapshot.context.files());
    let neighbors = Neighbors::new(snapshot.sources, &files, None);
    let selected = input.iter().map(|file| file.file).collect();
    let shoots = snapshot.input.items.iter().filter(|item| item.is_shoot());
    check_neighbors(shoots, &neighbors, NeighborScope::Files(&selected), settings)
}

/// Lets the result for `item` outlive the merge of its `profile`.
fn detach_shoot<'v>(
    shoot: ResolvedShoot<'_>,
    item: &'v DecodedObject<'v>,
    profile: ProfileObjects<'v>,
    text: &'v TextPool,
    flavors: &'v Pool<SelectionOutcome>,
) -> ResolvedShoot<'v> {
    let detach_pool = |pool: ResolvedPool<'_>| ResolvedPool {
        name: pool.name.detach(text),
        kubernetes: pool.kubernetes.detach(text),
        own_kubernetes: pool.own_kubernetes,
        machine_type: pool.machine_type.detach(text),
        architecture: pool.architecture.detach(text),
        image: pool.image.detach(text),
        version: pool.version.detach(text),
        classification: pool.classification.detach(text),
        flavor: pool.flavor.map(|flavor| flavors.intern(flavor)),
        artifact: pool.artifact,
        admitted: pool.admitted,
    };
    let unread = profile.find_unreadable(SHOOT_RELEVANT_FIELDS);
    ResolvedShoot {
        item,
        unread: unread.map(|(object, path)| UnresolvedShoot::Unread(object, path)),
        namespace: *item.object.meta.namespace,
        name: *item.object.meta.name,
        place: shoot.place.detach(text),
        profile: profile.name(),
        profile_place: shoot.profile_place.detach(text),
        now: shoot.now,
        kubernetes: shoot.kubernetes.detach(text),
        pools: shoot.pools.into_iter().map(detach_pool).collect(),
        filled: shoot.filled.detach(text),
        admitted: shoot.admitted,
        refusals: shoot.refusals,
        region: shoot.region.detach(text),
        retained: shoot.retained.detach(text),
        by_pool: shoot.by_pool,
        flavors: shoot.flavors,
    }
}

/// Resolves one Shoot. `files` is `[input, context]`; pass `None` to skip collecting admission
/// errors.
pub fn resolve_single_shoot<'v, T>(
    item: &'v DecodedObject<'v>,
    effective: &'v EffectiveProfile<'v>,
    sources: &'v Sources,
    files: Option<[&[&ParsedFile<'_>]; 2]>,
    settings: &Settings,
    consume: impl FnOnce(&ResolvedShoot<'_>) -> T,
) -> Option<T> {
    let shoot = item.shoot()?;
    let matcher = effective.matcher(settings.preview);
    let profile = PreparedProfile::new(effective, &matcher, settings.now);
    if first_unreadable_field(item).is_some() || profile.unread(IDENTITY_FIELDS).is_some() {
        return None;
    }
    let errors = files.and_then(|[input, context]| {
        let outcome = LintRequest::new(sources, input, context, settings).run();
        let mut by_object = group_rejections(&outcome.findings);
        by_object.remove(&owned_id(item))
    });
    let errors = errors.unwrap_or_default();
    let request = ResolveRequest { item, shoot: &shoot, update: None };
    Some(consume(&resolve_shoot(request, &profile, errors, sources, settings)))
}

#[derive(Clone, Copy)]
struct ResolveRequest<'s, 'v> {
    item: &'v DecodedObject<'v>,
    /// The fields of `item`, as written.
    shoot: &'s Shoot<'v>,
    /// The result of applying `item` to its stored Shoot, if it has one.
    update: Option<&'s Shoot<'v>>,
}

fn resolve_shoot<'v>(
    request: ResolveRequest<'_, 'v>,
    profile: &'v PreparedProfile<'v>,
    rejections: Vec<ShootRejection>,
    sources: &'v Sources,
    settings: &Settings,
) -> ResolvedShoot<'v> {
    let ResolveRequest { item, shoot, update } = request;
    // A running Shoot keeps the entries that a new one could not use. An update has been validated.
    let is_unchanged = item.object.meta.is_deleted() || item.source.is_stored() || update.is_some();
    let is_create = settings.operation == Operation::Create;
    let validated = profile.admit(update.unwrap_or(shoot), is_create, is_unchanged);
    let is_readable = |parts: &[&'static str]| profile.usable.unread(parts).is_none();
    let mut stored = profile.stored(shoot).shoot;
    revert_unreliable_defaults(&mut stored, shoot, is_readable);
    let place = |item: &DecodedObject<'_>| DocumentLocation::of(item, sources);
    let meta = &item.object.meta;
    let mut filled = list_defaulted_fields(shoot, &stored, &profile.offer);
    let mut retained = Vec::new();
    if let Some(update) = update {
        stored = update.clone();
        (filled, retained) = list_defaulted_fields(shoot, &stored, &profile.offer)
            .into_iter()
            .partition(|field| filled.contains(field));
    }
    let rules = AppliedDefaults::new(&filled);
    let mut pools = ResolvedPool::resolve_all(&stored, profile, &validated, &rejections, &rules);
    let mut admitted = AdmissionResult::for_shoot(&pools, &validated, &rejections);
    if !is_readable(SHOOT_RELEVANT_FIELDS) {
        let unread = AdmissionResult::Unknown(UnknownAdmission::Unread);
        for pool in &mut pools {
            if pool.admitted != AdmissionResult::No {
                pool.admitted = unread;
            }
            if !is_readable(IMAGE_SECTIONS) {
                pool.classification = None;
                pool.flavor = None;
                pool.artifact = None;
            }
        }
        if rejections.is_empty() {
            admitted = unread;
        }
    }
    ResolvedShoot {
        item,
        unread: profile.unread(SHOOT_RELEVANT_FIELDS),
        namespace: *meta.namespace,
        name: *meta.name,
        place: place(item),
        profile: profile.usable.name(),
        profile_place: place(profile.usable.item),
        now: settings.now,
        region: *shoot.region,
        kubernetes: rules.annotate(None, KUBERNETES, *stored.kubernetes_version),
        admitted,
        flavors: super::PoolFlavor::for_pools(profile, &stored, &pools),
        pools,
        by_pool: group_by_pool(&rejections),
        filled,
        retained,
        refusals: rejections,
    }
}

/// Downgrades "admitted" to "unknown" for a Shoot and its pools.
fn mark_unknown(resolved: &mut ResolvedShoot<'_>, reason: UnknownAdmission) {
    let unknown = AdmissionResult::Unknown(reason);
    let pools = resolved.pools.iter_mut().map(|pool| &mut pool.admitted);
    pools
        .chain([&mut resolved.admitted])
        .filter(|admitted| **admitted == AdmissionResult::Yes)
        .for_each(|admitted| *admitted = unknown);
}

/// Groups the indices of admission errors by worker pool.
fn group_by_pool(rejections: &[ShootRejection]) -> BTreeMap<Option<usize>, Vec<usize>> {
    let mut by_pool: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, rejection) in rejections.iter().enumerate() {
        by_pool.entry(rejection.pool).or_default().push(index);
    }
    by_pool
}

/// Identifies an object by file, document index and path within a `List`.
type OwnedObjectId = (FileId, usize, FieldPath);

fn owned_id(item: &DecodedObject<'_>) -> OwnedObjectId {
    (item.file, item.document.index, item.object.prefix.clone())
}

/// Groups the API server errors among lint findings by object.
fn group_rejections(findings: &[Finding]) -> BTreeMap<OwnedObjectId, Vec<ShootRejection>> {
    let is_rejection = |finding: &&Finding| {
        finding.severity == Severity::Error
            && matches!(
                finding.origin,
                Origin::Decode | Origin::Static | Origin::Admission | Origin::Provider
            )
    };
    let mut by_object: BTreeMap<_, Vec<ShootRejection>> = BTreeMap::new();
    for finding in findings.iter().filter(is_rejection) {
        let prefix = list_item_path(&finding.field);
        let rejection = ShootRejection::new(finding, &prefix);
        by_object
            .entry((finding.place.file, finding.subject.document, prefix))
            .or_default()
            .push(rejection);
    }
    by_object
}
