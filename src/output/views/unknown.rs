//! Describes the answers that depend on an invalid entry of a profile.

use crate::analysis::messages::{join_with_and, pluralize, truncate_list};
use crate::analysis::profile_errors::{AnswerKind, ProfileError, UnknownAnswer};
use crate::base::grouping::group_by_key;
use crate::output::{Color, Document, StyledText, TextStyle};

const MAX_SUBJECTS: usize = 4;
const MAX_ERRORS: usize = 8;

pub(crate) fn describe_error(error: &ProfileError) -> String {
    format!("{}:{}:{}: {}", error.file, error.line, error.column, error.message)
}

/// Returns one sentence for each error.
pub(crate) fn describe_unknown(answers: &[UnknownAnswer]) -> Vec<String> {
    let groups = group_by_key(answers.iter().map(|answer| (answer.error.place, answer)));
    let describe = |(_, answers): &(_, Vec<&UnknownAnswer>)| {
        let subjects = group_by_key(answers.iter().map(|answer| (describe_subject(answer), ())));
        let subjects = truncate_list(subjects.iter().map(|(subject, _)| subject), MAX_SUBJECTS, "");
        format!("no answer for {}: {}", join_with_and(&subjects), describe_error(&answers[0].error))
    };
    let mut sentences: Vec<String> = groups.iter().take(MAX_ERRORS).map(describe).collect();
    if groups.len() > MAX_ERRORS {
        let errors = pluralize(groups.len() - MAX_ERRORS, "more error");
        sentences.push(format!("other answers depend on {errors}; --format json lists them all"));
    }
    sentences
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

pub(crate) fn append_unknown(mut document: Document, answers: &[UnknownAnswer]) -> Document {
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
