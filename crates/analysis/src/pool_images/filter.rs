//! Selects the worker pools that run a flavor or a provider image.

use std::collections::BTreeSet;

use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::matching::NamePattern;

use super::{ChosenImage, PoolImages};
use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::messages::{quoted, suggest_alternatives};
use crate::uses::{UsageIndex, UsageKind};

/// A pool must meet all conditions.
pub struct PoolFilter<'f> {
    /// Capabilities, each with a value.
    pub values: &'f [(String, String)],
    /// The glob as it was given, and parsed.
    pub provider_image: Option<(&'f str, NamePattern)>,
}

/// The pools that a filter may or may not select, as `NAMESPACE/SHOOT (pool NAME)`.
#[derive(Default)]
pub struct UndecidedPools {
    /// Their image is not known.
    pub unknown: BTreeSet<String>,
    /// Their manifest has another image, but maintenance has probably installed a selected one.
    pub maintained: BTreeSet<String>,
}

impl PoolFilter<'_> {
    pub fn is_empty(&self) -> bool {
        self.values.is_empty() && self.provider_image.is_none()
    }

    /// Names a value or an image that no profile has, which would otherwise seem to be unused.
    pub fn find_unknown_name(&self, snapshot: &Snapshot<'_>) -> Option<String> {
        let profiles = || snapshot.objects().iter().filter_map(|item| item.body.profile());
        for (name, value) in self.values {
            let definitions = profiles().flat_map(|profile| profile.machine_capabilities.iter());
            let mut known = BTreeSet::new();
            for definition in definitions.clone().filter(|definition| *definition.name == name) {
                known.extend(definition.values.iter().map(|value| value.value));
            }
            if name == ARCHITECTURE
                && profiles().any(|profile| {
                    profile.machine_capabilities.is_empty() && !profile.regions.is_empty()
                })
            {
                known.extend(ARCHITECTURES);
            }
            if known.is_empty() {
                let names = definitions.map(|definition| *definition.name).collect();
                let hint = suggest_alternatives(name, "capabilities", &names);
                return Some(format!("no profile defines the capability {}{hint}", quoted(name)));
            }
            if !known.contains(value.as_str()) {
                let hint = suggest_alternatives(value, "values", &known);
                return Some(format!(
                    "no profile defines the value {} of {}{hint}",
                    quoted(value),
                    quoted(name)
                ));
            }
        }
        let (text, pattern) = self.provider_image.as_ref()?;
        let is_listed =
            snapshot.objects().iter().any(|item| has_provider_image(item, pattern, snapshot));
        (!is_listed)
            .then(|| format!("no profile has a provider image that matches {}", quoted(text)))
    }

    /// Keeps only the uses by the selected pools.
    pub fn apply<'a>(&self, uses: &mut UsageIndex<'a>, images: &PoolImages<'a>) -> UndecidedPools {
        let mut undecided = UndecidedPools::default();
        let profiles = uses.profiles.iter_mut().filter(|profile| profile.asked);
        for entry in profiles.flat_map(|profile| &mut profile.entries) {
            entry.users.retain(|user| {
                let UsageKind::Shoot { pool: Some(pool), .. } = user.how else {
                    return false;
                };
                let name = || format!("{} (pool {pool})", user.item.object.qualified());
                let image = images.find(user.item, pool);
                let decision = image.and_then(|image| self.matches(image.chosen.as_ref()?));
                let maintained = image.and_then(|image| self.matches(image.maintained.as_ref()?));
                match decision {
                    None => _ = undecided.unknown.insert(name()),
                    Some(false) if maintained == Some(true) => {
                        _ = undecided.maintained.insert(name());
                    }
                    Some(_) => {}
                }
                decision == Some(true)
            });
        }
        undecided
    }

    /// Returns `None` if that depends on a provider image which is not known.
    fn matches(&self, image: &ChosenImage) -> Option<bool> {
        if !self.values.iter().all(|value| image.values.contains(value)) {
            return Some(false);
        }
        match &self.provider_image {
            None => Some(true),
            Some(_) if image.references.is_empty() => None,
            Some((_, pattern)) => Some(image.references.iter().any(|name| pattern.matches(name))),
        }
    }
}

fn has_provider_image<'a>(
    item: &'a DecodedObject<'a>,
    pattern: &NamePattern,
    snapshot: &Snapshot<'a>,
) -> bool {
    let extension = snapshot.parents().provided(item, snapshot.sources);
    let Some(part) = extension.and_then(|extension| extension.part) else {
        return false;
    };
    let images = part.config.images.iter().chain(&part.config.of_regions);
    images.flat_map(|image| image.versions.iter()).any(|version| {
        version.global_references().any(|reference| pattern.matches(*reference.value))
            || version.mappings().any(|mapping| pattern.matches(*mapping.reference))
    })
}
