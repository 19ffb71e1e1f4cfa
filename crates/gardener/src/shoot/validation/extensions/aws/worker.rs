//! The AWS `WorkerConfig`.

use std::collections::HashSet;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};

use super::is_id;
use crate::shoot::validation::extensions::shared::{NODE_TEMPLATE, index_by_name};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{StringFormat, is_alphanumeric_or};
use crate::shoot::validation::table::FieldRequirement::{
    Custom, EmptyOr, Filled, Number, OneOf, Unique,
};
use crate::shoot::validation::table::ValueBounds::{Above, AtLeast, Between};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, OutOfRange};

const SNAPSHOT_ID: StringFormat =
    StringFormat("an ID such as `snap-0a1b2c`", |text| is_id(text, "snap-"));
const RESERVATION_ID: StringFormat =
    StringFormat("an ID such as `cr-0a1b2c`", |text| is_id(text, "cr-"));
const PROFILE_NAME: StringFormat =
    StringFormat("up to 128 letters, digits and `_+=,.@-`", |text| {
        text.len() <= 128 && is_alphanumeric_or(text, "_+=,.@-")
    });
const PROFILE_ARN: StringFormat =
    StringFormat("an ARN such as `arn:aws:iam::123456789012:instance-profile/nodes`", |text| {
        let rest = text.strip_prefix("arn:").unwrap_or_default();
        text.len() <= 255 && is_alphanumeric_or(rest, "_ +=,.@/:-")
    });
const GROUP_ARN: StringFormat = StringFormat(
    "an ARN such as `arn:aws:resource-groups:eu-west-1:123456789012:group/nodes`",
    |text| {
        let (partition, rest) = text
            .strip_prefix("arn:")
            .and_then(|rest| rest.split_once(":resource-groups:"))
            .unwrap_or_default();
        text.len() <= 255
            && is_alphanumeric_or(partition, "_-")
            && is_alphanumeric_or(rest, "_+=,.@/:-")
    },
);
const RESERVATIONS_ONLY: &str = "capacity-reservations-only";
const MAX_INDEX: &str = "2147483647";

const WORKER_CONFIG: &[CheckRow] = &[
    NODE_TEMPLATE,
    row(&["dataVolumes[].name"], Unique).even_if_unset(),
    row(&["dataVolumes[].snapshotID"], EmptyOr(SNAPSHOT_ID)),
    row(&["iamInstanceProfile"], Custom(validate_instance_profile)),
    row(&["iamInstanceProfile.name"], Filled(PROFILE_NAME)),
    row(&["iamInstanceProfile.arn"], EmptyOr(PROFILE_ARN)),
    row(&["instanceMetadataOptions.httpTokens"], OneOf(&["required", "optional"]))
        .error_type(Invalid),
    row(&["instanceMetadataOptions.httpPutResponseHopLimit"], Number(Between("1", "64"))),
    row(&["cpuOptions"], Custom(validate_cpu_options)),
    row(&["cpuOptions.amdSevSnp"], OneOf(&["enabled", "disabled"])),
    row(
        &["capacityReservation.capacityReservationPreference"],
        OneOf(&["open", "none", RESERVATIONS_ONLY]),
    ),
    row(&["capacityReservation.capacityReservationId"], Filled(RESERVATION_ID)),
    row(&["capacityReservation.capacityReservationResourceGroupArn"], Filled(GROUP_ARN)),
    row(&["capacityReservation"], Custom(validate_capacity_reservation)),
    row(&["networkInterfaces[]"], Custom(validate_network_interface)),
    row(&["placement.tenancy"], OneOf(&["default", "dedicated", "host"])),
    row(&["placement.affinity"], OneOf(&["default", "host"])),
    row(&["placement.partitionNumber"], Number(Between("1", MAX_INDEX))),
    row(&["placement"], Custom(validate_host_placement)),
    row(
        &["instanceMarketOptions.marketType"],
        OneOf(&["spot", "capacity-block", "interruptible-capacity-reservation"]),
    )
    .even_if_unset(),
];

const NETWORK_INTERFACE: &[CheckRow] = &[
    row(&["type"], OneOf(&["interface", "efa", "efa-only"])),
    row(&["deviceIndex", "networkCardIndex"], Number(Between("0", MAX_INDEX))),
    row(&["networkCardIndexRange.from"], Number(AtLeast("0"))),
];

const VOLUME: &[CheckRow] = &[
    row(&["iops"], Number(Above("0"))).error_type(Forbidden),
    row(&["throughput"], Number(Above("0"))),
];

pub(super) fn validate_worker_config(pool: ShootField<'_>, config: ShootField<'_>) {
    let collector = config.collector;
    check_rows(config, WORKER_CONFIG);
    collector.isolate(|| validate_volume(pool.get("volume"), config.get("volume")));
    collector.isolate(|| validate_data_volumes(pool, config));
}

fn validate_volume(volume: ShootField<'_>, settings: ShootField<'_>) {
    let volume_type = volume.get("type");
    if !volume_type.is_set() {
        return;
    }
    check_rows(settings, VOLUME);
    if volume_type.text() == "io1" && !settings.has("iops") {
        settings
            .get("iops")
            .required("is required for a volume of type `io1`")
            .related(volume_type, "the volume type");
    }
}

fn validate_data_volumes(pool: ShootField<'_>, config: ShootField<'_>) {
    let volumes = pool.get("dataVolumes");
    let entries = config.get("dataVolumes");
    let settings = index_by_name(entries);
    let mut typed_names = HashSet::new();
    for (index, volume) in volumes.items().enumerate() {
        let name = volume.get("name").text();
        let volume_type = volume.get("type");
        if !volume_type.is_set() {
            continue;
        }
        typed_names.insert(name);
        // The webhook reports the index of the volume, not that of its settings.
        let reported = entries.path().index(index);
        match settings.get(name).copied() {
            Some(entry) => {
                let check = || validate_volume(volume, entry);
                config.collector.report_under(entry, reported, check);
            }
            None if volume_type.text() == "io1" => {
                volume_type
                    .required("is `io1`, which requires `iops` in `providerConfig.dataVolumes`")
                    .reported_as(reported.field("iops"));
            }
            None => {}
        }
    }
    for name in entries.items().map(|entry| entry.get("name")) {
        if !typed_names.contains(name.text()) {
            name.invalid(Conflict, "must name a data volume of the pool that has a `type`")
                .related(volumes, "the pool's data volumes");
        }
    }
}

fn validate_instance_profile(profile: ShootField<'_>) {
    if profile.has("name") == profile.has("arn") {
        profile.invalid(Conflict, "must set exactly one of `name` and `arn`");
    }
}

fn validate_cpu_options(options: ShootField<'_>) {
    let cores = options.get("coreCount");
    let threads = options.get("threadsPerCore");
    match (cores.is_set(), threads.is_set()) {
        (true, true) => check_rows(options, &[row(&["threadsPerCore"], Number(Between("1", "2")))]),
        (true, false) => {
            threads.required("is required when `coreCount` is set");
        }
        (false, true) => {
            cores.required("is required when `threadsPerCore` is set");
        }
        (false, false) => {}
    }
}

fn validate_capacity_reservation(reservation: ShootField<'_>) {
    let id = reservation.get("capacityReservationId");
    let has_group = reservation.has("capacityReservationResourceGroupArn");
    if id.is_set() && has_group {
        id.forbidden(
            Conflict,
            "must not be set together with `capacityReservationResourceGroupArn`",
        );
    }
    if let Some(preference) = reservation.find("capacityReservationPreference")
        && preference.text() != RESERVATIONS_ONLY
        && (id.is_set() || has_group)
    {
        let predicate =
            format!("must be `{RESERVATIONS_ONLY}` when a reservation or group is named");
        preference.forbidden(Conflict, predicate);
    }
}

fn validate_network_interface(interface: ShootField<'_>) {
    check_rows(interface, NETWORK_INTERFACE);
    let number = |path| interface.get(path).integer().unwrap_or(0);
    let range = interface.get("networkCardIndexRange");
    let first = number("networkCardIndexRange.from");
    let last = number("networkCardIndexRange.to");
    if range.is_set() && interface.has("networkCardIndex") {
        interface
            .invalid(Conflict, "must not set both `networkCardIndex` and `networkCardIndexRange`");
    }
    if first > last {
        range.invalid(OutOfRange, "must not have a `from` that exceeds `to`");
    }
    if last > i64::from(i32::MAX) {
        range.get("to").invalid(OutOfRange, format!("must be at most {MAX_INDEX}"));
    }
    let is_primary = [first, number("deviceIndex"), number("networkCardIndex")] == [0; 3];
    if is_primary && interface.get("type").text() == "efa-only" {
        interface
            .get("type")
            .invalid(Conflict, "must not be `efa-only` for device 0 of network card 0");
    }
}

fn validate_host_placement(placement: ShootField<'_>) {
    if placement.has("hostId") && placement.get("tenancy").text() != "host" {
        placement.get("hostId").forbidden(Conflict, "requires `tenancy: host`");
    }
}
