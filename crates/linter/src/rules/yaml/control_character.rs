use cpcap_base::message::Message;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/control-character",
    summary: "The file contains a control character that YAML does not allow.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::ControlCharacter(character) = problem.kind else {
            continue;
        };
        let code = u32::from(character);
        let message =
            Message::new(format!("the control character U+{code:04X} is not allowed in YAML"))
                .append(": kubectl rejects the document");
        let help = if code > 0xFF {
            "delete the character; it is invisible".to_owned()
        } else {
            format!(
                "delete the invisible character; if it is intended, write `\\x{code:02X}` inside \
                 double quotes"
            )
        };
        reporter.report(
            FindingBuilder::new(problem.span, "", message)
                .help(help)
                .unsafe_fix("delete the character", edit::replace_span(problem.span, "")),
        );
    }
}
