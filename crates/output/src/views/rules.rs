//! The rule table of `cpcap rules`.

use comfy_table::presets::ASCII_MARKDOWN;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_base::finding::Severity;
use cpcap_linter::rules::{Rule, find_diagnostic_kind};
use cpcap_linter::rules::{RuleRole, role};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap rules --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct RuleList<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The rules, by group.
    rules: Vec<JsonRule<'a>>,
}

/// A rule.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonRule<'a> {
    /// `group/name`
    name: &'a str,
    /// The source of the requirement, such as static validation or a provider webhook.
    origin: &'a str,
    /// The default severity.
    severity: &'a str,
    /// A one-line description.
    summary: &'a str,
    /// The cpcap version that introduced the rule.
    since: &'a str,
    /// The path of the rule's documentation, relative to the repository root.
    docs: String,
}

/// The rules as a table.
pub fn render_table(rules: &[&Rule]) -> Document {
    let mut table =
        DocumentTable::new(["Rule", "Origin", "Severity", "Description"], ColumnWidths::Within);
    for rule in rules {
        let severity =
            TableCell::new(rule.severity.as_str(), TextStyle::for_severity(rule.severity));
        table.row([rule.name.into(), rule.origin.as_str().into(), severity, rule.summary.into()]);
    }
    let mut document = Document::default();
    document.push(DocumentBlock::Table(table));
    document
}

/// Returns one rule name per line.
#[must_use]
pub fn names(rules: &[&Rule]) -> String {
    rules.iter().map(|rule| format!("{}\n", rule.name)).collect()
}

/// The rules as a Markdown table that links to their pages, relative to `docs/`.
#[must_use]
pub fn markdown(rules: &[&Rule]) -> String {
    let mut table = comfy_table::Table::new();
    table.load_style(ASCII_MARKDOWN);
    table.set_header(["Rule", "Origin", "Severity", "Verdict", "Description"]);
    for rule in rules {
        let link = format!("[`{0}`](rules/{0}.md)", rule.name);
        let summary = rule.summary.replace('|', "\\|");
        table.add_row([
            link.as_str(),
            rule.origin.as_str(),
            rule.severity.as_str(),
            name_verdict(rule),
            summary.as_str(),
        ]);
    }
    format!("{table}\n")
}

/// The best verdict of a change that adds a warning of the rule.
fn name_verdict(rule: &Rule) -> &'static str {
    let kind = find_diagnostic_kind(rule.name);
    match rule.severity {
        Severity::Warning if role(rule.name) == Some(RuleRole::Harm) => "`✗`",
        Severity::Warning if matches!(kind, DiagnosticKind::Gap(_)) => "`?`",
        Severity::Warning if kind.rules_out_tick() => "`!`",
        Severity::Warning => "`✓`",
        Severity::Error | Severity::Note => "",
    }
}

/// Builds the JSON output.
#[must_use]
pub fn json(rules: &[&'static Rule]) -> RuleList<'static> {
    let rules = rules.iter().map(|rule| JsonRule {
        name: rule.name,
        origin: rule.origin.as_str(),
        severity: rule.severity.as_str(),
        summary: rule.summary,
        since: rule.since,
        docs: format!("docs/rules/{}.md", rule.name),
    });
    RuleList { schema_version: SCHEMA_VERSION, rules: rules.collect() }
}
