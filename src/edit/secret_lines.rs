//! Finds the lines that a patch must not show, because they may hold a secret.
//!
//! The text is read by its indentation, because it may be a template or have YAML inside strings.

use crate::base::source::Source;

/// A value is secret if its key, or an enclosing one, ends with one of these words.
const SECRET_KEYS: [&str; 15] = [
    "accesskey",
    "accesskeyid",
    "apikey",
    "credential",
    "credentials",
    "kubeconfig",
    "passphrase",
    "passwd",
    "password",
    "privatekey",
    "secret",
    "secretgenerator",
    "secretkey",
    "secrets",
    "token",
];
/// What is below these keys describes a profile or a Shoot, wherever it is stored.
const PUBLIC_SECTIONS: [&str; 11] = [
    "images",
    "imageversions",
    "kubernetes",
    "kubernetesversions",
    "machinecapabilities",
    "machineimages",
    "machinetypes",
    "regions",
    "versions",
    "volumetypes",
    "workers",
];

struct Line<'t> {
    /// The column of the first character, which may be the dash of a list item.
    indent: usize,
    /// The column of the content.
    column: usize,
    content: &'t str,
    /// Empty if the line does not start with a key.
    key: String,
    value: &'t str,
}

impl<'t> Line<'t> {
    fn new(text: &'t str) -> Self {
        let text = text.trim_end();
        let content = text.trim_start_matches([' ', '\t', '-']);
        let entry = content.split_once(": ");
        let entry = entry.or_else(|| Some((content.strip_suffix(':')?, "")));
        let entry = entry.filter(|(key, _)| !key.contains(['{', '[', '#']));
        let (key, value) = entry.unwrap_or(("", content));
        Self {
            indent: text.len() - text.trim_start().len(),
            column: text.len() - content.len(),
            content,
            key: normalize_key(key),
            value: value.trim().trim_matches(['"', '\'', ',']),
        }
    }

    fn is_separator(&self) -> bool {
        self.indent == 0
            && self.column == 3
            && (self.content.is_empty() || self.content.starts_with('#'))
    }

    fn has_value(&self) -> bool {
        !matches!(self.value, "" | "|" | "|-" | "{" | "}" | "[" | "]" | "{}" | "[]")
    }

    /// Whether a key anywhere in the line names a secret, as in `{token: x}` or `PASSWORD=x`.
    fn names_secret(&self) -> bool {
        let mut pieces = self.content.rsplit([':', '=']).skip(1);
        let words = normalize_key(self.content);
        pieces.any(|key| is_secret_key(&normalize_key(key)))
            && !matches!(self.value, "true" | "false")
            || words.contains("kindsecret") && words.contains("data")
    }
}

fn normalize_key(key: &str) -> String {
    let letters = key.chars().filter(char::is_ascii_alphanumeric);
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}

fn is_secret_key(key: &str) -> bool {
    SECRET_KEYS.iter().any(|word| key.ends_with(word))
}

/// Whether the value of a key is secret, however the key is spelled.
pub(crate) fn names_credential(key: &str) -> bool {
    is_secret_key(&normalize_key(key))
}

/// Returns for each line of `source` whether it may hold a secret.
pub(crate) fn find_secret_lines(source: &Source) -> Vec<bool> {
    // The secrets of a chart are in its values, under any key.
    classify_lines(source.text(), source.is_confidential && !source.is_chart_template)
}

/// Returns for each line whether it has the value of a Secret, or of a key such as `password`.
pub(crate) fn find_secret_values(text: &str) -> Vec<bool> {
    classify_lines(text, false)
}

fn classify_lines(text: &str, is_confidential: bool) -> Vec<bool> {
    let lines: Vec<Line<'_>> = text.split_inclusive('\n').map(Line::new).collect();
    let in_secret = find_secret_objects(&lines);
    let mut enclosing: Vec<&Line<'_>> = Vec::new();
    let classify = |(line, is_in_secret): (_, bool)| {
        let line: &Line<'_> = line;
        if !line.content.is_empty() && !line.content.starts_with(['#', '{']) || line.is_separator()
        {
            let column = if line.is_separator() { 0 } else { line.column };
            enclosing.truncate(enclosing.partition_point(|outer| outer.column < column));
        }
        let mut keys = enclosing.iter().map(|outer| outer.key.as_str());
        let is_public = keys.clone().any(|key| PUBLIC_SECTIONS.contains(&key))
            || matches!(line.key.as_str(), "apiversion" | "kind");
        let is_secret = line.names_secret()
            || keys.any(is_secret_key)
            || (is_in_secret || is_confidential) && !is_public;
        enclosing.extend(Some(line).filter(|line| !line.key.is_empty()));
        is_secret && line.has_value()
    };
    lines.iter().zip(in_secret).map(classify).collect()
}

/// Marks the lines of each map that has `kind: Secret` and data. A reference has no data.
fn find_secret_objects(lines: &[Line<'_>]) -> Vec<bool> {
    let mut marks = vec![false; lines.len()];
    for (index, kind) in lines.iter().enumerate() {
        let name = kind.value.split([' ', '"', '\'']).next();
        if kind.key != "kind" || name != Some("Secret") || marks[index] {
            continue;
        }
        let is_outside = |line: &Line<'_>| {
            let is_content = !line.content.is_empty() && !line.content.starts_with('#');
            line.is_separator()
                || is_content && line.indent < kind.column && !line.content.starts_with("{{")
        };
        let start = lines[..=index].iter().rposition(is_outside).unwrap_or(0);
        let length = lines[index + 1..].iter().position(is_outside);
        let end = length.map_or(lines.len(), |length| index + 1 + length);
        if lines[start..end].iter().any(|line| matches!(line.key.as_str(), "data" | "stringdata")) {
            marks[start..end].fill(true);
        }
    }
    marks
}
