//! Tells whether a reference or its definition is the misspelled one.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_base::finding::NameCandidate;
use cpcap_base::model::spelling::{Typo, WordIndex, classify_typo};
use cpcap_base::model::version::Version;
use cpcap_base::yaml::{NodeId, NodeValue, Tree};

use super::definitions::Definition;

/// How often the names of the candidates occur.
#[derive(Default)]
pub(super) struct NameUses<'a> {
    /// By CloudProfile, with its projects and Shoots. `None` has the references to profiles.
    by_root: HashMap<(Option<ObjectId<'a>>, &'a str), usize>,
    by_object: HashMap<(ObjectId<'a>, &'a str), usize>,
    /// The words in the keys and values of each defining object.
    words: HashMap<ObjectId<'a>, WordIndex<'a>>,
}

impl<'a> NameUses<'a> {
    pub(super) fn count<'c>(
        candidates: impl Iterator<Item = &'c NameCandidate>,
        snapshot: &Snapshot<'a>,
    ) -> Self {
        let names: HashSet<&str> =
            candidates.flat_map(|candidate| [&*candidate.written, &*candidate.defined]).collect();
        let mut uses = Self::default();
        if names.is_empty() {
            return uses;
        }
        for &item in snapshot.objects() {
            let root = snapshot.list_lineage(item)[0].object_id();
            for name in list_texts(item).into_iter().filter(|text| names.contains(text)) {
                *uses.by_root.entry((Some(root), name)).or_default() += 1;
                *uses.by_object.entry((item.object_id(), name)).or_default() += 1;
            }
            *uses.by_root.entry((None, read_profile_reference(item))).or_default() += 1;
        }
        uses
    }

    /// Whether the evidence says that the reference in `item` is wrong.
    pub(super) fn blames_reference(
        &mut self,
        candidate: &NameCandidate,
        definition: &Definition<'a>,
        item: &DecodedObject<'_>,
    ) -> bool {
        let written = candidate.written.as_str();
        let defined = candidate.defined.as_str();
        if is_full_version(defined) != is_full_version(written) {
            return is_full_version(defined);
        }
        let typo = classify_typo(written, defined);
        let is_defined_word = self.has_known_word(defined, written, definition);
        // Next to `r6i.xlarge`, a missing `m5.xlarge` is no misspelling of `m5.large`.
        if self.has_known_word(written, defined, definition)
            && !(typo == Some(Typo::Case) && is_defined_word)
        {
            return false;
        }
        let root = definition.root.map(DecodedObject::object_id);
        let count = |name| self.by_root.get(&(root, name)).copied().unwrap_or_default();
        let in_definition = self
            .by_object
            .get(&(definition.object.object_id(), defined))
            .copied()
            .unwrap_or_default();
        // A typo in a profile is easily copied within it, so only other objects outvote a Shoot.
        let agreeing = match root {
            None => count(defined),
            Some(_) if std::ptr::addr_eq(item, definition.object) => {
                count(defined).saturating_sub(1)
            }
            Some(_) => count(defined).saturating_sub(in_definition),
        };
        let disagreeing = count(written).max(1);
        if agreeing >= disagreeing {
            return true;
        }
        // People drop a letter more often than they add one: `lrge` is the typo, on either side.
        let looks_mistyped = match typo {
            Some(Typo::Added) => return false,
            Some(Typo::Dropped | Typo::Case) => true,
            Some(_) => defined.starts_with(written),
            None => written.len() <= defined.len(),
        };
        let is_confirmed = is_defined_word || in_definition > 1 || agreeing > 0;
        if disagreeing == 1 {
            looks_mistyped || is_confirmed
        } else {
            looks_mistyped && is_confirmed
        }
    }

    /// Like [`WordIndex::has_known_word`], with the names in the profile.
    fn has_known_word(&mut self, name: &str, other: &str, definition: &Definition<'a>) -> bool {
        for object in [definition.object].into_iter().chain(definition.root) {
            let words = self.words.entry(object.object_id());
            if words
                .or_insert_with(|| WordIndex::new(list_texts(object)))
                .has_known_word(name, other)
            {
                return true;
            }
        }
        false
    }
}

/// Unlike `v1.35.2` and `135.2`, `1.35.2` is written as a profile has to write it.
fn is_full_version(text: &str) -> bool {
    !text.starts_with('v') && text.matches('.').count() >= 2 && Version::parse(text).is_some()
}

/// The name of a Shoot's profile, or of a NamespacedCloudProfile's parent.
fn read_profile_reference<'a>(item: &DecodedObject<'a>) -> &'a str {
    let spec = item.cursor().field("spec");
    let fields = [
        spec.field("parent").field("name"),
        spec.field("cloudProfile").field("name"),
        spec.field("cloudProfileName"),
    ];
    fields.into_iter().find_map(|field| field.optional_string().value).unwrap_or_default()
}

/// Lists the keys and values of an object's `spec`.
fn list_texts<'a>(item: &DecodedObject<'a>) -> Vec<&'a str> {
    let mut texts = Vec::new();
    if item.document.readable()
        && let Some(spec) = item.cursor().field("spec").node()
    {
        collect_texts(&item.document.tree, spec, &mut texts);
    }
    texts
}

/// An alias is no further use of a name, and is skipped.
fn collect_texts<'a>(tree: &'a Tree<'a>, node: NodeId, texts: &mut Vec<&'a str>) {
    if tree.target(node) != node {
        return;
    }
    match tree.value(node) {
        NodeValue::Mapping => {
            for (key, value) in tree.written_pairs(node) {
                texts.push(tree.key(*key));
                collect_texts(tree, *value, texts);
            }
        }
        NodeValue::Sequence => {
            for item in tree.items(node) {
                collect_texts(tree, *item, texts);
            }
        }
        _ => texts.push(tree.key(node)),
    }
}
