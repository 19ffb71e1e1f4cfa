//! Substitutes `${NAME}` and `${NAME:=default}`, as Flux does after a build.

/// Replaces the variables in `text`. An undefined variable without a default is left in place, so
/// that its value counts as unknown. `$${NAME}` escapes a literal `${NAME}`.
pub(super) fn substitute_variables(text: &str, variables: &[(String, String)]) -> String {
    let mut parts = text.split("${");
    let mut previous = parts.next().unwrap_or_default();
    let mut result = previous.to_owned();
    for part in parts {
        let replacement = part
            .split_once('}')
            .and_then(|(expression, rest)| Some([evaluate(expression, variables)?, rest]));
        result.extend(match previous.ends_with('$') {
            true => ["{", part],
            false => replacement.unwrap_or(["${", part]),
        });
        previous = part;
    }
    result
}

fn evaluate<'a>(expression: &'a str, variables: &'a [(String, String)]) -> Option<&'a str> {
    let operation = expression.trim_start_matches(|character: char| {
        character.is_ascii_alphanumeric() || character == '_'
    });
    let name = &expression[..expression.len() - operation.len()];
    let value = variables
        .iter()
        .find(|(key, _)| key == name)
        .map(|(_, value)| value.as_str());
    if operation.is_empty() {
        return value;
    }
    let default = operation
        .strip_prefix(":=")
        .or_else(|| operation.strip_prefix(":-"))?;
    Some(value.filter(|value| !value.is_empty()).unwrap_or(default))
}

#[cfg(test)]
mod tests {
    use super::substitute_variables;

    #[test]
    fn substitutes_values_and_defaults_and_keeps_the_rest() {
        let variables =
            [("A", "1"), ("EMPTY", "")].map(|(name, value)| (name.to_owned(), value.to_owned()));
        assert_eq!(
            substitute_variables(
                "${A} ${A:=2} ${B:=3} ${EMPTY:-4} ${B} $${A} ${A/x/y} ${A",
                &variables
            ),
            "1 1 3 4 ${B} ${A} ${A/x/y} ${A"
        );
    }
}
