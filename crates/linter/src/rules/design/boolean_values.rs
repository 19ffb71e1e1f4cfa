use cpcap_base::message::Message;
use cpcap_base::model::path::Path;
use cpcap_gardener::capability::{Definition, traits};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "design/boolean-values",
    summary: "A capability has boolean or negated values (`no-nvme`), or is named like a flag \
     (`supportsNVMe`).",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    verdict: Mistake(WrongValue),
    check: CloudProfile(check),
    scope: Part,
}

/// Name prefixes that suggest a flag.
const FLAG_PREFIXES: [&str; 4] = ["supports", "has", "is", "no"];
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
        && definition.values.iter().all(|value| traits::is_boolean(value.value));
    let consequence = "An image or machine type that works either way must list both \
        values, and a third option cannot be added";
    let (span, field, message) = if is_boolean {
        let values = messages::quoted_list(definition.values.iter().map(|value| value.value));
        (
            definition.values.first()?.span,
            "values",
            Message::new(format!("capability {name} is a yes/no flag with the values {values}"))
                .explain(consequence),
        )
    } else if let Some(value) = definition.values.iter().find(|value| is_negated(value.value)) {
        (
            value.span,
            "values",
            Message::new(format!(
                "capability {name} has the negated value {}",
                messages::quoted(value.value)
            ))
            .explain(consequence),
        )
    } else {
        let prefix =
            FLAG_PREFIXES.into_iter().find(|prefix| has_word_prefix(*definition.name, prefix))?;
        (
            definition.name.span,
            "name",
            Message::new(format!(
                "capability {name} looks like a yes/no flag because it starts with `{prefix}`"
            ))
            .explain(consequence),
        )
    };
    let help = "name the feature and list the supported values in order of preference. For \
        example, write `storageAccess: [NVMe, SCSI]` rather than `supportsNVMe: [true, false]`";
    let report = FindingBuilder::new(span, path.field(field), message).value(*definition.name);
    Some(report.help(help))
}

/// `no-nvme` and `withoutTPM`, but neither `normal` nor `nonce`.
fn is_negated(value: &str) -> bool {
    NEGATIONS.iter().any(|word| has_word_prefix(value, word))
}

/// `isMetal` and `has-gpu`, but neither `isolation` nor `hash`.
fn has_word_prefix(name: &str, prefix: &str) -> bool {
    let (Some(begin), Some(rest)) = (name.get(..prefix.len()), name.get(prefix.len()..)) else {
        return false;
    };
    begin.eq_ignore_ascii_case(prefix)
        && rest
            .starts_with(|next: char| next.is_ascii_uppercase() || matches!(next, '-' | '_' | '.'))
}

#[cfg(test)]
mod tests {
    use super::{has_word_prefix, is_negated};

    #[test]
    fn negation_prefixes_need_a_word_boundary() {
        assert!(is_negated("no-nvme") && is_negated("withoutTPM") && is_negated("non_metal"));
        assert!(!is_negated("normal") && !is_negated("nonce") && !is_negated("no"));
    }

    #[test]
    fn flag_prefixes_need_a_word_boundary() {
        assert!(has_word_prefix("isMetal", "is"));
        assert!(has_word_prefix("has-gpu", "has"));
        assert!(has_word_prefix("SupportsNVMe", "supports"));
        assert!(!has_word_prefix("isolation", "is"));
        assert!(!has_word_prefix("nodeType", "no"));
        assert!(!has_word_prefix("é", "is"));
    }
}
