//! Keeps the host of a URL that has a secret, so that a reviewer sees where it points.

use super::{HIDDEN, Secrecy, ValueContext, hide_logins};

/// Hides the login, and the path and query if they have a secret too. Returns `None` unless `text`
/// is one URL whose host can be told from its secrets.
pub(super) fn mask_address(context: ValueContext, text: &str) -> Option<String> {
    if context.holds_credentials() || context.is_withheld || text.contains(char::is_whitespace) {
        return None;
    }
    let (scheme, rest) = text.split_once("://")?;
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#', ';']).unwrap_or(rest.len()));
    let host = authority.rsplit('@').next()?;
    let is_unambiguous = scheme.chars().all(|c| c.is_ascii_alphanumeric() || c == '+')
        && host.chars().all(|c| c.is_alphanumeric() || ".-:[]".contains(c))
        && ValueContext::default().classify(host) == Secrecy::Public
        && !path.contains('@');
    if !is_unambiguous {
        return None;
    }
    let without_login = hide_logins(text);
    if context.classify(&without_login) != Secrecy::Secret {
        return Some(without_login.into_owned());
    }
    // Without a path, only the host can be the secret.
    if path.len() <= 1 {
        return None;
    }
    let separator = path.get(..1)?;
    let origin = hide_logins(text.strip_suffix(path)?);
    Some(format!("{origin}{separator}{HIDDEN}"))
}
