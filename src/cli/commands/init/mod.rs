//! `cpcap init`: creates a configuration file.

pub(in crate::cli) mod args;

use std::io;

use crate::analysis::messages::pluralize;
use crate::base::config::file::NAME;
use crate::host::disk;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::sources::landscapes::propose_landscapes;

use args::InitArgs;

const MAX_REMARKS: usize = 10;
const TEMPLATE: &str = include_str!("template.yaml");

pub(in crate::cli) fn run(args: &InitArgs, io: &mut Io<'_>) -> CliResult {
    let exists = || {
        CliError::usage(format!("{NAME} already exists; run `cpcap config` to see its settings"))
    };
    if io.cwd.join(NAME).symlink_metadata().is_ok() {
        return Err(exists());
    }
    let proposal = propose_landscapes(&io.cwd, io);
    let mut settings = proposal.inputs;
    if let Some(missing) = proposal.missing {
        settings += &format!(
            "# Only part of a landscape is here, so `cpcap check` lists what it cannot check.\n\
             # For a complete check, name an export of the live objects instead: `stored: live.yaml`.\n\
             check:\n  allow-missing: [{missing}]\n"
        );
    }
    if proposal.has_production_shoots {
        if proposal.missing.is_none() {
            settings += "check:\n";
        }
        settings += "  # Removing a pool or a Shoot, or hibernating it, is a risk for these Shoots.\n  \
                     protect: {purposes: [production]}\n";
    }
    let mut text = TEMPLATE.to_owned();
    if !settings.is_empty() {
        text += &format!("\n# Proposed from the contents of this directory.\n{settings}");
    }
    match disk::create_new(&io.cwd.join(NAME), text.as_bytes()) {
        Ok(()) => {}
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => return Err(exists()),
        Err(error) => {
            return Err(CliError::usage(format!(
                "cannot write {NAME}: {}",
                disk::describe_io_error(&error)
            )));
        }
    }
    if !args.quiet {
        writeln!(io.stdout, "wrote {NAME}")?;
        if !settings.is_empty() {
            write!(io.stdout, "\nReview the proposed settings:\n\n{settings}")?;
        }
        if !proposal.has_objects {
            io.complain(
                "warning: cpcap sees no CloudProfile, NamespacedCloudProfile or Shoot here, so `cpcap \
                 check` has nothing to validate; commit rendered manifests, or list their sources \
                 under `landscapes`",
            );
        }
        for warning in &proposal.warnings {
            io.complain(&format!("warning: {warning}"));
        }
        for remark in proposal.remarks.iter().take(MAX_REMARKS) {
            io.complain(&format!("note: {remark}"));
        }
        if let Some(omitted @ 1..) = proposal.remarks.len().checked_sub(MAX_REMARKS) {
            io.complain(&format!(
                "note: the same applies to {}",
                pluralize(omitted, "more source")
            ));
        }
    }
    Ok(Exit::Success)
}
