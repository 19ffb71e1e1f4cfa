//! Field descriptions and enumerated values for editors, keyed by type and field. The type `*` is
//! the fallback.

mod addon_config;
mod core;
mod extension_config;
mod provider;
mod shoot_config;

type TypeDescriptions = (&'static str, &'static [(&'static str, &'static str)]);
/// A type, one of its fields, and the values that the field allows.
type FieldValues = (&'static str, &'static str, &'static [&'static str]);

fn described_types() -> impl Iterator<Item = &'static TypeDescriptions> {
    core::FIELDS
        .iter()
        .chain(provider::FIELDS)
        .chain(shoot_config::FIELDS)
        .chain(extension_config::FIELDS)
        .chain(addon_config::FIELDS)
}

fn enumerated_fields() -> impl Iterator<Item = &'static FieldValues> {
    VALUES.iter().chain(extension_config::VALUES).chain(addon_config::VALUES)
}

pub(crate) fn describe_kind(kind: &str) -> &'static str {
    match kind {
        "CloudProfile" => {
            "The versions, machine images, machine types and regions that one infrastructure \
             provider offers to Shoots. Cluster-scoped."
        }
        "NamespacedCloudProfile" => "Extends a parent CloudProfile for one project.",
        "Shoot" => {
            "A Kubernetes cluster managed by Gardener. Its worker pools use machine types and \
         images from a profile."
        }
        _ => "",
    }
}

pub(crate) fn describe_field(type_name: &str, field: &str) -> Option<&'static str> {
    let find = |name: &str| {
        described_types()
            .filter(|(type_name, _)| *type_name == name)
            .flat_map(|(_, fields)| *fields)
            .find(|(known, _)| *known == field)
            .map(|(_, text)| *text)
    };
    find(type_name).or_else(|| find("*"))
}

/// Returns the allowed values of an enumerated field.
pub(crate) fn allowed_values(type_name: &str, field: &str) -> Option<&'static [&'static str]> {
    enumerated_fields()
        .find(|(known, name, _)| *known == type_name && *name == field)
        .map(|(.., values)| *values)
}

/// Returns every type and field that has a description or values.
#[cfg(test)]
pub(crate) fn described_fields() -> impl Iterator<Item = (&'static str, &'static str)> {
    let fields = described_types()
        .flat_map(|(type_name, fields)| fields.iter().map(move |(field, _)| (*type_name, *field)));
    fields.chain(enumerated_fields().map(|(type_name, field, _)| (*type_name, *field)))
}

const ARCHITECTURES: &[&str] = &["amd64", "arm64"];
const UPDATE_STRATEGIES: &[&str] = &["patch", "minor", "major"];
const CLASSIFICATIONS: &[&str] = &["preview", "supported", "deprecated", "expired"];

static VALUES: &[FieldValues] = &[
    ("v1.LabelSelectorRequirement", "operator", &["In", "NotIn", "Exists", "DoesNotExist"]),
    ("v1.Taint", "effect", &["NoSchedule", "PreferNoSchedule", "NoExecute"]),
    ("v1beta1.CRI", "name", &["containerd"]),
    ("v1beta1.CloudProfileReference", "kind", &["CloudProfile", "NamespacedCloudProfile"]),
    ("v1beta1.ExpirableVersion", "classification", CLASSIFICATIONS),
    ("v1beta1.ExtensionAutoUpdate", "updateStrategy", UPDATE_STRATEGIES),
    ("v1beta1.ExtensionComponent", "updateStrategy", UPDATE_STRATEGIES),
    ("v1beta1.LifecycleStage", "classification", CLASSIFICATIONS),
    ("v1beta1.Machine", "architecture", ARCHITECTURES),
    ("v1beta1.MachineImage", "updateStrategy", UPDATE_STRATEGIES),
    ("v1beta1.MachineImageVersion", "architectures", ARCHITECTURES),
    ("v1beta1.MachineImageVersion", "classification", CLASSIFICATIONS),
    ("v1beta1.MachineType", "architecture", ARCHITECTURES),
    (
        "v1beta1.Worker",
        "updateStrategy",
        &["AutoRollingUpdate", "AutoInPlaceUpdate", "ManualInPlaceUpdate"],
    ),
];
