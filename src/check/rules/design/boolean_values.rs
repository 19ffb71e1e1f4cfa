use crate::base::model::path::{FieldPath, Path};
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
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
    let spec = Path::new("spec");
    let definitions = spec.field("machineCapabilities");
    for (i, written) in view.profile.machine_capabilities.iter().enumerate() {
        let definition = view
            .vocabulary
            .get(*written.name)
            .filter(|definition| definition.name.span == written.name.span);
        if let Some(report) =
            definition.and_then(|definition| report(definition, &definitions.index(i)))
        {
            reporter.report(report);
        }
    }
}

fn report(definition: &Definition<'_>, path: &Path<'_>) -> Option<FindingBuilder> {
    let name = messages::quoted(*definition.name);
    let answers = !definition.values.is_empty()
        && definition.values.iter().all(|value| is_answer(value.value));
    let why = "An image or machine type that works either way must list both values, and a third \
     option cannot be added";
    let (span, path, message) = if answers {
        let values = messages::quoted_list(definition.values.iter().map(|value| value.value));
        (
            definition.values.first()?.span,
            FieldPath::from(path.field("values")),
            format!("capability {name} is a yes/no flag with the values {values}. {why}"),
        )
    } else if let Some(value) = definition
        .values
        .iter()
        .find(|value| is_negated(value.value))
    {
        (
            value.span,
            FieldPath::from(path.field("values")),
            format!(
                "capability {name} has the negated value {}. {why}",
                messages::quoted(value.value)
            ),
        )
    } else {
        let question = QUESTIONS
            .into_iter()
            .find(|question| is_question(*definition.name, question))?;
        (
            definition.name.span,
            path.field("name").into(),
            format!(
                "capability {name} looks like a yes/no flag because it starts with `{question}`. \
                 {why}"
            ),
        )
    };
    Some(FindingBuilder::new(span, path, message).value(*definition.name).help(
        "name the feature and list the supported values in order of preference. For example, \
         write `storageAccess: [NVMe, SCSI]` rather than `supportsNVMe: [true, false]`",
    ))
}

fn is_answer(value: &str) -> bool {
    ANSWERS
        .iter()
        .any(|answer| value.eq_ignore_ascii_case(answer))
}

/// `no-nvme` and `withoutTPM`, but neither `normal` nor `nonce`.
fn is_negated(value: &str) -> bool {
    NEGATIONS.iter().any(|word| is_question(value, word))
}

/// `isMetal` and `has-gpu`, but neither `isolation` nor `hash`.
fn is_question(name: &str, question: &str) -> bool {
    let (Some(begin), Some(rest)) = (name.get(..question.len()), name.get(question.len()..)) else {
        return false;
    };
    begin.eq_ignore_ascii_case(question)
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
