//! The values that Gardener and its webhooks write into a Shoot, and that a manifest cannot show.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::extensions::{aws, gcp};
use cpcap_base::release::{Behavior, GardenerRelease};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

use crate::apply::overlay::FieldOverlay;
use crate::cidr::{USUAL_POD_RANGE, USUAL_SERVICE_RANGE};

const MASK: &str = "spec.kubernetes.kubeControllerManager.nodeCIDRMaskSize";
const OVERLAY: &str = "spec.networking.providerConfig.overlay";
const DEFAULT_MAX_PODS: i64 = 110;

/// What fills a field that the manifest omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Populator {
    /// The scheduler, once.
    Scheduler,
    /// The Seed's `shootDefaults`. Most Seeds have the given range.
    SeedRange(&'static str),
    /// `NAME.PROJECT.` followed by the landscape's default domain.
    DefaultDomain,
    /// The API server, from the largest `maxPods`.
    NodeMask,
}

/// An immutable Shoot field that gets a value even if the manifest omits it.
#[derive(Debug)]
pub struct PopulatedField {
    pub path: &'static str,
    pub populator: Populator,
}

pub static POPULATED_FIELDS: [PopulatedField; 5] = [
    PopulatedField { path: "spec.seedName", populator: Populator::Scheduler },
    PopulatedField {
        path: "spec.networking.pods",
        populator: Populator::SeedRange(USUAL_POD_RANGE),
    },
    PopulatedField {
        path: "spec.networking.services",
        populator: Populator::SeedRange(USUAL_SERVICE_RANGE),
    },
    PopulatedField { path: "spec.dns.domain", populator: Populator::DefaultDomain },
    PopulatedField { path: MASK, populator: Populator::NodeMask },
];

impl PopulatedField {
    pub fn value_in<'t>(&self, shoot: Cursor<'t>) -> Cursor<'t> {
        field_at(shoot, self.path)
    }

    /// Whether `shoot` would get `value` without the field. Only the node mask is certain.
    pub fn is_default(
        &self,
        shoot: Cursor<'_>,
        value: Cursor<'_>,
        release: GardenerRelease,
    ) -> bool {
        match self.populator {
            Populator::Scheduler => false,
            Populator::SeedRange(range) => *value.string() == range,
            Populator::DefaultDomain => {
                let [name, namespace] = ["metadata.name", "metadata.namespace"]
                    .map(|path| *field_at(shoot, path).string());
                let project = namespace.trim_prefix("garden-");
                value.string().starts_with(&format!("{name}.{project}."))
            }
            Populator::NodeMask => *value.integer() == default_mask_size(shoot, release),
        }
    }

    /// Whether the value that `new` sets differs from any that `old` can have been given. Without
    /// DNS settings, a scheduled Shoot has a default domain, which starts with its name.
    pub fn contradicts_default(&self, Revisions { old, new }: Revisions<Cursor<'_>>) -> bool {
        let name = *field_at(new, "metadata.name").string();
        self.populator == Populator::DefaultDomain
            && !field_at(old, "spec.dns").is_set()
            && !self.value_in(new).string().starts_with(name)
    }

    /// Whether a field manager has written this field by other means than an apply.
    pub fn has_foreign_owner(&self, export: Cursor<'_>) -> bool {
        let owners = field_at(export, "metadata.managedFields").list(|entry| {
            let steps = self.path.split('.');
            let owned = steps
                .fold(entry.field("fieldsV1"), |fields, name| fields.field(&format!("f:{name}")));
            *entry.field("operation").string() == "Update"
                && *entry.field("manager").string() != "kubectl-client-side-apply"
                && owned.is_set()
        });
        owners.contains(&true)
    }

    pub fn describe_default(&self) -> &'static str {
        match self.populator {
            Populator::Scheduler => "the Seed that the scheduler chose",
            Populator::SeedRange(_) => "the default range of the Seed",
            Populator::DefaultDomain => "a name in the default domain",
            Populator::NodeMask => "the mask size derived from `maxPods`",
        }
    }
}

/// Follows a path of field names that are separated by dots.
pub fn field_at<'t>(object: Cursor<'t>, path: &str) -> Cursor<'t> {
    path.split('.').fold(object, Cursor::field)
}

/// Whether a Shoot was read from the API server, so that it shows the populated values.
pub fn is_exported(shoot: Cursor<'_>) -> bool {
    shoot.field("status").has_others(&[]) || field_at(shoot, "metadata.uid").is_set()
}

/// Why only the live Shoot can tell whether an update is accepted.
#[derive(Clone, Copy, Debug)]
pub enum StoredDependency {
    /// The manifest sets a populated field for the first time.
    AdoptedValue(&'static PopulatedField),
    /// Server-side apply removes `seedName` unless the scheduler owns it too.
    SeedOwner,
    /// `maxPods` fits only some of the node masks that the Shoot may have been created with.
    NodeMask { max_pods: i64 },
    /// IPv6 is added, and neither manifest says whether there is an overlay network.
    Overlay,
    /// The annotation requests an operation that depends on the rotation phase.
    RotationPhase(&'static str),
}

/// Adds the values to the `old` manifest of a running Shoot under which `new` is most likely to be
/// accepted, and returns the assumptions with their locations in `new`.
///
/// `provider` names the extension whose webhooks run.
pub fn assume_stored_values(
    stored: &mut FieldOverlay,
    Revisions { old, new }: Revisions<Cursor<'_>>,
    provider: Option<&str>,
) -> Vec<(StoredDependency, Span)> {
    let mut dependencies = Vec::new();
    let mut masks = possible_mask_sizes(old);
    for field in &POPULATED_FIELDS {
        let value = field.value_in(new);
        let Some(node) = value.node() else {
            continue;
        };
        if !value.is_set() || field.value_in(old).is_set() {
            continue;
        }
        let is_unknown = field.populator != Populator::NodeMask
            || masks.len() > 1 && value.integer().is_some_and(|size| masks.contains(&size));
        if is_unknown {
            stored.set(field.path.into(), value.tree().to_json(node));
            dependencies.push((StoredDependency::AdoptedValue(field), value.at()));
        }
    }
    let (max_pods, span) = largest_max_pods(new);
    let count = masks.len();
    masks.retain(|size| fits_mask(max_pods, *size));
    if masks.len() < count
        && let Some(&size) = masks.first()
        && !field_at(new, MASK).is_set()
    {
        stored.set(MASK.into(), size.into());
        dependencies.push((StoredDependency::NodeMask { max_pods }, span));
    }
    if matches!(provider, Some(aws::NAME | gcp::NAME)) && has_workers(new) {
        let is_set = |shoot| field_at(shoot, OVERLAY).field("enabled").is_set();
        if has_ipv6(new) && !has_ipv6(old) && !is_set(old) && !is_set(new) {
            let families = field_at(new, "spec.networking.ipFamilies");
            dependencies.push((StoredDependency::Overlay, families.at()));
        }
    }
    if provider == Some(aws::NAME) {
        assume_aws_defaults(stored, Revisions::new(old, new));
    }
    dependencies.extend(find_rotation_step(Revisions::new(old, new)));
    dependencies
}

/// Records what the AWS webhook writes into the provider configs. A value matters only if a
/// manifest has the enclosing map, because kubectl then merges the two.
fn assume_aws_defaults(stored: &mut FieldOverlay, Revisions { old, new }: Revisions<Cursor<'_>>) {
    let has_overlay = *field_at(old, OVERLAY).field("enabled").boolean() == Some(true);
    let defaults = [
        (OVERLAY, "enabled", Some(false)),
        (
            "spec.provider.controlPlaneConfig.cloudControllerManager",
            "useCustomRouteController",
            (!has_overlay).then_some(true),
        ),
        ("spec.provider.controlPlaneConfig.storage", "managedDefaultClass", Some(true)),
    ];
    for (map, name, value) in defaults {
        if let Some(value) = value
            && field_at(new, map).value() == NodeValue::Mapping
            && !field_at(new, map).field(name).is_set()
            && !field_at(old, map).field(name).is_set()
        {
            stored.set(FieldPath::from(map).field(name), value.into());
        }
    }
}

/// Finds an operation that continues a rotation, or that starts one with every apply.
fn find_rotation_step(
    Revisions { old, new }: Revisions<Cursor<'_>>,
) -> Option<(StoredDependency, Span)> {
    let keys = ["gardener.cloud/operation", "maintenance.gardener.cloud/operation"];
    keys.into_iter().find_map(|key| {
        let [before, after] =
            [old, new].map(|shoot| field_at(shoot, "metadata.annotations").field(key).string());
        let mut steps =
            after.split(';').filter_map(|operation| operation.trim().strip_prefix("rotate-"));
        let needs_phase = steps.any(|step| {
            step.ends_with("-complete")
                || step.starts_with("rollout-workers")
                || step.contains("-start") && before.contains(step)
        });
        needs_phase.then_some((StoredDependency::RotationPhase(key), after.span))
    })
}

fn has_workers(shoot: Cursor<'_>) -> bool {
    !field_at(shoot, "spec.provider.workers").list(|_| ()).is_empty()
}

fn ip_families(shoot: Cursor<'_>) -> Vec<&str> {
    field_at(shoot, "spec.networking.ipFamilies").list(|family| *family.string()).value
}

fn has_ipv6(shoot: Cursor<'_>) -> bool {
    ip_families(shoot).contains(&"IPv6")
}

/// The largest `maxPods` of the cluster and its worker pools.
fn largest_max_pods(shoot: Cursor<'_>) -> (i64, Span) {
    let max_pods = |owner| field_at(owner, "kubernetes.kubelet.maxPods").integer();
    let cluster = max_pods(shoot.field("spec"));
    let pools = field_at(shoot, "spec.provider.workers").list(max_pods).value;
    let pools = pools.into_iter().filter_map(|pods| Some(((*pods)?, pods.span)));
    let cluster = (cluster.unwrap_or(DEFAULT_MAX_PODS), cluster.span);
    pools.fold(cluster, |largest, pool| if pool.0 > largest.0 { pool } else { largest })
}

/// The IPv4 node mask with room for twice as many addresses as pods.
fn mask_size_for(max_pods: i64) -> i64 {
    let addresses = max_pods.saturating_mul(2).saturating_sub(1);
    32 - i64::from(addresses.checked_ilog2().map_or(0, |bits| bits + 1))
}

fn default_mask_size(shoot: Cursor<'_>, release: GardenerRelease) -> Option<i64> {
    if ip_families(shoot) == ["IPv6"] {
        (!release.has(Behavior::NoIpv6MaskDefault)).then_some(64)
    } else {
        Some(mask_size_for(largest_max_pods(shoot).0))
    }
}

fn fits_mask(max_pods: i64, size: i64) -> bool {
    max_pods <= (1_i64 << (32 - size).clamp(0, 62)) - 2
}

/// The masks that a Shoot may have if its manifest sets none: it was created with its present
/// `maxPods`, or with the default.
fn possible_mask_sizes(shoot: Cursor<'_>) -> Vec<i64> {
    if field_at(shoot, MASK).is_set() || ip_families(shoot) == ["IPv6"] || !has_workers(shoot) {
        return Vec::new();
    }
    let max_pods = largest_max_pods(shoot).0;
    let mut sizes = vec![mask_size_for(max_pods), mask_size_for(DEFAULT_MAX_PODS)];
    sizes.dedup();
    sizes.retain(|size| fits_mask(max_pods, *size));
    sizes
}
