//! URLs as Go's `net/url` reads them. The `url` crate follows the rules of browsers, which differ.

use std::net::Ipv6Addr;

/// The parts of a URL as they are written, without their delimiters. A missing part is empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GoUrl<'t> {
    scheme: &'t str,
    /// The user and password.
    login: Option<&'t str>,
    /// Includes the port.
    pub host: &'t str,
    pub path: &'t str,
    query: &'t str,
    fragment: &'t str,
}

impl<'t> GoUrl<'t> {
    pub fn parse(text: &'t str) -> Option<Self> {
        let (text, fragment) = text.split_once('#').unwrap_or((text, ""));
        if text.bytes().any(|byte| byte.is_ascii_control()) || !has_valid_escapes(fragment) {
            return None;
        }
        let (text, query) = text.split_once('?').unwrap_or((text, ""));
        let (scheme, rest) = match text.split_once(':') {
            Some((scheme, rest)) if is_scheme(scheme) => (scheme, rest),
            Some((start, _)) if !start.contains('/') => return None,
            _ => ("", text),
        };
        let mut url = Self { scheme, query, fragment, ..Self::default() };
        // The rest of a URL such as `mailto:name` is not interpreted.
        if !scheme.is_empty() && !rest.starts_with('/') {
            return Some(url);
        }
        url.path = rest;
        if let Some(rest) = rest.strip_prefix("//") {
            (url.host, url.path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        }
        if let Some((login, host)) = url.host.rsplit_once('@') {
            url.login = Some(login);
            url.host = host;
        }
        (url.login.is_none_or(is_login) && is_host(url.host) && has_valid_escapes(url.path))
            .then_some(url)
    }

    pub(crate) fn is_https(&self) -> bool {
        self.scheme.eq_ignore_ascii_case("https")
    }

    pub fn is_http_or_https(&self) -> bool {
        self.is_https() || self.scheme.eq_ignore_ascii_case("http")
    }

    pub fn has_user_query_or_fragment(&self) -> bool {
        self.login.is_some() || !self.query.is_empty() || !self.fragment.is_empty()
    }

    /// Whether it can identify an issuer of tokens.
    pub fn is_issuer(&self) -> bool {
        self.is_https() && !self.has_user_query_or_fragment()
    }
}

fn is_scheme(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte))
}

/// Returns the byte that each `%` stands for, or `None` if two hexadecimal digits do not follow.
fn decode_escapes(text: &str) -> impl Iterator<Item = Option<u8>> {
    text.split('%').skip(1).map(|rest| {
        let digits = rest.get(..2).filter(|digits| !digits.starts_with('+'))?;
        u8::from_str_radix(digits, 16).ok()
    })
}

fn has_valid_escapes(text: &str) -> bool {
    decode_escapes(text).all(|byte| byte.is_some())
}

fn is_authority_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-._~!$&'()*+,;=:%".contains(&byte)
}

fn is_login(text: &str) -> bool {
    text.bytes().all(|byte| is_authority_byte(byte) || byte == b'@') && has_valid_escapes(text)
}

/// Whether `text` is a host with an optional port. It may be empty.
pub fn is_host(text: &str) -> bool {
    let is_port = |port: &str| port.bytes().all(|byte| byte.is_ascii_digit());
    let is_allowed =
        |byte: u8| is_authority_byte(byte) || !byte.is_ascii() || b"]<>\"".contains(&byte);
    if let Some(literal) = text.strip_prefix('[') {
        let (literal, port) = literal.rsplit_once(']').unwrap_or_default();
        let (address, zone) = match literal.split_once("%25") {
            Some((address, zone)) => (address, Some(zone)),
            None => (literal, None),
        };
        let is_zone = |zone: &str| {
            !zone.is_empty() && zone.bytes().all(is_allowed) && has_valid_escapes(zone)
        };
        return address.parse::<Ipv6Addr>().is_ok()
            && zone.is_none_or(is_zone)
            && (port.is_empty() || port.strip_prefix(':').is_some_and(is_port));
    }
    // Only some versions of Go reject several colons.
    text.rsplit_once(':').is_none_or(|(_, port)| is_port(port))
        && text.bytes().all(is_allowed)
        && decode_escapes(text).all(|byte| matches!(byte, Some(b'%' | 0x80..)))
}

#[cfg(test)]
mod tests {
    use super::GoUrl;

    fn is_web(text: &str) -> Option<bool> {
        GoUrl::parse(text).map(|url| url.is_http_or_https())
    }

    #[test]
    fn the_same_urls_are_valid_as_in_go() {
        for text in [
            "http://mirror",
            "https://mirror:5000/v2?a=b#c",
            "HTTPS://u@[::1]:443",
            "http:",
            "http://a/b c?%zz",
        ] {
            assert_eq!(is_web(text), Some(true), "{text}");
        }
        for text in ["", "mirror", "ftp://mirror", "/path", "mirror:5000"] {
            assert_eq!(is_web(text), Some(false), "{text}");
        }
        for text in [
            "://mirror",
            "http://a b",
            "http://a:b",
            "http://%zz",
            "http://%41",
            "http://[::1",
            "http://[a]",
            "http://u v@a",
            "http://a/%",
            "1.2.3.4:5000",
            "http://a\n",
        ] {
            assert_eq!(is_web(text), None, "{text}");
        }
    }

    #[test]
    fn an_issuer_has_no_user_query_or_fragment() {
        let is_issuer = |text| GoUrl::parse(text).is_some_and(|url| url.is_issuer());
        assert!(["https://a", "https://a/b@c", "https://a?#"].into_iter().all(is_issuer));
        let others = ["http://a", "https://a ", "https://@a", "https://a??", "https://a#b"];
        assert!(!others.into_iter().any(is_issuer));
    }
}
