//! Replacing one value of an example with something unreadable must cause new findings only there.
//! The replacements are sampled unless `CPCAP_ALL_CASES=1` is set.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::sync::Mutex;

use crate::common::sweep::Sample;
use crate::common::{Dir, parse_args, recorded};
use cpcap::cli::Cli;
use cpcap_base::yaml;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};

/// Without `CPCAP_ALL_CASES`, one in this many replacements is made.
const STEP: usize = 97;

/// Mostly valid files and the command that lints them.
struct Example {
    name: String,
    files: Vec<(String, String)>,
    args: Vec<String>,
}

impl Example {
    fn new(name: &str, files: &[(&str, &str)], args: &str) -> Self {
        Self {
            name: name.to_owned(),
            files: files
                .iter()
                .map(|(name, text)| ((*name).to_owned(), (*text).to_owned()))
                .collect(),
            args: args.split(' ').map(str::to_owned).collect(),
        }
    }
}

/// Adds the good example of each rule page: its YAML blocks and last command.
fn add_rule_examples(all: &mut Vec<Example>) {
    for rule in cpcap_linter::rules::all() {
        let mut files = BTreeMap::new();
        let mut args = None;
        let mut heading = "";
        let mut lines = rule.docs.lines();
        while let Some(line) = lines.next() {
            heading = line.strip_prefix("## ").unwrap_or(heading);
            let Some(info) = line.strip_prefix("```").filter(|info| !info.is_empty()) else {
                continue;
            };
            let block: Vec<&str> = lines.by_ref().take_while(|line| *line != "```").collect();
            let good = heading.starts_with("Good");
            match info.split(' ').collect::<Vec<_>>()[..] {
                ["yaml"] if good => {
                    drop(files.insert("good.yaml".to_owned(), block.join("\n") + "\n"));
                }
                ["yaml" | "csv", name] if !name.contains('=') && name != "latin-1" => {
                    drop(files.insert(name.to_owned(), block.join("\n") + "\n"));
                }
                ["console"] if good => {
                    args = block.first().and_then(|line| line.strip_prefix("$ cpcap "));
                }
                _ => {}
            }
        }
        // Skip examples that need a baseline from an earlier command.
        if let Some(args) =
            args.filter(|args| args.starts_with("lint ") && !args.contains("--baseline"))
        {
            let args = args.split(' ').map(str::to_owned).collect();
            all.push(Example {
                name: rule.name.to_owned(),
                files: files.into_iter().collect(),
                args,
            });
        }
    }
}

/// Adds recorded valid profiles and Shoots, with their parents and stored objects.
fn add_recorded_examples(all: &mut Vec<Example>) {
    for name in recorded::names() {
        let mut for_area: BTreeMap<String, usize> = BTreeMap::new();
        for case in recorded::cases(&name) {
            let area = case["area"].as_str().unwrap();
            let expect = &case["expect"];
            let empty = |name: &str| expect[name].as_array().is_none_or(Vec::is_empty);
            let wanted = matches!(area, "provider-cloudprofile" | "provider-namespaced" | "shoot");
            let rejected = ["errors", "static", "admission"].iter().any(|name| !empty(name))
                || ["refused", "mutation", "admissionError"]
                    .iter()
                    .any(|name| !expect[*name].is_null());
            let count = for_area.entry(area.to_owned()).or_default();
            if !wanted || rejected || *count >= 4 {
                continue;
            }
            *count += 1;
            let mut files = Vec::new();
            let mut args = "lint object.yaml".to_owned();
            for name in ["object", "profile", "parent", "namespaced", "old"] {
                if let Some(text) = case["input"][name].as_str() {
                    files.push((format!("{name}.yaml"), text.to_owned()));
                    match name {
                        "object" => {}
                        "old" => args += " --old old.yaml",
                        _ => write!(args, " --with {name}.yaml").unwrap(),
                    }
                }
            }
            let args = args.split(' ').map(str::to_owned).collect();
            all.push(Example { name: case["id"].as_str().unwrap().to_owned(), files, args });
        }
    }
}

fn examples() -> Vec<Example> {
    let read =
        |name: &str| fs::read_to_string(crate::common::root().join("testdata").join(name)).unwrap();
    let profile = read("examples/valid.yaml");
    let child = read("examples/namespaced.yaml");
    let aws = read("fixtures/artifacts/profile.yaml");
    let shoot = read("fixtures/artifacts/shoot.yaml");
    let mut all = vec![
        Example::new("profile", &[("a.yaml", &profile)], "lint a.yaml"),
        Example::new("profile, create", &[("a.yaml", &profile)], "lint a.yaml --operation create"),
        Example::new(
            "profile, update",
            &[("a.yaml", &profile), ("old.yaml", &profile)],
            "lint a.yaml --old old.yaml",
        ),
        Example::new("child", &[("a.yaml", &child), ("p.yaml", &profile)], "lint a.yaml p.yaml"),
        Example::new(
            "child, update",
            &[("a.yaml", &child), ("p.yaml", &profile), ("old.yaml", &child)],
            "lint a.yaml --with p.yaml --old old.yaml",
        ),
        Example::new("shoot", &[("s.yaml", &shoot), ("p.yaml", &aws)], "lint s.yaml p.yaml"),
        Example::new(
            "shoot, update",
            &[
                ("s.yaml", &shoot),
                ("p.yaml", &aws),
                ("old.yaml", &shoot.replace("maximum: 2", "maximum: 3")),
            ],
            "lint s.yaml --with p.yaml --old old.yaml",
        ),
    ];
    add_recorded_examples(&mut all);
    add_rule_examples(&mut all);
    all
}

/// The span of every non-root value, paired with each unreadable replacement.
fn replacements(text: &str) -> Vec<(std::ops::Range<usize>, &'static str)> {
    let mut all = Vec::new();
    for document in yaml::read(text).iter().filter(|document| !document.json) {
        if let Some(root) = document.tree.root() {
            collect_replacements(text, &document.tree, root, &mut all);
        }
    }
    all
}

fn collect_replacements(
    source: &str,
    tree: &Tree<'_>,
    id: NodeId,
    all: &mut Vec<(std::ops::Range<usize>, &'static str)>,
) {
    for child in tree.items(id).iter().copied().chain(tree.entries(id).map(|entry| entry.value)) {
        let span = tree.span(child).range();
        if span.is_empty() {
            continue;
        }
        let other: &[&str] = match tree.value(child) {
            NodeValue::Sequence => &["{q: 1}", "text"],
            NodeValue::Mapping => &["[1]", "text"],
            _ => &["{q: 1}", "[1]"],
        };
        let unreadable = [
            "*nowhere",
            "{{ .Values.x }}",
            "\"{{ .Values.x }}\"",
            ".nan",
            "\tx: 1",
            "\"x",
            "@x",
            "!!int x",
        ];
        // `[<tab>x: 1]` is valid YAML.
        let is_flow_item = tree.raw(id, source).starts_with('[');
        all.extend(
            unreadable
                .iter()
                .filter(|text| !(is_flow_item && text.starts_with('\t')))
                .chain(other)
                .map(|text| (span.clone(), *text)),
        );
        collect_replacements(source, tree, child, all);
    }
}

/// A finding's rule, severity, file, start and end.
type FindingKey = (String, String, String, u64, u64);

fn lint(dir: &Dir, cli: &Cli) -> Vec<FindingKey> {
    let ran = dir.run_parsed(cli);
    let outcome: serde_json::Value = serde_json::from_str(&ran.stdout)
        .unwrap_or_else(|_| panic!("{cli:?}: {}{}", ran.stdout, ran.stderr));
    let text = |finding: &serde_json::Value, name: &str| finding[name].as_str().unwrap().to_owned();
    let at = |finding: &serde_json::Value, end: &str| {
        finding["span"][end]["byte"].as_u64().unwrap_or_default()
    };
    let reported = outcome["findings"].as_array().unwrap().iter().map(|finding| {
        (
            text(finding, "rule"),
            text(finding, "severity"),
            text(finding, "file"),
            at(finding, "start"),
            at(finding, "end"),
        )
    });
    reported.collect()
}

/// The number of replacements, and the findings that they cause at other locations.
fn new_findings(
    example: &Example,
    number: usize,
    step: usize,
    sample: Sample,
) -> (usize, Vec<(String, String)>) {
    let files: Vec<(&str, &str)> =
        example.files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let dir = Dir::with(&files);
    let mut args: Vec<&str> = example.args.iter().map(String::as_str).collect();
    args.extend(["--format", "json"]);
    let cli = parse_args(&args);
    let base = lint(&dir, &cli);
    let mut made = 0;
    let mut new = Vec::new();
    let mut position = number;
    for (name, text) in files {
        // A damaged export or catalog stops the command, so it cannot add findings.
        let must_be_whole = args
            .windows(2)
            .any(|pair| pair == ["--stored", name] || pair == ["--machine-catalog", name]);
        if must_be_whole || !example.args.iter().any(|arg| arg == name) {
            continue;
        }
        for (span, with) in replacements(text) {
            position += 1;
            if !position.is_multiple_of(step) || !sample.contains(position) {
                continue;
            }
            made += 1;
            dir.write(name, [&text[..span.start], with, &text[span.end..]].concat());
            let start = span.start as u64;
            let end = (span.start + with.len()) as u64;
            // Maps an offset in the original to the modified text.
            let moved = |at: u64| {
                if at >= span.end as u64 { at + end - span.end as u64 } else { at }
            };
            // The inverse mapping.
            let unmoved = |at: u64| {
                if at >= end { at + span.end as u64 - end } else { at }
            };
            let mut known: Vec<FindingKey> = base
                .iter()
                .cloned()
                .map(|reported| {
                    if reported.2 == name {
                        (reported.0, reported.1, reported.2, moved(reported.3), moved(reported.4))
                    } else {
                        reported
                    }
                })
                .collect();
            for reported in lint(&dir, &cli) {
                let there = reported.2 == name && reported.3 <= end && reported.4 >= start;
                // An alias repeats the replaced value.
                let alias = reported.2 == name
                    && text.as_bytes().get(unmoved(reported.3) as usize) == Some(&b'*');
                // Reporting that a Shoot was not checked, or a stored one not compared, is correct.
                let is_in_export = args.windows(2).any(|pair| pair == ["--stored", &reported.2]);
                // So it is for a child, if its damaged parent gets no findings of its own.
                let is_context = args.windows(2).any(|pair| pair == ["--with", name]);
                let unchecked = reported.0 == "shoot/unknown-profile"
                    || reported.0 == "shoot/unreadable-binding"
                    || reported.0 == "namespaced/unknown-parent" && is_context
                    || reported.0 == "change/version-drift" && is_in_export;
                if reported.0.starts_with("yaml/") || there || alias || unchecked {
                    continue;
                }
                // An existing finding on the replaced value may have moved.
                let same = |other: &&FindingKey| (&other.0, &other.1) == (&reported.0, &reported.1);
                let replaced =
                    |other: &FindingKey| other.2 == name && other.3 <= end && other.4 >= start;
                let position = |predicate: &dyn Fn(&FindingKey) -> bool| {
                    known.iter().position(|other| same(&other) && predicate(other))
                };
                match position(&|other| (&other.2, other.3) == (&reported.2, reported.3))
                    .or_else(|| position(&replaced))
                {
                    Some(at) => drop(known.swap_remove(at)),
                    None => new.push((
                        reported.0,
                        format!(
                            "{}: {name}: {:?} by {with:?}: at {} of {}",
                            example.name,
                            &text[span.clone()],
                            reported.3,
                            reported.2
                        ),
                    )),
                }
            }
        }
        dir.write(name, text);
    }
    (made, new)
}

#[test]
#[ignore = "slow sweep"]
fn an_unreadable_value_is_not_missing() {
    let step = recorded::step(STEP);
    let sample = Sample::one_in(30);
    let examples = examples();
    let next = Mutex::new(0);
    let found = Mutex::new((0, Vec::new()));
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                loop {
                    let number = {
                        let mut next = next.lock().unwrap();
                        *next += 1;
                        *next - 1
                    };
                    let Some(example) = examples.get(number) else {
                        return;
                    };
                    let (made, mut new) = new_findings(example, number, step, sample);
                    let mut found = found.lock().unwrap();
                    found.0 += made;
                    found.1.append(&mut new);
                }
            });
        }
    });
    let (made, new) = found.into_inner().unwrap();
    assert!(made > 800, "only {made} replacements");
    // Show a few examples per rule.
    let mut shown: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (rule, text) in &new {
        shown.entry(rule).or_default().push(text);
    }
    let shown: Vec<String> = shown
        .iter()
        .map(|(rule, texts)| {
            format!(
                "{rule}: {}\n  {}",
                texts.len(),
                texts.iter().take(8).copied().collect::<Vec<_>>().join("\n  ")
            )
        })
        .collect();
    assert!(
        new.is_empty(),
        "{} of {made} replacements add findings:\n{}",
        new.len(),
        shown.join("\n")
    );
}

/// A profile and its Shoot. Each test makes a value in one of them unreadable.
const PROFILE: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: p}
spec:
  type: example
  kubernetes: {versions: [{version: 1.33.1}]}
  machineImages: [{name: i, versions: [{version: 1.0.0, architectures: [amd64], cri: [{name: containerd}]}]}]
  machineTypes: [{name: m, cpu: 2, gpu: 0, memory: 8Gi, architecture: amd64}]
  regions: [{name: r, zones: [{name: z}]}]
";
const SHOOT: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s, namespace: garden-x}
spec:
  cloudProfile: {name: p}
  region: r
  kubernetes: {version: 1.33.1}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers: [{name: w, minimum: 1, maximum: 1, zones: [z], machine: {type: m, image: {name: i, version: 1.0.0}}}]
";
const UNREADABLE: [&str; 5] = ["*nowhere", "{{ .Values.x }}", "\"{{ .Values.x }}\"", "7", ".nan"];

/// Replaces the value of a key.
fn with(text: &str, key: &str, value: &str) -> String {
    let line = text.lines().find(|line| line.trim_start().starts_with(&format!("{key}:"))).unwrap();
    let indent = line.len() - line.trim_start().len();
    text.replace(line, &format!("{}{key}: {value}", &line[..indent]))
}

#[test]
fn commands_draw_no_conclusions_from_unreadable_fields() {
    let run = |profile: &str, shoot: &str, args: &str| {
        let dir = Dir::with(&[("p.yaml", profile), ("s.yaml", shoot)]);
        let ran = dir.run(&args.split(' ').collect::<Vec<_>>());
        (ran.exit.code(), format!("{}{}", ran.stdout, ran.stderr))
    };
    let commands = ["resolve s.yaml --with p.yaml", "maintain s.yaml --profile p.yaml"];
    let profile_part = ["match --profile p.yaml --machine-type m --image i", "table p.yaml"];
    for command in commands.iter().chain(&profile_part) {
        assert_eq!(
            run(PROFILE, SHOOT, command).0,
            0,
            "{command}: {}",
            run(PROFILE, SHOOT, command).1
        );
        for value in UNREADABLE {
            for key in ["machineTypes", "machineImages"] {
                let (exit, reported) = run(&with(PROFILE, key, value), SHOOT, command);
                assert_eq!(exit, 2, "{command}, {key}: {value}: {reported}");
                assert!(
                    reported.contains("cannot parse")
                        || reported.contains("cannot read")
                        || reported.contains("no result for"),
                    "{command}, {key}: {value}: {reported}"
                );
                assert!(
                    !reported.contains("no such")
                        && !reported.contains("there are none")
                        && (!reported.contains("Pool") || command.starts_with("resolve"))
                        && !reported.contains(" yes")
                        && !reported.contains("The API server would accept"),
                    "{command}, {key}: {value}: {reported}"
                );
            }
        }
    }
    for command in commands {
        for value in UNREADABLE {
            let (exit, reported) = run(PROFILE, &with(SHOOT, "workers", value), command);
            assert_eq!(exit, 2, "{command}, {value}: {reported}");
            assert!(
                reported.contains("cannot read")
                    && !reported.contains("The API server would accept"),
                "{command}, {value}: {reported}"
            );
        }
    }
}

#[test]
fn null_is_absent_and_not_unknown() {
    let dir = Dir::with(&[("p.yaml", &with(PROFILE, "machineTypes", "null"))]);
    assert!(dir.run(&["lint", "p.yaml"]).stdout.contains("cloudprofile/missing-machine-types"));
    dir.write("p.yaml", with(PROFILE, "machineTypes", "*nowhere"));
    assert!(!dir.run(&["lint", "p.yaml"]).stdout.contains("cloudprofile/missing-machine-types"));
}

#[test]
fn an_unquoted_number_is_read_as_the_intended_string() {
    let profile = PROFILE.replace("{name: m,", "{name: 5,");
    let reported = |machine: &str| {
        let dir = Dir::with(&[
            ("p.yaml", &profile),
            ("s.yaml", &SHOOT.replace("{type: m,", &format!("{{type: \"{machine}\","))),
        ]);
        dir.run(&["lint", "p.yaml", "s.yaml"]).stdout
    };
    assert!(
        reported("5").contains("schema/wrong-type")
            && !reported("5").contains("shoot/unknown-machine-type"),
        "{}",
        reported("5")
    );
    assert!(reported("6").contains("shoot/unknown-machine-type"), "{}", reported("6"));
}

#[test]
fn updates_compare_values_and_ignore_positions() {
    let page = cpcap_linter::rules::find("provider/changed-setting").unwrap().docs;
    let good = page
        .split("## Good")
        .nth(1)
        .and_then(|rest| rest.split("```yaml\n").nth(1))
        .and_then(|rest| rest.split("```").next())
        .unwrap();
    let dir = Dir::with(&[
        ("new.yaml", good),
        ("old.yaml", &format!("# The same, further down.\n{good}")),
    ]);
    let reported = dir.run(&["lint", "new.yaml", "--old", "old.yaml"]).stdout;
    assert!(!reported.contains("provider/changed-setting"), "{reported}");
}
