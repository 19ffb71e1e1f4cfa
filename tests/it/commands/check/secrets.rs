//! Plants a marker under secret keys, damages the lines around it, and searches every report for it.

use std::fs;

use fastrand::Rng;
use serde_json::{Value, json};

use super::{fixture, plain_repository};
use crate::common::recorded::count_seeds;
use crate::common::{Dir, formats, git};

/// Every marker has these digits, and no fixture has.
const MARKER: &str = "7391846";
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
    let text = if is_flow { value.to_string() } else { cpcap::yaml::write(value).unwrap() };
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
        if !cpcap::yaml::read(&damaged).iter().all(cpcap::yaml::Document::readable) {
            return damaged;
        }
    }
    panic!("cannot damage {text}");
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
        let output = ran.stdout + &ran.stderr;
        assert!(!output.contains(MARKER), "{command:?}\n{text}\n{output}");
    }
    let reports = Dir::new();
    let flags: Vec<String> = formats("check")
        .iter()
        .map(|format| format!("--format={format}={}", reports.path().join(format).display()))
        .collect();
    let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
    let stderr = dir.run(&[&["check", "--expand"], &flags[..]].concat()).stderr;
    for format in formats("check") {
        let report = fs::read_to_string(reports.path().join(&format)).unwrap() + &stderr;
        assert!(!report.contains(MARKER), "check as {format}\n{text}\n{report}");
    }
}

#[test]
fn no_report_has_a_planted_secret() {
    const WRAPPERS: usize = 9;
    let rounds = count_seeds(4, 40) as usize;
    for seed in 0..rounds * WRAPPERS {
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
