//! Selects the worker pools that run a flavor or a provider image.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::model::time::Time;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::matching::NamePattern;

use super::{ChosenImage, PoolImages};
use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::messages::{quoted, suggest_alternatives};
use crate::uses::UsageIndex;

/// A pool must meet all conditions.
pub struct PoolFilter<'f> {
    /// Each is a flavor's name, a part of one, or `CAPABILITY=VALUE`.
    pub flavors: &'f [String],
    /// The glob as it was given, and parsed.
    pub provider_image: Option<(&'f str, NamePattern)>,
}

/// The result of a filter. Pools are named `NAMESPACE/SHOOT (pool NAME)`.
#[derive(Default)]
pub struct PoolSelection<'a> {
    pub images: PoolImages<'a>,
    /// The number of pools that were compared with the filter.
    pub searched: usize,
    /// The pools that may match, because their image is not known.
    pub unknown: BTreeSet<String>,
    /// Their manifest has another image, but maintenance has probably installed a selected one.
    pub maintained: BTreeSet<String>,
}

/// The values of each capability, in any profile.
type Definitions<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

impl PoolFilter<'_> {
    pub fn is_empty(&self) -> bool {
        self.flavors.is_empty() && self.provider_image.is_none()
    }

    /// Names a value or an image that no profile has, which would otherwise seem to be unused.
    pub fn find_unknown_name(&self, snapshot: &Snapshot<'_>) -> Option<String> {
        let definitions = list_definitions(snapshot);
        let mut words = self.flavors.iter().flat_map(|flavor| flavor.split_whitespace());
        if let Some(message) = words.find_map(|word| find_undefined(word, &definitions)) {
            return Some(message);
        }
        let (text, pattern) = self.provider_image.as_ref()?;
        let is_listed =
            snapshot.objects().iter().any(|item| has_provider_image(item, pattern, snapshot));
        (!is_listed)
            .then(|| format!("no profile has a provider image that matches {}", quoted(text)))
    }

    /// Keeps only the uses by the matching pools of the selected profiles and their projects. Each
    /// of these pools is then a user of its image version in a selected profile.
    pub fn apply<'a>(
        &self,
        uses: &mut UsageIndex<'a>,
        snapshot: &Snapshot<'a>,
        now: Time,
    ) -> PoolSelection<'a> {
        let pools = uses.list_selected_pools(snapshot);
        let mut seen = HashSet::new();
        let mut shoots: Vec<_> = pools.iter().map(|(shoot, _)| *shoot).collect();
        shoots.retain(|shoot| seen.insert(shoot.object_id()));
        let images = PoolImages::with_maintenance(snapshot, &shoots, now);
        let mut selection = PoolSelection { searched: pools.len(), ..PoolSelection::default() };
        let mut matching = Vec::new();
        for (shoot, pool) in pools {
            let name = || format!("{} (pool {pool})", shoot.object.qualified());
            let choice = images.find(shoot, pool);
            let problem = choice.and_then(|choice| choice.problem.as_ref());
            let maintained = choice.and_then(|choice| self.matches(choice.maintained.as_ref()?));
            match choice.and_then(|choice| self.matches(choice.chosen.as_ref()?)) {
                Some(true) => matching.push((shoot, pool)),
                Some(false) if maintained == Some(true) => _ = selection.maintained.insert(name()),
                Some(false) => {}
                // A pool that has no provider image in its region does not get the selected one.
                None if problem.is_some_and(|problem| problem.lacks_image) => {}
                None => _ = selection.unknown.insert(name()),
            }
        }
        uses.retain_pools(&matching);
        uses.add_missing_version_users(matching, snapshot, &|(shoot, pool)| {
            images.find(shoot, pool)?.version.clone()
        });
        PoolSelection { images, ..selection }
    }

    /// Returns `None` if that depends on a provider image which is not known.
    fn matches(&self, image: &ChosenImage) -> Option<bool> {
        if !self.flavors.iter().all(|flavor| has_value(image, flavor) || has_name(image, flavor)) {
            return Some(false);
        }
        match &self.provider_image {
            None => Some(true),
            Some(_) if image.references.is_empty() => None,
            Some((_, pattern)) => Some(image.references.iter().any(|name| pattern.matches(name))),
        }
    }
}

fn has_value(image: &ChosenImage, text: &str) -> bool {
    let wanted = text.split_once('=');
    image.values.iter().any(|(name, value)| wanted == Some((name, value)))
}

/// Another profile can name the same flavor by more or fewer capabilities, so each word counts alone.
fn has_name(image: &ChosenImage, name: &str) -> bool {
    name.split_whitespace().all(|word| {
        image.flavor.split(' ').any(|printed| printed == word)
            || image.words.iter().any(|known| known == word)
    })
}

fn list_definitions<'a>(snapshot: &Snapshot<'a>) -> Definitions<'a> {
    let mut definitions = Definitions::new();
    for profile in snapshot.objects().iter().filter_map(|item| item.body.profile()) {
        for definition in profile.machine_capabilities.iter() {
            let values = definition.values.iter().map(|value| value.value);
            definitions.entry(*definition.name).or_default().extend(values);
        }
        if profile.machine_capabilities.is_empty() && !profile.regions.is_empty() {
            definitions.entry(ARCHITECTURE).or_default().extend(ARCHITECTURES);
        }
    }
    definitions
}

/// Checks a word of a flavor's name: `VALUE+VALUE`, on its own or after `NAME=` or `NAME!=`.
fn find_undefined(word: &str, definitions: &Definitions<'_>) -> Option<String> {
    let (name, values) = word
        .split_once('=')
        .map_or((None, word), |(name, values)| (Some(name.trim_suffix('!')), values));
    let known: BTreeSet<&str> = match name {
        None => definitions.values().flatten().copied().collect(),
        Some(name) => {
            let Some(known) = definitions.get(name) else {
                let names = definitions.keys().copied().collect();
                let hint = suggest_alternatives(name, "capabilities", &names);
                return Some(format!("no profile defines the capability {}{hint}", quoted(name)));
            };
            known.clone()
        }
    };
    let value = values.split('+').find(|value| *value != "any" && !known.contains(value))?;
    let owner = name.map(|name| format!(" of {}", quoted(name))).unwrap_or_default();
    let hint = suggest_alternatives(value, "values", &known);
    Some(format!("no profile defines the value {}{owner}{hint}", quoted(value)))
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
