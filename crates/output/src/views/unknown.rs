//! Describes the answers that depend on an invalid entry of a profile.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_with_and, pluralize, truncate_list};
use cpcap_analysis::profile_errors::{AnswerKind, ProfileError, UnknownAnswer};
use cpcap_base::grouping::group_by_key;

use crate::{Color, Document, StyledText, TextStyle};

const MAX_SUBJECTS: usize = 4;
const MAX_CAUSES: usize = 8;

pub fn describe_error(error: &ProfileError) -> String {
    format!("{}:{}:{}: {}", error.file, error.line, error.column, error.message)
}

/// Returns one sentence for each cause, which is a rule and a field.
pub fn describe_unknown(answers: &[UnknownAnswer]) -> Vec<String> {
    let causes = group_by_key(
        answers.iter().map(|answer| ((answer.error.rule, &answer.error.pattern), answer)),
    );
    let (listed, omitted) = causes.split_at(causes.len().min(MAX_CAUSES));
    let mut sentences: Vec<String> =
        listed.iter().map(|(_, answers)| describe_cause(answers)).collect();
    if !omitted.is_empty() {
        let count = omitted.iter().map(|(_, answers)| count_errors(answers)).sum();
        let errors = pluralize(count, "more error");
        sentences.push(format!("other answers depend on {errors}; --format json lists them all"));
    }
    sentences
}

fn describe_cause(answers: &[&UnknownAnswer]) -> String {
    let subjects = group_by_key(answers.iter().map(|answer| (describe_subject(answer), ())));
    let subjects = truncate_list(subjects.iter().map(|(subject, _)| subject), MAX_SUBJECTS, "");
    let sentence = format!(
        "no result for {}: {}",
        join_with_and(&subjects),
        describe_error(&answers[0].error)
    );
    match count_errors(answers) - 1 {
        0 => sentence,
        others => format!("{sentence} ({others} more like this)"),
    }
}

fn count_errors(answers: &[&UnknownAnswer]) -> usize {
    answers.iter().map(|answer| answer.error.place).collect::<HashSet<_>>().len()
}

pub(crate) fn write_unknown(answers: &[UnknownAnswer], out: &mut Document) {
    if !answers.is_empty() && !out.is_empty() {
        out.blank();
    }
    for sentence in describe_unknown(answers) {
        let symbol = StyledText::new("?", TextStyle::new(Color::Yellow).bold());
        out.hanging_paragraph(0, vec![symbol, " ".into()], sentence.as_str());
    }
}

pub fn append_unknown(mut document: Document, answers: &[UnknownAnswer]) -> Document {
    write_unknown(answers, &mut document);
    document
}

fn describe_subject(answer: &UnknownAnswer) -> String {
    let name = answer.name.as_deref().filter(|name| !name.is_empty()).unwrap_or("(unnamed)");
    match answer.kind {
        AnswerKind::Profile => format!("profile {name}"),
        AnswerKind::MachineType => format!("machine type {name}"),
        AnswerKind::Image => format!("image {name}"),
        AnswerKind::ImageVersion => match answer.version.as_deref() {
            None | Some("") => format!("a version of {name}"),
            Some(version) => format!("{name} {version}"),
        },
        AnswerKind::DefaultVersion => format!("the default version of {name}"),
        AnswerKind::DefaultImage => "the default image".to_owned(),
        AnswerKind::Kubernetes => "the Kubernetes versions".to_owned(),
        AnswerKind::Region => format!("region {name}"),
        AnswerKind::VolumeType => format!("volume type {name}"),
        AnswerKind::Shoot => format!("Shoot {name}"),
    }
}
