//! Chooses the line in a renderer's inputs that a rendered value comes from.

use std::path::Path;

use cpcap_base::source::rendering::{DataExtent, DataFile};
use cpcap_base::source::{FileChange, FileId, Place, Source, Span};

use super::files::FileCache;
use super::guesses::{Guess, SAME_KEY_SCORE, list_in_file, rank_guesses};
use super::index::SourceScalar;
use super::rendered_value::{QUOTES, RenderedValue, Word};

/// Shorter values are too common to be recognized under a different key, or as part of another.
const MIN_DISTINCTIVE_LENGTH: usize = 5;
const SAME_TEXT_SCORE: i32 = 6;
/// How many changed lines of a file that cannot be parsed are searched for a value.
const MAX_SEARCHED_LINES: usize = 1000;

/// How many guesses one render tests.
const MAX_GUESSES: usize = 64;

/// The inputs of one rendered object.
pub(super) struct OriginSearch<'c, 's> {
    files: &'c FileCache<'s>,
    /// In order of precedence, as far as that is known.
    inputs: Vec<FileId>,
    /// The Helm template that produces the object.
    pub template: Option<FileId>,
}

impl<'c, 's> OriginSearch<'c, 's> {
    pub(super) fn new(
        files: &'c FileCache<'s>,
        rendered: &Source,
        inputs: &[FileId],
        value: &RenderedValue<'_>,
    ) -> Self {
        let path = |file: FileId| files.sources.get(file).path();
        let mut inputs = files.select_inputs(inputs, value);
        // The entry file comes first, and later values files override earlier ones.
        if let Some(others) = inputs.get_mut(1..) {
            others.reverse();
        }
        let template = find_template(rendered, &inputs, files);
        if let Some(template) = template
            && let Some((chart, _)) = path(template).rsplit_once("/templates/")
        {
            let directory = format!("{chart}/templates/");
            // A subchart does not see the values of its siblings.
            let is_sibling = |other: &str| {
                other != chart
                    && Path::new(other).parent().is_some_and(|parent| {
                        parent.ends_with("charts") && Some(parent) == Path::new(chart).parent()
                    })
            };
            if files.sources.find_helm_origin(rendered).is_some_and(|origin| {
                origin.starts_with("/charts/") && path(template).ends_with(origin)
            }) {
                inputs.retain(|file| {
                    !path(*file).strip_suffix("/values.yaml").is_some_and(is_sibling)
                });
            }
            inputs.retain(|file| {
                *file == template
                    || !path(*file).starts_with(&directory)
                    || path(*file).ends_with(".tpl")
            });
        }
        Self { files, inputs, template }
    }

    fn list_origins(&self, value: &RenderedValue<'_>) -> Vec<Guess> {
        let mut origins = Vec::new();
        let mut has_manifest = false;
        for &file in &self.inputs {
            let index = self.files.index(file);
            has_manifest |= index.object_names.contains(&value.object_name);
            for mut origin in list_in_file(file, &index, value) {
                origin.has_same_key &= !self.is_chart_metadata(file);
                origins.push(origin);
            }
        }
        origins.retain(|origin| !origin.fit.is_in_other_kind);
        origins
            .retain(|origin| origin.is_edited || !(has_manifest && origin.fit.is_in_other_object));
        origins
    }

    /// Lists the scalars outside the templates that have the text of `value`, most likely first.
    /// Of `data`, only the objects of deployers are not among the inputs.
    pub(super) fn list_equal<'d>(
        &self,
        value: &RenderedValue<'_>,
        data: impl Iterator<Item = &'d DataFile>,
    ) -> Vec<Place> {
        let mut files = self.inputs.clone();
        files.extend(data.filter(|data| data.extent != DataExtent::Input).map(|data| data.file));
        files.retain(|file| !self.is_template(*file) && !self.is_chart_metadata(*file));
        let list = |file: FileId| list_in_file(file, &self.files.index(file), value);
        let places = rank_guesses(files.into_iter().map(list)).into_iter().map(|guess| guess.place);
        let is_line = |place: &Place| !self.files.sources.slice(*place).contains('\n');
        places.filter(is_line).take(MAX_GUESSES).collect()
    }

    /// Lists the places at which the templates spell out `value`. A file of helpers is no YAML
    /// document, so this reads the text.
    pub(super) fn list_literals(&self, value: &RenderedValue<'_>) -> Vec<Place> {
        let is_boundary = |letter: char| letter.is_whitespace() || "\"',[]{}".contains(letter);
        let mut places = Vec::new();
        for &file in self.inputs.iter().filter(|file| self.is_template(**file)) {
            let text = self.files.sources.get(file).text();
            for (start, word) in text.match_indices(value.text).filter(|_| !value.text.is_empty()) {
                let span = Span::new(start, start + word.len());
                let before = &text[..start];
                let after = text[span.range().end..].trim_start_matches(QUOTES);
                let ends = if value.is_key {
                    after.starts_with(':')
                } else {
                    after.chars().next().is_none_or(is_boundary)
                };
                if ends
                    && before.chars().next_back().is_none_or(is_boundary)
                    && before.rfind("{{") <= before.rfind("}}")
                {
                    places.push(Place { file, span });
                }
            }
        }
        places.truncate(MAX_GUESSES);
        places
    }

    fn is_template(&self, file: FileId) -> bool {
        self.template == Some(file) || self.files.sources.get(file).path().ends_with(".tpl")
    }

    /// Returns the only scalar of the inputs that has the text of `value`. A short text also needs its key.
    pub(super) fn find_only(&self, value: &RenderedValue<'_>) -> Option<Place> {
        match self.list_origins(value)[..] {
            [only]
                if (only.has_same_key || value.text.len() >= MIN_DISTINCTIVE_LENGTH)
                    && !only.fit.is_in_other_item =>
            {
                Some(only.place)
            }
            _ => None,
        }
    }

    /// Returns the most likely origin. If the change edits the value, that is on a changed line.
    pub(super) fn find_likely(&self, value: &RenderedValue<'_>, is_edited: bool) -> Option<Guess> {
        let is_distinctive = value.text.len() >= MIN_DISTINCTIVE_LENGTH;
        let origins = self.list_origins(value).into_iter().filter(|origin| {
            is_edited && origin.is_edited
                || !origin.fit.is_in_other_item
                    && (origin.has_same_key || is_distinctive || origin.fit.score > 0)
        });
        origins.rev().max_by_key(|origin| origin.rank(is_edited))
    }

    /// Returns the changed line that most likely causes an edit of `value`, which a template
    /// computes, or which a switch or a patch adds or removes. The inputs are the new ones.
    pub(super) fn guess_edit(&self, value: &RenderedValue<'_>) -> Option<Place> {
        let rated = self.rate_edits(value);
        let related = rated.filter(|(score, _)| *score > 0);
        let first_line = |file: &FileId| self.find_changed_line(*file, value);
        // A new chart version accompanies many changes, and causes few.
        let others = self.inputs.iter().filter(|file| !self.is_chart_metadata(**file));
        related
            .map(|(_, place)| place)
            .or_else(|| self.template.as_ref().and_then(first_line))
            .or(rated.map(|(_, place)| place))
            .or_else(|| others.chain(&self.inputs).find_map(first_line))
    }

    /// Returns the added or deleted scalar that fits best, with its score.
    fn rate_edits(&self, value: &RenderedValue<'_>) -> Option<(i32, Place)> {
        let sources = self.files.sources;
        let mut best: Option<(i32, Place)> = None;
        for &file in self.inputs.iter().filter(|file| !self.is_chart_metadata(**file)) {
            let old = match sources.change_of(file) {
                Some(FileChange::After { old }) => Some(old),
                Some(_) => None,
                None => continue,
            };
            for revision in std::iter::once(file).chain(old) {
                let index = self.files.index(revision);
                let rated = index.find_edited(value).filter_map(|scalar| {
                    let fit = index.rate(scalar, value);
                    if fit.is_in_other_kind || fit.is_in_other_item {
                        return None;
                    }
                    let text = sources.get(revision).slice(scalar.span);
                    Some((fit.score + rate_resemblance(scalar, text, value), scalar.span))
                });
                for (score, span) in rated {
                    if best.is_some_and(|(known, _)| known >= score) {
                        continue;
                    }
                    let lines = self.files.lines(revision);
                    let span = if revision == file {
                        Some(lines.narrow(span))
                    } else {
                        lines.find_replacement(span, sources.get(file))
                    };
                    best = span.map(|span| (score, Place { file, span })).or(best);
                }
            }
        }
        best
    }

    /// Returns a changed line of a file, preferably one that mentions `value`.
    fn find_changed_line(&self, file: FileId, value: &RenderedValue<'_>) -> Option<Place> {
        let lines = self.files.lines(file);
        let source = self.files.sources.get(file);
        let mentioning = |word: &str| {
            let mut spans = lines.lines().take(MAX_SEARCHED_LINES);
            spans.find(|span| source.slice(*span).contains(word))
        };
        let span = mentioning(value.key).or_else(|| mentioning(value.text));
        let span = span.or_else(|| lines.lines().next())?;
        Some(Place { file, span })
    }

    fn is_chart_metadata(&self, file: FileId) -> bool {
        self.files.sources.get(file).path().ends_with("/Chart.yaml")
    }
}

fn rate_resemblance(scalar: &SourceScalar, written: &str, value: &RenderedValue<'_>) -> i32 {
    let written = written.trim_matches(['"', '\'']);
    let is_part = written.len() >= MIN_DISTINCTIVE_LENGTH && value.text.contains(written);
    let is_patch_path = written.starts_with('/') && written.rsplit('/').next() == Some(value.key);
    let has_same_text = scalar.text == Word::new(value.text) || is_part || is_patch_path;
    SAME_TEXT_SCORE * i32::from(has_same_text)
        + SAME_KEY_SCORE * i32::from(scalar.key == Some(Word::new(value.key)))
}

/// Finds the template that Helm names in the comment `# Source: CHART/templates/FILE`.
fn find_template(rendered: &Source, inputs: &[FileId], files: &FileCache<'_>) -> Option<FileId> {
    let name = rendered.text().lines().next()?.strip_prefix("# Source: ")?;
    let suffix = &name[name.find("/templates/")?..];
    let path = |file: &FileId| files.sources.get(*file).path();
    let templates = inputs.iter().copied().filter(|file| path(file).ends_with(suffix));
    // A chart and its dependency may have templates of the same name.
    templates.max_by_key(|file| {
        let pairs = path(file).rsplit('/').zip(name.rsplit('/'));
        pairs.take_while(|(left, right)| left == right).count()
    })
}

pub(super) fn start_of(file: FileId) -> Place {
    Place { file, span: Span::at(0) }
}
