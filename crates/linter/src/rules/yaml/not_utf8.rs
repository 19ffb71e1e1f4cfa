use cpcap_base::message::Message;
use cpcap_base::yaml::{ProblemKind, TextError};

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/not-utf8",
    summary: "The file contains invalid UTF-8 outside a comment, or is UTF-16 without a byte order mark.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::Encoding(error) = problem.kind else {
            continue;
        };
        let convert = "save the file as UTF-8, or convert it with `iconv -f ISO-8859-1 -t UTF-8`";
        let (message, help) = match error {
            TextError::Utf8 { .. } if view.text.contains('\0') => (
                Message::new("the file is not text: it contains NUL bytes"),
                "pass a YAML or JSON file, or exclude this one",
            ),
            TextError::Utf8 { .. } if view.text.starts_with('\u{feff}') => (
                Message::new("invalid UTF-8 in a file with a UTF-8 byte order mark")
                    .append("; the file was not validated"),
                "retype the character and save the file as UTF-8",
            ),
            TextError::Utf8 { .. } => (
                Message::new("invalid UTF-8 outside a comment").append(
                    ": kubectl would replace the invalid bytes with U+FFFD. The file was not \
                     validated",
                ),
                convert,
            ),
            TextError::Utf16 { .. } => (
                Message::new("the file is UTF-16, but is malformed or has no byte order mark")
                    .append("; it was not validated"),
                "save the file as UTF-8",
            ),
        };
        reporter.report(FindingBuilder::new(problem.span, "", message).help(help));
    }
}
