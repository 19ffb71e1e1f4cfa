//! `cpcap completions`: prints shell completion scripts, and answers the requests that they make.
//!
//! The scripts call cpcap on each Tab, so that they can offer names from the user's profile. These
//! names are untrusted text and must never reach the command line unquoted.

pub(in crate::cli) mod args;
mod bash;
mod candidates;
mod command_line;
mod kubectl;
mod manifests;
mod profile_names;
mod quoting;

use std::ffi::OsString;

use clap::Command;
use clap_complete::env::Shells;
use cpcap_host::{CliResult, Exit, Io};

use args::CompletionsArgs;

/// The scripts set this variable to the name of their shell.
const SHELL_VARIABLE: &str = "CPCAP_COMPLETE";

/// Replacements in the scripts that `clap_complete` generates.
const SCRIPT_PATCHES: [(&str, &str); 6] = [
    // Bash splits words at `=` and `:`. Directly after one, `$2` is empty and would overwrite it.
    (
        "words[COMP_CWORD]=\"$2\"",
        "[[ -z $2 && ${COMP_WORDS[COMP_CWORD]} == [=:]* ]] || words[COMP_CWORD]=\"$2\"",
    ),
    // Only the raw line shows whether the cursor is inside quotes.
    (
        "COMPREPLY=( $( \\",
        "local reply
    reply=$( \\
        _CPCAP_LINE=\"${COMP_LINE:0:COMP_POINT}\" \\",
    ),
    // Unlike an array assignment, `read` does not expand globs in the candidates.
    ("\n    ) )\n", "\n    ) && read -r -a COMPREPLY <<< \"$reply\"\n"),
    // Zsh would escape the `~` of a candidate, so the typed prefix is kept out of the match.
    (
        "        local -a dirs=()",
        "        compset -P '(|--*=)\\~/' && completions=(\"${(@)completions#*\\~/}\")
        local -a dirs=()",
    ),
    // A bare Zsh has not loaded its completion system.
    (
        "\ncompdef ",
        "\n(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i }\ncompdef ",
    ),
    // Zsh would append a space to a candidate that ends with `=`.
    (
        "[[ -n $other ]] && _describe",
        "local -a open=(${(M)other:#*=(|:*)})
        other=(${other:|open})
        [[ -n $open ]] && _describe -V 'values' open -S ''
        [[ -n $other ]] && _describe",
    ),
];

/// Prints the script for a shell. The kubectl plugin registers both of its names but always calls
/// `kubectl-cpcap`, because `cpcap` may not be installed.
pub(in crate::cli) fn run(args: &CompletionsArgs, plugin: bool, io: &mut Io<'_>) -> CliResult {
    let shells = Shells::builtins();
    let Some(shell) = shells.completer(args.shell.name()) else {
        return Ok(Exit::Success);
    };
    let (names, program): (&[&str], &str) =
        if plugin { (&["cpcap", "kubectl-cpcap"], "kubectl-cpcap") } else { (&["cpcap"], "cpcap") };
    for name in names {
        let mut script = Vec::new();
        shell.write_registration(SHELL_VARIABLE, name, name, program, &mut script)?;
        let mut script = String::from_utf8_lossy(&script).into_owned();
        for (original, replacement) in SCRIPT_PATCHES {
            script = script.replace(original, replacement);
        }
        writeln!(io.stdout, "{}", script.trim())?;
    }
    Ok(Exit::Success)
}

/// Prints the candidates if this run is a completion request from a shell or from kubectl.
pub(in crate::cli) fn handle_completion_request(
    args: &[OsString],
    cli: fn() -> Command,
    io: &mut Io<'_>,
) -> Option<CliResult> {
    if let Some(words) = kubectl::parse_request(args) {
        let mut command = candidates::attach_candidates(cli(), &words, words.len() - 1, io);
        let reply = kubectl::complete_last_word(&mut command, words, io);
        let written = reply.and_then(|reply| io.stdout.write_all(reply.as_bytes()));
        return Some(written.map(|()| Exit::Success).map_err(Into::into));
    }
    let shell = (io.env)(SHELL_VARIABLE).filter(|name| !name.is_empty())?;
    let words = args.iter().skip_while(|word| *word != "--").skip(1);
    Some(complete_for_shell(&shell, words.cloned().collect(), cli(), io))
}

fn complete_for_shell(
    name: &str,
    mut words: Vec<OsString>,
    cli: Command,
    io: &mut Io<'_>,
) -> CliResult {
    let shells = Shells::builtins();
    let Some(shell) = shells.completer(name) else {
        io.complain(&format!("unknown shell `{name}` in {SHELL_VARIABLE}"));
        return Ok(Exit::Failure);
    };
    if words.is_empty() {
        return Ok(Exit::Success);
    }
    let cursor = (io.env)("_CLAP_COMPLETE_INDEX").and_then(|index| index.parse().ok());
    let cursor = cursor.unwrap_or(words.len() - 1);
    let reply = if name == "bash" {
        let request = bash::BashRequest::new(words, cursor);
        let mut command = candidates::attach_candidates(cli, &request.words, request.cursor, io);
        request.complete(&mut command, io)?.into_bytes()
    } else {
        let mut command = candidates::attach_candidates(cli, &words, cursor, io);
        // These shells pass the word as it is typed, but match candidates without its quotes.
        if matches!(name, "zsh" | "fish")
            && let Some(word) = words.get_mut(cursor)
        {
            *word = quoting::remove_quotes(&word.to_string_lossy()).0.into();
        }
        let mut reply = Vec::new();
        shell.write_complete(&mut command, words, Some(&io.cwd), &mut reply)?;
        // Zsh, fish and Elvish quote candidates themselves.
        if shell.name() == "powershell" {
            reply = quoting::quote_for_powershell(&String::from_utf8_lossy(&reply)).into_bytes();
        }
        reply
    };
    io.stdout.write_all(&reply)?;
    Ok(Exit::Success)
}
