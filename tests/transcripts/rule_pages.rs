//! Runs the examples of a rule's page. Each console block runs on the YAML or JSON blocks before it.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use crate::support::{Dir, compare_golden, root};

/// Requires current output, bad examples that trigger the rule, and good ones without findings.
pub fn run_rule_page(path: &Path) -> Result<(), String> {
    let name = path.strip_prefix(root().join("docs/rules")).unwrap();
    let name = name.with_extension("").to_str().unwrap().replace('\\', "/");
    let played = play(&fs::read_to_string(path).unwrap());
    compare_golden(path, &played.text)?;
    assert!(!played.bad.is_empty(), "{name}: no bad example is run");
    for printed in &played.bad {
        assert!(
            [format!("[{name}]"), format!("({name})\n"), format!("rule: {name}\n")]
                .iter()
                .any(|mention| printed.contains(mention)),
            "{name}: the bad example does not trigger the rule:\n{printed}"
        );
    }
    assert!(!played.good.is_empty(), "{name}: no good example is run");
    for printed in &played.good {
        assert!(
            printed.starts_with("no findings in ") || printed.starts_with("✓ Passed: "),
            "{name}: the good example has findings:\n{printed}"
        );
    }
    Ok(())
}

/// Writes the YAML files that precede the good example on a rule's page.
pub fn write_bad_example(rule: &str, directory: &Path) {
    let page = fs::read_to_string(root().join(format!("docs/rules/{rule}.md"))).expect(rule);
    let (bad, _) = page.split_once("\n## Good").expect(rule);
    for block in bad.split("```yaml").skip(1) {
        let (name, rest) = block.split_once('\n').unwrap();
        let (contents, _) = rest.split_once("```").unwrap();
        let name = name.strip_prefix(' ').unwrap_or("bad.yaml");
        fs::write(directory.join(name), contents).unwrap();
    }
}

/// A page with regenerated console blocks, and the results of its examples.
struct Played {
    text: String,
    bad: Vec<String>,
    good: Vec<String>,
}

/// Runs a page. A ```` ```yaml FILE ```` fence creates a file, named `bad.yaml` or `good.yaml`
/// after the preceding heading by default. The `latin-1` option sets its encoding. To build large
/// files, `repeat=N` repeats each line containing `{n}` N times, numbered from 1.
fn play(page: &str) -> Played {
    let dir = Dir::new();
    let mut played = Played { text: String::new(), bad: Vec::new(), good: Vec::new() };
    let mut heading = String::new();
    let mut lines = page.lines();
    while let Some(line) = lines.next() {
        writeln!(played.text, "{line}").unwrap();
        if let Some(title) = line.strip_prefix("## ") {
            title.to_lowercase().clone_into(&mut heading);
        }
        let Some(info) = line.strip_prefix("```").filter(|info| !info.is_empty()) else {
            continue;
        };
        let block: Vec<&str> = lines.by_ref().take_while(|line| *line != "```").collect();
        if let Some(command) = block
            .first()
            .and_then(|first| first.strip_prefix("$ cpcap "))
            .filter(|_| info == "console")
        {
            let args: Vec<&str> = command.split_whitespace().collect();
            let ran = dir.run(&args);
            writeln!(played.text, "$ cpcap {command}\n{}{}```", ran.stdout, ran.stderr).unwrap();
            if heading.starts_with("bad") { &mut played.bad } else { &mut played.good }
                .push(ran.stdout);
            continue;
        }
        for line in &block {
            writeln!(played.text, "{line}").unwrap();
        }
        writeln!(played.text, "```").unwrap();
        let mut words = info.split(' ');
        let language = words.next().unwrap();
        let (options, names): (Vec<&str>, Vec<&str>) =
            words.partition(|word| *word == "latin-1" || word.contains('='));
        let name = match (language, names.first()) {
            (_, Some(name)) => (*name).to_owned(),
            ("yaml" | "json", None) => format!("{}.{language}", heading.split(' ').next().unwrap()),
            _ => continue,
        };
        let times = options
            .iter()
            .find_map(|option| option.strip_prefix("repeat="))
            .map_or(1, |times| times.parse().unwrap());
        let text = repeated(&block, times);
        let latin = options.contains(&"latin-1");
        dir.write(
            &name,
            if latin {
                text.chars().map(|c| u8::try_from(c).unwrap()).collect()
            } else {
                text.into_bytes()
            },
        );
    }
    played
}

/// Joins lines, repeating those that contain `{n}`.
fn repeated(lines: &[&str], times: usize) -> String {
    let mut text = String::new();
    for line in lines {
        let times = if line.contains("{n}") { times } else { 1 };
        for n in 1..=times {
            writeln!(text, "{}", line.replace("{n}", &n.to_string())).unwrap();
        }
    }
    text
}
