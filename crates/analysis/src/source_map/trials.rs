//! Tests guesses about an origin: it marks them, renders again, and looks where the markers arrive.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::rendering::MarkedOutput;
use cpcap_base::source::{Place, Span};
use cpcap_base::yaml::Tree;

use super::SourceMap;
use super::origins::OriginSearch;
use super::rendered_value::{RenderedValue, find_scalar_value};
use crate::probes::markers::render_marked_guesses;

/// A value is tried first, then its key, and then the entry that has it.
const MAX_LEVELS: usize = 3;

/// How much it may cost to find an origin.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effort {
    /// No render.
    Guess,
    /// The one render in which all strings are marked.
    Strings,
    /// Also renders that test guesses.
    Trials,
}

impl Effort {
    /// Only the findings of rules have an anchor. Other findings describe a change, whose diff shows the origin.
    pub(super) fn for_finding(finding: &Finding) -> Self {
        if finding.anchor.is_empty() { Self::Guess } else { Self::for_rule(finding) }
    }

    /// Correct input has notes too, and must stay fast.
    pub(super) fn for_rule(finding: &Finding) -> Self {
        if finding.severity == Severity::Note { Self::Strings } else { Self::Trials }
    }
}

#[derive(Clone, Copy)]
pub(super) struct FindingOrigin {
    pub place: Place,
    /// Whether the line only resembles the rendered text.
    pub is_guess: bool,
}

/// The guess that a render confirms, or else those that it refutes.
type Trial = Result<Place, Vec<Place>>;

impl<'s> SourceMap<'s> {
    /// Tests in one render the keys and the templates that spell out what the `findings` mark. If
    /// that render fails, each finding tests its own guesses later.
    pub fn try_together<'f>(&self, findings: impl IntoIterator<Item = &'f Finding>) {
        let mut guesses: BTreeMap<usize, BTreeSet<Place>> = BTreeMap::new();
        for finding in findings {
            if Effort::for_finding(finding) == Effort::Trials
                && let Some((position, _)) = self.sources.list_renderings(finding.place.file).next()
            {
                guesses.entry(position).or_default().extend(self.list_harmless_guesses(finding));
            }
        }
        for (position, guesses) in guesses {
            if guesses.len() > 1 {
                self.run_trial(position, &Vec::from_iter(guesses));
            }
        }
    }

    /// Leaves out the guesses whose marker would disturb others: on a value it may select another
    /// branch of a template, and on the key of a map it hides all that the map has.
    fn list_harmless_guesses(&self, finding: &Finding) -> Vec<Place> {
        let name = self.name_key(finding);
        let start = self.find_marked_scalar(finding.place, name);
        if self.find_probed_origin(finding.place, name).is_some() {
            return if is_about_key(finding) { self.list_literals(start) } else { Vec::new() };
        }
        let groups = self.search(start, self.find_outer(start).file, |search, path| {
            Some(self.list_guesses(start, search, path.last()?))
        });
        let mut guesses = groups.unwrap_or_default().concat();
        guesses.retain(|guess| {
            self.files.with_inner_tree(*guess, |tree| find_scalar_value(tree, *guess)).is_some()
        });
        guesses.extend(self.list_literals(start));
        guesses
    }

    fn list_literals(&self, place: Place) -> Vec<Place> {
        let outer = self.find_outer(place).file;
        let list =
            self.search(place, outer, |search, path| Some(search.list_literals(path.last()?)));
        list.unwrap_or_default()
    }

    /// A key stands for its value, unless it is the `name` that the finding is about.
    fn find_marked_scalar(&self, place: Place, name: &str) -> Place {
        if self.sources.slice(place) == name { place } else { self.find_value(place) }
    }

    /// Returns `None` if the rendering at `position` has no trials left.
    fn run_trial(&self, position: usize, guesses: &[Place]) -> Option<&'s MarkedOutput> {
        let rendering = &self.sources.renderings[position];
        let trials = self.sources.probes.as_deref()?.marked[position].trials.iter();
        trials
            .map(|trial| {
                trial.get_or_init(|| render_marked_guesses(rendering, self.sources, guesses))
            })
            .find(|trial| trial.guesses == guesses)
    }

    /// Returns the first guess that a render confirms, or else the best one that it does not refute.
    pub(super) fn find_tested_origin(
        &self,
        place: Place,
        name: &str,
        effort: Effort,
    ) -> Option<FindingOrigin> {
        let start = self.find_marked_scalar(place, name);
        let likely = self.trace(place);
        let mut refuted = Vec::new();
        let confirmed = self.search(start, self.find_outer(place).file, |search, path| {
            let scalar = path.last()?;
            for value in path.iter().rev().take(MAX_LEVELS) {
                let groups = self.list_guesses(place, search, value);
                // The name of an entry is not where one of its fields comes from.
                if !value.is_key && value.span != scalar.span && scalar.key == name {
                    refuted.extend(groups.concat());
                    continue;
                }
                // The renders so far may have the answer for a later group.
                for effort in [Effort::Strings, effort] {
                    for guesses in groups.iter().filter(|guesses| !guesses.is_empty()) {
                        match self.try_guesses(Place { span: value.span, ..place }, guesses, effort)
                        {
                            Ok(origin) => return Some(origin),
                            Err(tested) => refuted.extend(tested),
                        }
                    }
                }
                // An untested source of the value says more than the template that prints its key.
                if groups.iter().flatten().any(|guess| Some(*guess) == likely)
                    && likely.is_some_and(|likely| !refuted.contains(&likely))
                {
                    break;
                }
            }
            None
        });
        let is_overridden = |origin| self.has_overridden_value(origin, start);
        if let Some(place) = confirmed {
            return (!is_overridden(place)).then_some(FindingOrigin { place, is_guess: false });
        }
        let outer = self.find_outer(place);
        let only = self.search(outer, outer.file, |search, path| search.find_only(path.last()?));
        let origin = only
            .or(likely)
            .filter(|origin| !refuted.contains(origin) && !is_overridden(*origin))?;
        Some(FindingOrigin { place: origin, is_guess: only.is_none() })
    }

    /// Whether `origin` is the key of the `rendered` value, but has a value that does not arrive there.
    fn has_overridden_value(&self, origin: Place, rendered: Place) -> bool {
        let key = self.find_key(rendered).filter(|key| *key != rendered);
        let value = self.find_value(origin);
        key.is_some_and(|key| self.sources.slice(key) == self.sources.slice(origin))
            && value != origin
            && self.try_guesses(rendered, &[value], Effort::Strings) == Err(vec![value])
    }

    fn find_key(&self, place: Place) -> Option<Place> {
        let find = |tree: &Tree<'_>| Some(tree.span(*tree.locate(place.span.start)?.keys.last()?));
        Some(Place { span: self.files.with_tree(place, find)?, ..place })
    }

    /// Returns the place at which a template spells out the key at `place`, or that of the value there.
    pub(super) fn find_template_key(&self, place: Place, effort: Effort) -> Option<Place> {
        let key = self.find_key(place)?;
        self.try_guesses(key, &self.list_literals(key), effort).ok()
    }

    /// Returns the expression that a template prints after the key of the value at `place`.
    pub(super) fn find_expression(&self, place: Place, effort: Effort) -> Option<Place> {
        let key = self.find_template_key(place, effort)?;
        let template = self.sources.get(key.file);
        let line = template.line_span(template.line_index(key.span.start));
        let (_, rest) = template.slice(Span { start: key.span.end, ..line }).split_once(':')?;
        let span = Span::new(line.range().end - rest.trim_start().len(), line.range().end);
        rest.contains("{{").then_some(Place { span, ..key })
    }

    /// Lists the guesses in the data and those in the templates, in the order in which they are tried.
    fn list_guesses(
        &self,
        place: Place,
        search: &OriginSearch<'_, 's>,
        value: &RenderedValue<'_>,
    ) -> [Vec<Place>; 2] {
        let data = self.sources.list_renderings(place.file).flat_map(|(_, job)| &job.data);
        let mut groups = [search.list_equal(value, data), search.list_literals(value)];
        if value.is_key {
            groups.reverse();
        }
        groups
    }

    /// Tries all `guesses` together, and the first alone if that breaks the render.
    fn try_guesses(&self, place: Place, guesses: &[Place], effort: Effort) -> Trial {
        let Some(probes) = self.sources.probes.as_deref().filter(|_| !guesses.is_empty()) else {
            return Err(Vec::new());
        };
        let read = |marked: &'s MarkedOutput| {
            let arrivals =
                self.read_marked(place, marked, |probe| probe.list_arrivals(place.span))?;
            let is_tested = |guess: &Place| marked.places.contains_key(guess);
            let origin = guesses.iter().copied().find(|guess| arrivals.contains(guess));
            Some(
                origin.ok_or_else(|| guesses.iter().copied().filter(is_tested).collect::<Vec<_>>()),
            )
        };
        let mut result = Err(Vec::new());
        for (position, _) in self.sources.list_renderings(place.file) {
            let renders = &probes.marked[position];
            let render = |guesses: &[Place]| self.run_trial(position, guesses).and_then(read);
            let earlier = renders.trials.iter().filter_map(OnceLock::get);
            let mut trial = earlier
                .filter(|trial| guesses.iter().all(|guess| trial.guesses.contains(guess)))
                .find_map(read);
            let is_tried = trial.is_some();
            trial = trial.or_else(|| renders.strings.get().and_then(read));
            let is_open = match &trial {
                Some(Err(tested)) => !is_tried && tested.len() < guesses.len(),
                other => other.is_none(),
            };
            if is_open && effort == Effort::Trials {
                trial = render(guesses).or_else(|| render(&guesses[..1])).or(trial);
            }
            result = trial.unwrap_or(result);
            if result.is_ok() {
                break;
            }
        }
        result
    }
}

/// Whether the mistake is the name of a field, and not what the field holds.
pub(super) fn is_about_key(finding: &Finding) -> bool {
    finding.value.as_deref() == Some(finding.field.last_name())
}
