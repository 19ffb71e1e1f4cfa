//! Adapts a page of the manual for a reader who has only that page.

use std::collections::HashMap;

use cpcap_edit::diff_public_texts;

/// The unchanged lines around each difference between the examples.
const CONTEXT_LINES: usize = 2;

/// Drops the targets of relative links, and shows each good example as a diff from the bad one.
pub fn adapt_page(page: &str) -> String {
    let mut out = String::new();
    let mut prose = String::new();
    let mut heading = "";
    let mut bad_examples: HashMap<&str, String> = HashMap::new();
    let mut lines = page.split_inclusive('\n');
    while let Some(line) = lines.next() {
        if !line.starts_with("```") {
            if line.starts_with("## ") {
                heading = line.trim_end();
            }
            prose += line;
            continue;
        }
        out += &strip_relative_links(&std::mem::take(&mut prose));
        let code: String = lines.by_ref().take_while(|line| line.trim_end() != "```").collect();
        let counterpart = if heading == "## Good" { bad_examples.get(line) } else { None };
        match counterpart {
            Some(bad) if *bad == code => drop(lines.next()),
            Some(bad) => out += &format_diff(line, bad, &code),
            None => out += &format!("{line}{code}```\n"),
        }
        if heading == "## Bad" && !line.starts_with("```console") {
            bad_examples.insert(line, code);
        }
    }
    out + &strip_relative_links(&prose)
}

/// `opening` is the first line of both code blocks.
fn format_diff(opening: &str, bad: &str, good: &str) -> String {
    let name = opening.split_whitespace().nth(1).filter(|word| !word.contains('='));
    let hunks = diff_public_texts(bad, good, CONTEXT_LINES);
    let (old, new) = (name.unwrap_or("bad.yaml"), name.unwrap_or("good.yaml"));
    format!("```diff\n--- {old}\n+++ {new}\n{hunks}```\n")
}

/// Replaces a link into the manual with its text, and keeps the address of any other.
fn strip_relative_links(prose: &str) -> String {
    let mut out = String::new();
    let mut rest = prose;
    while let Some((before, after)) = rest.split_once("](")
        && let Some((target, after)) = after.split_once(')')
        && let Some((before, text)) = before.rsplit_once('[')
    {
        out.extend([before, text]);
        if target.starts_with("https://") {
            out += &format!(" ({target})");
        }
        rest = after;
    }
    out + rest
}
