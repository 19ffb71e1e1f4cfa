//! Decided by [`cpcap_analysis::probes`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;

rule! {
    name: "yaml/unread-key",
    summary: "A misspelled or misplaced key in Helm values or a JSON patch has no effect.",
    since: "1.7.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(NoEffect),
    role: Harm,
    check: Apply,
}

pub(crate) fn report_misspelled(
    span: Span,
    key: &str,
    intended: &str,
    is_gardener_name: bool,
) -> FindingBuilder {
    let help = if is_gardener_name {
        format!(
            "`{intended}` is read instead; if that is a typo in the template, correct it there, or else rename this key"
        )
    } else {
        format!("did you mean `{intended}`?")
    };
    FindingBuilder::new(span, "", format!("nothing reads the key `{key}`, so its value is lost"))
        .help(help)
}

pub(crate) fn report_misspelled_path(span: Span, key: &str, intended: &str) -> FindingBuilder {
    let message = format!("the object has no field `{key}`, so the patch cannot be applied");
    FindingBuilder::new(span, "", message).help(format!("did you mean `{intended}`?"))
}

/// `owner` is empty for the top level.
pub(crate) fn report_misplaced(
    span: Span,
    key: &str,
    owner: &str,
    is_too_deep: bool,
) -> FindingBuilder {
    let action = if is_too_deep { "move it to the left" } else { "indent it" };
    let place =
        if owner.is_empty() { "at the top level".to_owned() } else { format!("below `{owner}`") };
    FindingBuilder::new(
        span,
        "",
        format!("nothing reads the key `{key}` at this level, so its value is lost"),
    )
    .help(format!("{action}: it is read {place}"))
}

pub(crate) fn report_dotted(span: Span, key: &str) -> FindingBuilder {
    FindingBuilder::new(span, "", format!("nothing reads the key `{key}`, so its value is lost"))
        .help("Helm does not split a key at its dots; give each part a level of its own")
}

pub(crate) fn report_aliased(span: Span, key: &str, alias: &str) -> FindingBuilder {
    FindingBuilder::new(span, "", format!("nothing reads the key `{key}`, so its value is lost"))
        .help(format!("the subchart has an alias; did you mean `{alias}`?"))
}
