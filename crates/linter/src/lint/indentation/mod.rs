//! Reports wrong indentation and punctuation as that.
//!
//! A shifted line shows up as a syntax error, an unknown field or a duplicate key, often in another
//! line. This module shifts the lines nearby and reads the document again. If one shift removes the
//! problem, the finding says which line to move, and in which direction.

mod lines;
mod punctuation;
mod search;
mod slips;
mod split_entries;
mod structure;

use std::collections::HashMap;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::{Finding, Label, Repair, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::source::{FileId, Place};
use cpcap_base::yaml::YamlDocument;

use self::lines::{Line, Lines};
use self::punctuation::{explain_missing_dashes, explain_missing_spaces};
use self::search::{Correction, Search};
use self::slips::{explain_decoding_errors, explain_syntax_error};
use self::split_entries::{explain_split_entries, may_be_split};
use super::SearchBudget;
use crate::rules::provider::unwrapped_flavor;
use crate::rules::schema::{misplaced_field, renamed_field, unknown_field, wrong_type};
use crate::rules::shoot::invalid_provider_config;
use crate::rules::yaml::{duplicate_key, ignored_content, syntax_error};

/// The maximum number of problems in one document for which a shift is searched.
const MAX_SEARCHES: usize = 4;

type Files<'f, 's> = HashMap<FileId, &'f ParsedFile<'s>>;

/// How wrong indentation can show.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Symptom {
    Syntax,
    UnknownField,
    Other,
}

impl Symptom {
    fn of(finding: &Finding) -> Option<Self> {
        let unknown = [
            &unknown_field::RULE,
            &renamed_field::RULE,
            &misplaced_field::RULE,
            &unwrapped_flavor::RULE,
        ];
        let others = [&duplicate_key::RULE, &wrong_type::RULE, &invalid_provider_config::RULE];
        if [syntax_error::RULE.name, ignored_content::RULE.name].contains(&finding.rule) {
            Some(Self::Syntax)
        } else if finding.severity != Severity::Error {
            None
        } else if unknown.iter().any(|rule| rule.name == finding.rule) {
            Some(Self::UnknownField)
        } else {
            others.iter().any(|rule| rule.name == finding.rule).then_some(Self::Other)
        }
    }
}

/// Rewords the findings that wrong indentation explains, and gives them a repair.
pub fn explain_indentation<'f, 's: 'f>(
    findings: &mut [Finding],
    files: impl Iterator<Item = &'f ParsedFile<'s>>,
    budget: &SearchBudget,
) {
    if !findings.iter().any(|finding| Symptom::of(finding).is_some() || may_be_split(finding)) {
        return;
    }
    let files = files.filter(|file| file.template.is_none());
    let files: Files<'_, '_> = files.map(|file| (file.file, file)).collect();
    explain_split_entries(findings, &files);
    let symptoms = findings.iter_mut().filter(|finding| Symptom::of(finding).is_some());
    let documents = group_by_key(
        symptoms.map(|finding| ((finding.place.file, finding.subject.document), finding)),
    );
    for ((id, _), mut findings) in documents {
        if let Some(file) = files.get(&id)
            && let Some(document) = file.document_at(findings[0].place.span.start)
            && !document.json
        {
            explain_document(&mut findings, file.text, document, budget);
        }
    }
}

fn is_unexplained(finding: &Finding) -> bool {
    finding.fix.is_none() || finding.rule == unwrapped_flavor::RULE.name
}

fn explain_document(
    findings: &mut [&mut Finding],
    text: &str,
    document: &YamlDocument<'_>,
    budget: &SearchBudget,
) {
    let mut lines = Lines::new(text, document.span);
    explain_missing_dashes(findings, &mut lines);
    if explain_syntax_error(findings, &lines, budget) {
        return;
    }
    explain_decoding_errors(findings, &lines, budget);
    // A finding with a fix has a better explanation.
    if !findings.iter().any(|finding| is_unexplained(finding)) {
        return;
    }
    explain_missing_spaces(findings, text);
    let unexplained =
        findings.iter().filter(|finding| is_unexplained(finding) && finding.repair.is_none());
    let mut targets: Vec<usize> =
        unexplained.map(|finding| lines.index_at(finding.place.span.range().start)).collect();
    // Further to the right, a list entry without a key would only continue the text above it.
    targets.retain(|index| lines.get(*index).and_then(Line::key).is_some());
    targets.sort_unstable();
    targets.dedup();
    let mut search = Search::new(lines);
    if let Some(target) = search.structure.syntax_error
        && let Some(correction) = search.correct(target, budget)
    {
        let finding = findings.iter_mut().find(|finding| {
            Symptom::of(finding) == Some(Symptom::Syntax) && finding.repair.is_none()
        });
        if let Some(finding) = finding {
            describe_cause(finding, &correction, &search.lines);
        }
        describe_shifted_line(findings, &correction, &search.lines);
    }
    let mut searches = 0;
    for target in targets {
        if searches == MAX_SEARCHES || !search.structure.problems.contains(&target) {
            continue;
        }
        searches += 1;
        let Some(correction) = search.correct(target, budget) else {
            continue;
        };
        // A line with an extra dash could also be moved to where a list entry is valid.
        let is_explained = search.lines.get(correction.shift.lines.start).is_some_and(|line| {
            findings.iter().any(|finding| {
                finding.rule == misplaced_field::RULE.name
                    && finding.repair.is_some()
                    && is_in_line(finding, line)
            })
        });
        if is_explained {
            return;
        }
        if !describe_shifted_line(findings, &correction, &search.lines) {
            describe_other_line(findings, target, &correction, &search.lines);
        }
    }
}

/// Makes a syntax error or a duplicate key say which line is shifted.
fn describe_cause(finding: &mut Finding, correction: &Correction, lines: &Lines<'_>) {
    let Some(line) = lines.get(correction.shift.lines.start) else {
        return;
    };
    move_to_line(finding, line);
    finding.set_message(format!("this line is {}", describe_direction(correction)));
    set_repair(finding, correction, lines);
}

/// Moves a finding from its symptom to the line that causes it, and labels the symptom.
fn move_to_line(finding: &mut Finding, line: &Line<'_>) {
    if is_in_line(finding, line) {
        return;
    }
    let text = match Symptom::of(finding) {
        Some(Symptom::Syntax) => "parsing stops here",
        _ => "so this key is defined twice",
    };
    finding.related = vec![Label { place: finding.place, text: text.into() }];
    finding.former = Some((finding.rule, finding.place));
    finding.place.span = line.span();
}

/// Rewords the finding in the shifted line. Returns `false` if there is none.
fn describe_shifted_line(
    findings: &mut [&mut Finding],
    correction: &Correction,
    lines: &Lines<'_>,
) -> bool {
    let Some(line) = lines.get(correction.shift.lines.start) else {
        return false;
    };
    let Some(finding) = findings
        .iter_mut()
        .find(|finding| is_in_line(finding, line) && Symptom::of(finding) != Some(Symptom::Syntax))
    else {
        return false;
    };
    let subject = line.key().map_or("this line".to_owned(), |key| format!("`{key}`"));
    let mut message = Message::new(format!("{subject} is {}", describe_direction(correction)));
    if let Some(path) = &correction.path {
        message = message.append(format!(": it belongs at `{}`", path.pattern()));
    }
    finding.set_message(message);
    if Symptom::of(finding) == Some(Symptom::UnknownField) {
        finding.former = Some((finding.rule, finding.place));
        finding.rule = misplaced_field::RULE.name;
        finding.general_rule = Some(unknown_field::RULE.name);
    }
    set_repair(finding, correction, lines);
    true
}

/// Points from the finding in the line `target` to the shifted line, which has none.
fn describe_other_line(
    findings: &mut [&mut Finding],
    target: usize,
    correction: &Correction,
    lines: &Lines<'_>,
) {
    let Some((line, shifted)) = lines.get(target).zip(lines.get(correction.shift.lines.start))
    else {
        return;
    };
    let Some(finding) = findings.iter_mut().find(|finding| is_in_line(finding, line)) else {
        return;
    };
    // Any other finding has a field, which its place has to match.
    if finding.rule == duplicate_key::RULE.name {
        describe_cause(finding, correction, lines);
    } else {
        let place = Place { span: shifted.span(), ..finding.place };
        let text = format!("this line is {}", describe_direction(correction));
        finding.related = vec![Label { place, text }];
        set_repair(finding, correction, lines);
        finding.help = Some(describe_shift("the marked line", correction));
    }
}

fn is_in_line(finding: &Finding, line: &Line<'_>) -> bool {
    line.range().contains(&finding.place.span.range().start)
}

fn set_repair(finding: &mut Finding, correction: &Correction, lines: &Lines<'_>) {
    finding.help = Some(describe_shift("it", correction));
    finding.fix = None;
    finding.repair =
        Some(Repair { file: finding.place.file, edits: lines.list_edits(&correction.shift) });
}

fn describe_direction(correction: &Correction) -> &'static str {
    if correction.shift.columns > 0 { "not indented enough" } else { "indented too far" }
}

fn describe_shift(subject: &str, correction: &Correction) -> String {
    let shift = &correction.shift;
    let width = shift.columns.unsigned_abs();
    let lines = match shift.lines.len() - 1 {
        0 => subject.to_owned(),
        1 => format!("{subject} and the line below it"),
        count => format!("{subject} and the {count} lines below it"),
    };
    if shift.columns > 0 {
        format!("indent {lines} by {}", pluralize(width, "more space"))
    } else {
        format!("move {lines} {} to the left", pluralize(width, "space"))
    }
}
