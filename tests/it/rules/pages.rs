//! Every rule has a page, and every page a rule. The `transcripts` target runs their examples.

#[test]
fn every_page_belongs_to_a_rule() {
    for path in crate::common::files_below("docs/rules") {
        let name =
            path.strip_prefix(crate::common::root().join("docs/rules")).unwrap().with_extension("");
        let name = name.to_str().unwrap().replace('\\', "/");
        assert!(
            cpcap_linter::rules::find(&name).is_some(),
            "docs/rules/{name}.md belongs to no rule"
        );
    }
}

#[test]
fn rule_names_are_valid_and_unique() {
    let mut names: Vec<&str> = cpcap_linter::rules::all().map(|rule| rule.name).collect();
    let count = names.len();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), count, "two rules share a name");
    for rule in cpcap_linter::rules::all() {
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
fn pages_start_with_the_rule_name_and_summary() {
    for rule in cpcap_linter::rules::all() {
        let path = crate::common::root().join(format!("docs/rules/{}.md", rule.name));
        let page = std::fs::read_to_string(path).unwrap();
        let title = format!("# {}\n", rule.name);
        assert!(rule.docs.starts_with(&title), "{}", rule.name);
        let paragraph = page.lines().skip(2).take_while(|line| !line.is_empty());
        assert_eq!(paragraph.collect::<Vec<_>>().join(" "), rule.summary, "{}", rule.name);
    }
}

#[test]
fn a_transcript_follows_the_advice_of_each_rule_and_risk() {
    let rules = cpcap_linter::rules::all().filter_map(|rule| {
        let (group, _) = rule.name.split_once('/')?;
        ["capability", "selection", "namespaced"].contains(&group).then_some((group, rule.name))
    });
    let risks = cpcap_base::config::risk::RISK_NAMES.iter().map(|name| ("risks", *name));
    for (case, name) in rules.chain(risks) {
        let path = format!("testdata/cases/advice/{case}/case.md");
        let transcript = std::fs::read_to_string(crate::common::root().join(&path)).unwrap();
        assert!(transcript.contains(&format!("\n## {name}\n")), "{path} has no section for {name}");
    }
}
