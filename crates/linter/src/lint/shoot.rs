//! Validates a Shoot against its profile, in the API server's order of stages.

use std::collections::{BTreeMap, HashSet};
use std::sync::LazyLock;

use cpcap_analysis::forecast::{ForecastSubject, build_image_lookup, plan_for_lint};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::rejected_fields::RejectedFields;
use cpcap_analysis::manifest_gaps::ManifestGaps;
use cpcap_analysis::resolution::ambiguity::ProfileAmbiguities;
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, IDENTITY_FIELDS, MissingParent, SHOOT_RELEVANT_FIELDS,
};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use cpcap_base::config::{Deployment, Operation, Settings};
use cpcap_base::finding::{Finding, Stage};
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::{Maintenance, PlanCache};
use cpcap_gardener::shoot::validation::ValidationKey;
use cpcap_gardener::shoot::{
    self, AdmissionRequest, ExtensionInputs, ImageLookupCache, PreviousShoot, ProfileAvailability,
    ProfileCatalog, ShootError, ShootRequest, SubmittedShoot, decide_admission,
};

use super::clean_shoots::{CleanShoots, RequestKey};
use super::shoot_forecast::add_forecast_warnings;
use super::shoot_hazards::add_hazards;
use super::shoot_validation::{add_violations, is_stored};
use crate::rules::provider::uncertain_rejection;
use crate::rules::shoot::view::{PlannedMaintenance, ProfileLookup, ShootView};
use crate::rules::{self, Rule, RuleCheck, shoot_errors};

static SHOOT_RULES: LazyLock<Vec<&'static Rule>> =
    LazyLock::new(|| rules::by_check(|check| matches!(check, RuleCheck::Shoot(_))));

/// The per-profile data needed to validate Shoots.
#[derive(Clone, Copy)]
pub(super) struct ShootLintContext<'a> {
    pub(super) profiles: &'a ShootProfiles<'a>,
    /// The profiles of the Shoots at hand. `profiles` lacks the merged ones.
    pub(super) matchers: &'a ProfileMatchers<'a, 'a>,
    pub(super) catalogs: &'a BTreeMap<usize, ProfileCatalog<'a>>,
    pub(super) maintenance: &'a BTreeMap<usize, PlanCache<'a>>,
    pub(super) image_lookups: &'a BTreeMap<usize, ImageLookupCache<'a, 'a>>,
    pub(super) ambiguities: &'a ProfileAmbiguities<'a>,
    pub(super) projects: &'a ProjectFacts<'a>,
    pub(super) clean: &'a CleanShoots<'a>,
    /// Whether an unreadable document may contain a profile.
    pub(super) hides_profiles: bool,
}

/// Builds the admission lookup tables of each referenced profile.
pub(super) fn build_catalogs<'a>(
    matchers: &'a ProfileMatchers<'a, 'a>,
    image_lookups: &'a BTreeMap<usize, ImageLookupCache<'a, 'a>>,
    now: Time,
) -> BTreeMap<usize, ProfileCatalog<'a>> {
    let mut catalogs = BTreeMap::new();
    for (index, (profile, matcher)) in matchers {
        let release = profile.item.release();
        let mut catalog = ProfileCatalog::for_release(release, matcher, profile.identity(), now);
        catalog.provider_images = match image_lookups.get(index) {
            Some(lookup) if profile.has_decoded_artifacts() => Some(lookup.catalog()),
            _ => None,
        };
        catalogs.insert(*index, catalog);
    }
    catalogs
}

/// Builds the maintenance planner of each referenced profile.
pub(super) fn build_planners<'a>(
    matchers: &'a ProfileMatchers<'a, 'a>,
    now: Time,
) -> BTreeMap<usize, PlanCache<'a>> {
    let planner = |matcher| PlanCache::new(Maintenance::new(matcher), now);
    matchers.iter().map(|(index, (_, matcher))| (*index, planner(matcher))).collect()
}

/// Builds the image lookup of each profile with a supported provider.
pub(super) fn build_image_lookups<'a>(
    matchers: &'a ProfileMatchers<'a, 'a>,
) -> BTreeMap<usize, ImageLookupCache<'a, 'a>> {
    let lookups =
        matchers.iter().map(|(index, (profile, _))| (*index, build_image_lookup(profile)));
    lookups.filter_map(|(index, lookup)| Some((index, lookup?))).collect()
}

impl<'a> ShootLintContext<'a> {
    /// Whether a Shoot's profile is available and readable.
    pub(super) fn has_readable_profile(
        self,
        item: &'a DecodedObject<'a>,
        shoot: &Shoot<'a>,
    ) -> bool {
        matches!(self.find_profile(item, shoot), ProfileLookup::Known(..))
    }

    fn resolve_profile(
        self,
        item: &DecodedObject<'a>,
    ) -> Option<(usize, Result<&'a EffectiveProfile<'a>, MissingParent<'a>>)> {
        let index = self.profiles.position_of(item)?;
        match self.matchers.get(&index) {
            Some((profile, _)) => Some((index, Ok(profile))),
            None => Some((index, Err(*self.profiles.of(item)?.1.as_ref().err()?))),
        }
    }

    fn find_profile(self, item: &'a DecodedObject<'a>, shoot: &Shoot<'a>) -> ProfileLookup<'a> {
        let Some(reference) = shoot.profile() else {
            return ProfileLookup::Nothing;
        };
        if reference.object_kind().is_none() || reference.name.is_empty() {
            return ProfileLookup::Nothing;
        }
        let unknown = ProfileLookup::Unread { family: None, rest: None };
        if self.ambiguities.for_user(item).is_some() {
            return unknown;
        }
        match self.resolve_profile(item) {
            None | Some((_, Err(_))) if self.hides_profiles => unknown,
            Some((_, Err(no_parent)))
                if no_parent.item.unread.hides_any(["spec.parent".into()]) =>
            {
                unknown
            }
            Some((index, Ok(effective))) if effective.unread(SHOOT_RELEVANT_FIELDS).is_some() => {
                let name = effective.name();
                let rest = match self.catalogs.get(&index) {
                    Some(catalog) if effective.unread(IDENTITY_FIELDS).is_none() => {
                        Some((effective, catalog))
                    }
                    _ => None,
                };
                ProfileLookup::Unread { family: Some(name.parent.unwrap_or(name.name)), rest }
            }
            None => ProfileLookup::Absent(reference),
            Some((_, Err(no_parent))) => ProfileLookup::NoParent(reference, no_parent),
            Some((index, Ok(effective))) => {
                self.catalogs.get(&index).map_or(ProfileLookup::Absent(reference), |catalog| {
                    ProfileLookup::Known(effective, catalog)
                })
            }
        }
    }
}

fn to_availability<'a>(profile: ProfileLookup<'a>) -> ProfileAvailability<'a, 'a> {
    match profile {
        ProfileLookup::Nothing => ProfileAvailability::Nothing,
        ProfileLookup::Unread { family, .. } => ProfileAvailability::Absent { family },
        ProfileLookup::Absent(_) => ProfileAvailability::Absent { family: None },
        ProfileLookup::NoParent(_, child) => ProfileAvailability::Absent {
            family: Some(child.parent).filter(|parent| !parent.is_empty()),
        },
        ProfileLookup::Known(_, catalog) => ProfileAvailability::Offer(catalog),
    }
}

/// Validates a Shoot, as an update of `old` if given.
pub(super) fn lint_shoot<'a>(
    item: &'a DecodedObject<'a>,
    written: &Shoot<'a>,
    old: Option<&'a DecodedObject<'a>>,
    profiles: ShootLintContext<'a>,
    settings: &'a Settings,
    (deployment, undecodable): (&Deployment, &RejectedFields),
    findings: &mut Vec<Finding>,
) {
    // Fields that look missing may follow the syntax error.
    if item.document.incomplete {
        return;
    }
    let before = old.and_then(|item| Some((item, item.shoot()?)));
    let replaced = before.as_ref().map(|(item, shoot)| (*item, shoot));
    let create = settings.operation == Operation::Create;
    // Treat a Shoot that already exists as unchanged.
    let stored =
        replaced.or_else(|| (!create && is_stored(item, deployment)).then_some((item, written)));
    let profile = profiles.find_profile(item, written);
    let profile_index = match profile {
        ProfileLookup::Unread { .. } => None,
        _ => profiles.profiles.position_of(item),
    };
    let mut extension = ExtensionInputs {
        provider: settings.provider_rules.of(*written.provider.provider_type),
        ..ExtensionInputs::default()
    };
    if !item.object.meta.is_deleted() {
        extension.images = profile_index.and_then(|index| profiles.image_lookups.get(&index));
        if let ProfileLookup::Known(effective, _) = profile {
            extension.profile = effective.terms();
        }
    }
    let gaps = ManifestGaps(&item.unread, undecodable);
    let old_gaps = old.map(|old| ManifestGaps(&old.unread, &old.refused));
    let previous = match (replaced, stored) {
        (Some((old, shoot)), _) => PreviousShoot::Replaced(SubmittedShoot {
            manifest: old.cursor(),
            shoot,
            unknown: old_gaps.as_ref().and_then(ManifestGaps::if_any),
            profile: to_availability(profiles.find_profile(old, shoot)),
        }),
        (None, Some(_)) => PreviousShoot::Identical,
        (None, None) => PreviousShoot::Absent,
    };
    let quota = profiles.projects.find_quota(item.into());
    let key = match profile {
        ProfileLookup::Known(..) if old.is_none() && quota.is_none() && gaps.if_any().is_none() => {
            profile_index.zip(ValidationKey::new(item.cursor()))
        }
        _ => None,
    };
    let key = key.map(|(profile, manifest)| RequestKey {
        manifest,
        profile,
        is_json: item.document.json,
        is_create: create,
    });
    let has_valid_twin = key.is_some_and(|key| profiles.clean.contains(&key));
    let decision = decide_admission(AdmissionRequest {
        preview: settings.preview,
        new: SubmittedShoot {
            manifest: item.cursor(),
            shoot: written,
            unknown: gaps.if_any(),
            profile: to_availability(profile),
        },
        previous,
        is_create: create,
        project: profiles.projects.find(*item.object.meta.namespace),
        quota,
        has_valid_twin,
        extension,
        gates: settings.gates,
        deployment,
        now: settings.now,
    });
    if let Some(key) = key.filter(|_| !has_valid_twin && decision.is_valid_twin) {
        profiles.clean.insert(key);
    }
    let is_blocked =
        matches!(previous, PreviousShoot::Identical) && !decision.rejections().is_empty();
    let admitted = &decision.admitted;
    let maintained = profile_index.and_then(|index| profiles.maintenance.get(&index));
    let planned = if let Some(plans) = maintained
        && admitted.mutation.is_empty()
    {
        plan_for_lint(plans, ForecastSubject { item, shoot: &admitted.shoot })
            .map(|(cluster, plan)| PlannedMaintenance { cluster, plan })
    } else {
        None
    };
    let candidates: Vec<&DecodedObject<'_>> =
        profiles.profiles.candidates_with_same_name(item).collect();
    let view = ShootView {
        item,
        written,
        judged: admitted,
        of_extension: &decision.extension_errors,
        profile,
        referred: profiles.profiles,
        namesakes: &candidates,
        old: stored.map(|(item, _)| item),
        settings,
        maintenance: maintained.map(PlanCache::maintenance),
        planned,
    };
    findings.append(&mut errors_to_findings(&view));

    rules::older_releases::check_shoot(&view, findings);
    let old = replaced.map(|(old, _)| old);
    add_violations(&view, old, &decision.validation, deployment, findings);
    uncertain_rejection::report_violations(&decision.uncertain, item, old, findings);
    add_hazards(item, &decision.hazards, findings);
    add_forecast_warnings(&view, extension.images, is_blocked, findings);

    for rule in SHOOT_RULES.iter() {
        if let RuleCheck::Shoot(check) = rule.check {
            check(&view, &mut rule.object_reporter(item, findings));
        }
    }
    add_errors_of_readable_part(&view, stored, profiles, findings);
}

/// Validates a Shoot against the readable fields of a partly unreadable profile.
fn add_errors_of_readable_part<'v, 'a: 'v>(
    view: &ShootView<'v>,
    stored: Option<(&'a DecodedObject<'a>, &Shoot<'a>)>,
    profiles: ShootLintContext<'a>,
    findings: &mut Vec<Finding>,
) {
    let ProfileLookup::Unread { rest: Some((effective, catalog)), .. } = view.profile else {
        return;
    };
    // Default the stored Shoot the same way, so that unchanged pools still compare equal.
    let request = ShootRequest {
        profile: ProfileAvailability::Offer(catalog),
        old: stored.map(|(item, shoot)| {
            (shoot, to_partial_availability(profiles.find_profile(item, shoot)))
        }),
        create: view.settings.operation == Operation::Create,
    };
    let mut admitted = shoot::admit_shoot(view.written, request);
    admitted.keep_parts(|parts| effective.unread(parts).is_none());
    let view = ShootView {
        judged: &admitted,
        of_extension: &[],
        profile: ProfileLookup::Known(effective, catalog),
        maintenance: None,
        planned: None,
        ..*view
    };
    let key = |finding: &Finding| (finding.field.clone(), finding.error_type);
    let reported: HashSet<_> = findings.iter().map(key).collect();
    findings.extend(
        errors_to_findings(&view).into_iter().filter(|finding| !reported.contains(&key(finding))),
    );
}

/// Converts a Shoot's validation errors into findings, stage by stage.
fn errors_to_findings(view: &ShootView<'_>) -> Vec<Finding> {
    let admitted = view.judged;
    report_errors(view, &admitted.mutation)
        .into_iter()
        .map(|finding| finding.at_stage(Stage::Mutation))
        .chain(report_errors(view, &admitted.statics))
        .chain(report_errors(view, &admitted.admission))
        .chain(report_errors(view, view.of_extension))
        .chain(report_errors(view, &admitted.afterwards).into_iter().map(Finding::deferred))
        .collect()
}

fn report_errors<'a>(view: &ShootView<'a>, errors: &'a [ShootError<'a>]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for error in errors {
        if let Some((rule, report)) = shoot_errors::report_error(view, error) {
            rule.object_reporter(view.item, &mut findings).report(report);
        }
    }
    findings
}

/// Like [`to_availability`], but falls back to the readable fields of a partly unreadable profile.
fn to_partial_availability(profile: ProfileLookup<'_>) -> ProfileAvailability<'_, '_> {
    match profile {
        ProfileLookup::Unread { rest: Some((_, catalog)), .. } => {
            ProfileAvailability::Offer(catalog)
        }
        _ => to_availability(profile),
    }
}
