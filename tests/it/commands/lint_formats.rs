//! The machine-readable formats of `lint`: schema validity, escaping and golden output.

use std::collections::{BTreeMap, BTreeSet};

use crate::common::{Dir, formats, formats_but, golden};
use serde_json::Value;

const AWKWARD: &str = include_str!("../../../testdata/fixtures/report/awkward.yaml");
const ONE_NOTE: &str = include_str!("../../../testdata/fixtures/report/one-note.yaml");
const VALID: &str = include_str!("../../../testdata/examples/valid.yaml");
const PROFILE: &str = include_str!("../../../testdata/examples/profile.yaml");

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// Lints manifests with special characters, together with a valid file that has a note.
fn printed(format: &str) -> String {
    let dir = Dir::with(&[
        ("a%,:ü.yaml", AWKWARD),
        ("valid.yaml", ONE_NOTE),
        ("broken.yaml", "kind: Shoot\na: b: c\n"),
        ("none.yaml", "kind: Secret\n"),
    ]);
    let ran = dir.run(&["lint", "--level", "note", "--format", format, "."]);
    assert_eq!(ran.exit.code(), 1);
    assert!(ran.stderr.contains(" in 4 files, 4 documents (2 skipped)"), "{}", ran.stderr);
    ran.stdout
}

#[track_caller]
fn assert_valid(schema: &str, printed: &Value) {
    let schema = std::fs::read_to_string(
        crate::common::root().join("testdata/fixtures/schemas").join(schema),
    )
    .unwrap();
    // The official schema's language pattern has a stray bracket, which strict regex engines
    // reject.
    let schema = json(&schema.replace("[a-zA-Z]{2}]?$", "[a-zA-Z]{2}?$"));
    let validator = jsonschema::validator_for(&schema).unwrap();
    let errors: Vec<String> = validator
        .iter_errors(printed)
        .map(|error| format!("{}: {error}", error.instance_path()))
        .collect();
    assert!(errors.is_empty(), "{errors:#?}");
    assert!(
        !validator.is_valid(&serde_json::json!([{"version": "0"}])),
        "the schema accepts an invalid document"
    );
}

#[test]
fn sarif_is_valid_and_complete() {
    let log = json(&printed("sarif"));
    assert_valid("sarif-2.1.0.schema.json", &log);
    let run = &log["runs"][0];
    assert_eq!(run["columnKind"], "unicodeCodePoints");
    assert!(
        run["originalUriBaseIds"]["%SRCROOT%"]["uri"].is_null(),
        "the log must not contain local paths"
    );
    let rules = run["tool"]["driver"]["rules"].as_array().unwrap();
    assert_eq!(rules.len(), cpcap_linter::rules::all().count());
    let found: BTreeSet<&str> = run["results"]
        .as_array()
        .unwrap()
        .iter()
        .map(|result| result["ruleId"].as_str().unwrap())
        .collect();
    for (rule, listed) in cpcap_linter::rules::all().zip(rules) {
        assert_eq!(listed["id"], rule.name);
        // Only rules with findings include their documentation.
        assert_eq!(
            listed["help"].get("markdown").and_then(Value::as_str),
            found.contains(rule.name).then_some(rule.docs)
        );
        assert!(
            listed["help"]["text"]
                .as_str()
                .unwrap()
                .ends_with(&format!("Run `cpcap explain {}` for details.", rule.name))
        );
        assert_eq!(
            listed.get("helpUri").and_then(Value::as_str),
            cpcap_base::manual::rule_url(rule.name).as_deref()
        );
    }
    let results = run["results"].as_array().unwrap();
    for result in results {
        assert_eq!(
            rules[usize::try_from(result["ruleIndex"].as_u64().unwrap()).unwrap()]["id"],
            result["ruleId"]
        );
    }
    assert!(results.iter().any(|result| result["relatedLocations"].is_array()));
    assert!(results.iter().any(|result| result["fixes"].is_array()), "no fix is shown");
}

#[test]
fn gitlab_is_valid() {
    let report = json(&printed("gitlab"));
    assert_valid("gitlab-code-quality.schema.json", &report);
    let marks: BTreeSet<&str> = report
        .as_array()
        .unwrap()
        .iter()
        .map(|issue| issue["fingerprint"].as_str().unwrap())
        .collect();
    assert_eq!(
        marks.len(),
        report.as_array().unwrap().len(),
        "GitLab drops issues with the fingerprint of another"
    );
}

#[test]
fn junit_is_valid() {
    let text = printed("junit");
    check_xml(&text);
    let document = roxmltree::Document::parse(&text).unwrap();
    let count = |name: &str| {
        document.descendants().filter(|node| node.has_tag_name(name)).count().to_string()
    };
    assert_eq!(document.root_element().attribute("failures"), Some(count("failure").as_str()));
    assert_eq!(document.root_element().attribute("tests"), Some(count("testcase").as_str()));
    let without =
        document.descendants().find(|node| node.attribute("name") == Some("none.yaml")).unwrap();
    assert_eq!(without.attribute("failures"), Some("0"), "a file without findings passes");
}

/// Checks elements, their attributes and their children against `junit-10.xsd`.
fn check_xml(text: &str) {
    let path = crate::common::root().join("testdata/fixtures/schemas/junit-10.xsd");
    let xsd = std::fs::read_to_string(&path).unwrap();
    let schema = roxmltree::Document::parse(&xsd).unwrap();
    let elements: BTreeMap<&str, roxmltree::Node<'_, '_>> = schema
        .root_element()
        .children()
        .filter(|node| node.has_tag_name(("http://www.w3.org/2001/XMLSchema", "element")))
        .map(|node| (node.attribute("name").unwrap(), node))
        .collect();
    assert!(elements.len() > 10);
    let document = roxmltree::Document::parse(text).unwrap();
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        let name = node.tag_name().name();
        let declared = elements.get(name).unwrap_or_else(|| panic!("<{name}> is not declared"));
        let parts = |tag: &str, key: &str| -> BTreeMap<String, bool> {
            let nodes = declared
                .descendants()
                .filter(|part| part.tag_name().name() == tag && part.has_attribute(key));
            nodes
                .map(|part| {
                    (
                        part.attribute(key).unwrap().to_owned(),
                        part.attribute("use") == Some("required"),
                    )
                })
                .collect()
        };
        let attributes = parts("attribute", "name");
        let children = parts("element", "ref");
        for attribute in node.attributes() {
            assert!(
                attributes.contains_key(attribute.name()),
                "<{name}> has no {}",
                attribute.name()
            );
        }
        for (attribute, _) in attributes.iter().filter(|(_, required)| **required) {
            assert!(node.has_attribute(attribute.as_str()), "<{name}> lacks {attribute}");
        }
        for child in node.children().filter(roxmltree::Node::is_element) {
            assert!(
                children.contains_key(child.tag_name().name()),
                "<{name}> holds no <{}>",
                child.tag_name().name()
            );
        }
    }
}

#[test]
#[ignore = "requires xmllint"]
fn junit_passes_xmllint() {
    let path = crate::common::root().join("testdata/fixtures/schemas/junit-10.xsd");
    let dir = Dir::with(&[("report.xml", &printed("junit"))]);
    let output = std::process::Command::new("xmllint")
        .args(["--noout", "--schema"])
        .arg(&path)
        .arg(dir.path().join("report.xml"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// Each line is a valid workflow command, and the input cannot inject one.
#[test]
fn input_cannot_inject_github_commands() {
    let text = printed("github");
    let mut open = false;
    for line in text.lines() {
        let (command, message) =
            line.strip_prefix("::").and_then(|line| line.split_once("::")).unwrap();
        match command.split(' ').next().unwrap() {
            "group" => assert!(!std::mem::replace(&mut open, true), "groups cannot hold groups"),
            "endgroup" => assert!(std::mem::replace(&mut open, false)),
            "error" | "warning" | "notice" => {
                assert!(open && !message.is_empty());
                for property in command.split_once(' ').unwrap().1.split(',') {
                    let (name, value) = property.split_once('=').unwrap();
                    assert!(
                        ["title", "file", "line", "col", "endLine", "endColumn"].contains(&name),
                        "{line}"
                    );
                    assert!(!value.contains(':'), "{line}");
                }
            }
            other => panic!("GitHub knows no command {other}: {line}"),
        }
        let unescaped =
            line.replace("%25", "").replace("%0A", "").replace("%3A", "").replace("%2C", "");
        assert!(!unescaped.contains(['%', '\r', '\u{1b}', '\u{202e}']), "{line:?}");
    }
    assert!(!open);
    assert!(text.contains("file=a%25%2C%3Aü.yaml,"), "{text}");
}

/// Compares with golden files. SARIF rule metadata is tested separately.
#[test]
fn formats_match_golden_files() {
    for format in formats_but("lint", &["human", "compact", "json"]) {
        let mut text = printed(&format);
        if format == "sarif" {
            let mut log = json(&text);
            log["runs"][0]["tool"]["driver"]
                .as_object_mut()
                .unwrap()
                .retain(|key, _| key == "name");
            for result in log["runs"][0]["results"].as_array_mut().unwrap() {
                result.as_object_mut().unwrap().remove("ruleIndex");
            }
            text = serde_json::to_string_pretty(&log).unwrap() + "\n";
        }
        let extension = match format.as_str() {
            "junit" => "xml",
            "github" => "txt",
            "markdown" => "md",
            "sarif" | "gitlab" => "json",
            _ => panic!("the golden file of {format} needs an ending"),
        };
        golden(format!("testdata/golden/report/{format}.{extension}"), &text);
    }
}

#[test]
fn fingerprints_are_stable_when_lines_and_entries_move() {
    let moved = PROFILE.replacen("spec:", "# one\n# two\nspec:", 1).replacen(
        "  machineTypes:\n",
        "  machineTypes:\n  - {name: new, cpu: '1', gpu: '0', memory: 1Gi, \
         architecture: amd64}\n",
        1,
    );
    assert_ne!(moved.lines().count(), PROFILE.lines().count());
    let marks = |text: &str| -> BTreeSet<(String, String)> {
        let dir = Dir::with(&[("profile.yaml", text)]);
        let log = json(
            &dir.run(&["lint", "-f", "sarif", "--ignore", "size,selection,design", "profile.yaml"])
                .stdout,
        );
        let results = log["runs"][0]["results"].as_array().unwrap().clone();
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        results
            .iter()
            .map(|result| {
                (text(&result["ruleId"]), text(&result["partialFingerprints"]["cpcap/v1"]))
            })
            .collect()
    };
    let before = marks(PROFILE);
    let after = marks(&moved);
    assert!(before.len() > 3);
    assert!(before.is_subset(&after), "{before:#?}\n{after:#?}");
}

#[test]
fn several_formats_in_one_run() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let alone = dir.run(&["lint", "profile.yaml"]);
    let ran = dir.run(&[
        "lint",
        "-f",
        "human",
        "-f",
        "sarif=out.sarif",
        "-f",
        "junit=out.xml",
        "-f",
        "json=out.json",
        "profile.yaml",
    ]);
    assert_eq!(ran.exit.code(), 1);
    assert_eq!(
        (ran.stdout, ran.stderr.as_str()),
        (alone.stdout, ""),
        "the human format has its summary already"
    );
    let read = |name: &str| std::fs::read_to_string(dir.path().join(name)).unwrap();
    assert_eq!(json(&read("out.sarif"))["version"], "2.1.0");
    assert_eq!(json(&read("out.json"))["schemaVersion"], 1);
    assert!(read("out.xml").starts_with("<?xml"));
    let ran = dir.run(&["lint", "-f", "gitlab=a.json", "-o", "human.txt", "profile.yaml"]);
    assert_eq!((ran.exit.code(), ran.stdout.as_str()), (1, ""));
    assert!(read("human.txt").contains("error[") && ran.stderr.contains("in 1 file"));
    let only_file = dir.run(&["lint", "-f", "gitlab=a.json", "profile.yaml"]);
    assert_eq!(only_file.stdout, "");
    for (args, expected) in [
        (&["-f", "json", "-f", "sarif"][..], "only one format can be written to stdout"),
        (&["-f", "json=a", "-f", "sarif=a"], "two formats would be written to a"),
        (&["-f", "json=profile.yaml"], "--format would overwrite profile.yaml, which is an input"),
        (&["-f", "json="], "is missing a file name"),
        (&["-f", "sarf=a"], "sarif"),
    ] {
        let ran = dir.run_unchecked(&[&["lint", "profile.yaml"], args].concat());
        assert_eq!(ran.exit.code(), 2, "{args:?}");
        assert!(ran.stderr.contains(expected), "{args:?}: {}", ran.stderr);
    }
}

#[test]
fn github_actions_gets_annotations_and_excerpts() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let human = dir.run(&["lint", "profile.yaml"]).stdout;
    let github = dir.run(&["lint", "-f", "github", "profile.yaml"]).stdout;
    let workflow = |args: &[&str]| dir.run_with(args, "", &[("GITHUB_ACTIONS", "true")]).stdout;
    assert_eq!(workflow(&["lint", "profile.yaml"]), format!("{human}{github}"));
    assert_eq!(
        workflow(&["lint", "-f", "human", "profile.yaml"]),
        human,
        "the format was set explicitly"
    );
    assert_eq!(workflow(&["lint", "-o", "out.txt", "profile.yaml"]), github);
}

/// CI formats use paths relative to the checkout root, whatever the working directory.
#[test]
fn ci_formats_use_paths_relative_to_the_checkout_root() {
    let dir = Dir::with(&[(".git/HEAD", ""), ("sub dir/ü.yaml", PROFILE)]);
    let absolute = dir.path().join("sub dir/ü.yaml").display().to_string();
    let below = dir.path().join("sub dir");
    let mut marks = BTreeSet::new();
    for (cwd, path) in [
        (dir.path(), "sub dir/ü.yaml"),
        (&below, "ü.yaml"),
        (&below, "../sub dir/./ü.yaml"),
        (&below, &absolute),
    ] {
        let printed = |format: &str| {
            crate::common::run_in(cwd, &["lint", "-f", format, path], "", &[]).stdout
        };
        let sarif = json(&printed("sarif"));
        for result in sarif["runs"][0]["results"].as_array().unwrap() {
            let location = &result["locations"][0]["physicalLocation"]["artifactLocation"];
            assert_eq!(location["uri"], "sub%20dir/%C3%BC.yaml", "{path}");
            assert_eq!(location["uriBaseId"], "%SRCROOT%");
        }
        assert!(printed("github").contains(",file=sub dir/ü.yaml,"), "{path}");
        let gitlab = json(&printed("gitlab"));
        assert_eq!(gitlab[0]["location"]["path"], "sub dir/ü.yaml");
        marks.insert(gitlab[0]["fingerprint"].as_str().unwrap().to_owned());
        // Human-readable formats keep the paths as given.
        assert!(printed("compact").starts_with(&format!("{path}:")), "{path}");
    }
    assert_eq!(marks.len(), 1, "{marks:?}");
}

/// CRLF line endings change only byte offsets.
#[test]
fn crlf_does_not_change_findings() {
    for format in formats("lint") {
        let printed = |text: &str| {
            Dir::with(&[("a b.yaml", text)]).run(&["lint", "-f", &format, "a b.yaml"]).stdout
        };
        let unix = printed(PROFILE);
        let windows = printed(&PROFILE.replace('\n', "\r\n"));
        assert!(!windows.contains('\r') && !windows.contains("\\r"), "{format}");
        // Size findings depend on the file's length.
        let without_sizes = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
        assert_eq!(without_sizes(&unix), without_sizes(&windows), "{format}");
    }
}

#[test]
fn a_failed_output_does_not_prevent_the_others() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let ran = dir.run(&[
        "lint",
        "-f",
        "json=none/a.json",
        "-f",
        "sarif=b.sarif",
        "-f",
        "compact",
        "profile.yaml",
    ]);
    assert_eq!(ran.exit.code(), 2);
    assert!(
        ran.stderr.contains("cpcap: cannot write none/a.json: its directory does not exist\n"),
        "{}",
        ran.stderr
    );
    assert!(ran.stdout.contains("profile.yaml:") && dir.path().join("b.sarif").exists());
    let ran = dir.run(&["lint", "-f", "json=a", "-f", "sarif=./none/../a", "profile.yaml"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(ran.stderr.contains("two formats would be written to"), "{}", ran.stderr);
}

/// The same mistake in eighty entries is one excerpt in text output, but eighty findings in
/// machine-readable formats.
#[test]
fn repeated_findings_are_shown_once() {
    let mut text = VALID.split("  machineTypes:").next().unwrap().to_owned() + "  machineTypes:\n";
    for n in 1..=80 {
        text +=
            &format!("  - {{name: m{n}, cpu: '1', gpu: '0', memory: {n}, architecture: amd64}}\n");
    }
    let dir = Dir::with(&[("many.yaml", &text)]);
    let lint = |more: &[&str]| {
        dir.run(&[&["lint", "--select", "schema/memory-without-unit", "many.yaml"], more].concat())
            .stdout
    };
    let human = lint(&[]);
    assert_eq!(human.matches("warning[").count(), 1, "{human}");
    assert!(
        human.contains("\n  79 more like this, with different help, in lines ")
            && human.contains("(--max-findings 0 shows\n  all)"),
        "{human}"
    );
    assert!(
        human.ends_with(
            "\n80 warnings in 1 file, 1 document; 80 fixable with --fix --unsafe-fixes\n"
        ),
        "{human}"
    );
    assert_eq!(lint(&["--max-findings", "0"]).matches("warning[").count(), 80);
    assert_eq!(lint(&["-f", "compact"]).lines().count(), 80);
    dir.write("many.yaml", text.replace("cpu: '1', ", ""));
    let same = dir.run(&["lint", "--select", "schema/missing-quantity", "many.yaml"]).stdout;
    assert!(
        same.contains("\n  79 more like this, in lines "),
        "the findings share their help: {same}"
    );
    // Three findings share an excerpt too.
    dir.write(
        "many.yaml",
        text.lines()
            .take_while(|line| !line.contains("name: m4"))
            .map(|line| format!("{line}\n"))
            .collect::<String>(),
    );
    let few = lint(&[]);
    assert_eq!(few.matches("warning[").count(), 1, "{few}");
    assert!(
        few.contains("2 more like this") && few.contains("(`2`), ") && few.contains("(`3`)"),
        "{few}"
    );
}

/// Markdown is truncated by severity, and names never become markup or mentions.
#[test]
fn markdown_keeps_the_worst_and_escapes_names() {
    let types = |number: usize| -> String {
        (0..number)
            .map(|n| {
                format!("  - {{name: '<b>@me_{n}_[x](y)', cpu: '1', gpu: '0', memory: {n}}}\n")
            })
            .collect()
    };
    let lint = |text: &str| {
        Dir::with(&[("a_*b*.yaml", text)])
            .run(&["lint", "--level", "note", "-f", "markdown", "."])
            .stdout
    };
    let text = |number| {
        let (head, rest) = PROFILE.split_once("  machineTypes:\n").unwrap();
        format!("{head}  machineTypes:\n{}{rest}", types(number))
    };
    let few = lint(&text(1));
    assert!(few.starts_with("### ❌ cpcap lint\n\n"), "{few}");
    assert!(few.contains("(a\\_\\*b\\*.yaml:"), "{few}");
    for line in few.lines() {
        let plain: String = line.split('`').step_by(2).collect();
        assert!(!plain.contains("<b>") && !plain.contains('@'), "{line}");
    }
    assert!(!few.contains("Not shown"), "{few}");

    let many = lint(&text(2000));
    assert!(many.len() < 60_000, "{}", many.len());
    assert!(many.len() > 50_000, "as much as there is room for: {}", many.len());
    let last = many.lines().last().unwrap();
    let left_out: usize = last
        .split("Not shown: ")
        .nth(1)
        .and_then(|rest| rest.split(" error").next())
        .unwrap()
        .parse()
        .unwrap();
    let shown = many.lines().filter(|line| line.starts_with("- ")).count();
    assert!(many.contains(&format!("\n**{} errors**\n", left_out + shown)), "{last}");
    assert!(!many.contains("<details>"), "no warning before an error");
}
