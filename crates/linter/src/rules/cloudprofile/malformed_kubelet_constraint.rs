use cpcap_base::finding::ErrorType;
use cpcap_base::model::constraint::{Constraint, ConstraintError};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;
use cpcap_edit::content_span;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/malformed-kubelet-constraint",
    summary: "A `kubeletVersionConstraint` cannot be parsed.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::image_versions(view, |path, image, version| {
        let constraint = version.kubelet_version_constraint;
        let Some(text) = constraint.value else { return };
        let Err(error) = Constraint::parse(text) else {
            return;
        };
        let reason = if is_about_range(text, &error) {
            "unexpected text before or after a range such as `1.30 - 1.33`".to_owned()
        } else {
            error.to_string()
        };
        let message = format!(
            "the kubelet version constraint of version `{}` of `{}` is invalid: {reason}",
            *version.version(),
            image
        );
        let span = locate_error(view.item.text, Spanned::new(text, constraint.span), &error);
        reporter.report(
            FindingBuilder::new(span, path.field("kubeletVersionConstraint"), message)
                .error(ErrorType::Invalid)
                .value(text)
                .help(suggest_correction(text, &error)),
        );
    });
}

/// Ranges are expanded to comparisons before parsing, so the error may quote text that is not in
/// the source.
fn is_about_range(text: &str, error: &ConstraintError) -> bool {
    matches!(error, ConstraintError::Unexpected { found, .. } if !text.contains(found.as_str()))
}

/// The span of the invalid part, or of the whole value if it cannot be located.
fn locate_error(text: &str, constraint: Spanned<&str>, error: &ConstraintError) -> Span {
    if is_about_range(constraint.value, error) {
        return constraint.span;
    }
    let length = match error {
        ConstraintError::Unexpected { found, .. } => found.len(),
        ConstraintError::BadVersion { version, .. } => version.len(),
        ConstraintError::EmptyAlternative { .. }
        | ConstraintError::TooLong { .. }
        | ConstraintError::TooManyAlternatives { .. } => 0,
    };
    let located =
        content_span(text, constraint).zip(error.offset()).and_then(|(contents, offset)| {
            let start = contents.range().start + offset;
            if length > 0 {
                return Some(Span::new(start, (start + length).min(contents.range().end)));
            }
            // Something is missing, so point at the preceding character.
            let before = text.get(contents.range().start..start)?.trim_end();
            let last = before.chars().next_back()?;
            let end = contents.range().start + before.len();
            Some(Span::new(end - last.len_utf8(), end))
        });
    located.unwrap_or(constraint.span)
}

fn suggest_correction(text: &str, error: &ConstraintError) -> &'static str {
    match error {
        ConstraintError::TooLong { .. } | ConstraintError::TooManyAlternatives { .. } => {
            "specify only the bounds, such as `>= 1.30, < 1.34`"
        }
        _ if is_about_range(text, error) => {
            "separate comparisons and ranges with commas, and use no operator inside a range: `> \
             1.28, 1.30 - 1.33`"
        }
        _ if text.trim_end().ends_with(',') => "remove the trailing comma",
        _ if text.trim().is_empty() => {
            "write comparisons such as `>= 1.30, < 1.34`, or omit the field to allow every \
             kubelet version"
        }
        _ => {
            "separate comparisons with commas, as in `>= 1.30, < 1.34`, and separate \
             alternatives with `||`"
        }
    }
}
