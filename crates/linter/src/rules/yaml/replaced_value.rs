//! Decided by [`cpcap_analysis::probes`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;

rule! {
    name: "yaml/replaced-value",
    summary: "A chart's `default` replaces `false` or `0` in Helm values.",
    since: "1.8.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(WrongValue),
    role: Harm,
    check: Apply,
}

/// `written` is `None` for a secret.
pub(crate) fn report(span: Span, written: Option<&str>, rendered: &str) -> FindingBuilder {
    let (span, message) = match written {
        Some(written) => (
            span,
            format!("the chart takes `{written}` for a missing value, and renders `{rendered}`"),
        ),
        None => {
            (Span::at(span.range().start), "the chart takes this for a missing value".to_owned())
        }
    };
    FindingBuilder::new(span, "", message)
        .help("in the template, use `hasKey` or `dig` in place of `default`")
}
