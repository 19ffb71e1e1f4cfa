//! Quotes completion candidates for shells that insert them verbatim.

/// Whether `character` has no special meaning in a shell word.
pub(super) fn is_plain(character: char) -> bool {
    character.is_alphanumeric() || "-_./,:=+".contains(character)
}

/// Removes shell quoting. Also returns the quote that is still open at the end, if any.
pub(super) fn remove_quotes(text: &str) -> (String, Option<char>) {
    let mut unquoted = String::new();
    let mut open = None;
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        match (open, character) {
            (None, '\'' | '"') => open = Some(character),
            (Some(quote), _) if quote == character => open = None,
            (None | Some('"'), '\\') => unquoted.extend(characters.next()),
            _ => unquoted.push(character),
        }
    }
    (unquoted, open)
}

/// Quotes a candidate for insertion after `open_quote`. Returns `None` if that cannot be done safely.
pub(super) fn quote_for_bash(candidate: &str, open_quote: Option<char>) -> Option<String> {
    if candidate.contains(char::is_control) {
        return None;
    }
    if open_quote.is_some() {
        // Readline adds and removes quotes around the candidate, which makes escapes unreliable.
        return (!candidate.contains(['\'', '"', '\\', '$', '`', '!']))
            .then(|| candidate.to_owned());
    }
    let mut quoted = String::new();
    for character in candidate.chars() {
        let is_home = quoted.is_empty() && candidate.starts_with("~/");
        if !is_plain(character) && !is_home {
            quoted.push('\\');
        }
        quoted.push(character);
    }
    Some(quoted)
}

/// Quotes the candidates in lines of the form `CANDIDATE[<tab>DESCRIPTION]`.
pub(super) fn quote_for_powershell(reply: &str) -> String {
    // PowerShell also treats typographic quotes as single quotes.
    const SINGLE_QUOTES: [char; 5] = ['\'', '‘', '’', '‚', '‛'];
    let mut quoted = String::new();
    for line in reply.lines() {
        let (candidate, description) = line.split_at(line.find('\t').unwrap_or(line.len()));
        if candidate.chars().all(|c| is_plain(c) || c == '\\') {
            quoted.extend([line, "\n"]);
        } else if !candidate.contains(|c: char| c.is_control() || SINGLE_QUOTES.contains(&c)) {
            quoted.extend(["'", candidate, "'", description, "\n"]);
        }
    }
    quoted
}
