//! Finds the commands that an output advises, and parses them.

use std::sync::LazyLock;

use clap::CommandFactory;
use regex::Regex;

/// Values for the placeholders that would not parse.
const PLACEHOLDERS: &[(&str, &str)] = &[("KIND", "machine-type"), ("NAME", "shoot")];

/// A command in backticks must be on one line, so that it can be pasted.
static COMMAND: LazyLock<Regex> = LazyLock::new(|| Regex::new("`(cpcap [^`]*)`").unwrap());

pub fn list_advice(output: &str) -> Vec<String> {
    COMMAND.captures_iter(output).map(|found| found[1].to_owned()).collect()
}

/// Panics unless each command in the `output` of `args` parses.
pub fn check_advice(output: &str, args: &[&str]) {
    // The manual and the help also name commands without their arguments.
    let is_manual = |arg: &&str| ["explain", "man", "schema", "help", "--help", "-h"].contains(arg);
    if args.iter().any(is_manual) {
        return;
    }
    for command in list_advice(output) {
        assert!(!command.contains('\n'), "{args:?} breaks the line in `{command}`");
        let words = shlex::split(&command).expect(&command);
        let words = words.iter().map(|word| {
            let value = PLACEHOLDERS.iter().find(|(placeholder, _)| placeholder == word);
            value.map_or(word.as_str(), |(_, value)| value)
        });
        if let Err(error) = cpcap::cli::Cli::command().try_get_matches_from(words)
            && error.use_stderr()
        {
            panic!("{args:?} advises `{command}`, which does not parse: {error}");
        }
    }
}
