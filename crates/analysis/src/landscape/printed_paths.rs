//! Lets tests write a field path as reports print it.

use cpcap_base::model::path::FieldPath;

/// The names must have no dots or brackets.
pub(super) fn parse_printed_path(printed: &str) -> FieldPath {
    let path = printed.split(['.', '[']).fold(FieldPath::ROOT, |path, step| {
        match step.trim_end_matches(']').parse() {
            Ok(index) => path.index(index),
            Err(_) => path.field(step),
        }
    });
    assert_eq!(path, printed);
    path
}
