//! Assigns the Helm values that have a `targetPath`, as helm-controller does.

use cpcap_base::yaml::merge_json;
use serde_json::{Value, json};

const MAX_DEPTH: usize = 30;
const MAX_INDEX: usize = 65_536;

enum Segment {
    Key(String),
    Index(usize),
}

/// A value for one path, in the syntax of Helm's `--set`.
pub(super) struct Assignment {
    path: Vec<Segment>,
    value: Value,
}

impl Assignment {
    /// Returns `None` if Helm cannot parse `path=text`. A comma in `text` starts another assignment.
    pub(crate) fn parse(path: &str, text: &str, is_literal: bool) -> Option<Vec<Self>> {
        if is_literal {
            return Some(vec![Self { path: parse_path(path)?, value: text.into() }]);
        }
        let is_quoted =
            ['"', '\''].iter().any(|quote| text.starts_with(*quote) && text.ends_with(*quote));
        let text = if is_quoted { text.trim_matches(['"', '\'']) } else { text };
        let read = |item: &str| {
            if is_quoted { unescape(item).into() } else { parse_scalar(&unescape(item)) }
        };
        let mut assignments = Vec::new();
        let mut path = path;
        let mut text = text;
        loop {
            let (value, rest) = match text.strip_prefix('{') {
                Some(list) => {
                    let (items, rest) = split_unescaped(list, '}')?;
                    let items: Vec<Value> =
                        list_unescaped(items, ',').into_iter().map(read).collect();
                    (items.into(), rest.trim_prefix(','))
                }
                None => {
                    let (item, rest) = split_unescaped(text, ',').unwrap_or((text, ""));
                    (read(item), rest)
                }
            };
            assignments.push(Self { path: parse_path(path)?, value });
            if rest.is_empty() {
                return Some(assignments);
            }
            (path, text) = split_unescaped(rest, '=').filter(|(path, _)| !path.contains(','))?;
        }
    }

    /// Sets the value in `values`, over which `inline` is merged both now and at the end.
    ///
    /// The controller shares the maps of `inline` that `values` lacks, so a value below one of those
    /// is written to both, and wins.
    pub(crate) fn apply_all(assignments: &[Self], values: &mut Value, inline: &mut Value) {
        let shared: Vec<&Self> =
            assignments.iter().filter(|assignment| assignment.is_shared(values, inline)).collect();
        merge_json(values, inline);
        assignments.iter().for_each(|assignment| assignment.set(values));
        shared.iter().for_each(|assignment| assignment.set(inline));
    }

    /// Lists the integers of this assignment that the final `values` still have, with paths for `--set`.
    pub(crate) fn list_integers(&self, mut values: &Value) -> Vec<(String, i64)> {
        let mut path = String::new();
        for segment in &self.path {
            match segment {
                Segment::Key(key) => {
                    values = &values[key];
                    if !path.is_empty() {
                        path.push('.');
                    }
                    path += &escape(key);
                }
                Segment::Index(index) => {
                    values = &values[index];
                    path += &format!("[{index}]");
                }
            }
        }
        if *values != self.value {
            return Vec::new();
        }
        let mut integers = Vec::new();
        for (index, item) in values.as_array().into_iter().flatten().enumerate() {
            integers.extend(item.as_i64().map(|number| (format!("{path}[{index}]"), number)));
        }
        integers.extend(values.as_i64().map(|number| (path, number)));
        integers
    }

    fn is_shared(&self, mut values: &Value, mut inline: &Value) -> bool {
        for segment in &self.path[..self.path.len() - 1] {
            let Segment::Key(key) = segment else { break };
            values = &values[key];
            inline = &inline[key];
            if !(values.is_object() && inline.is_object()) {
                return inline.is_object() || inline.is_array();
            }
        }
        false
    }

    fn set(&self, mut values: &mut Value) {
        for segment in &self.path {
            values = match segment {
                Segment::Key(key) => {
                    if !values.is_object() {
                        *values = json!({});
                    }
                    &mut values[key]
                }
                Segment::Index(index) => {
                    let mut items = match values.take() {
                        Value::Array(items) => items,
                        _ => Vec::new(),
                    };
                    items.resize(items.len().max(index + 1), Value::Null);
                    *values = items.into();
                    &mut values[index]
                }
            };
        }
        values.clone_from(&self.value);
    }
}

fn parse_path(path: &str) -> Option<Vec<Segment>> {
    let mut segments = Vec::new();
    for part in list_unescaped(path, '.') {
        let mut pieces = list_unescaped(part, '[').into_iter();
        segments.push(Segment::Key(unescape(pieces.next().filter(|key| !key.is_empty())?)));
        for piece in pieces {
            let index = piece.strip_suffix(']')?.parse().ok();
            segments.push(Segment::Index(index.filter(|index| *index <= MAX_INDEX)?));
        }
    }
    (segments.len() <= MAX_DEPTH).then_some(segments)
}

/// A number with a decimal point or a leading zero stays a string.
fn parse_scalar(text: &str) -> Value {
    match text.to_lowercase().as_str() {
        "true" => true.into(),
        "false" => false.into(),
        "null" => Value::Null,
        _ if text.starts_with('0') && text != "0" => text.into(),
        _ => text.parse::<i64>().map_or_else(|_| text.into(), Value::from),
    }
}

fn split_unescaped(text: &str, delimiter: char) -> Option<(&str, &str)> {
    let mut is_escaped = false;
    text.split_once(|character| {
        let is_delimiter = character == delimiter && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        is_delimiter
    })
}

fn list_unescaped(mut text: &str, delimiter: char) -> Vec<&str> {
    let mut items = Vec::new();
    while let Some((item, rest)) = split_unescaped(text, delimiter) {
        items.push(item);
        text = rest;
    }
    items.push(text);
    items
}

fn escape(key: &str) -> String {
    let mut escaped = String::new();
    for character in key.chars() {
        if "\\.,=[".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

fn unescape(text: &str) -> String {
    let mut is_escaped = false;
    let is_kept = |character: &char| {
        is_escaped = *character == '\\' && !is_escaped;
        !is_escaped
    };
    text.chars().filter(is_kept).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::{Assignment, merge_json};

    fn assign(path: &str, text: &str, is_literal: bool, mut inline: Value) -> Option<Value> {
        let mut values = json!({});
        Assignment::apply_all(
            &Assignment::parse(path, text, is_literal)?,
            &mut values,
            &mut inline,
        );
        merge_json(&mut values, &inline);
        Some(values)
    }

    #[test]
    fn values_are_parsed_like_those_of_set() {
        for (path, text, expected) in [
            ("a.b", "3", Some(json!({"a": {"b": 3}}))),
            ("a", "'3'", Some(json!({"a": "3"}))),
            ("a", "1.30", Some(json!({"a": "1.30"}))),
            (r"a\.b[1].c", "TRUE", Some(json!({"a.b": [null, {"c": true}]}))),
            ("a", r"{x,y\,z},b=07", Some(json!({"a": ["x", "y,z"], "b": "07"}))),
            ("a", "x,y", None),
            ("a[99999999]", "x", None),
        ] {
            assert_eq!(assign(path, text, false, json!({})), expected, "{path}={text}");
        }
        assert_eq!(assign("a", "x,y", true, json!({})), Some(json!({"a": "x,y"})));
    }

    #[test]
    fn an_integer_is_listed_unless_it_is_overridden() {
        let assignments = Assignment::parse(r"a\.b[0]", "{1,x},c=2,d=3", false).unwrap();
        let values = json!({"a.b": [[1, "x"]], "c": 2, "d": 4});
        let integers = assignments.iter().flat_map(|assignment| assignment.list_integers(&values));
        let expected = [(r"a\.b[0][0]".to_owned(), 1), ("c".to_owned(), 2)];
        assert_eq!(integers.collect::<Vec<_>>(), expected);
    }

    #[test]
    fn inline_values_win_only_at_the_top_level() {
        let inline = json!({"a": "inline", "b": {"c": "inline"}});
        assert_eq!(assign("a", "set", false, inline.clone()).as_ref(), Some(&inline));
        assert_eq!(
            assign("b.c", "set", false, inline),
            Some(json!({"a": "inline", "b": {"c": "set"}}))
        );
    }
}
