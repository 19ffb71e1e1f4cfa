//! Reads one record of `aws ec2 describe-instance-types` or `az vm list-skus`.

use serde_json::Value;

use super::scale_number;
use crate::base::machine_catalog::{
    ACCELERATION, BOOT_MODE, GENERATION, HOST_TYPE, MachineFacts, PROCESSOR, STORAGE, TPM,
};
use crate::gardener::provider::machine_names::MachineName;

/// The keys of a record that are read, in lowercase.
pub(super) const FIELDS: [&str; 12] = [
    "baremetal",
    "capabilities",
    "ebsinfo",
    "gpuinfo",
    "instancetype",
    "memoryinfo",
    "name",
    "nitrotpmsupport",
    "processorinfo",
    "resourcetype",
    "supportedbootmodes",
    "vcpuinfo",
];

/// Returns the provider, the name and the facts, if the record is a machine type.
pub(super) fn read_record(record: &Value) -> Option<(&'static str, &str, MachineFacts)> {
    if let Some(name) = record["instancetype"].as_str() {
        return Some(("aws", name, read_instance_type(name, record)));
    }
    let name = record["name"].as_str()?;
    let is_machine = record["resourcetype"]
        .as_str()
        .is_none_or(|kind| kind.eq_ignore_ascii_case("virtualMachines"));
    is_machine.then(|| ("azure", name, read_size(name, list_items(&record["capabilities"]))))
}

fn list_items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn list_strings(list: &Value) -> impl Iterator<Item = &str> {
    list_items(list).iter().filter_map(Value::as_str)
}

fn read_instance_type(name: &str, record: &Value) -> MachineFacts {
    let cpus = record["vcpuinfo"]["DefaultVCpus"].as_u64();
    let counts =
        list_items(&record["gpuinfo"]["Gpus"]).iter().filter_map(|gpu| gpu["Count"].as_u64());
    let is_gpu_series = MachineName::parse("aws", name).gpus().is_some();
    let mut facts = MachineFacts {
        millicpus: Vec::from_iter(cpus.map(|count| count.saturating_mul(1000))),
        memory_mib: Vec::from_iter(record["memoryinfo"]["SizeInMiB"].as_u64()),
        gpus: match counts.reduce(u64::saturating_add) {
            // `--query` may have dropped the field.
            None if is_gpu_series || cpus.is_none() => Vec::new(),
            None => vec![0],
            // A fraction of a GPU.
            Some(0) => vec![1, 0],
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

fn read_size(name: &str, capabilities: &[Value]) -> MachineFacts {
    let text = |key: &str| {
        let entry =
            capabilities.iter().find(|entry| entry["name"] == key || entry["Name"] == key)?;
        entry["value"].as_str().or(entry["Value"].as_str())
    };
    let number = |key: &str, factor: f64| scale_number(text(key)?, factor);
    let values = |key: &str| text(key).into_iter().flat_map(|list| list.split(','));
    let Some(cpus) = number("vCPUs", 1000.0).or_else(|| number("vCPUsAvailable", 1000.0)) else {
        return MachineFacts::default();
    };
    // For a constrained size, `vCPUs` is the count of its parent. `vCPUsAvailable` has had errors.
    let constrained = MachineName::parse("azure", name).constrained_cpus();
    let cpus = constrained.map_or(cpus, |count| count.saturating_mul(1000));
    let mut facts = MachineFacts {
        millicpus: number("vCPUsAvailable", 1000.0).into_iter().chain([cpus]).collect(),
        memory_mib: Vec::from_iter(number("MemoryGB", 1024.0)),
        gpus: match number("GPUs", 1.0) {
            // FPGAs are counted too.
            Some(count) if name.starts_with("Standard_NP") => vec![count, 0],
            Some(count) => vec![count],
            // The field is absent for some AMD GPUs.
            None if name.starts_with("Standard_N") => Vec::new(),
            None => vec![0],
        },
        ..MachineFacts::default()
    };
    facts.set_feature(&PROCESSOR, values("CpuArchitectureType"));
    facts.set_feature(&GENERATION, values("HyperVGenerations"));
    facts.set_feature(&STORAGE, values("DiskControllerTypes"));
    match text("AcceleratedNetworkingEnabled").map(str::to_ascii_lowercase).as_deref() {
        Some("true") => facts.set_feature(&ACCELERATION, ["accelerated", "basic"]),
        Some("false") => facts.set_feature(&ACCELERATION, ["basic"]),
        _ => {}
    }
    facts
}
