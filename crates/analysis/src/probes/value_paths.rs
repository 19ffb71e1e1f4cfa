//! Suspects the values that lack a part of their path: the key of a subchart, `global`, or the levels that dots stand for.

use cpcap_base::source::rendering::InputMistakeKind;

use super::edits::merge_at;
use super::keys::{GLOBAL, Keys};
use super::maps::Map;
use super::suspicions::Suspicion;

impl Keys<'_> {
    pub(super) fn suspect_path(&self, position: usize, index: usize) -> Option<Suspicion> {
        let map = &self.maps[position];
        let (key, value) = map.pairs()[index];
        let key = map.tree.key(key);
        // An alias reads the value, whatever its key is.
        if map.tree.anchor(value).is_some() {
            return None;
        }
        let (kind, path) = self.find_levels(map, key).or_else(|| self.find_owner(map, key))?;
        let correction = merge_at(map, &path, map.tree.to_json(value), self.sources)?;
        Some(Suspicion::for_entry(map, index, kind, vec![correction]))
    }

    /// Splits a key such as `limits.maxNodesTotal`, which only `--set` would.
    fn find_levels<'k>(
        &self,
        map: &Map<'_>,
        key: &'k str,
    ) -> Option<(InputMistakeKind, Vec<&'k str>)> {
        let (first, _) = key.split_once('.')?;
        let path: Vec<&str> = key.split('.').collect();
        let is_name =
            |part: &&str| part.starts_with(char::is_alphabetic) && !part.contains(['/', ' ', ':']);
        let is_path = path.iter().all(is_name)
            && (self.template_words.contains(first)
                || self.subcharts.names.contains(first)
                || self.is_expected(map.owner, first))
            && path.iter().skip(1).any(|part| {
                self.template_words.contains(part) || self.is_expected(path[path.len() - 2], part)
            });
        is_path.then_some((InputMistakeKind::DottedKey, path))
    }

    /// Finds the key below which a key of the top level is read.
    fn find_owner<'k>(
        &'k self,
        map: &Map<'_>,
        key: &'k str,
    ) -> Option<(InputMistakeKind, Vec<&'k str>)> {
        if map.parent.is_some() || map.is_list_item || !map.owner.is_empty() || key == GLOBAL {
            return None;
        }
        let subcharts = self.subcharts;
        if subcharts.names.contains(key) {
            return None;
        }
        if let Some(alias) = subcharts.find_alias(key) {
            return Some((
                InputMistakeKind::AliasedSubchart { alias: alias.to_owned() },
                vec![alias],
            ));
        }
        let owner = if !map.is_default && self.is_only_global(key) {
            GLOBAL
        } else if subcharts.parent_words.contains(key) {
            return None;
        } else {
            self.find_subchart(map, key)?
        };
        let kind = InputMistakeKind::MisplacedKey { owner: owner.to_owned(), is_too_deep: false };
        Some((kind, vec![owner, key]))
    }

    fn is_only_global(&self, key: &str) -> bool {
        self.template_words.contains(GLOBAL)
            && self.template_words.contains(key)
            && self.is_referenced(GLOBAL, key)
            && !self.is_referenced("Values", key)
    }

    /// Chooses a subchart that reads a key, or `global`. One that the file has values for, and that lacks the key there, comes first.
    fn find_subchart(&self, map: &Map<'_>, key: &str) -> Option<&str> {
        let mut candidates = Vec::new();
        let is_global =
            !self.subcharts.names.is_empty() && !map.is_default && self.is_referenced(GLOBAL, key);
        for name in
            self.subcharts.names.iter().map(String::as_str).chain(is_global.then_some(GLOBAL))
        {
            let chart = self.subcharts.aliases.get(name).map_or(name, String::as_str);
            let has_default = self.maps.iter().any(|other| {
                other.is_default && other.parent.is_none() && other.owner == chart && other.has(key)
            });
            let values = map.tree.get(map.node, name);
            if (has_default
                || name == GLOBAL
                || self.template_words.contains(key) && self.is_referenced("Values", key))
                && values.is_none_or(|values| map.tree.get(values.value, key).is_none())
            {
                // A key that has lost its indentation follows the values of its subchart.
                let start = values.map(|values| map.tree.span(values.key).start);
                let own = map.tree.get(map.node, key).map(|entry| map.tree.span(entry.key).start);
                let preceding = if start < own { start } else { None };
                candidates.push((preceding, start.is_some(), has_default, name));
            }
        }
        candidates.into_iter().max().map(|(.., name)| name)
    }
}
