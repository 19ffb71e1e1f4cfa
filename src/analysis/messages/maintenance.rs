//! Describes maintenance updates and their causes. Shared by rules and command output.

use crate::analysis::messages::{Names, day};
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::lifecycle::{Classification, Current};
use crate::base::model::time::Time;
use crate::gardener::maintenance::{
    Absence, Aside, Cause, Fault, Filter, InPlaceFault, Pool, Reach, Removed, Strategy,
};

/// The most recent classification change before `now`.
pub(crate) fn since(version: &ExpirableVersion<'_>, now: Time) -> Option<Time> {
    version
        .transitions()
        .into_iter()
        .map(|(date, _)| date)
        .rfind(|date| *date < now)
}

/// The first expiration date at or after `now`.
pub(crate) fn end(version: &ExpirableVersion<'_>, now: Time) -> Option<Time> {
    let expires = |(date, to): &(Time, Current<'_>)| *date >= now && *to == Classification::Expired;
    version
        .transitions()
        .into_iter()
        .find(expires)
        .map(|(date, _)| date)
}

/// Explains why a version is updated. Quoted style gives a full clause; plain style omits the
/// subject, for tables. `since` is the expiration date, if known.
pub(crate) fn because(
    cause: &Cause<'_>,
    since: Option<Time>,
    profile: &str,
    context: &InPool<'_, '_>,
) -> String {
    let (it, is) = if context.names == Names::Quoted {
        ("it ", "it is ")
    } else {
        ("", "")
    };
    match cause {
        Cause::Automatic => "automatic updates are on".to_owned(),
        Cause::Expired => since.map_or_else(
            || format!("{is}expired"),
            |since| match is {
                "" => format!("expired since {}", day(since)),
                _ => format!("it has been expired since {}", day(since)),
            },
        ),
        Cause::Missing(Absence::Unlisted) => format!("{is}not listed in {profile}"),
        Cause::Missing(Absence::OtherCase(name)) => {
            format!(
                "the profile spells the image name {}, so maintenance finds no versions for the \
                 pool",
                context.names.one(name)
            )
        }
        Cause::Missing(Absence::Filtered(filter)) => {
            format!(
                "{it}counts as missing, because it {}",
                context.filtered(filter)
            )
        }
    }
}

/// Explains why a forced update has no target, as a clause.
pub(crate) fn no_way(fault: Fault, names: Names) -> String {
    match fault {
        Fault::NoHigherMinor => {
            "the profile has no newer patch or minor version to update to".to_owned()
        }
        Fault::NoHigherMajor => {
            "the profile has no newer patch, minor or major version to update to".to_owned()
        }
        Fault::CannotForce => format!(
            "the profile has no newer eligible version (update strategy {} has no fallback)",
            names.one("major")
        ),
        Fault::NoNextMinor => {
            "the profile has no newer patch and no version of the next minor to update to"
                .to_owned()
        }
        Fault::NotAVersion => "it is not a valid version".to_owned(),
    }
}

/// Explains that one pool's missing machine type or image blocks the image updates of all pools.
pub(crate) fn blocked(profile: &str, thing: &str, name: &str, pool: &str, names: Names) -> String {
    let (name, pool) = (names.one(name), names.one(pool));
    format!(
        "{profile} has no {thing} {name}, which pool {pool} uses, so maintenance cannot update \
         the image of any pool in this Shoot"
    )
}

/// The context for describing image versions relative to one worker pool.
#[derive(Clone, Copy)]
pub(crate) struct InPool<'p, 't> {
    /// `None` for the control plane, to which no filters apply.
    pub pool: Option<&'p Pool<'t>>,
    /// The Kubernetes version of the control plane.
    pub kubernetes: &'p str,
    pub names: Names,
}

impl InPool<'_, '_> {
    /// Explains why a filter excludes a version, as a predicate whose subject is the version.
    pub fn filtered(&self, filter: &Filter<'_>) -> String {
        let (Some(pool), names) = (self.pool, self.names) else {
            return String::new();
        };
        match filter {
            Filter::Architecture(has) if has.is_empty() => format!(
                "does not support {} or any other architecture",
                names.one(pool.architecture)
            ),
            Filter::Architecture(has) => format!(
                "does not support {}, only {}",
                names.one(pool.architecture),
                names.all(has)
            ),
            Filter::Capabilities => format!(
                "has no flavor compatible with machine type {}",
                names.one(pool.machine_type)
            ),
            Filter::Cri => format!("does not list {}", names.one(pool.cri)),
            Filter::ContainerRuntimes(lacking) => format!(
                "lists {} without {}",
                names.one(pool.cri),
                names.all(lacking)
            ),
            Filter::Kubelet(constraint) => {
                let kubelet = pool.kubernetes.unwrap_or(self.kubernetes);
                format!(
                    "requires kubelet {}, not {}",
                    names.one(constraint),
                    names.one(kubelet)
                )
            }
            Filter::InPlace(InPlaceFault::Unsupported) => {
                "does not support in-place updates".to_owned()
            }
            Filter::InPlace(InPlaceFault::NoMinimum) => {
                format!(
                    "has no {}, so it cannot be the target of an in-place update",
                    names.one("minVersionForUpdate")
                )
            }
            Filter::InPlace(InPlaceFault::BelowMinimum(minimum)) => format!(
                "supports in-place updates only from {} or later",
                names.one(minimum)
            ),
        }
    }

    /// Explains why maintenance skips a version, as a predicate whose subject is the version. Set
    /// `own` for the entry that the pool uses.
    pub fn kept_back(&self, removed: &Removed<'_>, own: bool, strategy: Strategy) -> String {
        match removed {
            Removed::By(filter) => self.filtered(filter),
            Removed::Aside(Aside::Current) if own => "is in use".to_owned(),
            Removed::Aside(Aside::Current) => "is equal to the one in use".to_owned(),
            Removed::Aside(Aside::Lower) => "is older".to_owned(),
            Removed::Aside(Aside::Preview) => "is in preview".to_owned(),
            Removed::Aside(Aside::Expired) => "is expired".to_owned(),
            Removed::Aside(Aside::Beyond(reach)) => {
                let part = if *reach == Reach::Minor {
                    "minor"
                } else {
                    "major"
                };
                format!(
                    "has a different {part} version, which update strategy {} does not allow",
                    self.names.one(strategy.as_str())
                )
            }
        }
    }
}
