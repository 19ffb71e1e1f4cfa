//! The requests that cpcap is known to answer differently from Gardener, with the exact difference.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{items, releases_directory, saved_recordings, text};
use crate::common::recorded;

/// Gardener also reports the label that it derives from a CloudProfile's missing type.
const LABEL_OF_MISSING_TYPE: &str =
    r#"stage "static": missing {"FieldValueInvalid metadata.labels"}, unexpected {}"#;

/// The lines of `differences.jsonl`, by the ID of their case.
pub(super) struct KnownDifferences(BTreeMap<String, String>);

impl KnownDifferences {
    pub(super) fn load() -> Self {
        let lines = recorded::read_lines(&releases_directory(), "differences");
        let read = |line| (text(line, "id").to_owned(), text(line, "difference").to_owned());
        Self(lines.iter().map(read).collect())
    }

    pub(super) fn find(&self, case: &Value) -> Option<&str> {
        let listed = self.0.get(text(case, "id")).map(String::as_str);
        listed.or_else(|| lacks_profile_type(case).then_some(LABEL_OF_MISSING_TYPE))
    }

    /// Fails if the difference of a case is new, has changed or has disappeared.
    pub(super) fn check(&self, case: &Value, found: Option<&str>) -> Result<(), String> {
        match (self.find(case), found) {
            (None, Some(found)) => Err(found.to_owned()),
            (Some(known), None) => Err(format!("the known difference has disappeared: {known}")),
            (Some(known), Some(found)) if known != found => {
                Err(format!("the known difference has changed from `{known}` to `{found}`"))
            }
            _ => Ok(()),
        }
    }
}

/// Generated requests have this difference too, under IDs that depend on the seed.
fn lacks_profile_type(case: &Value) -> bool {
    items(&case["expect"]["errors"])
        .any(|error| error["field"] == "spec.type" && error["type"] == "FieldValueRequired")
}

#[test]
fn each_known_difference_has_a_saved_case() {
    let mut unused = KnownDifferences::load().0;
    for directory in saved_recordings() {
        for case in recorded::read_lines(&directory, "answers") {
            unused.remove(text(&case, "id"));
        }
    }
    assert!(unused.is_empty(), "{unused:#?}");
}

#[test]
fn only_the_exact_difference_is_tolerated() {
    let known = KnownDifferences([("listed".to_owned(), "missing a".to_owned())].into());
    for (id, found, passes) in [
        ("listed", Some("missing a"), true),
        ("listed", Some("missing b"), false),
        ("listed", None, false),
        ("other", Some("missing a"), false),
        ("other", None, true),
    ] {
        assert_eq!(known.check(&json!({"id": id}), found).is_ok(), passes, "{id}: {found:?}");
    }
}
