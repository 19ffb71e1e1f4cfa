//! The findings of a report, for JSON and for the CI formats of `cpcap lint`.

use cpcap_analysis::source_map::SourceMap;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::{Finding, Severity, Subject};
use cpcap_base::model::object::qualified_name;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_compare::impact::AffectedPool;
use cpcap_compare::verdict::{AssessedItem, Category};
use cpcap_linter::lint::LintOutcome;
use schemars::JsonSchema;
use serde::Serialize;

use crate::findings::FindingFormat;

/// An item of an assessment in the form of a finding.
#[derive(Clone, Debug)]
pub(crate) struct ReportFinding {
    pub category: Category,
    pub fails: bool,
    /// Whether it only says that something was not checked.
    pub is_gap: bool,
    /// Whether it drains or removes nodes.
    pub drains_nodes: bool,
    pub landscape: Option<String>,
    pub risk: Option<RiskKind>,
    /// The qualified names of the Shoots that a risk affects.
    pub shoots: Vec<String>,
    pub finding: Finding,
}

/// An error, a risk or another result of the check.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CheckFindingJson")]
pub(crate) struct FindingJson {
    /// What the finding means for the check.
    category: Category,
    /// Whether it fails the check.
    fails: bool,
    /// The landscape in which it was found.
    landscape: Option<String>,
    /// The name of a rule, or a code that starts with `check/` or `input/`.
    rule: &'static str,
    /// For a risk, the name that the policy uses.
    risk: Option<&'static str>,
    /// For a risk, every affected Shoot as `namespace/name`. Omitted if none is in the input.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    shoots: Vec<String>,
    /// The object that it is about.
    object: Subject,
    /// A file, or the name of a rendered object.
    file: String,
    /// The line, starting at 1.
    line: u32,
    /// The column, starting at 1.
    column: u32,
    /// The description, preceded by the field path if there is one.
    message: String,
    /// How to resolve it.
    help: Option<String>,
    /// The error that it follows from, which should be fixed first.
    #[serde(skip_serializing_if = "Option::is_none")]
    follows: Option<CauseJson>,
}

/// An error that causes another finding.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CheckCauseJson")]
struct CauseJson {
    /// Its rule.
    rule: &'static str,
    /// Its file.
    file: String,
    /// Its line, starting at 1.
    line: u32,
}

impl ReportFinding {
    pub(crate) fn new(category: Category, fails: bool, finding: Finding) -> Self {
        let is_gap = category == Category::Gap;
        Self {
            category,
            fails,
            is_gap,
            drains_nodes: false,
            landscape: None,
            risk: None,
            shoots: Vec::new(),
            finding,
        }
    }

    /// Adds the risk's name, its advice and the Shoots of `pools` to a finding.
    pub(super) fn for_risk(
        item: &AssessedItem<'_>,
        kind: RiskKind,
        pools: &[AffectedPool<'_>],
        mut finding: Finding,
    ) -> Self {
        finding.help = (item.category == Category::Risk).then(|| kind.advice().to_owned());
        Self { risk: Some(kind), ..Self::for_pools(item, pools, finding) }
    }

    /// `pools` are ordered by Shoot.
    pub(super) fn for_pools(
        item: &AssessedItem<'_>,
        pools: &[AffectedPool<'_>],
        finding: Finding,
    ) -> Self {
        let shoots = pools.chunk_by(|a, b| a.at == b.at);
        let shoots = shoots.map(|pools| qualified_name(pools[0].namespace, pools[0].shoot));
        Self { shoots: shoots.collect(), ..Self::new(item.category, item.fails, finding) }
    }

    pub(crate) fn json(&self, sources: &Sources) -> FindingJson {
        let finding = &self.finding;
        // A finding about a whole object has not been traced yet.
        let place = SourceMap::new(sources).trace(finding.place).unwrap_or(finding.place);
        let source = sources.get(place.file);
        let position = source.position(place.span.start);
        FindingJson {
            category: self.category,
            fails: self.fails,
            landscape: self.landscape.clone(),
            rule: finding.rule,
            risk: self.risk.map(RiskKind::code),
            shoots: self.shoots.clone(),
            object: Subject::clone(&finding.subject),
            file: source.name().to_owned(),
            line: position.line,
            column: position.column,
            message: format!("{}{}", finding.relative_prefix(), finding.display_message()),
            help: finding.help.clone(),
            follows: finding.cause.as_ref().map(|cause| {
                let source = sources.get(cause.place.file);
                let line = source.position(cause.place.span.start).line;
                CauseJson { rule: cause.rule, file: source.name().to_owned(), line }
            }),
        }
    }

    fn is_caused_by_change(&self) -> bool {
        matches!(
            self.category,
            Category::Error
                | Category::Risk
                | Category::Denied
                | Category::Accepted
                | Category::Nodes
                | Category::Warning
                | Category::Unanalyzed
        )
    }

    fn annotation(&self, format: FindingFormat, map: &SourceMap<'_>, sources: &Sources) -> Finding {
        let mut finding = Finding { follows: false, ..self.finding.clone() };
        finding.severity = match self.category {
            _ if self.fails => Severity::Error,
            _ if self.is_gap => Severity::Note,
            _ if self.drains_nodes => Severity::Warning,
            Category::Nodes | Category::Note => Severity::Note,
            _ => finding.severity.min(Severity::Warning),
        };
        if matches!(self.category, Category::Existing | Category::Blocker) {
            finding.message += " (already in the base)";
        }
        finding.place = map.trace(finding.place).unwrap_or(finding.place);
        // These services show an annotation in the diff only if it is on a line of the diff.
        let is_shown_in_diff =
            matches!(format, FindingFormat::Github | FindingFormat::Gitlab | FindingFormat::Sarif);
        if is_shown_in_diff
            && self.is_caused_by_change()
            && let Some(line) = map.find_causing_line(&finding)
            && line != finding.place
        {
            finding.message += &format!(" (at {})", sources.place_of(finding.place));
            if line.file != finding.place.file {
                finding.fix = None;
            }
            finding.place = line;
        }
        finding.message.extend(self.landscape.iter().map(|name| format!(" [{name}]")));
        finding
    }
}

/// Converts findings for the CI formats. Exactly those that fail the check are errors.
pub(crate) fn build_annotations(
    findings: &[ReportFinding],
    format: FindingFormat,
    sources: &Sources,
) -> LintOutcome {
    let map = SourceMap::new(sources);
    let findings = findings.iter().map(|finding| finding.annotation(format, &map, sources));
    let mut outcome = LintOutcome::with_findings(findings.collect());
    outcome.findings.stable_sort_by_key(|finding| finding.place);
    outcome.files = outcome.findings.iter().map(|finding| finding.place.file).collect();
    outcome.files.dedup();
    outcome.recount();
    outcome
}
