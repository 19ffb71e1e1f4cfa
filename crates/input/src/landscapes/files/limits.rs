//! Finds YAML that exceeds the parser's limits. It must not reach a renderer, which may have none.

use cpcap_base::yaml::{self, NodeId, NodeValue, ProblemKind, Tree};

use crate::landscapes::files::content::MAX_NESTING;

/// No text comes near the parser's depth limit unless it is nested or indented this far.
const SUSPICIOUS_DEPTH: usize = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Aliases,
    Depth,
}

/// With `has_inline_texts`, the renderer also parses the strings in `text`, as patches or plugins.
pub(crate) fn find_exceeded_limit(text: &str, has_inline_texts: bool) -> Option<Limit> {
    find_in_text(text, if has_inline_texts { MAX_NESTING } else { 0 })
}

fn find_in_text(text: &str, nesting: usize) -> Option<Limit> {
    // An escape sequence in a string can stand for any character.
    let has_escapes = nesting > 0 && text.contains('\\');
    if !has_escapes && !may_exceed_limit(text) {
        return None;
    }
    for document in yaml::read(text) {
        for problem in &document.problems {
            match problem.kind {
                ProblemKind::AliasBudget | ProblemKind::SelfReference(_) => {
                    return Some(Limit::Aliases);
                }
                ProblemKind::Depth => return Some(Limit::Depth),
                _ => {}
            }
        }
        let tree = &document.tree;
        if nesting > 0
            && let Some(limit) = tree.ids().find_map(|node| find_in_string(tree, node, nesting - 1))
        {
            return Some(limit);
        }
    }
    None
}

fn find_in_string(tree: &Tree<'_>, node: NodeId, nesting: usize) -> Option<Limit> {
    let NodeValue::String(text) = tree.value(node) else { return None };
    find_in_text(text, nesting)
}

/// Saves parsing most texts.
fn may_exceed_limit(text: &str) -> bool {
    let bytes = text.as_bytes();
    let has = |byte| memchr::memchr(byte, bytes).is_some();
    let indentation = [b' '; SUSPICIOUS_DEPTH];
    let nested_lists = b"- - - - ";
    has(b'&') && has(b'*')
        || memchr::memmem::find(bytes, &indentation).is_some()
        || memchr::memmem::find(bytes, nested_lists).is_some()
        || has_deep_brackets(bytes, b'[', b']')
        || has_deep_brackets(bytes, b'{', b'}')
}

fn has_deep_brackets(bytes: &[u8], opening: u8, closing: u8) -> bool {
    let mut depth = 0_usize;
    for offset in memchr::memchr2_iter(opening, closing, bytes) {
        depth = if bytes[offset] == opening { depth + 1 } else { depth.saturating_sub(1) };
        if depth > SUSPICIOUS_DEPTH {
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{Limit, find_exceeded_limit};

    fn create_bomb() -> String {
        let mut text = "a0: &a0 [x, x, x, x, x, x, x, x]\n".to_owned();
        for level in 1..9 {
            let aliases = vec![format!("*a{}", level - 1); 8].join(", ");
            text += &format!("a{level}: &a{level} [{aliases}]\n");
        }
        text
    }

    #[test]
    fn a_string_counts_only_if_the_renderer_parses_it() {
        let kustomization = json!({"patches": [{"patch": create_bomb()}]}).to_string();
        assert_eq!(find_exceeded_limit(&create_bomb(), false), Some(Limit::Aliases));
        assert_eq!(find_exceeded_limit(&kustomization, true), Some(Limit::Aliases));
        assert_eq!(find_exceeded_limit(&kustomization, false), None);
        assert_eq!(find_exceeded_limit("a: &a [1]\nb: *a\n", true), None);
    }

    #[test]
    fn every_style_of_nesting_is_limited() {
        let indented: Vec<String> = (0..300).map(|level| " ".repeat(level) + "a:\n").collect();
        let flow = format!("a: {}{}", "[".repeat(300), "]".repeat(300));
        for text in [indented.concat(), flow, "- ".repeat(300) + "a"] {
            assert_eq!(find_exceeded_limit(&text, false), Some(Limit::Depth));
        }
    }
}
