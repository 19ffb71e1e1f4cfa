//! Keeps syntax errors from quoting a secret. An unquoted password is a common cause of them.

use cpcap_base::finding::Finding;
use cpcap_base::message::Message;
use cpcap_base::secrets::SecretSpans;
use cpcap_base::source::Source;

use super::{
    bad_key, bad_tag, not_finite_number, self_reference, syntax_error, unknown_anchor,
    unportable_syntax, unrendered_template,
};
use crate::rules::Rule;

/// The rules that can quote a value.
static QUOTING_RULES: [&Rule; 8] = [
    &bad_key::RULE,
    &bad_tag::RULE,
    &not_finite_number::RULE,
    &self_reference::RULE,
    &syntax_error::RULE,
    &unknown_anchor::RULE,
    &unportable_syntax::RULE,
    &unrendered_template::RULE,
];

/// Rewords the findings in the secret lines of `source`, and makes them point to no text.
pub(crate) fn hide_secret_values(findings: &mut [Finding], source: &Source) {
    let mut secrets = None;
    for finding in findings {
        if QUOTING_RULES.iter().all(|rule| rule.name != finding.rule) {
            continue;
        }
        let secrets = secrets.get_or_insert_with(|| SecretSpans::find(source.text()));
        let is_secret = |start| {
            let line = source.line_span(source.line_index(start));
            (source.is_confidential || source.may_feed_secrets) && source.rendered_from().is_none()
                || secrets.overlap(line.range())
        };
        let mut places = finding.related.iter().map(|label| label.place).chain([finding.place]);
        if !places.any(|place| is_secret(place.span.start)) {
            continue;
        }
        let marked = source.text().get(finding.place.span.range()).unwrap_or_default();
        let problem = if finding.rule == unrendered_template::RULE.name {
            // The message about ciphertext quotes nothing.
            if marked.starts_with("ENC[") {
                continue;
            }
            "this line has template syntax"
        } else {
            finding.help = Some(
                "check the indentation, and put the value in quotes if it has special characters"
                    .to_owned(),
            );
            "this line is not valid YAML"
        };
        finding.set_message(
            Message::new(problem).explain("It is not shown, because it may hold a secret"),
        );
        finding.place.span.end = finding.place.span.start;
        finding.related.clear();
        finding.value = None;
        // A fix that only adds quotes or spaces reveals nothing.
        finding
            .fix
            .take_if(|fix| fix.edits.iter().any(|edit| edit.text.contains(char::is_alphanumeric)));
        if let Some(fix) = &mut finding.fix {
            "correct the syntax".clone_into(&mut fix.title);
        }
    }
}
