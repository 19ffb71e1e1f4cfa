//! Finds the changes that can weaken the check.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::probes::list_data_files;
use cpcap_base::config::file::NAME;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileChange, Place, Sources};
use cpcap_compare::changed_files::PolicyChange;
use cpcap_linter::suppress::{SuppressionIndex, SuppressionScope};

use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::repository::split_path;

/// Reports the changed configuration files other than those that were compared, since each one
/// applies to the commands that run in its directory.
pub(crate) fn find_nested_configs(
    loader: &ManifestLoader<'_>,
    compared: Revisions<Option<&str>>,
) -> Vec<PolicyChange> {
    let Some(base) = loader.base else {
        return Vec::new();
    };
    let mut changes = Vec::new();
    if let Revisions { old: Some(old), new: Some(new) } = compared
        && old != new
    {
        let description = format!("applies in place of {}", loader.display_name(old));
        changes.push(PolicyChange { file: loader.display_name(new), description });
    }
    for path in loader.head.changed_files(base) {
        if split_path(path).1 == NAME && compared.iter().all(|file| *file != Some(path)) {
            let verb = match (base.contains(path), loader.head.contains(path)) {
                (false, _) => "added",
                (_, false) => "removed",
                _ => "changed",
            };
            let description = format!(
                "{verb} a configuration file, which applies when cpcap runs in its directory"
            );
            changes.push(PolicyChange { file: loader.display_name(path), description });
        }
    }
    changes
}

/// Reports the suppression comments and annotations that the base does not have.
pub(crate) fn find_added_suppressions(
    landscape: &LandscapeManifests,
    sources: &Sources,
) -> Vec<PolicyChange> {
    let mut old = landscape.old.clone();
    let mut new = landscape.new.clone();
    // A comment in values or in a patch also suppresses the findings of what is rendered from it.
    for input in list_data_files(sources) {
        match sources.change_of(input.file) {
            Some(FileChange::After { old: file }) if !new.contains(&input) => {
                old.push(InputFile { file, fault: None });
                new.push(input);
            }
            Some(FileChange::Added) if !new.contains(&input) => new.push(input),
            _ => {}
        }
    }
    let mut existing = HashMap::new();
    for (key, _) in list_suppressions(&old, &new, sources) {
        *existing.entry(key).or_insert(0) += 1;
    }
    let mut changes = Vec::new();
    for (key, place) in list_suppressions(&new, &old, sources) {
        match existing.get_mut(&key) {
            Some(count) if *count > 0 => *count -= 1,
            _ => {
                let source = sources.get(place.file);
                changes.push(PolicyChange {
                    file: source.name().to_owned(),
                    description: format!(
                        "added the suppression `{}` in line {}",
                        source.slice(place.span).trim(),
                        source.position(place.span.start).line
                    ),
                });
            }
        }
    }
    changes
}

/// Lists the suppressions in the files that `others` lacks, each with what it applies to.
fn list_suppressions(
    files: &[InputFile],
    others: &[InputFile],
    sources: &Sources,
) -> Vec<([String; 3], Place)> {
    let shared: HashSet<_> = others.iter().map(|input| input.file).collect();
    let paths: HashSet<&str> = others.iter().map(|input| sources.get(input.file).path()).collect();
    let mut files = files.to_vec();
    files.retain(|input| {
        !shared.contains(&input.file) && sources.get(input.file).text().contains("cpcap")
    });
    let files = parse_files(sources, &files);
    let objects = Landscape::new(&files);
    let index = SuppressionIndex::new(files.iter(), objects.items.iter(), sources);
    let suppressions = index.all.into_iter().filter(|suppression| suppression.fault.is_none());
    suppressions
        .map(|suppression| {
            let source = sources.get(suppression.place.file);
            let scope = match &suppression.reach {
                SuppressionScope::Line(line) => {
                    let text =
                        source.slice(source.line_span((*line).min(source.line_starts().len() - 1)));
                    text.split('#').next().unwrap_or_default().trim().to_owned()
                }
                SuppressionScope::File => String::new(),
                SuppressionScope::Object { subject, .. } => subject.qualified().clone(),
            };
            // A renamed file keeps its suppressions.
            let path = Some(source.path()).filter(|path| paths.contains(path)).unwrap_or_default();
            let text = source.slice(suppression.place.span).trim();
            ([path.to_owned(), scope, text.to_owned()], suppression.place)
        })
        .collect()
}
