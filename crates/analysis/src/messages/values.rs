//! Values as they are written in a manifest.

use serde_json::Value;

/// Writes a value as YAML on one line.
pub fn format_flow(value: &Value) -> String {
    match value {
        Value::Array(items) => {
            format!("[{}]", Vec::from_iter(items.iter().map(format_flow)).join(", "))
        }
        Value::Object(fields) => {
            let entry = |(key, value): (&String, &Value)| {
                format!("{}: {}", format_string(key), format_flow(value))
            };
            format!("{{{}}}", Vec::from_iter(fields.iter().map(entry)).join(", "))
        }
        Value::String(text) => format_string(text),
        _ => value.to_string(),
    }
}

/// Quotes a string if the YAML output does, or if it has characters that could end a flow entry.
fn format_string(text: &str) -> String {
    let is_simple = |character: char| character.is_alphanumeric() || " ./_-*".contains(character);
    let is_plain = text.starts_with(char::is_alphanumeric)
        && text.chars().all(is_simple)
        && serde_yaml::to_string(&text).is_ok_and(|written| written.trim_end() == text);
    if is_plain { text.to_owned() } else { Value::from(text).to_string() }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::format_flow;

    #[test]
    fn only_ambiguous_strings_are_quoted() {
        let value = json!({"a b": ["true", true, "1.30", "1.30.1", "v1.30", "x, y", "z ", ""], "c\n": null});
        let text = format_flow(&value);
        assert_eq!(
            text,
            r#"{a b: ["true", true, "1.30", "1.30.1", v1.30, "x, y", "z ", ""], "c\n": null}"#
        );
    }
}
