//! Collects the fields of new machine types: from the catalog, then from the cloud's naming scheme, and
//! then from the type that `--like` names.
//!
//! `cpu` and `memory` never come from `--like`. For the architecture, a listed type of the same
//! family takes precedence over it. An OpenStack flavor keeps the size of its own disk.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages::{quoted, quoted_list, quoted_short_list};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::machine_catalog::Availability;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::schema::extensions as schema;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary, architecture};
use cpcap_gardener::hardware::{Hardware, HardwareIndex, Size};
use cpcap_gardener::provider::azure::NETWORKING;
use cpcap_gardener::provider::machine_names::{MachineName, find_family};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Map, Value as Json};

/// A message names about this many machine types.
const NAMED_TYPES: usize = 4;
/// The fields that describe the hardware, and so are not copied as they are.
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
    /// The fields and capabilities that `--like` supplied, and that nothing has verified.
    pub copied: BTreeSet<String>,
    /// Whether it can be a Linux node.
    pub availability: Availability,
    /// The fields of the type that `--like` names, apart from [`OWN_FIELDS`].
    #[serde(skip)]
    pub(super) other_fields: Map<String, Json>,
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

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GapCause {
    /// Only a catalog can give the value.
    UnknownSize,
    /// `--like` could give it too.
    UnknownValue,
    /// A catalog may have it in a cell that is not read.
    UnreadCell { catalog: String, heading: String },
    /// The hardware has none of the values that the profile defines.
    NoValue,
}

/// Returns the types by series and size, or says what is unknown about them.
pub(super) fn describe_machine_types(
    profile: &EffectiveProfile<'_>,
    index: &HardwareIndex<'_>,
    names: &[&str],
    like: Option<&MachineType<'_>>,
) -> Result<Vec<NewMachineType>, String> {
    let vocabulary = &Vocabulary::new(&profile.profile.machine_capabilities);
    let mut types = Vec::new();
    let mut gaps = Vec::new();
    for name in names {
        let mut describer = Describer {
            profile,
            vocabulary,
            index,
            like,
            name,
            hardware: &index.look_up(name),
            copied: BTreeSet::new(),
            gaps: Vec::new(),
        };
        types.push(describer.describe());
        gaps.extend(describer.gaps.into_iter().map(|gap| (gap, *name)));
    }
    if !gaps.is_empty() {
        let catalogs = index.name_catalogs();
        let by_names = group_by_key(
            group_by_key(gaps).into_iter().map(|(gap, names)| ((gap.cause, names), gap.field)),
        );
        let reasons = by_names
            .into_iter()
            .map(|((cause, names), fields)| describe_gaps(&cause, &fields, &names, &catalogs));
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

fn describe_gaps(cause: &GapCause, fields: &[String], names: &[&str], catalogs: &str) -> String {
    let names = quoted_short_list(names.iter().copied(), NAMED_TYPES);
    let columns = if fields.len() == 1 { "that column" } else { "those columns" };
    let fields = quoted_list(fields.iter().map(String::as_str));
    let unknown = format!(
        "{catalogs} has no known value of {fields} for {names}; pass a CSV catalog with {columns}"
    );
    match cause {
        GapCause::UnknownSize => unknown,
        GapCause::UnknownValue => format!("{unknown}, or name a similar type with --like"),
        GapCause::UnreadCell { catalog, heading } => format!(
            "{catalog} may have {fields} for {names} in the column {}, which is not understood; \
             name the column after the field and correct its cells, or remove it",
            quoted(heading)
        ),
        GapCause::NoValue => format!(
            "the profile defines no value of {fields} that fits {names}; add one to its `machineCapabilities` first"
        ),
    }
}

/// Collects the fields of one machine type.
struct Describer<'d, 'a> {
    profile: &'d EffectiveProfile<'a>,
    vocabulary: &'d Vocabulary<'a>,
    index: &'d HardwareIndex<'d>,
    like: Option<&'d MachineType<'a>>,
    name: &'d str,
    hardware: &'d Hardware<'d>,
    copied: BTreeSet<String>,
    gaps: Vec<Gap>,
}

impl<'a> Describer<'_, 'a> {
    /// The result is only complete if there are no gaps afterwards.
    fn describe(&mut self) -> NewMachineType {
        let [cpu, memory, gpu] = Size::ALL.map(|size| self.find_size(size).unwrap_or_default());
        let architecture = self.find_architecture();
        let mut capabilities = BTreeMap::new();
        for definition in self.profile.profile.machine_capabilities.iter() {
            let capability = *definition.name;
            let defined: Vec<&str> = definition.values.iter().map(|value| value.value).collect();
            let values = if capability == ARCHITECTURE {
                architecture.map(|own| Vec::from_iter(defined.contains(&own).then_some(own)))
            } else {
                self.find_values(capability, &defined)
            };
            let Some(values) = values else { continue };
            if values.is_empty() {
                self.add_gap(GapCause::NoValue, capability);
            }
            capabilities
                .insert(capability.to_owned(), values.into_iter().map(str::to_owned).collect());
        }
        NewMachineType {
            name: self.name.to_owned(),
            cpu,
            gpu,
            memory,
            architecture: architecture.unwrap_or_default().to_owned(),
            accelerated_networking: self.find_acceleration(),
            capabilities,
            images: Vec::new(),
            availability: self.hardware.determine_availability(),
            other_fields: self.copy_other_fields().unwrap_or_default(),
            copied: std::mem::take(&mut self.copied),
        }
    }

    fn add_gap(&mut self, cause: GapCause, field: &str) {
        self.gaps.push(Gap { cause, field: field.to_owned() });
    }

    /// Settles a field that neither the catalog nor the name gives. `values` are those that it can
    /// have, and `similar` is what `--like` has.
    fn copy<T>(&mut self, field: &str, values: &[&str], similar: Option<T>) -> Option<T> {
        if let Some((catalog, heading)) = self.index.find_unread_cell(self.name, field, values) {
            let cause =
                GapCause::UnreadCell { catalog: catalog.to_owned(), heading: heading.to_owned() };
            self.add_gap(cause, field);
            return None;
        }
        match (&similar, self.like) {
            (Some(_), _) => drop(self.copied.insert(field.to_owned())),
            (None, Some(_)) => self.add_gap(GapCause::UnknownSize, field),
            (None, None) => self.add_gap(GapCause::UnknownValue, field),
        }
        similar
    }

    fn find_size(&mut self, size: Size) -> Option<String> {
        if let Some(quantity) = self.hardware.determine_size(size) {
            return Some(quantity);
        }
        if size != Size::Gpu {
            self.add_gap(GapCause::UnknownSize, size.field());
            return None;
        }
        let similar =
            self.like.map(|like| like.gpu.as_ref().map_or("0".to_owned(), ToString::to_string));
        let is_possible = |count: &String| count != "0" || !self.hardware.is_gpu_series();
        let similar = similar.filter(is_possible);
        self.copy(size.field(), &[], similar)
    }

    /// The machine types of one family have the same processor.
    fn find_architecture(&mut self) -> Option<&'a str> {
        let provider = *self.profile.profile.provider_type;
        let resolve = |entry| architecture::resolve_for_machine_type(entry, self.vocabulary);
        let known = self.hardware.determine_architecture().or_else(|| {
            let family = find_family(provider, self.name)?;
            let mut listed = self.profile.profile.machine_types.iter();
            resolve(listed.find(|entry| find_family(provider, *entry.name) == Some(family))?)
        });
        let similar = self.like.and_then(resolve);
        known.or_else(|| self.copy(ARCHITECTURE, &ARCHITECTURES, similar))
    }

    fn find_values<'v>(&mut self, capability: &str, defined: &[&'v str]) -> Option<Vec<&'v str>> {
        self.hardware.determine_values(capability, defined, None).or_else(|| {
            let similar = self.like.and_then(|like| {
                let values = self.vocabulary.defaulted(&like.capabilities, capability)?;
                let values: Vec<&str> = values.iter().map(|value| value.value).collect();
                self.hardware.determine_values(capability, defined, Some(&values))
            });
            self.copy(capability, defined, similar)
        })
    }

    fn copy_other_fields(&mut self) -> Option<Map<String, Json>> {
        let cursor = self.profile.objects().locate(self.like?)?;
        let Json::Object(mut fields) = cursor.tree().to_json(cursor.node()?) else {
            return None;
        };
        fields.retain(|name, _| !OWN_FIELDS.contains(&name.as_str()));
        self.copied.extend(fields.keys().cloned());
        // On OpenStack, this type stands for the flavor's own disk.
        if let Some(storage) =
            fields.get_mut("storage").filter(|storage| storage["type"] == "default")
            && let Some(size) = self.hardware.determine_root_disk()
        {
            storage["size"] = size.into();
            self.copied.remove("storage");
            self.copied.extend(storage.get("class").map(|_| "storage.class".to_owned()));
        }
        Some(fields)
    }

    /// Returns `None` unless the profile lists the types with accelerated networking in `providerConfig`.
    /// The extension ignores that list once the profile defines capabilities.
    fn find_acceleration(&mut self) -> Option<bool> {
        let artifacts = self.profile.artifacts.as_ref()?;
        let listed = &artifacts.config.machine_types;
        if artifacts.provider.name != schema::azure::NAME
            || listed.is_empty()
            || !self.vocabulary.is_empty()
        {
            return None;
        }
        let similar = self.like.map(|like| {
            listed.iter().any(|entry| {
                *entry.name == *like.name && *entry.accelerated_networking == Some(true)
            })
        });
        let is_accelerated =
            self.hardware.determine_acceleration().or_else(|| self.copy(NETWORKING, &[], similar));
        // Some profiles list only the types that have it.
        let lists_others = listed.iter().any(|entry| *entry.accelerated_networking != Some(true));
        is_accelerated.filter(|is_accelerated| *is_accelerated || lists_others)
    }
}
