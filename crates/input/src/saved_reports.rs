//! Recognizes the reports of earlier runs. They name manifests, and would otherwise pass for scripts.

use std::fs;
use std::path::Path;

use cpcap_base::yaml::decode_text;
use serde_json::Value;

use crate::inputs::has_manifest_extension;
use crate::repository::FileTree;

/// Lists the reports that git does not track, and that therefore cannot come from a pull request.
pub fn list_saved_reports(tree: &FileTree, base: &FileTree) -> Vec<String> {
    let untracked = tree
        .files_in("")
        .into_iter()
        .filter(|path| tree.is_untracked(path) && !base.contains(path));
    let reports =
        untracked.filter(|path| is_saved_report(&tree.root.join(path), tree.max_file_size));
    reports.map(str::to_owned).collect()
}

pub fn is_saved_report(path: &Path, max_size: u64) -> bool {
    let is_readable = path.metadata().is_ok_and(|file| file.is_file() && file.len() <= max_size);
    let bytes = if is_readable { fs::read(path).ok() } else { None };
    let Some(text) = bytes.and_then(|bytes| decode_text(bytes).ok()) else {
        return false;
    };
    match serde_json::from_str(&text) {
        Ok(json) => is_json_report(&json),
        Err(_) => !has_manifest_extension(path) && is_text_report(&text),
    }
}

fn is_json_report(json: &Value) -> bool {
    let is_code_quality =
        |issues: &Vec<Value>| issues.iter().all(|issue| issue["check_name"].is_string());
    json["schemaVersion"].is_number() && json["findings"].is_array()
        || json["runs"][0]["tool"]["driver"]["name"] == "cpcap"
        || json.as_array().is_some_and(is_code_quality)
}

fn is_text_report(text: &str) -> bool {
    let first_line = text.lines().next().unwrap_or_default();
    let is_compact =
        [": error[", ": warning[", ": note["].iter().any(|level| first_line.contains(level));
    let is_markup = text.starts_with('<')
        && (text.contains(r#"name="generator" content="cpcap "#)
            || text.contains(r#"<testsuites name="cpcap""#));
    is_compact
        || is_markup
        || ["✓ ", "! ", "✗ ", "::group::"].iter().any(|start| text.starts_with(start))
}
