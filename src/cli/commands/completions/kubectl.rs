//! The completion protocol for kubectl plugins.
//!
//! kubectl runs `kubectl_complete-cpcap` with the words after the plugin name, the last of which is
//! incomplete. It expects one `CANDIDATE<tab>DESCRIPTION` per line, followed by `:DIRECTIVES`.

use std::ffi::{OsStr, OsString};
use std::io;
use std::path::Path;

use clap::Command;
use clap_complete::engine;
use cpcap_host::Io;

use crate::cli::commands::completions::quoting::is_plain;

const PROGRAM_NAME: &str = "kubectl_complete-cpcap";
/// Directive: do not append a space.
const NO_SPACE: u8 = 2;
/// Directive: do not fall back to file names. cpcap offers them where they are valid.
const NO_FILES: u8 = 4;

/// Returns the command line to complete if the program was invoked by kubectl's completion.
pub(super) fn parse_request(args: &[OsString]) -> Option<Vec<OsString>> {
    let (program, words) = args.split_first()?;
    let stem = Path::new(program).file_stem().and_then(OsStr::to_str);
    (stem == Some(PROGRAM_NAME)).then(|| {
        std::iter::once("cpcap".into())
            .chain(words.iter().cloned())
            .chain(words.is_empty().then(OsString::new))
            .collect()
    })
}

/// Returns the reply with the candidates for the last word.
pub(super) fn complete_last_word(
    command: &mut Command,
    words: Vec<OsString>,
    io: &Io<'_>,
) -> io::Result<String> {
    let index = words.len() - 1;
    // kubectl wants only the value of `--flag=value`.
    let last = words[index].to_string_lossy().into_owned();
    let prefix = match last.find('=') {
        Some(index) if last.starts_with('-') => last[..=index].to_owned(),
        _ => String::new(),
    };
    let candidates = engine::complete(command, words, index, Some(&io.cwd))?;
    let mut reply = String::new();
    let mut incomplete = !candidates.is_empty();
    for candidate in &candidates {
        let value = candidate.get_value().to_string_lossy();
        let value = value.strip_prefix(prefix.as_str()).unwrap_or(&value);
        // kubectl's own scripts process the candidates, and we cannot know how they quote them.
        if !value.chars().all(|c| is_plain(c) || c == '~' || c == std::path::MAIN_SEPARATOR) {
            continue;
        }
        incomplete &= value.ends_with(['=', '/']);
        reply.push_str(value);
        if let Some(help) = candidate.get_help() {
            let help = help.to_string();
            reply.push('\t');
            reply.push_str(help.lines().next().unwrap_or_default());
        }
        reply.push('\n');
    }
    reply.push_str(&format!(":{}\n", NO_FILES | if incomplete { NO_SPACE } else { 0 }));
    Ok(reply)
}
