//! Builds advised commands from the parsed arguments of the current call.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::parser::ValueSource;
use clap::{ArgMatches, Command};
use cpcap_base::advice::{Advice, CallArguments};

/// The options that decide which objects a command sees, and how the server treats them.
const INPUT_OPTIONS: [&str; 21] = [
    "profile",
    "profile-name",
    "all-profiles",
    "with",
    "landscape",
    "stored",
    "live",
    "context",
    "namespace",
    "machine-catalog",
    "config",
    "no-config",
    "no-ignore",
    "max-file-size",
    "render",
    "allow-remote",
    "gardener-version",
    "feature-gate",
    "provider-rules",
    "preview",
    "now",
];

/// With more paths than this, as from a shell's glob or a git hook, advice names their directory.
const MAX_PATHS: usize = 4;

#[derive(Debug)]
pub(super) struct ParsedCall {
    pub command: String,
    pub matches: ArgMatches,
    /// Building this takes longer than most commands, so only advice does it.
    pub commands: LazyLock<Command>,
}

impl CallArguments for ParsedCall {
    fn advise(&self, command: &str, paths: &[PathBuf]) -> Advice {
        let mut advice = Advice::new(command);
        let (Some(current), Some(target)) =
            (self.commands.find_subcommand(&self.command), self.commands.find_subcommand(command))
        else {
            return advice;
        };
        if target.get_positionals().next().is_some() {
            for path in shorten_paths(paths) {
                advice = advice.path(&path.to_string_lossy());
            }
        }
        for name in INPUT_OPTIONS {
            let is_named = |option: &&clap::Arg| option.get_long() == Some(name);
            let Some(option) = current.get_arguments().find(is_named) else { continue };
            let id = option.get_id().as_str();
            if self.matches.value_source(id) != Some(ValueSource::CommandLine)
                || target.get_arguments().find(is_named).is_none()
            {
                continue;
            }
            if !option.get_action().takes_values() {
                advice = advice.flag(name);
                continue;
            }
            for value in self.matches.get_raw(id).into_iter().flatten() {
                advice = advice.add_option(name, vec![value.to_string_lossy().into_owned()]);
            }
        }
        advice
    }
}

fn shorten_paths(paths: &[PathBuf]) -> Vec<&Path> {
    if paths.len() <= MAX_PATHS {
        return paths.iter().map(PathBuf::as_path).collect();
    }
    let contains_all = |directory: &&Path| paths.iter().all(|path| path.starts_with(directory));
    let directory = paths[0].ancestors().find(contains_all);
    directory.filter(|path| !path.as_os_str().is_empty()).into_iter().collect()
}
