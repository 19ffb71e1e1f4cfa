//! Lists how the answers of `match` and `table` differ in the NamespacedCloudProfiles of a parent.

use std::cmp::Reverse;

use cpcap_analysis::messages::{format_date, join_truncated, pluralize, truncate_list};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::natural::natural_all;
use cpcap_base::sort::StableSort as _;
use cpcap_ops::projects::{Difference, MachineTypes, ProjectStatus, ProjectSummary, Schedule};

use crate::{DefinitionEntry, Document};

const MAX_GROUPS: usize = 6;
const MAX_NAMES: usize = 2;
const MAX_DIFFERENCES: usize = 4;

fn status_symbol(status: ProjectStatus, ascii: bool) -> &'static str {
    match status {
        ProjectStatus::Fails if ascii => "x",
        ProjectStatus::Fails => "✗",
        ProjectStatus::PartlyFails => "!",
        ProjectStatus::Runs => "~",
    }
}

/// Appends a section for each parent.
pub fn write_projects(mut projects: Vec<ProjectSummary>, ascii: bool, out: &mut Document) {
    projects.stable_sort_by(|a, b| natural_all([&*a.parent, &*a.name], [&*b.parent, &*b.name]));
    for (parent, family) in group_by_key(projects.iter().map(|project| (&project.parent, project)))
    {
        out.separate();
        out.heading(format!(
            "{} of {parent}; --expand shows each in full",
            pluralize(family.len(), "NamespacedCloudProfile")
        ));
        let (equal, different): (Vec<&ProjectSummary>, Vec<_>) =
            family.iter().partition(|project| project.differences.is_empty());
        let mut groups =
            group_by_key(different.iter().map(|project| (&project.differences, &project.name)));
        groups.stable_sort_by_key(|(differences, names)| {
            (ProjectStatus::new(differences), Reverse(names.len()))
        });
        let (shown, omitted) = groups.split_at(groups.len().min(MAX_GROUPS));
        let mut entries = Vec::new();
        for (differences, names) in shown {
            let clauses =
                truncate_list(differences.iter().map(describe_difference), MAX_DIFFERENCES, "and ");
            let text =
                format!("{}: {}", join_truncated(names, MAX_NAMES, MAX_NAMES), clauses.join("; "));
            entries.push(DefinitionEntry::symbol(
                status_symbol(ProjectStatus::new(differences), ascii),
                text,
            ));
        }
        for (status, counts) in group_by_key(
            omitted
                .iter()
                .map(|(differences, names)| (ProjectStatus::new(differences), names.len())),
        ) {
            let subject = if status == ProjectStatus::Runs {
                "other differences"
            } else {
                "pairs that do not run"
            };
            let text = format!("{} more with {subject}", counts.iter().sum::<usize>());
            entries.push(DefinitionEntry::symbol(status_symbol(status, ascii), text));
        }
        if !equal.is_empty() {
            let names =
                join_truncated(equal.iter().map(|project| &project.name), MAX_NAMES, MAX_NAMES);
            entries.push(DefinitionEntry::symbol(
                "=",
                format!("{names}: the same answer as the parent"),
            ));
        }
        out.list(entries);
    }
}

fn describe_difference(difference: &Difference) -> String {
    match difference {
        Difference::UnservedType(name) => {
            format!("its machine type {name} has no usable version")
        }
        Difference::Failure { version, reason, machine_types } => {
            format!("{version} does not run{} ({reason})", name_machine_types("on", machine_types))
        }
        Difference::OtherImage { version, machine_types } => format!(
            "{version} has a different provider image{}",
            name_machine_types("for", machine_types)
        ),
        Difference::Default { image, version: Some(version), machine_types } => {
            format!("{image} defaults to {version}{}", name_machine_types("for", machine_types))
        }
        Difference::Default { image, version: None, machine_types } => {
            format!(
                "{image} has no usable default version{}",
                name_machine_types("for", machine_types)
            )
        }
        Difference::Bastion { version, machine_type } => {
            format!("a bastion gets {version} on {machine_type}")
        }
        Difference::AddedType { name, running, versions } => {
            format!("adds {name}, which runs {running} of {}", pluralize(*versions, "version"))
        }
        Difference::Restricted { versions, reason } => format!("{versions}: {reason}"),
        Difference::AddedVersion(version, schedule) => {
            format!("adds {version} ({})", describe_schedule(schedule))
        }
        Difference::Rescheduled(version, schedule) => {
            format!("{version} is {}", describe_schedule(schedule))
        }
    }
}

fn name_machine_types(preposition: &str, machine_types: &MachineTypes) -> String {
    match machine_types {
        MachineTypes::All => String::new(),
        MachineTypes::One(name) => format!(" {preposition} {name}"),
        MachineTypes::Several(count) => format!(" {preposition} {count} machine types"),
    }
}

fn describe_schedule(schedule: &Schedule) -> String {
    match schedule.expires {
        Some(date) if schedule.classification != Classification::Expired.as_str() => {
            format!("{} until {}", schedule.classification, format_date(date))
        }
        _ => schedule.classification.clone(),
    }
}
