//! The provider type and the worker pools, as far as they do not depend on the profile.

mod labels;
mod settings;
mod size;
mod sysctls;

use cpcap_base::finding::ErrorType::{Duplicate, Invalid, TooLong};
use cpcap_base::hardware_words::PROCESSOR;
use cpcap_base::model::name::label_faults;
use cpcap_base::model::shoot::Worker;
use cpcap_base::model::spelling::unique_closest_match;

use super::context::ValidationContext;
use super::field::{SeenValues, ShootField};
use super::formats::StringFormat;
use super::table::FieldRequirement::{Custom, Format, NotEmpty, OneOf, Unique};
use super::table::{CheckRow, check_rows, check_section, row};
use super::violation::Remedy;
use super::violation::ViolationKind::{DisabledInPlace, DuplicateName, MalformedName, Volume};
use crate::shoot::defaults::{ARCHITECTURES, CONTAINERD};

pub(super) use settings::{validate_preserved_share, warn_about_preserved_machines};
pub(super) use size::allows_system_components;
pub(super) use sysctls::validate_shared_sysctls;

/// The longest name of a pool or volume, in bytes.
const MAX_NAME_LENGTH: usize = 15;

/// Most pools have no other fields, and skip the checks for those.
const COMMON_FIELDS: &[&str] = &["name", "minimum", "maximum", "machine", "volume", "zones"];

const MACHINE: &[CheckRow] = &[
    row(&["type"], NotEmpty).help("use a machine type listed in the profile"),
    row(&["architecture"], Custom(validate_architecture)),
];

const GIBIBYTES: StringFormat = StringFormat("a whole number of gibibytes", |size| {
    let number = size.strip_suffix("Gi").unwrap_or_default();
    !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
});

const VOLUME: &[CheckRow] = &[
    row(&["name"], Custom(validate_volume_name)),
    row(&["size"], Format(GIBIBYTES))
        .even_if_unset()
        .kind(Volume)
        .help("use a size such as `50Gi`"),
];

const RARE_FIELDS: &[CheckRow] = &[
    row(
        &["updateStrategy"],
        OneOf(&["AutoRollingUpdate", "AutoInPlaceUpdate", "ManualInPlaceUpdate"]),
    ),
    row(&["cri.name"], Custom(validate_cri_name)).even_if_unset(),
    row(&["dataVolumes[].name"], Unique)
        .even_if_unset()
        .kind(DuplicateName)
        .help("give each data volume its own name"),
];

const CONTAINER_RUNTIMES: &[CheckRow] = &[
    row(&["containerRuntimes[].type"], NotEmpty)
        .help("use a container runtime that the image version supports"),
    row(&["containerRuntimes[].type"], Unique)
        .even_if_unset()
        .kind(DuplicateName)
        .help("remove one of the two"),
];

/// A worker pool as it is written, and after defaulting.
#[derive(Clone, Copy)]
struct Pool<'a> {
    field: ShootField<'a>,
    defaulted: &'a Worker<'a>,
}

impl<'a> Pool<'a> {
    fn get(self, names: &'static str) -> ShootField<'a> {
        self.field.get(names)
    }

    fn describe(self) -> String {
        format!("pool {}", quote(*self.defaulted.name))
    }

    fn is_in_place(self) -> bool {
        self.get("updateStrategy").read();
        self.defaulted.is_in_place()
    }

    fn run(self, checks: &[fn(Pool<'_>)]) {
        for check in checks {
            self.field.collector.isolate(|| check(self));
        }
    }
}

pub(super) fn validate_pools(context: &ValidationContext<'_, '_>) {
    let collector = context.collector;
    let mut names = SeenValues::default();
    for (field, defaulted) in context.new.pools() {
        let pool = Pool { field, defaulted };
        collector.isolate(|| validate_pool_name(pool.get("name"), &mut names));
        check_rows(pool.get("machine"), MACHINE);
        check_section(pool.get("volume"), VOLUME);
        pool.run(&[size::validate_node_counts]);
        collector.isolate(|| validate_in_place_gate(context, pool));
        if collector.isolate(|| field.read().has_others(COMMON_FIELDS)) {
            check_rows(field, RARE_FIELDS);
            pool.run(&[
                size::validate_budgets,
                labels::validate_labels,
                labels::validate_annotations,
                labels::validate_taints,
                |pool| sysctls::validate_sysctls(pool.get("sysctls")),
                settings::validate_settings,
                validate_data_volumes,
                validate_container_runtimes,
            ]);
        }
    }
    size::validate_system_components(&context.new);
}

pub(super) fn validate_provider_type(context: &ValidationContext<'_, '_>) {
    let name = context.new.provider.get("type");
    if name.is_empty() {
        name.required("is required").help("write the `type` of the profile");
        return;
    }
    for fault in label_faults(name.text()) {
        let message = format!(
            "{} cannot be the provider type: it {fault} (the type identifies the extension that \
             manages the Shoot)",
            quote(name.text())
        );
        name.reject(MalformedName, Invalid, message)
            .help("write the `type` of the profile: lower-case letters, digits and `-`");
    }
}

fn validate_pool_name<'a>(name: ShootField<'a>, names: &mut SeenValues<'a>) {
    validate_name(name, "worker pool", "pool names become part of machine names");
    if let Some(first) = names.insert(name.text(), name) {
        let message = format!("two worker pools have the name {}", quote(name.text()));
        name.reject(DuplicateName, Duplicate, message)
            .help("give each pool its own name")
            .related(first, "first used here");
    }
}

fn validate_volume_name(name: ShootField<'_>) {
    if name.is_empty() {
        name.required("is required").help("give it a short name; a root volume needs none");
    } else {
        validate_name(name, "volume", "volume names become part of disk names");
    }
}

fn validate_name(field: ShootField<'_>, noun: &str, purpose: &str) {
    let name = field.text();
    let reject = |error_type, clause: String| {
        let message =
            format!("{} cannot be the name of a {noun}: it {clause} ({purpose})", quote(name));
        field.reject(MalformedName, error_type, message).help(
            "use at most 15 lower-case letters, digits and `-`, starting and ending with a letter \
             or digit",
        );
    };
    for fault in label_faults(name) {
        reject(Invalid, fault.to_string());
    }
    if name.len() > MAX_NAME_LENGTH {
        reject(
            TooLong,
            format!("is {} bytes long, but the limit is {MAX_NAME_LENGTH}", name.len()),
        );
    }
}

fn validate_architecture(architecture: ShootField<'_>) {
    let violation = architecture.require_one_of(ARCHITECTURES);
    if violation.is_reported()
        && let Some(meant) = PROCESSOR.suggest_value(architecture.text())
        && let Some(meant) = ARCHITECTURES.iter().find(|name| **name == meant)
    {
        violation
            .help(format!("did you mean `{meant}`? supported values: {}", ARCHITECTURES.join(", ")))
            .remedy(Some(Remedy::ReplaceValue(meant)));
    }
}

fn validate_cri_name(name: ShootField<'_>) {
    name.require_one_of(&[CONTAINERD]).remedy(Some(Remedy::ReplaceValue(CONTAINERD)));
}

/// On update, the gate is checked only for new pools, and not if the Shoot was workerless.
fn validate_in_place_gate(context: &ValidationContext<'_, '_>, pool: Pool<'_>) {
    let request = &context.request;
    let is_new = |old: ShootField<'_>| {
        let name = pool.get("name").text();
        !old.is_empty() && old.items().all(|worker| worker.get("name").text() != name)
    };
    if !request.gates.in_place
        && !request.is_stored
        && pool.is_in_place()
        && context.old.as_ref().is_none_or(|old| is_new(old.workers))
    {
        let message = format!(
            "{} uses in-place updates, but the feature gate `InPlaceNodeUpdates` is disabled",
            pool.describe()
        );
        pool.get("updateStrategy").reject(DisabledInPlace, Invalid, message).help(
            "use `AutoRollingUpdate`. If your Gardener installation enables the gate, pass \
             `--feature-gate InPlaceNodeUpdates=true`",
        );
    }
}

fn validate_data_volumes(pool: Pool<'_>) {
    let collector = pool.field.collector;
    let volumes = pool.get("dataVolumes");
    for volume in volumes.items() {
        check_rows(volume, VOLUME);
        collector.isolate(|| {
            let name = volume.get("name");
            (!name.is_set()).then(|| validate_volume_name(name))
        });
    }
    if let Some(first) = volumes.items().next() {
        collector.isolate(|| {
            let root = pool.get("volume");
            if !root.is_set() {
                root.required("is required in a pool with data volumes")
                    .at_key(first)
                    .help("add `volume: {size: 50Gi}` with a volume type listed in the profile");
            }
        });
    }
    let Some(wanted) = pool.field.find("kubeletDataVolumeName") else { return };
    let mut names: Vec<&str> = volumes.items().map(|volume| volume.get("name").text()).collect();
    names.dedup();
    if names.contains(&wanted.text()) {
        return;
    }
    let message = format!("{} has no data volume {}", pool.describe(), quote(wanted.text()));
    let violation = wanted.reject(Volume, Invalid, message);
    if names.is_empty() {
        violation.help("remove the field: the pool has no data volumes").removable();
    } else {
        let meant = unique_closest_match(wanted.text(), names.iter().copied());
        violation
            .help(format!("available: {}", names.join(", ")))
            .remedy(meant.map(|name| Remedy::ReplaceReference(name.to_owned())));
    }
}

/// The API server reports this path in lowercase.
fn validate_container_runtimes(pool: Pool<'_>) {
    let cri = pool.get("cri");
    cri.collector.report_under(cri.get("containerRuntimes"), cri.get("containerruntimes"), || {
        check_section(cri, CONTAINER_RUNTIMES);
    });
}

fn quote(text: &str) -> String {
    if text.is_empty() { "`\"\"`".to_owned() } else { format!("`{text}`") }
}
