//! `cpcap init`: creates a configuration file.

pub(in crate::cli) mod args;

use std::io;

use crate::base::config::file::NAME;
use crate::cli::disk;
use crate::cli::{CliError, CliResult, Exit, Io};

use args::InitArgs;

const TEMPLATE: &str = include_str!("template.yaml");

pub(in crate::cli) fn run(args: &InitArgs, io: &mut Io<'_>) -> CliResult {
    match disk::create(&io.cwd.join(NAME), TEMPLATE.as_bytes()) {
        Ok(()) => {}
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            return Err(CliError::usage(format!(
                "{NAME} already exists; run `cpcap config` to see its settings"
            )));
        }
        Err(error) => {
            return Err(CliError::usage(format!(
                "cannot write {NAME}: {}",
                disk::reason(&error)
            )));
        }
    }
    if !args.quiet {
        writeln!(io.stdout, "wrote {NAME}")?;
    }
    Ok(Exit::Success)
}
