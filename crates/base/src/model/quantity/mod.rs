//! Parses Kubernetes quantities such as `8Gi`, `500m` or `1e3`, and prints their canonical form.

mod decimal;

use std::cell::RefCell;
use std::cmp::Ordering;
use std::fmt;
use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use decimal::{Decimal, multiply_digits};

/// A quantity: an exact decimal value with the text in which the API server prints it
/// (`docs/gardener/reading.md#string-formats`).
///
/// Equality and order are those of the values: `1024Mi` equals `1Gi`.
#[derive(Debug, Clone)]
pub struct Quantity(Arc<QuantityData>);

/// Shared, because every NamespacedCloudProfile copies the machine types of its parent.
#[derive(Debug)]
struct QuantityData {
    value: Decimal,
    canonical: String,
    in_memory: String,
    has_digits: bool,
    whole_units: OnceLock<Option<i128>>,
}

thread_local! {
    /// Thousands of machine types and volumes have the same few sizes.
    static PARSED: RefCell<HashMap<Box<str>, Quantity>> = RefCell::default();
}
const MAX_PARSED: usize = 1024;
const MAX_PARSED_LENGTH: usize = 32;

/// The text as the API server's decoder reads it: without the blanks around it, those of Unicode
/// included. An escaped character of JSON, such as a tab or a line end, is not a blank there
/// (`docs/gardener/reading.md#string-formats`).
#[must_use]
pub fn trimmed(text: &str) -> &str {
    text.trim_matches(|c: char| {
        c.is_whitespace() && !matches!(c, '\t'..='\r' | '\u{2028}' | '\u{2029}')
    })
}

/// The kind of suffix, which the canonical form preserves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum QuantityFormat {
    /// The suffix is one of `Ki` to `Ei`.
    Binary,
    /// `n` to `E`, or none.
    Decimal,
    /// The suffix is an exponent, such as `e3` or `E-6`.
    Exponent,
}

/// Quotes that text processors put in place of `"` and `'`.
const TYPOGRAPHIC: [char; 7] = ['“', '”', '„', '‘', '’', '«', '»'];

/// Why a text is not a quantity.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QuantityError {
    Empty,
    /// The text after the number is not a suffix.
    UnknownSuffix {
        /// Its byte offset; it reaches to the end of the text.
        at: usize,
        suffix: String,
    },
    /// A suffix without a number that the server does not read as 0, such as `Ei` or `.Pi`.
    NoDigits,
}

impl fmt::Display for QuantityError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            QuantityError::Empty => f.write_str("the quantity is empty"),
            QuantityError::UnknownSuffix { at: 0, suffix } => {
                match suffix.chars().find(|c| TYPOGRAPHIC.contains(c)) {
                    Some(quote) => write!(
                        f,
                        "`{quote}` is a typographic quote, which YAML treats as part of the value"
                    ),
                    None => f.write_str("it does not begin with a number, as `8Gi` and `500m` do"),
                }
            }
            QuantityError::UnknownSuffix { suffix, .. } => match self.suggestion() {
                // `GB` is as likely to mean `Gi` as `G`.
                Some(known) if known.ends_with('i') => {
                    write!(f, "`{suffix}` is not a valid unit; did you mean `{known}`?")
                }
                Some(_) => write!(f, "`{suffix}` is not a valid unit"),
                None => write!(
                    f,
                    "`{suffix}` is not a valid unit; valid units include `Gi`, `M` and `m`"
                ),
            },
            QuantityError::NoDigits => f.write_str("the quantity has no number"),
        }
    }
}

impl std::error::Error for QuantityError {}

impl QuantityError {
    /// The suffix that was probably meant: `Gi` for `gi`, `GI` or `GiB`, `k` for `K`.
    pub fn suggestion(&self) -> Option<&'static str> {
        let QuantityError::UnknownSuffix { suffix, .. } = self else {
            return None;
        };
        let bare = suffix.trim().strip_suffix(['B', 'b']).unwrap_or(suffix.trim());
        // Suggest only plausible units: `N` does not mean nano, and `M` is not a mistyped `m`.
        ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei", "k", "M", "G", "T", "P"]
            .into_iter()
            .find(|known| known.eq_ignore_ascii_case(bare))
    }
}

impl Quantity {
    /// Reads the quantity of a field that holds one: blanks around it do not count.
    ///
    /// # Errors
    /// As [`Quantity::parse`]; offsets are those of the [`trimmed`] text.
    pub fn decode(text: &str) -> Result<Quantity, QuantityError> {
        Quantity::parse(trimmed(text))
    }

    /// Reads a quantity.
    ///
    /// # Errors
    /// Fails if the API server would reject the string (`docs/gardener/reading.md#string-formats`).
    pub fn parse(text: &str) -> Result<Quantity, QuantityError> {
        PARSED.with_borrow_mut(|parsed| {
            if let Some(known) = parsed.get(text) {
                return Ok(known.clone());
            }
            let quantity = Self::parse_uncached(text)?;
            if parsed.len() < MAX_PARSED && text.len() <= MAX_PARSED_LENGTH {
                parsed.insert(text.into(), quantity.clone());
            }
            Ok(quantity)
        })
    }

    fn parse_uncached(text: &str) -> Result<Quantity, QuantityError> {
        if text.is_empty() {
            return Err(QuantityError::Empty);
        }
        let parts = QuantityParts::split(text);
        let suffix =
            QuantitySuffix::parse(parts.suffix).ok_or_else(|| QuantityError::UnknownSuffix {
                at: text.len() - parts.suffix.len(),
                suffix: parts.suffix.to_owned(),
            })?;
        let small = suffix.is_small(&parts);
        if !parts.has_digits && !small {
            return Err(QuantityError::NoDigits);
        }
        let as_written = text == "0" || (small && suffix.keeps_text(&parts));
        let value = suffix.value_of(&parts);
        // The server caps and rounds only what its arithmetic on small numbers cannot hold.
        let value = if small { value } else { suffix.round_and_cap(value) };
        let sign = if value.negative { "-" } else { "" };
        let in_memory = if text == "0" {
            text.to_owned()
        } else if small {
            suffix.format_small_fields(&parts, as_written.then_some(text))
        } else {
            format!("{:?} {sign}{}e{}", suffix.format, value.digits, value.exponent)
        };
        let (digits, unit) = value.canonical(suffix.format);
        let canonical = if as_written {
            text.to_owned()
        } else if value.is_zero() {
            "0".to_owned()
        } else {
            format!("{sign}{digits}{unit}")
        };
        Ok(Quantity(Arc::new(QuantityData {
            value,
            canonical,
            in_memory,
            has_digits: parts.has_digits,
            whole_units: OnceLock::new(),
        })))
    }

    /// -1 if it is negative, 1 if it is positive, else 0.
    pub fn sign(&self) -> i8 {
        match (self.0.value.is_zero(), self.0.value.negative) {
            (true, _) => 0,
            (false, true) => -1,
            (false, false) => 1,
        }
    }

    /// Whether a number was written. The server reads most quantities without one (`Gi`, `m`) as 0.
    pub fn has_digits(&self) -> bool {
        self.0.has_digits
    }

    /// The API server's in-memory representation, in which different spellings of a value can
    /// differ.
    pub(crate) fn in_memory(&self) -> &str {
        &self.0.in_memory
    }

    /// The value in whole units (bytes of a memory size, CPUs), rounded away from zero as the
    /// server does it; `None` if it does not fit.
    pub fn whole_units(&self) -> Option<i128> {
        *self.0.whole_units.get_or_init(|| self.units(0))
    }

    /// The value in billionths, the smallest unit that the server keeps.
    pub fn nano_units(&self) -> Option<i128> {
        self.units(-9)
    }

    /// The value in units of `10^exponent`.
    fn units(&self, exponent: i64) -> Option<i128> {
        let rounded = self.0.value.clone().rounded_to(exponent);
        let digits: i128 = if rounded.is_zero() { 0 } else { rounded.digits.parse().ok()? };
        let zeros = u32::try_from(rounded.exponent.checked_sub(exponent)?).ok()?;
        let scaled = digits.checked_mul(10_i128.checked_pow(zeros)?)?;
        Some(if rounded.negative { -scaled } else { scaled })
    }
}

/// The text in which the API server prints the quantity.
impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.canonical)
    }
}

impl PartialEq for Quantity {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Quantity {}

impl PartialOrd for Quantity {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Quantity {
    fn cmp(&self, other: &Self) -> Ordering {
        match (self.sign(), other.sign()) {
            (1, 1) => self.0.value.cmp_magnitude(&other.0.value),
            (-1, -1) => other.0.value.cmp_magnitude(&self.0.value),
            (left, right) => left.cmp(&right),
        }
    }
}

/// The components of a quantity string.
struct QuantityParts<'a> {
    negative: bool,
    /// The digits before the point without leading zeros, but at least `0`.
    integer: &'a str,
    fraction: &'a str,
    suffix: &'a str,
    has_digits: bool,
}

impl<'a> QuantityParts<'a> {
    fn split(text: &'a str) -> QuantityParts<'a> {
        let digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
        let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
        let (integer, rest) = unsigned.split_at(digits(unsigned));
        let (fraction, suffix) = match rest.strip_prefix('.') {
            Some(rest) => rest.split_at(digits(rest)),
            None => ("", rest),
        };
        let significant = integer.trim_start_matches('0');
        QuantityParts {
            negative: text.starts_with('-'),
            integer: if significant.is_empty() { "0" } else { significant },
            fraction,
            suffix,
            has_digits: !integer.is_empty() || !fraction.is_empty(),
        }
    }
}

/// A suffix: a factor of `2^exponent` or `10^exponent`.
struct QuantitySuffix {
    format: QuantityFormat,
    exponent: i32,
}

/// Decimal units by their power of ten.
const DECIMAL_UNITS: [(&str, i32); 10] = [
    ("n", -9),
    ("u", -6),
    ("m", -3),
    ("", 0),
    ("k", 3),
    ("M", 6),
    ("G", 9),
    ("T", 12),
    ("P", 15),
    ("E", 18),
];
/// Binary units by their power of two.
const BINARY_UNITS: [(&str, i32); 6] =
    [("Ki", 10), ("Mi", 20), ("Gi", 30), ("Ti", 40), ("Pi", 50), ("Ei", 60)];

impl QuantitySuffix {
    fn parse(text: &str) -> Option<QuantitySuffix> {
        let unit = |units: &[(&str, i32)]| {
            units.iter().find(|(unit, _)| *unit == text).map(|(_, exponent)| *exponent)
        };
        if let Some(exponent) = unit(&DECIMAL_UNITS) {
            return Some(QuantitySuffix { format: QuantityFormat::Decimal, exponent });
        }
        if let Some(exponent) = unit(&BINARY_UNITS) {
            return Some(QuantitySuffix { format: QuantityFormat::Binary, exponent });
        }
        let exponent: i64 = text.strip_prefix(['e', 'E'])?.parse().ok()?;
        // The server keeps 32 bits of the 64 it reads.
        Some(QuantitySuffix { format: QuantityFormat::Exponent, exponent: exponent as i32 })
    }

    /// Whether a small quantity keeps its text, leading zeros and plus sign included. The server's
    /// test for a canonical form is a rough one
    /// (`docs/gardener/cloudprofile.md#canonical-quantities`).
    fn keeps_text(&self, parts: &QuantityParts<'_>) -> bool {
        let digits = [parts.integer, parts.fraction].concat();
        match self.format {
            // A number that ends in three binary zeros may have a larger unit.
            QuantityFormat::Binary => digits.parse::<u64>().is_ok_and(|number| number % 8 != 0),
            QuantityFormat::Decimal | QuantityFormat::Exponent => {
                self.scale(parts) % 3 == 0 && !digits.ends_with("000") && !digits.starts_with('0')
            }
        }
    }

    /// The power of ten of a decimal number without its point.
    fn scale(&self, parts: &QuantityParts<'_>) -> i64 {
        i64::from(self.exponent) - parts.fraction.len() as i64
    }

    /// Formats the fields of the server's type for a small quantity: a 64-bit number, its power of
    /// ten, and the text if that is kept.
    fn format_small_fields(&self, parts: &QuantityParts<'_>, text: Option<&str>) -> String {
        let digits = [parts.integer, parts.fraction].concat();
        let (digits, scale) = match self.format {
            QuantityFormat::Binary => (multiply_digits(&digits, 1 << self.exponent), 0),
            QuantityFormat::Decimal | QuantityFormat::Exponent => (digits, self.scale(parts)),
        };
        let digits = digits.trim_start_matches('0');
        let sign = if parts.negative && !digits.is_empty() { "-" } else { "" };
        format!("{:?} {sign}{digits}e{scale} {}", self.format, text.unwrap_or_default())
    }

    /// Whether the server's arithmetic on 64-bit numbers holds the quantity. The estimate is the
    /// server's, and shows in what it prints: such quantities keep their text, others are rounded
    /// to nano-units and, if binary, capped.
    fn is_small(&self, parts: &QuantityParts<'_>) -> bool {
        let places = parts.fraction.len();
        match self.format {
            QuantityFormat::Binary => {
                places == 0 && parts.integer.len() as i64 + i64::from(self.exponent) * 3 / 10 < 15
            }
            QuantityFormat::Decimal | QuantityFormat::Exponent => {
                parts.integer.len() + places <= 18 && self.scale(parts) >= -NANO_PLACES
            }
        }
    }

    fn value_of(&self, parts: &QuantityParts<'_>) -> Decimal {
        let digits = [parts.integer, parts.fraction].concat();
        let exponent = -(parts.fraction.len() as i64);
        match self.format {
            QuantityFormat::Binary => {
                Decimal::new(parts.negative, multiply_digits(&digits, 1 << self.exponent), exponent)
            }
            QuantityFormat::Decimal | QuantityFormat::Exponent => {
                Decimal::new(parts.negative, digits, exponent + i64::from(self.exponent))
            }
        }
    }

    fn round_and_cap(&self, value: Decimal) -> Decimal {
        let value = value.rounded_to(-NANO_PLACES);
        let largest = Decimal::new(value.negative, i64::MAX.to_string(), 0);
        if self.format == QuantityFormat::Binary && value.cmp_magnitude(&largest).is_gt() {
            largest
        } else {
            value
        }
    }
}

/// Decimal places of the smallest unit, nano.
const NANO_PLACES: i64 = 9;

fn unit_text(format: QuantityFormat, exponent: i64) -> String {
    let unit = |units: &[(&'static str, i32)]| {
        // There is no suffix for 1000E, so the API server prints only the number.
        units
            .iter()
            .find(|(_, known)| i64::from(*known) == exponent)
            .map_or("", |(unit, _)| *unit)
            .to_owned()
    };
    match format {
        QuantityFormat::Binary => unit(&BINARY_UNITS),
        QuantityFormat::Decimal => unit(&DECIMAL_UNITS),
        QuantityFormat::Exponent if exponent == 0 => String::new(),
        QuantityFormat::Exponent => format!("e{exponent}"),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
