//! Numbers as Go reads and writes them: `strconv.ParseInt` with base 0, and the float forms of
//! `encoding/json` and `%g`.

/// Go's `ParseInt(text, 0, 64)`, else `ParseUint(text, 0, 64)`: sign, base prefix, a leading `0`
/// means octal.
pub(super) fn parse_integer(text: &str) -> Option<i128> {
    let (sign, digits) = split_sign(text);
    let (radix, digits) = match digits.as_bytes() {
        [b'0', b'x' | b'X', _, ..] => (16, &digits[2..]),
        [b'0', b'o' | b'O', _, ..] => (8, &digits[2..]),
        [b'0', b'b' | b'B', _, ..] => (2, &digits[2..]),
        [b'0'] => (10, digits),
        [b'0', ..] => (8, &digits[1..]),
        _ => (10, digits),
    };
    apply_sign(sign, parse_magnitude(digits, radix)?)
}

/// Go's `ParseInt(text, 2, 64)`, else `ParseUint(text, 2, 64)`: no base prefix, a sign allowed.
pub(super) fn parse_binary(text: &str) -> Option<i128> {
    let (sign, digits) = split_sign(text);
    apply_sign(sign, parse_magnitude(digits, 2)?)
}

fn split_sign(text: &str) -> (&str, &str) {
    text.split_at(usize::from(text.starts_with(['-', '+'])))
}

/// Digits without sign or prefix. `u64::from_str_radix` alone would take a sign.
fn parse_magnitude(digits: &str, radix: u32) -> Option<u64> {
    if !digits.as_bytes().first()?.is_ascii_alphanumeric() {
        return None;
    }
    u64::from_str_radix(digits, radix).ok()
}

/// A signed integer has 63 bits, an unsigned one 64.
fn apply_sign(sign: &str, magnitude: u64) -> Option<i128> {
    let magnitude = i128::from(magnitude);
    let value = if sign == "-" { -magnitude } else { magnitude };
    (sign.is_empty() || i64::try_from(value).is_ok()).then_some(value)
}

/// Whether the text matches `[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?`.
pub(super) fn is_float(text: &str) -> bool {
    let bytes = text.as_bytes();
    let digits =
        |from: usize| bytes[from..].iter().take_while(|byte| byte.is_ascii_digit()).count();
    let mut offset = usize::from(matches!(bytes.first(), Some(b'-' | b'+')));
    let integer_digits = digits(offset);
    offset += integer_digits;
    if bytes.get(offset) == Some(&b'.') {
        let fraction = digits(offset + 1);
        if integer_digits == 0 && fraction == 0 {
            return false;
        }
        offset += 1 + fraction;
    } else if integer_digits == 0 {
        return false;
    }
    if matches!(bytes.get(offset), Some(b'e' | b'E')) {
        offset += 1 + usize::from(matches!(bytes.get(offset + 1), Some(b'-' | b'+')));
        let exponent = if offset <= bytes.len() { digits(offset) } else { 0 };
        if exponent == 0 {
            return false;
        }
        offset += exponent;
    }
    offset == bytes.len()
}

/// A finite float as `encoding/json` writes it: the shortest form, with an exponent below 1e-6 and
/// from 1e21 on.
pub(super) fn json_float(value: f64) -> String {
    let absolute = value.abs();
    if absolute != 0.0 && !(1e-6..1e21).contains(&absolute) {
        let text = format!("{value:e}");
        // Rust writes `1e23`, Go `1e+23`.
        return if text.contains("e-") { text } else { text.replace('e', "e+") };
    }
    // `{}` never writes an exponent, and -0 as `-0`, like Go.
    format!("{value}")
}

/// A float that serves as a key: the shortest form that a 32-bit float needs, in `%g`, and YAML's
/// words for infinities and NaN.
pub(super) fn key_float(value: f64) -> String {
    #[allow(clippy::cast_possible_truncation, reason = "the lost digits are what kubectl loses")]
    let value = value as f32;
    if value.is_nan() {
        return ".nan".to_owned();
    }
    if value.is_infinite() {
        return if value > 0.0 { ".inf" } else { "-.inf" }.to_owned();
    }
    let scientific = format!("{value:e}");
    let Some((digits, exponent)) = scientific.split_once('e') else {
        return scientific;
    };
    let exponent: i32 = exponent.parse().unwrap_or(0);
    // Go decides with precision 6 here, however many digits the shortest form needs.
    if !(-4..6).contains(&exponent) {
        let sign = if exponent < 0 { '-' } else { '+' };
        return format!("{digits}e{sign}{:02}", exponent.abs());
    }
    format!("{value}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_are_read_like_go() {
        for (text, value) in [
            ("0", 0),
            ("-0", 0),
            ("+1", 1),
            ("0777", 511),
            ("0o17", 15),
            ("0x1F", 31),
            ("0b101", 5),
            ("00", 0),
            ("-0x10", -16),
        ] {
            assert_eq!(parse_integer(text), Some(value), "{text}");
        }
        assert_eq!(parse_integer("18446744073709551615"), Some(i128::from(u64::MAX)));
        assert_eq!(parse_integer("-9223372036854775808"), Some(i128::from(i64::MIN)));
        for text in [
            "",
            "+",
            "-",
            "08",
            "0x",
            "0b2",
            "0o8",
            "--1",
            "0x-1",
            "0-1",
            "+9223372036854775808",
            "-9223372036854775809",
            "18446744073709551616",
        ] {
            assert_eq!(parse_integer(text), None, "{text}");
        }
        assert_eq!(
            (parse_binary("-1"), parse_binary("+1"), parse_binary("--1"), parse_binary("")),
            (Some(-1), Some(1), None, None)
        );
    }

    #[test]
    fn floats_are_recognised() {
        for text in [".5", "1.", "1.5", "1e3", "1E+3", "-1.5e-3", "+.5", "08", "1.e1"] {
            assert!(is_float(text), "{text}");
        }
        for text in ["", ".", "-", "1e", "1e+", ".e3", "1.2.3", "1x", "e1", "1,0"] {
            assert!(!is_float(text), "{text}");
        }
    }

    #[test]
    fn floats_are_written_like_go() {
        for (value, text) in [
            (1.30, "1.3"),
            (1.0, "1"),
            (-0.0, "-0"),
            (1e20, "100000000000000000000"),
            (1e21, "1e+21"),
            (1e-6, "0.000001"),
            (1.5e-7, "1.5e-7"),
        ] {
            assert_eq!(json_float(value), text);
        }
        for (value, text) in [
            (1.5, "1.5"),
            (1e10, "1e+10"),
            (685_230.15, "685230.1"),
            (1e300, ".inf"),
            (-0.001_5, "-0.0015"),
            (1e6, "1e+06"),
            (1e-5, "1e-05"),
        ] {
            assert_eq!(key_float(value), text);
        }
    }
}
