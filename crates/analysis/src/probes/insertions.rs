//! Finds the place at which a template inserts values so that its output is no longer YAML. Helm
//! names only a line of that output.

use cpcap_base::finding::Edit;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{FileId, Place, Sources, Span};

use super::question::{Questioner, Scope};

/// A correct chart has hardly any suspects.
const MAX_TRIALS: usize = 3;

pub enum InsertionMistake {
    /// The entries are indented less than their key. Contains the correct width.
    TooShallow(usize),
    /// A list or map is printed in Go syntax. Contains the function that converts it.
    Unconverted(&'static str),
}

/// Returns the value or the call of `indent` whose correction makes a failing chart render.
pub fn find_broken_insertion(
    rendering: &Rendering,
    sources: &Sources,
) -> Option<(Place, InsertionMistake)> {
    if !rendering.is_helm {
        return None;
    }
    let suspects = rendering.inputs.iter().flat_map(|file| list_suspects(*file, sources));
    let mut questioner = Questioner::new(rendering, sources);
    suspects.take(MAX_TRIALS).find(|(place, mistake)| {
        let written = sources.slice(*place);
        let correction = match mistake {
            InsertionMistake::TooShallow(width) => {
                format!("{}{width}", written.trim_end_matches(|last: char| last.is_ascii_digit()))
            }
            InsertionMistake::Unconverted(function) => format!("{written} | {function}"),
        };
        // Subcharts can share a template through links.
        let text = sources.get(place.file).text();
        let copies = rendering.inputs.iter().filter(|file| sources.get(**file).text() == text);
        let edits = copies.map(|file| (*file, Edit::new(place.span, &correction)));
        questioner.ask(edits.collect(), Scope::AllObjects).outcome.is_different()
    })
}

fn list_suspects(file: FileId, sources: &Sources) -> Vec<(Place, InsertionMistake)> {
    let text = sources.get(file).text();
    let starts = text.match_indices("{{").map(|(start, _)| start);
    let suspects = starts.filter_map(|start| suspect_action(text, start));
    suspects.map(|(span, mistake)| (Place { file, span }, mistake)).collect()
}

/// Suspects the action at `start`, if it provides the lines below a key.
fn suspect_action(text: &str, start: usize) -> Option<(Span, InsertionMistake)> {
    let before = &text[..start];
    let column = find_key_column(before)?;
    let (action, _) = text[start..].split_once("}}")?;
    let commands: Vec<&str> = action.trim_matches(['{', '-']).split('|').map(str::trim).collect();
    let locate = |command: &str| {
        let offset = start + action.rfind(command)?;
        Some(Span::new(offset, offset + command.len()))
    };
    let width = match commands.last()?.split_once(' ') {
        Some(("indent" | "nindent", width)) => width.parse::<usize>().ok(),
        _ => None,
    };
    if width.is_some_and(|width| width < column) {
        return Some((locate(commands.last()?)?, InsertionMistake::TooShallow(column + 2)));
    }
    let (value, function) = match commands[..] {
        [value, _] if width.is_some() => (value, "toYaml"),
        [value] if before.trim_end_matches(' ').ends_with('\n') => (value, "toJson"),
        _ => return None,
    };
    let is_path = value.starts_with(['.', '$']) && !value.contains(' ');
    is_path.then_some((locate(value)?, InsertionMistake::Unconverted(function)))
}

/// Returns the column of the key with which a text ends.
fn find_key_column(text: &str) -> Option<usize> {
    let line = text.trim_end().strip_suffix(':')?.rsplit('\n').next()?;
    Some(line.len() - line.trim_start_matches([' ', '-']).len())
}
