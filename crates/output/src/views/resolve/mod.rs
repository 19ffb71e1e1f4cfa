//! Renders the results of `cpcap resolve`.

mod csv;
mod explanation;
mod json;
mod markdown;
mod messages;
mod text;

pub use csv::csv;
pub use explanation::explain_shoots;
pub use json::{ResolveReport, json};
pub use markdown::render_markdown as markdown;
pub use messages::describe_default;
pub use text::{render_pool, render_text as text};
