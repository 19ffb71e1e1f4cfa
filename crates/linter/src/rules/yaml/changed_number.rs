//! Decided by [`cpcap_analysis::probes`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;

rule! {
    name: "yaml/changed-number",
    summary: "An unquoted number or boolean in Helm values or a Kustomize patch is rendered with another spelling.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(WrongValue),
    role: Harm,
    check: Apply,
}

/// `written` is `None` for a secret.
pub(crate) fn report(
    span: Span,
    written: Option<&str>,
    rendered: &str,
    loses_quotes: bool,
) -> FindingBuilder {
    let template =
        if loses_quotes { ", and add `| quote` where the template prints it" } else { "" };
    let Some(written) = written else {
        let message = "this value is not read as a string, and is rendered with another spelling";
        return FindingBuilder::new(Span::at(span.range().start), "", message)
            .help(format!("put it in quotes{template}"));
    };
    let kind = if written.starts_with(char::is_alphabetic) { "boolean" } else { "number" };
    let message = format!("`{written}` is read as a {kind}, and is rendered as `{rendered}`");
    FindingBuilder::new(span, "", message).help(format!("write `\"{written}\"`{template}"))
}
