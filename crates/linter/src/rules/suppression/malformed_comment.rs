use crate::rules::{FindingBuilder, Reporter, SuppressionView};
use crate::suppress::{DirectiveError, SuppressionScope};

rule! {
    name: "suppression/malformed-comment",
    summary: "A `# cpcap:` suppression comment is malformed, or a `cpcap/ignore` annotation is empty.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Remark,
    check: Silence(check),
    scope: Part,
}

fn check(view: &SuppressionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(error) = &view.silence.fault else {
        return;
    };
    let form = "write `# cpcap: ignore[group/name] reason` on the reported line or the line above. \
                For the whole file, write `# cpcap: ignore-file[group/name] reason`";
    let (problem, help) = match error {
        DirectiveError::Word(word, intended) => (
            format!("`{word}` is not a known directive"),
            format!("did you mean `{intended}`? {form}"),
        ),
        DirectiveError::NoColon => {
            ("the colon after `cpcap` is missing".to_owned(), form.to_owned())
        }
        DirectiveError::NoBracket => {
            ("the bracketed rule list is missing".to_owned(), form.to_owned())
        }
        DirectiveError::Open => {
            ("the list of rules has no closing bracket".to_owned(), "close it with `]`".to_owned())
        }
        DirectiveError::NoRules
            if matches!(view.silence.reach, SuppressionScope::Object { .. }) =>
        {
            (
                "the annotation lists no rules".to_owned(),
                "add a comma-separated list of rules, or remove the annotation".to_owned(),
            )
        }
        DirectiveError::NoRules => (
            "the rule list is empty".to_owned(),
            "add a comma-separated list of rules, or remove the comment".to_owned(),
        ),
    };
    reporter.report(
        FindingBuilder::new(
            view.silence.place.span,
            "",
            format!("{problem}, so nothing is suppressed"),
        )
        .help(help),
    );
}
