//! Lists the branches of a Go template, and the values that its actions read.
//!
//! This is approximate, so it only serves help texts. It keeps no literal but a key, because the others
//! may be secret.

use std::collections::HashMap;
use std::ops::Range;

/// These limit what nested scopes and long `else if` chains can accumulate.
const MAX_PATH_BYTES: usize = 200;
const MAX_VALUES: usize = 8;
/// The functions that take a map, followed by keys.
const LOOKUP_FUNCTIONS: [&str; 3] = ["index", "get", "hasKey"];

/// One `{{ … }}`.
#[derive(Clone)]
pub struct TemplateAction {
    pub offset: usize,
    /// What it reads, such as `.Values.pools[].gpu`.
    pub values: Vec<String>,
}

/// The text that `if`, `else`, `with` or `range` guards.
pub struct TemplateBranch {
    /// For an `else`, this includes the conditions before it.
    pub guard: TemplateAction,
    pub body: Range<usize>,
}

#[derive(Default)]
pub struct TemplateOutline {
    pub actions: Vec<TemplateAction>,
    /// A branch precedes those inside it.
    pub branches: Vec<TemplateBranch>,
}

struct OpenBlock {
    /// An index into the branches. A definition has none.
    branch: Option<usize>,
    outer_dot: String,
}

/// What `.` and the variables stand for. An empty path is the root, or unknown.
#[derive(Default)]
struct Scope<'t> {
    dot: String,
    variables: HashMap<&'t str, String>,
}

impl TemplateOutline {
    pub fn read(text: &str) -> Self {
        let mut outline = Self::default();
        let mut scope = Scope::default();
        let mut blocks: Vec<OpenBlock> = Vec::new();
        let mut position = 0;
        while let Some((span, code)) = find_action(text, position) {
            position = span.end;
            let tokens = split_tokens(code);
            let mut previous = None;
            if matches!(tokens.first(), Some(&("else" | "end")))
                && let Some(block) = blocks.pop()
            {
                scope.dot = block.outer_dot;
                if let Some(index) = block.branch {
                    outline.branches[index].body.end = span.start;
                    previous = Some(outline.branches[index].guard.clone());
                }
            }
            let outer_dot = scope.dot.clone();
            let action = TemplateAction { offset: span.start, values: scope.evaluate(&tokens) };
            match tokens.first() {
                Some(&("if" | "else" | "with" | "range")) => {
                    blocks.push(OpenBlock { branch: Some(outline.branches.len()), outer_dot });
                    let guard = action.clone().after(previous);
                    outline.branches.push(TemplateBranch { guard, body: span.end..text.len() });
                }
                Some(&("define" | "block")) => blocks.push(OpenBlock { branch: None, outer_dot }),
                _ => {}
            }
            outline.actions.push(action);
        }
        outline
    }
}

impl TemplateAction {
    /// Adds the condition that has to be false for this one to be evaluated.
    fn after(mut self, previous: Option<Self>) -> Self {
        let Some(previous) = previous else { return self };
        if self.values.is_empty() {
            return previous;
        }
        self.values.extend(previous.values);
        self.values.truncate(MAX_VALUES);
        self
    }
}

impl<'t> Scope<'t> {
    /// Returns the values that an action reads, and records what it binds.
    fn evaluate(&mut self, tokens: &[&'t str]) -> Vec<String> {
        let assignment = tokens.iter().position(|token| matches!(*token, ":=" | "="));
        let (targets, expression) = tokens.split_at(assignment.unwrap_or(0));
        let paths = (0..expression.len()).filter_map(|index| self.resolve(expression, index));
        let values: Vec<String> = paths.take(MAX_VALUES).collect();
        let keyword = tokens.iter().copied().find(|token| *token != "else");
        let result = match &values[..] {
            [only] if keyword == Some("range") => format!("{only}[]"),
            [only] => only.clone(),
            _ => String::new(),
        };
        if matches!(keyword, Some("with" | "range")) {
            self.dot.clone_from(&result);
        }
        if let Some(variable) = targets.last() {
            self.variables.insert(variable, result);
        }
        values
    }

    fn resolve(&self, tokens: &[&str], index: usize) -> Option<String> {
        let token = Some(tokens[index]).filter(|token| token.starts_with(['.', '$']))?;
        let (root, fields) = token.split_at(token.find('.').unwrap_or(token.len()));
        let root = match root {
            "" => &self.dot,
            "$" => "",
            name => self
                .variables
                .get(name)
                .filter(|path| !path.is_empty())
                .map_or(name, String::as_str),
        };
        let mut path = format!("{root}{}", fields.trim_end_matches('.'));
        if tokens[..index].last().is_some_and(|name| LOOKUP_FUNCTIONS.contains(name)) {
            for key in tokens[index + 1..].iter().map_while(|token| token.strip_prefix('"')) {
                path.extend([".", key.trim_end_matches('"')]);
            }
        }
        (1..=MAX_PATH_BYTES).contains(&path.len()).then_some(path)
    }
}

/// Returns the extent and the code of the first action from `position` on. A comment has no code.
fn find_action(text: &str, position: usize) -> Option<(Range<usize>, &str)> {
    let start = position + text[position..].find("{{")?;
    let mut rest = text[start + 2..].trim_start_matches(['-', ' ']);
    if rest.starts_with("/*") {
        rest = rest.split_once("*/")?.1;
    }
    let (code, after) = rest.split_once("}}")?;
    Some((start..text.len() - after.len(), code.trim_end_matches('-')))
}

/// Splits code into words, strings with their quotes, and punctuation.
fn split_tokens(mut code: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    while let Some(first) = code.chars().next() {
        let is_name = |character: char| character.is_alphanumeric() || "_.$".contains(character);
        let length = match first {
            '"' | '`' => measure_string(code, first),
            ':' if code.starts_with(":=") => 2,
            _ if is_name(first) => code.find(|next| !is_name(next)).unwrap_or(code.len()),
            _ => first.len_utf8(),
        };
        if !first.is_whitespace() {
            tokens.push(&code[..length]);
        }
        code = &code[length..];
    }
    tokens
}

fn measure_string(code: &str, quote: char) -> usize {
    let mut characters = code.char_indices().skip(1);
    while let Some((index, character)) = characters.next() {
        if character == quote {
            return index + 1;
        }
        if character == '\\' && quote == '"' {
            characters.next();
        }
    }
    code.len()
}

#[cfg(test)]
mod tests {
    use super::TemplateOutline;

    #[test]
    fn the_innermost_branch_names_its_values() {
        for (text, expected) in [
            ("{{- if .Values.a -}}X{{ end }}", ".Values.a"),
            ("{{ with .Values.a }}{{ if .b }}X{{ end }}{{ end }}", ".Values.a.b"),
            (
                "{{ range $i, $p := .Values.a }}{{ if and $p.b $.Values.c }}X",
                ".Values.a[].b .Values.c",
            ),
            ("{{ $v:=.Values }}{{ if $v.a }}{{ else }}X{{ end }}", ".Values.a"),
            ("{{ with .Values.a }}{{ else if .Values.b }}X{{ end }}", ".Values.b .Values.a"),
            (r#"{{ if eq (index .Values "a-b") "\" .secret" }}X{{ end }}"#, ".Values.a-b"),
            ("{{ if .Values.a }}{{/* {{ end }} */}}X{{ end }}", ".Values.a"),
            ("{{ if .Values.a }}{{ end }}{{ end }}X{{ if", ""),
        ] {
            let offset = text.find('X').unwrap();
            let branches = TemplateOutline::read(text).branches;
            let branch = branches.iter().rfind(|branch| branch.body.contains(&offset));
            let values = branch.map(|branch| branch.guard.values.join(" "));
            assert_eq!(values.unwrap_or_default(), expected, "{text}");
        }
    }
}
