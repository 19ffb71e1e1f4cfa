//! The GCP `WorkerConfig`.

use cpcap_base::finding::ErrorType::Forbidden;
use cpcap_base::model::path::FieldPath;

use crate::shoot::validation::extensions::shared::{NODE_TEMPLATE, index_by_name};
use crate::shoot::validation::field::{SeenValues, ShootField};
use crate::shoot::validation::formats::{StringFormat, is_alphanumeric_or, is_lowercase_or};
use crate::shoot::validation::table::FieldRequirement::{
    Custom, Format, NotEmpty, Number, OneOf, Unique,
};
use crate::shoot::validation::table::ValueBounds::Above;
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::Conflict;

const MAX_LENGTH: usize = 250;
const ACCELERATOR: StringFormat =
    StringFormat("an accelerator type such as `nvidia-tesla-t4`", |text| {
        text.len() <= MAX_LENGTH && is_lowercase_or(text, "-")
    });
const CPU_PLATFORM: StringFormat =
    StringFormat("a CPU platform such as `Intel Ice Lake`", |text| {
        text.len() <= MAX_LENGTH && is_alphanumeric_or(text, " \t\n\x0c\r")
    });
const ACCOUNT: StringFormat =
    StringFormat("a service account such as `nodes@project.iam.gserviceaccount.com`", |text| {
        let (user, project) = text
            .strip_suffix(".gserviceaccount.com")
            .and_then(|rest| rest.split_once('@'))
            .unwrap_or_default();
        text.len() <= MAX_LENGTH
            && is_alphanumeric_or(user, "_.-")
            && is_alphanumeric_or(project, ".-")
    });
const SCOPE: StringFormat =
    StringFormat("a scope such as `https://www.googleapis.com/auth/compute`", |text| {
        let path = text.strip_prefix("https://www.googleapis.com/");
        text.len() <= MAX_LENGTH && path.is_some_and(|path| is_lowercase_or(path, "./_-"))
    });
const KEY_NAME: StringFormat = StringFormat("up to 250 letters, digits and `_/-`", |text| {
    text.len() <= MAX_LENGTH && is_alphanumeric_or(text, "_/-")
});
const SOURCE_IMAGE: StringFormat =
    StringFormat("1 to 250 lowercase letters, digits, `/` and `-`", |text| {
        text.len() <= MAX_LENGTH && is_lowercase_or(text, "/-")
    });

const WORKER_CONFIG: &[CheckRow] = &[
    NODE_TEMPLATE,
    row(&["gpu.acceleratorType"], Format(ACCELERATOR)).even_if_unset(),
    row(&["gpu.count"], NotEmpty).error_type(Forbidden),
    row(&["gpu.count"], Number(Above("0"))).error_type(Forbidden),
    row(&["minCpuPlatform"], Format(CPU_PLATFORM)),
    row(&["serviceAccount.email"], Format(ACCOUNT)).even_if_unset(),
    row(&["serviceAccount.scopes"], NotEmpty),
    row(&["serviceAccount.scopes[]"], Format(SCOPE)),
    row(&["serviceAccount.scopes[]"], Unique),
    row(&["volume.interface"], OneOf(&["NVME", "SCSI"])),
    row(&["volume.encryption"], Custom(validate_encryption)),
    row(&["dataVolumes[].sourceImage"], Format(SOURCE_IMAGE)),
];

/// Each performance setting, and the volume types that support it.
const PROVISIONED_SETTINGS: [(&str, &[&str]); 2] = [
    ("provisionedIops", &["pd-extreme", "hyperdisk-extreme", "hyperdisk-balanced"]),
    ("provisionedThroughput", &["hyperdisk-throughput", "hyperdisk-balanced"]),
];

pub(super) fn validate_worker_config(pool: ShootField<'_>, config: ShootField<'_>) {
    let collector = config.collector;
    // The webhook reports these paths without the pool.
    collector.report_under(config, "spec.provider.providerConfig", || {
        check_rows(config, WORKER_CONFIG);
        collector.isolate(|| validate_provisioning(pool.get("volume"), config.get("bootVolume")));
        collector.isolate(|| validate_data_volumes(pool, config));
        for volume in pool.get("dataVolumes").items() {
            collector.report_under(pool.get("dataVolumes"), FieldPath::from("dataVolumes"), || {
                validate_local_ssd(volume.get("type"), config.get("volume"));
            });
        }
    });
}

fn validate_encryption(encryption: ShootField<'_>) {
    let key = encryption.get("kmsKeyName");
    if key.text().trim().is_empty() {
        key.required("is required for encryption");
        return;
    }
    KEY_NAME.check(key);
    check_rows(encryption, &[row(&["kmsKeyServiceAccount"], Format(ACCOUNT))]);
}

/// `volume.interface` is the interface of local SSDs, which have the type `SCRATCH`.
fn validate_local_ssd(volume_type: ShootField<'_>, settings: ShootField<'_>) {
    let interface = settings.get("interface");
    match volume_type.optional_text() {
        None => {
            volume_type.required("is required when the pool has a `providerConfig`");
        }
        Some("SCRATCH") => {
            if !interface.is_set() {
                interface
                    .required("is required for a `SCRATCH` data volume")
                    .related(volume_type, "the volume type")
                    .help("set `providerConfig.volume.interface` to `NVME` or `SCSI`");
            }
            if let Some(encryption) = settings.find("encryption") {
                encryption
                    .invalid(Conflict, "must not be set with a `SCRATCH` data volume")
                    .related(volume_type, "the volume type");
            }
        }
        Some(_) if interface.is_set() => {
            interface
                .invalid(Conflict, "requires that all data volumes have the type `SCRATCH`")
                .related(volume_type, "the volume type");
        }
        Some(_) => {}
    }
}

fn validate_data_volumes(pool: ShootField<'_>, config: ShootField<'_>) {
    let entries = config.get("dataVolumes");
    let volumes = index_by_name(pool.get("dataVolumes"));
    let mut names = SeenValues::default();
    for entry in entries.items() {
        let name = entry.get("name");
        let Some(volume) = volumes.get(name.text()).copied() else {
            name.invalid(Conflict, "must name a data volume of the pool")
                .related(pool.get("dataVolumes"), "the pool's data volumes")
                .reported_as(entries);
            continue;
        };
        match names.insert(name.text(), name) {
            Some(first) => {
                name.duplicate_of(first).reported_as(entry);
            }
            None => validate_provisioning(volume, entry),
        }
    }
}

fn validate_provisioning(volume: ShootField<'_>, settings: ShootField<'_>) {
    for (name, supported) in PROVISIONED_SETTINGS {
        if let Some(setting) = settings.find(name)
            && let Some(volume_type) = volume.find("type")
            && !supported.contains(&volume_type.text())
        {
            let predicate = format!("is not supported by the volume type `{}`", volume_type.text());
            setting
                .forbidden(Conflict, predicate)
                .related(volume_type, "the volume type")
                .help(format!("it requires one of: {}", supported.join(", ")));
        }
    }
}
