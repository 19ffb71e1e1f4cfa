use crate::rules::{self, BaselineView, FindingBuilder, Reporter};

rule! {
    name: "suppression/outdated-baseline",
    summary: "A baseline entry no longer matches a finding.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Remark,
    check: Baseline(check),
    scope: Part,
}

fn check(view: &BaselineView<'_>, reporter: &mut Reporter<'_>) {
    let entry = view.entry;
    let findings = match view.count {
        1 => format!("a finding of `{}`", entry.rule),
        count => format!("{count} findings of `{}`", entry.rule),
    };
    let removed = match rules::find(&entry.rule) {
        Some(_) => "no longer detected. The entry would hide the problem if it returned",
        None => "no longer reported: this rule does not exist",
    };
    let verb = if view.count == 1 { "is" } else { "are" };
    let message =
        format!("the baseline lists {findings} in `{}` that {verb} {removed}", entry.file);
    reporter.report(
        FindingBuilder::new(view.span, "", message)
            .help("update the baseline with `--write-baseline`, or remove the entry"),
    );
}
