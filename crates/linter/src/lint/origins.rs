//! Shows the findings of rendered objects in the files that the user edits.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::messages::join_truncated;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::{Finding, FindingCause};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Embedding, FileId, Place, Sources};

use super::LintOutcome;
use super::outcome::{LandscapeFindings, identify_finding};

struct Moved {
    finding: Finding,
    /// The place in the rendered text.
    from: Place,
}

/// The positions of the landscapes in which a rule reports a place.
type Reach = HashMap<(&'static str, Place), BTreeSet<usize>>;

/// Moves each finding to its origin. Marks the inputs whose other lines must not be quoted.
pub fn move_to_origins(outcome: &mut LintOutcome, sources: &mut Sources) {
    let is_plain = outcome.files.iter().all(|file| sources.get(*file).rendered_from().is_none());
    if is_plain && outcome.landscapes.is_empty() {
        return;
    }
    let wrapped = list_wrapped_inputs(&outcome.findings, sources);
    let findings = std::mem::take(&mut outcome.findings);
    let (mut moved, reach) = move_findings(findings, &outcome.landscapes, sources);
    link_repetitions(&mut moved);
    let mut files: HashSet<FileId> = outcome.files.iter().copied().collect();
    let mut users = HashMap::new();
    let inputs =
        Vec::from_iter(outcome.landscapes.iter().map(|landscape| list_inputs(landscape, sources)));
    for Moved { mut finding, from } in moved {
        let key = (finding.place.file, finding.subject.kind.clone());
        let objects = *users.entry(key).or_insert_with(|| count_objects(&finding, sources));
        if finding.place.file != from.file && objects > 1 {
            finding.message +=
                &format!(" (in {} {})", finding.subject.kind(), finding.subject.qualified());
        }
        let landscapes = &reach[&(finding.rule, finding.place)];
        let readers = inputs.iter().filter(|files| files.contains(&finding.place.file));
        if !landscapes.is_empty() && readers.count() > landscapes.len() {
            let names = landscapes.iter().map(|index| outcome.landscapes[*index].name.clone());
            finding.message += &format!(" (only in {})", join_truncated(names, 3, 4));
            // The other landscapes have the same manifest, and need no fix.
            finding.fix.take_if(|_| finding.place == from);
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

/// Lists the manifests of a landscape, and the files that those are rendered from.
fn list_inputs(landscape: &LandscapeFindings, sources: &Sources) -> HashSet<FileId> {
    let mut lists: Vec<_> =
        landscape.files.iter().filter_map(|file| sources.get(*file).rendered_from()).collect();
    lists.dedup_by_key(|inputs| inputs.as_ptr());
    lists.into_iter().flatten().chain(&landscape.files).copied().collect()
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
fn move_findings(
    findings: Vec<Finding>,
    all: &[LandscapeFindings],
    sources: &Sources,
) -> (Vec<Moved>, Reach) {
    let map = SourceMap::new(sources);
    map.try_together(&findings);
    let mut seen = HashSet::new();
    let mut moved = Vec::new();
    let mut reach = Reach::new();
    let mut fixed: BTreeMap<Place, BTreeSet<FileId>> = BTreeMap::new();
    for mut finding in findings {
        let from = finding.place;
        let identity = identify_finding(&finding);
        map.relocate(&mut finding);
        let landscapes = (0..all.len()).filter(|index| all[*index].findings.contains(&identity));
        reach.entry((finding.rule, finding.place)).or_default().extend(landscapes);
        if finding.fix.is_some() && finding.place != from {
            fixed.entry(finding.place).or_default().insert(from.file);
        }
        if seen.insert(identify_finding(&finding)) {
            moved.push(Moved { finding, from });
        }
    }
    let shared = map.list_shared(&fixed);
    for Moved { finding, .. } in &mut moved {
        finding.fix.take_if(|_| shared.contains(&finding.place));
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
    (moved, reach)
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
