//! The command-line interface: arguments, file access, output streams and exit codes.

#![allow(clippy::disallowed_methods, reason = "commands read and write files")]

mod args;
mod call;
mod commands;
mod destination;
mod edits;
mod fixes;
mod help;
mod hints;
mod output_file;
mod plugin;
mod problems;
mod selector;
mod shoot_selection;
mod shoots;
mod terminal_guard;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches};

pub use args::Cli;
pub use cpcap_host::io::{Exit, Io};

use args::CliCommand;
use commands::{
    add, check, completions, config, diff, explain, init, lint, maintain, man, match_, migrate,
    render, report, resolve, retire, rules, schema, table, uses, verbs,
};
use cpcap_base::progress::Step;
use cpcap_host::signals;
use cpcap_host::{CliError, CliResult, io, status_line};

/// Runs cpcap with the arguments, streams, clock and environment of the process.
pub fn main() -> ExitCode {
    signals::handle_file_size_limit();
    io::with_process_io(|io| run(std::env::args_os(), io)).into()
}

/// Runs a command line with the streams, clock and environment in `io`.
pub fn run(args: impl IntoIterator<Item = OsString>, io: &mut Io<'_>) -> Exit {
    let args: Vec<OsString> = args.into_iter().collect();
    if !plugin::is_plugin(&args) {
        return parse_and_dispatch(&args, io, false);
    }
    let mut stderr = plugin::PluginStderr::new(&mut *io.stderr);
    let stdin = &mut *io.stdin;
    let stdout = &mut *io.stdout;
    let cwd = io.cwd.clone();
    parse_and_dispatch(&args, &mut Io { stdin, stdout, stderr: &mut stderr, cwd, ..*io }, true)
}

fn parse_and_dispatch(args: &[OsString], io: &mut Io<'_>, plugin: bool) -> Exit {
    if let Some(result) = completions::handle_completion_request(args, Cli::command, io) {
        // An error message would garble the line that the shell is completing.
        return result.unwrap_or(Exit::Failure);
    }

    let command = || if plugin { plugin::with_plugin_name(Cli::command()) } else { Cli::command() };
    // Laying out the help takes longer than parsing, so it is only done if parsing fails.
    let parsed = command().try_get_matches_from(args).or_else(|_| {
        let short = args.iter().any(|arg| arg == "-h");
        help::lay_out(command(), io.width.unwrap_or(help::MAX_WIDTH), short)
            .try_get_matches_from(args)
    });
    let (cli, matches) =
        match parsed.and_then(|matches| Ok((Cli::from_arg_matches(&matches)?, matches))) {
            Ok(parsed) => parsed,
            Err(error) => return print_help_or_usage_error(error, args, io, plugin),
        };
    if let Some((name, options)) = matches.subcommand()
        && io.stderr_terminal
        && !matches!(cli.invocation.command, CliCommand::Lsp(_))
        && !matches!(options.try_get_one::<bool>("quiet"), Ok(Some(true)))
    {
        status_line::start_status_line(name.to_owned(), io.env);
    }
    let options = matches.subcommand().map(|(_, options)| options);
    let exit =
        terminal_guard::guard_data_formats(options, io, |io| dispatch_command(&cli, io, plugin));
    status_line::end_status_line();
    exit
}

/// Prints a clap "error", which may also be the requested help or version.
fn print_help_or_usage_error(
    mut error: clap::Error,
    args: &[OsString],
    io: &mut Io<'_>,
    plugin: bool,
) -> Exit {
    let hints = hints::find_hints(&mut error, &Cli::command(), args);
    let terminal = if error.use_stderr() { io.stderr_terminal } else { io.stdout_terminal };
    let styled = error.render();
    let text =
        if io.color(terminal, None) { styled.ansi().to_string() } else { styled.to_string() };
    if !error.use_stderr() {
        let text = if plugin { plugin::rename_commands(&text) } else { text };
        let printed = io.stdout.write_all(text.as_bytes());
        return finish_command(printed.map(|()| Exit::Success).map_err(CliError::from), io);
    }
    drop(io.stderr.write_all(text.as_bytes()));
    for hint in hints {
        io.complain(&hint);
    }
    Exit::Failure
}

/// Runs an already parsed command line. Parsing dominates runs on small files, so callers that
/// repeat a command should parse it once.
pub fn run_parsed(cli: &Cli, io: &mut Io<'_>) -> Exit {
    dispatch_command(cli, io, false)
}

fn dispatch_command(cli: &Cli, io: &mut Io<'_>, plugin: bool) -> Exit {
    match cli.invocation.command {
        // The language server has to stop when its client goes away.
        CliCommand::Lsp(_) => run_command(cli, io, plugin),
        _ => io::ignore_closed_pipes(io, |io| run_command(cli, io, plugin)),
    }
}

/// Names what a command does between the steps that all commands share.
fn name_main_step(command: &CliCommand) -> &'static str {
    match command {
        CliCommand::Lint(_) => "validating",
        CliCommand::Check(_) | CliCommand::Diff(_) => "comparing",
        CliCommand::Match(_) => "matching",
        CliCommand::Table(_) => "building tables",
        CliCommand::Report(_) => "writing pages",
        CliCommand::Render(_) | CliCommand::Verbs(_) => "merging profiles",
        CliCommand::Uses(_) | CliCommand::Resolve(_) => "resolving Shoots",
        CliCommand::Maintain(_) => "forecasting",
        CliCommand::Migrate(_) => "migrating",
        CliCommand::Add(_) | CliCommand::Retire(_) => "planning the edit",
        _ => "reading files",
    }
}

fn run_command(cli: &Cli, io: &mut Io<'_>, plugin: bool) -> Exit {
    let _step = Step::start(name_main_step(&cli.invocation.command));
    let command = &cli.invocation.command;
    let result = match &cli.invocation.output {
        Some(file) => output_file::write_to_file(file, io, |io| execute(command, io, plugin)),
        None => execute(command, io, plugin),
    };
    finish_command(result, io)
}

fn execute(command: &CliCommand, io: &mut Io<'_>, plugin: bool) -> CliResult {
    match command {
        CliCommand::Lint(args) => lint::run(args, io),
        CliCommand::Match(args) => match_::run(args, io),
        CliCommand::Table(args) => table::run(args, io),
        CliCommand::Report(args) => report::run(args, io),
        CliCommand::Render(args) => render::run(args, io),
        CliCommand::Verbs(args) => verbs::run(args, io),
        CliCommand::Uses(args) => uses::run(args, io),
        CliCommand::Check(args) => check::run(args, io),
        CliCommand::Diff(args) => diff::run(args, io),
        CliCommand::Resolve(args) => resolve::run(args, io),
        CliCommand::Migrate(args) => migrate::run(args, io),
        CliCommand::Add(args) => add::run(args, io),
        CliCommand::Retire(args) => retire::run(args, io),
        CliCommand::Maintain(args) => maintain::run(args, io),
        CliCommand::Rules(args) => rules::run(args, io),
        CliCommand::Config(args) => config::run(args, io),
        CliCommand::Init(args) => init::run(args, io),
        CliCommand::Completions(args) => completions::run(args, plugin, io),
        CliCommand::Lsp(args) => cpcap_lsp::run(args, io).map_err(CliError::from),
        CliCommand::Man(args) => man::run(args, Cli::command(), io),
        CliCommand::Explain(args) => explain::run(args, io),
        CliCommand::Schema(args) => schema::run(args, io),
    }
}

/// Flushes stdout, reports any error and returns the exit code.
fn finish_command(result: CliResult, io: &mut Io<'_>) -> Exit {
    // Only the help and the language server see a closed pipe, and neither has a verdict.
    let flushed = |exit| match io.stdout.flush() {
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => Ok(exit),
        flushed => flushed.map(|()| exit).map_err(CliError::from),
    };
    match result.and_then(flushed) {
        Ok(exit) => exit,
        Err(CliError::Output(error)) if error.kind() == std::io::ErrorKind::BrokenPipe => {
            Exit::Success
        }
        Err(error) => {
            error.report(io);
            Exit::Failure
        }
    }
}
