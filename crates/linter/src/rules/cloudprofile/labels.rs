//! Validates Kubernetes labels inside a profile. Each violation is a separate error.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::name::{label_value_faults, qualified_name_faults};
use cpcap_base::model::path::Path;

use crate::rules::{FindingBuilder, Reporter};

/// Validates a label key.
pub(super) fn validate_key(key: Spanned<&str>, path: &Path<'_>, reporter: &mut Reporter<'_>) {
    for problem in qualified_name_faults(*key) {
        let message = if key.is_empty() {
            format!("a label key {problem}")
        } else {
            format!("the label key `{}` {problem}", key.escape_debug())
        };
        reporter.report(
            FindingBuilder::new(key.span, path, message)
                .error(ErrorType::Invalid)
                .value(*key)
                .help(
                    "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a \
                     letter or digit, optionally prefixed with a domain and `/`",
                ),
        );
    }
}

/// Validates a label value.
pub(super) fn validate_value(
    key: Spanned<&str>,
    value: Spanned<&str>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    for problem in label_value_faults(*value) {
        let message = format!("the value `{}` of label `{}` {problem}", value.escape_debug(), *key);
        reporter.report(
            FindingBuilder::new(value.span, path, message)
                .error(ErrorType::Invalid)
                .value(*value)
                .help(
                    "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a \
                     letter or digit, or leave it empty",
                ),
        );
    }
}
