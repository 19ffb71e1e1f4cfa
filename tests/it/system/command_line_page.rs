//! Builds `docs/reference/cli.md` from the `--help` of every command, with each shared option
//! listed once.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use regex::Regex;

/// `helps` has the title and the help text of each command.
pub(super) fn render(helps: &[(String, String)]) -> String {
    // An option's line, its indented description, and the blank lines after it.
    let option = Regex::new(r"(?m)^  (?:-\w, |    )--([\w-]+).*\n(?: {10}.*\n|\n)*").unwrap();
    let empty_sections = Regex::new(r"(?m)^(?:\w+:\n)+(\S)").unwrap();
    let shared = find_shared_options(helps, &option);
    let mut page = String::from(
        "# Command line\n\nGenerated from the help of each command. The options that \
         several commands have in common are under [Shared options](#shared-options).\n",
    );
    for (title, help) in helps {
        let mut links = Vec::new();
        let own = option.replace_all(help, |found: &regex::Captures| {
            let name = &found[1];
            if shared.get(name) == Some(&found[0].trim_end()) {
                links.push(format!("[`--{name}`](#--{name})"));
                String::new()
            } else {
                found[0].to_owned()
            }
        });
        let own = empty_sections.replace_all(&own, "$1");
        write!(page, "\n## {title}\n\n```text\n{own}```\n").unwrap();
        if !links.is_empty() {
            writeln!(page, "\nShared options: {}", links.join(", ")).unwrap();
        }
    }
    page.push_str("\n## Shared options\n");
    for (name, text) in shared {
        write!(page, "\n### `--{name}`\n\n```text\n{text}\n```\n").unwrap();
    }
    page
}

/// Returns the most common description of each option, if more than one command has it.
fn find_shared_options<'a>(
    helps: &'a [(String, String)],
    option: &Regex,
) -> BTreeMap<&'a str, &'a str> {
    let mut counts = BTreeMap::<_, usize>::new();
    for found in helps.iter().flat_map(|(_, help)| option.captures_iter(help)) {
        let (text, [name]) = found.extract();
        *counts.entry((name, text.trim_end())).or_default() += 1;
    }
    let mut repeated: Vec<_> = counts.into_iter().filter(|(_, count)| *count > 1).collect();
    // The last description of a name wins.
    repeated.sort_by_key(|(_, count)| *count);
    repeated.into_iter().map(|(entry, _)| entry).collect()
}
