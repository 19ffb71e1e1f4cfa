//! A Helm template decides whether a value is rendered in quotes, whatever the values file has.

use cpcap_base::finding::Finding;
use cpcap_base::source::Place;

use super::SourceMap;
use super::rendered_value::QUOTES;
use super::trials::Effort;

impl SourceMap<'_> {
    /// Returns the help for a finding that quotes would fix, if they must change in the template.
    /// `origin` is the source of the rendered value.
    pub(super) fn explain_quotes(
        &self,
        finding: &Finding,
        origin: Option<Place>,
        effort: Effort,
    ) -> Option<String> {
        let sources = self.sources;
        let [edit] = finding.fix.as_ref()?.edits.as_slice() else {
            return None;
        };
        let rendered = sources.get(finding.place.file).slice(edit.span);
        let needs_quotes = edit.text.starts_with(QUOTES);
        let value = rendered.trim_matches(QUOTES);
        if edit.text.trim_matches(QUOTES) != value || rendered.starts_with(QUOTES) == needs_quotes {
            return None;
        }
        let file = self.find_template(finding.place)?;
        let expression = self.find_expression(finding.place, effort);
        let location = match expression {
            Some(place) => sources.place_of(place),
            None => sources.get(file).name().to_owned(),
        };
        // Whether the value has quotes where it is defined, if that is known.
        let is_quoted = origin.and_then(|origin| {
            let text = sources.get(origin.file).text();
            let start = origin.span.start as usize;
            let written = text.get(start..)?.trim_start_matches(QUOTES);
            let has_quotes = text[start..].starts_with(QUOTES) || text[..start].ends_with(QUOTES);
            written.starts_with(value).then_some(has_quotes)
        });
        let is_literal = origin.is_some_and(|origin| origin.file == file) && is_quoted.is_some();
        let advice = if needs_quotes {
            format!("add `| quote` in {location}, which renders the value without quotes")
        } else {
            format!(
                "remove the quotes or `| quote` in {location}, which renders the value in quotes"
            )
        };
        if is_quoted == Some(needs_quotes) {
            return Some(advice);
        }
        // `toYaml` and literals keep the quotes as they are written.
        if is_literal {
            return None;
        }
        let expression = expression.map(|place| sources.slice(place))?;
        let adds_quotes = expression.starts_with(QUOTES) || expression.contains("quote");
        let keeps_type = expression.contains("toYaml") || expression.contains("toJson");
        if keeps_type || adds_quotes == needs_quotes {
            None
        } else if needs_quotes && is_quoted.is_some() {
            Some(format!("write `{}`, and {advice}", edit.text))
        } else {
            Some(advice)
        }
    }
}
