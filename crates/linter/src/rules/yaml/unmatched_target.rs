//! Decided by [`cpcap_analysis::probes`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;

rule! {
    name: "yaml/unmatched-target",
    summary: "A Kustomize patch has no effect, because its target selects no object.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(NoEffect),
    role: Harm,
    check: Apply,
}

/// `intended` is the `field` of the most similar object, and is empty if that has none.
pub(crate) fn report(span: Span, field: &str, selector: &str, intended: &str) -> FindingBuilder {
    let message = format!(
        "the target with {field} `{selector}` selects no object, so the patch is not applied"
    );
    let help = if intended.is_empty() {
        format!("remove `{field}`")
    } else {
        format!("did you mean `{intended}`?")
    };
    FindingBuilder::new(span, "", message).help(help)
}
