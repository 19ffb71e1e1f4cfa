//! The last lines of the human format: what is rejected, what is probably wrong, and what was not
//! checked.

use std::cmp::Reverse;
use std::collections::HashSet;

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::finding::{Finding, MissingInput, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{Implication, Implications};
use cpcap_linter::rules::yaml::unrendered_template::CHART_HELP;

use crate::findings::FoldedFinding;
use crate::{Color, Document, StyledText, TextStyle};

/// Longer lists of objects, files and rules are cut off.
const MAX_LISTED: usize = 3;
/// Objects that are rejected for more different reasons share one line.
const MAX_REJECTION_LINES: usize = 3;

/// The kinds of line, in the order in which they are printed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    InvalidInput,
    Rejected,
    BlocksUpgrade,
    AcceptedButBroken,
    Broken,
    AcceptedButSuspicious,
    Suspicious,
    Unrendered,
    MissingProfile,
    Placeholder,
    PartlyChecked,
}

/// A finding that shows what happens to its object.
#[derive(Clone, Copy)]
struct Decisive<'f> {
    finding: &'f Finding,
    /// The finding that it is folded under, or else itself.
    cause: &'f Finding,
}

/// Whether the summary fully describes a finding, so that it needs no excerpt.
pub(super) fn replaces_excerpt(finding: &Finding, implications: &Implications) -> bool {
    matches!(implications.of(finding), Implication::Unchecked(Some(_)))
}

/// Builds the lines for `findings`, which are some of `all`.
pub(super) fn build(
    findings: &[&FoldedFinding<'_>],
    all: &[Finding],
    implications: &Implications,
    sources: &Sources,
) -> Document {
    let accepted = implications.list_accepted(all);
    let decisive = findings.iter().flat_map(|folded| list_decisive(folded, implications));
    let topics = decisive.filter_map(|decisive| {
        let finding = decisive.finding;
        let is_accepted = accepted.contains(&*finding.subject);
        let topic = match implications.of(finding) {
            Implication::Rejected => Topic::Rejected,
            Implication::InvalidInput => Topic::InvalidInput,
            Implication::BlocksUpgrade => Topic::BlocksUpgrade,
            Implication::Broken if is_accepted => Topic::AcceptedButBroken,
            Implication::Broken => Topic::Broken,
            Implication::Suspicious if finding.severity == Severity::Note => return None,
            Implication::Suspicious if is_accepted => Topic::AcceptedButSuspicious,
            Implication::Suspicious => Topic::Suspicious,
            Implication::Unchecked(Some(MissingInput::Rendering)) => Topic::Unrendered,
            Implication::Unchecked(Some(MissingInput::Profile(..))) => Topic::MissingProfile,
            Implication::Unchecked(Some(MissingInput::Variables)) => Topic::Placeholder,
            Implication::Unchecked(None) => Topic::PartlyChecked,
        };
        Some((topic, decisive))
    });
    let mut topics = group_by_key(topics);
    topics.stable_sort_by_key(|(topic, _)| *topic);
    let has_accepted = topics.iter().any(|(topic, _)| *topic == Topic::AcceptedButSuspicious);
    let mut document = Document::default();
    for (topic, findings) in topics {
        let lines =
            if topic == Topic::Rejected { split_by_reason(findings) } else { vec![findings] };
        for line in lines {
            let findings = Vec::from_iter(line.iter().map(|decisive| decisive.finding));
            let text = describe(
                topic,
                &findings,
                &count_rules(&line),
                has_accepted,
                implications,
                sources,
            );
            document.hanging_paragraph(0, vec![mark(topic, &findings)], StyledText::prose(&text));
        }
    }
    document
}

/// Returns the cause, unless only its consequences show what happens to the objects. A rejection
/// always counts, unless its own document cannot be sent.
fn list_decisive<'f>(folded: &FoldedFinding<'f>, implications: &Implications) -> Vec<Decisive<'f>> {
    let severity = folded.severity();
    let cause = folded.cause;
    let is_cause_decisive = cause.severity == severity;
    let is_invalid = implications.of(cause) == Implication::InvalidInput;
    let locate = |finding: &Finding| (finding.place.file, finding.subject.document);
    let mut findings = folded.consequences.clone();
    findings.retain(|finding| {
        !is_cause_decisive && finding.severity == severity
            || implications.of(finding) == Implication::Rejected
                && !(is_invalid && locate(finding) == locate(cause))
    });
    if is_cause_decisive {
        findings.insert(0, cause);
    }
    findings.into_iter().map(|finding| Decisive { finding, cause }).collect()
}

fn mark(topic: Topic, findings: &[&Finding]) -> StyledText {
    let has_error = findings.iter().any(|finding| finding.severity == Severity::Error);
    let (mark, color) = if has_error || topic == Topic::Rejected {
        ("✗ ", Color::Red)
    } else if topic >= Topic::Unrendered {
        ("? ", Color::Cyan)
    } else {
        ("! ", Color::Yellow)
    };
    StyledText::new(mark, TextStyle::new(color).bold())
}

/// `has_accepted` says that another line has warnings too, about accepted objects.
fn describe(
    topic: Topic,
    findings: &[&Finding],
    rules: &str,
    has_accepted: bool,
    implications: &Implications,
    sources: &Sources,
) -> String {
    let files = || name_files(findings, sources);
    let objects = || {
        if findings.iter().all(|finding| finding.subject.kind.is_none()) {
            files()
        } else {
            join_kinds(list_objects(findings, sources), name_objects)
        }
    };
    let rule_names = || {
        let groups = group_by_key(findings.iter().map(|finding| (finding.rule, ())));
        Vec::from_iter(groups.into_iter().map(|(rule, _)| rule)).join(", ")
    };
    match topic {
        Topic::InvalidInput => format!("Invalid input in {}: {rules}", files()),
        Topic::Rejected => format!("The API server rejects {}: {rules}", objects()),
        Topic::BlocksUpgrade => format!("The upgrade requires changes to {}: {rules}", objects()),
        Topic::AcceptedButBroken => format!("Accepted, but broken: {rules}"),
        Topic::Broken => format!("Broken: {rules}"),
        Topic::AcceptedButSuspicious => format!("Accepted, but probably wrong: {rules}"),
        Topic::Suspicious if has_accepted => format!("Probably wrong in {}: {rules}", objects()),
        Topic::Suspicious => format!("Probably wrong: {rules}"),
        Topic::Unrendered | Topic::Placeholder
            if findings.iter().all(|finding| sources.get(finding.place.file).is_chart_template) =>
        {
            format!("Not checked: {}, in a Helm chart; {CHART_HELP} ({})", files(), rule_names())
        }
        Topic::Unrendered => format!(
            "Not checked: the template syntax in {}; lint the rendered output, or set `exclude` in \
             .cpcap.yaml ({})",
            files(),
            rule_names()
        ),
        Topic::Placeholder => format!(
            "Not checked: the placeholders in {}; set them in the `variables` of a landscape in \
             .cpcap.yaml ({})",
            files(),
            rule_names()
        ),
        Topic::MissingProfile => {
            let profiles = findings.iter().filter_map(|finding| match implications.of(finding) {
                Implication::Unchecked(Some(MissingInput::Profile(kind, name))) => {
                    Some((kind.as_str(), name))
                }
                _ => None,
            });
            let profiles = group_by_key(profiles.map(|profile| (profile, ())));
            let pronoun = if profiles.len() == 1 { "it" } else { "them" };
            let profiles = group_by_key(profiles.into_iter().map(|(profile, _)| profile));
            format!(
                "Not checked: {} against {}; pass {pronoun} with --with ({})",
                join_kinds(list_objects(findings, sources), count_objects),
                join_kinds(profiles, name_objects),
                rule_names()
            )
        }
        Topic::PartlyChecked => format!("Not checked: parts of {} ({})", objects(), rule_names()),
    }
}

/// Gives the objects that are rejected by the same rules a line of their own.
fn split_by_reason(findings: Vec<Decisive<'_>>) -> Vec<Vec<Decisive<'_>>> {
    let objects =
        group_by_key(findings.iter().map(|&decisive| (decisive.finding.subject_id(), decisive)));
    let reasons = group_by_key(objects.into_iter().map(|(_, findings)| {
        let mut rules = Vec::from_iter(findings.iter().map(|decisive| decisive.cause.rule));
        rules.stable_sort_by_key(|rule| *rule);
        rules.dedup();
        (rules, findings)
    }));
    if reasons.len() > MAX_REJECTION_LINES {
        return vec![findings];
    }
    reasons.into_iter().map(|(_, objects)| objects.concat()).collect()
}

/// `a/b (4), c/d, e/f and 2 more rules`, the most frequent first. A consequence counts as its cause.
fn count_rules(findings: &[Decisive<'_>]) -> String {
    let mut seen = HashSet::new();
    let causes = findings.iter().map(|decisive| decisive.cause);
    let causes = causes.filter(|cause| seen.insert((cause.key(), cause.subject_id())));
    let causes = causes.map(|cause| (cause.rule, ()));
    let mut rules = group_by_key(causes);
    rules.stable_sort_by_key(|(_, findings)| Reverse(findings.len()));
    let names = rules.iter().take(MAX_LISTED).map(|(rule, findings)| match findings.len() {
        1 => (*rule).to_owned(),
        count => format!("{rule} ({count})"),
    });
    let names = Vec::from_iter(names).join(", ");
    match rules.len().saturating_sub(MAX_LISTED) {
        0 => names,
        more => format!("{names} and {}", pluralize(more, "more rule")),
    }
}

/// `a.yaml and b.yaml`, or `12 files (a.yaml, …)`.
fn name_files(findings: &[&Finding], sources: &Sources) -> String {
    let files = group_by_key(findings.iter().map(|finding| (finding.place.file, finding.place)));
    if let [(_, places)] = files.as_slice()
        && let [place] = places.as_slice()
    {
        return sources.place_of(*place);
    }
    let names = Vec::from_iter(files.iter().map(|(file, _)| sources.get(*file).name()));
    if names.len() <= MAX_LISTED {
        return join_with_and(&names);
    }
    format!("{} files ({}, …)", names.len(), names[0])
}

/// The names of some objects, by their kind.
type ObjectNames<'f> = Vec<(&'f str, Vec<String>)>;

fn list_objects<'f>(findings: &[&'f Finding], sources: &Sources) -> ObjectNames<'f> {
    let mut ids = HashSet::new();
    let mut objects = HashSet::new();
    // Each landscape decodes a shared file again. An inherited finding is in the parent's file.
    let firsts = findings.iter().filter(|finding| {
        ids.insert(finding.subject_id())
            && (finding.inherited || objects.insert((finding.place.file, &finding.subject)))
    });
    group_by_key(firsts.map(|finding| {
        let subject = &finding.subject;
        let name = match (&subject.kind, &subject.name) {
            (Some(_), Some(_)) => subject.qualified(),
            _ => format!("in {}", sources.get(finding.place.file).name()),
        };
        (subject.kind.as_deref().unwrap_or("document"), name)
    }))
}

fn join_kinds(objects: ObjectNames<'_>, describe: fn(&str, Vec<String>) -> String) -> String {
    join_with_and(&Vec::from_iter(objects.into_iter().map(|(kind, names)| describe(kind, names))))
}

/// `Shoot garden-a/web`, or `12 Shoots`.
fn count_objects(kind: &str, names: Vec<String>) -> String {
    match <[String; 1]>::try_from(names) {
        Ok([name]) => format!("{kind} {name}"),
        Err(names) => pluralize(names.len(), kind),
    }
}

/// `CloudProfiles aws and gcp`, or `12 CloudProfiles (aws, gcp, …)`.
fn name_objects(kind: &str, mut names: Vec<String>) -> String {
    let count = names.len();
    let mut seen = HashSet::new();
    names.retain(|name| seen.insert(name.clone()));
    match names.len() {
        1 if count == 1 => format!("{kind} {}", names[0]),
        distinct if distinct > MAX_LISTED => {
            format!("{count} {kind}s ({}, …)", names[..MAX_LISTED - 1].join(", "))
        }
        distinct if distinct < count => format!("{count} {kind}s ({})", names.join(", ")),
        _ => format!("{kind}s {}", join_with_and(&names)),
    }
}
