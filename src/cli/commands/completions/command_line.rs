//! Extracts the context for completion from a partial command line.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Instant;

use clap::{Arg, Command};
use cpcap_base::model::time::Time;
use cpcap_host::Io;

use crate::cli::commands::completions::quoting::remove_quotes;

/// A command line that is being completed.
pub(super) struct CommandLine {
    /// The positional arguments of the subcommand, except for the word at the cursor.
    pub positionals: Vec<String>,
    /// The long name and the value of each option.
    options: Vec<(String, String)>,
    /// The word at the cursor.
    current: String,
    /// The value of `CPCAP_PROFILE`.
    default_profiles: String,
    /// The value of `PATH`.
    pub search_path: Option<String>,
    pub started: Instant,
    pub cwd: PathBuf,
    pub now: Time,
}

impl CommandLine {
    pub(crate) fn parse(cli: &Command, words: &[OsString], cursor: usize, io: &Io<'_>) -> Self {
        // Some shells pass words as typed, others remove the quotes.
        let text = |word: &OsString| match word.to_string_lossy() {
            path if io.cwd.join(word).exists() => path.into_owned(),
            typed => remove_quotes(&typed).0,
        };
        let mut line = Self {
            positionals: Vec::new(),
            options: Vec::new(),
            current: words.get(cursor).map(text).unwrap_or_default(),
            default_profiles: (io.env)("CPCAP_PROFILE").unwrap_or_default(),
            search_path: (io.env)("PATH"),
            started: Instant::now(),
            cwd: io.cwd.clone(),
            now: io.now,
        };
        let Some(command) = words.get(1).and_then(|name| cli.find_subcommand(name)) else {
            return line;
        };
        let mut words = words.iter().map(text).enumerate().skip(2);
        while let Some((index, word)) = words.next() {
            if let Some((option, attached)) = find_option(command, &word) {
                let value =
                    attached.map(|value| (index, value.to_owned())).or_else(|| words.next());
                if let Some((_, value)) = value.filter(|(index, _)| *index != cursor) {
                    line.options.push((
                        option.get_long().unwrap_or_default().to_owned(),
                        expand_word(value, io),
                    ));
                }
            } else if index != cursor && !word.starts_with('-') {
                line.positionals.push(expand_word(word, io));
            }
        }
        line
    }

    /// Returns the values of the option with this long name.
    pub(crate) fn values(&self, option: &str) -> Vec<&str> {
        let matching = self.options.iter().filter(|(name, _)| name == option);
        matching.map(|(_, value)| value.as_str()).collect()
    }

    /// Returns the items of the comma-separated list at the cursor. The last one is incomplete.
    pub(crate) fn current_list(&self) -> Vec<&str> {
        let attached = self.current.strip_prefix("--").and_then(|option| option.split_once('='));
        attached.map_or(self.current.as_str(), |(_, value)| value).split(',').collect()
    }

    /// Returns the paths to read profiles from: those on the command line, those in `CPCAP_PROFILE`,
    /// or the current directory.
    pub(crate) fn profile_paths(&self, positional_paths: &[String]) -> Vec<PathBuf> {
        let named = positional_paths.iter().map(String::as_str).chain(self.values("profile"));
        let mut paths: Vec<PathBuf> = named
            .map(|path| self.cwd.join(path))
            .filter(|path| path.is_file() || path.is_dir())
            .collect();
        if paths.is_empty() {
            paths.extend(
                std::env::split_paths(&self.default_profiles)
                    .filter(|path| !path.as_os_str().is_empty()),
            );
        }
        if paths.is_empty() {
            paths.push(PathBuf::from("."));
        }
        let context = self.values("with").into_iter().map(|path| self.cwd.join(path));
        paths.extend(context.filter(|path| path.is_file()));
        paths
    }
}

/// Shells expand `~/`, `$NAME` and `${NAME}` only when they run the command.
fn expand_word(word: String, io: &Io<'_>) -> String {
    if io.cwd.join(&word).exists() {
        return word;
    }
    let word = word.strip_prefix("~/").map_or_else(|| word.clone(), |path| format!("$HOME/{path}"));
    let mut parts = word.split('$');
    let mut expanded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(part.len());
        let braced = part.strip_prefix('{').and_then(|rest| rest.split_once('}'));
        let (name, rest) = braced.unwrap_or_else(|| part.split_at(end));
        match (io.env)(name) {
            Some(value) => expanded.extend([value.as_str(), rest]),
            None => expanded.extend(["$", part]),
        }
    }
    expanded
}

/// If `word` is an option that takes a value, returns it with the value that is attached to it.
fn find_option<'a>(command: &'a Command, word: &'a str) -> Option<(&'a Arg, Option<&'a str>)> {
    let mut options = command
        .get_arguments()
        .filter(|arg| arg.get_action().takes_values() && !arg.is_require_equals_set());
    if let Some(long) = word.strip_prefix("--") {
        let (name, value) =
            long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
        return Some((options.find(|arg| arg.get_long() == Some(name))?, value));
    }
    let mut rest = word.strip_prefix('-')?.chars();
    let short = rest.next()?;
    let value = Some(rest.as_str().trim_start_matches('=')).filter(|value| !value.is_empty());
    Some((options.find(|arg| arg.get_short() == Some(short))?, value))
}
