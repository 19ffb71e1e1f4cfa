//! Proposes repairs for a name that the input spells in two ways.
//!
//! A definition and its references must agree, but the finding may be at either. So the other uses of
//! both spellings decide which one is the mistake.

use std::cell::OnceCell;
use std::collections::HashMap;

use cpcap_analysis::Snapshot;

use super::proposal::{Basis, Proposal, find_suggestion, read_name};
use cpcap_base::finding::{Finding, Repair};
use cpcap_base::model::spelling::{Typo, WordIndex, classify_typo};
use cpcap_base::source::Place;
use cpcap_base::yaml::NodeKind;
use cpcap_edit::replace_name;

/// A key or value in the input.
#[derive(Clone, Copy)]
struct Occurrence<'a> {
    text: &'a str,
    place: Place,
    /// Whether it is in a file that is linted. The others are taken to be right.
    is_linted: bool,
}

/// One way to write a name.
#[derive(Clone, Copy)]
struct Spelling<'a> {
    first: Occurrence<'a>,
    count: usize,
}

/// The keys and values of the linted objects and of the profiles in their context.
pub(super) struct Spellings<'s, 'a> {
    snapshot: &'s Snapshot<'a>,
    index: OnceCell<SpellingIndex<'a>>,
    words: OnceCell<WordIndex<'a>>,
}

/// The different spellings, in the order in which they first occur.
#[derive(Default)]
struct SpellingIndex<'a> {
    spellings: Vec<Spelling<'a>>,
    positions: HashMap<&'a str, usize>,
}

impl<'a> SpellingIndex<'a> {
    fn add(&mut self, occurrence: Occurrence<'a>) {
        let position = *self.positions.entry(occurrence.text).or_insert(self.spellings.len());
        match self.spellings.get_mut(position) {
            Some(spelling) => spelling.count += 1,
            None => self.spellings.push(Spelling { first: occurrence, count: 1 }),
        }
    }
}

impl<'s, 'a> Spellings<'s, 'a> {
    pub(super) fn new(snapshot: &'s Snapshot<'a>) -> Self {
        Self { snapshot, index: OnceCell::new(), words: OnceCell::new() }
    }

    /// Proposes to change the only other spelling of a finding's name, unless that is evidently right.
    pub(super) fn propose_definitions(&self, index: usize, finding: &Finding) -> Vec<Proposal> {
        let Some(name) = read_name(finding.place, self.snapshot.sources) else {
            return Vec::new();
        };
        let count = self.count(name);
        let mut others = self.list_similar(name, find_suggestion(finding));
        // If `eu-west-1a` and `eu-west-1b` both continue `eu-west-1`, neither is a typo of it.
        let is_completion = |other: &Spelling<'_>| other.first.text.starts_with(name);
        if others.iter().filter(|other| is_completion(other)).count() > 1 {
            others.retain(|other| !is_completion(other));
        }
        // One `gardenlinx` does not outvote several `gardenlinux`.
        if count == 1 && others.iter().any(|other| other.count > 1) {
            return Vec::new();
        }
        others.retain(|other| {
            other.count == 1 && other.first.is_linted && !self.is_typo_of(name, count, other)
        });
        let mut proposals = Vec::new();
        for other in &others {
            if let Some(repair) = self.replace(other.first.place, other.first.text, name) {
                proposals.push(Proposal {
                    finding: index,
                    repair,
                    basis: Basis::MisspelledDefinition,
                });
            }
        }
        proposals
    }

    /// Proposes to change each name that a finding marks to its more common spelling.
    pub(super) fn propose_references(&self, index: usize, finding: &Finding) -> Vec<Proposal> {
        let labels = finding.related.iter().map(|label| label.place);
        let places = [finding.place].into_iter().chain(labels);
        places
            .filter(|place| self.is_linted(*place))
            .filter_map(|place| self.propose_reference(index, place))
            .collect()
    }

    fn propose_reference(&self, index: usize, place: Place) -> Option<Proposal> {
        let name = read_name(place, self.snapshot.sources)?;
        let others = self.list_similar(name, None);
        let other = others.iter().max_by_key(|other| other.count)?;
        if other.count < self.count(name) {
            return None;
        }
        let repair = self.replace(place, name, other.first.text)?;
        let basis = Basis::MisspelledReference(other.first.place);
        Some(Proposal { finding: index, repair, basis })
    }

    /// Whether a finding marks a name, and points to the same name at the same level above it.
    pub(super) fn marks_repeated_name(&self, finding: &Finding) -> bool {
        let sources = self.snapshot.sources;
        let describe = |place: Place| {
            Some((
                place.file,
                read_name(place, sources)?,
                sources.get(place.file).position(place.span.start).column,
            ))
        };
        let first = finding.related.first().filter(|label| label.place < finding.place);
        first
            .and_then(|first| describe(first.place))
            .is_some_and(|first| Some(first) == describe(finding.place))
    }

    pub(super) fn propose_renaming(
        &self,
        index: usize,
        finding: &Finding,
        name: &str,
    ) -> Option<Proposal> {
        let written =
            read_name(finding.place, self.snapshot.sources).filter(|written| *written != name)?;
        Some(Proposal {
            finding: index,
            repair: self.replace(finding.place, written, name)?,
            basis: Basis::MissingValue,
        })
    }

    /// Whether a finding marks a name that occurs once, and is a typo away from another one.
    pub(super) fn marks_typo(&self, finding: &Finding) -> bool {
        read_name(finding.place, self.snapshot.sources)
            .is_some_and(|name| self.count(name) == 1 && !self.list_similar(name, None).is_empty())
    }

    /// Whether `name`, which occurs `count` times, is evidently a misspelling of `other`.
    fn is_typo_of(&self, name: &str, count: usize, other: &Spelling<'_>) -> bool {
        let correct = other.first.text;
        let typo = classify_typo(name, correct);
        if self.has_known_word(name, correct) {
            false
        } else if self.has_known_word(correct, name) {
            // `xlarge` is as much a word as `large`.
            typo != Some(Typo::Added)
        } else {
            // `balnced` is a typo of `balanced`. With `balanecd`, either side may be swapped.
            let is_shortened = correct.starts_with(name) || typo == Some(Typo::Dropped);
            count == 1 && (is_shortened || matches!(typo, None | Some(Typo::Case)))
        }
    }

    fn has_known_word(&self, name: &str, other: &str) -> bool {
        let texts = self.index().spellings.iter().map(|spelling| spelling.first.text);
        self.words.get_or_init(|| WordIndex::new(texts)).has_known_word(name, other)
    }

    /// Lists the spellings that are one typo away from `name`, and the `suggested` one. A replaced
    /// character more often makes another name, as in `eu-west-1a` and `eu-west-1b`.
    fn list_similar(&self, name: &str, suggested: Option<&str>) -> Vec<Spelling<'a>> {
        let is_similar = |text: &str| {
            Some(text) == suggested
                || classify_typo(name, text).is_some_and(|typo| typo != Typo::Replaced)
        };
        self.index()
            .spellings
            .iter()
            .filter(|spelling| is_similar(spelling.first.text))
            .copied()
            .collect()
    }

    fn count(&self, name: &str) -> usize {
        let index = self.index();
        index.positions.get(name).map_or(0, |position| index.spellings[*position].count)
    }

    fn is_linted(&self, place: Place) -> bool {
        self.snapshot.input.files().iter().any(|file| file.file == place.file)
    }

    fn replace(&self, place: Place, old: &str, new: &str) -> Option<Repair> {
        let text = self.snapshot.sources.get(place.file).text();
        Some(Repair { file: place.file, edits: vec![replace_name(text, place.span, old, new)?] })
    }

    fn index(&self) -> &SpellingIndex<'a> {
        self.index.get_or_init(|| index_spellings(self.snapshot))
    }
}

fn index_spellings<'a>(snapshot: &Snapshot<'a>) -> SpellingIndex<'a> {
    let linted = snapshot.input.items.iter().map(|item| (item, !item.source.is_stored()));
    let context = snapshot.context.items.iter().filter(|item| !item.is_shoot());
    let mut objects: Vec<_> = linted.chain(context.map(|item| (item, false))).collect();
    // The objects of a List share their document.
    objects.dedup_by_key(|(item, _)| (item.file, item.document.index));
    let mut index = SpellingIndex::default();
    for (item, is_linted) in objects {
        let tree = &item.document.tree;
        for id in tree.ids() {
            let node = tree.node(id);
            if let NodeKind::Scalar { text, .. } = node.kind {
                let place = Place { file: item.file, span: node.span };
                index.add(Occurrence { text, place, is_linted });
            }
        }
    }
    index
}
