//! The list of changed files in `cpcap check --verbose` and in JSON.

use cpcap_base::sanitize::escape_line;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::changed_files::{ChangedFile, Evidence, FileRole, Reach};
use schemars::JsonSchema;
use serde::Serialize;

use super::CheckReport;
use crate::runner_commands::escape_runner_commands;

/// What the check did with a changed file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum FileDecision {
    /// It may affect a Gardener object, but its effect is unknown.
    Unchecked,
    /// It is an input of a checked source, or of the check itself.
    Checked,
    /// Nothing connects it to a Gardener object.
    Unrelated,
}

/// A file that was added, modified or deleted.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "ChangedFile")]
pub(super) struct ChangedFileJson {
    /// The path, relative to the working directory.
    path: String,
    /// What the check did with it.
    decision: FileDecision,
    /// The reason for the decision.
    reason: String,
    /// Whether it has a Gardener object, or is a template, patch or value that one is made from.
    feeds_objects: bool,
}

impl ChangedFileJson {
    pub(super) fn new(file: &ChangedFile) -> Self {
        let (decision, reason) = match &file.reach {
            Reach::Reached(role) => (FileDecision::Checked, describe_role(role)),
            Reach::Unreached(obstacle) => (FileDecision::Unchecked, obstacle.to_string()),
            Reach::Unrelated(evidence) => (FileDecision::Unrelated, describe_evidence(evidence)),
        };
        Self { path: file.path.clone(), decision, reason, feeds_objects: file.feeds_objects() }
    }
}

fn describe_role(role: &FileRole) -> String {
    match role {
        FileRole::Manifest => "contains Gardener objects".to_owned(),
        FileRole::RendererInput { target, .. } => format!("is an input of `{target}`"),
        FileRole::DeployerInput { .. } => "is an input of a deployer".to_owned(),
        FileRole::Neighbor => "contains an object that Shoots depend on".to_owned(),
        FileRole::Settings => "configures the check".to_owned(),
    }
}

fn describe_evidence(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Excluded => "is excluded, or is named on the command line".to_owned(),
        Evidence::Documentation => "is documentation".to_owned(),
        Evidence::Formatting => "changes only in comments or formatting".to_owned(),
        Evidence::OtherKinds => "has no Gardener object of its own".to_owned(),
        Evidence::AllRendered => "is not an input of any Gardener object".to_owned(),
        Evidence::TemplatesAllowed => {
            "is not an input of a rendered object, and templates are allowed".to_owned()
        }
        Evidence::OutOfScope(Some(name)) => format!("is not an input of the landscape `{name}`"),
        Evidence::OutOfScope(None) => "belongs to no landscape".to_owned(),
    }
}

impl CheckReport {
    /// Lists each changed file with its decision, starting with those that were not checked.
    pub fn files_text(&self) -> String {
        let mut files: Vec<_> = self.files.iter().map(ChangedFileJson::new).collect();
        files.stable_sort_by_key(|file| file.decision);
        let mut text = "\nChanged files\n".to_owned();
        for file in &files {
            let decision = match file.decision {
                FileDecision::Unchecked => "unchecked",
                FileDecision::Checked => "checked",
                FileDecision::Unrelated => "unrelated",
            };
            let line = format!("  {decision:<9}  {} {}", file.path, file.reason);
            text += &escape_line(&line);
            text.push('\n');
        }
        if files.is_empty() {
            text += "  none\n";
        }
        escape_runner_commands(text)
    }
}
