//! Collects the fields of new machine types: from the catalog, then from the cloud's naming scheme, and
//! then from the type that `--like` names.

use std::collections::BTreeMap;

use cpcap_analysis::messages::{quoted_list, quoted_short_list};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::schema::extensions as schema;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{ARCHITECTURE, Vocabulary, architecture};
use cpcap_gardener::hardware::{Hardware, HardwareIndex, Size};
use cpcap_gardener::provider::azure::{self, NETWORKING};
use cpcap_gardener::provider::machine_names::{MachineName, find_family};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Map, Value as Json};

/// A message names about this many machine types.
const NAMED_TYPES: usize = 4;
/// The fields that describe the hardware, and so are never copied from another type.
pub(super) const OWN_FIELDS: [&str; 7] =
    ["name", "cpu", "gpu", "memory", "architecture", "capabilities", "usable"];

/// A new machine type.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NewMachineType {
    /// Its name.
    pub name: String,
    /// Its CPUs, as a quantity.
    pub cpu: String,
    /// Its GPUs, as a quantity.
    pub gpu: String,
    /// Its memory, as a quantity.
    pub memory: String,
    /// Its architecture.
    pub architecture: String,
    /// Its values of each capability that the profile defines. Empty in the legacy format.
    pub capabilities: BTreeMap<String, Vec<String>>,
    /// Its flag in Azure's `providerConfig.machineTypes`, if the profile uses that list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accelerated_networking: Option<bool>,
    /// What it gets in the default version of each image that it is compatible with.
    pub images: Vec<OfferedImage>,
    /// The other fields of the type that `--like` names.
    #[serde(skip)]
    pub(super) copied: Map<String, Json>,
}

/// What a machine type gets if a pool names only the image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfferedImage {
    /// The name of the image.
    pub image: String,
    /// Its default version, or else a preview.
    pub version: String,
    /// The name of the flavor. In the legacy format, that is the architecture.
    pub flavor: String,
    /// Why no node starts with it. Omitted if nodes start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// Why a machine type cannot be written.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Gap {
    cause: GapCause,
    /// A size or a capability.
    field: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum GapCause {
    UnknownSize,
    UnknownCapability,
    /// The hardware has none of the values that the profile defines.
    NoValue,
}

impl Gap {
    fn new(cause: GapCause, field: &str) -> Self {
        Self { cause, field: field.to_owned() }
    }
}

/// Returns the types by series and size, or says what is unknown about them.
pub(super) fn describe_machine_types(
    profile: &EffectiveProfile<'_>,
    index: &HardwareIndex<'_>,
    names: &[&str],
    like: Option<&MachineType<'_>>,
) -> Result<Vec<NewMachineType>, String> {
    let describer = Describer {
        profile,
        vocabulary: Vocabulary::new(&profile.profile.machine_capabilities),
        like,
    };
    let mut types = Vec::new();
    let mut gaps = Vec::new();
    for name in names {
        let mut own_gaps = Vec::new();
        types.push(describer.describe(name, &index.look_up(name), &mut own_gaps));
        gaps.extend(own_gaps.into_iter().map(|gap| (gap, *name)));
    }
    if !gaps.is_empty() {
        let catalogs = index.name_catalogs();
        let by_names = group_by_key(
            group_by_key(gaps).into_iter().map(|(gap, names)| ((gap.cause, names), gap.field)),
        );
        let reasons = by_names
            .into_iter()
            .map(|((cause, names), fields)| describe_gaps(cause, &fields, &names, &catalogs));
        return Err(reasons.collect::<Vec<_>>().join(". Also, "));
    }
    let provider = *profile.profile.provider_type;
    types.stable_sort_by(|a, b| {
        let [first, second] =
            [a, b].map(|new| MachineName::parse(provider, &new.name).product_line());
        compare_naturally(&first, &second)
            .then_with(|| compare_naturally(&a.cpu, &b.cpu))
            .then_with(|| compare_naturally(&a.name, &b.name))
    });
    Ok(types)
}

fn describe_gaps(cause: GapCause, fields: &[String], names: &[&str], catalogs: &str) -> String {
    let names = quoted_short_list(names.iter().copied(), NAMED_TYPES);
    let columns = if fields.len() == 1 { "that column" } else { "those columns" };
    let fields = quoted_list(fields.iter().map(String::as_str));
    let unknown = format!(
        "{catalogs} has no known value of {fields} for {names}; pass a CSV catalog with {columns}"
    );
    match cause {
        GapCause::UnknownSize => unknown,
        GapCause::UnknownCapability => format!("{unknown}, or name a similar type with --like"),
        GapCause::NoValue => format!(
            "the profile defines no value of {fields} that fits {names}; add one to its `machineCapabilities` first"
        ),
    }
}

struct Describer<'d, 'a> {
    profile: &'d EffectiveProfile<'a>,
    vocabulary: Vocabulary<'a>,
    like: Option<&'d MachineType<'a>>,
}

impl Describer<'_, '_> {
    /// The result is only complete if no `gaps` are added.
    fn describe(&self, name: &str, hardware: &Hardware<'_>, gaps: &mut Vec<Gap>) -> NewMachineType {
        let [cpu, memory, gpu] = Size::ALL.map(|size| {
            let quantity = hardware.determine_size(size);
            gaps.extend(quantity.is_none().then(|| Gap::new(GapCause::UnknownSize, size.field())));
            quantity.unwrap_or_default()
        });
        let architecture = self.find_architecture(name, hardware);
        gaps.extend(
            architecture.is_none().then(|| Gap::new(GapCause::UnknownCapability, ARCHITECTURE)),
        );
        let mut capabilities = BTreeMap::new();
        for definition in self.profile.profile.machine_capabilities.iter() {
            let capability = *definition.name;
            let defined: Vec<&str> = definition.values.iter().map(|value| value.value).collect();
            let values = match architecture {
                None if capability == ARCHITECTURE => continue,
                Some(own) if capability == ARCHITECTURE => {
                    Some(Vec::from_iter(defined.contains(&own).then_some(own)))
                }
                _ => hardware.determine_values(
                    capability,
                    &defined,
                    self.copy_values(capability).as_deref(),
                ),
            };
            match values {
                None => gaps.push(Gap::new(GapCause::UnknownCapability, capability)),
                Some(values) if values.is_empty() => {
                    gaps.push(Gap::new(GapCause::NoValue, capability));
                }
                Some(values) => {
                    capabilities.insert(
                        capability.to_owned(),
                        values.into_iter().map(str::to_owned).collect(),
                    );
                }
            }
        }
        NewMachineType {
            name: name.to_owned(),
            cpu,
            gpu,
            memory,
            architecture: architecture.unwrap_or_default().to_owned(),
            accelerated_networking: self.find_acceleration(hardware, &capabilities, gaps),
            capabilities,
            images: Vec::new(),
            copied: self.copy_fields().unwrap_or_default(),
        }
    }

    /// The machine types of one family have the same processor.
    fn find_architecture(&self, name: &str, hardware: &Hardware<'_>) -> Option<&str> {
        hardware.determine_architecture().or_else(|| {
            let provider = *self.profile.profile.provider_type;
            let sibling = find_family(provider, name).and_then(|family| {
                let mut listed = self.profile.profile.machine_types.iter();
                listed.find(|entry| find_family(provider, *entry.name) == Some(family))
            });
            architecture::resolve_for_machine_type(sibling.or(self.like)?, &self.vocabulary)
        })
    }

    fn copy_values(&self, capability: &str) -> Option<Vec<&str>> {
        let values = self.vocabulary.defaulted(&self.like?.capabilities, capability)?;
        Some(values.iter().map(|value| value.value).collect())
    }

    fn copy_fields(&self) -> Option<Map<String, Json>> {
        let cursor = self.profile.objects().locate(self.like?)?;
        let Json::Object(mut fields) = cursor.tree().to_json(cursor.node()?) else {
            return None;
        };
        fields.retain(|name, _| !OWN_FIELDS.contains(&name.as_str()));
        Some(fields)
    }

    /// Returns `None` unless the profile lists the types with accelerated networking in `providerConfig`.
    fn find_acceleration(
        &self,
        hardware: &Hardware<'_>,
        capabilities: &BTreeMap<String, Vec<String>>,
        gaps: &mut Vec<Gap>,
    ) -> Option<bool> {
        let artifacts = self
            .profile
            .artifacts
            .as_ref()
            .filter(|artifacts| artifacts.provider.name == schema::azure::NAME)?;
        let listed = &artifacts.config.machine_types;
        if listed.is_empty() {
            return None;
        }
        let declared = capabilities
            .get(NETWORKING)
            .map(|values| values.iter().any(|value| value == azure::ACCELERATED));
        let copied = self.like.map(|like| {
            listed.iter().any(|entry| {
                *entry.name == *like.name && *entry.accelerated_networking == Some(true)
            })
        });
        let is_accelerated = declared.or_else(|| hardware.determine_acceleration()).or(copied);
        let gap = Gap::new(GapCause::UnknownCapability, NETWORKING);
        if is_accelerated.is_none() && !gaps.contains(&gap) {
            gaps.push(gap);
        }
        // Some profiles list only the types that have it.
        let lists_others = listed.iter().any(|entry| *entry.accelerated_networking != Some(true));
        is_accelerated.filter(|is_accelerated| *is_accelerated || lists_others)
    }
}
