//! Renders the result of `cpcap maintain`.

mod calendar;
mod csv;
mod document;
mod nodes;
mod projects;
mod settings;
mod summary;
mod updates;

pub(crate) use calendar::render_calendar_changes;
pub(crate) use csv::{profiles as profiles_csv, shoots as shoots_csv};
pub(crate) use nodes::MaintainJson;
pub(crate) use projects::ProjectUpdates;
pub(crate) use summary::MaintenanceSummary;
pub(crate) use updates::{ShootUpdate, list_updates};
