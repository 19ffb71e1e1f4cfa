//! What the server takes from its process.

use std::path::Path;

use cpcap_base::model::time::Time;

use crate::args::LspArgs;

/// The server's arguments and process environment.
#[derive(Clone, Copy)]
pub(super) struct ServerEnvironment<'a> {
    pub args: &'a LspArgs,
    pub env: &'a dyn Fn(&str) -> Option<String>,
    /// Returns the current time. The server can run for days.
    pub clock: &'a dyn Fn() -> Time,
    /// The working directory.
    pub cwd: &'a Path,
}
