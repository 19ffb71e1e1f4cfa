//! Finds the user and password of an address. Any value that a report quotes can be one.

use std::borrow::Cow;
use std::ops::Range;

use super::HIDDEN;

/// Prefixes of an e-mail address or an account, as in `oidc:jane@example.org`.
const SUBJECT_PREFIXES: [&str; 5] = ["group", "mailto", "oidc", "serviceAccount", "system"];

/// Replaces each login in `text`.
pub fn hide_logins(text: &str) -> Cow<'_, str> {
    let mut hidden = Cow::Borrowed(text);
    for login in find_logins(text).into_iter().rev() {
        hidden.to_mut().replace_range(login, HIDDEN);
    }
    hidden
}

/// Returns the logins in order, without their `@`.
pub(super) fn find_logins(text: &str) -> Vec<Range<usize>> {
    let mut logins = Vec::new();
    if !text.contains('@') {
        return logins;
    }
    let mut start = 0;
    for word in text.split([' ', '\t', '\n', '`']) {
        let mut parts = word.split("://");
        let first = parts.next().unwrap_or_default();
        logins.extend(find_bare_login(first).map(|login| start + login.start..start + login.end));
        let mut offset = start + first.len();
        for url in parts {
            offset += "://".len();
            logins.extend(find_login_end(url).map(|end| offset..offset + end));
            offset += url.len();
        }
        start += word.len() + 1;
    }
    logins
}

/// `url` starts after the scheme.
fn find_login_end(url: &str) -> Option<usize> {
    let authority = url.split('/').next().unwrap_or_default();
    // A colon without a port starts a password that has an unescaped slash.
    let has_password = !authority.starts_with('[')
        && authority.split_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_err());
    match authority.rfind('@') {
        None if has_password => url.find('@'),
        end => end,
    }
}

/// Finds `user:password` in a word such as `user:password@host`, which lacks a scheme.
fn find_bare_login(word: &str) -> Option<Range<usize>> {
    let end = word.rfind('@')?;
    let host = &word[end + 1..];
    let quoted = word[..end].rfind(['"', '\'']).map_or(0, |quote| quote + 1);
    let colon = quoted + word[quoted..end].find(':')?;
    let prefix =
        word[..colon].trim_end_matches(|c: char| c.is_alphanumeric() || "._%+$@-".contains(c));
    let user = &word[prefix.len()..colon];
    let is_digest = ["sha256:", "sha512:"].iter().any(|algorithm| host.starts_with(algorithm));
    let is_subject = SUBJECT_PREFIXES.contains(&user) && !host.contains([':', '/']);
    let is_login = !user.is_empty()
        && colon + 1 < end
        && host.starts_with(|c: char| c.is_alphanumeric() || c == '[')
        && !is_digest
        && !is_subject;
    is_login.then_some(prefix.len()..end)
}
