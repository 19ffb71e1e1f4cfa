//! Resolves scalar types as go-yaml v2 does (`docs/gardener/reading.md#scalars`).

use base64::alphabet;
use base64::engine::{Engine, GeneralPurpose, GeneralPurposeConfig};

use super::number;
use crate::calendar::days_in_month;

/// The resolved type of a scalar.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum ResolvedScalar {
    /// `null`, `~`, nothing.
    Null,
    /// A boolean, in any of its spellings.
    Bool(bool),
    /// An integer that fits in 64 bits.
    Int(i128),
    /// A float; infinite and NaN only from their YAML words.
    Float(f64),
    Text,
}

const CORE: &str = "tag:yaml.org,2002:";

/// The core type that a resolved tag names: `int` for `!!int`.
pub(super) fn core_type(tag: &str) -> Option<&str> {
    tag.strip_prefix(CORE)
}

/// A quick test for whether a plain scalar could be anything but a string.
#[inline(always)]
pub(super) fn may_be_typed(text: &[u8]) -> bool {
    match text.first() {
        None => true,
        Some(b'~' | b'.' | b'+' | b'-' | b'0'..=b'9') => true,
        Some(b'n' | b'N' | b'y' | b'Y' | b't' | b'T' | b'o' | b'O' | b'f' | b'F') => {
            // `name` and `type` are the most frequent keys.
            text.len() <= 5 && !matches!(text, b"name" | b"type")
        }
        Some(_) => false,
    }
}

/// A JSON number, `true`, `false` or `null`.
pub(super) fn json_literal(text: &str) -> ResolvedScalar {
    match text.as_bytes().first() {
        Some(b't') => return ResolvedScalar::Bool(true),
        Some(b'f') => return ResolvedScalar::Bool(false),
        None | Some(b'n') => return ResolvedScalar::Null,
        _ => {}
    }
    number::parse_integer(text).map_or_else(
        || ResolvedScalar::Float(text.parse().unwrap_or(f64::NAN)),
        ResolvedScalar::Int,
    )
}

/// A plain scalar without a tag.
pub(super) fn resolve_plain(text: &str) -> ResolvedScalar {
    if !may_be_typed(text.as_bytes()) {
        return ResolvedScalar::Text;
    }
    if text.starts_with(|first: char| first.is_ascii_digit()) {
        return resolve_numeric(text);
    }
    match text {
        "" | "~" | "null" | "Null" | "NULL" => return ResolvedScalar::Null,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
            return ResolvedScalar::Bool(true);
        }
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
            return ResolvedScalar::Bool(false);
        }
        ".nan" | ".NaN" | ".NAN" => return ResolvedScalar::Float(f64::NAN),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => {
            return ResolvedScalar::Float(f64::INFINITY);
        }
        "-.inf" | "-.Inf" | "-.INF" => return ResolvedScalar::Float(f64::NEG_INFINITY),
        _ => {}
    }
    match text.as_bytes().first() {
        Some(b'.') => underscored_fraction(text),
        Some(b'+' | b'-') => resolve_numeric(text),
        _ => ResolvedScalar::Text,
    }
}

/// `.5`, `.1_0`: underscores are allowed only between digits.
fn underscored_fraction(text: &str) -> ResolvedScalar {
    let bytes = text.as_bytes();
    let digit = |offset: Option<usize>| {
        offset.and_then(|offset| bytes.get(offset)).is_some_and(u8::is_ascii_digit)
    };
    let are_between_digits = memchr::memchr_iter(b'_', bytes)
        .all(|offset| digit(offset.checked_sub(1)) && digit(Some(offset + 1)));
    if are_between_digits { parse_float(&without_underscores(text)) } else { ResolvedScalar::Text }
}

/// Resolves a scalar that starts with a digit or sign, ignoring all underscores.
fn resolve_numeric(text: &str) -> ResolvedScalar {
    let text = without_underscores(text);
    if let Some(value) = number::parse_integer(&text) {
        return ResolvedScalar::Int(value);
    }
    match parse_float(&text) {
        ResolvedScalar::Text => {}
        float => return float,
    }
    let binary = if let Some(digits) = text.strip_prefix("0b") {
        number::parse_binary(digits)
    } else if let Some(digits) = text.strip_prefix("-0b") {
        number::parse_binary(&format!("-{digits}"))
    } else {
        None
    };
    binary.map_or(ResolvedScalar::Text, ResolvedScalar::Int)
}

fn parse_float(text: &str) -> ResolvedScalar {
    if !number::is_float(text) {
        return ResolvedScalar::Text;
    }
    match text.parse::<f64>() {
        Ok(value) if value.is_finite() => ResolvedScalar::Float(value),
        _ => ResolvedScalar::Text,
    }
}

fn without_underscores(text: &str) -> std::borrow::Cow<'_, str> {
    if text.contains('_') { text.replace('_', "").into() } else { text.into() }
}

/// Resolves a scalar with an explicit tag (`docs/gardener/reading.md#tags`). On a mismatch, the
/// error is the tag's type. `!!binary` counts as a string; see [`decode_binary`].
pub(super) fn resolve_tagged<'t>(tag: &'t str, text: &str) -> Result<ResolvedScalar, &'t str> {
    let Some(name) = core_type(tag) else {
        return Ok(ResolvedScalar::Text);
    };
    let resolved = match name {
        "int" | "bool" | "null" | "float" => resolve_plain(text),
        "timestamp" => {
            return if is_timestamp(text) { Ok(ResolvedScalar::Text) } else { Err(name) };
        }
        _ => return Ok(ResolvedScalar::Text),
    };
    match (name, resolved) {
        ("int", ResolvedScalar::Int(_))
        | ("bool", ResolvedScalar::Bool(_))
        | ("null", ResolvedScalar::Null)
        | ("float", ResolvedScalar::Float(_)) => Ok(resolved),
        // go-yaml widens only integers that fit its signed type.
        #[allow(clippy::cast_precision_loss, reason = "as Go does")]
        ("float", ResolvedScalar::Int(value)) if i64::try_from(value).is_ok() => {
            Ok(ResolvedScalar::Float(value as f64))
        }
        _ => Err(name),
    }
}

/// Decodes `!!binary`. Each invalid UTF-8 byte becomes U+FFFD, as in Go's JSON encoder.
pub(super) fn decode_binary(text: &str) -> Option<String> {
    let bytes = base64(text.bytes().filter(|byte| !matches!(byte, b'\n' | b'\r')))?;
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(|_| '\u{FFFD}'));
    }
    Some(text)
}

/// Padded base64 as Go's standard encoding reads it: surplus bits of the last character are
/// ignored.
#[must_use]
pub fn base64(text: impl Iterator<Item = u8>) -> Option<Vec<u8>> {
    const CONFIG: GeneralPurposeConfig =
        GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true);
    const GO: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, CONFIG);
    GO.decode(text.collect::<Vec<u8>>()).ok()
}

/// The four forms that go-yaml takes for a timestamp.
fn is_timestamp(text: &str) -> bool {
    let (date, time) = match text.find(['T', 't', ' ']) {
        Some(offset) => (&text[..offset], Some(&text[offset..])),
        None => (text, None),
    };
    let mut parts = date.split('-');
    let (Some(year), Some(month), Some(day), None) =
        (parts.next(), parts.next(), parts.next(), parts.next())
    else {
        return false;
    };
    let field = |text: &str, low: u32, high: u32| -> Option<u32> {
        let sized = (1..=2).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
        text.parse().ok().filter(|value| sized && (low..=high).contains(value))
    };
    if year.len() != 4 || !year.bytes().all(|byte| byte.is_ascii_digit()) {
        return false;
    }
    let (Some(month), Some(day), Ok(year)) =
        (field(month, 1, 12), field(day, 1, 31), year.parse::<i64>())
    else {
        return false;
    };
    if day > days_in_month(year, month) {
        return false;
    }
    let Some(time) = time else { return true };
    let spaced = time.starts_with(' ');
    let clock = &time[1..];
    // There is no zone after a space, and one after `T`.
    let clock = if spaced {
        clock
    } else if let Some(clock) = clock.strip_suffix('Z') {
        clock
    } else {
        let Some(offset) = clock.rfind(['+', '-']) else {
            return false;
        };
        let zone = &clock[offset + 1..];
        let is_valid_zone = zone.len() == 5
            && zone.split_once(':').is_some_and(|(hours, minutes)| {
                hours.len() == 2 && field(hours, 0, 24).is_some() && field(minutes, 0, 60).is_some()
            });
        if !is_valid_zone {
            return false;
        }
        &clock[..offset]
    };
    let (clock, fraction) = match clock.find(['.', ',']) {
        Some(offset) => (&clock[..offset], Some(&clock[offset + 1..])),
        None => (clock, None),
    };
    let mut parts = clock.split(':');
    let (Some(hours), Some(minutes), Some(seconds), None) =
        (parts.next(), parts.next(), parts.next(), parts.next())
    else {
        return false;
    };
    fraction.is_none_or(|fraction| {
        !fraction.is_empty() && fraction.bytes().all(|byte| byte.is_ascii_digit())
    }) && field(hours, 0, 23).is_some()
        && field(minutes, 0, 59).is_some()
        && field(seconds, 0, 59).is_some()
}
