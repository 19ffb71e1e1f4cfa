//! Natural sort order, in which `s9` comes before `s10`.

use std::cmp::Ordering;

/// Compares name tuples, such as namespace and name.
#[must_use]
pub fn natural_all<const N: usize>(a: [&str; N], b: [&str; N]) -> Ordering {
    a.iter()
        .zip(b)
        .map(|(a, b)| compare_naturally(a, b))
        .find(|order| order.is_ne())
        .unwrap_or(Ordering::Equal)
}

/// Compares two names. Only identical strings are equal.
#[must_use]
pub fn compare_naturally(a: &str, b: &str) -> Ordering {
    // Most names share a long prefix, of which only a number at its end can matter.
    let common = a.bytes().zip(b.bytes()).take_while(|(x, y)| x == y).count();
    let digits =
        a.as_bytes()[..common].iter().rev().take_while(|byte| byte.is_ascii_digit()).count();
    let mut left = &a.as_bytes()[common - digits..];
    let mut right = &b.as_bytes()[common - digits..];
    loop {
        match (left, right) {
            ([], []) => return a.cmp(b),
            ([], _) => return Ordering::Less,
            (_, []) => return Ordering::Greater,
            ([x, ..], [y, ..]) if x.is_ascii_digit() && y.is_ascii_digit() => {
                let (number_left, rest_left) = split_number(left);
                let (number_right, rest_right) = split_number(right);
                let order = number_left
                    .len()
                    .cmp(&number_right.len())
                    .then_with(|| number_left.cmp(number_right));
                if order != Ordering::Equal {
                    return order;
                }
                left = rest_left;
                right = rest_right;
            }
            ([x, rest_left @ ..], [y, rest_right @ ..]) => {
                if x != y {
                    return x.cmp(y);
                }
                left = rest_left;
                right = rest_right;
            }
        }
    }
}

/// Splits off the leading number, without leading zeros.
fn split_number(text: &[u8]) -> (&[u8], &[u8]) {
    let end = text.iter().position(|byte| !byte.is_ascii_digit()).unwrap_or(text.len());
    let (digits, rest) = text.split_at(end);
    let zeros = digits.iter().take_while(|digit| **digit == b'0').count();
    (&digits[zeros..], rest)
}

#[cfg(test)]
mod tests {
    use super::compare_naturally;
    use crate::sort::StableSort as _;

    #[test]
    fn numbers_count_as_numbers() {
        let mut names =
            ["s10", "s9", "s", "s9a", "s09", "a-2-b", "a-10-a", "s10.2", "s10.10", "ä1", ""];
        names.stable_sort_by(|a, b| compare_naturally(a, b));
        assert_eq!(
            names,
            ["", "a-2-b", "a-10-a", "s", "s09", "s9", "s9a", "s10", "s10.2", "s10.10", "ä1"]
        );
    }
}
