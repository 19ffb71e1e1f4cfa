use crate::check::rules::{Report, Reporter, SilenceView};
use crate::check::suppress::{Fault, Reach};

rule!(
    "suppression/malformed-comment",
    Input,
    Warning,
    Silence(check),
    "A suppression comment or annotation is malformed.",
    Part
);

fn check(view: &SilenceView<'_>, reporter: &mut Reporter<'_>) {
    let Some(fault) = &view.silence.fault else {
        return;
    };
    let form = "write `# cpcap: ignore[group/name] reason` on the line or before it, or `# cpcap: \
        ignore-file[group/name] reason`";
    let (what, help) = match fault {
        Fault::Word(word, meant) => (
            format!("`{word}` is not a known directive"),
            format!("did you mean `{meant}`? {form}"),
        ),
        Fault::NoColon => (
            "the colon after `cpcap` is missing".to_owned(),
            form.to_owned(),
        ),
        Fault::NoBracket => (
            "the bracketed rule list is missing".to_owned(),
            form.to_owned(),
        ),
        Fault::Open => (
            "the list of rules has no closing bracket".to_owned(),
            "close it with `]`".to_owned(),
        ),
        Fault::NoRules if matches!(view.silence.reach, Reach::Object { .. }) => (
            "the annotation lists no rules".to_owned(),
            "add a comma-separated list of rules, or remove the annotation".to_owned(),
        ),
        Fault::NoRules => (
            "the rule list is empty".to_owned(),
            "add a comma-separated list of rules, or remove the comment".to_owned(),
        ),
    };
    reporter.report(
        Report::new(
            view.silence.place.span,
            "",
            format!("{what}, so nothing is suppressed"),
        )
        .help(help),
    );
}
