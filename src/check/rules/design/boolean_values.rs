use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};
use crate::gardener::capability::Definition;

rule!(
    "design/boolean-values",
    Design,
    Note,
    CloudProfile(check),
    "A capability has boolean or negated values (`no-nvme`), or is named like a flag \
     (`supportsNVMe`).",
    Part
);

/// Boolean-like values.
const ANSWERS: [&str; 8] = [
    "true", "false", "yes", "no", "enabled", "disabled", "on", "off",
];
/// Name prefixes that suggest a flag.
const QUESTIONS: [&str; 4] = ["supports", "has", "is", "no"];
/// Value prefixes that express a negation.
const NEGATIONS: [&str; 4] = ["no", "non", "not", "without"];

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for (path, definition) in walk::effective_definitions(view) {
        if let Some(report) = report(definition, &path) {
            reporter.report(report);
        }
    }
}

fn report(definition: &Definition<'_>, path: &Path<'_>) -> Option<FindingBuilder> {
    let name = messages::quoted(*definition.name);
    let is_boolean = !definition.values.is_empty()
        && definition.values.iter().all(|value| is_answer(value.value));
    let consequence = "An image or machine type that works either way must list both \
        values, and a third option cannot be added";
    let (span, field, message) = if is_boolean {
        let values = messages::quoted_list(definition.values.iter().map(|value| value.value));
        (
            definition.values.first()?.span,
            "values",
            format!("capability {name} is a yes/no flag with the values {values}. {consequence}"),
        )
    } else if let Some(value) = definition
        .values
        .iter()
        .find(|value| is_negated(value.value))
    {
        (
            value.span,
            "values",
            format!(
                "capability {name} has the negated value {}. {consequence}",
                messages::quoted(value.value)
            ),
        )
    } else {
        let prefix = QUESTIONS
            .into_iter()
            .find(|prefix| is_question(*definition.name, prefix))?;
        (
            definition.name.span,
            "name",
            format!(
                "capability {name} looks like a yes/no flag because it starts with `{prefix}`. \
                 {consequence}"
            ),
        )
    };
    let help = "name the feature and list the supported values in order of preference. For \
        example, write `storageAccess: [NVMe, SCSI]` rather than `supportsNVMe: [true, false]`";
    let report = FindingBuilder::new(span, path.field(field), message).value(*definition.name);
    Some(report.help(help))
}

fn is_answer(value: &str) -> bool {
    ANSWERS
        .iter()
        .any(|boolean| value.eq_ignore_ascii_case(boolean))
}

/// `no-nvme` and `withoutTPM`, but neither `normal` nor `nonce`.
fn is_negated(value: &str) -> bool {
    NEGATIONS.iter().any(|word| is_question(value, word))
}

/// `isMetal` and `has-gpu`, but neither `isolation` nor `hash`.
fn is_question(name: &str, prefix: &str) -> bool {
    let (Some(begin), Some(rest)) = (name.get(..prefix.len()), name.get(prefix.len()..)) else {
        return false;
    };
    begin.eq_ignore_ascii_case(prefix)
        && rest
            .starts_with(|next: char| next.is_ascii_uppercase() || matches!(next, '-' | '_' | '.'))
}

#[cfg(test)]
mod tests {
    use super::{is_negated, is_question};

    #[test]
    fn negation_prefixes_need_a_word_boundary() {
        assert!(is_negated("no-nvme") && is_negated("withoutTPM") && is_negated("non_metal"));
        assert!(!is_negated("normal") && !is_negated("nonce") && !is_negated("no"));
    }

    #[test]
    fn flag_prefixes_need_a_word_boundary() {
        assert!(is_question("isMetal", "is"));
        assert!(is_question("has-gpu", "has"));
        assert!(is_question("SupportsNVMe", "supports"));
        assert!(!is_question("isolation", "is"));
        assert!(!is_question("nodeType", "no"));
        assert!(!is_question("é", "is"));
    }
}
