//! Lets the renderer decide about suspicions.
//!
//! All those of a source are tried together. If that changes something, they are split until each
//! has an outcome of its own.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::Edit;
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::rendering::{
    DataExtent, InputMistake, InputMistakeKind, MarkedRenders, Rendering,
};
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_base::yaml;

use super::markers::render_marked_strings;
use super::outcome::Outcome;
use super::question::{Answer, Questioner, Scope, read_output};
use super::reading::list_new_suspicions;
use super::suspicions::{Suspicion, hide_key};
use super::texts::is_object;
use super::vocabulary::collect_template_words;

/// The renders of a source that its corrections leave for hiding the keys.
const RENDERS_FOR_HIDING: usize = 3;
/// A source that fails may be slow to do so, and already has the renderer's own message.
const MAX_FAILURE_TRIALS: usize = 6;

/// Equal suspicions, such as one typo in many entries. They share an outcome.
type Group = Vec<Suspicion>;

/// The edits with which a question is asked.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trial {
    /// Does the correction change a profile or Shoot?
    Correct,
    /// Does any object depend on the text as it is written?
    Hide,
}

/// Finds the groups for which a trial has an effect.
struct Search<'q, 's> {
    questioner: &'q mut Questioner<'s>,
    marked: &'q MarkedRenders,
    trial: Trial,
    effective: Vec<(Group, Answer)>,
    undecided: Vec<Suspicion>,
}

impl<'q, 's> Search<'q, 's> {
    fn run(
        questioner: &'q mut Questioner<'s>,
        marked: &'q MarkedRenders,
        trial: Trial,
        mut suspicions: Vec<Suspicion>,
    ) -> Self {
        suspicions.stable_sort_by_key(Suspicion::rank);
        let keyed = suspicions.into_iter().map(|suspicion| (suspicion.identity.clone(), suspicion));
        let groups = group_by_key(keyed).into_iter().map(|(_, group)| group).collect();
        let mut search =
            Self { questioner, marked, trial, effective: Vec::new(), undecided: Vec::new() };
        search.examine(groups, false);
        search
    }

    /// Returns whether the groups have no effect together. `has_effect` is set if that is known already.
    fn examine(&mut self, mut groups: Vec<Group>, has_effect: bool) -> bool {
        if groups.is_empty() {
            return true;
        }
        if !has_effect || groups.len() == 1 {
            let answer = self.ask(&groups);
            let count = groups.len();
            match &answer.outcome {
                Outcome::Same => return true,
                Outcome::Undetermined => {
                    self.undecided.extend(groups.into_iter().flatten());
                    return false;
                }
                Outcome::Different(changed) if self.trial == Trial::Correct => {
                    for group in &mut groups {
                        group.retain_mut(|suspicion| suspicion.may_explain(changed));
                    }
                    groups.retain(|group| !group.is_empty());
                    if groups.len() > 1 {
                        groups.retain(|group| !group.iter().all(|key| self.is_read(key)));
                    }
                }
                Outcome::Different(_) | Outcome::Broken => {}
            }
            if count == 1 {
                self.effective.extend(groups.pop().map(|group| (group, answer)));
                return false;
            }
            // The difference may have come from a scalar that arrives as it is written.
            if groups.len() < count {
                self.examine(groups, false);
                return false;
            }
        }
        let second = groups.split_off(groups.len() / 2);
        let is_first_harmless = self.examine(groups, false);
        self.examine(second, is_first_harmless);
        false
    }

    /// Whether a string below a key reaches an object. One render shows that for all keys, and the
    /// origins of findings need it too.
    fn is_read(&self, key: &Suspicion) -> bool {
        let Questioner { rendering, sources, .. } = *self.questioner;
        let entry = Place { span: key.extent, ..key.place };
        // An alias takes a string to an object, whatever its key is called.
        let may_have_anchor = sources.slice(entry).contains('&');
        let objects = || render_marked_strings(rendering, sources, self.marked).objects.values();
        key.is_about_unread_text()
            && entry != key.place
            && !may_have_anchor
            && objects().any(|object| object.has_arrival(entry))
    }

    fn ask(&mut self, groups: &[Group]) -> Answer {
        let suspicions = groups.iter().flatten();
        match self.trial {
            Trial::Correct if self.questioner.renders_left <= RENDERS_FOR_HIDING => {
                Answer { outcome: Outcome::Undetermined, output: Vec::new() }
            }
            Trial::Correct => {
                self.questioner.ask(list_corrections(suspicions), Scope::GardenerObjects)
            }
            Trial::Hide => {
                let edits = suspicions.map(|key| (key.place.file, hide_key(key.place.span)));
                self.questioner.ask(edits.collect(), Scope::AllObjects)
            }
        }
    }
}

fn list_corrections<'a>(suspicions: impl Iterator<Item = &'a Suspicion>) -> Vec<(FileId, Edit)> {
    let mut edits = Vec::new();
    for suspicion in suspicions {
        edits.extend(suspicion.correction.iter().map(|edit| (suspicion.place.file, edit.clone())));
    }
    edits
}

/// A key whose correction has an effect.
struct UnreadKey {
    suspicion: Suspicion,
    /// Whether it is in an input of Kustomize.
    is_built: bool,
}

pub(super) fn find_mistakes(sources: &Sources, marked: &[MarkedRenders]) -> Vec<InputMistake> {
    let mut questioners = Vec::new();
    let mut mistakes = Vec::new();
    let mut undecided = Vec::new();
    let mut keys = BTreeMap::new();
    for (position, rendering) in sources.renderings.iter().enumerate() {
        let mut questioner = Questioner::new(rendering, sources);
        let mut suspicions = list_new_suspicions(rendering, sources);
        suspicions.retain(|suspicion| suspicion.kind != InputMistakeKind::ScalarForList);
        let search = Search::run(&mut questioner, &marked[position], Trial::Correct, suspicions);
        let Search { effective, undecided: open, .. } = search;
        undecided.extend(open.iter().map(|suspicion| (suspicion.place, position)));
        // A correction that keeps the source from rendering is wrong.
        for (group, answer) in effective {
            if !answer.outcome.is_different() {
                continue;
            }
            let mut correction = find_correction(&questioner, &answer, &group);
            for suspicion in group {
                mistakes.push(InputMistake {
                    place: suspicion.place,
                    kind: suspicion.kind.clone(),
                    rendering: position,
                    correction: correction.take(),
                });
                if suspicion.is_about_unread_text() {
                    let data = rendering.data.iter().find(|data| data.file == suspicion.place.file);
                    let is_built = data
                        .is_some_and(|data| !rendering.is_helm && data.extent == DataExtent::Input);
                    keys.insert(suspicion.place, UnreadKey { suspicion, is_built });
                }
            }
        }
        questioners.push(questioner);
    }
    // A key is unread only if no release that uses its file reads it.
    let mut read = BTreeSet::new();
    let mut open = BTreeSet::new();
    for (questioner, marked) in questioners.iter_mut().zip(marked) {
        let own = list_own_keys(questioner, &keys, &mut read);
        let search = Search::run(questioner, marked, Trial::Hide, own);
        read.extend(search.effective.iter().flat_map(|(group, _)| group).map(|key| key.place));
        open.extend(search.undecided.iter().map(|key| key.place));
    }
    mistakes.retain(|mistake| !read.contains(&mistake.place));
    let unconfirmed = mistakes.extract_if(.., |mistake| open.contains(&mistake.place));
    undecided.extend(unconfirmed.map(|mistake| (mistake.place, mistake.rendering)));
    undecided.retain(|(place, _)| {
        !read.contains(place) && mistakes.iter().all(|known| known.place != *place)
    });
    undecided.sort_unstable();
    for (rendering, places) in
        group_by_key(undecided.into_iter().map(|(place, rendering)| (rendering, place)))
    {
        let kind = InputMistakeKind::Unchecked { count: places.len() };
        mistakes.push(InputMistake { place: places[0], kind, rendering, correction: None });
    }
    mistakes
}

/// Lists the `keys` in the inputs of a source. Those that a chart may read which was not rendered count as `read`.
fn list_own_keys(
    questioner: &Questioner<'_>,
    keys: &BTreeMap<Place, UnreadKey>,
    read: &mut BTreeSet<Place>,
) -> Vec<Suspicion> {
    let renderings = &questioner.sources.renderings;
    let is_rendered =
        |chart: &String| renderings.iter().any(|rendering| rendering.target == *chart);
    let mut own = Vec::new();
    for (place, key) in keys {
        let Some(data) = questioner.rendering.data.iter().find(|data| data.file == place.file)
        else {
            continue;
        };
        // A build copies the values and patches in a deployer's object, but does not read them.
        if !key.is_built && !questioner.rendering.is_helm && data.extent == DataExtent::Input {
            continue;
        }
        if !data.charts.iter().all(is_rendered) {
            read.insert(*place);
        } else if !read.contains(place) {
            own.push(key.suspicion.clone());
        }
    }
    own
}

/// Returns the first profile or Shoot that a group changes, before and after its correction.
fn find_correction(
    questioner: &Questioner<'_>,
    answer: &Answer,
    group: &Group,
) -> Option<(String, String)> {
    let original = read_output(questioner.rendering, questioner.sources);
    if original.len() != answer.output.len() {
        return None;
    }
    let has_object = |text: &str| yaml::read(text).iter().any(|document| is_object(&document.tree));
    let pairs = original.iter().zip(&answer.output);
    let (before, mut after) = pairs
        .filter(|(before, after)| before != after && has_object(before))
        .map(|(before, after)| (before, questioner.volatile.restore(before, after)))
        .find(|(before, after)| *before != after)?;
    for scalar in group.iter().filter_map(|suspicion| suspicion.scalar.as_ref()) {
        after = after.replace(&scalar.substitute, &scalar.written);
    }
    Some((before.clone(), after))
}

/// Returns the mistake without which a failing source renders.
pub fn explain_failure(rendering: &Rendering, sources: &Sources) -> Option<InputMistake> {
    let mut suspicions = list_new_suspicions(rendering, sources);
    suspicions.retain(|suspicion| suspicion.scalar.is_none());
    // Without an output to compare with, many keys look unread. The renders go to the best suspicions.
    let words = collect_template_words(rendering, sources);
    suspicions.stable_sort_by_key(|suspicion| {
        let key = sources.slice(suspicion.place);
        let is_move = matches!(suspicion.kind, InputMistakeKind::MisplacedKey { .. });
        (suspicion.is_about_unread_text(), is_move, is_move && !words.contains(key))
    });
    let mut questioner = Questioner::new(rendering, sources);
    let keyed = suspicions.into_iter().map(|suspicion| (suspicion.identity.clone(), suspicion));
    let mut renders = |group: &[Suspicion]| {
        questioner
            .ask(list_corrections(group.iter()), Scope::GardenerObjects)
            .outcome
            .is_different()
    };
    let mut groups = group_by_key(keyed).into_iter().take(MAX_FAILURE_TRIALS);
    let (_, mut group) = groups.find(|(_, group)| renders(group))?;
    // An overridden value can have the same mistake.
    while group.len() > 1 && renders(&group[1..]) {
        group.remove(0);
    }
    let Suspicion { place, kind, .. } = group.swap_remove(0);
    Some(InputMistake { place, kind, rendering: 0, correction: None })
}
