use cpcap_base::source::Span;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/ignored-content",
    summary: "Text follows the end of a YAML document, so kubectl ignores it.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let before = view.text.get(..problem.span.start as usize).unwrap_or_default();
        let dots = before.rfind("...").filter(|offset| {
            before[offset + 3..]
                .lines()
                .all(|line| line.trim().is_empty() || line.trim().starts_with('#'))
        });
        let mut report = FindingBuilder::new(
            problem.span,
            "",
            "the document ends before this text, so kubectl silently ignores everything up to \
             the next `---` or the end of the file",
        );
        report = match dots {
            Some(offset) => {
                report.also(Span::new(offset, offset + 3), "the document ends here").help(
                    "a `...` line ends a YAML document. To mark omitted text, write a comment \
                     (`# …`). If another document follows, separate it with `---`",
                )
            }
            None => report.help(
                "indent the text if it belongs to the document, or begin a new document with \
                 `---`",
            ),
        };
        reporter.report(report);
    }
}
