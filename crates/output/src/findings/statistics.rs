//! `--statistics`: how many findings each rule has, and how many of them have a fix.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io::{self, Write};

use cpcap_base::finding::{Finding, Severity};
use cpcap_base::sort::StableSort as _;
use cpcap_linter::lint::{Fixable, LintOutcome};
use schemars::JsonSchema;
use serde::Serialize;

use crate::findings::{FindingDisplayOptions, describe_fixable};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

/// The number of findings for one rule.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonCount")]
pub(super) struct RuleCount<'a> {
    /// The rule, `group/name`.
    rule: &'a str,
    /// The severity.
    #[schemars(with = "String", extend("enum" = ["error", "warning", "note"]))]
    severity: Severity,
    /// The number of findings.
    count: usize,
    /// The number of findings that have a fix.
    fixable: Fixable,
}

/// Counts findings per rule, sorted by descending count and then by name.
pub(super) fn count_by_rule(findings: &[Finding]) -> Vec<RuleCount<'_>> {
    let mut rules: BTreeMap<(&str, Reverse<Severity>), Vec<&Finding>> = BTreeMap::new();
    for finding in findings {
        rules.entry((finding.rule, Reverse(finding.severity))).or_default().push(finding);
    }
    let mut counts: Vec<RuleCount<'_>> = rules
        .into_iter()
        .map(|((rule, Reverse(severity)), findings)| RuleCount {
            rule,
            severity,
            count: findings.len(),
            fixable: Fixable::from_findings(findings.iter().copied()),
        })
        .collect();
    counts.stable_sort_by_key(|total| Reverse(total.count));
    counts
}

pub(super) fn write(
    outcome: &LintOutcome,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let counts = count_by_rule(&outcome.findings);
    if counts.is_empty() {
        return Ok(());
    }
    let mut table = DocumentTable {
        padding: (0, 2),
        ..DocumentTable::new(["Rule", "Findings", "Severity", "Fix"], ColumnWidths::Natural)
    };
    for total in &counts {
        table.row([
            TableCell::from(total.rule),
            TableCell::from(total.count.to_string()),
            TableCell::new(total.severity.as_str(), TextStyle::for_severity(total.severity)),
            TableCell::from(describe_fixable(total.fixable).unwrap_or_default()),
        ]);
    }
    let mut document = Document::default();
    document.push(DocumentBlock::Table(table));
    if !options.quiet {
        document.blank();
    }
    options.print(&document, out)
}
