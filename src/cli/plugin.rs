//! kubectl plugin mode. When invoked as `kubectl-cpcap`, help and error messages say `kubectl
//! cpcap`.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::Path;

use clap::Command;

const NAME: &str = "kubectl cpcap";

/// Whether the program was invoked as `kubectl-cpcap`.
pub(super) fn is_plugin(args: &[OsString]) -> bool {
    let stem =
        args.first().and_then(|program| Path::new(program).file_stem()).and_then(OsStr::to_str);
    stem == Some("kubectl-cpcap")
}

/// Sets the plugin name in usage and version output.
pub(super) fn with_plugin_name(command: Command) -> Command {
    command.bin_name(NAME).display_name(NAME)
}

/// Rewrites the commands in `text`: at the start of a line, after a pipe, and in backticks.
pub(super) fn rename_commands(text: &str) -> String {
    let name = format!("{NAME} ");
    let line = |line: &str| {
        let line = line
            .replace("`cpcap ", &format!("`{name}"))
            .replace("| cpcap ", &format!("| {name}"))
            .replace("Usage: cpcap ", &format!("Usage: {name}"));
        match line.trim_start().strip_prefix("cpcap ") {
            Some(rest) => format!("{}{name}{rest}", &line[..line.len() - line.trim_start().len()]),
            None => line,
        }
    };
    text.split_inclusive('\n').map(line).collect()
}

/// Wraps stderr and rewrites the `cpcap:` prefix and any commands.
pub(super) struct PluginStderr<'a> {
    inner: &'a mut dyn Write,
    line: Vec<u8>,
}

impl<'a> PluginStderr<'a> {
    pub(crate) fn new(inner: &'a mut dyn Write) -> Self {
        Self { inner, line: Vec::new() }
    }
}

impl Write for PluginStderr<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                self.flush()?;
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let line = std::mem::take(&mut self.line);
        let line = String::from_utf8_lossy(&line);
        let line = line
            .strip_prefix("cpcap: ")
            .map_or_else(|| line.to_string(), |rest| format!("{NAME}: {rest}"));
        self.inner.write_all(
            rename_commands(&line.replace(": cpcap ", &format!(": {NAME} "))).as_bytes(),
        )?;
        self.inner.flush()
    }
}

impl Drop for PluginStderr<'_> {
    fn drop(&mut self) {
        // There is nowhere to report a failure to write to stderr.
        drop(self.flush());
    }
}

#[cfg(test)]
mod tests {
    use super::{is_plugin, rename_commands};

    #[test]
    fn the_program_name_selects_plugin_mode() {
        let is = |name: &str| is_plugin(&[name.into()]);
        assert!(is("kubectl-cpcap") && is("/usr/bin/kubectl-cpcap") && is("kubectl-cpcap.exe"));
        assert!(!is("cpcap") && !is("kubectl") && !is_plugin(&[]));
    }

    #[test]
    fn renames_commands_but_not_prose() {
        assert_eq!(
            rename_commands("  cpcap lint p.yaml\ncpcap says\n"),
            "  kubectl cpcap lint p.yaml\nkubectl cpcap says\n"
        );
        assert_eq!(
            rename_commands("x | cpcap lint -, see `cpcap rules`"),
            "x | kubectl cpcap lint -, see `kubectl cpcap rules`"
        );
        assert_eq!(rename_commands("what cpcap does"), "what cpcap does");
    }
}
