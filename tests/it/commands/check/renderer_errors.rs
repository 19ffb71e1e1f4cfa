//! A renderer's error hides the user's secrets, and nothing else.

use super::{commit, fixture};
use crate::common::Dir;

const PASSWORD: &str = "password: hunter2\n";

/// Returns the error of a chart with `values` and one more file, on one line.
fn render_error(values: &str, name: &str, text: &str) -> String {
    let dir = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: a, sources: [helm: {chart: app}]}]"),
        ("app/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}"),
        ("app/README.md", "None of the values is a Secret, and no property is missing."),
        ("app/templates/shoot.yaml", &fixture("shoot.yaml")),
        ("app/values.yaml", values),
        (&format!("app/{name}"), text),
    ]);
    commit(&dir);
    let ran = dir.run(&["lint", "--render"]);
    assert_eq!(ran.exit.code(), 2, "{}", ran.stdout);
    (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
#[ignore = "requires helm"]
fn a_password_does_not_change_an_error_that_lacks_it() {
    let values = "count: 2 # one of the values\nscope: regional\nfallback: small\nsize: 7\n\
                  note: the cluster of the shop\n";
    let schema =
        r#"{"required": ["region"], "properties": {"size": {"enum": ["small", "large"]}}}"#;
    for (name, text, part) in [
        ("values.schema.json", schema, "region"),
        ("templates/broken.yaml", "a: b\nc: d: e\n", "line 2"),
        ("templates/broken.yaml", "\n{{ .Values.a.b }}", "broken.yaml:2"),
    ] {
        let error = render_error(&format!("{values}{PASSWORD}"), name, text);
        // The excerpt of a template, which comes first, is masked as a whole.
        let (_, message) = error.split_once("cpcap: cannot load").unwrap();
        assert!(message.contains(part) && !message.contains("***"), "{error}");
        assert!(!error.contains("hunter2"), "{error}");
    }
}

#[test]
#[ignore = "requires helm"]
fn names_and_comments_do_not_make_a_chart_secret() {
    let template = "{{/* Needs no token. */}}{{ fail (print \"bad \" .Values.region) }}";
    for (line, expected) in [
        ("credentialsBindingName: aws-credentials", "bad north"),
        ("binding: {name: 'aws-secret'}", "bad north"),
        ("# The password is in a Secret.", "bad north"),
        ("size: 1 # needs no token", "bad north"),
        ("db: {note: 'a # b', password: c}", "bad ***"),
        ("env: [{name: db-password, value: c}]", "bad ***"),
    ] {
        let error = render_error(&format!("region: north\n{line}\n"), "templates/a.yaml", template);
        assert!(error.contains(expected), "{line}: {error}");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_value_is_masked_even_if_it_reads_like_other_text() {
    let template = "{{ fail (print \"bad \" .Values.login) }}";
    let values = format!("{PASSWORD}login: correct horse battery\n");
    let error = render_error(&values, "templates/a.yaml", template);
    assert!(error.contains("bad *** *** ***"), "{error}");

    let schema = r#"{"properties": {"password": {"enum": ["hunter2"], "pattern": "^x"}}}"#;
    let error = render_error(PASSWORD, "values.schema.json", schema);
    assert!(error.contains("^x") && !error.contains("hunter2"), "{error}");
}
