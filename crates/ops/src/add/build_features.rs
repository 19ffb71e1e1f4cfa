//! The features that set Garden Linux's builds apart. A version promises some, and a build has some.

use std::fmt;

use cpcap_analysis::messages::join_with_and;
use cpcap_base::hardware_words::{
    GENERATION, HOST_TYPE, IN_PLACE_SUFFIXES, PROCESSOR, SECURE, SECURE_BOOT, split_keywords,
};

use super::flavor_keys::FlavorKey;

struct FeatureRow {
    feature: BuildFeatures,
    title: &'static str,
    /// The entry of a manifest's `modifiers`. Other modifiers decide nothing.
    modifier: &'static str,
    /// The words that promise it in a name, in lowercase.
    words: &'static [&'static str],
}

const ROWS: [FeatureRow; 4] = [
    FeatureRow {
        feature: BuildFeatures::IN_PLACE_UPDATES,
        title: "in-place updates",
        modifier: "_usi",
        words: &IN_PLACE_SUFFIXES,
    },
    FeatureRow {
        feature: BuildFeatures::SECURE_BOOT,
        title: "secure boot",
        modifier: "_trustedboot",
        words: &[SECURE, "trustedboot", "trusted"],
    },
    FeatureRow { feature: BuildFeatures::FIPS, title: "FIPS", modifier: "_fips", words: &["fips"] },
    FeatureRow {
        feature: BuildFeatures::BARE_METAL,
        title: "bare metal",
        modifier: "metal",
        words: &["metal", "baremetal"],
    },
];

/// A set of features.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct BuildFeatures(u8);

impl BuildFeatures {
    pub(super) const NONE: Self = Self(0);
    pub(super) const IN_PLACE_UPDATES: Self = Self(1);
    pub(super) const SECURE_BOOT: Self = Self(1 << 1);
    pub(super) const FIPS: Self = Self(1 << 2);
    pub(super) const BARE_METAL: Self = Self(1 << 3);

    pub(super) fn from_modifiers(modifiers: &[&str]) -> Self {
        Self::select(|row| modifiers.contains(&row.modifier))
    }

    /// Returns the features that the words of a name promise.
    pub(super) fn from_name(name: &str) -> Self {
        Self::select(|row| split_keywords(name).any(|word| row.has_word(word)))
    }

    /// Returns the features that a flavor requires, as in `fips: [enabled]` or `hostType: [metal]`.
    pub(super) fn from_capabilities(flavor: &FlavorKey) -> Self {
        Self::select(|row| {
            flavor.iter().any(|(name, values)| {
                let is_promise = |value: &String| {
                    row.has_word(&value.replace(['-', '_'], ""))
                        || row.is_named_by(name) && SECURE_BOOT.normalize(value) == Some(SECURE)
                };
                !values.is_empty() && values.iter().all(is_promise)
            })
        })
    }

    pub(super) fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(super) fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub(super) fn intersect(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub(super) fn contains(self, other: Self) -> bool {
        other.without(self).is_empty()
    }

    pub(super) fn is_empty(self) -> bool {
        self == Self::NONE
    }

    pub(super) fn len(self) -> u32 {
        self.0.count_ones()
    }

    fn select(is_selected: impl Fn(&FeatureRow) -> bool) -> Self {
        let rows = ROWS.iter().filter(|row| is_selected(row));
        rows.fold(Self::NONE, |features, row| features.with(row.feature))
    }
}

impl fmt::Display for BuildFeatures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rows = ROWS.iter().filter(|row| self.contains(row.feature));
        let titles: Vec<&str> = rows.map(|row| row.title).collect();
        f.write_str(&join_with_and(&titles))
    }
}

impl FeatureRow {
    fn has_word(&self, word: &str) -> bool {
        self.words.iter().any(|known| known.eq_ignore_ascii_case(word))
    }

    /// Whether a capability has a name such as `secureBoot` or `inPlaceUpdates`.
    fn is_named_by(&self, capability: &str) -> bool {
        let name = capability.to_ascii_lowercase().replace(['-', '_'], "");
        self.words.iter().any(|word| name.starts_with(word))
    }
}

/// Whether a word in the suffix of a version says anything about which build it needs.
pub(super) fn selects_build(word: &str) -> bool {
    let features = [&GENERATION, &HOST_TYPE, &PROCESSOR];
    ROWS.iter().any(|row| row.has_word(word))
        || features.iter().any(|feature| feature.read_suffix(word).is_some())
}
