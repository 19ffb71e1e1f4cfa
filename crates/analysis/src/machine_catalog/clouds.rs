//! Reads one record in the JSON of a cloud's CLI.

use cpcap_base::hardware_words::{
    ACCELERATION, BOOT_MODE, GENERATION, HOST_TYPE, PROCESSOR, STORAGE, TPM,
};
use cpcap_base::machine_catalog::{Availability, MachineCatalog, MachineFacts};
use cpcap_base::model::schema::extensions::{aws, azure, gcp, openstack};
use cpcap_gardener::provider::machine_names::MachineName;
use serde_json::Value;

use super::{parse_flag, round_number};

/// The keys of a record that are read, in lowercase.
pub(super) const FIELDS: [&str; 23] = [
    "accelerators",
    "architecture",
    "baremetal",
    "capabilities",
    "deprecated",
    "disk",
    "ebsinfo",
    "gpuinfo",
    "guestcpus",
    "instancetype",
    "kind",
    "memoryinfo",
    "memorymb",
    "name",
    "nitrotpmsupport",
    "processorinfo",
    "ram",
    "resourcetype",
    "restrictions",
    "supportedbootmodes",
    "supportedinregion",
    "vcpuinfo",
    "vcpus",
];

/// Returns the provider, the name and the facts, if the record is a machine type.
pub(super) fn read_record(record: &Value) -> Option<(&'static str, &str, MachineFacts)> {
    let (provider, name, mut facts) = read_hardware(record)?;
    if facts != MachineFacts::default() {
        facts.availability.push(read_availability(record));
    }
    Some((provider, name, facts))
}

fn read_availability(record: &Value) -> Availability {
    // A restriction of the type `Zone` leaves the other zones.
    let is_restricted =
        list_items(&record["restrictions"]).iter().any(|entry| entry["type"] == "Location");
    if is_restricted || record["supportedinregion"] == false {
        return Availability::Restricted;
    }
    Availability::from_deprecation(record["deprecated"]["state"].as_str().unwrap_or_default())
}

fn read_hardware(record: &Value) -> Option<(&'static str, &str, MachineFacts)> {
    if let Some(name) = record["instancetype"].as_str() {
        return Some((aws::NAME, name, read_instance_type(name, record)));
    }
    let name = record["name"].as_str()?;
    let has_any = |keys: [&str; 2]| keys.iter().any(|key| record[*key].is_number());
    if has_any(["guestcpus", "memorymb"]) {
        return Some((gcp::NAME, name, read_machine_type(name, record)));
    }
    if has_any(["vcpus", "ram"]) {
        let mut facts = read_sizes(&record["vcpus"], &record["ram"]);
        facts.root_disk_gib.extend(record["disk"].as_u64());
        return Some((openstack::NAME, name, facts));
    }
    let is_machine = record["resourcetype"]
        .as_str()
        .is_none_or(|kind| kind.eq_ignore_ascii_case("virtualMachines"));
    is_machine.then(|| (azure::NAME, name, read_size(name, list_items(&record["capabilities"]))))
}

/// Azure omits `DiskControllerTypes` for the sizes that have only SCSI. Older lists never have it.
pub(super) fn add_implied_facts(catalog: &mut MachineCatalog) {
    if catalog.provider == Some(azure::NAME) && catalog.features.contains(STORAGE.name) {
        let lacking = catalog.types.values_mut();
        lacking
            .filter(|facts| !facts.features.contains_key(STORAGE.name))
            .for_each(|facts| facts.set_feature(&STORAGE, ["scsi"]));
    }
}

fn list_items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn list_strings(list: &Value) -> impl Iterator<Item = &str> {
    list_items(list).iter().filter_map(Value::as_str)
}

fn read_sizes(cpus: &Value, memory_mib: &Value) -> MachineFacts {
    let scale = |value: &Value, factor: f64| {
        Vec::from_iter(value.as_f64().and_then(|number| round_number(number * factor)))
    };
    MachineFacts {
        millicpus: scale(cpus, 1000.0),
        memory_mib: scale(memory_mib, 1.0),
        ..MachineFacts::default()
    }
}

fn read_machine_type(name: &str, record: &Value) -> MachineFacts {
    let mut facts = read_sizes(&record["guestcpus"], &record["memorymb"]);
    let name = MachineName::parse(gcp::NAME, name);
    let accelerators = list_items(&record["accelerators"]).iter();
    let counts = accelerators.filter_map(|entry| entry["guestAcceleratorCount"].as_u64());
    // A projection in `--format` may have dropped the field.
    let is_whole = record["kind"].is_string();
    facts.gpus = match counts.reduce(u64::saturating_add) {
        Some(count) if name.has_other_accelerators() => vec![count, 0],
        Some(count) => vec![count],
        None if is_whole && name.gpus().is_none() && !name.accepts_attached_gpus() => vec![0],
        None => Vec::new(),
    };
    facts.set_feature(&PROCESSOR, record["architecture"].as_str());
    facts
}

fn read_instance_type(name: &str, record: &Value) -> MachineFacts {
    let cpus = record["vcpuinfo"]["DefaultVCpus"].as_u64();
    // A share of a GPU has the count 0, and a node offers it as one GPU.
    let count = |gpu: &Value| match gpu["Count"].as_u64()? {
        0 => Some(gpu["LogicalGpuCount"].as_u64().unwrap_or(1)),
        count => Some(count),
    };
    let counts = list_items(&record["gpuinfo"]["Gpus"]).iter().filter_map(count);
    let is_gpu_series = MachineName::parse(aws::NAME, name).gpus().is_some();
    let mut facts = MachineFacts {
        millicpus: Vec::from_iter(cpus.map(|count| count.saturating_mul(1000))),
        memory_mib: Vec::from_iter(record["memoryinfo"]["SizeInMiB"].as_u64()),
        gpus: match counts.reduce(u64::saturating_add) {
            // `--query` may have dropped the field.
            None if is_gpu_series || cpus.is_none() => Vec::new(),
            None => vec![0],
            Some(count) if is_gpu_series => vec![count],
            // Other accelerators are listed as GPUs too.
            Some(count) => vec![count, 0],
        },
        ..MachineFacts::default()
    };
    facts.set_feature(&PROCESSOR, list_strings(&record["processorinfo"]["SupportedArchitectures"]));
    facts.set_feature(&BOOT_MODE, list_strings(&record["supportedbootmodes"]));
    facts.set_feature(
        &HOST_TYPE,
        record["baremetal"].as_bool().map(|is_metal| if is_metal { "metal" } else { "virtual" }),
    );
    match record["ebsinfo"]["NvmeSupport"].as_str() {
        Some("required") => facts.set_feature(&STORAGE, ["nvme"]),
        Some("supported") => facts.set_feature(&STORAGE, ["nvme", "scsi"]),
        Some("unsupported") => facts.set_feature(&STORAGE, ["scsi"]),
        _ => {}
    }
    match record["nitrotpmsupport"].as_str() {
        Some("supported") => facts.set_feature(&TPM, ["tpm", "no-tpm"]),
        Some("unsupported") => facts.set_feature(&TPM, ["no-tpm"]),
        _ => {}
    }
    facts
}

/// For a constrained size, Azure's `vCPUs` is the count of its parent.
pub(super) fn limit_to_usable_cpus(name: MachineName<'_>, millicpus: u64) -> u64 {
    name.constrained_cpus().map_or(millicpus, |count| count.saturating_mul(1000).min(millicpus))
}

fn read_size(name: &str, capabilities: &[Value]) -> MachineFacts {
    let text = |key: &str| {
        let entry =
            capabilities.iter().find(|entry| entry["name"] == key || entry["Name"] == key)?;
        entry["value"].as_str().or(entry["Value"].as_str())
    };
    let parse = |key: &str| text(key)?.trim().parse::<f64>().ok();
    let number = |key: &str, factor: f64| round_number(parse(key)? * factor);
    let values = |key: &str| text(key).into_iter().flat_map(|list| list.split(','));
    let Some(cpus) = number("vCPUs", 1000.0).or_else(|| number("vCPUsAvailable", 1000.0)) else {
        return MachineFacts::default();
    };
    let name = MachineName::parse(azure::NAME, name);
    // `vCPUsAvailable` has had errors, so either count passes.
    let cpus = limit_to_usable_cpus(name, cpus);
    let mut facts = MachineFacts {
        millicpus: number("vCPUsAvailable", 1000.0).into_iter().chain([cpus]).collect(),
        memory_mib: Vec::from_iter(number("MemoryGB", 1024.0)),
        gpus: match parse("GPUs").and_then(|count| round_number(count.ceil())) {
            // FPGAs are counted too.
            Some(count) if name.has_other_accelerators() => vec![count, 0],
            Some(count) => vec![count],
            // The field is absent for some AMD GPUs.
            None if name.gpus().is_some() || name.has_other_accelerators() => Vec::new(),
            None => vec![0],
        },
        ..MachineFacts::default()
    };
    facts.set_feature(&PROCESSOR, values("CpuArchitectureType"));
    facts.set_feature(&GENERATION, values("HyperVGenerations"));
    facts.set_feature(&STORAGE, values("DiskControllerTypes"));
    facts.has_premium_storage.extend(text("PremiumIO").and_then(parse_flag));
    match text("AcceleratedNetworkingEnabled").and_then(parse_flag) {
        Some(true) => facts.set_feature(&ACCELERATION, ["accelerated", "basic"]),
        Some(false) => facts.set_feature(&ACCELERATION, ["basic"]),
        None => {}
    }
    facts
}
