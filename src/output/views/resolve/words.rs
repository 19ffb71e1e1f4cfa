//! The messages and table cells that all `resolve` formats share.

use crate::analysis::messages::{self, artifacts};
use crate::base::model::lifecycle::{Classification, Current};
use crate::base::sanitize::named as clean;
use crate::gardener::shoot::{FillRule, FilledValue, Unjudged};
use crate::ops::resolve::{Admitted, PoolView, Refusal, ShootView, Unknown, Value};
use crate::output::views::short_artifact_name;

/// Describes a defaulting rule.
pub(crate) fn clause(rule: FillRule) -> &'static str {
    match rule {
        FillRule::Fixed => "the default",
        FillRule::HighestSupported => "the highest supported version with this prefix",
        FillRule::OfMachineType => "from the machine type",
        FillRule::DefaultArchitecture => "the default, because the machine type specifies none",
        FillRule::FirstImage => "the profile's first image with a compatible version",
        FillRule::HighestVersion {
            only_deprecated: false,
        } => "the highest compatible version that is not in preview or deprecated",
        FillRule::HighestVersion {
            only_deprecated: true,
        } => "the highest compatible version that is not in preview (all are deprecated)",
    }
}

/// Describes a defaulted value. Returns `None` for an explicit one.
pub(crate) fn filled(field: Value<'_>) -> Option<String> {
    let clause = clause(field.rule?);
    Some(format!("Defaults to {}: {clause}", field.value))
}

/// Formats a defaulted value.
pub(super) fn value(value: FilledValue<'_>) -> String {
    match value {
        FilledValue::Text(text) => text.to_owned(),
        FilledValue::Bool(value) => value.to_string(),
        FilledValue::Int(value) => value.to_string(),
    }
}

/// Explains the defaulted cells of a pool, if it has any.
pub(super) fn rules(pool: &PoolView<'_>) -> Option<String> {
    let own = pool.kubernetes.rule.filter(|_| pool.own_kubernetes);
    let rules = [
        (own, "Kubernetes"),
        (pool.architecture.rule, "architecture"),
        (pool.image.rule, "image"),
        (pool.version.rule, "version"),
    ];
    let clauses = rules
        .into_iter()
        .filter_map(|(rule, name)| Some(format!("{name}: {}", clause(rule?))));
    let clauses: Vec<String> = clauses.collect();
    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// Formats a value, with an asterisk if it is defaulted.
fn marked(field: Value<'_>) -> String {
    if field.value.is_empty() {
        return String::new();
    }
    let mark = field.rule.map_or("", |_| "*");
    format!("{}{mark}", clean(field.value))
}

/// Explains the asterisk, if any displayed value has one.
pub(super) fn legend(views: &[ShootView<'_>]) -> Option<&'static str> {
    let is_marked = |view: &ShootView<'_>| {
        view.kubernetes.rule.is_some() || view.pools.iter().any(|pool| rules(pool).is_some())
    };
    views
        .iter()
        .any(is_marked)
        .then_some("* defaulted by the API server")
}

/// Returns a pool's table cells, in the order of [`HEADING`].
pub(super) fn cells(view: &ShootView<'_>, at: usize, pool: &PoolView<'_>) -> [String; 9] {
    let mut version = marked(pool.version);
    match pool.classification {
        None | Some(Current::Known(Classification::Supported)) => {}
        Some(state) => version.push_str(&format!(" ({})", clean(state.as_str()))),
    }
    let before = view.pools.iter().take(at);
    let nth = 1 + before.filter(|other| other.name == pool.name).count();
    [
        messages::nth(&clean(pool.name), nth).into_owned(),
        marked(pool.kubernetes),
        clean(pool.machine_type).into_owned(),
        marked(pool.architecture),
        marked(pool.image),
        version,
        artifacts::flavor_cell(view.used_flavor(at).as_ref()),
        short_artifact_name(&artifact(pool)).to_owned(),
        match pool.admitted {
            Admitted::Yes => "yes",
            Admitted::No => "no",
            Admitted::Unknown(_) => "unknown",
        }
        .to_owned(),
    ]
}

/// The column headings.
pub(super) const HEADING: [&str; 9] = [
    "Pool",
    "Kubernetes",
    "Machine type",
    "Architecture",
    "Image",
    "Version",
    "Flavor",
    "Image ID",
    "Admitted",
];

/// Returns the artifact, or the reason why it is missing.
pub(super) fn artifact(pool: &PoolView<'_>) -> String {
    artifacts::cell(pool.artifact.as_ref())
}

/// `Shoot garden-x/a (shoot.yaml)`
pub(super) fn title(view: &ShootView<'_>) -> String {
    messages::shoot(
        view.namespace,
        view.name,
        view.place.file,
        view.place.document,
    )
}

/// Describes the profile, the reference time and the control plane version.
pub(super) fn subtitle(view: &ShootView<'_>) -> String {
    let profile = format!(
        "{} ({}) as of {}",
        view.profile,
        messages::place(view.profile_place.file, view.profile_place.document),
        view.now
    );
    let rule = view.kubernetes.rule;
    let (mark, by) = rule.map_or(("", String::new()), |rule| {
        ("*", format!(" ({})", clause(rule)))
    });
    format!(
        "{}; Kubernetes {}{mark}{by}",
        clean(&profile),
        clean(view.kubernetes.value)
    )
}

/// States the admission result.
pub(super) fn verdict(view: &ShootView<'_>) -> &'static str {
    match view.admitted {
        Admitted::Yes => {
            "The API server would accept the Shoot (checks that need a cluster were not run)."
        }
        Admitted::No => "The API server would reject the Shoot.",
        Admitted::Unknown(_) => "Cannot determine whether the API server would accept the Shoot.",
    }
}

/// Explains an unknown admission result.
pub(super) fn unknown(admitted: Admitted) -> Option<&'static str> {
    let Admitted::Unknown(why) = admitted else {
        return None;
    };
    Some(match why {
        Unknown::Unjudged(Unjudged::Profile) => "not checked: its profile is unknown",
        Unknown::Unjudged(Unjudged::Mutator) => {
            "not checked: the API server rejects the Shoot during defaulting"
        }
        Unknown::Unjudged(Unjudged::Move) => {
            "not checked: the Shoot is not allowed to switch to this profile"
        }
        Unknown::Unjudged(Unjudged::ProviderType) => {
            "not checked: the profile has a different provider type"
        }
        Unknown::Unjudged(Unjudged::KubernetesVersion) => {
            "not checked: the Shoot's Kubernetes version cannot be determined"
        }
        Unknown::Unsaid => "unknown: a possible error depends on values that could not be read",
        Unknown::Unread => "not fully checked: part of the profile could not be read",
        Unknown::Copies => {
            "unknown: the Shoot or its profile is defined more than once in the same file"
        }
        Unknown::Pools => "some worker pools could not be checked",
    })
}

/// Explains a pool's ambiguous flavors, if it has any.
pub(super) fn tie(pool: &PoolView<'_>) -> Option<String> {
    let (_, tied) = pool.flavor?.parts();
    (!tied.is_empty()).then(|| artifacts::tie(tied))
}

/// Formats an admission error as `field: message`.
pub(super) fn refusal(error: &Refusal) -> String {
    format!("{}: {}", error.field, error.message)
}

/// Returns the warnings for a pool.
pub(super) fn beside(view: &ShootView<'_>, at: usize) -> Vec<String> {
    let pool = &view.pools[at];
    unknown(pool.admitted)
        .map(str::to_owned)
        .into_iter()
        .chain(tie(pool))
        .chain(view.flavor_fallback(at).map(ToString::to_string))
        .collect()
}
