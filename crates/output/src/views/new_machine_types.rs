//! Renders the result of `cpcap add machine-type`.

use cpcap_analysis::messages::{join_truncated, pluralize, quoted_list};
use cpcap_base::grouping::group_by_key;
use cpcap_base::machine_catalog::Availability;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::node_setup::ACCELERATED_NETWORKING;
use cpcap_ops::add::machine_types::{MachineTypeAddition, NewMachineType};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::add::SCHEMA_VERSION;
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// A sentence names about this many machine types.
const NAMED_TYPES: usize = 6;
/// With more machine types than this, a row stands for all with the same hardware.
const MAX_ROWS: usize = 12;

/// The output of `cpcap add machine-type --format json`.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NewMachineTypesReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The selected profiles.
    profiles: &'a [MachineTypeAddition],
}

impl<'a> NewMachineTypesReport<'a> {
    pub fn new(profiles: &'a [MachineTypeAddition]) -> Self {
        Self { schema_version: SCHEMA_VERSION, profiles }
    }
}

pub fn build_document(addition: &MachineTypeAddition, expand: bool) -> Document {
    let mut out = Document::default();
    let MachineTypeAddition { profile, added, .. } = addition;
    let file = &profile.file;
    let profile = profile.to_string().replace('`', "");
    if added.is_empty() {
        out.heading(format!("No machine type would be added to {profile} ({file})"));
    } else {
        out.heading(format!(
            "{} would be added to {profile} ({file})",
            pluralize(added.len(), "machine type")
        ));
        let table =
            if expand || added.len() <= MAX_ROWS { list_types(added) } else { group_types(added) };
        out.push(DocumentBlock::Table(table));
        out.blank();
    }
    for line in list_remarks(addition) {
        out.wrapped(0, line);
    }
    out
}

fn list_types(added: &[NewMachineType]) -> DocumentTable {
    let mut table =
        DocumentTable::new(["Name", "CPU", "GPU", "Memory", "Hardware"], ColumnWidths::Within);
    for new in added {
        table.row([
            new.name.clone(),
            new.cpu.clone(),
            new.gpu.clone(),
            new.memory.clone(),
            describe_hardware(new),
        ]);
    }
    table
}

fn group_types(added: &[NewMachineType]) -> DocumentTable {
    let mut table =
        DocumentTable::new(["Names (--expand shows all)", "Hardware"], ColumnWidths::Within);
    for (hardware, names) in
        group_by_key(added.iter().map(|new| (describe_hardware(new), &new.name)))
    {
        table.row([join_truncated(names, 1, 1), hardware]);
    }
    table
}

fn describe_availability(availability: Availability) -> &'static str {
    match availability {
        Availability::Available => "available",
        Availability::Restricted => "restricted, or not offered in the listed regions",
        Availability::Obsolete => "obsolete",
        Availability::MacOnly => "only for macOS",
    }
}

/// Says what is not known to be right, and which types cannot be nodes.
fn list_doubts(addition: &MachineTypeAddition) -> Vec<String> {
    let mut lines = Vec::new();
    let added = || addition.added.iter();
    for (availability, names) in group_by_key(added().map(|new| (new.availability, &new.name))) {
        let mark = match availability {
            Availability::Available => continue,
            Availability::Restricted => '!',
            Availability::Obsolete | Availability::MacOnly => '✗',
        };
        lines.push(format!(
            "{mark} {} is {}.",
            name_types(&names),
            describe_availability(availability)
        ));
    }
    for (copied, names) in group_by_key(added().map(|new| (&new.copied, &new.name))) {
        if !copied.is_empty() {
            let fields = quoted_list(copied.iter().map(String::as_str));
            lines.push(format!(
                "Copied with --like, and not verified: {fields} of {}.",
                name_types(&names)
            ));
        }
    }
    for (reason, names) in
        group_by_key(addition.skipped.iter().map(|(name, reason)| (*reason, name)))
    {
        lines.push(format!(
            "Skipped as {}: {}.",
            describe_availability(reason),
            name_types(&names)
        ));
    }
    lines
}

/// Says what the new types get, and what is left to do.
pub fn list_remarks(addition: &MachineTypeAddition) -> Vec<String> {
    let mut lines = Vec::new();
    for (images, names) in group_by_key(addition.added.iter().map(|new| (&new.images, &new.name))) {
        let subject =
            format!("{} {}", name_types(&names), if names.len() == 1 { "gets" } else { "get" });
        if images.is_empty() && addition.has_images() {
            lines.push(format!("✗ {subject} no image. Add a flavor for the hardware first."));
        }
        for image in images {
            let selection = format!(
                "{subject} the flavor {} of {} {}",
                image.flavor, image.image, image.version
            );
            lines.push(match &image.problem {
                Some(problem) => format!("✗ {selection}, but no node starts ({problem})."),
                None => format!("{selection}."),
            });
        }
    }
    lines.extend(list_doubts(addition));
    if !addition.existing.is_empty() {
        lines.push(format!("Already listed, and left alone: {}.", name_types(&addition.existing)));
    }
    if !addition.omitted_fields.is_empty() {
        let fields = quoted_list(addition.omitted_fields.iter().map(String::as_str));
        lines.push(format!(
            "Unlike their neighbors, the new types have no {fields}; --like copies such fields."
        ));
    }
    // A project's profile has no regions.
    if !addition.added.is_empty() && addition.profile.project_name().is_none() {
        lines.push("Availability in zones was not set. List a type in `unavailableMachineTypes` of each zone that lacks it.".to_owned());
    }
    lines
}

pub fn describe_edit(addition: &MachineTypeAddition) -> String {
    let names: Vec<_> = addition.added.iter().map(|new| &new.name).collect();
    let suffix = if names.len() == 1 { "" } else { "s" };
    format!("added machine type{suffix} {} to {}", name_types(&names), addition.profile)
}

fn name_types(names: &[impl AsRef<str>]) -> String {
    let shown = if names.len() > MAX_ROWS { 2 } else { NAMED_TYPES };
    join_truncated(names.iter().map(AsRef::as_ref), shown, shown)
}

fn describe_hardware(new: &NewMachineType) -> String {
    let others = new.capabilities.iter().filter(|(name, _)| *name != ARCHITECTURE);
    let others = others.map(|(name, values)| format!("{name}={}", values.join("+")));
    let acceleration =
        (new.accelerated_networking == Some(true)).then(|| ACCELERATED_NETWORKING.to_owned());
    [new.architecture.clone()]
        .into_iter()
        .chain(others)
        .chain(acceleration)
        .collect::<Vec<_>>()
        .join(", ")
}
