//! Finds the line of a template that an error of Helm names.

use cpcap_base::finding::Finding;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{FileId, Place, Sources, Span};
use cpcap_host::process::ProcessError;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{list_at, parse_documents, string_at};
use crate::repository::split_path;

/// Returns a finding at the last position in the error, which is that of the innermost template.
pub(super) fn report_template_line(
    error: &RenderError,
    rendering: &Rendering,
    sources: &Sources,
) -> Option<Finding> {
    let RenderError::Renderer("helm", ProcessError::Failed(output)) = error else { return None };
    let mut words = output.rsplit([' ', '\n', '(', ')']);
    let place = words.find_map(|word| find_place(word, output, rendering, sources))?;
    let message = "Helm fails in this line of the template";
    let help =
        "see Helm's error; if the template is correct, a value that it reads is missing or wrong";
    Some(Finding::for_failed_render(place, message, help.to_owned()))
}

/// Reads `CHART/templates/FILE:LINE`, or the position in a text for `tpl`. An error in the rendered
/// YAML has neither.
fn find_place(
    position: &str,
    output: &str,
    rendering: &Rendering,
    sources: &Sources,
) -> Option<Place> {
    let mut parts = position.split(':');
    let name = parts.next()?;
    let line: usize = parts.next()?.parse().ok()?;
    let file = match name {
        "gotpl" => find_quoted_file(output, rendering, sources)?,
        _ => find_template(name, rendering, sources)?,
    };
    let source = sources.get(file);
    if !(1..=source.text().lines().count()).contains(&line) {
        return None;
    }
    let span = source.line_span(line - 1);
    let text = source.slice(span);
    let indentation = text.len() - text.trim_start().len();
    Some(Place { file, span: Span::at(span.range().start + indentation) })
}

fn find_template(name: &str, rendering: &Rendering, sources: &Sources) -> Option<FileId> {
    let in_subchart = &name[name.find("/templates/")?..];
    let path = |file: &FileId| sources.get(*file).path();
    let list = |suffix: &str| {
        Vec::from_iter(rendering.inputs.iter().copied().filter(|file| path(file).ends_with(suffix)))
    };
    // Helm starts the path with the name of the chart, and not with its directory.
    let (_, in_chart) = name.split_once('/')?;
    let chart = rendering.target.trim_start_matches('.');
    let exact = list(&format!("/{chart}/{in_chart}").replace("//", "/"));
    if let Some(file) = exact.into_iter().min_by_key(|file| path(file).len()) {
        return Some(file);
    }
    // A subchart can be in another directory, and have an alias.
    let alias = split_path(name.strip_suffix(in_subchart)?).1;
    let metadata =
        list("/Chart.yaml").into_iter().flat_map(|file| parse_documents(sources.get(file).text()));
    let mut dependencies = metadata.flat_map(|chart| list_at(&chart, "/dependencies").to_vec());
    let aliased = dependencies.find(|dependency| dependency["alias"] == alias);
    let subchart = aliased.as_ref().map_or(alias, |dependency| string_at(dependency, "/name"));
    let mut templates = list(in_subchart);
    templates.retain(|file| {
        let directory = path(file).strip_suffix(in_subchart).unwrap_or_default();
        let mut charts = list(&format!("{directory}/Chart.yaml")).into_iter();
        charts.any(|file| {
            parse_documents(sources.get(file).text()).iter().any(|chart| chart["name"] == subchart)
        })
    });
    templates.pop()
}

/// Finds the file that Helm quotes as the text for `tpl`. Some words of the quotation are masked.
fn find_quoted_file(output: &str, rendering: &Rendering, sources: &Sources) -> Option<FileId> {
    let (_, quotation) = output.split_once(" \"").filter(|_| output.contains("tpl"))?;
    let quotation = quotation.replace("\\n", " ");
    let quoted: Vec<&str> = quotation.split_whitespace().map(trim_quotes).collect();
    let is_quoted = |file: &FileId| {
        let text = sources.get(*file).text();
        let words: Vec<&str> = text.split_whitespace().map(trim_quotes).collect();
        let agrees = |(one, other): (&&str, &&str)| one == other || one.contains(['*', '\\']);
        text.contains("{{")
            && quoted.windows(words.len()).any(|window| window.iter().zip(&words).all(agrees))
    };
    rendering
        .inputs
        .iter()
        .copied()
        .filter(is_quoted)
        .max_by_key(|file| sources.get(*file).text().len())
}

fn trim_quotes(word: &str) -> &str {
    word.trim_matches(['"', ':'])
}
