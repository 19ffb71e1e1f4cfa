//! Shared helpers for the integration tests.
#![allow(dead_code, clippy::unwrap_used, clippy::print_stdout, clippy::disallowed_methods)]

pub mod apply;
pub mod bastion;
pub mod cluster;
pub mod diff;
pub mod errors;
pub mod garden_changes;
pub mod maintenance;
pub mod namespaced;
pub mod nodes;
pub mod provider;
pub mod reading;
pub mod recorded;
pub mod references;
pub mod selection;
pub mod shoot;
pub mod shoot_validation;
pub mod sweep;
pub mod values;
pub mod versions;

use clap::CommandFactory as _;

pub use crate::support::*;

/// The `--format` values of a command, read from its definition so that tests cover new formats.
pub fn formats(command: &str) -> Vec<String> {
    let cpcap = cpcap::cli::Cli::command();
    let found = cpcap
        .find_subcommand(command)
        .and_then(|command| command.get_arguments().find(|arg| *arg.get_id() == "format"));
    let values =
        found.unwrap_or_else(|| panic!("`{command}` has no --format")).get_possible_values();
    assert!(values.len() > 1, "the formats of `{command}`: {values:?}");
    values.iter().map(|value| value.get_name().to_owned()).collect()
}

/// Like [`formats`], but without `others`, which must exist.
pub fn formats_but(command: &str, others: &[&str]) -> Vec<String> {
    let mut formats = formats(command);
    for other in others {
        let at = formats.iter().position(|format| format == other);
        formats.remove(at.unwrap_or_else(|| panic!("`{command}` has no format {other}")));
    }
    formats
}

/// Copies the repository with two landscapes that has this layout.
pub(crate) fn copy_stages(layout: &str) -> Dir {
    let fixture = format!("testdata/fixtures/stages/{layout}");
    let dir = Dir::new();
    for path in files_below(&fixture) {
        let name = path.strip_prefix(root().join(&fixture)).unwrap();
        dir.write(name.to_str().unwrap(), std::fs::read(&path).unwrap());
    }
    dir
}
