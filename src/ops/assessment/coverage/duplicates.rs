//! Finds the objects that a change makes a landscape define twice, with different contents.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use crate::analysis::landscape::pairing::ObjectKey;
use crate::analysis::landscape::{DecodedObject, InputFile, Landscape, parse_files};
use crate::analysis::source_map::SourceMap;
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Label, Origin, Severity};
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Sources};
use crate::ops::assessment::{Assessment, Category, RecordedGap};
use crate::ops::changed_files::Definitions;

const DUPLICATE_OBJECT: &str = "check/duplicate-object";
/// With more changed objects than this, parsing all files is faster than searching for the names.
const MAX_SEARCHED_NAMES: usize = 50;

type DefinitionsByKey<'a> = BTreeMap<ObjectKey<'a>, Vec<&'a DecodedObject<'a>>>;

impl Assessment<'_> {
    /// Reports a second definition as an error. It only rules out a green verdict if the base has it
    /// too, or if it may belong to another landscape.
    pub(crate) fn add_duplicates(&mut self, definitions: &Definitions, sources: &Sources) {
        let in_base: HashSet<FileId> = definitions.old.iter().map(|input| input.file).collect();
        let mut changed = definitions.new.clone();
        changed.retain(|input| !in_base.contains(&input.file));
        let changed = parse_files(sources, &changed);
        let changed = Landscape::new(&changed);
        let names: BTreeSet<&str> = changed.items.iter().map(|item| item.key().2).collect();
        let parse = |inputs: &[InputFile]| {
            let mut inputs = inputs.to_vec();
            inputs.retain(|input| {
                let text = sources.get(input.file).text();
                names.len() > MAX_SEARCHED_NAMES || names.iter().any(|name| text.contains(name))
            });
            parse_files(sources, &inputs)
        };
        let new = parse(&definitions.new);
        let new = Landscape::new(&new);
        let mut new = group_definitions(&new, sources);
        let is_changed = |item: &DecodedObject<'_>| !in_base.contains(&item.file);
        new.retain(|_, items| {
            count_variants(items) > 1 && items.iter().any(|item| is_changed(item))
        });
        if new.is_empty() {
            return;
        }
        let old = parse(&definitions.old);
        let old = Landscape::new(&old);
        let old = group_definitions(&old, sources);
        // An export is of one garden, so all Shoots go there, unless others are defined twice too.
        let is_one_garden = !sources.deployment().exports.is_empty()
            && old.values().all(|items| items.len() == 1)
            && new.keys().all(|key| key.0 == ObjectKind::Shoot);
        for (key, items) in &new {
            let previous = old.get(key).map_or(&[][..], Vec::as_slice);
            let is_edited = |item: &&&DecodedObject<'_>| {
                is_changed(item) && !previous.iter().any(|other| other.is_equivalent(item))
            };
            let Some(item) = items.iter().rfind(is_edited) else {
                continue;
            };
            let is_together = |other: &DecodedObject<'_>| {
                let together = &definitions.deployed_together;
                let has_namespace = key.0 == ObjectKind::CloudProfile || !key.1.is_empty();
                other.file == item.file
                    || has_namespace
                        && (together.contains(&item.file) && together.contains(&other.file)
                            || is_one_garden && previous.len() == 1)
            };
            let mut others = items.iter().filter(|other| !other.is_equivalent(item));
            if let Some(other) = others.clone().find(|other| is_together(other)) {
                let is_new = count_variants(items) > count_variants(previous);
                let help =
                    "rename or remove one of them; otherwise the one that is applied last wins";
                self.add_duplicate(item, other, is_new, help, sources);
            } else if items.len() > previous.len()
                // Beside each other, the definitions cannot be paired, which is reported as such.
                && let Some(other) = others.find(|other| !other.source.is_beside(item.source))
            {
                let help = "if they are for different gardens, list those under `landscapes` in .cpcap.yaml";
                self.add_duplicate(item, other, false, help, sources);
            }
        }
    }

    fn add_duplicate(
        &mut self,
        item: &DecodedObject<'_>,
        other: &DecodedObject<'_>,
        fails: bool,
        help: &str,
        sources: &Sources,
    ) {
        let (category, severity) = match fails {
            true => (Category::Error, Severity::Error),
            false => (Category::Gap, Severity::Warning),
        };
        let subject = format!("{} {}", item.subject().kind(), item.subject().qualified());
        let message = format!("{subject} is defined twice, with different contents");
        let mut finding = Finding {
            subject: Arc::clone(item.subject()),
            help: Some(help.to_owned()),
            related: vec![Label {
                place: other.name_at(),
                text: "the other definition".to_owned(),
            }],
            ..Finding::without_rule(
                DUPLICATE_OBJECT,
                severity,
                Origin::Change,
                item.name_at(),
                message,
            )
        };
        SourceMap::new(sources).relocate(&mut finding);
        self.add_findings(category, [finding]);
        if let Some(coverage) = &mut self.summary.coverage {
            // It is the error that fails, so the gap must not count as a second problem.
            coverage.extend([RecordedGap {
                kind: CoverageGap::AmbiguousObject,
                subject,
                fails: false,
            }]);
        }
    }
}

/// Groups the objects that are applied under a known name.
fn group_definitions<'a>(landscape: &'a Landscape<'a>, sources: &Sources) -> DefinitionsByKey<'a> {
    let mut groups = DefinitionsByKey::new();
    for item in landscape.all() {
        let (_, namespace, name) = item.key();
        let is_templated = [namespace, name]
            .iter()
            .any(|text| text.contains(['{', '$', '<']));
        let is_stored = item
            .cursor()
            .field("metadata")
            .field("resourceVersion")
            .is_set();
        if !(name.is_empty()
            || is_templated
            || is_stored
            || item.hides_key()
            || item.source.embedding.is_some()
            || sources
                .deployment()
                .create_only_files
                .contains(&item.file.0))
        {
            groups.entry(item.key()).or_default().push(item);
        }
    }
    groups
}

fn count_variants(items: &[&DecodedObject<'_>]) -> usize {
    let to_json = |item: &&DecodedObject<'_>| item.document.tree.to_json(item.object.node);
    items.iter().map(to_json).collect::<HashSet<_>>().len()
}
