//! Format checks for IP addresses, networks and hosts. They are as lenient as Go's parsers
//! and accept doubtful cases.

use std::net::IpAddr;

use cpcap_base::model::url;

use crate::cidr::Cidr;

/// Compares `text` with an ASCII name using Unicode case folding, in which `ſ` matches `s` and the
/// Kelvin sign matches `k`.
pub(crate) fn equals_ignoring_case(text: &str, name: &str) -> bool {
    let folded = text.chars().map(|letter| match letter {
        'ſ' => 's',
        '\u{212a}' => 'k',
        letter => letter.to_ascii_lowercase(),
    });
    folded.eq(name.chars().map(|letter| letter.to_ascii_lowercase()))
}

/// Whether `text` is an IP address. IPv6 addresses may include a zone.
pub(crate) fn is_ip(text: &str) -> bool {
    let (address, zone) = text.split_once('%').unwrap_or((text, "zone"));
    match address.parse() {
        Ok(IpAddr::V4(_)) => address == text,
        Ok(IpAddr::V6(_)) => !zone.is_empty(),
        Err(_) => false,
    }
}

/// Whether `text` is a network in CIDR notation.
pub(crate) fn is_cidr(text: &str) -> bool {
    Cidr::parse(text).is_some()
}

/// Whether `text` consists only of a host and an optional port.
pub(crate) fn is_host(text: &str) -> bool {
    !text.is_empty() && url::is_host(text)
}

/// Whether `text` matches `[a-z0-9]([-a-z0-9]*[a-z0-9])?`.
pub(crate) fn is_name_prefix(text: &str) -> bool {
    let inner = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    let bytes = text.as_bytes();
    bytes.first().is_some_and(|byte| inner(*byte))
        && bytes.last().is_some_and(|byte| inner(*byte))
        && bytes.iter().all(|byte| inner(*byte) || *byte == b'-')
}

#[cfg(test)]
mod tests {
    use super::{equals_ignoring_case, is_cidr, is_host, is_ip, is_name_prefix};

    #[test]
    fn case_folds_as_unicode_does() {
        assert!(
            ["kind", "KIND", "Kind", "\u{212a}ind"]
                .into_iter()
                .all(|text| equals_ignoring_case(text, "kind"))
        );
        assert!(
            ["SharedGalleries", "ſharedgallerieſ", "SHAREDGALLERIEſ"]
                .into_iter()
                .all(|text| equals_ignoring_case(text, "SharedGalleries"))
        );
        assert!(
            !["kinds", "kınd", "ßharedGalleries", ""]
                .into_iter()
                .any(|text| equals_ignoring_case(text, "kind"))
        );
    }

    #[test]
    fn addresses_and_networks() {
        assert!(["10.0.0.1", "::1", "fe80::1%eth0", "::ffff:10.0.0.1"].into_iter().all(is_ip));
        assert!(
            !["", "10.0.0", "10.0.0.01", "10.0.0.1%eth0", "fe80::1%", "host"]
                .into_iter()
                .any(is_ip)
        );
        assert!(
            ["10.0.0.0/8", "0.0.0.0/0", "::/0", "10.1.2.3/32", "fd00::/128"]
                .into_iter()
                .all(is_cidr)
        );
        assert!(
            !["10.0.0.0", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/+8", "::/129", "10.0.0.0/8/8"]
                .into_iter()
                .any(is_cidr)
        );
    }

    #[test]
    fn hosts_and_prefixes() {
        assert!(["docker.io", "localhost:5000", "[::1]:5000"].into_iter().all(is_host));
        assert!(
            !["", "https://docker.io", "docker.io/library", "a b", "docker.io:x", "u@docker.io"]
                .into_iter()
                .any(is_host)
        );
        assert!(["a", "0", "a-b", "a0"].into_iter().all(is_name_prefix));
        assert!(!["", "-a", "a-", "A", "a.b", "ä"].into_iter().any(is_name_prefix));
    }
}
