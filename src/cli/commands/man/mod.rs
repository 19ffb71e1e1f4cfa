//! `cpcap man`: prints a man page.

pub(in crate::cli) mod args;

use clap::Command;
use cpcap_base::model::spelling;
use cpcap_host::{CliError, CliResult, Exit, Io};

use args::ManArgs;

/// Prints the man page of `command` or of one of its subcommands.
pub(in crate::cli) fn run(args: &ManArgs, mut command: Command, io: &mut Io<'_>) -> CliResult {
    command.build();
    let page = match &args.command {
        None => &command,
        Some(name) => command.find_subcommand(name).ok_or_else(|| {
            let names = command.get_subcommands().map(Command::get_name);
            let hint = spelling::near(name, names).map_or_else(
                || "run `cpcap --help` for a list".to_owned(),
                |closest| format!("did you mean `{closest}`?"),
            );
            CliError::usage(format!("unknown command `{name}`; {hint}"))
        })?,
    };
    let mut text = Vec::new();
    clap_mangen::Man::new(page.clone())
        .source(concat!("cpcap ", env!("CARGO_PKG_VERSION")))
        .manual("cpcap")
        .render(&mut text)?;
    io.stdout.write_all(&text)?;
    Ok(Exit::Success)
}
