//! Validates a Shoot against its profile, in the API server's order of stages.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use super::shoot_forecast::add_forecast_warnings;
use super::shoot_validation::{add_violations, is_stored};
use crate::analysis::forecast::build_image_lookup;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::rejected_fields::RejectedFields;
use crate::analysis::manifest_gaps::ManifestGaps;
use crate::analysis::resolution::ambiguity::ProfileAmbiguities;
use crate::analysis::resolution::effective_profile::{
    EffectiveProfile, IDENTITY_FIELDS, SHOOT_RELEVANT_FIELDS,
};
use crate::analysis::resolution::projects::ProjectNames;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::config::{Deployment, Operation, Settings};
use crate::base::finding::{Finding, Stage};
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::check::rules::shoot::view::{PlannedMaintenance, ProfileLookup, ShootView};
use crate::check::rules::{self, Rule, RuleCheck, shoot_errors};
use crate::gardener::maintenance::{Cluster, Maintenance, PlanCache};
use crate::gardener::shoot::{
    self, AdmissionRequest, ExtensionInputs, ImageLookupCache, PreviousShoot, ProfileAvailability,
    ProfileCatalog, ShootError, ShootRequest, SubmittedShoot, decide_admission,
};

static SHOOT_RULES: LazyLock<Vec<&'static Rule>> =
    LazyLock::new(|| rules::by_check(|check| matches!(check, RuleCheck::Shoot(_))));

/// The per-profile data needed to validate Shoots.
#[derive(Clone, Copy)]
pub(super) struct ShootLintContext<'a> {
    pub(super) referred: &'a ShootProfiles<'a>,
    pub(super) offers: &'a BTreeMap<usize, ProfileCatalog<'a>>,
    pub(super) maintenance: &'a BTreeMap<usize, PlanCache<'a>>,
    pub(super) artifacts: &'a BTreeMap<usize, ImageLookupCache<'a, 'a>>,
    pub(super) ties: &'a ProfileAmbiguities<'a>,
    pub(super) projects: &'a ProjectNames<'a>,
    /// Whether an unreadable document may contain a profile.
    pub(super) hidden: bool,
}

/// Builds the admission lookup tables of each referenced profile.
pub(crate) fn offers<'a>(
    matchers: &'a ProfileMatchers<'a, 'a>,
    now: Time,
) -> BTreeMap<usize, ProfileCatalog<'a>> {
    matchers
        .iter()
        .map(|(at, (usable, matcher))| {
            (
                *at,
                ProfileCatalog::for_release(usable.item.release(), matcher, usable.identity(), now),
            )
        })
        .collect()
}

/// Builds the maintenance planner of each referenced profile.
pub(crate) fn maintenance<'a>(
    matchers: &'a ProfileMatchers<'a, 'a>,
    now: Time,
) -> BTreeMap<usize, PlanCache<'a>> {
    let planner = |matcher| PlanCache::new(Maintenance::new(matcher), now);
    matchers
        .iter()
        .map(|(at, (_, matcher))| (*at, planner(matcher)))
        .collect()
}

/// Builds the image lookup of each profile with a supported provider.
pub(super) fn artifacts<'a>(
    referred: &'a ShootProfiles<'a>,
) -> BTreeMap<usize, ImageLookupCache<'a, 'a>> {
    let lookup =
        |(at, usable): (usize, &'a EffectiveProfile<'a>)| Some((at, build_image_lookup(usable)?));
    referred.profiles().filter_map(lookup).collect()
}

impl<'a> ShootLintContext<'a> {
    /// Whether a Shoot's profile is available and readable.
    pub(super) fn knows(self, item: &'a DecodedObject<'a>, shoot: &Shoot<'a>) -> bool {
        matches!(self.of(item, shoot), ProfileLookup::Known(..))
    }

    fn of(self, item: &'a DecodedObject<'a>, shoot: &Shoot<'a>) -> ProfileLookup<'a> {
        let Some(reference) = shoot.profile() else {
            return ProfileLookup::Nothing;
        };
        if reference.object_kind().is_none() || reference.name.is_empty() {
            return ProfileLookup::Nothing;
        }
        let unknown = ProfileLookup::Unread {
            family: None,
            rest: None,
        };
        if self.ties.for_user(item).is_some() {
            return unknown;
        }
        match self.referred.of(item) {
            None | Some((_, Err(_))) if self.hidden => unknown,
            Some((_, Err(no_parent)))
                if no_parent.item.unread.hides_any(["spec.parent".into()]) =>
            {
                unknown
            }
            Some((at, Ok(usable))) if usable.unread(SHOOT_RELEVANT_FIELDS).is_some() => {
                let name = usable.name();
                ProfileLookup::Unread {
                    family: Some(name.parent.unwrap_or(name.name)),
                    rest: self
                        .offers
                        .get(&at)
                        .filter(|_| usable.unread(IDENTITY_FIELDS).is_none())
                        .map(|catalog| (usable, catalog)),
                }
            }
            None => ProfileLookup::Absent(reference),
            Some((_, Err(no_parent))) => ProfileLookup::NoParent(reference, *no_parent),
            Some((at, Ok(usable))) => self
                .offers
                .get(&at)
                .map_or(ProfileLookup::Absent(reference), |catalog| {
                    ProfileLookup::Known(usable, catalog)
                }),
        }
    }
}

fn known<'a>(profile: ProfileLookup<'a>) -> ProfileAvailability<'a, 'a> {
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
    found: &mut Vec<Finding>,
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
    let profile = profiles.of(item, written);
    let number = profiles
        .referred
        .of(item)
        .map(|(at, _)| at)
        .filter(|_| !matches!(profile, ProfileLookup::Unread { .. }));
    let mut extension = ExtensionInputs {
        provider: (settings.provider_rules).of(*written.provider.provider_type),
        ..ExtensionInputs::default()
    };
    if !item.object.meta.is_deleted() {
        extension.images = number.and_then(|at| profiles.artifacts.get(&at));
        if let ProfileLookup::Known(usable, _) = profile {
            extension.profile = usable.terms();
        }
    }
    let gaps = ManifestGaps(&item.unread, undecodable);
    let old_gaps = old.map(|old| ManifestGaps(&old.unread, &old.refused));
    let previous = match (replaced, stored) {
        (Some((old, shoot)), _) if !old.is_same_object(item) => {
            PreviousShoot::Replaced(SubmittedShoot {
                manifest: old.cursor(),
                shoot,
                unknown: old_gaps.as_ref().and_then(ManifestGaps::if_any),
                profile: known(profiles.of(old, shoot)),
            })
        }
        (_, Some(_)) => PreviousShoot::Identical,
        (_, None) => PreviousShoot::Absent,
    };
    let decision = decide_admission(AdmissionRequest {
        new: SubmittedShoot {
            manifest: item.cursor(),
            shoot: written,
            unknown: gaps.if_any(),
            profile: known(profile),
        },
        previous,
        is_create: create,
        project: profiles.projects.find(*item.object.meta.namespace),
        extension,
        gates: settings.gates,
        deployment,
        now: settings.now,
    });
    let is_blocked =
        matches!(previous, PreviousShoot::Identical) && !decision.rejections().is_empty();
    let admitted = &decision.admitted;
    let maintained = number.and_then(|at| profiles.maintenance.get(&at));
    let planned = maintained
        .filter(|_| admitted.mutation.is_empty())
        .map(|plans| {
            let cluster = Cluster::new(&admitted.shoot);
            let plan = plans.of(&cluster);
            PlannedMaintenance { cluster, plan }
        });
    let same_name: Vec<&DecodedObject<'_>> =
        profiles.referred.candidates_with_same_name(item).collect();
    let view = ShootView {
        item,
        written,
        judged: admitted,
        of_extension: &decision.extension_errors,
        profile,
        referred: profiles.referred,
        namesakes: &same_name,
        old: stored.map(|(item, _)| item),
        settings,
        maintenance: maintained.map(PlanCache::maintenance),
        planned,
    };
    found.append(&mut errors_to_findings(&view));

    rules::older_releases::check_shoot(&view, found);
    add_violations(&view, &decision.validation, deployment, found);
    add_forecast_warnings(&view, extension.images, is_blocked, found);

    for rule in SHOOT_RULES.iter() {
        if let RuleCheck::Shoot(check) = rule.check {
            check(&view, &mut rule.reporter_of(item, found));
        }
    }
    add_errors_of_readable_part(&view, stored, profiles, found);
}

/// Validates a Shoot against the readable fields of a partly unreadable profile.
fn add_errors_of_readable_part<'v, 'a: 'v>(
    view: &ShootView<'v>,
    stored: Option<(&'a DecodedObject<'a>, &Shoot<'a>)>,
    profiles: ShootLintContext<'a>,
    found: &mut Vec<Finding>,
) {
    let ProfileLookup::Unread {
        rest: Some((usable, catalog)),
        ..
    } = view.profile
    else {
        return;
    };
    // Default the stored Shoot the same way, so that unchanged pools still compare equal.
    let request = ShootRequest {
        profile: ProfileAvailability::Offer(catalog),
        old: stored.map(|(item, shoot)| (shoot, readable_part(profiles.of(item, shoot)))),
        create: view.settings.operation == Operation::Create,
        gates: view.settings.gates,
    };
    let mut admitted = shoot::admit_shoot(view.written, request);
    admitted.keep_parts(|parts| usable.unread(parts).is_none());
    let view = ShootView {
        judged: &admitted,
        of_extension: &[],
        profile: ProfileLookup::Known(usable, catalog),
        maintenance: None,
        planned: None,
        ..*view
    };
    add_new_errors(found, errors_to_findings(&view));
}

/// Converts a Shoot's validation errors into findings, stage by stage.
fn errors_to_findings<'a>(view: &ShootView<'a>) -> Vec<Finding> {
    let item = view.item;
    let admitted = view.judged;
    let mut found = Vec::new();
    let convert = |faults: &mut dyn Iterator<Item = &'a ShootError<'a>>| {
        let mut found = Vec::new();
        for (rule, report) in faults.filter_map(|fault| shoot_errors::report_error(view, fault)) {
            rule.reporter_of(item, &mut found).report(report);
        }
        found
    };
    let mutation = convert(&mut admitted.mutation.iter());
    found.extend(
        mutation
            .into_iter()
            .map(|finding| finding.at_stage(Stage::Mutation)),
    );
    found.append(&mut convert(
        &mut admitted
            .statics
            .iter()
            .chain(&admitted.admission)
            .chain(view.of_extension),
    ));
    let late = convert(&mut admitted.afterwards.iter());
    found.extend(late.into_iter().map(Finding::deferred));
    found
}

/// Like [`known`], but falls back to the readable fields of a partly unreadable profile.
fn readable_part(profile: ProfileLookup<'_>) -> ProfileAvailability<'_, '_> {
    match profile {
        ProfileLookup::Unread {
            rest: Some((_, catalog)),
            ..
        } => ProfileAvailability::Offer(catalog),
        _ => known(profile),
    }
}

fn add_new_errors(found: &mut Vec<Finding>, more: Vec<Finding>) {
    let reported: BTreeSet<_> = found
        .iter()
        .map(|finding| (finding.field.clone(), finding.error_type))
        .collect();
    found.extend(
        more.into_iter()
            .filter(|finding| !reported.contains(&(finding.field.clone(), finding.error_type))),
    );
}
