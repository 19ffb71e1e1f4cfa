//! Renders the results of `cpcap match` as text, `--quiet` lines and JSON. `ops::match_`
//! computes them.

mod answer;
mod artifacts;
mod bastion;
mod bit_table;
mod comparison;
pub(crate) mod explanations;
mod flavors;
mod json;
mod listing;
mod messages;
mod pairs;
mod printer;
mod regions;
mod selection;
mod versions;

use std::collections::HashSet;

use cpcap_base::sanitize::escape_line;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::matching::{MachineGroup, QueriedSide};
use cpcap_ops::match_::MappedResult;

use crate::Document;
use crate::runner_commands::escape_runner_commands;
use crate::views::machine_types::write_machine_types;
use crate::views::unknown::write_unknown;

pub use artifacts::render_by_machine_type;
pub(crate) use cpcap_ops::match_::QueryResult as MatchView;
pub use flavors::render_flavor;
pub use json::{MatchReport, ProfileViews, write_json};

pub use messages::describe_replacement;
pub(crate) use printer::MatchStatus;
pub use versions::describe_lifecycle;

/// Above this number of machine type and image combinations, a list replaces the full comparison.
const MAX_DETAILED_PAIRS: usize = 20;

#[derive(Clone, Copy, Debug)]
pub struct MatchDisplayOptions {
    /// Width to wrap at, in columns.
    pub width: usize,
    /// List every version and machine type.
    pub expand: bool,
    /// Show every comparison in full, including the bit table.
    pub explain: bool,
}

/// Renders the result for one profile for a terminal. `migration` is the advice on its variants.
#[must_use]
pub fn render_text(
    view: &MappedResult<'_>,
    migration: Option<&str>,
    options: MatchDisplayOptions,
) -> Document {
    let mut out = Document::default();
    messages::write_heading(view, migration, &mut out);
    if let Some(bastion) = &view.bastion {
        bastion::write(view, bastion, options, &mut out);
        return out;
    }
    write_machine_types(&regions::describe_machine_types(view), options.expand, &mut out);
    let machines = view.answers.machines.len();
    let images = view.image_count();
    match view.answers.asked {
        _ if options.explain => pairs::write(view, options, pairs::write_pair, &mut out),
        QueriedSide::Pairs if machines * images <= MAX_DETAILED_PAIRS => {
            pairs::write(view, options, answer::write, &mut out);
        }
        QueriedSide::MachineType => listing::write_images(view, options, &mut out),
        QueriedSide::Pairs if images > machines => listing::write_images(view, options, &mut out),
        QueriedSide::Pairs | QueriedSide::Image => {
            listing::write_machine_types(view, options, &mut out);
        }
    }
    messages::write_restrictions(view, options.expand, &mut out);
    write_unknown(view.unknown, &mut out);
    out
}

/// The `--quiet` output for one profile.
pub struct QuietLines {
    name: String,
    /// Tells the profile from others with its name.
    location: String,
    /// Without the profile's name.
    lines: String,
}

impl QuietLines {
    pub fn new(view: &MappedResult<'_>, names_machine_type: bool) -> Self {
        let mut lines = String::new();
        match (&view.bastion, view.answers.asked) {
            (Some(bastion), _) => bastion::write_quiet(view, bastion, &mut lines),
            (None, QueriedSide::Image) => quiet_machine_types(view, &mut lines),
            (None, QueriedSide::Pairs | QueriedSide::MachineType) => {
                quiet_versions(view, names_machine_type, &mut lines);
            }
        }
        let location = match view.document {
            0 => view.file.to_owned(),
            document => format!("{}#{document}", view.file),
        };
        Self { name: view.name.qualified(), location, lines }
    }
}

pub fn render_quiet(profiles: &[QuietLines], names_profile: bool) -> String {
    let mut out = String::new();
    for QuietLines { name, location, lines } in profiles {
        let lead = if !names_profile {
            String::new()
        } else if profiles.iter().filter(|other| other.name == *name).count() > 1 {
            format!("{} ", escape_line(&format!("{name}:{location}")))
        } else {
            format!("{} ", escape_line(name))
        };
        // Duplicate entries in the profile would repeat a line.
        let mut known = HashSet::new();
        for line in lines.lines().filter(|line| known.insert(*line)) {
            out.extend([&lead, line, "\n"]);
        }
    }
    escape_runner_commands(out)
}

fn quiet_machine_types(view: &MappedResult<'_>, out: &mut String) {
    let compatible =
        |group: &&MachineGroup<'_, '_, '_>| view.compatible_versions(group).next().is_some();
    let groups = view.answers.machines.iter().filter(compatible);
    let mut compatible_indices: Vec<usize> =
        groups.flat_map(|group| group.machines.iter().copied()).collect();
    compatible_indices.sort_unstable();
    for machine in compatible_indices {
        *out += &format!("{}\n", escape_line(&view.matcher.machines()[machine].machine_type.name));
    }
}

fn quiet_versions(view: &MappedResult<'_>, names_machine_type: bool, out: &mut String) {
    let matcher = view.matcher;
    let mut machines: Vec<_> = view
        .answers
        .machines
        .iter()
        .flat_map(|group| group.machines.iter().map(move |machine| (group, machine)))
        .collect();
    machines.stable_sort_by_key(|(_, machine)| **machine);
    for (group, machine) in machines {
        let name = *matcher.machines()[*machine].machine_type.name;
        let name =
            if names_machine_type { format!("{} ", escape_line(name)) } else { String::new() };
        for version in view.compatible_versions(group) {
            let version = &matcher.versions()[version];
            let image = format!("{} {}", *version.image.name, *version.version.version());
            *out += &format!("{name}{}\n", escape_line(&image));
        }
    }
}
