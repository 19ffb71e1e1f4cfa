//! Recognises documents that belong to other tools, such as charts and configuration files. A
//! directory search skips them even if they are not valid YAML.

use std::collections::BTreeSet;

use cpcap_base::model::object::{self, DocumentContent, GROUP, ObjectKind};
use cpcap_base::yaml::{ProblemKind, YamlDocument};
use memchr::memmem;

use crate::landscape::templates::is_structured;

/// Clears the syntax errors of unrelated documents and returns their indices.
pub(super) fn ignore_foreign_documents(
    text: &str,
    documents: &mut [YamlDocument<'_>],
) -> BTreeSet<usize> {
    let mut foreign_documents = BTreeSet::new();
    for document in documents
        .iter_mut()
        .filter(|document| !document.problems.is_empty() || has_marker(text, document))
    {
        if !may_be_gardener_manifest(text, document) {
            document.problems.clear();
            document.incomplete = false;
            foreign_documents.insert(document.index);
        }
    }
    foreign_documents
}

/// Detects template directives that happen to parse as one long plain scalar.
fn has_marker(text: &str, document: &YamlDocument<'_>) -> bool {
    let is_map = document.tree.root().is_some_and(|root| object::is_map(&document.tree, root));
    !is_map
        && text
            .get(document.span.range())
            .is_some_and(|text| cpcap_base::yaml::template(text).is_some())
}

/// Whether a document is, or may be, a Gardener manifest that cpcap validates.
fn may_be_gardener_manifest(text: &str, document: &YamlDocument<'_>) -> bool {
    let units = object::classify_document(&document.tree, text);
    if units.iter().any(DocumentContent::is_ours) {
        return true;
    }
    let text =
        if document.problems.iter().any(|problem| matches!(problem.kind, ProblemKind::Encoding(_)))
        {
            text.replace('\0', "")
        } else {
            text.get(document.span.range()).unwrap_or_default().to_owned()
        };
    // In a complete document only top-level keys count. In a broken one the kind can be anywhere.
    let is_complete = !document.incomplete
        && document.tree.root().is_some_and(|root| is_structured(&document.tree, root));
    if mentions_kind(&text, is_complete, is_supported_kind) {
        return true;
    }
    // Other Gardener kinds use the group too, but may be followed by a manifest without `---`.
    let is_other = mentions_kind(&text, true, object::is_skipped_kind);
    // One of them may also be wrapped in another object, provided that no kind is computed.
    let wraps_other = !is_complete
        && mentions_kind(&text, false, object::is_skipped_kind)
        && !mentions_kind(&text, false, str::is_empty)
        && !mentions_group(&text, true);
    if is_other || wraps_other {
        return mentions_kind(&text, false, is_supported_kind);
    }
    mentions_group(&text, is_complete)
}

/// Whether the text mentions a version of the API group. With `top_level_only`, only in a top-level
/// `apiVersion`.
fn mentions_group(text: &str, top_level_only: bool) -> bool {
    let mut checked = 0;
    let mut first = false;
    memmem::find_iter(text.as_bytes(), GROUP).any(|offset| {
        let starts_word = !text[..offset].ends_with(|before: char| {
            before.is_ascii_alphanumeric() || matches!(before, '.' | '-')
        });
        if !starts_word || !text[offset + GROUP.len()..].starts_with("/v") {
            return false;
        }
        // Check each line once, to stay linear when it mentions the group many times.
        let line = text[checked..offset].rfind('\n').map(|end| checked + end + 1);
        if let Some(line) = line.or((checked == 0).then_some(0)) {
            first = text[line..].trim_start_matches(['"', '\'', '{']).starts_with("apiVersion");
        }
        checked = offset;
        first || !top_level_only
    })
}

fn is_supported_kind(kind: &str) -> bool {
    ObjectKind::from_name(kind).is_some()
}

/// Whether the text has a `kind` key with a matching kind or its list. With `top_level_only`, only at the top
/// level.
fn mentions_kind(text: &str, top_level_only: bool, is_match: impl Fn(&str) -> bool) -> bool {
    memmem::find_iter(text.as_bytes(), "kind").any(|offset| {
        let before = text[..offset].trim_end_matches(['"', '\'', '{']);
        let starts_word = !before.ends_with(|before: char| before.is_ascii_alphanumeric());
        let first = before.is_empty() || before.ends_with(['\n', '\r']);
        let blank = [' ', '\t'];
        let rest =
            text[offset + "kind".len()..].trim_start_matches(['"', '\'']).trim_start_matches(blank);
        let Some(value) = rest.strip_prefix(':') else {
            return false;
        };
        let value = value.trim_start_matches(blank).trim_start_matches(['"', '\'']);
        let word =
            &value[..value.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(value.len())];
        starts_word && (first || !top_level_only) && is_match(word.trim_suffix("List"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ours(text: &str) -> Vec<bool> {
        cpcap_base::yaml::read(text)
            .iter()
            .map(|document| may_be_gardener_manifest(text, document))
            .collect()
    }

    #[test]
    fn broken_gardener_manifests_are_recognized() {
        for text in [
            "kind: Shoot\nspec: [\n",
            "apiVersion: core.gardener.cloud/v1beta1\nkind: {{ .Values.kind }}\n",
            "{{- if .Values.profile }}\napiVersion: {{ .Values.version }}\nkind: \
             CloudProfile\n{{- end }}\n",
            "apiVersion core.gardener.cloud/v1beta1\nkind Shoot\n",
            "{\"kind\": \"NamespacedCloudProfile\", ",
            "apiVersion: v1\nkind: List\nitems:\n- kind: \"Shoot\"\n  spec: }\n",
            "kind: Shoot\n---\na: [\n",
        ] {
            assert!(ours(text)[0], "{text}");
        }
    }

    #[test]
    fn unrelated_documents_are_ignored() {
        for text in [
            "kind: Shoot\n---\na: [\n",
            "{ // settings\n  \"compilerOptions\": {}\n}\n---\n",
            "apiVersion: v1\nkind: Secret\nstringData: {a: 1, a: 2}\n",
            "kind: {{ .Values.kind }}\n# every Shoot of core.gardener.cloud\n",
            "{{- if .x }}\napiVersion: core.gardener.cloud/v1beta1\nkind: Seed\n{{- end }}\n",
            "rules:\n- apiGroups: [core.gardener.cloud]\n  resources: {{ . }}\n",
            "profile:\n  apiVersion: core.gardener.cloud/v1beta1\n  kind: CloudProfile\n  <<: (( \
             merge ))\n",
            "kindly: Shoot\nmankind: [Shoot\n",
        ] {
            assert_eq!(ours(text).last(), Some(&false), "{text}");
        }
    }

    /// Rescanning this line for each occurrence would take quadratic time.
    #[test]
    fn long_lines_are_scanned_once() {
        let long = "core.gardener.cloud/v1beta1 ".repeat(200_000);
        assert!(!mentions_group(&long, true) && mentions_group(&long, false));
        assert!(mentions_group(&format!("{long}\napiVersion: core.gardener.cloud/v1beta1"), true));
        assert!(mentions_group(&format!("apiVersion: x.core.gardener.cloud/v1, {long}"), true));
        assert!(!mentions_group(&format!("apiVersion: v1\nx: {long}"), true));
    }
}
