//! The recipes update their own comment, and leave all others alone.

use std::fs;

use serde_json::{Value, json};

use super::{bash, ci_pages, example_files, text, yaml};
use crate::common::Dir;

const COMMENT: &str = "<!-- cpcap check -->\n\nreport\n";

/// Mocks that serve two pages of comments, and record each write in the file `posted`.
const MOCKS: &str = r#"
record() {
  while [ "$1" != -X ]; do shift; done
  { echo "$2 $3"; cat "${5#*@}"; } >> posted
}
gh() {
  case "$*" in
    *" -X "*) record "$@" ;;
    *--paginate*) cat page1 page2 ;;
  esac
}
curl() {
  case "$*" in
    *" -X "*) record "$@" ;;
    */user) echo '{"id": 5}' ;;
    *"&page=1") cat page1 ;;
    *"&page=2") cat page2 ;;
    *) echo '[]' ;;
  esac
}
"#;

/// Runs `script` against two pages of existing comments, and returns its write requests.
fn post(script: &Value, first_page: &Value, second_page: &Value) -> String {
    let dir = Dir::new();
    dir.write("note.md", "report\n");
    dir.write("page1", first_page.to_string());
    dir.write("page2", second_page.to_string());
    let env = [
        ("TMPDIR", "."),
        ("RUNNER_TEMP", "."),
        ("REPORT", "note.md"),
        ("GITHUB_REPOSITORY", "shop/shoots"),
        ("NUMBER", "7"),
        ("CPCAP_TOKEN", "x"),
        ("CI_API_V4_URL", "api"),
        ("CI_MERGE_REQUEST_PROJECT_ID", "3"),
        ("CI_MERGE_REQUEST_IID", "7"),
    ];
    let output = bash(dir.path(), &format!("{MOCKS}{}", script.as_str().unwrap()), &env);
    assert!(output.status.success(), "{}", text(&output));
    fs::read_to_string(dir.path().join("posted")).unwrap()
}

#[test]
#[ignore = "requires jq"]
fn the_github_workflow_updates_only_its_own_comment() {
    let workflow = yaml(&example_files(&ci_pages())[".github/workflows/change.yaml"]);
    let script = &workflow["jobs"]["cpcap"]["steps"][3]["run"];
    let others = json!([
        {"id": 1, "user": {"login": "github-actions[bot]"}, "body": "Coverage"},
        {"id": 2, "user": {"login": "reviewer"}, "body": COMMENT},
    ]);
    let own = json!([{"id": 3, "user": {"login": "github-actions[bot]"}, "body": COMMENT}]);
    let issues = "repos/shop/shoots/issues";
    assert_eq!(post(script, &others, &json!([])), format!("POST {issues}/7/comments\n{COMMENT}"));
    assert_eq!(post(script, &others, &own), format!("PATCH {issues}/comments/3\n{COMMENT}"));
}

#[test]
#[ignore = "requires jq"]
fn the_gitlab_job_updates_only_its_own_note() {
    let pipeline = yaml(&example_files(&ci_pages())[".gitlab-ci.yml"]);
    // The job would install jq if it were missing.
    assert!(bash(Dir::new().path(), "command -v jq", &[]).status.success());
    let script = &pipeline["cpcap"]["after_script"][0];
    let others = json!([
        {"id": 1, "author": {"id": 5}, "body": "Coverage"},
        {"id": 2, "author": {"id": 6}, "body": COMMENT},
    ]);
    let own = json!([{"id": 3, "author": {"id": 5}, "body": COMMENT}]);
    let notes = "api/projects/3/merge_requests/7/notes";
    assert_eq!(post(script, &others, &json!([])), format!("POST {notes}\n{COMMENT}"));
    assert_eq!(post(script, &others, &own), format!("PUT {notes}/3\n{COMMENT}"));
}
