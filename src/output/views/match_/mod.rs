//! Renders the results of `cpcap match` as text, `--quiet` lines and JSON. `gardener::matching`
//! computes them.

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
mod query;
mod regions;
mod versions;

use std::collections::BTreeSet;

use crate::analysis::resolution::effective_profile::ProfileName;
use crate::base::model::path::FieldPath;
use crate::base::sanitize::escape_line as clean;
use crate::gardener::matching::{
    BastionSelection, MachineGroup, MatchResults, Matcher, QueriedSide, ValueOrigins,
};
use crate::output::Document;

pub use artifacts::ArtifactContext;
pub(crate) use artifacts::by_machine_type as artifacts;
pub(crate) use flavors::flavor;
pub use json::{MatchReport, SCHEMA_VERSION, json};

use printer::MatchPrinter;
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

impl MatchView<'_, '_, '_> {
    /// Returns whether a new worker pool can use any requested combination, or whether the bastion
    /// can start.
    #[must_use]
    pub fn any_compatible(&self) -> bool {
        if let Some(bastion) = &self.bastion {
            return bastion::can_start(self, bastion);
        }
        self.answers
            .machines
            .iter()
            .any(|group| self.compatible_versions(group).next().is_some())
    }

    /// Returns the versions that are compatible with a machine type group, in image order.
    fn compatible_versions<'g>(
        &'g self,
        group: &'g MachineGroup<'_, '_, '_>,
    ) -> impl Iterator<Item = usize> + 'g {
        let compatible = group
            .images
            .iter()
            .flat_map(|image| image.fitting.iter().copied());
        compatible.filter(|version| self.can_start(group.machines[0], *version))
    }

    /// Returns whether a compatible version can start in a requested region.
    fn can_start(&self, machine: usize, version: usize) -> bool {
        !self.in_regions
            || regions::can_start(self, machine, &artifacts::look_up(self, machine, version))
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

/// Renders the results for a terminal.
#[must_use]
pub(crate) fn text(profiles: &[MatchView<'_, '_, '_>], options: MatchDisplayOptions) -> Document {
    let mut out = Document::default();
    for (at, profile) in profiles.iter().enumerate() {
        let printer = MatchPrinter { look: options };
        if at > 0 {
            out.blank();
        }
        messages::profile(profile, &mut out);
        if let Some(bastion) = &profile.bastion {
            bastion::write(profile, bastion, printer, &mut out);
            continue;
        }
        let (machines, images) = (
            profile.answers.machines.len(),
            profile
                .answers
                .machines
                .first()
                .map_or(0, |group| group.images.len()),
        );
        match profile.answers.asked {
            _ if options.explain => pairs::write(profile, printer, &mut out),
            QueriedSide::Pairs if machines * images <= MAX_DETAILED_PAIRS => {
                pairs::write(profile, printer, &mut out);
            }
            QueriedSide::MachineType => listing::images(profile, printer, &mut out),
            QueriedSide::Pairs if images > machines => listing::images(profile, printer, &mut out),
            QueriedSide::Pairs | QueriedSide::Image => {
                listing::machine_types(profile, printer, &mut out);
            }
        }
    }
    out
}

/// Renders `--quiet` output: one line per compatible image version, or per machine type if only
/// images were requested.
#[must_use]
pub fn quiet(profiles: &[MatchView<'_, '_, '_>], columns: QuietColumns) -> String {
    let mut out = String::new();
    for profile in profiles {
        let same =
            |other: &&MatchView<'_, '_, '_>| other.name.qualified() == profile.name.qualified();
        let lead = if columns.profile && profiles.iter().filter(same).count() > 1 {
            let document = match profile.document {
                0 => String::new(),
                other => format!("#{other}"),
            };
            let name = format!("{}:{}{document}", profile.name.qualified(), profile.file);
            format!("{} ", clean(&name))
        } else if columns.profile {
            format!("{} ", clean(&profile.name.qualified()))
        } else {
            String::new()
        };
        if let Some(bastion) = &profile.bastion {
            bastion::quiet(profile, bastion, &lead, &mut out);
            continue;
        }
        let mut lines = String::new();
        match profile.answers.asked {
            QueriedSide::Image => quiet_machine_types(profile, &lead, &mut lines),
            QueriedSide::Pairs | QueriedSide::MachineType => {
                quiet_versions(profile, columns, &lead, &mut lines);
            }
        }
        // Duplicate entries in the profile would repeat a line.
        let mut known = BTreeSet::new();
        for line in lines.lines().filter(|line| known.insert(*line)) {
            out.push_str(line);
            out.push('\n');
        }
    }
    out
}

fn quiet_machine_types(profile: &MatchView<'_, '_, '_>, lead: &str, out: &mut String) {
    let compatible =
        |group: &&MachineGroup<'_, '_, '_>| profile.compatible_versions(group).next().is_some();
    let groups = profile.answers.machines.iter().filter(compatible);
    let mut compatible_indices: Vec<usize> = groups
        .flat_map(|group| group.machines.iter().copied())
        .collect();
    compatible_indices.sort_unstable();
    for machine in compatible_indices {
        *out += &format!(
            "{lead}{}\n",
            clean(&profile.matcher.machines()[machine].machine_type.name)
        );
    }
}

fn quiet_versions(
    profile: &MatchView<'_, '_, '_>,
    columns: QuietColumns,
    lead: &str,
    out: &mut String,
) {
    let matcher = profile.matcher;
    let groups = profile.answers.machines.iter();
    let mut machines: Vec<_> = groups
        .flat_map(|group| group.machines.iter().map(move |machine| (group, machine)))
        .collect();
    machines.sort_by_key(|(_, machine)| **machine);
    for (group, machine) in machines {
        let name = *matcher.machines()[*machine].machine_type.name;
        let name = if columns.machine_type {
            format!("{} ", clean(name))
        } else {
            String::new()
        };
        for version in profile.compatible_versions(group) {
            let version = &matcher.versions()[version];
            *out += &format!(
                "{lead}{name}{}\n",
                clean(&format!(
                    "{} {}",
                    *version.image.name,
                    *version.version.version()
                ))
            );
        }
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ArtifactContext as Lookup, MatchDisplayOptions as Look, MatchQuery as Asking,
    MatchView as ProfileView, QuietColumns as Columns,
};
