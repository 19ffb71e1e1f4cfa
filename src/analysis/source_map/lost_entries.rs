//! Finds the values or the patch because of which a profile lacks an entry that an input has.

use std::collections::{HashMap, HashSet};

use super::SourceMap;
use super::operations::is_index;
use super::rendered_value::QUOTES;
use crate::analysis::embedded::string_field;
use crate::analysis::messages::quoted;
use crate::analysis::probes::question::read_output;
use crate::analysis::probes::texts::{DataText, ParsedData, parse_data};
use crate::base::finding::Finding;
use crate::base::model::path::FieldPath;
use crate::base::sort::StableSort as _;
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileChange, Place};
use crate::base::yaml::{self, NodeId, Tree};

/// The fields of a profile that only refer to its entries.
const REFERENCES: [&str; 4] =
    ["providerConfig", "bastion", "unavailableMachineTypes", "unavailableVolumeTypes"];
/// Where an object names the profile whose entries it uses.
const PROFILE_NAMES: [&[&str]; 3] =
    [&["spec", "cloudProfile", "name"], &["spec", "cloudProfileName"], &["metadata", "name"]];

/// What the profiles of one rendering lack.
#[derive(Default)]
pub(super) struct LostEntries {
    profiles: HashSet<String>,
    /// The reason, by each value of the entry.
    reasons: HashMap<String, String>,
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
        let value = removed.map(|text| text.trim_matches(QUOTES)).or(finding.value.as_deref())?;
        let reason = self.explain_lost_value(finding.place, labels, value)?;
        Some(finding.help.iter().fold(reason, |first, help| format!("{first}. Otherwise: {help}")))
    }

    /// Says why the profile of `object` lacks `value`. If neither that nor a `related` place is
    /// rendered with the profile, any rendering of it counts.
    pub(crate) fn explain_lost_value(
        &self,
        object: Place,
        related: impl Iterator<Item = Place>,
        value: &str,
    ) -> Option<String> {
        let renderings = Some(&self.sources.renderings).filter(|all| !all.is_empty())?;
        let profile = self.files.with_tree(object, |tree| {
            let name = PROFILE_NAMES.iter().find_map(|path| tree.follow(tree.root()?, path))?;
            Some(tree.key(name).to_owned())
        })?;
        let read = |position: usize| {
            let lost = self.files.lost.get(position, || self.read_losses(&renderings[position]));
            lost.profiles.contains(&profile).then(|| lost.reasons.get(value).cloned())
        };
        let own =
            related.chain([object]).flat_map(|place| self.sources.list_renderings(place.file));
        let find_any = || (0..renderings.len()).find_map(|position| read(position)?);
        own.map(|(position, _)| position).find_map(read).unwrap_or_else(find_any)
    }

    fn read_losses(&self, rendering: &Rendering) -> LostEntries {
        let mut lost = LostEntries::default();
        let output = read_output(rendering, self.sources);
        let documents = Vec::from_iter(output.iter().flat_map(|text| yaml::read(text)));
        let mut kept = HashSet::new();
        for tree in documents.iter().map(|document| &document.tree) {
            if let Some(root) = tree.root().filter(|root| is_profile(tree, *root)) {
                let name = tree.follow(root, &["metadata", "name"]);
                lost.profiles.extend(name.map(|name| tree.key(name).to_owned()));
                kept.extend(list_scalars(tree, root).into_iter().map(|node| tree.key(node)));
            }
        }
        let data = if lost.profiles.is_empty() { &[][..] } else { &rendering.data };
        let files = parse_data(data, rendering.is_helm, self.sources);
        let mut texts = Vec::from_iter(files.iter().flat_map(ParsedData::list_texts));
        texts.retain(|text| !text.is_merge_patch() || is_profile(&text.document.tree, text.root));
        // The defaults of a chart and the bases of a build come first.
        let bases = self.list_resources(&rendering.inputs);
        let is_base = |text: &DataText<'_>| {
            !text.is_embedded
                && (text.data.defaults_of.is_some() || bases.contains(&text.data.file))
        };
        texts.stable_sort_by_key(|text| !is_base(text));
        let base_count = texts.partition_point(is_base);
        for (position, text) in texts.iter().enumerate() {
            let tree = &text.document.tree;
            let later = &texts[base_count.max(position + 1)..];
            for (keys, list) in list_outer_lists(tree, text.root) {
                let replacement = self.find_replacement(text, &keys, later);
                for node in list_scalars(tree, list) {
                    let value = tree.key(node);
                    let reason = match &replacement {
                        _ if kept.contains(value) => None,
                        Some((reason, values)) => (!values.contains(value)).then(|| {
                            format!("{reason}; to keep {}, repeat its entry there", quoted(value))
                        }),
                        None => self.describe_operation(text, node, later),
                    };
                    lost.reasons.extend(reason.map(|reason| (value.to_owned(), reason)));
                }
            }
        }
        lost
    }

    /// Finds the last of the `later` texts that has a list at `keys` too, and returns its values.
    fn find_replacement<'t>(
        &self,
        lost: &DataText<'_>,
        keys: &[&str],
        later: &[DataText<'t>],
    ) -> Option<(String, HashSet<&'t str>)> {
        let subchart = lost.data.defaults_of.as_deref().filter(|name| !name.is_empty());
        let keys = [subchart.as_slice(), keys].concat();
        let (key, parents) = keys.split_last()?;
        later.iter().rev().find_map(|text| {
            let tree = &text.document.tree;
            let list = tree.get(tree.follow(text.root, parents)?, key)?;
            let reason = format!(
                "{} replaces the list of {} with that at {}, and does not merge them",
                if lost.is_values { "Helm" } else { "Kustomize" },
                self.sources.get(lost.data.file).name(),
                self.sources.place_of(Place { file: text.data.file, span: tree.span(list.key) })
            );
            let values = list_scalars(tree, list.value).into_iter().map(|node| tree.key(node));
            tree.is_collection(list.value).then(|| (reason, values.collect()))
        })
    }

    /// Names the only operation that can remove or rename the entry whose name is `node`. Earlier ones
    /// may have shifted it, so the indexes only decide between several.
    fn describe_operation(
        &self,
        lost: &DataText<'_>,
        node: NodeId,
        later: &[DataText<'_>],
    ) -> Option<String> {
        let tree = &lost.document.tree;
        let field = FieldPath::at(tree, tree.span(node).start);
        if lost.is_values || !matches!(field.last_name(), "name" | "version") {
            return None;
        }
        let pointer = field.to_pointer();
        let list_keys = |path| Vec::from_iter(str::split(path, '/').filter(|part| !is_index(part)));
        let mut found = Vec::new();
        for text in later {
            let tree = &text.document.tree;
            for &operation in tree.items(text.root) {
                if matches!(string_field(tree, operation, "op"), Some("remove" | "replace"))
                    && let Some(path) = tree.get(operation, "path").map(|entry| entry.value)
                    && list_keys(&pointer).starts_with(&list_keys(tree.key(path)))
                {
                    let place = Place { file: text.data.file, span: tree.span(path) };
                    found.push((tree.key(path), place));
                }
            }
        }
        if found.len() > 1 {
            found.retain(|(path, _)| format!("{pointer}/").starts_with(&format!("{path}/")));
        }
        let [(_, place)] = found[..] else { return None };
        // The report of a change shows an edited operation anyway.
        let patch = self.sources.place_of(Some(place).filter(|place| !self.is_in_diff(*place))?);
        Some(format!("the patch at {patch} removes {}", quoted(tree.key(node))))
    }
}

fn is_profile(tree: &Tree<'_>, node: NodeId) -> bool {
    matches!(string_field(tree, node, "kind"), Some("CloudProfile" | "NamespacedCloudProfile"))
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

/// Lists the values in `node`, except references.
fn list_scalars(tree: &Tree<'_>, node: NodeId) -> Vec<NodeId> {
    if !tree.is_collection(node) {
        return vec![node];
    }
    let entries = tree.entries(node).filter(|entry| !REFERENCES.contains(&tree.key(entry.key)));
    let children = entries.map(|entry| entry.value).chain(tree.items(node).iter().copied());
    children.flat_map(|child| list_scalars(tree, child)).collect()
}
