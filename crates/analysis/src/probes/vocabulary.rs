//! The keys that Gardener defines, and the words that a chart's templates use.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::LazyLock;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::schema::{self, Field, Shape, Type};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_base::yaml;

use crate::embedded::string_field;

/// Gardener's types by the name of a field that has them, alone or in a list.
static TYPES: LazyLock<HashMap<&str, Vec<&Type>>> = LazyLock::new(|| {
    let mut types: HashMap<&str, Vec<&Type>> = HashMap::new();
    let roots = ObjectKind::ALL.into_iter().filter_map(|kind| schema::root(kind.as_str()));
    let mut pending: Vec<&Field> = roots.filter_map(|root| root.field("spec")).collect();
    while let Some(field) = pending.pop() {
        if let Shape::Object(object) | Shape::List(&Shape::Object(object)) = field.shape {
            let known = types.entry(field.name).or_default();
            if !known.iter().any(|other| std::ptr::eq(*other, object)) {
                known.push(object);
                pending.extend(object.fields);
            }
        }
    }
    types
});

/// Lists Gardener's fields below the key `owner`. The top level of a values file resembles a `spec`.
pub(super) fn list_gardener_fields(owner: &str) -> impl Iterator<Item = &'static Field> + use<> {
    let types = TYPES.get(if owner.is_empty() { "spec" } else { owner });
    types.into_iter().flatten().flat_map(|object| object.fields)
}

pub(super) fn is_gardener_field(owner: &str, key: &str) -> bool {
    list_gardener_fields(owner).any(|field| field.name == key)
}

/// Lists Gardener's fields that the templates mention, wherever they are. A chart can have its own layout.
pub(super) fn list_mentioned_fields(words: &HashSet<&str>) -> Vec<&'static Field> {
    let fields = TYPES.values().flatten().flat_map(|object| object.fields);
    let mut mentioned: Vec<&Field> = fields.filter(|field| words.contains(field.name)).collect();
    mentioned.stable_sort_by_key(|field| field.name);
    mentioned
}

pub(crate) fn is_list_field(owner: &str, key: &str) -> bool {
    list_gardener_fields(owner)
        .any(|field| field.name == key && matches!(field.shape, Shape::List(_)))
}

/// Whether Gardener reads a field as a quantity, so that `0.50` and `0.5` are the same.
pub(super) fn is_quantity(key: &str) -> bool {
    let mut types = TYPES.values().flatten();
    types
        .any(|object| object.field(key).is_some_and(|field| matches!(field.shape, Shape::Quantity)))
}

fn list_templates<'s>(
    rendering: &Rendering,
    sources: &'s Sources,
) -> impl Iterator<Item = &'s Source> {
    let is_template =
        |file: &&FileId| rendering.is_helm && rendering.data.iter().all(|data| data.file != **file);
    Vec::from_iter(rendering.inputs.iter().filter(is_template).map(|file| sources.get(*file)))
        .into_iter()
}

fn split_actions(text: &str) -> impl Iterator<Item = &str> {
    memchr::memmem::find_iter(text.as_bytes(), "{{").map(|start| {
        let length = memchr::memchr(b'}', &text.as_bytes()[start..]).unwrap_or_default();
        &text[start..start + length]
    })
}

/// Lists what the templates have between `{{` and `}}`.
pub(super) fn list_actions<'s>(rendering: &Rendering, sources: &'s Sources) -> Vec<&'s str> {
    list_templates(rendering, sources).flat_map(|source| split_actions(source.text())).collect()
}

/// Lists the names that follow a dot or a quote, as in `.Values.regions`.
fn list_names(action: &str) -> impl Iterator<Item = &str> {
    memchr::memchr2_iter(b'.', b'"', action.as_bytes()).map(|start| {
        let rest = &action[start + 1..];
        let end = rest.bytes().position(|byte| !byte.is_ascii_alphanumeric() && byte != b'_');
        &rest[..end.unwrap_or(rest.len())]
    })
}

/// Collects the names in the actions that may replace an empty value.
pub(super) fn collect_defaulted_words<'s>(
    rendering: &Rendering,
    sources: &'s Sources,
) -> HashSet<&'s str> {
    let mut actions = list_actions(rendering, sources);
    actions.retain(|action| {
        let mut words =
            action.split(|letter: char| letter.is_whitespace() || "(|{-".contains(letter));
        words.any(|word| matches!(word, "default" | "coalesce"))
    });
    actions.into_iter().flat_map(list_names).filter(|name| !name.is_empty()).collect()
}

/// Collects the names in all actions.
pub(super) fn collect_template_words<'s>(
    rendering: &Rendering,
    sources: &'s Sources,
) -> HashSet<&'s str> {
    let mut words: HashSet<&str> =
        list_actions(rendering, sources).into_iter().flat_map(list_names).collect();
    // These are Helm's own objects, and no values.
    for word in [
        "",
        "Values",
        "Release",
        "Name",
        "Namespace",
        "Chart",
        "Version",
        "Files",
        "Capabilities",
        "Template",
    ] {
        words.remove(word);
    }
    words
}

/// The keys that Helm itself reads for the subcharts of a chart.
#[derive(Default)]
pub(super) struct Subcharts {
    /// The keys of their values, which are their aliases or else their names.
    pub names: BTreeSet<String>,
    /// The name of each subchart that has an alias, by that alias.
    pub aliases: BTreeMap<String, String>,
    /// The words in the templates of the chart itself.
    pub parent_words: HashSet<String>,
    /// The last key of each condition, such as `enabled`.
    pub switches: HashSet<String>,
}

impl Subcharts {
    pub(super) fn read(rendering: &Rendering, sources: &Sources) -> Self {
        let mut subcharts = Self::default();
        for source in rendering.inputs.iter().map(|file| sources.get(*file)) {
            if !source.path().ends_with("/Chart.yaml") || !source.text().contains("dependencies") {
                continue;
            }
            for document in yaml::read(source.text()) {
                let tree = &document.tree;
                let list = tree.root().and_then(|root| tree.get(root, "dependencies"));
                for dependency in list.iter().flat_map(|list| tree.items(list.value)) {
                    let field = |name| string_field(tree, *dependency, name);
                    subcharts.names.extend(field("alias").or(field("name")).map(str::to_owned));
                    if let Some((alias, name)) = field("alias").zip(field("name")) {
                        subcharts.aliases.insert(alias.to_owned(), name.to_owned());
                    }
                    let switch = field("condition").and_then(|path| path.rsplit('.').next());
                    subcharts.switches.extend(switch.map(str::to_owned));
                }
            }
        }
        for name in rendering.data.iter().filter_map(|data| data.defaults_of.as_deref()) {
            if !name.is_empty() && subcharts.find_alias(name).is_none() {
                subcharts.names.insert(name.to_owned());
            }
        }
        if !subcharts.names.is_empty() {
            let templates = format!("/{}/templates/", rendering.target).replace("//", "/");
            let is_own = |source: &&Source| {
                source.path().rsplit_once(&templates).is_some_and(|(above, _)| {
                    !rendering.target.is_empty() || !above.contains("/charts/")
                })
            };
            let own = list_templates(rendering, sources).filter(is_own);
            let words = own.flat_map(|source| split_actions(source.text())).flat_map(list_names);
            subcharts.parent_words = words.map(str::to_owned).collect();
        }
        subcharts
    }

    pub(super) fn find_alias(&self, name: &str) -> Option<&str> {
        self.aliases.iter().find(|(_, chart)| *chart == name).map(|(alias, _)| alias.as_str())
    }
}
