//! Decided by [`crate::analysis::probes`].

use crate::base::message::Message;
use crate::base::source::Span;
use crate::linter::rules::FindingBuilder;

rule! {
    name: "yaml/changed-number",
    summary: "An unquoted number in Helm values or a Kustomize patch is rendered with another spelling.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Apply,
}

/// `written` is `None` for a secret.
pub(crate) fn report(span: Span, written: Option<&str>) -> FindingBuilder {
    let Some(written) = written else {
        let message = "this value is read as a number, and is rendered with another spelling";
        return FindingBuilder::new(Span::at(span.range().start), "", message)
            .help("put it in quotes");
    };
    let message = Message::new(format!("`{written}` is read as a number"));
    let message = match written.parse::<f64>() {
        Ok(number) if written.contains('.') && number.to_string() != written => {
            message.append(format!(", and is rendered as `{number}`"))
        }
        _ => message.append(", and is rendered with another spelling"),
    };
    FindingBuilder::new(span, "", message).help(format!("write `\"{written}\"`"))
}
