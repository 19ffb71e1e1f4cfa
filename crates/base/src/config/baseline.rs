//! Baselines suppress known findings. They are parsed with the manifest parser, so that problems
//! can point at an entry.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;

use crate::finding::Finding;
use crate::source::{FileId, Span};
use crate::yaml::{self, NodeId, NodeValue, Tree, YamlDocument};

/// The baseline format version.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// Identifies a suppressed finding.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "Entry")]
pub struct BaselineEntry {
    /// The file, relative to the baseline.
    pub file: String,
    /// The object's kind.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub kind: String,
    /// The object's namespace.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    /// The object's name.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The rule.
    pub rule: String,
    /// The location: keys, list item names and the value.
    pub at: String,
}

/// A baseline file.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "Written")]
pub struct BaselineFile {
    /// The format version.
    schema_version: u32,
    /// The accepted findings, sorted.
    findings: Vec<CountedEntry>,
}

/// A suppressed finding and its number of occurrences.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "Counted")]
struct CountedEntry {
    #[serde(flatten)]
    entry: BaselineEntry,
    /// The number of identical findings. Default: 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<u64>,
}

/// A loaded baseline.
#[derive(Clone, Debug, Default)]
pub struct Baseline {
    /// The baseline file.
    pub file: FileId,
    /// Each entry with its remaining count and its span.
    pub accepted: BTreeMap<BaselineEntry, (u64, Span)>,
    /// The path of each input file, relative to the baseline.
    pub names: BTreeMap<FileId, String>,
}

/// Rules whose findings were anchored elsewhere in an earlier release. A rule must be added here
/// when its findings move, so that existing baselines keep suppressing them.
const RELOCATED_RULES: &[&str] = &[
    "schema/unknown-kind",
    "shoot/missing-profile",
    "yaml/syntax-error",
    "yaml/unrendered-template",
];

/// The key under which `entry` is accepted. For a relocated rule without an exact match, that is
/// any unused entry of the same file, object and rule.
fn accepted_key(
    accepted: &BTreeMap<BaselineEntry, (u64, Span)>,
    entry: BaselineEntry,
) -> BaselineEntry {
    if !RELOCATED_RULES.contains(&entry.rule.as_str()) || accepted.contains_key(&entry) {
        return entry;
    }
    let unanchored = |entry: &BaselineEntry| BaselineEntry { at: String::new(), ..entry.clone() };
    let first = unanchored(&entry);
    accepted
        .range(&first..)
        .take_while(|(key, _)| unanchored(key) == first)
        .find(|(_, (count, _))| *count > 0)
        .map_or(entry, |(key, _)| key.clone())
}

impl Baseline {
    /// Removes suppressed findings and returns their number. Afterwards, `accepted` holds only
    /// unused entries.
    pub fn remove_accepted(&mut self, findings: &mut Vec<Finding>) -> usize {
        let before = findings.len();
        findings.retain(|finding| {
            let Some(name) = self.names.get(&finding.place.file) else {
                return true;
            };
            let key = accepted_key(&self.accepted, build_entry(finding, name));
            match self.accepted.get_mut(&key) {
                Some((count, _)) if *count > 0 => {
                    *count -= 1;
                    false
                }
                _ => true,
            }
        });
        self.accepted.retain(|_, (count, _)| *count > 0);
        before - findings.len()
    }
}

impl BaselineFile {
    /// Adds `findings` to the entries of a baseline. Also returns how many of its findings are not
    /// among them.
    pub fn extend(previous: &Baseline, findings: &[Finding]) -> (Self, u64) {
        let mut counts = count_entries(findings, &previous.names);
        let mut kept = 0;
        for (entry, (accepted, _)) in &previous.accepted {
            let count = counts.entry(entry.clone()).or_default();
            kept += accepted.saturating_sub(*count);
            *count = (*count).max(*accepted);
        }
        (Self::new(counts), kept)
    }

    fn new(counts: BTreeMap<BaselineEntry, u64>) -> Self {
        let findings = counts
            .into_iter()
            .filter(|(_, count)| *count > 0)
            .map(|(entry, count)| CountedEntry { entry, count: (count > 1).then_some(count) })
            .collect();
        Self { schema_version: SCHEMA_VERSION, findings }
    }
}

/// Builds a baseline from `findings`. `names` maps their files to paths relative to the baseline.
#[must_use]
pub fn accept(findings: &[Finding], names: &BTreeMap<FileId, String>) -> BaselineFile {
    BaselineFile::new(count_entries(findings, names))
}

fn count_entries(
    findings: &[Finding],
    names: &BTreeMap<FileId, String>,
) -> BTreeMap<BaselineEntry, u64> {
    let mut counts = BTreeMap::new();
    for finding in findings {
        if let Some(name) = names.get(&finding.place.file) {
            *counts.entry(build_entry(finding, name)).or_default() += 1;
        }
    }
    counts
}

fn build_entry(finding: &Finding, file: &str) -> BaselineEntry {
    let subject = &finding.subject;
    let or_empty = |text: &Option<String>| text.clone().unwrap_or_default();
    BaselineEntry {
        file: file.to_owned(),
        kind: or_empty(&subject.kind),
        namespace: or_empty(&subject.namespace),
        name: or_empty(&subject.name),
        rule: finding.rule.to_owned(),
        at: finding.anchor.clone(),
    }
}

/// Recognises a baseline by its keys, which no manifest or report has.
#[must_use]
pub fn is_baseline(text: &str) -> bool {
    if !yaml::looks_like_json(text) || !text.contains("\"schemaVersion\"") {
        return false;
    }
    let documents = yaml::read(text);
    let [document] = &documents[..] else {
        return false;
    };
    let tree = &document.tree;
    let entries = tree.root().into_iter().flat_map(|root| tree.entries(root));
    let keys = entries.map(|entry| tree.key(entry.key));
    keys.eq(["schemaVersion", "findings"]) && read(&documents).is_ok()
}

/// Reads the findings that a baseline accepts.
///
/// # Errors
/// Returns the span and a description of the first problem.
pub fn read(
    documents: &[YamlDocument<'_>],
) -> Result<BTreeMap<BaselineEntry, (u64, Span)>, (Span, String)> {
    let expected = "expected a baseline written by `cpcap lint --write-baseline`";
    let (document, root) = documents
        .first()
        .and_then(|document| Some((document, document.tree.root()?)))
        .ok_or_else(|| (Span::default(), expected.to_owned()))?;
    if let Some(problem) = document.problems.iter().find(|problem| problem.kind.rejects()) {
        let message = format!("invalid or truncated JSON; {expected}");
        return Err((problem.span, message));
    }
    let tree = &document.tree;
    let Some(version) = tree.get(root, "schemaVersion") else {
        let start = Span::at(tree.span(root).start as usize);
        return Err((start, expected.to_owned()));
    };
    if tree.value(version.value) != NodeValue::Int(SCHEMA_VERSION.into()) {
        let message =
            format!("only `schemaVersion` {SCHEMA_VERSION} is supported; regenerate the baseline");
        return Err((tree.span(version.value), message));
    }
    let mut accepted = BTreeMap::new();
    let findings = tree.get(root, "findings").map(|entry| entry.value);
    for item in findings.map_or(&[][..], |findings| tree.items(findings)) {
        let count = match tree.get(*item, "count").map(|entry| tree.value(entry.value)) {
            Some(NodeValue::Int(count)) => u64::try_from(count).unwrap_or(0),
            _ => 1,
        };
        let entry = read_entry(tree, *item);
        if entry.file.is_empty() || entry.rule.is_empty() {
            return Err((
                tree.span(*item),
                format!("an entry without `file` or `rule`; {expected}"),
            ));
        }
        let existing = accepted.entry(entry).or_insert((0, tree.span(*item)));
        existing.0 += count;
    }
    Ok(accepted)
}

fn read_entry(tree: &Tree<'_>, item: NodeId) -> BaselineEntry {
    let text = |key: &str| match tree.get(item, key).map(|entry| tree.value(entry.value)) {
        Some(NodeValue::String(text)) => text.to_owned(),
        _ => String::new(),
    };
    BaselineEntry {
        file: text("file"),
        kind: text("kind"),
        namespace: text("namespace"),
        name: text("name"),
        rule: text("rule"),
        at: text("at"),
    }
}
