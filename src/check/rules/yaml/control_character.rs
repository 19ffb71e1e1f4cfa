use crate::base::finding::Edit;
use crate::base::yaml::ProblemKind;
use crate::check::rules::yaml::problems;
use crate::check::rules::{DocumentView, FindingBuilder, Reporter};

rule!(
    "yaml/control-character",
    Input,
    Error,
    Document(check),
    "The file contains a control character that YAML does not allow.",
    Part
);

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in problems(view, &RULE) {
        let ProblemKind::ControlCharacter(character) = problem.kind else {
            continue;
        };
        let code = u32::from(character);
        let report = FindingBuilder::new(
            problem.span,
            "",
            format!(
                "the control character U+{code:04X} is not \
                allowed in YAML: kubectl rejects the document"
            ),
        )
        .help(format!(
            "delete the invisible character; if it is intended, write `\\x{code:02X}` inside \
             double quotes"
        ))
        .unsafe_fix(
            "delete the character",
            vec![Edit {
                span: problem.span,
                text: String::new(),
            }],
        );
        reporter.report(if code > 0xFF {
            report.help("delete the character; it is invisible")
        } else {
            report
        });
    }
}
