use std::collections::{BTreeMap, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineImageVersion, MachineType, VolumeType};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::schema;
use cpcap_base::yaml::NodeId;
use cpcap_gardener::merge;
use serde_json::{Map, Value as Json};

use crate::rules::walk::VersionOwner;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages, paths};

rule! {
    name: "namespaced/shadowed-entry",
    summary: "A machine type, volume type or image version completely replaces the parent's entry of the \
     same name.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    role: Shadow,
    check: Admission(check),
}

/// A named list entry of the NamespacedCloudProfile or its parent.
struct NamedEntry<'t> {
    name: Spanned<&'t str>,
    node: Option<NodeId>,
    /// The defaulted fields.
    defaults: Vec<(&'static str, Json)>,
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let parent = &family.parent.profile;
    let own = &family.new.uniform;
    // The comparison needs a copy of the parent.
    let is_inherited = |name| parent.machine_types.position(name).is_some();
    let replaces_version = family.extended_images().any(|(_, image, old)| {
        let mut versions =
            image.versions.iter().filter(|version| merge::replaces_parent_version(version));
        versions.any(|version| {
            old.versions.iter().any(|inherited| *inherited.version() == *version.version())
        })
    });
    if own.volume_types.is_empty()
        && !replaces_version
        && !own.machine_types.iter().any(|entry| is_inherited(*entry.name))
    {
        return;
    }
    let mut shadows = ShadowReporter { own: view.own.item, parent: family.parent.item, reporter };
    // Merging defaults the architectures.
    let alone = merge::alone(parent);
    let before = DefaultedArchitectures::new(&alone.profile);
    let after = DefaultedArchitectures::new(&family.new.merged.profile);

    let name = |name: &str| format!("machine type {}", messages::quoted(name));
    let parent_entries = parent.machine_types.iter().map(|element| before.machine_type(element));
    let own_entries = own.machine_types.iter().map(|element| after.machine_type(element));
    shadows.check_list(&["machineTypes"], parent_entries, own_entries, name, &paths::MACHINE_TYPES);

    let name = |name: &str| format!("volume type {}", messages::quoted(name));
    let [parent_entries, own_entries] =
        [parent, own].map(|profile| profile.volume_types.iter().map(volume_type));
    shadows.check_list(&["volumeTypes"], parent_entries, own_entries, name, &paths::VOLUME_TYPES);

    for (path, image, old) in family.extended_images() {
        // An override of the date alone replaces nothing.
        let nameless = Spanned::new("", image.name.span);
        let own_entries = image.versions.iter().map(|element| {
            let named = after.version(*image.name, element);
            if merge::replaces_parent_version(element) {
                named
            } else {
                NamedEntry { name: nameless, ..named }
            }
        });
        let parent_entries = old
            .versions
            .iter()
            .map(|element| before.version(*image.name, element))
            .filter(|element| !element.name.is_empty());
        let name = |version: &str| VersionOwner::Image(*image.name).version(version);
        shadows.check_list(
            &["machineImages", "versions"],
            parent_entries,
            own_entries,
            name,
            &path.field("versions"),
        );
    }
}

/// The architectures of a profile after merging.
struct DefaultedArchitectures<'t> {
    machine_types: BTreeMap<&'t str, &'t str>,
    versions: BTreeMap<(&'t str, &'t str), Vec<&'t str>>,
}

impl<'t> DefaultedArchitectures<'t> {
    fn new(profile: &CloudProfile<'t>) -> Self {
        let machine_types = profile
            .machine_types
            .iter()
            .filter_map(|element| Some((*element.name, (*element.architecture)?)))
            .collect();
        let versions = profile.machine_images.iter().flat_map(|image| {
            let architectures = |element: &MachineImageVersion<'t>| {
                element.architectures.iter().map(|value| value.value).collect()
            };
            image
                .versions
                .iter()
                .map(move |element| ((*image.name, *element.version()), architectures(element)))
        });
        Self { machine_types, versions: versions.collect() }
    }

    fn machine_type(&self, element: &MachineType<'t>) -> NamedEntry<'t> {
        let architecture =
            self.machine_types.get(*element.name).map(|name| ("architecture", Json::from(*name)));
        let usable = ("usable", Json::from(element.usable.unwrap_or(true)));
        NamedEntry {
            name: element.name,
            node: element.node,
            defaults: architecture.into_iter().chain([usable]).collect(),
        }
    }

    fn version(&self, image: &str, element: &MachineImageVersion<'t>) -> NamedEntry<'t> {
        let architectures =
            self.versions.get(&(image, *element.version())).filter(|names| !names.is_empty());
        let filled = architectures
            .map(|names| ("architectures", Json::from(names.clone())))
            .into_iter()
            .collect();
        NamedEntry { name: element.version(), node: element.expirable.node, defaults: filled }
    }
}

fn volume_type<'t>(element: &VolumeType<'t>) -> NamedEntry<'t> {
    NamedEntry {
        name: element.name,
        node: element.node,
        defaults: vec![("usable", Json::from(element.usable.unwrap_or(true)))],
    }
}

struct ShadowReporter<'a, 'r, 'o> {
    own: &'a DecodedObject<'a>,
    parent: &'a DecodedObject<'a>,
    reporter: &'r mut Reporter<'o>,
}

impl ShadowReporter<'_, '_, '_> {
    /// Reports the entries of a list whose names the parent's list has too.
    fn check_list<'t>(
        &mut self,
        list: &[&str],
        parent: impl Iterator<Item = NamedEntry<'t>>,
        own: impl Iterator<Item = NamedEntry<'t>>,
        name: impl Fn(&str) -> String,
        path: &Path<'_>,
    ) {
        let known: HashMap<&str, NamedEntry<'_>> =
            parent.map(|named| (*named.name, named)).collect();
        for (index, entry) in own.enumerate() {
            let Some(before) = known.get(*entry.name) else {
                continue;
            };
            let new = collect_fields(self.own, &entry, list);
            let old = collect_fields(self.parent, before, list);
            self.reporter.report(report(
                self.parent,
                &name(*entry.name),
                entry.name,
                before.name,
                &new,
                &old,
                &path.index(index),
            ));
        }
    }
}

fn report(
    parent: &DecodedObject<'_>,
    subject: &str,
    own: Spanned<&str>,
    before: Spanned<&str>,
    new: &Map<String, Json>,
    old: &Map<String, Json>,
    path: &Path<'_>,
) -> FindingBuilder {
    let format_fields =
        |names: &[&String]| messages::quoted_list(names.iter().map(|name| name.as_str()));
    let dropped: Vec<&String> = old.keys().filter(|name| !new.contains_key(*name)).collect();
    let changed: Vec<&String> = old
        .keys()
        .filter(|name| new.get(*name).is_some_and(|value| old.get(*name) != Some(value)))
        .collect();
    let are = if dropped.len() == 1 { "is" } else { "are" };
    let effect = match (dropped.is_empty(), changed.is_empty()) {
        (true, true) => ". The parent's values are unchanged".to_owned(),
        (true, false) => format!(". The entries differ in {}", format_fields(&changed)),
        (false, true) => format!(". The parent's {} {are} lost", format_fields(&dropped)),
        (false, false) => format!(
            ". The entries differ in {}, and the parent's {} {are} lost",
            format_fields(&changed),
            format_fields(&dropped)
        ),
    };
    let message = Message::new(format!(
        "{subject} completely replaces the entry in the parent {}",
        messages::quoted(*parent.object.meta.name)
    ))
    .append(effect);
    let report = FindingBuilder::new(own.span, path, message)
        .value(*own)
        .also(before.span, "the parent's entry")
        .help(
            "remove this entry to inherit the parent's entry, or copy the fields that you want to \
             keep",
        );
    if dropped.is_empty() { report.severity(Severity::Note) } else { report }
}

/// The explicit and defaulted fields of an entry.
fn collect_fields(
    item: &DecodedObject<'_>,
    entry: &NamedEntry<'_>,
    list: &[&str],
) -> Map<String, Json> {
    let element = schema::root("CloudProfile")
        .and_then(|root| root.at(&["spec"]))
        .and_then(|spec| spec.at(list));
    let written = entry.node.zip(element);
    let mut map = written.map_or_else(Map::new, |(node, element)| {
        canonical::object_to_json(&item.document.tree, node, element, SerializationPurpose::Print)
    });
    map.extend(entry.defaults.iter().map(|(name, value)| ((*name).to_owned(), value.clone())));
    map
}
