//! Shows the findings of rendered objects in the files that the user edits.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use super::LintOutcome;
use crate::analysis::source_map::SourceMap;
use crate::base::finding::{Finding, FindingCause};
use crate::base::sort::StableSort as _;
use crate::base::source::rendering::Rendering;
use crate::base::source::{Embedding, FileId, Place, Sources};

struct Moved {
    finding: Finding,
    /// The place in the rendered text.
    from: Place,
}

/// Moves each finding to its origin. Marks the inputs whose other lines must not be quoted.
pub(crate) fn move_to_origins(outcome: &mut LintOutcome, sources: &mut Sources) {
    if outcome.files.iter().all(|file| sources.get(*file).rendered_from().is_none()) {
        return;
    }
    let wrapped = list_wrapped_inputs(&outcome.findings, sources);
    let findings = std::mem::take(&mut outcome.findings);
    let mut moved = move_findings(findings, sources);
    link_repetitions(&mut moved);
    let mut files: HashSet<FileId> = outcome.files.iter().copied().collect();
    let mut users = HashMap::new();
    let mut affected: HashMap<Place, HashSet<String>> = HashMap::new();
    for Moved { finding, .. } in &moved {
        affected.entry(finding.place).or_default().insert(finding.subject.qualified());
    }
    for Moved { mut finding, from } in moved {
        let key = (finding.place.file, finding.subject.kind.clone());
        let objects = *users.entry(key).or_insert_with(|| count_objects(&finding, sources));
        if finding.place.file != from.file && objects > 1 {
            // `--fix` changes a line that several releases share only if each of them needs that.
            let uses_file =
                |rendering: &&Arc<Rendering>| rendering.inputs.contains(&finding.place.file);
            let releases = sources.renderings.iter().filter(uses_file).count();
            if affected[&finding.place].len() < objects.min(releases) {
                finding.fix = None;
            }
            finding.message +=
                &format!(" (in {} {})", finding.subject.kind(), finding.subject.qualified());
        }
        if files.insert(finding.place.file) {
            outcome.files.push(finding.place.file);
        }
        outcome.findings.push(finding);
    }
    outcome.recount();
    for file in wrapped {
        sources.mark_confidential(file);
    }
}

/// Lists the inputs of the reported manifests that a Secret or ConfigMap wraps.
fn list_wrapped_inputs(findings: &[Finding], sources: &Sources) -> BTreeSet<FileId> {
    let mut inputs = BTreeSet::new();
    for finding in findings {
        for place in finding.related.iter().map(|label| label.place).chain([finding.place]) {
            let source = sources.get(place.file);
            if matches!(source.embedding, Some(Embedding::Text)) {
                inputs.extend(source.rendered_from().unwrap_or_default());
            }
        }
    }
    inputs
}

/// Returns the findings in the order of their origins. Those of several landscapes can become equal.
fn move_findings(findings: Vec<Finding>, sources: &Sources) -> Vec<Moved> {
    let map = SourceMap::new(sources);
    let mut seen = HashSet::new();
    let mut moved = Vec::new();
    for mut finding in findings {
        let from = finding.place;
        map.relocate_finding(&mut finding);
        if seen.insert((
            finding.rule,
            finding.place,
            finding.subject.qualified(),
            finding.field_and_message(),
        )) {
            moved.push(Moved { finding, from });
        }
    }
    // What the renderer has lost comes first, because it may explain what is wrong with its output.
    let mistaken: HashSet<FileId> = sources
        .probes
        .iter()
        .flat_map(|probes| probes.list_confirmed())
        .map(|mistake| mistake.place.file)
        .collect();
    moved.stable_sort_by_key(|Moved { finding, from, .. }| {
        let Place { file, span } = finding.place;
        (!mistaken.contains(&file), file, from.file != file, span.start)
    });
    moved
}

/// A line that several objects share is one mistake, so the first of its findings stands for the others.
fn link_repetitions(moved: &mut [Moved]) {
    let mut firsts = HashMap::new();
    for index in 0..moved.len() {
        let finding = &moved[index].finding;
        if finding.cause.is_some() {
            continue;
        }
        let first = *firsts
            .entry((finding.rule, finding.place, finding.field.pattern(), finding.value.clone()))
            .or_insert(index);
        if moved[first].from.file != moved[index].from.file {
            moved[index].finding.cause = Some(FindingCause::new(&moved[first].finding, finding));
            moved[index].finding.fix = None;
        }
    }
}

/// Counts the differently named objects of a finding's kind that are rendered from its file.
fn count_objects(finding: &Finding, sources: &Sources) -> usize {
    let kind = format!("{}/", finding.subject.kind());
    let renderings = sources
        .renderings
        .iter()
        .filter(|rendering| rendering.inputs.contains(&finding.place.file));
    let objects = renderings.flat_map(|rendering| &rendering.output);
    let labels = objects.filter_map(|file| sources.get(*file).name().rsplit('#').next());
    labels.filter(|label| label.starts_with(&kind)).collect::<HashSet<_>>().len()
}
