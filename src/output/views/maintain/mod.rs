//! Renders the result of `cpcap maintain`.

mod calendar;
mod csv;
mod document;
mod summary;

pub(crate) use calendar::changes;
pub use csv::{profiles as profiles_csv, shoots as shoots_csv};
pub(crate) use summary::MaintenanceSummary;
