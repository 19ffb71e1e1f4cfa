//! Lets the renderer decide about suspicions. All those of a source share each render.

use std::collections::{BTreeMap, HashSet};

use super::output::{Difference, Output, Scalar, has_word};
use super::reading::InputReader;
use super::suspicions::{HIDDEN_KEY, Suspicion, hide_key};
use super::vocabulary::{collect_template_words, is_quantity};
use crate::base::finding::Edit;
use crate::base::sort::StableSort as _;
use crate::base::source::rendering::{InputMistake, InputMistakeKind, Rendering};
use crate::base::source::{FileId, Place, Sources};

/// The number of renders for the suspicions of one source. The origins of its findings take one more.
const MAX_RENDERS: usize = 3;

/// The further renders of one source.
struct Prober<'s> {
    rendering: &'s Rendering,
    sources: &'s Sources,
    renders: usize,
}

/// The suspicions whose correction changes a Gardener object.
#[derive(Default)]
struct Effective {
    suspicions: Vec<Suspicion>,
    /// The first object that changes, before and after.
    correction: Option<(String, String)>,
}

pub(super) fn find_mistakes(sources: &Sources) -> Vec<InputMistake> {
    let mut reader = InputReader::new(sources);
    let mut probers = Vec::new();
    let mut effective = Vec::new();
    for rendering in sources.renderings.iter() {
        let mut prober = Prober { rendering, sources, renders: 0 };
        let mut suspicions = reader.list_new_suspicions(rendering);
        suspicions.retain(|suspicion| suspicion.kind != InputMistakeKind::ScalarForList);
        effective.push(prober.select_effective(suspicions));
        probers.push(prober);
    }
    // A key is unread only if no release that uses its file reads it.
    let mut keys = BTreeMap::new();
    for suspicion in effective.iter().flat_map(|effective| &effective.suspicions) {
        if suspicion.is_about_unread_text() {
            keys.insert(suspicion.place, suspicion);
        }
    }
    let read: HashSet<Place> =
        probers.iter_mut().flat_map(|prober| prober.list_read(&keys)).collect();
    let mut mistakes = Vec::new();
    for (rendering, Effective { suspicions, mut correction }) in effective.into_iter().enumerate() {
        // The correction of a key that is right would blame its effects on the mistakes.
        if suspicions.iter().any(|suspicion| read.contains(&suspicion.place)) {
            correction = None;
        }
        for Suspicion { place, kind, .. } in suspicions {
            if !read.contains(&place) {
                mistakes.push(InputMistake {
                    place,
                    kind,
                    rendering,
                    correction: correction.take(),
                });
            }
        }
    }
    mistakes
}

/// Returns the mistake without which a failing source renders.
pub(crate) fn explain_failure(rendering: &Rendering, sources: &Sources) -> Option<InputMistake> {
    let mut prober = Prober { rendering, sources, renders: 0 };
    let mut suspicions = InputReader::new(sources).list_new_suspicions(rendering);
    // Without an output to compare with, many keys look unread. The renders go to the best suspicions.
    let words = collect_template_words(rendering, sources);
    suspicions.stable_sort_by_key(|suspicion| {
        let key = sources.get(suspicion.place.file).slice(suspicion.place.span);
        let is_copied = is_move(suspicion) && !words.contains(key);
        (suspicion.is_about_unread_text(), is_move(suspicion), is_copied)
    });
    let mut candidates = suspicions
        .into_iter()
        .filter(|suspicion| suspicion.kind != InputMistakeKind::ChangedNumber);
    let Suspicion { place, kind, .. } = candidates.find(|suspicion| {
        prober
            .render_corrected(std::slice::from_ref(suspicion))
            .is_some_and(|output| !output.objects.is_empty())
    })?;
    Some(InputMistake { place, kind, rendering: 0, correction: None })
}

impl Prober<'_> {
    fn render(&mut self, edits: Vec<(FileId, Edit)>) -> Option<Output> {
        if edits.is_empty() || self.renders == MAX_RENDERS {
            return None;
        }
        self.renders += 1;
        Output::render(self.rendering, self.sources, edits)
    }

    fn render_corrected(&mut self, suspicions: &[Suspicion]) -> Option<Output> {
        let mut edits = Vec::new();
        for suspicion in suspicions {
            edits.extend(
                suspicion.correction.iter().map(|edit| (suspicion.place.file, edit.clone())),
            );
        }
        self.render(edits)
    }

    fn select_effective(&mut self, mut suspicions: Vec<Suspicion>) -> Effective {
        let count = suspicions.len();
        let corrected = self.render_corrected(&suspicions).or_else(|| {
            // These are the boldest corrections, and so the likeliest to break a template or patch.
            suspicions.retain(|suspicion| !is_move(suspicion) && !is_target(suspicion));
            if suspicions.len() < count { self.render_corrected(&suspicions) } else { None }
        });
        let Some(corrected) = corrected else {
            return Effective::default();
        };
        let original = Output::original(self.rendering, self.sources);
        let difference = Difference::between(&original.objects, &corrected.objects);
        // A switch such as `enabled` is not printed. It explains a difference that nothing else does.
        if !difference.is_empty()
            && !suspicions.iter().any(|suspicion| has_effect(suspicion, &difference))
        {
            suspicions.retain(is_switch);
            if suspicions.windows(2).any(|pair| pair[0].kind != pair[1].kind) {
                suspicions.clear();
            }
        } else {
            suspicions.retain(|suspicion| has_effect(suspicion, &difference));
        }
        let mut correction = None;
        if original.objects.len() == corrected.objects.len() {
            correction = original
                .objects
                .into_iter()
                .zip(corrected.objects)
                .find(|(before, after)| before != after);
        }
        Effective { suspicions, correction }
    }

    /// Returns those of the `keys` in its inputs that the source reads, or may read.
    fn list_read(&mut self, keys: &BTreeMap<Place, &Suspicion>) -> Vec<Place> {
        let mut read = Vec::new();
        let mut open = Vec::new();
        for (place, key) in keys {
            match self.rendering.data.iter().find(|data| data.file == place.file) {
                Some(data) if data.charts.iter().all(|chart| self.is_rendered(chart)) => {
                    open.push(*key);
                }
                Some(_) => read.push(*place),
                None => {}
            }
        }
        while let Some(hidden) =
            self.render(open.iter().map(|key| (key.place.file, hide_key(key.place.span))).collect())
        {
            let original = Output::original(self.rendering, self.sources);
            let objects = Difference::between(&original.objects, &hidden.objects);
            let others = Difference::between(&original.others, &hidden.others);
            let known = read.len();
            let is_missed = |key: &mut &Suspicion| {
                let name = format!("{HIDDEN_KEY}{}", key.place.span.start);
                has_values(&objects.removed, key)
                    || has_values(&others.removed, key)
                    || hidden.objects.iter().any(|text| has_word(text, &name))
            };
            read.extend(open.extract_if(.., is_missed).map(|key| key.place));
            // Other objects can have random values, such as passwords, but no random number of them.
            if objects.is_empty() && others.removed.len() == others.added.len() {
                return read;
            }
            if read.len() == known {
                break;
            }
        }
        read.extend(open.iter().map(|key| key.place));
        read
    }

    fn is_rendered(&self, chart: &str) -> bool {
        self.sources.renderings.iter().any(|rendering| rendering.target == chart)
    }
}

/// The target of a patch counts, because it switches the patch on.
fn is_switch(suspicion: &Suspicion) -> bool {
    is_target(suspicion) || !suspicion.values.is_empty() && suspicion.values.iter().all(is_boolean)
}

fn is_target(suspicion: &Suspicion) -> bool {
    matches!(suspicion.kind, InputMistakeKind::UnmatchedTarget { .. })
}

fn is_boolean(value: &Scalar) -> bool {
    matches!(&*value.text, "true" | "false")
}

/// Whether one of `scalars` prints a value of the suspicion. `true` is too common to count under another key.
fn has_values(scalars: &[Scalar], suspicion: &Suspicion) -> bool {
    suspicion.values.iter().any(|value| {
        scalars.iter().any(|scalar| {
            has_word(&scalar.text, &value.text) && (!is_boolean(value) || scalar.key == value.key)
        })
    })
}

fn has_effect(suspicion: &Suspicion, difference: &Difference) -> bool {
    if suspicion.kind != InputMistakeKind::ChangedNumber {
        return has_values(&difference.added, suspicion);
    }
    // The spelling matters in a text, but not where Gardener reads a number.
    let mut restored =
        difference.added.iter().filter(|scalar| has_word(&scalar.text, &suspicion.values[0].text));
    restored.any(|new| {
        let is_changed = |old: &Scalar| {
            old.key == new.key && old.text != new.text && (old.is_string || old.key == "version")
        };
        !is_quantity(&new.key) && difference.removed.iter().any(is_changed)
    })
}

fn is_move(suspicion: &Suspicion) -> bool {
    matches!(suspicion.kind, InputMistakeKind::MisplacedKey { .. })
}
