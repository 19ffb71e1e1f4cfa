//! Renders an assessment, for `cpcap diff`, `cpcap check` and the editing commands.
//!
//! It is converted to a `ChangeReport`, which the text, Markdown and HTML formats share.

mod affected;
mod availability;
mod condense;
mod context;
mod coverage;
mod detail;
mod entry;
mod failure_causes;
mod fields;
mod findings;
mod first_line;
mod flavors;
mod hazards;
mod impacts;
mod json;
mod location;
mod markdown;
mod matrix;
mod merge;
mod messages;
mod nodes;
mod projects;
mod releases;
mod repetitions;
mod report;
mod risks;
mod routine;
mod siblings;
mod stages;
mod status;
mod summary;
mod text;
mod timeline;
mod value_diff;

pub use coverage::shorten_path;
pub(crate) use coverage::{CoverageJson, describe_gaps, list_gap_wordings, name_owners};
pub(crate) use detail::{DetailLabel, EntryDetail};
pub(crate) use entry::ReportEntry;
pub(crate) use failure_causes::{describe_reclassification, summarize_cause};
pub(crate) use findings::{FindingJson, ReportFinding, build_annotations};
pub(crate) use first_line::CheckOutcome;
pub(crate) use flavors::describe_flavor_effect;
pub(crate) use hazards::describe_harm;
pub(crate) use impacts::describe_entry;
pub use json::DiffReport;
pub(crate) use location::EntryLocation;
pub(crate) use matrix::{CellChange, ChangeMatrix};
pub(crate) use merge::merge_entries;
pub(crate) use messages::format_transition;
pub(crate) use nodes::{describe_node_counts, describe_totals, list_shoot_names};
pub(crate) use releases::describe_release;
pub use report::ChangeReport;
pub(crate) use report::{
    LandscapeResult, list_entries, list_findings, list_matrices, list_review_findings,
};
pub(crate) use siblings::collect_distinct;
pub(crate) use status::{EntryMarker, ReportStatus, section_heading};
pub(crate) use timeline::{
    EventJson, TimelineTable, describe_restarts, describe_updates, list_release_effects,
};

/// How much of the report the text format prints.
#[derive(Clone, Copy, Debug)]
pub struct ReportExtent {
    /// The maximum number of entries per section.
    pub max_impacts: usize,
}
