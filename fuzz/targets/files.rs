//! Fuzz targets for whole files: findings, fixes, diffs and configuration.

use std::collections::{BTreeMap, BTreeSet};

use cpcap::diff::{ChangeState, ChangedObject, Revisions};
use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::config::baseline::{Baseline, accept, read as read_baseline};
use cpcap_base::config::file;
use cpcap_base::config::file::ValueParsers;
use cpcap_base::config::{ProviderRules, Settings};
use cpcap_base::finding::{ErrorType, Finding, Severity};
use cpcap_base::source::{FileId, Source, Sources, Span};
use cpcap_base::yaml;
use cpcap_compare::impact::{Impact, ImpactKind};
use cpcap_linter::lint::{LintOutcome, lint_with_context};
use cpcap_lsp::{PositionConverter, PositionEncoding, apply_changes};
use cpcap_ops::lint::fix::{FixJob, fix};
use cpcap_output::findings::{FindingDisplayOptions, FindingFormat};
use lsp_types::TextDocumentContentChangeEvent;
use serde_json::Value;

use super::tape::Tape;
use super::{generated, input, landscape, objects, settings, text, texts};

const FORMATS: [FindingFormat; 6] = [
    FindingFormat::Human,
    FindingFormat::Compact,
    FindingFormat::Json,
    FindingFormat::Github,
    FindingFormat::Gitlab,
    FindingFormat::Junit,
];

fn print(format: FindingFormat, outcome: &LintOutcome, sources: &Sources) -> Vec<u8> {
    let mut out = Vec::new();
    // Writing into memory does not fail.
    let _ = cpcap_output::findings::write(
        format,
        outcome,
        sources,
        FindingDisplayOptions::default(),
        &mut out,
    );
    out
}

fn lint(sources: &Sources, validated: &[InputFile], settings: &Settings) -> LintOutcome {
    lint_with_context(sources, validated, &[], &[], settings)
}

/// A finding's content without its location.
fn describe_finding(finding: &Finding) -> String {
    let subject = &finding.subject;
    format!(
        "{} {:?} {:?} {:?} {} {:?} {:?} {:?} {} {:?}",
        finding.rule,
        finding.severity,
        subject.kind,
        subject.name,
        finding.field,
        finding.error_type,
        finding.value,
        finding.stage,
        finding.message,
        finding.help,
    )
}

/// All spans of findings and fixes are in bounds. Results are deterministic and independent of file
/// order.
pub fn linting(bytes: &[u8]) -> Result<(), String> {
    let [one, other] = texts(bytes, |tape| {
        let mut objects = objects(tape);
        let rest = objects.split_off(objects.len().min(1));
        [objects, rest].map(|objects| generated::text(&objects, tape))
    });
    let context = format!("{one}\n=====\n{other}");
    let settings = settings();
    let mut sources = Sources::default();
    let inputs =
        [("a.yaml", &one), ("b.yaml", &other)].map(|(name, text)| input(&mut sources, name, text));
    let outcome = lint(&sources, &inputs, &settings);
    let again = lint(&sources, &inputs, &settings);
    ensure!(
        outcome.findings == again.findings && outcome.summary == again.summary,
        "two runs differ: {context}"
    );
    // Formatting is as slow as linting, so use one format per input.
    let format = FORMATS[bytes.len() % FORMATS.len()];
    ensure!(
        print(format, &outcome, &sources) == print(format, &again, &sources),
        "two runs differ in {format:?}: {context}"
    );
    for finding in &outcome.findings {
        let places =
            std::iter::once(finding.place).chain(finding.related.iter().map(|label| label.place));
        for place in places {
            ensure!(
                sources.get(place.file).text().get(place.span.range()).is_some(),
                "{}: {:?} is outside {context}",
                finding.rule,
                place.span
            );
        }
        for edit in finding.fix.iter().flat_map(|fix| &fix.edits) {
            ensure!(
                sources.get(finding.place.file).text().get(edit.span.range()).is_some(),
                "{}: the edit {:?} is outside {context}",
                finding.rule,
                edit.span
            );
        }
    }
    let [a, b] = inputs;
    let backwards = lint(&sources, &[b, a], &settings);
    let sorted = |outcome: &LintOutcome| {
        let mut all: Vec<String> = outcome
            .findings
            .iter()
            .map(|finding| format!("{:?} {}", finding.place, describe_finding(finding)))
            .collect();
        all.sort();
        all
    };
    let forward = sorted(&outcome);
    let back = sorted(&backwards);
    ensure!(forward == back, "the order of files matters: {forward:#?}\n{back:#?}\n{context}");
    Ok(())
}

/// Counts the errors of each rule.
fn errors(outcome: &LintOutcome) -> BTreeMap<&'static str, usize> {
    let mut all = BTreeMap::new();
    for finding in outcome.findings.iter().filter(|finding| finding.severity == Severity::Error) {
        *all.entry(finding.rule).or_default() += 1;
    }
    all
}

/// Fixes introduce no errors and are idempotent, and the remaining findings match a fresh lint of
/// the result.
pub fn fixes(bytes: &[u8]) -> Result<(), String> {
    let text = text(bytes, landscape);
    let settings = settings();
    let mut sources = Sources::default();
    let validated = [input(&mut sources, "x.yaml", &text)];
    let files = BTreeSet::from([validated[0].file]);
    let before = lint(&sources, &validated, &settings);
    let errors_before = errors(&before);
    // Without unsafe fixes, both modes are equivalent.
    let mut has_unsafe = true;
    let is_unsafe = |finding: &Finding| finding.fix.as_ref().is_some_and(|fix| !fix.safe);
    for with_unsafe in [true, false] {
        if !with_unsafe && !has_unsafe {
            break;
        }
        let job = FixJob {
            judged: &validated,
            context: &[],
            old: &[],
            files: &files,
            settings: &settings,
            with_unsafe,
        };
        let fixed = fix(&sources, before.clone(), job);
        let available = before.findings.iter().chain(&fixed.outcome.findings);
        has_unsafe = available.chain(fixed.fixed.values().flatten()).any(is_unsafe);
        let fixed_text = fixed.sources.get(validated[0].file).text();
        ensure!(
            (fixed.count() > 0) == (fixed_text != text),
            "{} fixes, but the text is {fixed_text:?}: {text:?}",
            fixed.count()
        );
        if fixed.count() == 0 {
            continue;
        }
        let relinted = lint(&fixed.sources, &validated, &settings);
        ensure!(
            relinted.findings == fixed.outcome.findings
                && relinted.summary == fixed.outcome.summary,
            "the remaining findings differ from a fresh lint: {text:?}\n{fixed_text:?}"
        );
        for (rule, count) in errors(&relinted) {
            let count_before = errors_before.get(rule).copied().unwrap_or_default();
            ensure!(
                count <= count_before,
                "{count} of {rule}, and {count_before} before: {text:?}\n{fixed_text:?}"
            );
        }
        let again = fix(&fixed.sources, relinted, job);
        ensure!(
            again.count() == 0,
            "{} more fixes at once: {text:?}\n{fixed_text:?}\n{:?}",
            again.count(),
            again.sources.get(validated[0].file).text()
        );
    }
    Ok(())
}

/// A new baseline suppresses exactly the current findings.
pub fn baselines(bytes: &[u8]) -> Result<(), String> {
    let text = text(bytes, landscape);
    let settings = settings();
    let mut sources = Sources::default();
    let validated = [input(&mut sources, "x.yaml", &text)];
    let found = lint(&sources, &validated, &settings).findings;
    let names = BTreeMap::from([(validated[0].file, "x.yaml".to_owned())]);
    let written =
        serde_json::to_string(&accept(&found, &names)).map_err(|error| error.to_string())?;
    let baseline = |written: &str| -> Result<Baseline, String> {
        let documents = yaml::read(written);
        let accepted =
            read_baseline(&documents).map_err(|(_, error)| format!("{error}: {written}"))?;
        Ok(Baseline { file: FileId::default(), accepted, names: names.clone() })
    };
    let mut whole = baseline(&written)?;
    let mut left = found.clone();
    let accepted = whole.remove_accepted(&mut left);
    ensure!(
        accepted == found.len() && left.is_empty() && whole.accepted.is_empty(),
        "{accepted} of {} accepted, {} left, {:?} not found: {text:?}",
        found.len(),
        left.len(),
        whole.accepted
    );
    // Removing one baseline entry reveals exactly that finding or an identical one.
    if let Some(removed) =
        found.len().checked_sub(1).map(|last| usize::from(*bytes.last().unwrap_or(&0)) % (last + 1))
    {
        let mut rest = found.clone();
        let removed = rest.remove(removed);
        let written =
            serde_json::to_string(&accept(&rest, &names)).map_err(|error| error.to_string())?;
        let mut left = found.clone();
        let accepted = baseline(&written)?.remove_accepted(&mut left);
        ensure!(
            accepted == rest.len()
                && left.len() == 1
                && (left[0].rule, &left[0].anchor) == (removed.rule, &removed.anchor),
            "without {} {}, {:?} is reported: {text:?}",
            removed.rule,
            removed.anchor,
            left.iter().map(|finding| (finding.rule, &finding.anchor)).collect::<Vec<_>>()
        );
    }
    Ok(())
}

/// A configuration file either parses or has errors with valid spans, and its JSON equivalent gives
/// the same result.
pub fn configuration(bytes: &[u8]) -> Result<(), String> {
    let text = text(bytes, settings_file);
    let parsers = ValueParsers {
        selector: |word| {
            if word.is_empty() || word.contains(' ') {
                Err("no rule".to_owned())
            } else {
                Ok(word.to_owned())
            }
        },
        provider: |word| match word {
            "own" => Ok(ProviderRules::ByType),
            "off" => Ok(ProviderRules::Off),
            "aws" | "gcp" => Ok(ProviderRules::Always(word.to_owned())),
            _ => Err("nobody's rules".to_owned()),
        },
        pattern: |word| {
            if word.is_empty() { Err("no pattern".to_owned()) } else { Ok(word.to_owned()) }
        },
    };
    let documents = yaml::read(&text);
    let (config, problems) = file::read_configuration(&documents, &text, parsers);
    for problem in &problems {
        ensure!(
            text.get(problem.span.range()).is_some() && !problem.message.is_empty(),
            "{problem:?} is outside {text:?}"
        );
    }
    let [document] = &documents[..] else {
        return Ok(());
    };
    let Some(root) = document.tree.root() else {
        return Ok(());
    };
    // Binary values that are not valid text have no JSON equivalent.
    if !document.problems.is_empty()
        || document.tree.value(root) != yaml::NodeValue::Mapping
        || document.tree.json_size(root) > 100_000
    {
        return Ok(());
    }
    // An unquoted `1.30` is read as the string `1.30`, but becomes 1.3 in JSON.
    let is_respelled = |id| {
        use yaml::NodeValue::{Bool, Float, Int};
        matches!(document.tree.value(id), Bool(_) | Int(_) | Float(_))
            && text.get(document.tree.span(id).range())
                != Some(&*document.tree.to_json(id).to_string())
    };
    if document.tree.ids().any(is_respelled) {
        return Ok(());
    }
    let sent = document.tree.to_json(root).to_string();
    let (other, others) = file::read_configuration(&yaml::read(&sent), &sent, parsers);
    // Ignore spans, and sort maps as in JSON.
    let output = |config: &file::Configuration, problems: &[file::ConfigProblem]| {
        let texts = |all: &[cpcap_base::model::cursor::Spanned<String>]| {
            all.iter().map(|text| text.value.clone()).collect::<Vec<_>>()
        };
        let mut severity: Vec<_> =
            config.rules.severity.iter().map(|one| one.value.clone()).collect();
        severity.sort();
        let mut gates: Vec<_> = config.feature_gates.iter().map(|one| one.value.clone()).collect();
        gates.sort();
        let mut faults: Vec<_> = problems.iter().map(|problem| &problem.field).collect();
        faults.sort();
        let lists = [&config.rules.select, &config.rules.ignore, &config.with, &config.exclude]
            .map(|all| texts(all));
        format!(
            "{:?} {:?} {:?} {severity:?} {gates:?} {lists:?} {:?} {} {faults:?}",
            config.deny.as_ref().map(|one| one.value),
            config.level.as_ref().map(|one| one.value),
            config.gardener_release.map(|release| release.minor()),
            config.baseline.as_ref().map(|one| &one.value),
            config.overrides.len(),
        )
    };
    let one = output(&config, &problems);
    let other = output(&other, &others);
    ensure!(one == other, "{one}\nbut as JSON\n{other}\n{text:?}");
    Ok(())
}

fn settings_file(tape: &mut Tape<'_>) -> String {
    const TEXTS: [&str; 10] = [
        "all",
        "lifecycle",
        "capability/reserved-name",
        "error",
        "warning",
        "note",
        "own",
        "off",
        "a/*.yaml",
        "",
    ];
    fn value(tape: &mut Tape<'_>, depth: usize) -> Value {
        match tape.below(if depth > 2 { 4 } else { 7 }) {
            0 | 1 => Value::from(tape.pick(&TEXTS)),
            2 => Value::from(tape.chance(128)),
            3 => Value::from(tape.byte()),
            4 | 5 => (0..tape.below(4)).map(|_| value(tape, depth + 1)).collect(),
            _ => map(tape, depth + 1),
        }
    }
    fn map(tape: &mut Tape<'_>, depth: usize) -> Value {
        let mut map = serde_json::Map::new();
        for _ in 0..tape.below(5) {
            let key = if tape.chance(60) {
                tape.pick(&["paths", "all", "VersionClassificationLifecycle", "x"])
            } else {
                tape.pick(&file::list_keys::<file::Configuration>())
            };
            map.insert(key.to_owned(), value(tape, depth));
        }
        Value::Object(map)
    }
    let root = map(tape, 0);
    generated::text(&[root], tape)
}

/// The result of a diff in one direction.
#[derive(Debug)]
struct DiffSummary {
    /// Each object with its state.
    objects: BTreeSet<(String, ChangeState)>,
    /// The number of objects that changed or have any impact.
    changed: usize,
    /// Each object's added and removed entries, and compatibility changes.
    entries: BTreeSet<(String, ImpactKind, String)>,
}

fn summarize_diff(old: &str, new: &str) -> Option<DiffSummary> {
    let mut sources = Sources::default();
    let [old, new] =
        [("old.yaml", old), ("new.yaml", new)].map(|(name, text)| input(&mut sources, name, text));
    let revisions = Revisions {
        sources: &sources,
        old: parse_files(&sources, &[old]),
        new: parse_files(&sources, &[new]),
        context: Vec::new(),
        are_files: true,
        asked: None,
    };
    cpcap::diff::diff(revisions, &settings(), |diff| {
        // The API server uses the first of several entries with the same name, and rejects such
        // profiles.
        let is_repeated = |finding: &Finding| finding.error_type == Some(ErrorType::Duplicate);
        if !diff.unreadable.is_empty() || diff.refused.iter().any(is_repeated) {
            return None;
        }
        // A version that the API server drops is never added, but the reverse diff removes it.
        if diff.objects.iter().any(ChangedObject::drops_versions) {
            return None;
        }
        let mut findings =
            DiffSummary { objects: BTreeSet::new(), changed: 0, entries: BTreeSet::new() };
        for object in &diff.objects {
            let is_changed = object.state != ChangeState::Same || !object.impacts.is_empty();
            findings.changed += usize::from(is_changed);
            let kind = object.item.object.kind.as_str();
            // An unchanged child reports only the pairs that pools use, and a pool's version
            // depends on the revision.
            let is_through_parent = |impact: &Impact<'_>| {
                let is_pair =
                    matches!(impact.kind(), ImpactKind::Compatible | ImpactKind::Incompatible);
                object.state == ChangeState::Same && is_pair
            };
            // Other impacts can be asymmetric. Removing `machineCapabilities` drops flavors, but
            // adding it makes the API server derive them.
            let is_mirrored = |impact: &Impact<'_>| {
                !is_through_parent(impact)
                    && matches!(
                        impact.kind(),
                        ImpactKind::Added
                            | ImpactKind::Removed
                            | ImpactKind::Compatible
                            | ImpactKind::Incompatible
                            | ImpactKind::Artifact
                            | ImpactKind::NoArtifact
                    )
            };
            if object.state != ChangeState::Same || object.impacts.iter().any(is_mirrored) {
                findings.objects.insert((kind.to_owned(), object.state));
            }
            for impact in object.impacts.iter().filter(|item| !is_through_parent(item)) {
                // Removing an entry in use is reported as an `impossible` impact.
                let change = if impact.is_removed() { ImpactKind::Removed } else { impact.kind() };
                match (change, &impact.entry) {
                    // An impact without an entry means that the profile was deleted while in use.
                    (ImpactKind::Added | ImpactKind::Removed, Some(entry)) => {
                        let entry = format!("{:?} {entry}", entry.list);
                        findings.entries.insert((kind.to_owned(), change, entry));
                    }
                    // For a changed Shoot, the reverse diff may report an `impossible` impact
                    // instead.
                    (ImpactKind::Compatible | ImpactKind::Incompatible, _) if kind != "Shoot" => {
                        for machine in &impact.machine_types {
                            for (image, version) in &impact.images {
                                findings.entries.insert((
                                    kind.to_owned(),
                                    change,
                                    format!("{machine} {image} {version}"),
                                ));
                            }
                        }
                    }
                    _ => {}
                }
            }
        }
        Some(findings)
    })
}

/// `diff A A` is empty, and `diff B A` mirrors `diff A B`: added becomes removed, and compatible
/// becomes incompatible.
pub fn diff(bytes: &[u8]) -> Result<(), String> {
    let [one, other] = texts(bytes, |tape| {
        let objects = objects(tape);
        let mut others = objects.clone();
        for _ in 0..2 {
            others.iter_mut().for_each(|object| generated::change(object, tape));
        }
        [objects, others].map(|objects| generated::text(&objects, tape))
    });
    let context = format!("{one}\n=====\n{other}");
    for text in [&one, &other] {
        if let Some(findings) = summarize_diff(text, text) {
            ensure!(findings.changed == 0, "{findings:?} between equal texts: {text}");
        }
    }
    let (Some(forward), Some(back)) = (summarize_diff(&one, &other), summarize_diff(&other, &one))
    else {
        return Ok(());
    };
    let state = |state: ChangeState| match state {
        ChangeState::Added => ChangeState::Removed,
        ChangeState::Removed => ChangeState::Added,
        same => same,
    };
    let kind = |kind: ImpactKind| match kind {
        ImpactKind::Added => ImpactKind::Removed,
        ImpactKind::Removed => ImpactKind::Added,
        ImpactKind::Compatible => ImpactKind::Incompatible,
        ImpactKind::Incompatible => ImpactKind::Compatible,
        same => same,
    };
    let mirrored = DiffSummary {
        changed: back.changed,
        objects: back.objects.iter().map(|(item, change)| (item.clone(), state(*change))).collect(),
        entries: back
            .entries
            .iter()
            .map(|(item, change, name)| (item.clone(), kind(*change), name.clone()))
            .collect(),
    };
    ensure!(
        forward.objects == mirrored.objects && forward.entries == mirrored.entries,
        "{forward:?}\nis not the mirror of\n{back:?}\n{context}"
    );
    Ok(())
}

/// Positions round-trip through byte offsets in both encodings, LSP edits match direct edits, and
/// requests succeed at any position.
pub fn editor(bytes: &[u8]) -> Result<(), String> {
    // The last bytes are the edit.
    let (bytes, edit) = bytes.split_at(bytes.len().saturating_sub(6));
    let text = text(bytes, landscape);
    let mut edit = Tape::new(edit);
    let mut sources = Sources::default();
    let one = input(&mut sources, "x.yaml", &text);
    let source = sources.get(one.file);
    for encoding in [PositionEncoding::Utf8, PositionEncoding::Utf16] {
        let positions = PositionConverter::new(source, encoding);
        // Test every position of a short input, and a sample of a long one.
        for (at, _) in text.char_indices().step_by(text.len() / 300 + 1) {
            let at = Span::at(at).start;
            let position = positions.position(at);
            let back = positions.byte(position);
            // Every byte of a line terminator maps to the end of the line.
            let line = source.line_span(source.line_index(at));
            ensure!(
                back == at || back == line.end && at > line.end,
                "byte {at} is at {position:?}, which is byte {back}: {text:?}"
            );
        }
        let mut places =
            [edit.below(text.len() + 1), edit.below(text.len() + 1)].map(|at| Span::at(at).start);
        places.sort_unstable();
        let [start, end] = places.map(|at| positions.byte(positions.position(at)));
        let replacement = edit.pick(&["", "x", "\n", "\r\n", "\u{1f600}", "- a: b\n"]);
        let range = lsp_types::Range::new(positions.position(start), positions.position(end));
        let change = TextDocumentContentChangeEvent {
            range: Some(range),
            range_length: None,
            text: replacement.to_owned(),
        };
        let mut expected = text.clone();
        expected.replace_range(start as usize..end as usize, replacement);
        let got = apply_changes(source, vec![change], encoding);
        ensure!(got.text() == expected, "{:?}, not {expected:?}: {text:?}", got.text());
        let whole = Source::new("x.yaml", expected);
        ensure!(got.line_starts() == whole.line_starts(), "other lines after an edit: {text:?}");
    }
    let settings = settings();
    let step = text.len() / 8 + 1;
    cpcap_lsp::analyze_document(
        &sources,
        [&[one], &[]],
        one.file,
        PositionEncoding::Utf16,
        &settings,
        |view| {
            for at in (0..=text.len()).step_by(step) {
                let at = Span::at(at).start;
                let _ = (
                    cpcap_lsp::hover(view, at),
                    cpcap_lsp::completions(view, at, false),
                    cpcap_lsp::renamable(view, at),
                );
            }
            let _ = (cpcap_lsp::symbols(view), cpcap_lsp::folds(view), cpcap_lsp::lenses(view));
        },
    );
    Ok(())
}
