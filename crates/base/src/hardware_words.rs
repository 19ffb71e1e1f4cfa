//! The words for hardware features: the clouds' spellings of each value, and the keywords in the names
//! of images and in version suffixes. Catalogs, image lists, rules and `migrate` all read this table.

/// A property of hardware.
#[derive(Debug)]
pub struct Feature {
    pub name: &'static str,
    /// The newer or more common value is first.
    pub values: &'static [FeatureValue],
}

/// All words are in lowercase.
#[derive(Debug)]
pub struct FeatureValue {
    pub name: &'static str,
    /// Its other spellings in a catalog, an image list or a capability.
    spellings: &'static [&'static str],
    /// The words that mean it anywhere in the name of an image.
    pub keywords: &'static [&'static str],
    /// The words that mean it only in a version suffix, because they have other uses.
    pub suffixes: &'static [&'static str],
    /// The words that people write for it by mistake. They only select a hint.
    mistakes: &'static [&'static str],
}

pub const PROCESSOR: Feature = Feature {
    name: "architecture",
    values: &[
        value("amd64")
            .spellings(&["x86_64", "x86-64", "x64", "x86_64_mac"])
            .keywords(&["amd64", "x86", "x64"])
            .mistakes(&["intel"]),
        value("arm64")
            .spellings(&["aarch64", "arm64_mac"])
            .keywords(&["arm64", "aarch64"])
            .suffixes(&["arm"])
            .mistakes(&["armv8"]),
    ],
};
pub const GENERATION: Feature = Feature {
    name: "generation",
    values: &[
        value(GEN2).spellings(&["v2"]).keywords(&["gen2"]).suffixes(&["g2"]),
        value(GEN1).spellings(&["v1"]).keywords(&["gen1"]).suffixes(&["g1"]),
    ],
};
pub const ACCELERATION: Feature = Feature {
    name: "azure-networking",
    values: &[
        value("accelerated").suffixes(&["accelerated"]),
        value("basic").spellings(&["standard"]),
    ],
};
pub const BOOT_MODE: Feature = Feature {
    name: "bootMode",
    values: &[
        value(UEFI).spellings(&["efi"]).keywords(&["uefi", "efi"]),
        value(BIOS).spellings(&["bios", "legacy"]).keywords(&["bios"]).suffixes(&["legacy"]),
    ],
};
pub const HOST_TYPE: Feature = Feature {
    name: "hostType",
    values: &[
        value(VIRTUAL).spellings(&["virtualized", "vm"]).suffixes(&["virtual", "vm"]),
        value(METAL).spellings(&["baremetal", "bare-metal"]).keywords(&["metal", "baremetal"]),
    ],
};
pub const STORAGE: Feature = Feature {
    name: "storageAccess",
    values: &[value("nvme").keywords(&["nvme"]), value("scsi").keywords(&["scsi"])],
};
pub const TPM: Feature =
    Feature { name: "tpm", values: &[value("tpm").suffixes(&["tpm"]), value("no-tpm")] };
pub const SECURE_BOOT: Feature = Feature {
    name: "secureBoot",
    values: &[
        value(SECURE)
            .spellings(&[
                "secure",
                "secure-boot",
                "true",
                "enabled",
                "yes",
                "on",
                "required",
                "supported",
            ])
            .suffixes(&["secureboot", "trusted"]),
        value("standard").spellings(&["none", "false", "disabled", "no", "off", "unsupported"]),
    ],
};

/// The features that the clouds' lists describe.
pub const FEATURES: [&Feature; 7] =
    [&PROCESSOR, &GENERATION, &ACCELERATION, &BOOT_MODE, &HOST_TYPE, &STORAGE, &TPM];

pub const GEN1: &str = "gen1";
pub const GEN2: &str = "gen2";
pub const UEFI: &str = "uefi";
pub const BIOS: &str = "legacy-bios";
pub const VIRTUAL: &str = "virtual";
pub const METAL: &str = "metal";
pub const SECURE: &str = "secureboot";

/// AWS's word for an image that boots in both modes.
const UEFI_PREFERRED: &str = "uefi-preferred";

/// On Azure, the boot mode and the generation are one property.
pub const AZURE_GENERATION_KEYWORDS: [(&str, &str); 2] = [("bios", GEN1), ("uefi", GEN2)];

/// The suffixes that mark a variant, but are no value of a feature above.
const OTHER_SUFFIXES: [&str; 10] =
    ["kvm", "xen", "hvm", "gpu", "nvidia", "cuda", "sev", "tdx", "fips", "trustedboot"];

/// The suffixes of a build for in-place updates. The pool chooses such a build, not its hardware.
pub const IN_PLACE_SUFFIXES: [&str; 2] = [IN_PLACE, "usi"];
pub const IN_PLACE: &str = "inplace";

/// The keywords that are also written with a hyphen.
const COMPOUND_KEYWORDS: [&str; 6] = [SECURE, "trustedboot", IN_PLACE, "baremetal", GEN1, GEN2];

/// Whether a word in a version suffix marks a variant.
pub fn is_variant_suffix(word: &str) -> bool {
    OTHER_SUFFIXES.contains(&word)
        || IN_PLACE_SUFFIXES.contains(&word)
        || FEATURES
            .into_iter()
            .chain([&SECURE_BOOT])
            .any(|feature| feature.read_suffix(word).is_some())
}

/// Whether a cloud's word for what an image supports includes a `value`, however that is spelled.
pub fn includes_value(word: &str, value: &str) -> bool {
    word.eq_ignore_ascii_case(UEFI_PREFERRED) && BOOT_MODE.normalize(value).is_some()
        || FEATURES.iter().any(|feature| {
            feature.normalize(word).is_some_and(|meaning| feature.normalize(value) == Some(meaning))
        })
}

/// Splits a name into words, without changing their case.
pub fn split_words(text: &str) -> impl Iterator<Item = &str> + Clone {
    text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// Like [`split_words`], but reads a keyword in two parts, such as `secure-boot`, as one word.
pub fn split_keywords(text: &str) -> impl Iterator<Item = &str> {
    let mut words = split_words(text).peekable();
    std::iter::from_fn(move || {
        let word = words.next()?;
        let Some(keyword) = words.peek().and_then(|next| find_compound(word, next)) else {
            return Some(word);
        };
        words.next();
        Some(keyword)
    })
}

fn find_compound(first: &str, second: &str) -> Option<&'static str> {
    let joined = format!("{first}{second}");
    COMPOUND_KEYWORDS.into_iter().find(|keyword| keyword.eq_ignore_ascii_case(&joined))
}

impl Feature {
    /// Returns the usual spelling of one of its values.
    pub fn normalize(&self, text: &str) -> Option<&'static str> {
        self.find(&|value| value.name.eq_ignore_ascii_case(text) || contains(value.spellings, text))
    }

    /// Returns the value that a word in the name of an image means.
    pub fn read_keyword(&self, word: &str) -> Option<&'static str> {
        self.find(&|value| contains(value.keywords, word))
    }

    /// Returns the value that a word in a version suffix means.
    pub fn read_suffix(&self, word: &str) -> Option<&'static str> {
        self.find(&|value| contains(value.keywords, word) || contains(value.suffixes, word))
    }

    /// Returns the value that an invalid one was probably meant to be.
    pub fn suggest_value(&self, text: &str) -> Option<&'static str> {
        self.normalize(text)
            .or_else(|| self.read_suffix(text))
            .or_else(|| self.find(&|value| contains(value.mistakes, text)))
    }

    pub fn list_values(&self) -> Vec<&'static str> {
        self.values.iter().map(|value| value.name).collect()
    }

    fn find(&self, matches: &dyn Fn(&FeatureValue) -> bool) -> Option<&'static str> {
        self.values.iter().find(|value| matches(value)).map(|value| value.name)
    }
}

fn contains(words: &[&str], word: &str) -> bool {
    words.iter().any(|candidate| candidate.eq_ignore_ascii_case(word))
}

const fn value(name: &'static str) -> FeatureValue {
    FeatureValue { name, spellings: &[], keywords: &[], suffixes: &[], mistakes: &[] }
}

impl FeatureValue {
    const fn spellings(self, spellings: &'static [&'static str]) -> Self {
        Self { spellings, ..self }
    }

    const fn keywords(self, keywords: &'static [&'static str]) -> Self {
        Self { keywords, ..self }
    }

    const fn suffixes(self, suffixes: &'static [&'static str]) -> Self {
        Self { suffixes, ..self }
    }

    const fn mistakes(self, mistakes: &'static [&'static str]) -> Self {
        Self { mistakes, ..self }
    }
}
