//! `cpcap init`: creates a configuration file.

pub(in crate::cli) mod args;

use std::io;

use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_base::config::file::NAME;
use cpcap_host::disk;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::landscapes::{Proposal, propose_landscapes};

use args::InitArgs;

const MAX_REMARKS: usize = 10;
const TEMPLATE: &str = include_str!("template.yaml");
const POLICY_COMMENT: &str =
    "# The policy of `cpcap check`: minimum notice for forced upgrades, and accepted risks.\n";
const POLICY_EXAMPLES: &str = "\
#  forced-upgrade-days: 14
#  accept:
#  - {risk: artifactChanged, shoots: [garden-shop/*], until: 2027-01-31, reason: Rebuilt AMI}
";

pub(in crate::cli) fn run(args: &InitArgs, io: &mut Io<'_>) -> CliResult {
    let exists = || {
        CliError::usage(format!("{NAME} already exists; run `cpcap config` to see its settings"))
    };
    if io.cwd.join(NAME).symlink_metadata().is_ok() {
        return Err(exists());
    }
    let proposal = propose_landscapes(&io.cwd, io)?;
    let policy = format_policy(&proposal);
    let settings = format!("{}{}", proposal.inputs, policy.as_deref().unwrap_or_default());
    let text = format_file(&proposal.inputs, policy.as_deref().unwrap_or("#check:\n"));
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
        if !proposal.templates.is_empty() {
            io.complain(&format!(
                "warning: cpcap cannot evaluate {}. To have the resulting objects checked, render \
                 them and use `cpcap check --rendered OLD NEW`. If they are never deployed, use `exclude`",
                join_truncated(&proposal.templates, MAX_REMARKS, MAX_REMARKS)
            ));
        } else if !proposal.has_objects {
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

/// Combines the examples with the proposed settings. No key appears twice, so any example can be
/// uncommented.
fn format_file(inputs: &str, policy: &str) -> String {
    let mut paragraphs: Vec<&str> = TEMPLATE.trim_end().split("\n\n").collect();
    let proposed = format!("# Proposed from the contents of this directory.\n{inputs}");
    if let Some((key, _)) = inputs.split_once(':') {
        let example = format!("#{key}:");
        paragraphs.retain(|paragraph| !paragraph.lines().any(|line| line.starts_with(&example)));
        paragraphs.push(proposed.trim_end());
    }
    format!("{}\n\n{POLICY_COMMENT}{policy}{POLICY_EXAMPLES}", paragraphs.join("\n\n"))
}

/// Returns the `check` section. A setting that lets a harmful change pass on a guess is a comment.
fn format_policy(proposal: &Proposal) -> Option<String> {
    let mut lines = describe_missing_input(proposal);
    if !proposal.create_only.is_empty() {
        lines.extend([
            "# These look like examples or test clusters. If their Shoots are created anew for every"
                .to_owned(),
            "# run, validate each edit as a new Shoot. A downgrade then passes.".to_owned(),
            format!("#create-only: [{}]", proposal.create_only.join(", ")),
        ]);
    }
    if proposal.has_production_shoots {
        lines.extend([
            "# Removing a pool or a Shoot, or hibernating it, is a risk for these Shoots."
                .to_owned(),
            "# With `exposure`, so is dropping the ACL or changing a login audience.".to_owned(),
            "protect: {purposes: [production], exposure: true}".to_owned(),
        ]);
    }
    (!lines.is_empty()).then(|| format!("check:\n  {}\n", lines.join("\n  ")))
}

/// Returns the lines of `allow-missing`.
fn describe_missing_input(proposal: &Proposal) -> Vec<String> {
    let mut comments = Vec::new();
    let mut allowed = Vec::new();
    if proposal.missing.profiles {
        comments.extend([
            "# This repository has no CloudProfiles. A change that depends on them passes with `?`.",
            "# For a complete check, remove this exception and run it with --live or --stored FILE.",
        ]);
        allowed.push("profiles");
    }
    if !proposal.templates.is_empty() {
        comments.extend([
            "# With `templates`, an edit to a template that cpcap cannot evaluate passes with `?`.",
            "# An edit to a file that such a template reads may go unnoticed.",
        ]);
        allowed.push("templates");
    }
    if proposal.missing.shoots {
        comments.extend([
            "# This repository has no Shoots, so removing or replacing what they may use fails, unless",
            "# you supply the live Shoots. The report prints an item for `accept` that lets it pass.",
            "# The setting `allow-missing: [shoots]` would let any such change pass with `?`.",
        ]);
    }
    let mut lines: Vec<String> = comments.into_iter().map(str::to_owned).collect();
    if !allowed.is_empty() {
        lines.push(format!("allow-missing: [{}]", allowed.join(", ")));
    }
    lines
}
