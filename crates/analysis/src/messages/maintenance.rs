//! Describes maintenance updates and their causes. Shared by rules and command output.

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::worker::Requirement;
use cpcap_gardener::maintenance::{
    Absence, CandidateExclusion, CandidateSkipReason, ExcludedTargets, ImageFilter, InPlaceFault,
    MaintainedPool, Strategy, UpdateCause, UpdateFailure, UpdateScope,
};

use crate::messages::QuoteStyle;
use crate::messages::answers::describe_requirements;

/// The most recent classification change before `now`.
pub fn last_transition(version: &ExpirableVersion<'_>, now: Time) -> Option<Time> {
    version.transitions().into_iter().map(|(date, _)| date).rfind(|date| *date < now)
}

/// The first expiration date at or after `now`.
pub fn next_expiration(version: &ExpirableVersion<'_>, now: Time) -> Option<Time> {
    let expires = |(date, to): &(Time, CurrentClassification<'_>)| {
        *date >= now && *to == Classification::Expired
    };
    version.transitions().into_iter().find(expires).map(|(date, _)| date)
}

/// Explains why a version is updated. Quoted style gives a full clause; plain style omits the
/// subject, for tables. `since` is the expiration date, if known.
pub fn describe_cause(
    cause: &UpdateCause<'_>,
    since: Option<Time>,
    profile: &str,
    context: &PoolContext<'_, '_>,
) -> String {
    let (it, is) = if context.names == QuoteStyle::Quoted { ("it ", "it is ") } else { ("", "") };
    match cause {
        UpdateCause::Automatic => "automatic updates are on".to_owned(),
        UpdateCause::Expired => since.map_or_else(
            || format!("{is}expired"),
            |since| format!("{it}expired on {}", since.date()),
        ),
        UpdateCause::Missing(Absence::Unlisted) => format!("{is}not listed in {profile}"),
        UpdateCause::Missing(Absence::OtherCase(name)) => {
            format!(
                "the profile spells the image name {}, so maintenance finds no versions for the \
                 pool",
                context.names.format_name(name)
            )
        }
        UpdateCause::Missing(Absence::Filtered(filter)) => {
            format!("{it}cannot be used by this pool (it {})", context.describe_filter(filter))
        }
    }
}

/// The number of reasons that explain a missing upgrade path.
const MAX_EXCLUSIONS: usize = 3;

/// Like [`describe_missing_upgrade_path`], and names the newer versions that are ruled out.
pub fn explain_missing_upgrade_path(
    problem: UpdateFailure,
    excluded: Option<&ExcludedTargets<'_>>,
    names: QuoteStyle,
) -> String {
    let excluded = match excluded {
        Some(excluded) if problem != UpdateFailure::NotAVersion => excluded,
        _ => return describe_missing_upgrade_path(problem, names),
    };
    let reasons = excluded.versions.iter();
    let reasons = reasons.map(|target| ((&target.exclusion, &target.unmet), target.version));
    let reasons = group_by_key(reasons).into_iter().take(MAX_EXCLUSIONS);
    let reasons = reasons.map(|((exclusion, unmet), versions)| {
        let context = PoolContext {
            pool: excluded.pool.as_ref(),
            kubernetes: excluded.kubernetes,
            unmet: unmet.clone(),
            names,
        };
        let predicate = context.describe_exclusion(exclusion, false, excluded.strategy);
        format!("{} {predicate}", names.format_name(versions[0]))
    });
    match (reasons.collect::<Vec<_>>().join("; "), &excluded.pool) {
        (reasons, Some(_)) if reasons.is_empty() => "the profile has no newer version".to_owned(),
        (reasons, None) if reasons.is_empty() => describe_missing_upgrade_path(problem, names),
        (reasons, _) => format!("no newer version is eligible: {reasons}"),
    }
}

/// Explains why a forced update has no target, as a clause.
pub fn describe_missing_upgrade_path(problem: UpdateFailure, names: QuoteStyle) -> String {
    match problem {
        UpdateFailure::NoHigherMinor => {
            "the profile has no eligible newer version with the same major version".to_owned()
        }
        UpdateFailure::NoHigherMajor => "the profile has no eligible newer version".to_owned(),
        UpdateFailure::CannotForce => format!(
            "the profile has no newer version that is eligible under update strategy {}",
            names.format_name("major")
        ),
        UpdateFailure::NoNextMinor => {
            "the profile has no eligible version in this minor release or the next".to_owned()
        }
        UpdateFailure::NotAVersion => "it is not a valid version".to_owned(),
    }
}

/// Explains that one pool's missing machine type or image stops image maintenance.
pub fn describe_blocked_updates(
    profile: &str,
    symbol: &str,
    name: &str,
    pool: &str,
    names: QuoteStyle,
) -> String {
    let name = names.format_name(name);
    let pool = names.format_name(pool);
    format!(
        "{profile} has no {symbol} {name}, which pool {pool} uses, so the image maintenance of \
         this Shoot stops at that pool"
    )
}

/// The context for describing an image version relative to one worker pool.
pub struct PoolContext<'p, 't> {
    /// `None` for the control plane, to which no filters apply.
    pub pool: Option<&'p MaintainedPool<'t>>,
    /// The Kubernetes version of the control plane.
    pub kubernetes: &'p str,
    /// The requirements of the pool that rule out the version, although it suits the machine type.
    pub unmet: Vec<Requirement>,
    pub names: QuoteStyle,
}

impl PoolContext<'_, '_> {
    /// Explains why a filter excludes a version, as a predicate whose subject is the version.
    pub fn describe_filter(&self, filter: &ImageFilter<'_>) -> String {
        let (Some(pool), names) = (self.pool, self.names) else {
            return String::new();
        };
        match filter {
            ImageFilter::Architecture(has) if has.is_empty() => format!(
                "does not support {} or any other architecture",
                names.format_name(pool.architecture)
            ),
            ImageFilter::Architecture(has) => format!(
                "does not support {}, only {}",
                names.format_name(pool.architecture),
                names.format_list(has)
            ),
            ImageFilter::Capabilities if !self.unmet.is_empty() => format!(
                "has no flavor for machine type {} with {}",
                names.format_name(pool.machine_type),
                describe_requirements(&self.unmet)
            ),
            ImageFilter::Capabilities => format!(
                "has no flavor compatible with machine type {}",
                names.format_name(pool.machine_type)
            ),
            ImageFilter::Cri => format!(
                "does not support the pool's container runtime interface {}",
                names.format_name(pool.cri)
            ),
            ImageFilter::ContainerRuntimes(lacking) => format!(
                "supports {} but not {}, which the pool needs",
                names.format_name(pool.cri),
                names.format_list(lacking)
            ),
            ImageFilter::Kubelet(constraint) => {
                let kubelet = pool.kubernetes.unwrap_or(self.kubernetes);
                format!(
                    "requires kubelet {}, but the pool runs {}",
                    names.format_name(constraint),
                    names.format_name(kubelet)
                )
            }
            ImageFilter::InPlace(InPlaceFault::Unsupported) => {
                "does not support in-place updates".to_owned()
            }
            ImageFilter::InPlace(InPlaceFault::NoMinimum) => {
                format!(
                    "has no {}, so it cannot be the target of an in-place update",
                    names.format_name("minVersionForUpdate")
                )
            }
            ImageFilter::InPlace(InPlaceFault::BelowMinimum(minimum)) => format!(
                "supports in-place updates only from {} or later",
                names.format_name(minimum)
            ),
        }
    }

    /// Explains why maintenance skips a version, as a predicate whose subject is the version. Set
    /// `is_in_use` for the entry that the pool uses.
    pub fn describe_exclusion(
        &self,
        removed: &CandidateExclusion<'_>,
        is_in_use: bool,
        strategy: Strategy,
    ) -> String {
        match removed {
            CandidateExclusion::By(filter) => self.describe_filter(filter),
            CandidateExclusion::Aside(CandidateSkipReason::Current) if is_in_use => {
                "is in use".to_owned()
            }
            CandidateExclusion::Aside(CandidateSkipReason::Current) => {
                "is equal to the one in use".to_owned()
            }
            CandidateExclusion::Aside(CandidateSkipReason::Lower) => "is older".to_owned(),
            CandidateExclusion::Aside(CandidateSkipReason::Preview) => "is in preview".to_owned(),
            CandidateExclusion::Aside(CandidateSkipReason::Expired) => "is expired".to_owned(),
            CandidateExclusion::Aside(CandidateSkipReason::Beyond(reach)) => {
                let part = if *reach == UpdateScope::Minor { "minor" } else { "major" };
                format!(
                    "has a different {part} version, which update strategy {} does not allow",
                    self.names.format_name(strategy.as_str())
                )
            }
        }
    }
}
