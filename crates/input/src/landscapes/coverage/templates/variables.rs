//! Recognizes the uses and definitions of variables in Jinja, Go, shell, Make and Terraform text.

use std::collections::BTreeSet;

use crate::landscapes::files::hunks::{CodeLines, first_word, indentation};

/// How many variables a value may pass through.
const MAX_INDIRECTIONS: usize = 4;
/// The objects whose fields are the actual variables.
const NAMESPACES: [&str; 9] =
    ["Values", "StateValues", "data", "env", "inputs", "local", "matrix", "var", "vars"];
const KEYWORDS: [&str; 13] = [
    "and", "default", "else", "end", "for", "if", "in", "include", "is", "not", "or", "set", "with",
];
const DECLARATIONS: [&str; 7] =
    ["- ", "export ", "local ", "readonly ", "variable ", "ARG ", "ENV "];

/// The assignment of a variable, or a key with its value.
#[derive(PartialEq)]
pub(super) struct Definition<'l> {
    pub name: &'l str,
    pub is_top_level: bool,
    /// The lines from the name to the end of the value.
    pub code: Vec<&'l str>,
}

/// Returns the variables in the expressions of a template.
pub(super) fn list_variables(text: &str) -> BTreeSet<String> {
    let mut variables = BTreeSet::new();
    for (open, close) in [("{{", "}}"), ("{%", "%}"), ("%{", "}"), ("${", "}"), ("$(", ")")] {
        for rest in text.split(open).skip(1) {
            let expression = rest.split_once(close).map_or("", |(inside, _)| inside);
            variables.extend(list_operands(expression).map(str::to_owned));
        }
    }
    for prefix in ["$", " var.", " local."] {
        let names = text.split(prefix).skip(1).map(first_word);
        variables.extend(names.map(str::to_owned));
    }
    variables.retain(|name| name.starts_with(char::is_alphabetic) && !KEYWORDS.contains(&&**name));
    variables
}

/// Returns the first name of each path in an expression, such as `shoot` in `shoot.name`.
fn list_operands(expression: &str) -> impl Iterator<Item = &str> {
    let paths = expression.split(|c: char| !c.is_alphanumeric() && !"_.|".contains(c));
    // Normalized code has no spaces around `|`, and a filter follows it.
    let paths = paths.filter_map(|path| path.split('|').next());
    paths.filter_map(|path| {
        let mut names = path.split('.');
        names.find(|name| !name.is_empty() && !NAMESPACES.contains(name))
    })
}

/// Returns the definitions of the `variables`, at any depth.
pub(super) fn find_definitions<'l>(
    lines: &'l CodeLines,
    variables: &BTreeSet<String>,
) -> Vec<Definition<'l>> {
    let code: Vec<&str> = lines.significant().collect();
    // The keys of a JSON file are indented once.
    let top_level = match code[..] {
        ["{", first, ..] => indentation(first),
        _ => 0,
    };
    let mut definitions = Vec::new();
    let mut index = 0;
    while let Some(line) = code.get(index) {
        let mut length = 1;
        if let Some(name) = find_defined_name(line).filter(|name| variables.contains(*name)) {
            let depth = line.len() - line.trim_start().trim_start_matches("- ").len();
            let continues = |next: &&&str| {
                indentation(next) > depth
                    || indentation(next) == depth && next.trim_start().starts_with("- ")
            };
            length += code[index + 1..].iter().take_while(continues).count();
            definitions.push(Definition {
                name,
                is_top_level: depth == top_level,
                code: code[index..index + length].to_vec(),
            });
        }
        index += length;
    }
    definitions
}

fn find_defined_name(line: &str) -> Option<&str> {
    let line = DECLARATIONS.iter().fold(line.trim_start(), |line, prefix| line.trim_prefix(prefix));
    let line = line.trim_start_matches(['"', '\'']);
    let name = first_word(line);
    let rest = line[name.len()..].trim_start_matches(['"', '\'', ' ', '?', '+']);
    rest.starts_with([':', '=', '{']).then_some(name)
}

/// Adds the variables that the definitions of `variables` in `files` use.
pub(super) fn add_indirect_variables(variables: &mut BTreeSet<String>, files: &[&CodeLines]) {
    for _ in 0..MAX_INDIRECTIONS {
        let count = variables.len();
        for lines in files {
            for definition in find_definitions(lines, variables) {
                variables.append(&mut list_variables(&definition.code.join("\n")));
            }
        }
        if variables.len() == count {
            return;
        }
    }
}
