//! The process's surroundings: streams, clock, environment, files and subprocesses.

#![allow(
    clippy::disallowed_methods,
    reason = "this layer and those above it access files, the clock and the environment"
)]

pub(crate) mod cutoff;
pub(crate) mod disk;
mod error;
pub(crate) mod io;
pub(crate) mod lock;
pub(crate) mod memory;
pub(crate) mod paths;
pub(crate) mod process;
mod process_tree;
pub(crate) mod signals;
pub(crate) mod status_line;
pub(crate) mod unread_stdin;

pub(crate) use error::{CliError, CliResult};
pub(crate) use io::{Exit, Io};
