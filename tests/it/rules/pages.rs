//! Every rule has a page with accurate examples. Each console block runs on the YAML or JSON blocks
//! before it. `CPCAP_UPDATE=1` writes the actual output to the pages.

use std::fmt::Write as _;

use crate::common::{Dir, golden};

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
    let mut played = Played {
        text: String::new(),
        bad: Vec::new(),
        good: Vec::new(),
    };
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
            writeln!(
                played.text,
                "$ cpcap {command}\n{}{}```",
                ran.stdout, ran.stderr
            )
            .unwrap();
            if heading.starts_with("bad") {
                &mut played.bad
            } else {
                &mut played.good
            }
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

#[test]
fn every_page_matches_the_actual_output() {
    for rule in cpcap::check::rules::all() {
        let path = crate::common::root().join(format!("docs/rules/{}.md", rule.name));
        let played = play(&std::fs::read_to_string(&path).unwrap());
        golden(path, &played.text);
        let title = format!("# {}\n", rule.name);
        assert!(
            rule.docs.starts_with(&title),
            "{}: the page must begin with its name",
            rule.name
        );
        assert!(
            !played.bad.is_empty(),
            "{}: no bad example is run",
            rule.name
        );
        for printed in &played.bad {
            assert!(
                printed.contains(&format!("[{}]", rule.name)),
                "{}: the bad example does not yield it:\n{printed}",
                rule.name
            );
        }
        assert!(
            !played.good.is_empty(),
            "{}: no good example is run",
            rule.name
        );
        for printed in &played.good {
            assert!(
                printed.starts_with("no findings in "),
                "{}: the good example yields findings:\n{printed}",
                rule.name
            );
        }
    }
}

#[test]
fn every_page_belongs_to_a_rule() {
    for path in crate::common::files_below("docs/rules") {
        let name = path
            .strip_prefix(crate::common::root().join("docs/rules"))
            .unwrap()
            .with_extension("");
        let name = name.to_str().unwrap().replace('\\', "/");
        assert!(
            cpcap::check::rules::find(&name).is_some(),
            "docs/rules/{name}.md belongs to no rule"
        );
    }
}

#[test]
fn rule_names_are_valid_and_unique() {
    let mut names: Vec<&str> = cpcap::check::rules::all().map(|rule| rule.name).collect();
    let count = names.len();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), count, "two rules share a name");
    for rule in cpcap::check::rules::all() {
        assert!(
            rule.summary.ends_with('.') && !rule.summary.contains('\n'),
            "{}: the summary is one sentence",
            rule.name
        );
        assert!(
            rule.name
                .bytes()
                .all(|b| b.is_ascii_lowercase() || b == b'/' || b == b'-' || b.is_ascii_digit()),
            "{}",
            rule.name
        );
    }
}

#[test]
fn pages_start_with_the_rule_summary() {
    for rule in cpcap::check::rules::all() {
        let path = crate::common::root().join(format!("docs/rules/{}.md", rule.name));
        let page = std::fs::read_to_string(path).unwrap();
        let paragraph = page.lines().skip(2).take_while(|line| !line.is_empty());
        assert_eq!(
            paragraph.collect::<Vec<_>>().join(" "),
            rule.summary,
            "{}",
            rule.name
        );
    }
}
