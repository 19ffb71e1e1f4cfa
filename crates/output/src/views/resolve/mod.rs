//! Renders the results of `cpcap resolve`.

mod csv;
mod explanation;
mod json;
mod markdown;
mod messages;
mod text;

pub(crate) use csv::csv;
pub(crate) use explanation::explain_shoots;
pub(crate) use json::{ResolveReport, json};
pub(crate) use markdown::render_markdown as markdown;
pub(crate) use messages::describe_default;
pub(crate) use text::{render_pool, render_text as text};
