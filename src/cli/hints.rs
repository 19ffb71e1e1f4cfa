//! Explains usage errors that come from the habits of other tools, such as kubectl and ruff.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, Command, Error};
use cpcap_base::shell::{quote_argument, quote_path_argument};

/// Returns the hints for `error`. If there are any, clap's suggestions are removed from it, because
/// they compare only spellings.
pub(super) fn find_hints(error: &mut Error, cli: &Command, args: &[OsString]) -> Vec<String> {
    let command = args.get(1).and_then(|name| cli.find_subcommand(name));
    let hints = match (read_context(error, ContextKind::InvalidSubcommand), command) {
        (Some(word), _) => explain_command(word),
        (None, Some(command)) => Vec::from_iter(explain_argument(error, command)),
        (None, None) => Vec::new(),
    };
    if !hints.is_empty() {
        // The usage line includes the suggested option.
        for kind in [
            ContextKind::Suggested,
            ContextKind::SuggestedArg,
            ContextKind::SuggestedSubcommand,
            ContextKind::SuggestedValue,
            ContextKind::ValidValue,
            ContextKind::Usage,
        ] {
            error.remove(kind);
        }
    }
    hints
}

fn read_context(error: &Error, kind: ContextKind) -> Option<&str> {
    match error.get(kind)? {
        ContextValue::String(text) => Some(text),
        _ => None,
    }
}

fn explain_command(word: &str) -> Vec<String> {
    match word {
        "version" => vec!["to print the version, run: cpcap --version".to_owned()],
        "upgrade" | "update" => vec![
            "to forecast the upgrades of Shoots, run: cpcap maintain".to_owned(),
            "to find what blocks one, run: cpcap lint --target-kubernetes VERSION".to_owned(),
        ],
        path if is_path(path) => {
            vec![format!("to validate a file, run: cpcap lint {}", quote_path_argument(path))]
        }
        _ => Vec::new(),
    }
}

fn explain_argument(error: &Error, command: &Command) -> Option<String> {
    let argument = read_context(error, ContextKind::InvalidArg)?;
    if error.kind() == ErrorKind::InvalidValue {
        let value = read_context(error, ContextKind::InvalidValue)?;
        let is_input = argument.starts_with("--format ") && (value == "-" || is_path(value));
        return is_input
            .then(|| explain_input(command, value))
            .flatten()
            .map(|hint| format!("-f selects the output format; {hint}"));
    }
    if error.kind() != ErrorKind::UnknownArgument {
        return None;
    }
    let format = find_option(command, "format");
    match argument {
        "--json" => format
            .filter(|option| {
                option.get_possible_values().iter().any(|value| value.matches("json", false))
            })
            .map(|_| "to print JSON, use --format json".to_owned()),
        "--output-format" => {
            format.map(|_| "to select an output format, use --format (-f)".to_owned())
        }
        "--strict" => find_option(command, "deny")
            .map(|_| "to fail on warnings, use --deny warning".to_owned()),
        "--values" => find_option(command, "landscape").map(|_| {
            "to render a chart with values files, run `cpcap init`, or pipe `helm template` into \
             `cpcap lint -`"
                .to_owned()
        }),
        "--filename" | "--file" | "-R" | "--recursive" => explain_input(command, "PATH"),
        "--fix" if command.get_name() == "check" => {
            Some("to fix files, run: cpcap lint --fix".to_owned())
        }
        "--fix" => {
            find_option(command, "write").map(|_| "to edit the files, use --write".to_owned())
        }
        "--write" => find_option(command, "fix").map(|_| "to fix the files, use --fix".to_owned()),
        word if command.get_name() != "check" || word.starts_with('-') => None,
        path if is_path(path) => explain_input(command, path),
        word => Some(format!(
            "to compare with a branch, use --base {word}; to validate a directory, run: cpcap lint {word}",
            word = quote_argument(word)
        )),
    }
}

/// Says how to pass a file or directory to `command`.
fn explain_input(command: &Command, path: &str) -> Option<String> {
    let name = command.get_name();
    let path = quote_path_argument(path);
    if name == "check" {
        return Some(format!(
            "`check` compares the whole repository with --base; to validate files, run: cpcap lint {path}"
        ));
    }
    if name == "diff" {
        return Some("pass both revisions without an option: cpcap diff OLD NEW".to_owned());
    }
    let reads_files = find_option(command, "stdin-filename").is_some();
    let arguments = if command.get_positionals().any(Arg::is_required_set) { " ..." } else { "" };
    reads_files.then(|| {
        format!("pass files and directories without an option: cpcap {name}{arguments} {path}")
    })
}

fn find_option<'c>(command: &'c Command, long: &str) -> Option<&'c Arg> {
    command.get_arguments().find(|option| option.get_long() == Some(long))
}

fn is_path(word: &str) -> bool {
    word.contains(['.', '/'])
}
