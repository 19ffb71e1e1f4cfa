//! Finds what the operator should know about the options and the catalog of a migration.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{pluralize, quoted};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::schema::extensions::alicloud;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::hardware::{Authority, BOOT_PROPERTIES, BootProperty, HardwareIndex};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::azure::{ACCELERATED, NETWORKING};

use super::MigratedProfile;

/// A statement about some entries of a migrated profile.
#[derive(Debug)]
pub struct Remark {
    /// Whether Gardener may admit pairs that do not boot until the operator acts on it.
    pub is_open: bool,
    pub summary: String,
    /// Continues the summary.
    pub details: String,
    pub names: Vec<String>,
    pub help: Option<String>,
}

impl Remark {
    pub(super) fn note(summary: String) -> Self {
        Self { is_open: false, summary, details: String::new(), names: Vec::new(), help: None }
    }

    /// `describe` gets the number of machine types with its noun.
    fn for_machine_types(names: &[&str], describe: impl FnOnce(String) -> String) -> Option<Self> {
        (!names.is_empty()).then(|| Self {
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            ..Self::note(describe(pluralize(names.len(), "machine type")))
        })
    }

    fn with_help(self, help: &str) -> Self {
        Self { help: Some(help.to_owned()), ..self }
    }

    pub(super) fn describe_in_full(&self) -> String {
        let help = self.help.as_ref().map(|help| format!("; {help}"));
        let names = (!self.names.is_empty()).then(|| format!(": {}", self.names.join(", ")));
        format!(
            "{}{}{}{}",
            self.summary,
            self.details,
            names.unwrap_or_default(),
            help.unwrap_or_default()
        )
    }
}

pub(super) fn list_remarks<'a>(
    profile: &MigratedProfile<'_>,
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Vec<Remark> {
    let MigratedProfile { own, root, hardware, options, .. } = *profile;
    let has_catalog = !hardware.catalogs.is_empty();
    // What concerns the definitions is said once, for the profile that has them.
    let is_root = std::ptr::eq(own, root);
    let mut remarks = Vec::new();
    let names = root.machine_capabilities.iter().map(|definition| *definition.name);
    for name in names.filter(|name| *name != ARCHITECTURE) {
        remarks.extend(describe_skipped_types(profile, name));
        if is_root && has_catalog && !hardware.lists_capability(name) && !options.assigns(name) {
            let remark = Remark::note(format!("the catalog does not describe {}", quoted(name)));
            remarks.push(remark.with_help("use --set, or the setting `catalog-capabilities`"));
        }
    }
    if *root.provider_type == alicloud::NAME && profile.merges_versions() {
        remarks.push(warn_of_encrypted_disks());
    }
    if !has_catalog {
        return remarks;
    }
    if let Ok(located) = snapshot.locate_profile(item)
        && !own.machine_types.is_empty()
    {
        let names =
            snapshot.with_merged(located, |merged| list_contradicted(&merged.profile, hardware));
        let remark = Remark::for_machine_types(&names.unwrap_or_default(), |types| {
            format!("the catalog contradicts {types}")
        });
        remarks.extend(remark.map(|remark| remark.with_help("run `cpcap lint` with the catalog")));
    }
    remarks.extend(Remark::for_machine_types(&list_unaccelerated(own, hardware), |types| {
        format!("accelerated networking stays off, although the catalog allows it, for {types}")
    }));
    let images = hardware.index_images(root, own);
    // Every Arm image and every Arm machine type has the same value of these.
    for row in BOOT_PROPERTIES.iter().filter(|row| is_root && row.of_arm.is_some()) {
        let name = row.feature.name;
        let is_suggested = profile.suggestions.iter().any(|suggestion| {
            BootProperty::for_values(&suggestion.axis.values)
                .is_some_and(|boot_property| boot_property.property == row.property)
        });
        if images.find_meaning(&row.property).is_none()
            && !is_suggested
            && hardware.lists_feature(name)
        {
            let remark = Remark::note(format!("the catalog also has `{name}`"));
            remarks.push(remark.with_help(&format!("add `--capability {}`", row.format_option())));
        }
    }
    remarks
}

/// Alibaba Cloud's extension finds an encrypted image by its name and version alone.
fn warn_of_encrypted_disks() -> Remark {
    Remark {
        is_open: true,
        details: ", so one of two such pools in a Shoot can get the wrong flavor".to_owned(),
        help: Some("keep these pools on different versions; `cpcap lint` reports them".to_owned()),
        ..Remark::note(
            "pools with encrypted system disks share one image for each version".to_owned(),
        )
    }
}

/// Describes the machine types that match `--set`, but keep other values.
fn describe_skipped_types(profile: &MigratedProfile<'_>, name: &str) -> Option<Remark> {
    let is_skipped = |machine: &&MachineType<'_>| {
        let declared = declared_values(&machine.capabilities, name);
        profile.options.find_explicit(name, *machine.name).is_some_and(|assignment| {
            let has_values = declared.len() == assignment.values.len()
                && declared
                    .iter()
                    .all(|declared| assignment.values.iter().any(|value| value == declared.value));
            !declared.is_empty() && !has_values
        })
    };
    let skipped = profile.own.machine_types.iter().filter(is_skipped).map(|machine| *machine.name);
    let remark = Remark::for_machine_types(&Vec::from_iter(skipped), |types| {
        format!("a glob in --set keeps the existing restriction of {} for {types}", quoted(name))
    })?;
    Some(remark.with_help("to correct it, use the exact name"))
}

fn list_unaccelerated<'t>(profile: &CloudProfile<'t>, index: &HardwareIndex<'_>) -> Vec<&'t str> {
    let machine_types = profile.machine_types.iter().filter(|machine| {
        let hardware = index.look_up(*machine.name);
        matches!(declared_values(&machine.capabilities, NETWORKING), [only] if only.value != ACCELERATED)
            && hardware.capability(NETWORKING).is_some_and(|actual| actual.supported.contains(&ACCELERATED))
    });
    machine_types.map(|machine| *machine.name).collect()
}

/// The migration changes no architecture or size, and `--set` overrides the catalog.
fn list_contradicted<'t>(profile: &CloudProfile<'t>, index: &HardwareIndex<'_>) -> Vec<&'t str> {
    let matcher = Matcher::new(profile);
    let machines = matcher.machines().iter().filter(|machine| {
        let entry = machine.machine_type;
        let hardware = index.look_up(*entry.name);
        let contradictions = hardware.list_contradictions(
            entry,
            machine.architecture,
            matcher.vocabulary(),
            Authority::Catalog,
        );
        machine.is_usable() && !entry.is_inherited() && !contradictions.is_empty()
    });
    machines.map(|machine| *machine.machine_type.name).collect()
}
