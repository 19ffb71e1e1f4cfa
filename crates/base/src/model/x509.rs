//! Checks whether Go 1.26 would parse an X.509 certificate. Not checked: elliptic curve points, DSA
//! and X25519 keys, URIs, domains, email addresses, policy constraints and mappings, duplicate
//! policies, and critical key identifiers.

use std::fmt;

use crate::calendar::days_in_month;
use X509Error::{Malformed, Unreadable};

/// The reason why Go rejects a certificate.
#[derive(Clone, Copy, Debug)]
pub(super) enum X509Error {
    Truncated,
    TrailingData,
    /// The named part does not have the expected DER structure.
    Unreadable(&'static str),
    /// The named part has invalid contents.
    Malformed(&'static str),
    /// The value of the extension with this object identifier is invalid.
    UnreadableExtension(&'static str),
    DuplicateExtension,
    UnknownVersion,
    NegativeSerialNumber,
    AlgorithmMismatch,
    NonTextName,
    UnknownCurve,
}

impl fmt::Display for X509Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Truncated => f.write_str("its data ends early"),
            Self::TrailingData => f.write_str("more data follows the certificate"),
            Self::Unreadable(part) => write!(f, "its {part} cannot be read"),
            Self::Malformed(part) => write!(f, "its {part} is malformed"),
            Self::UnreadableExtension(id) => write!(f, "its extension {id} cannot be read"),
            Self::DuplicateExtension => f.write_str("it has the same extension twice"),
            Self::UnknownVersion => f.write_str("its version is unknown"),
            Self::NegativeSerialNumber => f.write_str("its serial number is negative"),
            Self::AlgorithmMismatch => f.write_str("it names two different signature algorithms"),
            Self::NonTextName => {
                f.write_str("its issuer or subject holds something other than text")
            }
            Self::UnknownCurve => f.write_str(
                "its key is of an elliptic curve other than P-224, P-256, P-384 and P-521",
            ),
        }
    }
}

impl std::error::Error for X509Error {}

const MALFORMED: X509Error = Malformed("data");

const BOOLEAN: u8 = 0x01;
const INTEGER: u8 = 0x02;
const BIT_STRING: u8 = 0x03;
const OCTET_STRING: u8 = 0x04;
const OBJECT_IDENTIFIER: u8 = 0x06;
const UTC_TIME: u8 = 0x17;
const GENERALIZED_TIME: u8 = 0x18;
const SEQUENCE: u8 = 0x30;
const SET: u8 = 0x31;
/// The first context-specific tags for primitive and constructed elements.
const SIMPLE: u8 = 0x80;
const CONSTRUCTED: u8 = 0xA0;

/// Validates a DER-encoded certificate.
///
/// # Errors
/// Returns the reason why Go would reject it.
pub(super) fn validate_certificate(der: &[u8]) -> Result<(), X509Error> {
    let mut reader = DerReader(der);
    let mut parts = reader.list(SEQUENCE).ok_or_else(|| {
        let is_cut = parse_header(der).is_some_and(|(_, start, length)| der.len() - start < length);
        if is_cut || der.len() < 2 { X509Error::Truncated } else { MALFORMED }
    })?;
    if !reader.0.is_empty() {
        return Err(X509Error::TrailingData);
    }
    let signed = parts.list(SEQUENCE).ok_or(MALFORMED)?;
    let algorithm = parts.read(SEQUENCE).ok_or(Unreadable("signature algorithm"))?;
    parts.bits().ok_or(Unreadable("signature"))?;
    check_signed(signed, algorithm)
}

/// Validates the `TBSCertificate`.
fn check_signed(mut signed: DerReader<'_>, algorithm: &[u8]) -> Result<(), X509Error> {
    let version = if signed.has(CONSTRUCTED) {
        let read_number = |mut version: DerReader<'_>| {
            let number = version.integer()?.to_owned();
            version.0.is_empty().then_some(number)
        };
        match signed.list(CONSTRUCTED).and_then(read_number).as_deref() {
            Some([number @ 0..=2]) => *number,
            Some(_) => return Err(X509Error::UnknownVersion),
            None => return Err(Unreadable("version")),
        }
    } else {
        0
    };
    let serial = signed.integer().ok_or(Unreadable("serial number"))?;
    if is_negative(serial) {
        return Err(X509Error::NegativeSerialNumber);
    }
    let inner = signed
        .read(SEQUENCE)
        .filter(|inner| DerReader(inner).algorithm().is_some())
        .ok_or(Unreadable("signature algorithm"))?;
    if inner != algorithm {
        return Err(X509Error::AlgorithmMismatch);
    }
    check_name(&mut signed)?;
    let mut validity = signed.list(SEQUENCE).ok_or(Unreadable("validity"))?;
    for _ in 0..2 {
        if !validity.read_element().is_some_and(is_time) {
            return Err(Unreadable("validity"));
        }
    }
    check_name(&mut signed)?;
    check_key(&mut signed)?;
    if version == 0 {
        return Ok(());
    }
    for id in 1..=2 {
        if signed.has(SIMPLE + id) {
            signed.read_element().ok_or(MALFORMED)?;
        }
    }
    if version == 2 && signed.has(CONSTRUCTED + 3) {
        check_extensions(signed.list(CONSTRUCTED + 3).ok_or(MALFORMED)?)?;
    }
    Ok(())
}

/// Reads a sequence of DER elements.
#[derive(Clone, Copy)]
struct DerReader<'a>(&'a [u8]);

impl<'a> DerReader<'a> {
    /// The tag and the contents of the next element.
    fn read_element(&mut self) -> Option<(u8, &'a [u8])> {
        let (tag, start, length) = parse_header(self.0)?;
        let (contents, rest) = self.0[start..].split_at_checked(length)?;
        self.0 = rest;
        Some((tag, contents))
    }

    /// The contents of the next element if it has the tag.
    fn read(&mut self, tag: u8) -> Option<&'a [u8]> {
        let (actual_tag, contents) = self.read_element()?;
        (actual_tag == tag).then_some(contents)
    }

    fn list(&mut self, tag: u8) -> Option<Self> {
        self.read(tag).map(Self)
    }

    fn has(&self, tag: u8) -> bool {
        self.0.first() == Some(&tag)
    }

    /// Whether all remaining elements are valid. `is_valid` must consume at least one per call.
    fn all(mut self, is_valid: impl Fn(&mut Self) -> bool) -> bool {
        while !self.0.is_empty() {
            if !is_valid(&mut self) {
                return false;
            }
        }
        true
    }

    /// An integer in as few bytes as possible.
    fn integer(&mut self) -> Option<&'a [u8]> {
        let number = self.read(INTEGER)?;
        let padded = matches!(number, [] | [0, 0..=0x7F, ..] | [0xFF, 0x80..=0xFF, ..]);
        (!padded).then_some(number)
    }

    /// The bytes of a string of bits; those that fill the last byte must be zero.
    fn bits(&mut self) -> Option<&'a [u8]> {
        let (unused, data) = self.read(BIT_STRING)?.split_first()?;
        let filled = match data.last() {
            Some(last) => *unused < 8 && last.trailing_zeros() >= u32::from(*unused),
            None => *unused == 0,
        };
        filled.then_some(data)
    }

    /// Reads an object identifier whose components are terminated and minimally encoded.
    fn long_oid(&mut self) -> Option<&'a [u8]> {
        let id = self.read(OBJECT_IDENTIFIER)?;
        let ends = id.last().is_some_and(|last| last & 0x80 == 0);
        let padded = id
            .iter()
            .enumerate()
            .any(|(index, byte)| *byte == 0x80 && (index == 0 || id[index - 1] & 0x80 == 0));
        (ends && !padded).then_some(id)
    }

    /// An object identifier whose numbers have at most 31 bits.
    fn oid(&mut self) -> Option<&'a [u8]> {
        let id = self.long_oid()?;
        let mut number = 0_u32;
        let short = id.iter().all(|byte| {
            let fits = number < 1 << 24;
            number = match byte & 0x80 {
                0 => 0,
                _ => number << 7 | u32::from(byte & 0x7F),
            };
            fits
        });
        short.then_some(id)
    }

    /// The identifier of an algorithm and its parameters.
    fn algorithm(mut self) -> Option<(&'a [u8], Self)> {
        let id = self.oid()?;
        let parameters = self;
        (self.0.is_empty() || self.read_element().is_some()).then_some((id, parameters))
    }
}

/// The tag of the first element, where its contents start and how long they are. Lengths take as few
/// bytes as possible, and tags one.
fn parse_header(data: &[u8]) -> Option<(u8, usize, usize)> {
    let [tag, first, rest @ ..] = data else {
        return None;
    };
    if tag & 0x1F == 0x1F {
        return None;
    }
    if *first < 0x80 {
        return Some((*tag, 2, usize::from(*first)));
    }
    let bytes = rest.get(..usize::from(first & 0x7F))?;
    let length = bytes.iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
    let shortest = matches!(bytes, [0x80..=0xFF] | [1..=0xFF, _, ..]) && bytes.len() <= 4;
    shortest.then_some((*tag, 2 + bytes.len(), length))
}

fn is_negative(number: &[u8]) -> bool {
    number.first().is_some_and(|byte| byte & 0x80 != 0)
}

fn is_positive(number: &[u8]) -> bool {
    !is_negative(number) && number != [0]
}

fn check_name(signed: &mut DerReader<'_>) -> Result<(), X509Error> {
    const UNREADABLE: X509Error = Unreadable("issuer or subject");
    let mut sets = signed.list(SEQUENCE).ok_or(UNREADABLE)?;
    while !sets.0.is_empty() {
        let mut set = sets.list(SET).ok_or(UNREADABLE)?;
        while !set.0.is_empty() {
            let mut attribute = set.list(SEQUENCE).ok_or(UNREADABLE)?;
            attribute.oid().ok_or(UNREADABLE)?;
            if !is_text(attribute.read_element().ok_or(UNREADABLE)?) {
                return Err(X509Error::NonTextName);
            }
        }
    }
    Ok(())
}

/// Whether a name attribute has a string type that Go supports, and valid characters for it.
fn is_text((tag, data): (u8, &[u8])) -> bool {
    match tag {
        // UTF-8.
        12 => std::str::from_utf8(data).is_ok(),
        // Digits.
        18 => data.iter().all(|byte| byte.is_ascii_digit() || *byte == b' '),
        // Printable.
        19 => {
            data.iter().all(|byte| byte.is_ascii_alphanumeric() || b" '()+,-./:=?*&".contains(byte))
        }
        // Teletex.
        20 => true,
        // ASCII.
        22 => data.is_ascii(),
        // Two bytes for each character.
        30 => data.len().is_multiple_of(2),
        _ => false,
    }
}

/// Whether an element is a valid time: `YYMMDDhhmm`, maybe with seconds, or `YYYYMMDDhhmmss`, then `Z` or an
/// offset.
fn is_time((tag, data): (u8, &[u8])) -> bool {
    let digits = data.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (time, zone) = data.split_at(digits);
    let century = match (tag, digits) {
        (UTC_TIME, 10 | 12) => 0,
        (GENERALIZED_TIME, 14) => 2,
        _ => return false,
    };
    let pair = |bytes: &[u8], index: usize| match bytes.get(index..index + 2) {
        Some([tens, ones]) => u32::from(tens - b'0') * 10 + u32::from(ones - b'0'),
        _ => 0,
    };
    let time = |index: usize| pair(time, century + index);
    // A two-digit year of 00 means 2000, which is a leap year.
    let year = time(0) + if century == 0 { 2000 } else { pair(data, 0) * 100 };
    let month = time(2);
    let day = time(4);
    let is_date =
        (1..=12).contains(&month) && (1..=days_in_month(year.into(), month)).contains(&day);
    let zoned = match zone {
        b"Z" => true,
        [b'+' | b'-', offset @ ..] if offset.len() == 4 && offset.is_ascii() => {
            let digits = offset.iter().all(u8::is_ascii_digit);
            digits && offset != b"0000" && pair(offset, 0) <= 24 && pair(offset, 2) < 60
        }
        _ => false,
    };
    is_date && zoned && time(6) < 24 && time(8) < 60 && time(10) < 60
}

const RSA: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01";
const ELLIPTIC_CURVE: &[u8] = b"\x2a\x86\x48\xce\x3d\x02\x01";
const ED25519: &[u8] = b"\x2b\x65\x70";
/// The curves that Go knows, P-224, P-256, P-384 and P-521, and the bytes of a coordinate.
const CURVES: [(&[u8], usize); 4] = [
    (b"\x2b\x81\x04\x00\x21", 28),
    (b"\x2a\x86\x48\xce\x3d\x03\x01\x07", 32),
    (b"\x2b\x81\x04\x00\x22", 48),
    (b"\x2b\x81\x04\x00\x23", 66),
];

/// Go rejects malformed keys of known algorithms and ignores other keys.
fn check_key(signed: &mut DerReader<'_>) -> Result<(), X509Error> {
    const UNREADABLE: X509Error = Unreadable("key");
    const UNREADABLE_RSA: X509Error = Unreadable("RSA key");
    let mut parts = signed.list(SEQUENCE).ok_or(UNREADABLE)?;
    let algorithm = parts.list(SEQUENCE).and_then(DerReader::algorithm);
    let (id, mut parameters) = algorithm.ok_or(UNREADABLE)?;
    let data = parts.bits().ok_or(UNREADABLE)?;
    match id {
        RSA => {
            let mut numbers = DerReader(data).list(SEQUENCE).ok_or(UNREADABLE_RSA)?;
            let modulus = numbers.integer().ok_or(UNREADABLE_RSA)?;
            let exponent = numbers.integer().ok_or(UNREADABLE_RSA)?;
            if !parameters.0.starts_with(&[5, 0])
                || !is_positive(modulus)
                || !is_positive(exponent)
                || exponent.len() > 8
            {
                return Err(Malformed("RSA key"));
            }
        }
        ELLIPTIC_CURVE => {
            let curve = parameters.oid();
            let known = CURVES.iter().find(|(id, _)| Some(*id) == curve);
            let (_, bytes) = known.ok_or(X509Error::UnknownCurve)?;
            if data.first() != Some(&4) || data.len() != 1 + 2 * bytes {
                return Err(Malformed("elliptic curve key"));
            }
        }
        ED25519 if !parameters.0.is_empty() || data.len() != 32 => {
            return Err(Malformed("Ed25519 key"));
        }
        _ => {}
    }
    Ok(())
}

/// Whether the value of an extension can be read.
type ExtensionValidator = fn(DerReader<'_>) -> bool;

/// The extensions that Go parses. It ignores the others.
const EXTENSIONS: [(&[u8], &str, ExtensionValidator); 10] = [
    (b"\x55\x1d\x0e", "2.5.29.14", |mut value| value.read(OCTET_STRING).is_some()),
    (b"\x55\x1d\x0f", "2.5.29.15", |mut value| value.bits().is_some()),
    (b"\x55\x1d\x11", "2.5.29.17", |value| {
        is_list(value, |name| {
            name.read_element()
                .is_some_and(|name| is_name(name, |address| matches!(address.len(), 4 | 16)))
        })
    }),
    (b"\x55\x1d\x13", "2.5.29.19", is_basic_constraints),
    (b"\x55\x1d\x1e", "2.5.29.30", is_name_constraints),
    (b"\x55\x1d\x1f", "2.5.29.31", |value| {
        is_list_of_lists(value, |point| {
            !point.has(CONSTRUCTED)
                || point
                    .list(CONSTRUCTED)
                    .is_some_and(|mut name| name.list(CONSTRUCTED).is_some_and(is_uris))
        })
    }),
    (b"\x55\x1d\x20", "2.5.29.32", |value| {
        is_list_of_lists(value, |policy| policy.long_oid().is_some())
    }),
    (b"\x55\x1d\x23", "2.5.29.35", |mut value| {
        value
            .list(SEQUENCE)
            .is_some_and(|mut parts| !parts.has(SIMPLE) || parts.read_element().is_some())
    }),
    (b"\x55\x1d\x25", "2.5.29.37", |value| is_list(value, |usage| usage.oid().is_some())),
    (b"\x2b\x06\x01\x05\x05\x07\x01\x01", "1.3.6.1.5.5.7.1.1", |value| {
        is_list_of_lists(value, |access| {
            access.oid().is_some() && (!access.has(SIMPLE + 6) || access.read_element().is_some())
        })
    }),
];

fn is_list(mut value: DerReader<'_>, is_valid: impl Fn(&mut DerReader<'_>) -> bool) -> bool {
    value.list(SEQUENCE).is_some_and(|list| list.all(is_valid))
}

fn is_list_of_lists(value: DerReader<'_>, is_valid: impl Fn(&mut DerReader<'_>) -> bool) -> bool {
    is_list(value, |list| list.list(SEQUENCE).is_some_and(|mut entry| is_valid(&mut entry)))
}

/// Whether all URIs before the first other name can be read.
fn is_uris(mut names: DerReader<'_>) -> bool {
    while names.has(SIMPLE + 6) {
        if names.read_element().is_none() {
            return false;
        }
    }
    true
}

/// Whether a `GeneralName` is valid.
fn is_name((tag, name): (u8, &[u8]), is_address: fn(&[u8]) -> bool) -> bool {
    match tag.wrapping_sub(SIMPLE) {
        1 | 2 | 6 => name.is_ascii(),
        7 => is_address(name),
        _ => true,
    }
}

/// Whether this is an IP address followed by a contiguous mask.
fn is_network(data: &[u8]) -> bool {
    let (_, mask) = data.split_at(data.len() / 2);
    let zeros = !mask.iter().fold(u128::MAX, |bits, byte| bits << 8 | u128::from(*byte));
    matches!(data.len(), 8 | 32) && zeros & zeros.wrapping_add(1) == 0
}

fn is_basic_constraints(mut value: DerReader<'_>) -> bool {
    let Some(mut parts) = value.list(SEQUENCE) else {
        return false;
    };
    if parts.has(BOOLEAN) && !parts.read_element().is_some_and(is_flag) {
        return false;
    }
    let fits = |number: &[u8]| !is_negative(number) && number.len() <= 8;
    !parts.has(INTEGER) || parts.integer().is_some_and(fits)
}

fn is_flag((_, value): (u8, &[u8])) -> bool {
    matches!(value, [0x00 | 0xFF])
}

fn is_name_constraints(mut value: DerReader<'_>) -> bool {
    let Some(mut lists) = value.list(SEQUENCE) else {
        return false;
    };
    if !value.0.is_empty() {
        return false;
    }
    let mut has_subtrees = false;
    for tag in [CONSTRUCTED, CONSTRUCTED + 1] {
        if lists.has(tag) {
            let Some(list) = lists.list(tag) else {
                return false;
            };
            has_subtrees |= !list.0.is_empty();
            let is_subtree = |subtrees: &mut DerReader<'_>| {
                let name = subtrees.list(SEQUENCE).and_then(|mut subtree| subtree.read_element());
                name.is_some_and(|name| is_name(name, is_network))
            };
            if !list.all(is_subtree) {
                return false;
            }
        }
    }
    has_subtrees && lists.0.is_empty()
}

fn check_extensions(mut part: DerReader<'_>) -> Result<(), X509Error> {
    const UNREADABLE: X509Error = Unreadable("extensions");
    let mut list = part.list(SEQUENCE).ok_or(UNREADABLE)?;
    let mut extensions: Vec<(&[u8], &[u8])> = Vec::new();
    while !list.0.is_empty() {
        let mut extension = list.list(SEQUENCE).ok_or(UNREADABLE)?;
        let id = extension.oid().ok_or(UNREADABLE)?;
        if extension.has(BOOLEAN) && !extension.read_element().is_some_and(is_flag) {
            return Err(UNREADABLE);
        }
        let value = extension.read(OCTET_STRING).ok_or(UNREADABLE)?;
        if extensions.iter().any(|(known, _)| *known == id) {
            return Err(X509Error::DuplicateExtension);
        }
        extensions.push((id, value));
    }
    for (id, value) in extensions {
        let validator = EXTENSIONS.iter().find(|(known, ..)| *known == id);
        if let Some((_, name, is_readable)) = validator
            && !is_readable(DerReader(value))
        {
            return Err(X509Error::UnreadableExtension(name));
        }
    }
    Ok(())
}
