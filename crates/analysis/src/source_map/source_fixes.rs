//! Expresses the fix of a rendered value as an edit of what the user wrote.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::{Edit, Finding, Fix};
use cpcap_base::source::{FileId, Place, Source, Span};
use cpcap_base::yaml;

use super::SourceMap;
use super::rendered_value::QUOTES;
use super::trials::{Effort, FindingOrigin};
use crate::probes::markers::render_marked_strings;

/// What a fix may change in the values or in a patch.
#[derive(Clone, PartialEq, Eq)]
pub struct SourceFix {
    pub place: Place,
    /// What replaces the key or value. Without it, the entries of the map or list may change.
    pub text: Option<String>,
}

impl SourceMap<'_> {
    /// Adapts the fix of a finding in the output of a renderer to its origin, and returns what it
    /// changes there. A guess, a template and a computed value get no fix.
    pub fn trace_fix(&self, finding: &mut Finding) -> Option<SourceFix> {
        let place = finding.place;
        finding.fix.as_ref()?;
        let effort = Effort::for_rule(finding);
        let origin = self.find_place_origin(place, self.name_key(finding), effort)?;
        self.respell_fix(finding, origin);
        if !self.is_editable(place, origin)
            || self.explain_quotes(finding, Some(origin.place), effort).is_some()
        {
            return None;
        }
        let fix = finding.fix.as_ref()?;
        if self.find_edited_scalar(fix, place).is_some() {
            let Edit { span, text } = self.move_edit(fix, place, origin)?;
            return Some(SourceFix { place: Place { span, ..origin.place }, text: Some(text) });
        }
        let span = self.files.with_inner_tree(origin.place, |tree| {
            let location = tree.locate(origin.place.span.start)?;
            Some(tree.span(*location.collections.first().unwrap_or(&location.node)))
        })?;
        Some(SourceFix { place: Place { span, ..origin.place }, text: None })
    }

    /// Whether the fix of a finding cannot be made at its origin, or would change a correct reference.
    pub fn lacks_source_fix(&self, finding: &mut Finding) -> bool {
        let is_rendered = self.sources.list_renderings(finding.place.file).next().is_some();
        is_rendered && self.trace_fix(finding).is_none()
            || finding.fix.is_some() && self.explain_lost_entry(finding).is_some()
    }

    /// Lists the origins that another object may use as they are, so that `--fix` leaves them.
    /// `fixed` has the rendered manifests that get a fix from each origin.
    pub fn list_shared(&self, fixed: &BTreeMap<Place, BTreeSet<FileId>>) -> BTreeSet<Place> {
        let sources = self.sources;
        let Some(probes) = sources.probes.as_deref() else { return BTreeSet::new() };
        let mut fixed_texts = BTreeSet::new();
        for (&origin, files) in fixed {
            for (position, _) in files.iter().flat_map(|file| sources.list_renderings(*file)) {
                fixed_texts.insert((position, sources.slice(origin).trim_matches(QUOTES)));
            }
        }
        let is_shared = |origin: &Place| {
            let mut readers = (0..sources.renderings.len()).filter(|position| {
                sources.renderings[*position].data.iter().any(|data| data.file == origin.file)
            });
            // The search for the origin has rendered its own release with markers.
            let mut known = probes.marked.iter().filter_map(|renders| renders.strings.get());
            if known.any(|output| output.places.contains_key(origin)) {
                let users = readers.filter_map(|reader| {
                    let rendering = &sources.renderings[reader];
                    let output = render_marked_strings(rendering, sources, &probes.marked[reader]);
                    output.places.get(origin)
                });
                return users.sum::<usize>() > fixed[origin].len();
            }
            let text = sources.slice(*origin).trim_matches(QUOTES);
            readers.any(|reader| self.may_need(reader, text, fixed_texts.contains(&(reader, text))))
        };
        fixed.keys().copied().filter(is_shared).collect()
    }

    /// Guesses whether a rendering needs a `text` that takes no marker.
    fn may_need(&self, position: usize, text: &str, has_fix: bool) -> bool {
        let rendering = &self.sources.renderings[position];
        let objects = rendering.output.iter().map(|file| self.files.index(*file));
        let mut users = objects.filter(|object| object.mentions(text));
        if has_fix {
            // Kustomize can copy the text from a ConfigMap, which would change too.
            return !rendering.is_helm && users.any(|object| object.has_shared_values);
        }
        users.any(|object| !object.has_shared_values)
    }

    /// A renderer prints `535.10` as `535.1`, so quotes have to go around the written text.
    pub(super) fn respell_fix(&self, finding: &mut Finding, origin: FindingOrigin) {
        let Some([edit]) = finding.fix.as_mut().map(|fix| fix.edits.as_mut_slice()) else { return };
        let source = self.sources.get(finding.place.file);
        let rendered = source.slice(edit.span);
        if source.rendered_from().is_none() || edit.text != format!("\"{rendered}\"") {
            return;
        }
        let written = self.sources.slice(origin.place);
        if written.trim_matches(QUOTES) == rendered
            && (!origin.is_guess || self.sources.probes.is_none())
        {
            return;
        }
        if !origin.is_guess && have_same_value(written, rendered) {
            edit.text = format!("\"{written}\"");
            finding.help = Some(format!("write `{}`", edit.text));
        } else {
            finding.help = Some("put the value in quotes where it is defined".to_owned());
        }
    }

    /// Repeats a fix of one key or value in the input that has the same text.
    pub(super) fn move_edit(&self, fix: &Fix, place: Place, origin: FindingOrigin) -> Option<Edit> {
        let (span, edit) = self.find_edited_scalar(fix, place)?;
        let rendered = self.sources.get(place.file);
        let source = self.sources.get(origin.place.file);
        let target = narrow_to_last_key(source, origin.place.span, rendered.slice(span));
        let written = source.slice(target);
        let value = written.trim_matches(QUOTES);
        let before = rendered.slice(Span { end: edit.span.start, ..span });
        let after = rendered.slice(Span { start: edit.span.end, ..span });
        let mut text = [before, &edit.text, after].concat();
        let is_same = rendered.slice(span).trim_matches(QUOTES) == value
            || text.trim_matches(QUOTES) == value;
        // A renderer chooses its own quotes, so they change only if the fix is about them.
        if text.starts_with(QUOTES) == rendered.slice(span).starts_with(QUOTES) {
            let plain = text.trim_matches(QUOTES);
            if let Some(quote) = written.chars().next().filter(|first| QUOTES.contains(first)) {
                text = format!("{quote}{plain}{quote}");
            } else if is_plain_string(plain) {
                text = plain.to_owned();
            }
        }
        (is_same && text != written && self.is_editable(place, origin))
            .then(|| Edit::new(target, text))
    }

    /// Returns the key or value that a fix changes, if it changes nothing else.
    fn find_edited_scalar<'f>(&self, fix: &'f Fix, place: Place) -> Option<(Span, &'f Edit)> {
        let [edit] = fix.edits.as_slice() else { return None };
        // A finding can mark a part of a value, such as its unit.
        let locate = |tree: &yaml::Tree<'_>| Some(tree.span(tree.locate(place.span.start)?.node));
        let span = self.files.with_tree(place, locate)?;
        let is_word = |text: &str| !text.is_empty() && !text.contains('\n') && !text.contains(": ");
        let old = self.sources.get(place.file).slice(span);
        (span.contains(edit.span) && is_word(old) && (span != edit.span || is_word(&edit.text)))
            .then_some((span, edit))
    }

    fn is_editable(&self, place: Place, origin: FindingOrigin) -> bool {
        let mut inputs =
            self.sources.list_renderings(place.file).flat_map(|(_, rendering)| &rendering.data);
        !origin.is_guess && inputs.any(|data| data.file == origin.place.file)
    }
}

/// A JSON patch has a `key` at the end of its path.
fn narrow_to_last_key(source: &Source, span: Span, key: &str) -> Span {
    let written = source.slice(span).trim_end_matches(QUOTES);
    let is_path = written.trim_start_matches(QUOTES).starts_with('/');
    match written.strip_suffix(key) {
        Some(parent) if is_path && parent.ends_with('/') => {
            let start = span.range().start + parent.len();
            Span::new(start, start + key.len())
        }
        _ => span,
    }
}

/// Whether a text needs no quotes, even in a flow collection.
fn is_plain_string(text: &str) -> bool {
    yaml::reads_as_string(text) && !text.contains([',', '[', ']', '{', '}'])
}

fn have_same_value(one: &str, other: &str) -> bool {
    let [one, other] =
        [one, other].map(|text| yaml::read(text).first().and_then(yaml::YamlDocument::to_json));
    one.zip(other).is_some_and(|(one, other)| {
        one == other || one.is_number() && one.as_f64() == other.as_f64()
    })
}
