//! Finds the values or the patch because of which a profile lacks an entry that an input has.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use cpcap_base::finding::Finding;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{FileChange, Place};
use cpcap_base::yaml::{self, NodeId, Tree, YamlDocument};

use super::SourceMap;
use super::operations::is_index;
use super::rendered_value::{QUOTES, find_identity};
use crate::embedded::string_field;
use crate::messages::quoted;
use crate::probes::markers::render_marked_strings;
use crate::probes::question::read_output;
use crate::probes::texts::{DataText, ParsedData, parse_data};

/// The fields of a profile that only refer to its entries.
const REFERENCES: [&str; 4] =
    ["providerConfig", "bastion", "unavailableMachineTypes", "unavailableVolumeTypes"];
/// Where an object names the profile whose entries it uses.
const PROFILE_NAMES: [&[&str]; 3] =
    [&["spec", "cloudProfile", "name"], &["spec", "cloudProfileName"], &["metadata", "name"]];

/// The list entries of one rendering.
#[derive(Default)]
pub(super) struct RenderingEntries {
    /// The names of the entries in the output, by the name of their profile.
    rendered: HashMap<String, HashSet<String>>,
    written: HashMap<String, Vec<WrittenEntry>>,
}

struct WrittenEntry {
    name: Place,
    /// The name of the profile that has it. It is empty in Helm values.
    owner: String,
    /// What other inputs have in place of its outermost list, each with its key.
    rivals: Rc<[Place]>,
}

impl SourceMap<'_> {
    /// Returns the help for a finding about such an entry.
    pub(super) fn explain_lost_entry(&self, finding: &Finding) -> Option<String> {
        // The finding about a removal has the entry as a location in the base.
        let labels = finding.related.iter().map(|label| label.place);
        let is_old =
            |place: &Place| self.sources.change_of(place.file).is_some_and(FileChange::is_in_base);
        let removed = labels.clone().next().filter(is_old);
        // An entry that the change deletes from its own file needs no explanation.
        if removed.and_then(|place| self.trace(place)).is_some_and(|origin| is_old(&origin)) {
            return None;
        }
        let removed = removed.map(|place| self.sources.slice(self.find_value(place)));
        let name = removed.map(|text| text.trim_matches(QUOTES)).or(finding.value.as_deref())?;
        let name = Some(name).filter(|name| !name.is_empty())?;
        let reason = self.explain_loss(finding.place, labels, name)?;
        Some(finding.help.iter().fold(reason, |first, help| format!("{first}. Otherwise: {help}")))
    }

    /// Says why the profile of `object` lacks the entry `name`. If neither that nor a `related` place
    /// is rendered with the profile, any rendering of it counts.
    pub fn explain_loss(
        &self,
        object: Place,
        related: impl Iterator<Item = Place>,
        name: &str,
    ) -> Option<String> {
        let count = self.sources.probes.as_deref()?.marked.len();
        let profile = self.files.with_tree(object, |tree| {
            let name = PROFILE_NAMES.iter().find_map(|path| tree.follow(tree.root()?, path))?;
            Some(tree.key(name).to_owned())
        })?;
        let read = |position: usize| {
            let rendering = &self.sources.renderings[position];
            let entries =
                self.files.entries.get_or_compute(position, || self.read_entries(rendering).into());
            let is_lost = !entries.rendered.get(&profile)?.contains(name);
            let written = entries.written.get(name).filter(|_| is_lost);
            Some(written.and_then(|written| self.describe_loss(position, &profile, written)))
        };
        let own =
            related.chain([object]).flat_map(|place| self.sources.list_renderings(place.file));
        let find_any = || (0..count).find_map(|position| read(position)?);
        own.map(|(position, _)| position).find_map(read).unwrap_or_else(find_any)
    }

    /// `written` has all entries with one name.
    fn describe_loss(
        &self,
        position: usize,
        profile: &str,
        written: &[WrittenEntry],
    ) -> Option<String> {
        let sources = self.sources;
        let rendering = &sources.renderings[position];
        let renders = &sources.probes.as_deref()?.marked[position];
        let has_entry = |list: &Place| {
            let mut names = written.iter().map(|entry| entry.name);
            names.any(|name| name.file == list.file && list.span.contains(name.span))
        };
        let arrives = |list: &Place| {
            let mut objects = render_marked_strings(rendering, sources, renders).objects.iter();
            objects.any(|([.., name], object)| name == profile && object.has_arrival(*list))
        };
        written.iter().filter(|entry| profile.contains(&entry.owner)).find_map(|entry| {
            let name = quoted(sources.slice(entry.name).trim_matches(QUOTES));
            let mut rivals = entry.rivals.iter().copied().filter(|list| !has_entry(list));
            // A change shows the cause without a render, if it edits only one of the lists.
            let edited = Vec::from_iter(rivals.clone().filter(|list| self.is_in_diff(*list)));
            let winner = if let [only] = edited[..] { Some(only) } else { rivals.find(arrives) };
            let Some(winner) = winner else {
                let patch = sources.place_of(self.find_dropping_operation(rendering, entry.name)?);
                return Some(format!("the patch at {patch} drops {name}"));
            };
            Some(format!(
                "{} replaces the list of {} with that at {}, and does not merge them; to keep {name}, repeat its entry there",
                if rendering.is_helm { "Helm" } else { "Kustomize" },
                sources.get(entry.name.file).name(),
                sources.place_of(winner)
            ))
        })
    }

    /// Returns the only operation that can remove or rename an entry, unless the change edits it.
    /// Earlier ones may have shifted the entry, so the indexes only decide between several.
    fn find_dropping_operation(&self, rendering: &Rendering, name: Place) -> Option<Place> {
        let manifest = *rendering.output.first().filter(|_| !rendering.is_helm)?;
        let read = |tree: &Tree<'_>| Some(FieldPath::at(tree, name.span.start).to_pointer());
        let pointer = self.files.with_inner_tree(name, read)?;
        let find = |compares_indexes: bool| {
            let split = |path: &str| {
                let parts = path.split('/').filter(|part| compares_indexes || !is_index(part));
                Vec::from_iter(parts.map(str::to_owned))
            };
            self.find_only_operation(manifest, "/spec/", |tree, operation, _| {
                let path = tree.get(operation, "path")?.value;
                let is_match = matches!(string_field(tree, operation, "op")?, "remove" | "replace")
                    && split(&pointer).starts_with(&split(tree.key(path)));
                is_match.then_some(path)
            })
        };
        find(false).or_else(|| find(true)).filter(|operation| !self.is_in_diff(*operation))
    }

    fn read_entries(&self, rendering: &Rendering) -> RenderingEntries {
        let mut entries = RenderingEntries::default();
        for text in read_output(rendering, self.sources) {
            for YamlDocument { tree, .. } in &yaml::read(&text) {
                let Some(root) = tree.root() else { continue };
                let Some(profile) = name_profile(tree, root) else { continue };
                let names = entries.rendered.entry(profile.to_owned()).or_default();
                names.extend(list_names(tree, root).iter().map(|node| tree.key(*node).to_owned()));
            }
        }
        let data = if entries.rendered.is_empty() { &[][..] } else { &rendering.data };
        let files = parse_data(data, rendering.is_helm, self.sources);
        let mut texts = Vec::from_iter(files.iter().flat_map(ParsedData::list_texts));
        texts.retain(|text| {
            text.is_values || name_profile(&text.document.tree, text.root).is_some()
        });
        // The defaults of a chart and the bases of a build replace nothing.
        let bases = self.list_resources(&rendering.inputs);
        let mut overrides = texts.clone();
        overrides.retain(|text| {
            text.is_embedded || text.data.defaults_of.is_none() && !bases.contains(&text.data.file)
        });
        for text in &texts {
            let tree = &text.document.tree;
            let owner =
                name_profile(tree, text.root).filter(|_| !text.is_values).unwrap_or_default();
            let subchart = text.data.defaults_of.as_deref().filter(|name| !name.is_empty());
            for (keys, list) in list_outer_lists(tree, text.root) {
                let keys = [subchart.as_slice(), &keys].concat();
                let rivals: Rc<[Place]> =
                    overrides.iter().filter_map(|other| find_list(other, &keys)).collect();
                for node in list_names(tree, list) {
                    let name = Place { file: text.data.file, span: tree.span(node) };
                    let entry =
                        WrittenEntry { name, owner: owner.to_owned(), rivals: Rc::clone(&rivals) };
                    entries.written.entry(tree.key(node).to_owned()).or_default().push(entry);
                }
            }
        }
        entries
    }
}

fn name_profile<'t>(tree: &'t Tree<'_>, node: NodeId) -> Option<&'t str> {
    let is_profile = string_field(tree, node, "kind")?.ends_with("CloudProfile");
    string_field(tree, tree.get(node, "metadata").filter(|_| is_profile)?.value, "name")
}

/// Returns the list at `keys` together with its key.
fn find_list(text: &DataText<'_>, keys: &[&str]) -> Option<Place> {
    let tree = &text.document.tree;
    let (key, parents) = keys.split_last()?;
    let list = tree.get(tree.follow(text.root, parents)?, key)?;
    let span = tree.span(list.key).to(tree.span(list.value));
    tree.is_collection(list.value).then_some(Place { file: text.data.file, span })
}

/// Lists the outermost lists below a map, each with the keys that lead to it.
fn list_outer_lists<'t>(tree: &'t Tree<'_>, map: NodeId) -> Vec<(Vec<&'t str>, NodeId)> {
    let mut lists = Vec::new();
    for entry in tree.entries(map) {
        let mut inner = list_outer_lists(tree, entry.value);
        inner.extend(tree.items(entry.value).first().map(|_| (Vec::new(), entry.value)));
        inner.iter_mut().for_each(|(keys, _)| keys.insert(0, tree.key(entry.key)));
        lists.append(&mut inner);
    }
    lists
}

/// Lists the names of the entries in `node`, except references.
fn list_names(tree: &Tree<'_>, node: NodeId) -> Vec<NodeId> {
    let items = tree.items(node).iter().copied();
    // A chart may call the name anything.
    let first = |item| tree.entries(item).next().map_or(item, |entry| entry.value);
    let names = items.clone().map(|item| find_identity(tree, item).unwrap_or_else(|| first(item)));
    let entries = tree.entries(node).filter(|entry| !REFERENCES.contains(&tree.key(entry.key)));
    let children = entries.map(|entry| entry.value).chain(items);
    let inner = children.flat_map(|child| list_names(tree, child));
    names.filter(|name| !tree.is_collection(*name)).chain(inner).collect()
}
