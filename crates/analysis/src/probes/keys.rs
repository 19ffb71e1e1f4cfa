//! Suspects the keys that resemble another one, or that belong one level away.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashSet};

use cpcap_base::finding::Edit;
use cpcap_base::model::spelling::{differs_by_one_typo, near_miss};
use cpcap_base::source::Sources;
use cpcap_base::source::rendering::{InputMistakeKind, Rendering};
use cpcap_base::yaml::{NodeId, NodeValue};
use serde_json::Value;

use super::edits::{format_entry, insert_entry};
use super::maps::Map;
use super::spellings::{suspect_missing_space, suspect_other_word, suspect_spelling};
use super::suspicions::Suspicion;
use super::vocabulary::{
    Subcharts, is_gardener_field, is_list_field, list_actions, list_gardener_fields,
    list_mentioned_fields,
};

/// In a shorter key, two different letters make another word, as in `note` and `name`.
const MIN_LENGTH_FOR_TWO_TYPOS: usize = 10;

/// A map with more different keys than this has names for keys, which are not compared.
const MAX_COMPARED_KEYS: usize = 200;

/// The key of the values that all subcharts see.
pub(super) const GLOBAL: &str = "global";

/// The uses of one key below one owner.
#[derive(Default)]
struct KeyUses {
    /// The position of each map, and of the key in it.
    entries: Vec<(usize, usize)>,
    is_default: bool,
}

/// The keys of all values files of a release.
pub(super) struct Keys<'t> {
    pub maps: &'t [Map<'t>],
    by_owner: BTreeMap<&'t str, BTreeMap<&'t str, KeyUses>>,
    pub template_words: &'t HashSet<&'t str>,
    pub subcharts: &'t Subcharts,
    rendering: &'t Rendering,
    pub sources: &'t Sources,
}

impl<'t> Keys<'t> {
    pub(super) fn new(
        maps: &'t [Map<'t>],
        template_words: &'t HashSet<&'t str>,
        subcharts: &'t Subcharts,
        rendering: &'t Rendering,
        sources: &'t Sources,
    ) -> Self {
        let mut by_owner: BTreeMap<_, BTreeMap<_, KeyUses>> = BTreeMap::new();
        for (position, map) in maps.iter().enumerate() {
            let keys = by_owner.entry(map.owner).or_default();
            for (index, (key, _)) in map.pairs().iter().enumerate() {
                let uses = keys.entry(map.tree.key(*key)).or_default();
                uses.entries.push((position, index));
                uses.is_default |= map.is_default;
            }
        }
        Self { maps, by_owner, template_words, subcharts, rendering, sources }
    }

    /// `is_printed` says whether the output has an entry of a map, as it has each one that `toYaml` copies.
    pub(super) fn suspect_unread(
        &self,
        is_printed: &dyn Fn(&Map<'_>, usize) -> bool,
        suspicions: &mut Vec<Suspicion>,
    ) {
        let mentioned = LazyCell::new(|| list_mentioned_fields(self.template_words));
        for (&owner, keys) in &self.by_owner {
            let moved = self.suspect_version_levels(keys, suspicions);
            for (&key, uses) in keys {
                let is_word = self.template_words.contains(key);
                let is_printed = || {
                    uses.entries
                        .iter()
                        .any(|&(position, index)| is_printed(&self.maps[position], index))
                };
                let count = suspicions.len();
                for &(position, index) in &uses.entries {
                    suspicions.extend(self.suspect_path(position, index));
                }
                // The top level need not be a `spec`, so a field counts there only if something uses it.
                let is_field = is_gardener_field(owner, key)
                    && match owner {
                        "" => {
                            let is_nested = !self.subcharts.names.is_empty()
                                || self.template_words.contains(GLOBAL);
                            (!is_nested || uses.is_default) && is_printed()
                        }
                        "spec" => {
                            is_word
                                || is_printed()
                                || near_miss(key, self.template_words.iter().copied()).is_none()
                        }
                        _ => true,
                    };
                if is_field
                    || suspicions.len() > count
                    || self.subcharts.names.contains(key)
                    || moved.contains(&key)
                    || key == "<<"
                    || keys.len() > MAX_COMPARED_KEYS
                    || is_word && self.is_established(owner, uses)
                {
                    continue;
                }
                let is_copied = !is_word && is_printed();
                let similar = if is_copied { Vec::new() } else { self.list_similar(owner, key) };
                for &(position, index) in &uses.entries {
                    let map = &self.maps[position];
                    // An alias reads the value, whatever its key is.
                    if map.tree.anchor(map.pairs()[index].1).is_some() {
                        continue;
                    }
                    let is_stray =
                        is_word || !is_copied || uses.entries.len() == 1 && map.is_list_item;
                    let misplaced =
                        if is_stray { self.suspect_level(position, index) } else { None };
                    let mut suspicion =
                        misplaced.or_else(|| suspect_spelling(map, index, &similar));
                    if suspicion.is_none() && !is_word && !is_copied {
                        suspicion = suspect_missing_space(map, index)
                            .or_else(|| suspect_other_word(map, index, &mentioned));
                    }
                    suspicions.extend(suspicion);
                }
            }
        }
    }

    pub(super) fn is_known(&self, key: &str) -> bool {
        self.template_words.contains(key)
            || self.subcharts.names.contains(key)
            || list_gardener_fields(key).next().is_some()
    }

    /// Where versions are keys, suspects a version among fields and a field among versions. Returns those keys.
    fn suspect_version_levels(
        &self,
        keys: &BTreeMap<&'t str, KeyUses>,
        suspicions: &mut Vec<Suspicion>,
    ) -> Vec<&'t str> {
        let is_version = |key: &str| matches!(key.as_bytes(), [b'0'..=b'9', ..]);
        let has_versions = |map: &Map<'_>| {
            map.pairs().first().is_some_and(|(key, _)| is_version(map.tree.key(*key)))
        };
        let mut moved = Vec::new();
        if !keys.keys().copied().any(is_version) {
            return moved;
        }
        for (&key, uses) in keys {
            for &(position, index) in &uses.entries {
                let map = &self.maps[position];
                if has_versions(map) == is_version(key) || key == "<<" {
                    continue;
                }
                let mut targets = list_maps_above(self.maps, position, index);
                targets.extend(map.parent.map(|parent| self.maps[parent]));
                let fits =
                    |target: &&Map<'_>| has_versions(target) == is_version(key) && !target.has(key);
                if let Some(target) = targets.iter().find(fits) {
                    let mut suspicion = suspect_move(map, index, target, self.sources);
                    // A template that loops over the versions would take any key for one.
                    let (name, value) = map.pairs()[index];
                    suspicion
                        .correction
                        .push(Edit::deletion(map.tree.span(name).to(map.tree.span(value))));
                    suspicions.push(suspicion);
                    moved.push(key);
                }
            }
        }
        moved
    }

    /// Whether a key is so common where it is that it belongs there.
    fn is_established(&self, owner: &str, uses: &KeyUses) -> bool {
        let most = self.by_owner[owner]
            .values()
            .map(|other| other.entries.len())
            .max()
            .unwrap_or_default();
        uses.entries.len() > 1 && (uses.entries.len() * 2 > most || uses.is_default)
    }

    pub(super) fn is_expected(&self, owner: &str, key: &str) -> bool {
        self.by_owner.get(owner).is_some_and(|keys| keys.contains_key(key))
            || is_gardener_field(owner, key)
                && (!owner.is_empty() || self.template_words.contains(key))
    }

    /// Lists the similar keys of sibling entries, of the defaults, of Gardener and of the templates.
    /// At the top level, the name of a subchart comes first.
    fn list_similar(&self, owner: &str, key: &str) -> Vec<&'t str> {
        if owner.is_empty() {
            let names = self.subcharts.names.iter().map(String::as_str);
            let mut subcharts: Vec<&str> =
                names.filter(|name| differs_by_one_typo(key, name)).collect();
            if !subcharts.is_empty() {
                subcharts.sort_unstable();
                return subcharts;
            }
        }
        let mut similar: Vec<&str> = self.by_owner[owner].keys().copied().collect();
        similar.extend(list_gardener_fields(owner).map(|field| field.name));
        if self.template_words.contains(key) {
            similar.retain(|other| self.template_words.contains(other));
        } else {
            similar.extend(self.template_words);
        }
        similar.retain(|other| {
            near_miss(key, [*other]).is_some()
                && (other.len() >= MIN_LENGTH_FOR_TWO_TYPOS || differs_by_one_typo(key, other))
        });
        // Another entry may have a typo of its own.
        if similar.iter().any(|other| self.template_words.contains(other)) {
            similar.retain(|other| self.template_words.contains(other));
        }
        if similar.iter().any(|other| self.is_expected(owner, other)) {
            similar.retain(|other| self.is_expected(owner, other));
        }
        similar.sort_unstable();
        similar
    }

    /// Looks for a place for a key at the end of the value above it, in the enclosing map, and in `global`.
    fn suspect_level(&self, position: usize, index: usize) -> Option<Suspicion> {
        let map = &self.maps[position];
        let key = map.tree.key(map.pairs()[index].0);
        let mut targets = list_maps_above(self.maps, position, index);
        // Below a key that the chart does not know, everything is meant for something else.
        if self.is_known(map.owner) {
            targets.extend(map.parent.map(|parent| self.maps[parent]));
        }
        let fits = |target: &&Map<'_>| {
            target.owner != map.owner && self.is_expected(target.owner, key) && !target.has(key)
        };
        let outermost = targets.iter().find(fits)?;
        // A map from versions to entries has the same owner as its entries, but not their fields.
        let target = targets.iter().filter(fits).rfind(|target| target.owner == outermost.owner)?;
        // A subchart reads its own keys as `.Values.KEY`.
        let parent = if self.subcharts.names.contains(map.key) { "Values" } else { map.key };
        if self.is_referenced(parent, key) {
            return None;
        }
        Some(suspect_move(map, index, target, self.sources))
    }

    /// Whether a template has `.PARENT.KEY`.
    pub(super) fn is_referenced(&self, parent: &str, key: &str) -> bool {
        let reference = format!(".{parent}.{key}");
        list_actions(self.rendering, self.sources).iter().any(|action| {
            action.split(&reference).skip(1).any(|rest| !rest.starts_with(char::is_alphanumeric))
        })
    }

    /// Suspects each text under a key that is a list elsewhere. A template cannot loop over it.
    pub(super) fn suspect_scalars(&self, suspicions: &mut Vec<Suspicion>) {
        for (&owner, keys) in &self.by_owner {
            for (&key, uses) in keys {
                let values = uses.entries.iter().map(|&(position, index)| {
                    (&self.maps[position], self.maps[position].pairs()[index].1)
                });
                let is_list =
                    values.clone().any(|(map, value)| map.tree.value(value) == NodeValue::Sequence)
                        || is_list_field(owner, key);
                for (map, value) in values {
                    if is_list && let NodeValue::String(text) = map.tree.value(value) {
                        let span = map.tree.span(value);
                        let correction = vec![Edit::new(span, Value::from([text]).to_string())];
                        suspicions.push(Suspicion::for_node(
                            map,
                            value,
                            InputMistakeKind::ScalarForList,
                            correction,
                        ));
                    }
                }
            }
        }
    }
}

/// Lists the maps that end directly above an entry, outermost first. An empty value counts as one.
pub(super) fn list_maps_above<'t>(maps: &[Map<'t>], position: usize, index: usize) -> Vec<Map<'t>> {
    let map = maps[position];
    let tree = map.tree;
    let mut above = Vec::new();
    let mut last: Option<(NodeId, NodeId)> =
        index.checked_sub(1).map(|previous| map.pairs()[previous]);
    while let Some((key, value)) = last {
        let node = tree.items(value).last().copied().unwrap_or(value);
        if tree.value(node) == NodeValue::Null {
            above.push(Map { node: key, key: tree.key(key), owner: tree.key(key), ..map });
        }
        if tree.target(node) != node || tree.value(node) != NodeValue::Mapping {
            break;
        }
        let inner = maps[position..].iter().find(|other| other.node == node);
        above.extend(inner);
        last = inner.and_then(|inner| inner.pairs().last().copied());
    }
    above
}

/// The node of `target` is a map, or a key without a value.
pub(super) fn suspect_move(
    map: &Map<'_>,
    index: usize,
    target: &Map<'_>,
    sources: &Sources,
) -> Suspicion {
    let tree = map.tree;
    let (key, value) = map.pairs()[index];
    let kind = InputMistakeKind::MisplacedKey {
        owner: target.key.to_owned(),
        is_too_deep: tree.span(target.node).start < tree.span(map.node).start,
    };
    // The key stays, in case it is right: without it, the other corrections might have no effect.
    let insertion =
        insert_entry(target, &format_entry(tree.key(key), &tree.to_json(value)), sources);
    Suspicion::for_entry(map, index, kind, vec![insertion])
}
