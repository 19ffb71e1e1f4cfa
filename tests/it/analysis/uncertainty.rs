//! Runs every command against every kind of uncertain input.

use std::fmt::Write as _;
use std::fs;

use cpcap::cli::Exit;

use crate::common::{Dir, golden, root};

/// `new` is a copy of `old` without Kubernetes 1.32.5.
const COMMANDS: [(&str, &str); 15] = [
    ("lint", "old"),
    ("lint --old", "old new"),
    ("diff", "old new"),
    ("uses", "old"),
    ("retire", "kubernetes 1.32.5 --profile old"),
    ("resolve", "old"),
    ("maintain", "old"),
    ("match", "--machine-type small --profile old"),
    ("table", "old"),
    ("render", "old"),
    ("verbs", "old"),
    ("report", "old -o site"),
    ("add", "image own 2.1.0 --like 2.0.0 --profile old"),
    ("migrate", "old --diff"),
    ("lsp --check", ""),
];

/// The commands that report which objects use an entry.
const USAGE_COMMANDS: &[&str] = &["lint --old", "diff", "uses", "retire"];

struct Scenario {
    name: &'static str,
    /// A file to add to both revisions, or to replace in them.
    file: (&'static str, String),
    /// The output mentions the problem if it contains one of these.
    evidence: &'static [&'static str],
    /// The commands that must mention it. Empty means all.
    required: &'static [&'static str],
}

fn fixture(name: &str) -> String {
    fs::read_to_string(root().join("testdata/fixtures/uncertainty").join(name)).unwrap()
}

fn scenarios() -> Vec<Scenario> {
    let shoot = fixture("shoot.yaml");
    let profile = fixture("profile.yaml");
    let other = shoot.replace("name: web", "name: api");
    let extra = |name,
                 text: String,
                 evidence: &'static [&'static str],
                 required: &'static [&'static str]| Scenario {
        name,
        file: ("extra.yaml", text),
        evidence,
        required,
    };
    let by_file = &["extra.yaml"];
    vec![
        extra("Syntax error", other.replace("region: eu", "region: @eu"), by_file, &[]),
        extra(
            "Missing `---`",
            other.clone() + &other.replace("name: api", "name: db"),
            &["extra.yaml:17:"],
            &[],
        ),
        extra("Unknown kind", other.replace("kind: Shoot", "kind: Shot"), by_file, &[]),
        extra(
            "Duplicate",
            format!("{other}---\n{other}  purpose: [1]\n"),
            &["extra.yaml:3", "extra.yaml:20"],
            &["lint", "uses", "resolve", "maintain", "table", "add", "retire", "migrate"],
        ),
        extra(
            "Ambiguous profile",
            profile.replace("8Gi", "16Gi"),
            &["extra.yaml:3", "(old/extra.yaml)"],
            &[],
        ),
        extra(
            "Missing profile",
            other.replace("name: custom", "name: absent"),
            &["absent", "garden-shop/api"],
            USAGE_COMMANDS,
        ),
        extra(
            "Unreadable field",
            other.replace("1.33.1", "\"{{ .version }}\""),
            &["extra.yaml:9"],
            USAGE_COMMANDS,
        ),
        extra(
            "Partial version",
            other.replace("1.33.1", "\"\""),
            &["full version", "prefix", "partial version"],
            USAGE_COMMANDS,
        ),
        Scenario {
            name: "No Shoots",
            file: ("shoot.yaml", String::new()),
            evidence: &["no Shoot", "No Shoot", "0 Shoots"],
            required: &["diff", "retire", "resolve"],
        },
    ]
}

fn revisions(name: &str, contents: &str) -> Dir {
    let dir = Dir::new();
    let files = ["profile.yaml", "child.yaml", "shoot.yaml"].map(|name| (name, fixture(name)));
    for (name, text) in files.into_iter().chain([(name, contents.to_owned())]) {
        dir.write(&format!("old/{name}"), &text);
        dir.write(&format!("new/{name}"), text.replace("    - version: 1.32.5\n", ""));
    }
    dir
}

/// Returns the exit code and both output streams, with line wrapping removed.
fn run(dir: &Dir, (command, arguments): (&str, &str)) -> (u8, String) {
    let args: Vec<&str> = command.split(' ').chain(arguments.split_whitespace()).collect();
    let result = dir.run(&args);
    let code = match result.exit {
        Exit::Success => 0,
        Exit::Findings => 1,
        Exit::Failure => 2,
    };
    let output = result.stdout + &result.stderr;
    (code, output.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
#[ignore = "slow sweep"]
fn every_command_handles_every_uncertainty_as_documented() {
    let scenarios = scenarios();
    let names: Vec<&str> = scenarios.iter().map(|scenario| scenario.name).collect();
    let mut table =
        format!("| Command | {} |\n|{}\n", names.join(" | "), " --- |".repeat(names.len() + 1));
    for command @ (name, _) in COMMANDS {
        let (code, clean) = run(&revisions("shoot.yaml", &fixture("shoot.yaml")), command);
        assert_eq!(code, 0, "{name}: {clean}");
        write!(table, "| `{name}` |").unwrap();
        for scenario in &scenarios {
            let (code, output) = run(&revisions(scenario.file.0, &scenario.file.1), command);
            let is_mentioned = scenario
                .evidence
                .iter()
                .any(|text| output.matches(text).count() > clean.matches(text).count());
            let is_required =
                code != 0 || scenario.required.is_empty() || scenario.required.contains(&name);
            assert!(is_mentioned || !is_required, "{name} ignores {}: {output}", scenario.name);
            let cell = if is_mentioned { code.to_string() } else { "–".to_owned() };
            write!(table, " {cell} |").unwrap();
        }
        table.push('\n');
    }
    let path = root().join("testdata/golden/incomplete-input.md");
    let page = fs::read_to_string(&path).unwrap();
    let (introduction, _) = page.split_once("| Command |").unwrap();
    golden(&path, &format!("{introduction}{table}"));
}

#[test]
fn a_pool_with_a_version_prefix_is_a_possible_user() {
    let shoot = format!("{}      kubernetes: {{version: '1.32'}}\n", fixture("shoot.yaml"));
    let dir = revisions("shoot.yaml", &shoot);
    for command in [("diff", "old new"), ("lint --old", "old new")] {
        let (_, output) = run(&dir, command);
        assert!(output.contains("change/pool-version-in-use"), "{output}");
    }
}

#[test]
fn usage_commands_agree_on_pools_with_their_own_kubernetes_version() {
    for (version, evidence) in [("1.32.5", "blue"), ("\"{{ .version }}\"", "shoot.yaml:1")] {
        let shoot = format!("{}      kubernetes: {{version: {version}}}\n", fixture("shoot.yaml"));
        let dir = revisions("shoot.yaml", &shoot);
        for command in COMMANDS.into_iter().filter(|(name, _)| USAGE_COMMANDS.contains(name)) {
            let (code, output) = run(&dir, command);
            assert_eq!(code, 0, "{command:?}: {output}");
            assert!(
                output.contains("garden-shop/web") && output.contains(evidence),
                "{command:?}: {output}"
            );
        }
    }
}
