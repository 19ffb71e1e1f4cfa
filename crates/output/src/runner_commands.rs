//! Keeps CI runners from executing manifest text that appears in a job log.
//!
//! GitHub Actions recognizes `##[name]` anywhere in a line and `::name::` at its start. Azure
//! Pipelines recognizes `##vso[name]`. Escaping them, unlike `::stop-commands::`, works on every
//! runner and adds no lines to redirected output.

/// Inserts a backslash into each runner command. Call this after wrapping the text.
pub fn escape_runner_commands(text: String) -> String {
    if !text.contains("##") && !text.contains("::") {
        return text;
    }
    let escape_line = |line: &str| {
        let line = line.replace("##[", "##\\[").replace("##vso[", "##vso\\[");
        match line.trim_start().strip_prefix("::") {
            Some(rest) if rest.contains("::") => line.replacen("::", "\\::", 1),
            _ => line,
        }
    };
    text.split_inclusive('\n').map(escape_line).collect()
}
