//! Resolves each Shoot against its profile.

use std::collections::BTreeMap;

use crate::analysis::landscape::pairing::Stored;
use crate::analysis::landscape::{Item, Landscape, ReadFile};
use crate::analysis::resolution::prepared::{Prepared, Unanswered};
use crate::analysis::resolution::usable::{DECISIVE, NAMING, Usable, first_unread};
use crate::analysis::{Manifests, Snapshot};
use crate::base::config::{Operation, Settings};
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::model::object::listed;
use crate::base::model::path::FieldPath;
use crate::base::model::shoot::Shoot;
use crate::base::source::{self, FileId, Sources};
use crate::base::yaml;
use crate::check::lint::{lint_read, lint_snapshot};
use crate::gardener::shoot::{OF_IMAGES, filled, take_back};
use crate::ops::maintain::{Place, artifact};
use crate::ops::resolve::{Admitted, KUBERNETES, PoolView, Refusal, Rules, ShootView, Unknown};

/// The result of [`resolve`].
#[derive(Debug)]
pub struct Resolved<'v> {
    /// The profiles of the Shoots.
    pub profiles: Vec<&'v Usable<'v>>,
    /// The resolved Shoots, in input order.
    pub shoots: Vec<ShootView<'v>>,
    /// The reasons why other Shoots could not be resolved.
    pub unanswered: Vec<Unanswered<'v>>,
}

/// Applies defaulting and admission to Shoots. `files` is `[input, context]`. The result borrows
/// intermediate data, so it is passed to a callback instead of being returned.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::{Input, read};
/// use cpcap::model::time::Time;
/// use cpcap::resolve::resolve;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = read(&sources, &[Input { file, fault: None }]);
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
///
/// resolve(&sources, [&files, &[]], &settings, |resolved| {
///     assert_eq!(resolved.shoots[0].kubernetes.value, "1.34.2");
///     assert!(resolved.shoots[0].written().unwrap().contains("1.34.2"));
/// });
/// ```
pub fn resolve<T>(
    sources: &Sources,
    files: [&[ReadFile<'_>]; 2],
    settings: &Settings,
    consume: impl FnOnce(&Resolved<'_>) -> T,
) -> T {
    let manifests = Manifests::with_preview(files[0], files[1], settings.preview);
    resolve_snapshot(
        &manifests.snapshot(sources, &settings.provider_rules),
        settings,
        consume,
    )
}

/// Like [`resolve`], for objects that are already decoded.
pub fn resolve_snapshot<T>(
    snapshot: &Snapshot<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Resolved<'_>) -> T,
) -> T {
    let (landscape, sources) = (snapshot.input, snapshot.sources);
    let (referred, ties) = (snapshot.referred(), snapshot.ties());
    // Each profile is prepared once, however many Shoots it has.
    let matchers = referred.matchers(settings.preview);
    let prepared = Prepared::all(&matchers, settings.now);
    let mut refusals = match landscape.shoots().next() {
        None => BTreeMap::new(),
        Some(_) => refusals(
            &lint_snapshot(
                snapshot,
                Landscape::empty(),
                &Stored::default(),
                settings,
                &mut |_, _| {},
            )
            .findings,
        ),
    };
    let unclear: Vec<source::Place> = [landscape, snapshot.context]
        .into_iter()
        .flat_map(Landscape::unclear)
        .flat_map(|copies| copies.places)
        .collect();
    let (mut shoots, mut unanswered) = (Vec::new(), Vec::new());
    for (item, shoot) in landscape.shoots() {
        let found = Prepared::of(item, (referred, ties), &prepared);
        match found.and_then(|profile| profile.unread(NAMING).map_or(Ok(profile), Err)) {
            Ok(profile) => {
                let errors = refusals.remove(&place_of(item)).unwrap_or_default();
                let mut view = view(item, &shoot, profile, errors, sources, settings);
                let profiles = std::iter::once(profile.usable.item).chain(profile.usable.parent);
                let mut all = profiles.chain([item]);
                if all.any(|item| unclear.contains(&item.name_at())) {
                    doubt(&mut view, Unknown::Copies);
                }
                let is_marker = |name: &str| yaml::template(name).is_some();
                if item.hides_key() || is_marker(item.key().2) || is_marker(item.key().1) {
                    doubt(&mut view, Unknown::Unread);
                }
                shoots.push(view);
            }
            Err(why) => unanswered.push(why),
        }
    }
    consume(&Resolved {
        profiles: referred.profiles().map(|(_, usable)| usable).collect(),
        shoots,
        unanswered,
    })
}

/// Resolves one Shoot. `files` is `[input, context]`; pass `None` to skip collecting admission
/// errors.
pub(crate) fn resolve_one<'v, T>(
    item: &'v Item<'v>,
    usable: &'v Usable<'v>,
    sources: &'v Sources,
    files: Option<[&[&ReadFile<'_>]; 2]>,
    settings: &Settings,
    consume: impl FnOnce(&ShootView<'_>) -> T,
) -> Option<T> {
    let shoot = item.shoot()?;
    let matcher = usable.matcher(settings.preview);
    let profile = Prepared::new(usable, &matcher, settings.now);
    if first_unread(item).is_some() || profile.unread(NAMING).is_some() {
        return None;
    }
    let errors = files.and_then(|[input, context]| {
        let outcome = lint_read(sources, [input, context, &[]], settings, &mut |_, _| {});
        let mut all = refusals(&outcome.findings);
        all.remove(&place_of(item))
    });
    let errors = errors.unwrap_or_default();
    Some(consume(&view(
        item, &shoot, &profile, errors, sources, settings,
    )))
}

fn view<'v>(
    item: &'v Item<'v>,
    shoot: &Shoot<'v>,
    profile: &'v Prepared<'v>,
    refusals: Vec<Refusal>,
    sources: &'v Sources,
    settings: &Settings,
) -> ShootView<'v> {
    let judged = profile.judged(
        shoot,
        settings.operation == Operation::Create,
        item.object.meta.is_deleted(),
    );
    let is_read = |parts: &[&'static str]| profile.usable.unread(parts).is_none();
    let mut stored = profile.stored(shoot).shoot;
    take_back(&mut stored, shoot, is_read);
    let place = |item: &Item<'_>| Place::of(item, sources);
    let meta = &item.object.meta;
    let filled = filled(shoot, &stored, &profile.offer);
    let rules = Rules::new(&filled);
    let mut pools = PoolView::all(
        &stored,
        &profile.offer,
        artifact(profile, &stored)
            .filter(|_| judged.knows_region())
            .as_ref(),
        (&judged, &refusals),
        &rules,
    );
    let mut admitted = Admitted::of_shoot(&pools, &judged, &refusals);
    if !is_read(DECISIVE) {
        let unread = Admitted::Unknown(Unknown::Unread);
        for pool in &mut pools {
            if pool.admitted != Admitted::No {
                pool.admitted = unread;
            }
            if !is_read(OF_IMAGES) {
                (pool.classification, pool.flavor, pool.artifact) = (None, None, None);
            }
        }
        if refusals.is_empty() {
            admitted = unread;
        }
    }
    ShootView {
        item,
        unread: profile.unread(DECISIVE),
        namespace: *meta.namespace,
        name: *meta.name,
        place: place(item),
        profile: profile.usable.name(),
        profile_place: place(profile.usable.item),
        now: settings.now,
        kubernetes: rules.of(None, KUBERNETES, *stored.kubernetes_version),
        admitted,
        fallbacks: super::FlavorFallback::for_pools(profile, &stored, &pools),
        pools,
        by_pool: by_pool(&refusals),
        filled,
        refusals,
    }
}

/// Downgrades "admitted" to "unknown" for a Shoot and its pools.
fn doubt(view: &mut ShootView<'_>, why: Unknown) {
    let unknown = Admitted::Unknown(why);
    let pools = view.pools.iter_mut().map(|pool| &mut pool.admitted);
    pools
        .chain([&mut view.admitted])
        .filter(|admitted| **admitted == Admitted::Yes)
        .for_each(|admitted| *admitted = unknown);
}

/// Groups the indices of admission errors by worker pool.
fn by_pool(refusals: &[Refusal]) -> BTreeMap<Option<usize>, Vec<usize>> {
    let mut by_pool: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (at, refusal) in refusals.iter().enumerate() {
        by_pool.entry(refusal.pool).or_default().push(at);
    }
    by_pool
}

/// Identifies an object by file, document index and path within a `List`.
type Whereabouts<'v> = (FileId, usize, FieldPath);

fn place_of<'v>(item: &Item<'_>) -> Whereabouts<'v> {
    (item.file, item.document.index, item.object.prefix.clone())
}

/// Groups the API server errors among lint findings by object.
fn refusals(findings: &[Finding]) -> BTreeMap<Whereabouts<'static>, Vec<Refusal>> {
    let is_rejection = |finding: &&Finding| {
        finding.severity == Severity::Error
            && matches!(
                finding.origin,
                Origin::Decode | Origin::Static | Origin::Admission | Origin::Provider
            )
    };
    let mut all: BTreeMap<_, Vec<Refusal>> = BTreeMap::new();
    for finding in findings.iter().filter(is_rejection) {
        let prefix = listed(&finding.field);
        let refusal = Refusal::new(finding, &prefix);
        all.entry((finding.place.file, finding.subject.document, prefix))
            .or_default()
            .push(refusal);
    }
    all
}
