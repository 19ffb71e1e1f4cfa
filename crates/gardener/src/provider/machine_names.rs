//! Reads the name of a machine type by its cloud's documented naming scheme.

use std::borrow::Cow;

use cpcap_base::hardware_words::{HOST_TYPE, METAL, split_keywords};

const SEPARATORS: [char; 3] = ['.', '-', '_'];

/// From this version on, Azure's sizes boot only images of the second generation.
const FIRST_GEN2_ONLY_VERSION: u32 = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scheme {
    /// `ecs.g8y.large`
    Alicloud,
    /// `m6g.large`
    Aws,
    /// `Standard_D4ps_v5`
    Azure,
    /// `t2a-standard-4`
    Gcp,
}

/// The Arm series whose names lack the letter of the scheme.
const UNMARKED_ARM_SERIES: [(Scheme, &str); 4] = [
    (Scheme::Alicloud, "ecs.c6r"),
    (Scheme::Alicloud, "ecs.g6r"),
    (Scheme::Aws, "a1"),
    (Scheme::Gcp, "a4x"),
];

/// A name, split into the part that its family shares and the part that gives its size.
#[derive(Clone, Copy, Debug)]
pub struct MachineName<'t> {
    scheme: Option<Scheme>,
    /// `m6g` or `Standard_D`. Without a scheme, the first word.
    series: &'t str,
    /// `.large`, `-standard-4` or `16-4`.
    pub size: &'t str,
    /// What follows the size on Azure, such as `ps_v5`.
    features: &'t str,
}

/// A processor that a naming scheme denotes with a letter.
#[derive(Clone, Copy, Debug)]
pub struct NamedProcessor {
    pub letter: char,
    /// The vendor or product, such as `Graviton`.
    pub name: &'static str,
    pub architecture: &'static str,
}

#[derive(Clone, Copy, Debug)]
pub enum NamedGpus {
    Exactly(u64),
    AtLeastOne,
}

fn is_digit(character: char) -> bool {
    character.is_ascii_digit()
}

impl<'t> MachineName<'t> {
    pub fn parse(provider: &str, name: &'t str) -> Self {
        Self::parse_by_scheme(provider, name).unwrap_or_else(|| {
            let (series, size) = name.split_at(name.find(SEPARATORS).unwrap_or(name.len()));
            Self { scheme: None, series, size, features: "" }
        })
    }

    /// Whether the cloud has chosen the name by its documented scheme.
    pub fn has_scheme(&self) -> bool {
        self.scheme.is_some()
    }

    fn parse_by_scheme(provider: &str, name: &'t str) -> Option<Self> {
        let scheme = super::find(provider)?.naming?;
        let end = match scheme {
            Scheme::Alicloud | Scheme::Aws => name.rfind('.')?,
            Scheme::Azure if name.starts_with("Standard_") => name.find(is_digit)?,
            Scheme::Azure => return None,
            Scheme::Gcp => name.find('-')?,
        };
        let (series, rest) = name.split_at(end);
        if scheme != Scheme::Azure {
            return series.contains(is_digit).then_some(Self {
                scheme: Some(scheme),
                series,
                size: rest,
                features: "",
            });
        }
        let features = rest.trim_start_matches(|next| is_digit(next) || next == '-');
        Some(Self {
            scheme: Some(scheme),
            series,
            size: &rest[..rest.len() - features.len()],
            features,
        })
    }

    /// The name without its size. It includes the generation.
    pub(crate) fn stem(self) -> Cow<'t, str> {
        match self.features {
            "" => self.series.into(),
            features => format!("{}*{features}", self.series).into(),
        }
    }

    /// What the sizes of one product line share. On GCP, that includes the class, as in `n2-highmem-`.
    pub fn product_line(self) -> Cow<'t, str> {
        match self.scheme {
            Some(Scheme::Gcp) => {
                let class = self.size.split(is_digit).next().unwrap_or_default();
                format!("{}{class}", self.series).into()
            }
            _ => self.stem(),
        }
    }

    /// Identifies the machine types with the same processor, if the name follows a scheme.
    pub(crate) fn family(self) -> Option<(&'t str, &'t str)> {
        self.scheme.map(|_| (self.series, self.features))
    }

    /// The `m` and the 6 of `m6i.large`, if the name follows a scheme that numbers its series.
    pub fn lineage(self) -> Option<(&'t str, u32)> {
        let (letters, rest) = self.series.split_at(self.scheme.and(self.series.find(is_digit))?);
        Some((letters, rest.split(|next| !is_digit(next)).next()?.parse().ok()?))
    }

    /// The absence of a letter proves nothing, because accelerated series have Arm processors without
    /// saying so.
    pub fn processor(self) -> Option<NamedProcessor> {
        use Scheme::{Alicloud, Aws, Azure, Gcp};
        // The letter follows the generation or, on Azure, the number of CPUs.
        let suffix = match self.scheme? {
            Azure => self.features,
            _ => self.series[self.series.find(is_digit)?..].trim_start_matches(is_digit),
        };
        let letter = suffix.chars().next()?;
        let (name, architecture) = match (self.scheme?, letter) {
            (Aws, 'g') => ("Graviton", "arm64"),
            (Alicloud, 'y') => ("Yitian", "arm64"),
            (Azure, 'p') | (Gcp, 'a') => ("Arm", "arm64"),
            (Alicloud | Aws | Azure, 'a') | (Gcp, 'd') => ("AMD", "amd64"),
            (Aws, 'i') => ("Intel", "amd64"),
            _ => return None,
        };
        Some(NamedProcessor { letter, name, architecture })
    }

    /// The architecture of a series whose name has no letter for a processor, if it is known.
    pub(crate) fn default_architecture(self) -> Option<&'static str> {
        if UNMARKED_ARM_SERIES.contains(&(self.scheme?, self.series)) {
            return Some("arm64");
        }
        let is_general =
            matches!(self.lineage()?.0, "c" | "e" | "f" | "h" | "m" | "n" | "t" | "x" | "z");
        (self.scheme == Some(Scheme::Gcp) && is_general && self.series.ends_with(is_digit))
            .then_some("amd64")
    }

    /// The 4 of `Standard_E16-4s_v5`, which has the memory of a size with 16 CPUs.
    pub fn constrained_cpus(self) -> Option<u64> {
        if self.scheme != Some(Scheme::Azure) {
            return None;
        }
        let (_, cpus) = self.size.split_once('-')?;
        cpus.parse().ok()
    }

    /// A share of a GPU counts as one, because that is what a node offers.
    pub fn gpus(self) -> Option<NamedGpus> {
        let letters = self.series.split(is_digit).next()?;
        match self.scheme? {
            Scheme::Aws if matches!(letters, "g" | "gr" | "p") => Some(NamedGpus::AtLeastOne),
            Scheme::Azure
                if matches!(
                    letters.strip_prefix("Standard_")?,
                    "NC" | "NCC" | "ND" | "NG" | "NV"
                ) =>
            {
                Some(NamedGpus::AtLeastOne)
            }
            Scheme::Alicloud
                if matches!(
                    letters.strip_prefix("ecs.")?,
                    "gn" | "ebmgn" | "sccgn" | "sgn" | "vgn"
                ) =>
            {
                Some(NamedGpus::AtLeastOne)
            }
            Scheme::Gcp if matches!(self.series, "g2" | "g4") => Some(NamedGpus::AtLeastOne),
            Scheme::Gcp => {
                let count = self.size.split_once("gpu-")?.1.split_once('g')?.0;
                count.parse().ok().map(NamedGpus::Exactly)
            }
            _ => None,
        }
    }

    /// Whether the series has FPGAs, TPUs or video accelerators, which the clouds count as GPUs.
    pub fn has_other_accelerators(self) -> bool {
        match self.scheme {
            Some(Scheme::Azure) => matches!(self.series, "Standard_NM" | "Standard_NP"),
            Some(Scheme::Gcp) => matches!(self.series.split(is_digit).next(), Some("ct" | "tpu")),
            _ => false,
        }
    }

    /// Whether a pool can add GPUs, which the cloud's list does not show.
    pub fn accepts_attached_gpus(self) -> bool {
        self.scheme == Some(Scheme::Gcp) && self.series == "n1"
    }

    pub(crate) fn is_bare_metal(self) -> bool {
        let mut words = split_keywords(self.series).chain(split_keywords(self.size));
        words.any(|word| HOST_TYPE.read_keyword(word) == Some(METAL))
            || self.scheme == Some(Scheme::Alicloud)
                && ["ecs.ebm", "ecs.scc"].iter().any(|prefix| self.series.starts_with(prefix))
    }

    pub(crate) fn is_mac(self) -> bool {
        self.scheme == Some(Scheme::Aws) && self.series.starts_with("mac")
    }

    pub(crate) fn is_gen2_only(self) -> bool {
        let version =
            self.features.rsplit_once("_v").and_then(|(_, number)| number.parse::<u32>().ok());
        version.is_some_and(|version| version >= FIRST_GEN2_ONLY_VERSION)
    }
}

/// See [`MachineName::family`].
pub fn find_family<'t>(provider: &str, name: &'t str) -> Option<(&'t str, &'t str)> {
    MachineName::parse(provider, name).family()
}
