//! Finds the objects that a change makes a garden receive from two definitions.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::export::is_export;
use cpcap_analysis::landscape::pairing::ObjectKey;
use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ParsedFile, parse_files};
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::{Finding, Label, Origin, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Place, Source, Sources, Span};

use crate::changed_files::{Definitions, RepeatedManifest};

const DUPLICATE_OBJECT: &str = "check/duplicate-object";
const IDENTICAL: &str = "with the same contents";
const DIFFERENT: &str = "with different contents";
const EXPORTED: &str = "here and in an export that is read as a manifest";
const EXPORTED_HELP: &str =
    "name the export under `stored` in .cpcap.yaml, so that the change is checked against it";
const IDENTICAL_HELP: &str =
    "rename the copy or remove it; otherwise it adds no Shoot, and two sources own the same one";
const DIFFERENT_HELP: &str =
    "rename the copy or remove it; otherwise the one that is applied last wins";
const SEPARATE_HELP: &str = "rename the copy or, if they are for different gardens, list those under `landscapes` in .cpcap.yaml";
const SHARED_EXPORT_HELP: &str =
    "rename the copy or, if the landscapes are different gardens, give each its own `stored`";
/// With more changed objects than this, parsing all files is faster than searching for the names.
const MAX_SEARCHED_NAMES: usize = 50;

type DefinitionsByKey<'a> = BTreeMap<ObjectKey<'a>, Vec<&'a DecodedObject<'a>>>;

/// The manifests of one landscape, with the sources that include its exports.
#[derive(Clone, Copy)]
pub struct LandscapeDefinitions<'a> {
    pub name: &'a str,
    pub definitions: &'a Definitions,
    pub sources: &'a Sources,
}

/// The second definitions that a change adds to one landscape, or edits.
#[derive(Default)]
pub struct Duplicates {
    pub findings: Vec<Finding>,
    /// The number of definitions in each file that are not known to be errors.
    remaining: BTreeMap<FileId, usize>,
}

/// A second definition.
struct Duplicate<'a> {
    item: &'a DecodedObject<'a>,
    place: Place,
    other: Place,
    /// Completes "is defined twice".
    detail: &'a str,
    help: &'a str,
    fails: bool,
}

impl Duplicates {
    /// A second definition is an error. It only rules out a green verdict if the base has it too,
    /// if it may belong to another garden, or if it is identical and there is no export.
    pub fn find(landscape: LandscapeDefinitions<'_>, all: &[LandscapeDefinitions<'_>]) -> Self {
        let definitions = landscape.definitions;
        let sources = landscape.sources;
        let mut duplicates = Self::default();
        for repeated in &definitions.repeated {
            duplicates.add_repeated(*repeated, sources);
        }
        let in_base: HashSet<FileId> = definitions.old.iter().map(|input| input.file).collect();
        let mut changed = definitions.new.clone();
        changed.retain(|input| !in_base.contains(&input.file));
        let changed = parse_files(sources, &changed);
        let changed = Landscape::new(&changed);
        for item in &changed.items {
            *duplicates.remaining.entry(item.file).or_default() += 1;
        }
        let names: BTreeSet<&str> = changed.items.iter().map(|item| item.key().2).collect();
        let new = parse_mentioning(&definitions.new, &names, sources);
        let objects = Landscape::new(&new);
        let mut new = group_definitions(&objects, sources);
        new.retain(|_, items| items.iter().any(|item| !in_base.contains(&item.file)));
        if sources.deployment().exports.is_empty() {
            duplicates.find_exported_copy(&objects, &new, sources);
        }
        let mut neighbors = all.to_vec();
        neighbors.retain(|other| {
            other.name != landscape.name && !landscape.shared_exports(*other).is_empty()
        });
        if new.values().all(|items| items.len() == 1) && neighbors.is_empty() {
            return duplicates;
        }
        let old = parse_mentioning(&definitions.old, &names, sources);
        let old = Landscape::new(&old);
        let old = group_definitions(&old, sources);
        duplicates.compare_within(landscape, &old, &new, &in_base);
        new.retain(|key, _| key.0 == ObjectKind::Shoot && !old.contains_key(key));
        for other in neighbors {
            duplicates.compare_across(landscape, other, &mut new);
        }
        duplicates
    }

    /// Whether a changed file has nothing but second definitions that are errors.
    pub fn is_rejected(&self, file: FileId) -> bool {
        self.remaining.get(&file) == Some(&0)
    }

    /// An export among the manifests keeps its own copies, so the change does not reach its Shoots.
    fn find_exported_copy(
        &mut self,
        objects: &Landscape<'_>,
        changed: &DefinitionsByKey<'_>,
        sources: &Sources,
    ) {
        let mut exports = ExportFiles::default();
        let found = objects.all().into_iter().find_map(|copy| {
            let item = changed.get(&copy.key())?[0];
            (exports.is_stored(copy) && exports.contains(copy)).then_some((item, copy))
        });
        if let Some((item, copy)) = found {
            let duplicate = Duplicate {
                item,
                place: item.name_at(),
                other: copy.name_at(),
                detail: EXPORTED,
                help: EXPORTED_HELP,
                fails: false,
            };
            self.add(&duplicate, sources);
        }
    }

    fn compare_within(
        &mut self,
        landscape: LandscapeDefinitions<'_>,
        old: &DefinitionsByKey<'_>,
        new: &DefinitionsByKey<'_>,
        in_base: &HashSet<FileId>,
    ) {
        let has_export = !landscape.sources.deployment().exports.is_empty();
        // An export is of one garden, so all Shoots go there, unless others are defined twice too.
        let is_one_garden = has_export
            && old.values().all(|items| items.len() == 1)
            && new
                .iter()
                .all(|(key, items)| key.0 == ObjectKind::Shoot || count_variants(items) == 1);
        for (key, items) in new.iter().filter(|(_, items)| items.len() > 1) {
            let previous = old.get(key).map_or(&[][..], Vec::as_slice);
            let is_identical = count_variants(items) == 1;
            let is_added = items.len() > previous.len();
            let has_namespace = key.0 == ObjectKind::CloudProfile || !key.1.is_empty();
            // Several sources may well include the same profile.
            if is_identical && !(is_added && key.0 == ObjectKind::Shoot && has_namespace) {
                continue;
            }
            let edited = items.iter().filter(|item| {
                !in_base.contains(&item.file)
                    && (is_identical || !previous.iter().any(|other| other.is_equivalent(item)))
            });
            let Some(item) = edited.max_by_key(|item| {
                previous.iter().all(|other| other.source.path() != item.source.path())
            }) else {
                continue;
            };
            let is_together = |other: &DecodedObject<'_>| {
                let together = &landscape.definitions.deployed_together;
                other.file == item.file
                    || has_namespace
                        && (together.contains(&item.file) && together.contains(&other.file)
                            || is_one_garden && previous.len() == 1)
            };
            let mut others = items.iter().filter(|other| {
                other.object_id() != item.object_id()
                    && (is_identical || !other.is_equivalent(item))
                    && !is_read_twice(item, other, landscape.sources)
            });
            let (other, fails, help) = match others.clone().find(|other| is_together(other)) {
                Some(other) if is_identical => (other, has_export, IDENTICAL_HELP),
                Some(other) => {
                    let is_new = count_variants(items) > count_variants(previous);
                    (other, is_new, DIFFERENT_HELP)
                }
                // Beside each other, different definitions cannot be paired, which is reported as such.
                None => match others
                    .find(|other| is_identical || !other.source.is_beside(item.source))
                {
                    Some(other) if is_added => (other, false, SEPARATE_HELP),
                    _ => continue,
                },
            };
            let duplicate = Duplicate {
                item,
                place: item.name_at(),
                other: other.name_at(),
                detail: if is_identical { IDENTICAL } else { DIFFERENT },
                help,
                fails,
            };
            self.reject(&duplicate);
            self.add(&duplicate, landscape.sources);
        }
    }

    /// Reports and removes the `added` Shoots that `other` defines too, and that an export of both has.
    fn compare_across(
        &mut self,
        landscape: LandscapeDefinitions<'_>,
        other: LandscapeDefinitions<'_>,
        added: &mut DefinitionsByKey<'_>,
    ) {
        let sources = landscape.sources;
        let names: BTreeSet<&str> = added.keys().map(|key| key.2).collect();
        let theirs = parse_mentioning(&other.definitions.new, &names, sources);
        let theirs = Landscape::new(&theirs);
        let theirs = group_definitions(&theirs, sources);
        if !added.keys().any(|key| theirs.contains_key(key)) {
            return;
        }
        let exports = landscape.shared_exports(other);
        let detail =
            format!("here and in the landscape `{}`, which has the same export", other.name);
        added.retain(|key, items| {
            let item = items[0];
            let Some(originals) = theirs.get(key) else {
                return true;
            };
            if !exports.iter().any(|export| export.has_manifest(|| item.object.owned_key())) {
                return true;
            }
            let is_separate = |original: &&&DecodedObject<'_>| {
                let has_same_inputs =
                    list_inputs(item.source, sources) == list_inputs(original.source, sources);
                !(has_same_inputs && original.is_equivalent(item)
                    || is_read_twice(item, original, sources))
            };
            let Some(original) = originals.iter().find(is_separate) else {
                return true;
            };
            let duplicate = Duplicate {
                item,
                place: item.name_at(),
                other: original.name_at(),
                detail: &detail,
                help: SHARED_EXPORT_HELP,
                fails: true,
            };
            self.reject(&duplicate);
            self.add(&duplicate, sources);
            false
        });
    }

    fn add_repeated(&mut self, repeated: RepeatedManifest, sources: &Sources) {
        let files = parse_files(sources, &[repeated.manifest]);
        let objects = Landscape::new(&files);
        for (key, items) in group_definitions(&objects, sources) {
            if key.0 == ObjectKind::Shoot {
                let duplicate = Duplicate {
                    item: items[0],
                    place: find_name(repeated.copy, key.2, sources),
                    other: find_name(repeated.original, key.2, sources),
                    detail: IDENTICAL,
                    help: IDENTICAL_HELP,
                    fails: !sources.deployment().exports.is_empty(),
                };
                self.add(&duplicate, sources);
            }
        }
    }

    fn reject(&mut self, duplicate: &Duplicate<'_>) {
        if let Some(count) = self.remaining.get_mut(&duplicate.item.file) {
            *count = count.saturating_sub(usize::from(duplicate.fails));
        }
    }

    fn add(&mut self, duplicate: &Duplicate<'_>, sources: &Sources) {
        let severity = if duplicate.fails { Severity::Error } else { Severity::Warning };
        let subject = duplicate.item.subject();
        let message = format!("{} is defined twice, {}", subject.kind_and_name(), duplicate.detail);
        let mut finding = Finding {
            subject: Arc::clone(subject),
            help: Some(duplicate.help.to_owned()),
            related: vec![Label {
                place: duplicate.other,
                text: "the other definition".to_owned(),
            }],
            ..Finding::without_rule(
                DUPLICATE_OBJECT,
                severity,
                Origin::Change,
                duplicate.place,
                message,
            )
        };
        SourceMap::new(sources).relocate(&mut finding);
        self.findings.push(finding);
    }
}

impl<'a> LandscapeDefinitions<'a> {
    fn exports(self) -> impl Iterator<Item = &'a Source> {
        self.sources
            .deployment()
            .stored_files
            .iter()
            .map(move |file| self.sources.get(FileId(*file)))
    }

    fn shared_exports(self, other: LandscapeDefinitions<'_>) -> Vec<&'a Source> {
        let is_shared = |export: &&Source| {
            other.exports().any(|other_export| other_export.name() == export.name())
        };
        self.exports().filter(is_shared).collect()
    }
}

/// Parses the files that may define an object with one of the names.
fn parse_mentioning<'s>(
    inputs: &[InputFile],
    names: &BTreeSet<&str>,
    sources: &'s Sources,
) -> Vec<ParsedFile<'s>> {
    let mut inputs = inputs.to_vec();
    inputs.retain(|input| {
        let text = sources.get(input.file).text();
        names.len() > MAX_SEARCHED_NAMES || names.iter().any(|name| text.contains(name))
    });
    parse_files(sources, &inputs)
}

/// Returns the paths of the files that a manifest is made from, starting with the entry file.
fn list_inputs<'s>(manifest: &'s Source, sources: &'s Sources) -> Vec<&'s str> {
    match manifest.rendered_from() {
        None | Some([]) => vec![manifest.path()],
        Some(inputs) => inputs.iter().map(|file| sources.get(*file).path()).collect(),
    }
}

/// Whether two objects are one definition, which a second source includes without patching it.
fn is_read_twice(left: &DecodedObject<'_>, right: &DecodedObject<'_>, sources: &Sources) -> bool {
    let includes = |outer: &DecodedObject<'_>, inner: &DecodedObject<'_>| {
        let outer = list_inputs(outer.source, sources);
        let inner = list_inputs(inner.source, sources);
        outer.len() > inner.len()
            && (inner.len() == 1 || inner.first() == outer.first())
            && inner.iter().all(|path| outer.contains(path))
    };
    let has_variables = left.text.contains("${") != right.text.contains("${");
    (has_variables || left.is_equivalent(right)) && (includes(left, right) || includes(right, left))
}

/// Locates the last value in a file that equals `name`, or else the start of the file. In a
/// HelmRelease, the values follow the release's own name.
fn find_name(file: FileId, name: &str, sources: &Sources) -> Place {
    let text = sources.get(file).text();
    let start = text.rfind(&format!(": {name}\n")).map(|start| start + 2);
    let span = start.map_or(Span::at(0), |start| Span::new(start, start + name.len()));
    Place { file, span }
}

/// Groups the objects that are applied under a known name.
fn group_definitions<'a>(landscape: &'a Landscape<'a>, sources: &Sources) -> DefinitionsByKey<'a> {
    let mut groups = DefinitionsByKey::new();
    let mut exports = ExportFiles::default();
    for item in landscape.all() {
        let (_, namespace, name) = item.key();
        let is_templated = [namespace, name].iter().any(|text| text.contains(['{', '$', '<']));
        if !(name.is_empty()
            || is_templated
            || exports.is_stored(item)
            || item.hides_key()
            || item.source.embedding.is_some()
            || sources.deployment().create_only_files.contains(&item.file.0))
        {
            groups.entry(item.key()).or_default().push(item);
        }
    }
    groups
}

/// Caches whether each file is an export, because the test can scan the whole file.
#[derive(Default)]
struct ExportFiles(BTreeMap<FileId, bool>);

impl ExportFiles {
    fn contains(&mut self, item: &DecodedObject<'_>) -> bool {
        let entry = self.0.entry(item.file);
        *entry.or_insert_with(|| is_export(item.text.as_bytes()))
    }

    /// A `uid` alone may be left over in a manifest, so it counts only in an export.
    fn is_stored(&mut self, item: &DecodedObject<'_>) -> bool {
        let metadata = item.cursor().field("metadata");
        metadata.field("resourceVersion").is_set()
            || metadata.field("uid").is_set() && self.contains(item)
    }
}

fn count_variants(items: &[&DecodedObject<'_>]) -> usize {
    let to_json = |item: &&DecodedObject<'_>| item.document.tree.to_json(item.object.node);
    items.iter().map(to_json).collect::<HashSet<_>>().len()
}
