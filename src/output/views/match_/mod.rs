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
mod mapped;
mod messages;
mod pairs;
mod printer;
mod query;
mod regions;
mod selection;
mod versions;

use std::collections::HashSet;

use crate::analysis::resolution::effective_profile::ProfileName;
use crate::base::model::path::FieldPath;
use crate::base::sanitize::escape_line;
use crate::base::sort::StableSort as _;
use crate::gardener::flavor_map::MapCell;
use crate::gardener::matching::{
    BastionSelection, MachineGroup, MatchResults, Matcher, QueriedSide, ValueOrigins,
};
use crate::output::Document;
use crate::output::runner_commands::escape_runner_commands;
use crate::output::views::machine_types::write_machine_types;
use crate::output::views::unknown::write_unknown;

pub use artifacts::ArtifactContext;
pub(crate) use artifacts::render_by_machine_type as artifacts;
pub(crate) use flavors::render_flavor;
pub use json::{MatchReport, SCHEMA_VERSION, json};
pub(crate) use json::{ProfileViews, write_json};

pub(crate) use mapped::MappedView;
pub(crate) use messages::describe_replacement;
pub(crate) use printer::MatchStatus;
pub use query::MatchQuery;
pub(crate) use versions::describe_lifecycle;

/// Above this number of machine type and image combinations, a list replaces the full comparison.
const MAX_DETAILED_PAIRS: usize = 20;

/// The result of the query for one profile.
#[derive(Debug)]
pub struct MatchView<'m, 'a, 't> {
    pub name: ProfileName<'m>,
    /// The field path of the displayed spec.
    pub root: &'m str,
    /// The file that contains the profile.
    pub file: &'m str,
    /// The zero-based index of the YAML document in the file.
    pub document: usize,
    /// The profile's path within a List, such as `items[2]`. Empty at the top level.
    pub prefix: &'m FieldPath,
    pub matcher: &'m Matcher<'a, 't>,
    /// Records which values are explicit, defaulted or converted.
    pub origins: ValueOrigins<'a, 't>,
    /// The requested version or version prefix.
    pub version: Option<&'m str>,
    /// `None` if the provider is not supported.
    pub artifacts: Option<ArtifactContext<'m, 'a, 't>>,
    /// The requested regions, or all regions of the profile.
    pub regions: &'m [&'m str],
    /// Whether `--region` was given. If so, only versions that can start there count as compatible.
    pub in_regions: bool,
    /// Empty with `--bastion`.
    pub answers: MatchResults<'m, 'a, 't>,
    /// Set with `--bastion`.
    pub bastion: Option<BastionSelection<'t>>,
}

impl<'m, 'a, 't> MatchView<'m, 'a, 't> {
    /// Returns whether a new worker pool can use any requested combination, or whether the bastion
    /// can start.
    #[must_use]
    pub fn any_compatible(&self) -> bool {
        MappedView::new(self, None).any_compatible()
    }

    /// Returns the context for artifact lookups, unless `providerConfig` is unknown or invalid.
    pub(crate) fn decoded_artifacts(&self) -> Option<ArtifactContext<'m, 'a, 't>> {
        self.artifacts.filter(|lookup| lookup.undecodable.is_none())
    }

    /// Returns the number of requested images.
    fn image_count(&self) -> usize {
        self.answers.machines.first().map_or(0, |group| group.images.len())
    }

    /// Returns the name of the image at an index in the profile.
    fn image_name(&self, image: usize) -> &'t str {
        *self.matcher.profile().machine_images[image].name
    }
}

impl MappedView<'_> {
    pub(crate) fn any_compatible(&self) -> bool {
        if let Some(bastion) = &self.bastion {
            return bastion::can_start(self, bastion);
        }
        self.answers.machines.iter().any(|group| self.compatible_versions(group).next().is_some())
    }

    /// Returns the versions that are compatible with a machine type group, in image order.
    fn compatible_versions(&self, group: &MachineGroup<'_, '_, '_>) -> impl Iterator<Item = usize> {
        let compatible = group.images.iter().flat_map(|image| image.fitting.iter().copied());
        compatible.filter(|version| self.can_start(group.machines[0], *version))
    }

    /// Returns whether a compatible version can start in a requested region.
    fn can_start(&self, machine: usize, version: usize) -> bool {
        if !self.in_regions {
            return true;
        }
        let outcomes = self.cell(machine, version).into_iter().flat_map(MapCell::outcomes);
        let results = outcomes.map(|(regions, outcome)| (regions, outcome.may_exist()));
        regions::can_start(self, machine, &results.collect::<Vec<_>>())
    }
}

#[derive(Clone, Copy, Debug)]
pub struct MatchDisplayOptions {
    pub color: bool,
    /// Width to wrap at, in columns.
    pub width: usize,
    /// List every version and machine type.
    pub expand: bool,
    /// Show every comparison in full, including the bit table.
    pub explain: bool,
}

/// The optional columns of `--quiet` output.
#[derive(Clone, Copy, Debug)]
pub struct QuietColumns {
    /// The name of the profile comes first.
    pub profile: bool,
    /// The name of the machine type comes before image and version.
    pub machine_type: bool,
}

/// Renders the result for one profile for a terminal.
#[must_use]
pub(crate) fn render_text(view: &MappedView<'_>, options: MatchDisplayOptions) -> Document {
    let mut out = Document::default();
    messages::write_heading(view, &mut out);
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
    write_unknown(view.unknown, &mut out);
    out
}

/// Renders `--quiet` output: one line per compatible image version, or per machine type if only
/// images were requested.
#[must_use]
pub fn quiet(views: &[MatchView<'_, '_, '_>], columns: QuietColumns) -> String {
    let lines = views
        .iter()
        .map(|view| QuietLines::new(&MappedView::new(view, None), columns.machine_type));
    render_quiet(&lines.collect::<Vec<_>>(), columns.profile)
}

/// The `--quiet` output for one profile.
pub(crate) struct QuietLines {
    name: String,
    /// Tells the profile from others with its name.
    location: String,
    /// Without the profile's name.
    lines: String,
}

impl QuietLines {
    pub(crate) fn new(view: &MappedView<'_>, names_machine_type: bool) -> Self {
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

pub(crate) fn render_quiet(profiles: &[QuietLines], names_profile: bool) -> String {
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

fn quiet_machine_types(view: &MappedView<'_>, out: &mut String) {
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

fn quiet_versions(view: &MappedView<'_>, names_machine_type: bool, out: &mut String) {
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

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ArtifactContext as Lookup, MatchDisplayOptions as Look, MatchQuery as Asking,
    MatchView as ProfileView, QuietColumns as Columns,
};
