use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::subdomain_faults;

use crate::rules::metadata::{add_lowercase_fix, uses_generic_validation};
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/malformed-name",
    summary: "`metadata.name` or `metadata.generateName` is not a lower-case DNS subdomain.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    if !uses_generic_validation(view) {
        return;
    }
    let meta = &view.item.object.meta;
    let names = [
        ("metadata.name", meta.name, meta.name.to_string()),
        (
            "metadata.generateName",
            meta.more().generate_name,
            complete_generated_name(*meta.more().generate_name),
        ),
    ];
    for (field, name, checked) in names {
        if name.is_empty() {
            continue;
        }
        for problem in subdomain_faults(&checked) {
            let report = FindingBuilder::new(
                name.span,
                field,
                format!("the object name `{}` {problem}", *name),
            )
            .error(ErrorType::Invalid)
            .value(*name)
            .help(
                "use at most 253 lower-case letters, digits, `-` and `.`, and start and end each \
                 dot-separated part with a letter or digit",
            );
            let is_valid = |name: &str| subdomain_faults(name).is_empty();
            reporter.report(add_lowercase_fix(report, view, name, is_valid));
        }
    }
}

/// The name that the API server validates for a `generateName`, which may end in `-` because a
/// suffix is appended.
fn complete_generated_name(prefix: &str) -> String {
    if prefix.len() < 2 || !prefix.ends_with('-') {
        return prefix.to_owned();
    }
    let cut = prefix.len() - 2;
    match prefix.get(..cut) {
        Some(kept) => format!("{kept}a"),
        // The cut splits a multi-byte character, leaving invalid bytes.
        None => {
            let kept = prefix
                .char_indices()
                .map(|(offset, _)| offset)
                .take_while(|offset| *offset < cut)
                .last()
                .unwrap_or(0);
            format!("{}{}a", &prefix[..kept], "?".repeat(cut - kept))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::complete_generated_name;

    #[test]
    fn a_prefix_is_checked_as_the_server_does() {
        for (prefix, checked) in [
            ("ab-", "aa"),
            ("-", "-"),
            ("a", "a"),
            ("--", "a"),
            ("é-", "?a"),
            ("aé-", "a?a"),
            ("a.-", "aa"),
        ] {
            assert_eq!(complete_generated_name(prefix), checked, "{prefix}");
        }
    }
}
