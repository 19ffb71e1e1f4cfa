//! Keywords in names and version suffixes that indicate machine or image features.

use std::collections::BTreeSet;

use cpcap_base::hardware_words::{
    BOOT_MODE, Feature, GENERATION, HOST_TYPE, IN_PLACE, IN_PLACE_SUFFIXES, PROCESSOR, SECURE_BOOT,
    STORAGE, is_variant_suffix, split_words,
};

/// Pre-release labels. These are never features, even if they are defined as capability values.
const STAGES: [&str; 10] =
    ["alpha", "beta", "rc", "pre", "preview", "dev", "test", "stable", "supported", "deprecated"];

/// The values of a yes/no flag, as pairs.
const BOOLEANS: [(&str, &str); 4] =
    [("true", "false"), ("yes", "no"), ("enabled", "disabled"), ("on", "off")];

/// Whether a value is one side of a yes/no flag.
pub fn is_boolean(value: &str) -> bool {
    BOOLEANS
        .iter()
        .any(|(yes, no)| value.eq_ignore_ascii_case(yes) || value.eq_ignore_ascii_case(no))
}

/// Whether a value says that a feature is absent.
pub fn is_absence(value: &str) -> bool {
    value.eq_ignore_ascii_case("none")
        || BOOLEANS.iter().any(|(_, no)| value.eq_ignore_ascii_case(no))
}

/// A well-known capability that can be inferred from keywords in names and versions.
#[derive(Debug)]
pub struct WellKnownCapability {
    /// The capability name.
    pub name: &'static str,
    /// The values, most preferred first.
    pub values: &'static [&'static str],
    /// The value to use when no keyword is present.
    pub plain: &'static str,
    /// Pairs of a keyword and the value it implies.
    pub words: &'static [(&'static str, &'static str)],
    /// The keywords that also apply to machine type names.
    pub of_machine_types: &'static [&'static str],
}

/// The capabilities with unambiguous keywords.
pub static FAMILIAR: [WellKnownCapability; 6] = [
    WellKnownCapability {
        name: super::ARCHITECTURE,
        values: &super::ARCHITECTURES,
        plain: "amd64",
        words: &pair_suffixes::<6>(&PROCESSOR, &super::ARCHITECTURES),
        of_machine_types: &[],
    },
    WellKnownCapability {
        name: "generation",
        values: &["gen2", "gen1"],
        plain: "gen1",
        words: &pair_suffixes::<4>(&GENERATION, &["gen2", "gen1"]),
        of_machine_types: &["gen1", "gen2"],
    },
    WellKnownCapability {
        name: "machineHostType",
        values: &["virtual", "metal"],
        plain: "virtual",
        words: &pair_suffixes::<4>(&HOST_TYPE, &["virtual", "metal"]),
        of_machine_types: &["metal", "baremetal"],
    },
    WellKnownCapability {
        name: "bootMode",
        values: &["secureboot", "standard"],
        plain: "standard",
        words: &pair_suffixes::<2>(&SECURE_BOOT, &["secureboot", "standard"]),
        of_machine_types: &["secureboot"],
    },
    WellKnownCapability {
        name: "firmware",
        values: &["uefi", "bios"],
        plain: "bios",
        words: &pair_suffixes::<4>(&BOOT_MODE, &["uefi", "bios"]),
        of_machine_types: &["uefi", "bios"],
    },
    WellKnownCapability {
        name: "storageAccess",
        values: &["NVMe", "SCSI"],
        plain: "SCSI",
        words: &pair_suffixes::<2>(&STORAGE, &["NVMe", "SCSI"]),
        of_machine_types: &["nvme", "scsi"],
    },
];

/// Pairs each of the `N` suffixes of a feature with its value. `values` spells the feature's values.
const fn pair_suffixes<const N: usize>(
    feature: &Feature,
    values: &[&'static str],
) -> [(&'static str, &'static str); N] {
    let mut pairs = [("", ""); N];
    let mut count = 0;
    let mut index = 0;
    while index < values.len() {
        let keywords = feature.values[index].keywords;
        let suffixes = feature.values[index].suffixes;
        let mut position = 0;
        while position < keywords.len() + suffixes.len() {
            let word = if position < keywords.len() {
                keywords[position]
            } else {
                suffixes[position - keywords.len()]
            };
            pairs[count] = (word, values[index]);
            count += 1;
            position += 1;
        }
        index += 1;
    }
    assert!(count == N);
    pairs
}

/// Splits a name or pre-release suffix into lowercase words.
pub fn words(text: &str) -> impl Iterator<Item = String> {
    split_words(text).map(str::to_ascii_lowercase)
}

/// Whether a word in a pre-release suffix indicates a feature. `values` contains the defined
/// capability values in lowercase.
#[must_use]
pub fn is_trait(word: &str, values: &BTreeSet<String>) -> bool {
    !STAGES.contains(&word) && (is_variant_suffix(word) || values.contains(word))
}

/// The hardware features that a pre-release suffix denotes. Synonyms are equal, and a keyword for
/// ordinary hardware, such as `gen1`, is the same as none.
pub fn list_features(suffix: &str, values: &BTreeSet<String>) -> BTreeSet<String> {
    words(suffix).filter(|word| is_trait(word, values)).filter_map(normalize_feature).collect()
}

/// Returns the usual spelling of a feature, or `None` if the word denotes ordinary hardware.
fn normalize_feature(word: String) -> Option<String> {
    for capability in &FAMILIAR {
        if let Some(&(_, value)) = capability.words.iter().find(|(keyword, _)| *keyword == word) {
            return if value == capability.plain { None } else { Some(value.to_owned()) };
        }
    }
    if IN_PLACE_SUFFIXES.contains(&word.as_str()) {
        return Some(IN_PLACE.to_owned());
    }
    Some(word)
}
