//! The process's surroundings: streams, clock, environment, files and subprocesses.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]
#![allow(
    clippy::disallowed_methods,
    reason = "this layer and those above it access files, the clock and the environment"
)]

pub mod cutoff;
pub mod disk;
mod error;
pub mod io;
pub mod lock;
pub mod memory;
pub mod paths;
pub mod process;
mod process_tree;
pub mod signals;
pub mod status_line;
pub mod unread_stdin;

pub use error::{CliError, CliResult};
pub use io::{Exit, Io};
