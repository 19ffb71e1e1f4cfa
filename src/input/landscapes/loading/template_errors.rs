//! Finds the line of a template that an error of Helm names.

use crate::base::coverage::UNRENDERED;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::source::rendering::Rendering;
use crate::base::source::{Place, Sources, Span};
use crate::host::process::ProcessError;
use crate::input::landscapes::error::RenderError;

/// Returns a finding at the last position in the error, which is that of the innermost template.
pub(super) fn report_template_line(
    error: &RenderError,
    rendering: &Rendering,
    sources: &Sources,
) -> Option<Finding> {
    let RenderError::Renderer("helm", ProcessError::Failed(output)) = error else { return None };
    let mut words = output.rsplit([' ', '\n', '(', ')']);
    let place = words.find_map(|word| find_place(word, rendering, sources))?;
    let message = "Helm fails in this line of the template";
    let finding =
        Finding::without_rule(UNRENDERED.name, Severity::Error, Origin::Input, place, message);
    let help =
        "see Helm's error; if the template is correct, a value that it reads is missing or wrong";
    Some(Finding { help: Some(help.to_owned()), ..finding })
}

/// Reads `CHART/templates/FILE:LINE`. An error in the rendered YAML has no such line.
fn find_place(position: &str, rendering: &Rendering, sources: &Sources) -> Option<Place> {
    let mut parts = position.split(':');
    let name = parts.next().filter(|name| name.contains("/templates/"))?;
    let line: usize = parts.next()?.parse().ok()?;
    // Helm starts the path with the name of the chart, and not with its directory.
    let (_, in_chart) = name.split_once('/')?;
    let chart = rendering.target.trim_start_matches('.');
    let suffix = format!("/{chart}/{in_chart}").replace("//", "/");
    let templates =
        rendering.inputs.iter().filter(|file| sources.get(**file).path().ends_with(&suffix));
    let file = *templates.min_by_key(|file| sources.get(**file).path().len())?;
    let source = sources.get(file);
    if !(1..=source.text().lines().count()).contains(&line) {
        return None;
    }
    let span = source.line_span(line - 1);
    let text = source.slice(span);
    let indentation = text.len() - text.trim_start().len();
    Some(Place { file, span: Span::at(span.range().start + indentation) })
}
