use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::Path;

use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

use super::stages::{WRITABLE, is_writable, visit_validated};

rule! {
    name: "lifecycle/unknown-classification",
    summary: "A `classification` is not `preview`, `supported`, `deprecated` or `expired`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        if let Some(word) = version.classification.value {
            check_classification(
                view,
                &owner.version(*version.version),
                &path.field("classification"),
                Spanned::new(word, version.classification.span),
                reporter,
            );
        }
        let lifecycle = path.field("lifecycle");
        for (index, stage) in version.stages().iter().enumerate() {
            let subject = format!("a stage of {}", owner.version(*version.version));
            check_classification(
                view,
                &subject,
                &lifecycle.index(index).field("classification"),
                stage.classification,
                reporter,
            );
        }
    });
}

fn check_classification(
    view: &ProfileView<'_>,
    subject: &str,
    path: &Path<'_>,
    word: Spanned<&str>,
    reporter: &mut Reporter<'_>,
) {
    if is_writable(*word) {
        return;
    }
    let unavailable = Classification::Unavailable.as_str();
    let message = if *word == unavailable {
        format!(
            "{subject} has the classification `{unavailable}`, which cannot be set explicitly: a \
             version is unavailable until its first stage starts"
        )
    } else if word.is_empty() {
        format!("{subject} has an empty classification")
    } else {
        format!("{subject} has the classification `{}`, which does not exist", *word)
    };
    let message =
        Message::new(message).summarize(format!("`{}` is not a valid classification", *word));
    let near =
        if *word == unavailable { None } else { messages::unique_closest_match(*word, WRITABLE) };
    let report = FindingBuilder::new(word.span, path, message)
        .error(ErrorType::NotSupported)
        .value(*word)
        .help(format!(
            "{}the classifications are {}. `expired` is allowed only in a `lifecycle` stage",
            messages::did_you_mean(near),
            messages::quoted_list(WRITABLE)
        ));
    reporter.report(edit::add_value_fix(report, view.item.text, word, near));
}
