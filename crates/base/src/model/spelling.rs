//! Spelling suggestions ("did you mean").

use foldhash::HashMap;

/// The longest text that is compared, in bytes: comparing costs the product of the lengths, and
/// names have at most 253.
const MAX_BYTES: usize = 512;

/// A longer difference is not a typing mistake.
const MAX_DISTANCE: usize = 5;

/// The closest candidate that a typo could explain. Differences in case count least.
pub fn near<'a>(text: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    measure_candidates(text, candidates)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

/// Like [`near`], but only for a difference that is too small to be a name of its own.
pub fn near_miss<'a>(text: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let nearest = measure_candidates(text, candidates).min_by_key(|(distance, _)| *distance);
    nearest.and_then(|(distance, candidate)| (distance <= 2).then_some(candidate))
}

/// Like [`near`], but returns `None` if several candidates are equally close.
pub fn unique_closest_match<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    match list_nearest(text, candidates).as_slice() {
        [only] => Some(only),
        _ => None,
    }
}

/// Like [`near`], but returns all candidates that are equally close.
pub fn list_nearest<'a>(text: &str, candidates: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let mut least = usize::MAX;
    let mut nearest = Vec::new();
    for (distance, candidate) in measure_candidates(text, candidates) {
        if distance < least {
            least = distance;
            nearest.clear();
        }
        if distance == least && !nearest.contains(&candidate) {
            nearest.push(candidate);
        }
    }
    nearest
}

/// Keeps the candidates for which an edit distance is worth computing, which rules out most.
pub fn filter_similar<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> impl Iterator<Item = &'a str> {
    let outline = Outline::new(text);
    let is_word = text.starts_with(|first: char| first.is_alphabetic());
    candidates.into_iter().filter(move |candidate| {
        let outlines = outline.zip(Outline::new(candidate));
        outlines.is_some_and(|(outline, other)| {
            // `m5.large` is not a typo of `m6.large`. Transposed digits within a word are allowed.
            let has_same_numbers = outline.digits == 0
                || other.digits == 0
                || outline.digits == other.digits
                    && (is_word || list_digits(text).eq(list_digits(candidate)));
            has_same_numbers && outline.may_be_near(other) && *candidate != text
        })
    })
}

fn list_digits(text: &str) -> impl Iterator<Item = u8> {
    text.bytes().filter(u8::is_ascii_digit)
}

/// What one pass over a name says about it.
#[derive(Clone, Copy)]
struct Outline {
    characters: usize,
    /// A bit for each letter, whatever its case. `None` unless the name is ASCII.
    letters: Option<u32>,
    /// How often each digit occurs, in [`Self::DIGIT_BITS`] bits.
    digits: u128,
}

impl Outline {
    /// Enough to count to [`MAX_BYTES`].
    const DIGIT_BITS: u8 = 10;

    /// Returns `None` for a text that is too long to compare.
    fn new(name: &str) -> Option<Self> {
        if name.len() > MAX_BYTES {
            return None;
        }
        let mut letters = 0;
        let mut digits = 0;
        for byte in name.bytes() {
            letters |= 1 << (byte % 32);
            if byte.is_ascii_digit() {
                digits += 1 << ((byte - b'0') * Self::DIGIT_BITS);
            }
        }
        Some(if name.is_ascii() {
            Self { characters: name.len(), letters: Some(letters), digits }
        } else {
            Self { characters: name.chars().count(), letters: None, digits }
        })
    }

    /// Tests a lower bound on the edit distance: the difference in length, or the missing letters.
    fn may_be_near(self, candidate: Self) -> bool {
        let letters = self.letters.zip(candidate.letters);
        let missing = letters.map_or(0, |(own, other)| (other & !own).count_ones() as usize);
        let distance = self.characters.abs_diff(candidate.characters).max(missing);
        distance * 3 <= candidate.characters.max(3)
    }
}

/// The candidates that a typo could explain, with their edit distances. One that is farther than
/// an earlier one is left out.
fn measure_candidates<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> impl Iterator<Item = (usize, &'a str)> {
    let lower = text.to_lowercase();
    let mut least = MAX_DISTANCE;
    filter_similar(text, candidates).filter_map(move |candidate| {
        // A third of the letters may differ: `machineTypos` is near `machineTypes`, `foo` is near
        // nothing.
        let limit = least.min(candidate.chars().count().max(3) / 3);
        if count_unmatched_letters(text, candidate) > limit {
            return None;
        }
        let distance = strsim::damerau_levenshtein(&lower, &candidate.to_lowercase());
        (distance <= limit).then(|| {
            least = distance;
            (distance, candidate)
        })
    })
}

/// A lower bound on the edit distance, because each edit matches at most one more letter.
fn count_unmatched_letters(text: &str, candidate: &str) -> usize {
    if !text.is_ascii() || !candidate.is_ascii() {
        return 0;
    }
    let mut available = [0_u16; 32];
    for byte in text.bytes() {
        available[usize::from(byte % 32)] += 1;
    }
    let mut matched = 0;
    for byte in candidate.bytes() {
        let count = &mut available[usize::from(byte % 32)];
        if *count > 0 {
            *count -= 1;
            matched += 1;
        }
    }
    text.len().max(candidate.len()) - matched
}

/// Whether two names differ only in case, or by one inserted, deleted, replaced or transposed
/// letter.
pub fn differs_by_one_typo(a: &str, b: &str) -> bool {
    a.len().abs_diff(b.len()) <= 4
        && a.len() <= MAX_BYTES
        && count_unmatched_letters(a, b) <= 1
        && strsim::damerau_levenshtein(&a.to_lowercase(), &b.to_lowercase()) <= 1
}

/// The only name that has each word, or `None` if several have it.
pub struct WordIndex<'t>(HashMap<&'t str, Option<&'t str>>);

impl<'t> WordIndex<'t> {
    pub fn new(names: impl IntoIterator<Item = &'t str>) -> Self {
        let mut owners = HashMap::default();
        for name in names {
            for word in split_words(name) {
                owners.entry(word).or_insert(Some(name)).take_if(|owner| *owner != name);
            }
        }
        Self(owners)
    }

    /// Whether a third name has a word of `name` that `other` lacks, as `m5.large` has one of
    /// `m6g.large` that `m6g.lrge` lacks.
    pub fn has_known_word(&self, name: &str, other: &str) -> bool {
        let words =
            split_words(name).filter(|word| split_words(other).all(|shared| shared != *word));
        words.filter_map(|word| self.0.get(word)).any(|owner| *owner != Some(name))
    }
}

/// How a name differs from the intended one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typo {
    Case,
    Dropped,
    /// One of two equal characters is missing, or the intended name has one too many.
    Undoubled,
    Added,
    Doubled,
    Swapped,
    Replaced,
}

/// Returns the one typo that turns `intended` into `name`, if there is one.
pub fn classify_typo(name: &str, intended: &str) -> Option<Typo> {
    if name.len().abs_diff(intended.len()) > 1 || name == intended {
        return None;
    }
    if name.eq_ignore_ascii_case(intended) {
        return Some(Typo::Case);
    }
    let same = name.bytes().zip(intended.bytes()).take_while(|(a, b)| a == b).count();
    let previous = name.as_bytes()[..same].last();
    match (&name.as_bytes()[same..], &intended.as_bytes()[same..]) {
        (written, [dropped, rest @ ..]) if written == rest => {
            Some(if previous == Some(dropped) { Typo::Undoubled } else { Typo::Dropped })
        }
        ([added, rest @ ..], meant) if rest == meant => {
            Some(if previous == Some(added) { Typo::Doubled } else { Typo::Added })
        }
        ([_, written @ ..], [_, meant @ ..]) if written == meant => Some(Typo::Replaced),
        ([a, b, written @ ..], [c, d, meant @ ..]) if a == d && b == c && written == meant => {
            Some(Typo::Swapped)
        }
        _ => None,
    }
}

/// Whether `name` is a typo of a region or zone. Different numbers or short words denote different
/// regions (`eu-de-1`, `eu-de-2`, `eu-be-1`).
#[must_use]
pub fn is_location_typo(name: &str, region: &str) -> bool {
    if !differs_by_one_typo(name, region) {
        return false;
    }
    let name = name.to_lowercase();
    let region = region.to_lowercase();
    let parts = |text: &str, belongs: fn(char) -> bool| -> Vec<String> {
        text.split(|character| !belongs(character))
            .filter(|part| !part.is_empty())
            .map(str::to_owned)
            .collect()
    };
    let [words, others] = [&name, &region].map(|text| parts(text, char::is_alphabetic));
    let long = |(word, other): (&String, &String)| {
        word == other || word.chars().count().min(other.chars().count()) >= 4
    };
    let same_words = words.concat() == others.concat()
        || words.len() == others.len() && words.iter().zip(&others).all(long);
    same_words && parts(&name, char::is_numeric) == parts(&region, char::is_numeric)
}

/// Returns the parts of a name that are long enough to be words.
pub(crate) fn split_words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|character: char| !character.is_ascii_alphabetic()).filter(|word| word.len() > 3)
}

#[cfg(test)]
mod tests {
    use super::{Typo, WordIndex, classify_typo, is_location_typo, near, unique_closest_match};

    #[test]
    fn the_lower_bound_never_exceeds_the_edit_distance() {
        let names =
            ["", "m5.large", "M5.LARGE", "m5.lrage", "m5n.xlarge", "aab", "aba", "bbb", "größe"];
        for text in names {
            for candidate in names {
                let distance =
                    strsim::damerau_levenshtein(&text.to_lowercase(), &candidate.to_lowercase());
                assert!(super::count_unmatched_letters(text, candidate) <= distance);
            }
        }
        assert_eq!(super::count_unmatched_letters("m5.large", "m5n.xlarge"), 2);
    }

    #[test]
    fn a_word_is_known_only_from_a_third_name() {
        let is_known = |names: &[&str]| {
            WordIndex::new(names.iter().copied()).has_known_word("m6g.large", "m6g.lrge")
        };
        assert!(is_known(&["m6g.large", "m5.large", "m6g.large"]));
        assert!(is_known(&["m5.large"]));
        assert!(!is_known(&["m6g.large", "m6g.lrge", "m6g.large", "m5.xlarge"]));
    }

    #[test]
    fn classifies_one_typo() {
        for (name, expected) in [
            ("Pool", Some(Typo::Case)),
            ("poo", Some(Typo::Dropped)),
            ("pol", Some(Typo::Undoubled)),
            ("poolx", Some(Typo::Added)),
            ("ppool", Some(Typo::Doubled)),
            ("polo", Some(Typo::Swapped)),
            ("poof", Some(Typo::Replaced)),
            ("pear", None),
        ] {
            assert_eq!(classify_typo(name, "pool"), expected, "{name}");
        }
    }

    #[test]
    fn two_names_that_are_as_near_leave_open_what_was_meant() {
        assert_eq!(unique_closest_match("m5.larg", ["m5.large", "m5.huge"]), Some("m5.large"));
        assert_eq!(unique_closest_match("webb", ["webs", "webc"]), None);
        assert_eq!(unique_closest_match("webb", ["webs", "webc", "web"]), None);
        assert_eq!(unique_closest_match("webbs", ["web", "webs", "web"]), Some("webs"));
        assert_eq!(unique_closest_match("foo", ["spec"]), None);
    }

    #[test]
    fn finds_what_was_meant() {
        assert_eq!(near("machineTypos", ["machineTypes", "machineImages"]), Some("machineTypes"));
        assert_eq!(near("cloudprofile", ["CloudProfile"]), Some("CloudProfile"));
        assert_eq!(near("foo", ["spec", "kind"]), None);
        assert_eq!(near("1.34.2", ["1.35.0", "1.34.3"]), None);
        assert_eq!(near("v1.34.2", ["1.34.2"]), Some("1.34.2"));
        assert_eq!(near("europ-west1", ["europe-west2", "europe-west1"]), Some("europe-west1"));
        assert_eq!(near("amd46", ["amd64"]), Some("amd64"));
        assert_eq!(near("m.large", ["m5.large"]), Some("m5.large"));
    }

    #[test]
    fn other_regions_of_a_cloud_are_no_mistakes() {
        for (name, region) in [
            ("westeuorpe", "westeurope"),
            ("EU-DE-1", "eu-de-1"),
            ("eu-de1", "eu-de-1"),
            ("frankfur-1", "frankfurt-1"),
        ] {
            assert!(is_location_typo(name, region), "{name} {region}");
        }
        let others = [
            ("eu-de-2", "eu-de-1"),
            ("eastus2", "eastus"),
            ("eastus", "westus"),
            ("eu-be-1", "eu-de-1"),
            ("eu-11", "eu-1-1"),
        ];
        for (name, region) in others {
            assert!(!is_location_typo(name, region), "{name} {region}");
        }
    }
}
