//! Plants a marker under secret keys, damages the lines around it, and searches every report for it.
//! Under harmless keys, the marker must be shown.

use std::fs;

use fastrand::Rng;
use serde_json::{Value, json};

use super::{commit, fixture, plain_repository};
use crate::common::recorded::count_seeds;
use crate::common::sweep::Sample;
use crate::common::{Dir, formats, git};

/// Every marker has these digits, and no fixture has.
pub(super) const MARKER: &str = "7391846";
const SECRET_KEYS: [&str; 9] = [
    "password",
    "pwd",
    "adminPass",
    "licenseKey",
    "connectionString",
    "api_token",
    "CLIENT-SECRET",
    "credentials",
    "privateKey",
];
const OTHER_KEYS: [&str; 6] = ["value", "auth", "database", "current", "config", "workers"];

fn nest(rng: &mut Rng, mut value: Value) -> Value {
    for _ in 0..rng.usize(..3) {
        let key = rng.choice(OTHER_KEYS).unwrap();
        value = if rng.u8(..4) == 0 { json!([value]) } else { json!({key: value}) };
    }
    value
}

/// Returns a map that has the marker somewhere. Equal generators differ only in `revision`.
fn plant(mut rng: Rng, revision: u8) -> Value {
    let text = format!("zq{MARKER}{revision}");
    let scalar = if rng.bool() { json!(text) } else { text[2..].parse::<u64>().unwrap().into() };
    let key = rng.choice(SECRET_KEYS).unwrap();
    let planted = match rng.u8(..8) {
        0 => json!({"env": [{"name": key, "value": scalar}]}),
        1 => json!({"mirror": format!("bot:{text}@mirror.example.org:5000")}),
        2 => json!({"apiVersion": "v1", "kind": "Secret", "data": {"first": scalar}}),
        3 => json!({"file": format!("[database]\n{key} = {text}\n")}),
        _ => json!({"host": "db", key: nest(&mut rng, scalar), "user": "bot"}),
    };
    json!({"settings": nest(&mut rng, planted)})
}

fn write_yaml(value: &Value, indentation: usize, is_flow: bool) -> String {
    let text = if is_flow { value.to_string() } else { cpcap_base::yaml::write(value).unwrap() };
    text.lines().map(|line| format!("{:indentation$}{line}\n", "")).collect()
}

/// Returns the name and the text of a file with a planted value.
fn wrap(wrapper: usize, mut rng: Rng, revision: u8) -> (&'static str, String) {
    let shoot = fixture("shoot.yaml");
    let is_flow = rng.u8(..4) == 0;
    let key = rng.choice(SECRET_KEYS).unwrap();
    let planted = |indentation| write_yaml(&plant(rng.clone(), revision), indentation, is_flow);
    let secret = |indentation| {
        let data = json!({"first": format!("zq{MARKER}{revision}"), "second": MARKER});
        let object = json!({
            "apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"},
            if is_flow { "data" } else { "stringData" }: data,
        });
        write_yaml(&object, indentation, false)
    };
    let text = match wrapper {
        0 => format!("{shoot}  extensions:\n  - type: audit\n    providerConfig:\n{}", planted(6)),
        1 => format!("{shoot}      providerConfig:\n{}", planted(8)),
        2 => format!("{shoot}  unknownField:\n{}", planted(4)),
        3 => format!("{shoot}  purpose:\n{}", planted(4)),
        4 => shoot.replace(
            "metadata:\n",
            &format!("metadata:\n  annotations:\n    {key}: {MARKER}{revision}\n"),
        ),
        5 => format!("{shoot}---\n{}", secret(0).replace("kind: Secret", "kind: Secret # login")),
        6 => format!("{shoot}---\napiVersion: v1\nkind: List\nitems:\n-\n{}", secret(2)),
        7 => format!(
            "{shoot}---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
             metadata: {{name: db}}\nspec:\n  values:\n{}",
            planted(4)
        ),
        _ => {
            let header = "  providerConfig:\n";
            let added = format!("  unknownField:\n{}{header}", planted(4));
            return ("profile.yaml", fixture("profile.yaml").replace(header, &added));
        }
    };
    ("shoot.yaml", text)
}

/// Damages a line near the marker, so that the file no longer parses.
fn damage(text: &str, rng: &mut Rng) -> String {
    for _ in 0..50 {
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        let planted = lines.iter().position(|line| line.contains(MARKER)).unwrap();
        let index = rng.usize(planted - 2..lines.len().min(planted + 3));
        let line = &mut lines[index];
        *line = match rng.u8(..8) {
            0 => format!(" {line}"),
            1 => line.replacen(' ', "", 1),
            2 => line.replacen("  ", "\t", 1),
            3 => line.replacen(": ", " ", 1),
            4 => line.replacen(": ", ": \"", 1),
            5 => line.replacen(": ", ": *", 1),
            6 => line.replacen(": ", ": [", 1),
            _ => format!("{line}: x"),
        };
        let damaged = lines.join("\n") + "\n";
        if !cpcap_base::yaml::read(&damaged).iter().all(cpcap_base::yaml::YamlDocument::readable) {
            return damaged;
        }
    }
    panic!("cannot damage {text}");
}

/// Resolves the escapes in every field of JSON and SARIF, so that none can hide the marker.
fn decode_json(report: String) -> String {
    serde_json::from_str::<Value>(&report).map_or(report, |json| format!("{json:#}"))
}

/// Fails unless each file that a JSON report or a GitHub annotation names is in the work tree.
pub(super) fn assert_paths_exist(dir: &Dir, report: &str) {
    let annotations = report.lines().filter(|line| line.starts_with("::"));
    let annotated = annotations.filter_map(|line| line.split_once(" file=")?.1.split(',').next());
    let mut names: Vec<String> = annotated.map(str::to_owned).collect();
    let mut pending: Vec<Value> = serde_json::from_str(report).into_iter().collect();
    while let Some(value) = pending.pop() {
        names.extend(
            ["file", "path", "uri"].iter().filter_map(|key| Some(value[key].as_str()?.to_owned())),
        );
        pending.extend(value.as_array().into_iter().flatten().cloned());
        pending.extend(value.as_object().into_iter().flat_map(|map| map.values().cloned()));
    }
    for name in names {
        // The name of a rendered object is `REVISION:PATH@LANDSCAPE#OBJECT`.
        let path = name.split(['@', '#']).next().unwrap().rsplit(':').next().unwrap();
        assert!(dir.path().join(path).exists(), "{name}\n{report}");
    }
}

fn assert_no_marker(dir: &Dir, name: &str, text: &str) {
    dir.write(name, text);
    let base = Dir::with(&[(name, &git(dir.path(), &["show", &format!("HEAD:{name}")]))]);
    let old = base.path().join(name);
    let old = old.to_str().unwrap();
    let mut commands: Vec<Vec<String>> = Vec::new();
    let mut add = |args: &[&str]| commands.push(args.iter().map(|arg| (*arg).to_owned()).collect());
    for format in formats("diff") {
        add(&["diff", old, name, "--expand", "--format", &format]);
    }
    for format in formats("lint") {
        add(&["lint", ".", "--level", "note", "--format", &format]);
    }
    add(&["lint", ".", "--diff", "--unsafe-fixes"]);
    add(&["add", "kubernetes", "1.32.99", "."]);
    add(&["migrate", ".", "--diff"]);
    for command in &commands {
        let ran = dir.run(&command.iter().map(String::as_str).collect::<Vec<_>>());
        if command[0] == "lint" {
            assert_paths_exist(dir, &ran.stdout);
        }
        let output = decode_json(ran.stdout) + &ran.stderr;
        assert!(!output.contains(MARKER), "{command:?}\n{text}\n{output}");
    }
    assert_no_marker_in_check(dir, text);
    assert_no_marker_in_baseline(dir, text);
}

pub(super) fn assert_no_marker_in_baseline(dir: &Dir, text: &str) {
    dir.run(&["lint", "--level=note", "--baseline=baseline.json", "--write-baseline"]);
    if let Ok(baseline) = fs::read_to_string(dir.path().join("baseline.json")) {
        assert!(!baseline.contains(MARKER), "{text}\n{baseline}");
        fs::remove_file(dir.path().join("baseline.json")).unwrap();
    }
}

pub(super) fn assert_no_marker_in_check(dir: &Dir, text: &str) {
    let reports = Dir::new();
    let flags: Vec<String> = formats("check")
        .iter()
        .map(|format| format!("--format={format}={}", reports.path().join(format).display()))
        .collect();
    let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
    let stderr = dir.run(&[&["check", "--expand"], &flags[..]].concat()).stderr;
    for format in formats("check") {
        let report = fs::read_to_string(reports.path().join(&format)).unwrap();
        assert_paths_exist(dir, &report);
        let report = decode_json(report) + &stderr;
        assert!(!report.contains(MARKER), "check as {format}\n{text}\n{report}");
    }
}

#[test]
#[ignore = "slow sweep"]
fn no_report_has_a_planted_secret() {
    const WRAPPERS: usize = 9;
    let rounds = count_seeds(4, 40) as usize;
    for seed in Sample::one_in(8).select(0..rounds * WRAPPERS) {
        let mut rng = Rng::with_seed(seed as u64);
        let (name, old) = wrap(seed % WRAPPERS, rng.clone(), 1);
        let (_, new) = wrap(seed % WRAPPERS, rng.clone(), 2);
        let dir = plain_repository(&[]);
        if rng.bool() {
            dir.write(name, old);
            git(dir.path(), &["commit", "--quiet", "--all", "--message", "Plant"]);
        }
        assert_no_marker(&dir, name, &new);
        assert_no_marker(&dir, name, &damage(&new, &mut rng));
    }
}

/// Returns the files that set `key` to `value`, one for each place whose edits have their own writer.
fn list_placements(key: &str, value: &str) -> Vec<(&'static str, String)> {
    let shoot = fixture("shoot.yaml").replace("type: aws", "type: example");
    let entry = json!({key: value});
    let sources = "sources: [path: profile.yaml, path: shoot.yaml]";
    vec![
        ("shoot.yaml", format!("{shoot}      providerConfig: {entry}\n")),
        ("shoot.yaml", format!("{shoot}      providerConfig: {{{key}: {{current: {value}}}}}\n")),
        ("shoot.yaml", format!("{shoot}      providerConfig: {{name: {key}, value: {value}}}\n")),
        ("shoot.yaml", format!("{shoot}      labels: {entry}\n")),
        ("shoot.yaml", shoot.replace("metadata:\n", &format!("metadata:\n  labels: {entry}\n"))),
        ("shoot.yaml", shoot.replace("networks:", &format!("{key}: {value}\n      networks:"))),
        // The name of a landscape says nothing about its settings.
        (".cpcap.yaml", format!("landscapes: [{{name: token, {sources}, variables: {entry}}}]\n")),
    ]
}

/// Calls `verify` after each placement is added, edited and removed.
fn visit_edits(key: &str, verify: impl Fn(&Dir, &str, &str)) {
    let first = list_placements(key, &format!("zq{MARKER}1"));
    let second = list_placements(key, &format!("zq{MARKER}2"));
    for ((name, added), (_, edited)) in first.into_iter().zip(second) {
        let dir = Dir::with(&[(".cpcap.yaml", "{}\n")]);
        // An extension that cpcap knows would reject the key before any node is planned.
        for file in ["profile.yaml", "shoot.yaml"] {
            dir.write(file, fixture(file).replace("type: aws", "type: example"));
        }
        let original = fs::read_to_string(dir.path().join(name)).unwrap();
        for text in [added, edited, original] {
            commit(&dir);
            dir.write(name, &text);
            verify(&dir, name, &text);
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn no_report_has_a_secret_from_a_pool_a_label_or_the_settings() {
    visit_edits("DB_PASSWORD", assert_no_marker);
}

#[test]
#[ignore = "slow sweep"]
fn reports_show_harmless_values() {
    for key in ["rack", "secretName", "tokenLifetime"] {
        visit_edits(key, |dir, name, text| {
            // A map in place of a Secret's name may be its content.
            let previous = git(dir.path(), &["show", &format!("HEAD:{name}")]);
            if [text, &previous].iter().any(|text| text.contains("secretName: {")) {
                return assert_no_marker(dir, name, text);
            }
            // Of unknown configuration that is added or removed as a whole, only the keys are shown.
            let has_config = |text: &str| text.contains("      providerConfig: {");
            let is_known = [text, &previous].iter().any(|text| text.contains("{\"secretName\":"));
            if has_config(text) != has_config(&previous) && !is_known {
                return assert_no_marker(dir, name, text);
            }
            for format in ["human", "markdown", "html", "json"] {
                let report = dir.run(&["check", "--expand", "--format", format]).stdout;
                // JSON does not list the old value of a routine edit.
                let is_omitted = format == "json" && !text.contains(MARKER);
                assert!(
                    (is_omitted || report.contains(MARKER)) && !report.contains("(hidden)"),
                    "{text}\n{report}"
                );
            }
        });
    }
}

#[test]
fn a_secret_variable_stays_hidden_where_it_is_substituted() {
    let settings = |revision: u8| {
        format!(
            "landscapes: [{{name: live, sources: [path: profile.yaml, path: shoot.yaml], variables: \
             {{DB_PASSWORD: zq{MARKER}{revision}, HOST: host{revision}}}}}]\n"
        )
    };
    let shoot = fixture("shoot.yaml").replace("type: aws", "type: example");
    for placement in [
        "      providerConfig:\n        auth: ${DB_PASSWORD}\n",
        "      providerConfig:\n        logins:\n        - bot/${DB_PASSWORD^^}\n",
        "      labels:\n        login: ${DB_PASSWORD}\n",
        "  purpose: ${DB_PASSWORD}\n",
    ] {
        let extension =
            "  extensions:\n  - type: audit\n    providerConfig:\n      host: ${HOST}\n";
        let dir = Dir::with(&[
            (".cpcap.yaml", &settings(1)),
            ("profile.yaml", &fixture("profile.yaml").replace("type: aws", "type: example")),
            ("shoot.yaml", &format!("{shoot}{placement}{extension}")),
        ]);
        commit(&dir);
        assert_no_marker(&dir, ".cpcap.yaml", &settings(2));
        let report = dir.run(&["check", "--expand"]).stdout;
        assert!(report.contains("host1 → host2"), "{report}");
    }
}

#[test]
fn a_changed_address_keeps_its_host() {
    let extension = "  extensions:\n  - type: audit\n    providerConfig:\n      mode: plain\n";
    let shoot = fixture("shoot.yaml") + extension;
    let dir = plain_repository(&[]);
    dir.write("shoot.yaml", &shoot);
    commit(&dir);
    for (setting, expected) in [
        ("url: ssh://git@git.example/fleet", "ssh://(hidden)@git.example/fleet"),
        ("url: bot:SECRET@git.example:22", "(hidden)@git.example:22"),
        ("url: https://ci-token:SECRET@git.example/a", "https://(hidden)@git.example/a"),
        ("url: https://git.example/a?token=SECRET", "https://git.example/(hidden)"),
        ("url: https://git.example/a?sp=r&sig=SECRET", "https://git.example/(hidden)"),
        ("webhook: https://chat.example/SECRET", "https://chat.example/(hidden)"),
        ("url: https://git.example?token=a@SECRET", "url: unset → (hidden)"),
        ("password: https://SECRET/a", "password: unset → (hidden)"),
    ] {
        let setting = setting.replace("SECRET", MARKER);
        dir.write("shoot.yaml", format!("{shoot}      {setting}\n"));
        let report = dir.run(&["check"]).stdout;
        assert!(report.contains(expected) && !report.contains(MARKER), "{report}");
    }
}

#[test]
fn no_finding_has_a_pasted_secret() {
    let shoot = fixture("shoot.yaml");
    let dir = plain_repository(&[]);
    let key = format!("-----BEGIN PRIVATE KEY-----\nzq{MARKER}\n-----END PRIVATE KEY-----\n");
    let config = "  extensions:\n  - type: audit\n    providerConfig:\n";
    let conflict = |line: &str| {
        format!("<<<<<<< HEAD\n{line}{MARKER}1\n=======\n{line}{MARKER}2\n>>>>>>> topic\n")
    };
    for pasted in [
        format!("  purpose: {}\n", json!(key)),
        format!("  dns: {{domain: 'https://dns.example/?token={MARKER}'}}\n"),
        format!("      labels: {{password: 'not valid {MARKER}'}}\n"),
        format!("{config}      file: |\n{key}"),
        format!("{config}      privateKey: |\n{}", key.replace("KEY", "KEY BLOCK")),
        format!("{config}      env:\n      - name: DB_PASSWORD\n{}", conflict("        value: zq")),
        format!("{config}      password: |\n{}", conflict("        zq")),
        format!("{config}      args:\n      - --password\n{}", conflict("      - zq")),
    ] {
        assert_no_marker(&dir, "shoot.yaml", &format!("{shoot}{pasted}"));
        let ran = dir.run(&["lint", "--max-findings=0", "--level=note"]);
        assert!(ran.exit.code() == 1 && !ran.stdout.contains(MARKER), "{}", ran.stdout);
    }
}

#[test]
fn no_message_quotes_a_previous_value_that_has_a_secret() {
    let shoot = fixture("shoot.yaml");
    let url = format!("'https://login.example/?token={MARKER}'");
    let issuer = format!("1.32.9, kubeAPIServer: {{serviceAccountConfig: {{issuer: {url}}}}}");
    for old in [shoot.replace("1.32.9", &issuer), format!("{shoot}  dns: {{domain: {url}}}\n")] {
        let dir = plain_repository(&[]);
        dir.write("shoot.yaml", &old);
        commit(&dir);
        assert_no_marker(&dir, "shoot.yaml", &shoot);
        assert_no_marker(&dir, "shoot.yaml", &old.replace(&url, "login.example"));
    }
}

#[test]
fn an_error_in_the_settings_quotes_no_secret() {
    let dir = plain_repository(&[(".cpcap.yaml", "{}")]);
    let settings =
        format!("landscapes: [{{name: a, sources: [path: .], variables: PASSWORD={MARKER}}}]");
    assert_no_marker(&dir, ".cpcap.yaml", &settings);
}
