//! Writes SARIF 2.1.0 for code scanning services, with rule metadata, fingerprints, related
//! locations and fixes.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::{self, Write};

use cpcap_base::finding::{ErrorType, Finding, Fix, Origin, Severity, Subject};
use cpcap_base::manual::rule_url;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{Place, Source, Sources, Span};
use cpcap_linter::lint::LintOutcome;
use cpcap_linter::rules::{self, Rule};
use serde::Serialize;

use super::printable_fixes::PrintableFixes;
use crate::findings::checkout::has_drive;
use crate::findings::codes::describe_code;
use crate::findings::fingerprint::compute_fingerprints;
use crate::findings::line_hash::LineHashes;
use crate::findings::origins::{locate_in_repository, name_file};
use crate::findings::{FindingDisplayOptions, full_message, select_most_severe};
use crate::json;

const SCHEMA: &str =
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";
/// The fingerprint key. Increment the version if the computation changes.
const FINGERPRINT: &str = "cpcap/v1";
/// GitHub rejects a run with more results.
const MAX_RESULTS: usize = 25_000;
/// The conventional base ID for the checkout root.
const ROOT: &str = "%SRCROOT%";

#[derive(Serialize)]
struct SarifLog<'a> {
    #[serde(rename = "$schema")]
    schema: &'static str,
    version: &'static str,
    runs: [SarifRun<'a>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifRun<'a> {
    tool: Tool,
    column_kind: &'static str,
    original_uri_base_ids: BTreeMap<&'static str, UriBase>,
    results: Vec<SarifResult<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    invocations: Option<[Invocation; 1]>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Invocation {
    execution_successful: bool,
    tool_execution_notifications: [Notification; 1],
}

#[derive(Serialize)]
struct Notification {
    message: SarifMessage,
}

/// Describes a base ID. The URI is omitted, because it would leak a local path and vary between
/// runs.
#[derive(Serialize)]
struct UriBase {
    description: SarifMessage,
}

#[derive(Serialize)]
struct Tool {
    driver: Driver,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Driver {
    name: &'static str,
    semantic_version: &'static str,
    rules: Vec<RuleDescriptor>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct RuleDescriptor {
    id: &'static str,
    short_description: SarifMessage,
    full_description: SarifMessage,
    help: RuleHelp,
    #[serde(skip_serializing_if = "Option::is_none")]
    help_uri: Option<String>,
    default_configuration: RuleConfiguration,
    properties: Tags,
}

#[derive(Serialize)]
struct SarifMessage {
    #[serde(serialize_with = "serialize_message")]
    text: String,
}

impl From<String> for SarifMessage {
    fn from(text: String) -> Self {
        Self { text }
    }
}

/// Escapes placeholders and embedded links (SARIF 2.1.0, sections 3.11.5 and 3.11.6).
fn serialize_message<S: serde::Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&text.replace('{', "{{").replace('}', "}}").replace("](", "] ("))
}

#[derive(Serialize)]
struct RuleHelp {
    text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    markdown: Option<&'static str>,
}

#[derive(Serialize)]
struct RuleConfiguration {
    /// cpcap's severities have the same names as SARIF levels.
    level: Severity,
}

#[derive(Serialize)]
struct Tags {
    tags: BTreeSet<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifResult<'a> {
    rule_id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule_index: Option<usize>,
    level: Severity,
    message: SarifMessage,
    locations: [SarifLocation<'a>; 1],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    related_locations: Vec<SarifLocation<'a>>,
    partial_fingerprints: BTreeMap<&'static str, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    fixes: Vec<SarifFix<'a>>,
    properties: ResultProperties<'a>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifLocation<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<usize>,
    physical_location: PhysicalLocation,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    logical_locations: Vec<LogicalLocation<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<SarifMessage>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PhysicalLocation {
    artifact_location: ArtifactLocation,
    region: SarifRegion,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ArtifactLocation {
    uri: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    uri_base_id: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifRegion {
    start_line: u32,
    start_column: u32,
    end_line: u32,
    end_column: u32,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct LogicalLocation<'a> {
    fully_qualified_name: &'a FieldPath,
    kind: &'static str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifFix<'a> {
    description: SarifMessage,
    artifact_changes: [SarifArtifactChange<'a>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifArtifactChange<'a> {
    artifact_location: ArtifactLocation,
    replacements: Vec<Replacement<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Replacement<'a> {
    deleted_region: SarifRegion,
    inserted_content: InsertedContent<'a>,
}

#[derive(Serialize)]
struct InsertedContent<'a> {
    text: &'a str,
}

/// Finding properties without a SARIF equivalent.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ResultProperties<'a> {
    origin: Origin,
    #[serde(flatten)]
    subject: &'a Subject,
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    error_type: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<&'a str>,
}

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let rules = describe_rules(outcome);
    let index: BTreeMap<&str, usize> = rules.iter().map(|rule| rule.id).zip(0..).collect();
    let mut line_hashes = HashMap::new();
    let mut fixes = PrintableFixes::default();
    let severities = outcome.findings.iter().map(|finding| finding.severity);
    let selected = select_most_severe(severities, MAX_RESULTS);
    let findings = locate_in_repository(&outcome.findings, sources);
    let findings = findings.iter().zip(compute_fingerprints(outcome, sources, options));
    let mut results = Vec::new();
    for ((finding, fingerprint), _) in findings.zip(selected).filter(|(_, selected)| *selected) {
        let source = sources.get(finding.place.file);
        let hashes =
            line_hashes.entry(finding.place.file).or_insert_with(|| LineHashes::new(source.text()));
        let line_hash = hashes.fingerprint(source.line_index(finding.place.span.start));
        let fix = fixes.select(finding, sources);
        let mut converted = build_result(finding, fix, fingerprint, &index, sources, options);
        converted
            .partial_fingerprints
            .extend(line_hash.map(|hash| ("primaryLocationLineHash", hash)));
        results.push(converted);
    }
    let driver = Driver { name: "cpcap", semantic_version: env!("CARGO_PKG_VERSION"), rules };
    let root = UriBase {
        description: SarifMessage {
            text: "The root of the checkout, or the working directory outside of one.".to_owned(),
        },
    };
    let run = SarifRun {
        tool: Tool { driver },
        // Columns count characters.
        column_kind: "unicodeCodePoints",
        original_uri_base_ids: BTreeMap::from([(ROOT, root)]),
        results,
        invocations: sarif_truncation_warning(outcome).map(|text| {
            [Invocation {
                execution_successful: true,
                tool_execution_notifications: [Notification { message: SarifMessage { text } }],
            }]
        }),
    };
    json::write_report(&SarifLog { schema: SCHEMA, version: "2.1.0", runs: [run] }, out)
}

/// Returns a warning if the SARIF output omits findings.
pub fn sarif_truncation_warning(outcome: &LintOutcome) -> Option<String> {
    let total = outcome.findings.len();
    (total > MAX_RESULTS).then(|| {
        format!(
            "SARIF output is limited to the {MAX_RESULTS} most severe of {total} findings, because \
             GitHub rejects larger files; use --format json for all"
        )
    })
}

/// Describes all rules, followed by every other code that a finding has.
fn describe_rules(outcome: &LintOutcome) -> Vec<RuleDescriptor> {
    let mut reported: BTreeMap<&'static str, Severity> = BTreeMap::new();
    for finding in &outcome.findings {
        let worst = reported.entry(finding.rule).or_insert(finding.severity);
        *worst = finding.severity.max(*worst);
    }
    let rules = rules::all().map(|rule| describe_rule(rule, reported.remove(rule.name).is_some()));
    let mut descriptors: Vec<_> = rules.collect();
    descriptors.extend(reported.into_iter().map(|(code, level)| {
        let description = describe_code(code);
        RuleDescriptor {
            id: code,
            short_description: description.title.to_owned().into(),
            full_description: description.title.to_owned().into(),
            help: RuleHelp {
                text: format!("{} {}", description.title, description.help),
                markdown: None,
            },
            help_uri: None,
            default_configuration: RuleConfiguration { level },
            properties: Tags { tags: code.split('/').take(1).collect(), since: None },
        }
    }));
    descriptors
}

/// Describes a rule. Its documentation is included only if it has findings, because all pages
/// together exceed a megabyte.
fn describe_rule(rule: &'static Rule, has_findings: bool) -> RuleDescriptor {
    let text = format!("{} Run `cpcap explain {}` for details.", rule.summary, rule.name);
    RuleDescriptor {
        id: rule.name,
        short_description: rule.summary.to_owned().into(),
        full_description: rule.summary.to_owned().into(),
        help: RuleHelp { text, markdown: has_findings.then_some(rule.docs) },
        help_uri: rule_url(rule.name),
        default_configuration: RuleConfiguration { level: rule.severity },
        properties: Tags {
            tags: BTreeSet::from([rule.group(), rule.origin.as_str()]),
            since: Some(rule.since),
        },
    }
}

fn build_result<'a>(
    finding: &'a Finding,
    fix: Option<&'a Fix>,
    fingerprint: String,
    index: &BTreeMap<&str, usize>,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
) -> SarifResult<'a> {
    let member = LogicalLocation { fully_qualified_name: &finding.field, kind: "member" };
    let locate = |place: Place| {
        let source = sources.get(place.file);
        PhysicalLocation {
            artifact_location: locate_artifact(
                &options.relative_path(name_file(place.file, sources)),
            ),
            region: convert_span(source, place.span),
        }
    };
    let related = finding.related.iter().enumerate().map(|(id, label)| SarifLocation {
        id: Some(id),
        physical_location: locate(label.place),
        logical_locations: Vec::new(),
        message: Some(label.text.clone().into()),
    });
    SarifResult {
        rule_id: finding.rule,
        rule_index: index.get(finding.rule).copied(),
        level: finding.severity,
        message: full_message(finding, sources).into(),
        locations: [SarifLocation {
            id: None,
            physical_location: locate(finding.place),
            logical_locations: Vec::from_iter((!finding.field.is_root()).then_some(member)),
            message: None,
        }],
        related_locations: related.collect(),
        partial_fingerprints: BTreeMap::from([(FINGERPRINT, fingerprint)]),
        fixes: fix
            .into_iter()
            .map(|fix| sarif_fix(fix, sources.get(finding.place.file), options))
            .collect(),
        properties: ResultProperties {
            origin: finding.origin,
            subject: &finding.subject,
            error_type: finding.error_type.map(ErrorType::as_str),
            value: finding.value.as_deref(),
        },
    }
}

fn sarif_fix<'a>(
    fix: &'a Fix,
    source: &Source,
    options: FindingDisplayOptions<'_>,
) -> SarifFix<'a> {
    let replacements = fix.edits.iter().map(|edit| Replacement {
        deleted_region: convert_span(source, edit.span),
        inserted_content: InsertedContent { text: &edit.text },
    });
    SarifFix {
        description: fix.title.clone().into(),
        artifact_changes: [SarifArtifactChange {
            artifact_location: locate_artifact(&options.relative_path(source.name())),
            replacements: replacements.collect(),
        }],
    }
}

fn convert_span(source: &Source, span: Span) -> SarifRegion {
    let start = source.position(span.start);
    let end = source.position(span.end);
    SarifRegion {
        start_line: start.line,
        start_column: start.column,
        end_line: end.line,
        end_column: end.column,
    }
}

/// Converts a path to a `file:` URI, or to a URI relative to the checkout root.
fn locate_artifact(name: &str) -> ArtifactLocation {
    let encoded = percent_encode(name);
    let (uri, uri_base_id) = if name.starts_with('/') {
        (format!("file://{encoded}"), None)
    } else if has_drive(name) {
        (format!("file:///{encoded}"), None)
    } else {
        (encoded, Some(ROOT))
    };
    ArtifactLocation { uri, uri_base_id }
}

/// Percent-encodes everything except unreserved characters and slashes.
fn percent_encode(name: &str) -> String {
    let mut uri = String::with_capacity(name.len());
    for byte in name.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte) {
            uri.push(char::from(byte));
        } else {
            uri.push_str(&format!("%{byte:02X}"));
        }
    }
    uri
}

#[cfg(test)]
mod tests {
    use super::locate_artifact;

    #[test]
    fn files_are_uris() {
        assert_eq!(locate_artifact("a b/ü%:.yaml").uri, "a%20b/%C3%BC%25%3A.yaml");
        assert_eq!(locate_artifact("/srv/a.yaml").uri, "file:///srv/a.yaml");
        assert_eq!(locate_artifact("C:/a.yaml").uri, "file:///C%3A/a.yaml");
        assert_eq!(locate_artifact("<stdin>").uri, "%3Cstdin%3E");
        assert!(locate_artifact("/srv/a.yaml").uri_base_id.is_none());
        assert_eq!(locate_artifact("a.yaml").uri_base_id, Some("%SRCROOT%"));
    }
}
