//! The messages and table cells that all `resolve` formats share.

use cpcap_analysis::messages::{self, artifacts};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_gardener::shoot::{DefaultSource, DefaultedValue, PoolSkipReason};
use cpcap_ops::resolve::{
    AdmissionResult, ResolvedPool, ResolvedShoot, ResolvedValue, ShootRejection, UnknownAdmission,
};

use crate::views::short_artifact_name;

/// Describes a defaulting rule.
pub(crate) fn describe_rule(rule: DefaultSource) -> &'static str {
    match rule {
        DefaultSource::Fixed => "the default",
        DefaultSource::HighestSupported => "the highest supported version with this prefix",
        DefaultSource::OfMachineType => "from the machine type",
        DefaultSource::DefaultArchitecture => {
            "the default, because the machine type specifies none"
        }
        DefaultSource::FirstImage => "the profile's first image with a compatible version",
        DefaultSource::HighestVersion { only_deprecated: false } => {
            "the highest compatible version that is not in preview or deprecated"
        }
        DefaultSource::HighestVersion { only_deprecated: true } => {
            "the highest compatible version that is not in preview (all are deprecated)"
        }
    }
}

/// Describes a defaulted value. Returns `None` for an explicit one.
pub fn describe_default(field: ResolvedValue<'_>) -> Option<String> {
    let clause = describe_rule(field.rule?);
    Some(format!("Defaults to {}: {clause}", field.value))
}

/// Formats a defaulted value.
pub(super) fn format_value(value: DefaultedValue<'_>) -> String {
    match value {
        DefaultedValue::Text(text) => text.to_owned(),
        DefaultedValue::Bool(value) => value.to_string(),
        DefaultedValue::Int(value) => value.to_string(),
    }
}

/// Explains the defaulted cells of a pool, if it has any.
pub(super) fn describe_pool_defaults(pool: &ResolvedPool<'_>) -> Option<String> {
    let kubernetes_rule = if pool.own_kubernetes { pool.kubernetes.rule } else { None };
    let rules = [
        (kubernetes_rule, "Kubernetes"),
        (pool.architecture.rule, "architecture"),
        (pool.image.rule, "image"),
        (pool.version.rule, "version"),
    ];
    let clauses = rules
        .into_iter()
        .filter_map(|(rule, name)| Some(format!("{name}: {}", describe_rule(rule?))));
    let clauses: Vec<String> = clauses.collect();
    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// Formats a value, with an asterisk if it is defaulted.
fn mark_defaulted(field: ResolvedValue<'_>) -> String {
    if field.value.is_empty() {
        return String::new();
    }
    let mark = field.rule.map_or("", |_| "*");
    format!("{}{mark}", escape_name(field.value))
}

/// Explains the asterisk, if any displayed value has one.
pub(super) fn describe_legend(shoots: &[ResolvedShoot<'_>]) -> Option<&'static str> {
    let is_marked = |shoot: &ResolvedShoot<'_>| {
        shoot.kubernetes.rule.is_some()
            || shoot.pools.iter().any(|pool| describe_pool_defaults(pool).is_some())
    };
    shoots.iter().any(is_marked).then_some("* defaulted by the API server")
}

/// Returns a pool's table cells, in the order of [`HEADING`].
pub(super) fn format_cells(shoot: &ResolvedShoot<'_>, index: usize) -> [String; 9] {
    let pool = &shoot.pools[index];
    let mut version = mark_defaulted(pool.version);
    match pool.classification {
        None | Some(CurrentClassification::Known(Classification::Supported)) => {}
        Some(state) => version.push_str(&format!(" ({})", escape_name(state.as_str()))),
    }
    let flavor = shoot.pool_flavor(index).and_then(|flavor| flavor.name.as_deref());
    let before = shoot.pools.iter().take(index);
    let nth = 1 + before.filter(|other| other.name == pool.name).count();
    [
        messages::numbered_name(&escape_name(pool.name), nth).into_owned(),
        mark_defaulted(pool.kubernetes),
        escape_name(pool.machine_type).into_owned(),
        mark_defaulted(pool.architecture),
        mark_defaulted(pool.image),
        version,
        escape_line(flavor.unwrap_or_default()).into_owned(),
        short_artifact_name(&format_artifact(pool)).to_owned(),
        pool.admitted.code().to_owned(),
    ]
}

/// The column headings.
pub(super) const HEADING: [&str; 9] = [
    "Pool",
    "Kubernetes",
    "Machine type",
    "Arch",
    "Image",
    "Version",
    "Flavor",
    "Image ID",
    "Admitted",
];

/// Returns the artifact, or the reason why it is missing.
pub(super) fn format_artifact(pool: &ResolvedPool<'_>) -> String {
    artifacts::provider_image_cell(pool.artifact.as_ref())
}

/// `Shoot garden-x/a (shoot.yaml)`
pub(super) fn format_title(shoot: &ResolvedShoot<'_>) -> String {
    messages::describe_shoot(shoot.namespace, shoot.name, shoot.place.file, shoot.place.document)
}

/// Describes the profile, the reference time, the region and the control plane version.
pub(super) fn format_subtitle(shoot: &ResolvedShoot<'_>) -> String {
    let profile = format!(
        "{} ({}) as of {}",
        shoot.profile,
        messages::format_document(shoot.profile_place.file, shoot.profile_place.document),
        shoot.now
    );
    let rule = shoot.kubernetes.rule;
    let (mark, by) =
        rule.map_or(("", String::new()), |rule| ("*", format!(" ({})", describe_rule(rule))));
    let region = match shoot.region {
        "" => String::new(),
        region => format!("; region {}", escape_name(region)),
    };
    format!(
        "{}{region}; Kubernetes {}{mark}{by}",
        escape_name(&profile),
        escape_name(shoot.kubernetes.value)
    )
}

/// States the admission result.
pub(super) fn describe_verdict(shoot: &ResolvedShoot<'_>) -> &'static str {
    match shoot.admitted {
        AdmissionResult::Yes => {
            "The API server would accept the Shoot (checks that need a cluster were not run)."
        }
        AdmissionResult::No => "The API server would reject the Shoot.",
        AdmissionResult::Unknown(_) => {
            "Cannot determine whether the API server would accept the Shoot."
        }
    }
}

/// Explains an unknown admission result.
pub(super) fn describe_unknown(admitted: AdmissionResult) -> Option<&'static str> {
    let AdmissionResult::Unknown(reason) = admitted else {
        return None;
    };
    Some(match reason {
        UnknownAdmission::Unjudged(PoolSkipReason::Profile) => {
            "not checked: its profile is unknown"
        }
        UnknownAdmission::Unjudged(PoolSkipReason::Mutator) => {
            "not checked: the API server rejects the Shoot during defaulting"
        }
        UnknownAdmission::Unjudged(PoolSkipReason::Move) => {
            "not checked: the Shoot is not allowed to switch to this profile"
        }
        UnknownAdmission::Unjudged(PoolSkipReason::ProviderType) => {
            "not checked: the profile has a different provider type"
        }
        UnknownAdmission::Unjudged(PoolSkipReason::KubernetesVersion) => {
            "not checked: the Shoot's Kubernetes version cannot be determined"
        }
        UnknownAdmission::Unsaid => {
            "unknown: a possible error depends on values that could not be read"
        }
        UnknownAdmission::Unread => "not fully checked: part of the profile could not be read",
        UnknownAdmission::Copies => {
            "unknown: the Shoot or its profile is defined more than once in the same file"
        }
        UnknownAdmission::Pools => "some worker pools could not be checked",
    })
}

/// Formats an admission error as `field: message`.
pub(super) fn describe_rejection(error: &ShootRejection) -> String {
    format!("{}: {}", error.field, error.message)
}

/// Returns the warnings for a pool.
pub(super) fn pool_warnings(shoot: &ResolvedShoot<'_>, index: usize) -> Vec<String> {
    let pool = &shoot.pools[index];
    describe_unknown(pool.admitted)
        .map(str::to_owned)
        .into_iter()
        .chain(shoot.pool_flavor(index).and_then(|flavor| flavor.warning.clone()))
        .collect()
}
