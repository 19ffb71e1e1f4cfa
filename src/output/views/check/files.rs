//! The list of changed files in `cpcap check --verbose`.

use super::CheckReport;
use crate::base::sanitize::escape_line;
use crate::base::sort::StableSort as _;
use crate::ops::changed_files::FileDecision;
use crate::output::runner_commands::escape_runner_commands;

impl CheckReport {
    /// Lists each changed file with its decision, starting with those that were not checked.
    pub(crate) fn files_text(&self) -> String {
        let mut files: Vec<_> = self.files.iter().collect();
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
