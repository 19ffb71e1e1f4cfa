//! Renders the result of `cpcap maintain`.

mod calendar;
mod csv;
mod document;
mod nodes;
mod projects;
mod settings;
mod summary;
mod updates;

pub(crate) use calendar::{render_calendar_changes, render_dates, render_forced_updates};
pub use csv::{profiles as profiles_csv, shoots as shoots_csv};
pub(crate) use document::{
    describe_missing_scope, describe_profile, describe_range, start_label, write_shoot,
};
pub use document::{render_markdown, render_text};
pub use nodes::MaintainJson;
pub use projects::ProjectUpdates;
pub use summary::MaintenanceSummary;
pub(crate) use updates::{ShootUpdate, list_updates};
