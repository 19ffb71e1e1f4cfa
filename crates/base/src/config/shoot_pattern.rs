//! How `--shoot` and the policy name Shoots: `NAMESPACE/NAME`, or `NAME` in any namespace.

/// Returns the part of `namespace/name` that `pattern` is compared with.
pub fn select_compared_name<'n>(pattern: &str, qualified: &'n str) -> &'n str {
    match qualified.split_once('/') {
        Some((_, name)) if !pattern.contains('/') => name,
        _ => qualified,
    }
}

/// In a policy, `*` also spans the slash, so that `garden-prod*` selects whole projects.
pub fn matches_any(patterns: &[glob::Pattern], qualified: &str) -> bool {
    patterns.iter().any(|pattern| {
        pattern.matches(qualified)
            || pattern.matches(select_compared_name(pattern.as_str(), qualified))
    })
}

/// Returns why a pattern misses the Shoots that it is meant for. Completes a sentence about it.
pub(super) fn find_mistake(pattern: &str) -> Option<String> {
    // The name in a manifest can be a placeholder.
    if ["${", "{{"].iter().any(|start| pattern.contains(start)) {
        return None;
    }
    let is_valid =
        |next: char| next.is_ascii_lowercase() || next.is_ascii_digit() || "-/*?[]!".contains(next);
    let is_literal = |part: &str| !part.contains(['*', '?', '[']);
    let parts: Vec<&str> = pattern.split('/').collect();
    Some(match (pattern.chars().find(|next| !is_valid(*next)), &parts[..]) {
        (Some(' ' | ',' | ';'), _) => {
            "can match no Shoot; make each name an item of the list".to_owned()
        }
        (Some(other), _) => {
            format!("can match no Shoot, because no name contains `{}`", other.escape_debug())
        }
        _ if pattern.starts_with('!') => {
            "can match no Shoot; patterns cannot be negated".to_owned()
        }
        _ if pattern.starts_with("shoot--") => {
            "is a technical ID; write NAMESPACE/NAME or NAME".to_owned()
        }
        _ if parts.len() > 2 || parts.contains(&"") => {
            "can match no Shoot; write NAMESPACE/NAME or NAME".to_owned()
        }
        (_, [name]) if is_literal(name) && name.starts_with("garden-") => {
            format!(
                "names a Shoot, not a namespace; write `{name}/*`, or `*/{name}` if that is intended"
            )
        }
        (_, [namespace, name]) if is_literal(namespace) && !namespace.starts_with("garden") => {
            format!(
                "does not start with the namespace of a project; did you mean `garden-{namespace}/{name}`?"
            )
        }
        _ => return None,
    })
}
