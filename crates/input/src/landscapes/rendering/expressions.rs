//! Evaluates `${…}` with the Bash string functions that Flux supports.

/// Limits what a manifest can make cpcap scan, recurse into or allocate.
const MAX_EXPRESSION: usize = 4096;
const MAX_NESTING: usize = 16;
const MAX_RESULT: usize = 1 << 20;

const DEFAULT_OPERATORS: [&str; 5] = [":=", ":-", ":?", ":+", "="];

/// Supplies the values of variables.
pub(crate) trait Environment {
    /// Returns `None` if the value is unknown.
    fn look_up(&mut self, name: &str, has_default: bool) -> Option<&str>;

    /// Called for an expression that Flux cannot parse.
    fn reject(&mut self, _expression: &str) {}
}

pub(crate) fn is_variable_name(name: &str) -> bool {
    name.starts_with(|first: char| !first.is_ascii_digit()) && name.chars().all(is_name_character)
}

fn is_name_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// Replaces the expressions whose value is known. `$${NAME}` escapes a literal `${NAME}`.
pub(crate) fn expand(text: &str, environment: &mut dyn Environment) -> String {
    expand_at(text, environment, 0).unwrap_or_default()
}

/// An argument, at a `depth` above zero, is unknown as a whole if a part of it is.
fn expand_at(mut text: &str, environment: &mut dyn Environment, depth: usize) -> Option<String> {
    let mut result = String::new();
    while let Some((before, after)) = text.split_once("${") {
        result += before;
        text = after;
        if before.ends_with('$') {
            result.push('{');
            continue;
        }
        let Some(end) = find_unnested(after, b'}') else {
            result += "${";
            continue;
        };
        match evaluate(&after[..end], environment, depth) {
            Some(value) => result += &value,
            None if depth > 0 => return None,
            None => result.extend(["${", &after[..=end]]),
        }
        text = &after[end + 1..];
    }
    Some(result + text)
}

/// Finds an unescaped `delimiter` outside nested expressions, within the line.
fn find_unnested(text: &str, delimiter: u8) -> Option<usize> {
    let mut depth = 0_usize;
    let mut previous = 0;
    for (index, byte) in text.bytes().enumerate().take(MAX_EXPRESSION) {
        match byte {
            b'\n' => break,
            b'/' if previous == b'\\' => {}
            _ if byte == delimiter && depth == 0 => return Some(index),
            b'{' if previous == b'$' => depth += 1,
            b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        previous = byte;
    }
    None
}

fn evaluate(expression: &str, environment: &mut dyn Environment, depth: usize) -> Option<String> {
    let subject = expression.trim_prefix('#');
    let operation = subject.trim_start_matches(is_name_character);
    let name = &subject[..subject.len() - operation.len()];
    if name.is_empty() || operation.starts_with(|first| !":=^,/#%".contains(first)) {
        environment.reject(expression);
        return None;
    }
    let default = DEFAULT_OPERATORS.iter().find_map(|operator| operation.strip_prefix(operator));
    let value = environment.look_up(name, default.is_some())?.to_owned();
    let mut argument =
        |text: &str| (depth < MAX_NESTING).then(|| expand_at(text, environment, depth + 1))?;
    if subject != expression {
        return operation.is_empty().then(|| value.len().to_string());
    } else if let Some(default) = default {
        return if value.is_empty() { argument(default) } else { Some(value) };
    }
    let (first, rest) = value.split_at(value.chars().next().map_or(0, char::len_utf8));
    match operation {
        "" => Some(value),
        "^^" => Some(value.to_uppercase()),
        ",," => Some(value.to_lowercase()),
        "^" => Some(first.to_uppercase() + rest),
        "," => Some(first.to_lowercase() + rest),
        _ => match operation.split_at(1) {
            (":", bounds) => take_substring(&value, &argument(bounds)?),
            ("/", rest) => {
                let rule = rest.strip_prefix(['/', '#', '%']).unwrap_or(rest);
                let (from, to) = rule.split_at(find_unnested(rule, b'/')?);
                let mut read = |text: &str| Some(argument(text)?.replace("\\/", "/"));
                replace(&value, &rest[..rest.len() - rule.len()], &read(from)?, &read(&to[1..])?)
            }
            (side @ ("#" | "%"), rest) => {
                let longest = rest.strip_prefix(side);
                trim(&value, &argument(longest.unwrap_or(rest))?, side == "#", longest.is_some())
            }
            _ => None,
        },
    }
}

fn take_substring(value: &str, bounds: &str) -> Option<String> {
    let (start, length): (usize, usize) = match bounds.split_once(':') {
        Some((start, length)) => (start.parse().ok()?, length.parse().ok()?),
        None => (bounds.parse().ok()?, usize::MAX),
    };
    let end = start.saturating_add(length).min(value.len());
    value.get(start.min(end)..end).map(str::to_owned)
}

/// Unlike in Bash, `from` is not a pattern.
fn replace(value: &str, mode: &str, from: &str, to: &str) -> Option<String> {
    if value.matches(from).count().saturating_mul(to.len()) > MAX_RESULT {
        return None;
    }
    let replaced = match mode {
        "/" => Some(value.replace(from, to)),
        "#" => value.strip_prefix(from).map(|rest| format!("{to}{rest}")),
        "%" => value.strip_suffix(from).map(|rest| format!("{rest}{to}")),
        _ => Some(value.replacen(from, to, 1)),
    };
    Some(replaced.unwrap_or_else(|| value.to_owned()))
}

fn trim(value: &str, pattern: &str, is_prefix: bool, is_longest: bool) -> Option<String> {
    // Matching takes time that grows with the number of wildcards.
    if value.len() > MAX_EXPRESSION || pattern.matches('*').count() > 4 {
        return None;
    }
    let pattern = glob::Pattern::new(pattern).ok()?;
    let ends = (0..=value.len()).filter_map(|index| value.split_at_checked(index));
    let splits = ends.map(|(start, end)| if is_prefix { (start, end) } else { (end, start) });
    let rests = splits.filter(|(removed, _)| !removed.is_empty() && pattern.matches(removed));
    let rests = rests.map(|(_, rest)| rest);
    let rest = if is_longest {
        rests.min_by_key(|rest| rest.len())
    } else {
        rests.max_by_key(|rest| rest.len())
    };
    Some(rest.unwrap_or(value).to_owned())
}

#[cfg(test)]
mod tests {
    use super::{Environment, expand};

    struct Fixed;

    impl Environment for Fixed {
        fn look_up(&mut self, name: &str, _: bool) -> Option<&str> {
            match name {
                "V" => Some("v1.33.4"),
                "T" => Some("Large/m5"),
                "EMPTY" => Some(""),
                _ => None,
            }
        }
    }

    #[test]
    fn evaluates_the_string_functions() {
        for (text, expected) in [
            ("${T,,} ${T^^} ${T,} ${V^}", "large/m5 LARGE/M5 large/m5 V1.33.4"),
            ("${V:1} ${V:1:4} ${V:20} ${#V}", "1.33.4 1.33  7"),
            ("${V#v} ${V#*.} ${V##*.} ${V#x}", "1.33.4 33.4 4 v1.33.4"),
            ("${V%.*} ${V%%.*}", "v1.33 v1"),
            ("${V/./-} ${V//./-} ${V/#v/} ${V/%4/5}", "v1-33.4 v1-33-4 1.33.4 v1.33.5"),
            (r"${T/\//.}", "Large.m5"),
            ("${EMPTY:=${EMPTY:-a${V#v}}} ${V:=${X}}", "a1.33.4 v1.33.4"),
            (
                "${EMPTY:=${X}} ${X:=${V}} $${V} ${V.a} ${V",
                "${EMPTY:=${X}} ${X:=${V}} ${V} ${V.a} ${V",
            ),
        ] {
            assert_eq!(expand(text, &mut Fixed), expected, "{text}");
        }
    }

    #[test]
    fn leaves_excessive_expressions_in_place() {
        let deep = format!("{}x{}", "${EMPTY:=".repeat(100), "}".repeat(100));
        let large = format!("{}x{}", "${V//./${V//./".repeat(7), "${V}${V}${V}}".repeat(14));
        assert_eq!(expand(&deep, &mut Fixed), deep);
        assert!(expand(&large, &mut Fixed).len() < 4 << 20);
    }
}
