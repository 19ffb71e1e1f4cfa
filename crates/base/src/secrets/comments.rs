//! Removes the comments of YAML and of Go templates from text that may not parse.

/// Keeps whatever may be part of a value.
pub fn strip_comments(text: &str) -> String {
    let text = strip_template_comments(text);
    text.lines().flat_map(|line| [strip_line_comment(line), "\n"]).collect()
}

fn strip_template_comments(text: &str) -> String {
    let mut stripped = String::new();
    let mut rest = text;
    while let Some((before, action)) = rest.split_once("{{") {
        stripped += before;
        rest = action;
        let Some(comment) = action.trim_start_matches(['-', ' ']).strip_prefix("/*") else {
            stripped += "{{";
            continue;
        };
        let Some((_, after)) = comment.split_once("*/") else { break };
        rest = after.trim_start_matches([' ', '-', '}']);
    }
    stripped + rest
}

fn strip_line_comment(line: &str) -> &str {
    let mut open_quote = None;
    let mut characters = line.char_indices();
    while let Some((index, character)) = characters.next() {
        match (open_quote, character) {
            (Some('"'), '\\') => {
                characters.next();
            }
            (Some(quote), _) if quote == character => open_quote = None,
            (None, '"' | '\'') => open_quote = Some(character),
            (None, '#') => {
                let (before, comment) = line.split_at(index);
                // In a block of text, `#word` can be the end of a password.
                let is_separate = before.ends_with([' ', '\t'])
                    && comment.trim_start_matches('#').starts_with(' ');
                if is_separate || before.trim_start().is_empty() {
                    // A template action also runs in a comment.
                    return if comment.contains("{{") { line } else { before };
                }
            }
            _ => {}
        }
    }
    line
}
