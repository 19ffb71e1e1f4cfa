//! Reads numbers in the notation of any locale.

const MARKS: [char; 2] = ['.', ','];
/// These only ever separate thousands.
const GROUP_SEPARATORS: [char; 3] = [' ', '\'', '’'];

/// A number, and the text that follows it.
pub struct Measurement<'c> {
    /// The decimal reading comes first. `1.536` and `1,536` also have a second one, 1536.
    pub readings: Vec<f64>,
    pub unit: &'c str,
}

impl<'c> Measurement<'c> {
    /// Returns `None` unless `cell` starts with a well-formed number.
    pub fn parse(cell: &'c str) -> Option<Self> {
        let cell = cell.trim_prefix('+');
        let unit = cell.trim_start_matches(|character: char| {
            character.is_ascii_digit()
                || MARKS.contains(&character)
                || GROUP_SEPARATORS.contains(&character)
        });
        let number = cell[..cell.len() - unit.len()].trim_end();
        // Spreadsheets abbreviate large numbers as `1,6E+04`.
        let exponent = unit.strip_prefix(['e', 'E']).and_then(|digits| digits.parse::<i32>().ok());
        let fraction = number.rsplit_once(MARKS).and_then(|(whole, fraction)| {
            let mark = char::from(number.as_bytes()[whole.len()]);
            if whole.contains(mark) {
                return None;
            }
            let whole = remove_grouping(whole)?;
            format!("{whole}.{fraction}").parse::<f64>().ok()
        });
        let integer = remove_grouping(number).and_then(|digits| digits.parse::<f64>().ok());
        let readings = fraction.into_iter().chain(integer);
        let measurement = match exponent {
            Some(exponent) => Self {
                readings: readings.take(1).map(|number| number * 10_f64.powi(exponent)).collect(),
                unit: "",
            },
            None => Self { readings: readings.collect(), unit },
        };
        (!measurement.readings.is_empty()).then_some(measurement)
    }
}

/// Returns the digits of an integer, unless a separator in it does not separate thousands.
fn remove_grouping(number: &str) -> Option<String> {
    let Some(separator) = number.chars().find(|character| !character.is_ascii_digit()) else {
        return Some(number.to_owned());
    };
    let (first, rest) = number.split_once(separator)?;
    let is_group =
        |group: &str| group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit());
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && rest.split(separator).all(is_group);
    is_grouped.then(|| number.replace(separator, ""))
}

#[cfg(test)]
mod tests {
    use super::Measurement;

    #[test]
    fn reads_the_notations_of_all_locales() {
        for (cell, readings, unit) in [
            ("16", &[16.0][..], ""),
            ("7,5 GiB", &[7.5], "GiB"),
            (".5Gi", &[0.5], "Gi"),
            ("0,125", &[0.125], ""),
            ("16384.000", &[16384.0], ""),
            ("1.536", &[1.536, 1536.0], ""),
            ("1,536 GB", &[1.536, 1536.0], "GB"),
            ("1 536", &[1536.0], ""),
            ("1'536.5", &[1536.5], ""),
            ("1.536,500", &[1536.5], ""),
            ("1,572,864", &[1_572_864.0], ""),
            ("1,500E+03", &[1500.0], ""),
        ] {
            let measurement = Measurement::parse(cell).unwrap();
            assert_eq!((&measurement.readings[..], measurement.unit), (readings, unit), "{cell}");
        }
    }

    #[test]
    fn rejects_what_is_not_one_number() {
        for cell in ["", ".", "-4", "four", "4 8", "4, 8", "1.2.3", "1,53,6", "01.02.2026"] {
            assert!(Measurement::parse(cell).is_none(), "{cell}");
        }
    }
}
