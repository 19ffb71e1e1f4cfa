//! The items of a `List` are migrated like separate documents, and the text around them is kept.

use cpcap_base::yaml;
use serde_json::{Value, json};

use super::{aws, code};
use crate::common::Dir;

fn parse(text: &str) -> Vec<Value> {
    yaml::read(text)
        .iter()
        .map(|document| document.tree.to_json(document.tree.root().unwrap()))
        .collect()
}

fn format_child(number: usize) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {{name: own, namespace: garden-p{number}}}
spec:
  parent: {{kind: CloudProfile, name: p}}
  machineTypes:
  - name: own{number}.large
    cpu: \"2\"
    gpu: \"0\"
    memory: 8Gi # last line {number}
"
    )
}

/// A parent between two children, the second of which is defined twice.
fn list_documents() -> Vec<String> {
    let parent = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    vec![format_child(0), parent, format_child(1), format_child(2), format_child(2)]
}

fn migrate(text: &str) -> String {
    let ran = Dir::with(&[("all.yaml", text)]).run(&["migrate", "all.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    ran.stdout
}

#[test]
fn a_list_in_block_style_keeps_its_comments_and_line_endings() {
    let documents = list_documents();
    let expected = parse(&migrate(&documents.join("---\n")));
    assert_eq!(expected[3]["spec"]["machineTypes"][0]["capabilities"]["architecture"][0], "amd64");
    let format_item =
        |text: &String| format!("# item\n- {}\n", text.trim_end().replace('\n', "\n  "));
    let items: String = documents.iter().map(format_item).collect();
    for list in [
        format!("apiVersion: v1\nitems:\n{items}# end\nkind: List\n"),
        format!("apiVersion: v1\nkind: List\nitems:\n{items}"),
        format!("apiVersion: v1\nkind: List\nitems:\n{}", items.trim_end()),
        format!("apiVersion: v1\nkind: List\nitems:\n{items}").replace('\n', "\r\n"),
    ] {
        let migrated = migrate(&list);
        assert_eq!(parse(&migrated)[0]["items"], json!(expected), "{migrated}");
        for comment in ["# item", "# last line", "# end"] {
            assert_eq!(migrated.matches(comment).count(), list.matches(comment).count());
        }
        let breaks = if list.contains('\r') { migrated.matches('\n').count() } else { 0 };
        assert_eq!(migrated.matches("\r\n").count(), breaks);
    }
}

#[test]
fn a_list_in_json_stays_json() {
    let documents = list_documents().join("---\n");
    let expected = parse(&migrate(&documents));
    let list = json!({"apiVersion": "v1", "kind": "List", "items": parse(&documents)});
    for text in [format!("{list}"), format!("{list:#}")] {
        let migrated: Value = serde_json::from_str(&migrate(&text)).unwrap();
        assert_eq!(migrated["items"], json!(expected));
    }
}

#[test]
fn an_error_is_reported_only_for_its_own_child() {
    let mut documents = list_documents();
    documents[2] = documents[2].replace("cpu: \"2\"", "cpu: \"-2\"");
    let documents = documents.join("---\n");
    let list = json!({"apiVersion": "v1", "kind": "List", "items": parse(&documents)});
    for text in [documents, list.to_string()] {
        let ran = Dir::with(&[("all.yaml", &text)]).run(&["migrate", "all.yaml"]);
        assert_ne!(code(&ran), 0);
        assert!(ran.stderr.contains(" spec.machineTypes[0].cpu: "), "{}", ran.stderr);
        let errors: Vec<_> =
            ran.stderr.lines().filter(|line| line.contains("already has")).collect();
        assert!(errors.len() == 1 && errors[0].contains("garden-p1/own"), "{}", ran.stderr);
    }
}
