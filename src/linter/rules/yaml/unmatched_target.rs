//! Decided by [`crate::analysis::probes`].

use crate::base::source::Span;
use crate::linter::rules::FindingBuilder;

rule! {
    name: "yaml/unmatched-target",
    summary: "A Kustomize patch has no effect, because its target is misspelled.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Apply,
}

pub(crate) fn report(span: Span, selector: &str, intended: &str) -> FindingBuilder {
    let message = format!("the target `{selector}` selects no object, so the patch is not applied");
    FindingBuilder::new(span, "", message).help(format!("did you mean `{intended}`?"))
}
