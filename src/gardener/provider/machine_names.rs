//! What the name of a machine type says about its processor, for providers with a naming scheme.

/// A processor that a provider's naming scheme denotes with a letter.
#[derive(Clone, Copy)]
pub(crate) struct NamedProcessor {
    pub letter: char,
    /// The vendor or product, such as `Graviton`.
    pub name: &'static str,
    pub architecture: &'static str,
}

/// The parts of a name that determine the processor, for the providers with a naming scheme.
pub(crate) fn find_family<'t>(provider: &str, name: &'t str) -> Option<(&'t str, &'t str)> {
    let is_digit = |c: char| c.is_ascii_digit();
    let family = match provider {
        // `m6g.large`, `ecs.g8y.large`
        "aws" | "alicloud" => name.rsplit_once('.')?.0,
        // `t2a-standard-4`
        "gcp" => name.split_once('-')?.0,
        // `Standard_D4ps_v5`
        "azure" => {
            let (series, rest) = name.split_at(name.find(is_digit)?);
            let features = rest.trim_start_matches(is_digit);
            return series.starts_with("Standard_").then_some((series, features));
        }
        _ => return None,
    };
    family.contains(is_digit).then_some((family, ""))
}

/// Returns the processor that a name denotes. The absence of a letter proves nothing, because
/// accelerated series have Arm processors without saying so.
pub(crate) fn find_processor(provider: &str, name: &str) -> Option<NamedProcessor> {
    let (family, features) = find_family(provider, name)?;
    let is_digit = |c: char| c.is_ascii_digit();
    // The letter follows the generation or, on Azure, the number of CPUs.
    let suffix = match provider {
        "azure" => features.trim_start_matches(|c| is_digit(c) || c == '-'),
        _ => family[family.find(is_digit)?..].trim_start_matches(is_digit),
    };
    let letter = suffix.chars().next()?;
    let (name, architecture) = match (provider, letter) {
        ("aws", 'g') => ("Graviton", "arm64"),
        ("alicloud", 'y') => ("Yitian", "arm64"),
        ("azure", 'p') | ("gcp", 'a') => ("Arm", "arm64"),
        ("alicloud" | "aws" | "azure", 'a') | ("gcp", 'd') => ("AMD", "amd64"),
        ("aws", 'i') => ("Intel", "amd64"),
        _ => return None,
    };
    Some(NamedProcessor { letter, name, architecture })
}
