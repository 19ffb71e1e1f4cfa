//! `cpcap init`: creates a configuration file.

pub(in crate::cli) mod args;

use std::io;

use crate::base::config::file::NAME;
use crate::cli::disk;
use crate::cli::landscapes::propose_landscapes;
use crate::cli::{CliError, CliResult, Exit, Io};

use args::InitArgs;

const TEMPLATE: &str = include_str!("template.yaml");

pub(in crate::cli) fn run(args: &InitArgs, io: &mut Io<'_>) -> CliResult {
    let proposal = propose_landscapes(&io.cwd);
    let mut text = TEMPLATE.to_owned();
    text.extend(proposal.iter().map(|section| {
        format!("\n# Proposed from the charts and overlays in this directory.\n{section}")
    }));
    match disk::create_new(&io.cwd.join(NAME), text.as_bytes()) {
        Ok(()) => {}
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            return Err(CliError::usage(format!(
                "{NAME} already exists; run `cpcap config` to see its settings"
            )));
        }
        Err(error) => {
            return Err(CliError::usage(format!(
                "cannot write {NAME}: {}",
                disk::describe_io_error(&error)
            )));
        }
    }
    if !args.quiet {
        writeln!(io.stdout, "wrote {NAME}")?;
        if let Some(section) = proposal {
            write!(io.stdout, "\nReview the proposed landscapes:\n\n{section}")?;
        }
    }
    Ok(Exit::Success)
}
