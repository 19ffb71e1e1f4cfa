//! Finds the fields that cpcap does not know, in an object and in the configurations that it holds
//! for extensions.

use cpcap_base::config::Preview;
use cpcap_base::field_evidence::ObjectField;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{DocumentContent, ObjectKind, classify_document};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::path::Path;
use cpcap_base::model::shape::{self, ShapeProblem};
use cpcap_base::release::GardenerRelease;
use cpcap_base::yaml;

use crate::field_support::{DecodedSection, UnknownField};
use crate::provider::checks::Decoding;
use crate::provider::header::ConfigHeader;
use crate::shoot::validation::{ConfigSection, Extension};
use crate::{provider, release_fields};

/// Lists the fields of an object that `release` and the extensions are not known to have.
pub fn find_unknown_fields(
    kind: ObjectKind,
    object: Cursor<'_>,
    release: GardenerRelease,
    preview: Preview,
) -> Vec<UnknownField> {
    let (tree, Some(root)) = (object.tree(), object.node()) else {
        return Vec::new();
    };
    let options = shape::ShapeOptions::for_preview(preview.worker_capabilities);
    let check = |tree, node, root| options.check(tree, node, root, &Path::ROOT);
    let mut fields = Vec::new();
    let mut add = |section: &DecodedSection, problems: &[ShapeProblem]| {
        fields.extend(problems.iter().filter_map(|problem| section.to_unknown_field(problem)));
    };
    if let Some(section) = DecodedSection::whole_object(kind) {
        let mut problems = check(tree, root, section.schema);
        release_fields::adjust_problems(release, kind.as_str(), object, &mut problems);
        add(&section, &problems);
    }
    for section in list_configs(kind, object) {
        if let Some(node) = section.path.find_node(tree, root) {
            let mut problems = check(tree, node, section.schema);
            for problem in &mut problems {
                problem.field = section.path.clone().join(&problem.field);
            }
            add(&section, &problems);
        }
    }
    fields
}

/// Lists the parts of an object that are decoded strictly: the whole, and then its configurations.
pub fn list_sections(kind: ObjectKind, object: Cursor<'_>) -> Vec<DecodedSection> {
    DecodedSection::whole_object(kind).into_iter().chain(list_configs(kind, object)).collect()
}

fn list_configs(kind: ObjectKind, object: Cursor<'_>) -> Vec<DecodedSection> {
    match kind {
        ObjectKind::Shoot => list_shoot_configs(object),
        _ => Vec::from_iter(find_profile_config(object)),
    }
}

/// Visits the fields in a text that the oldest or the newest release lacks.
pub fn scan_text(text: &str, visit: &mut dyn FnMut(ObjectField)) {
    // An export can be large, so its documents are parsed one at a time.
    let ends = memchr::memmem::find_iter(text.as_bytes(), b"\n---").map(|position| position + 1);
    let mut start = 0;
    for end in ends.chain([text.len()]) {
        let part = &text[std::mem::replace(&mut start, end)..end];
        for document in &yaml::read(part) {
            for content in classify_document(&document.tree, part) {
                let DocumentContent::Object(object) = content else {
                    continue;
                };
                let cursor = Cursor::new(&document.tree, part, object.node);
                for release in [GardenerRelease::OLDEST, GardenerRelease::NEWEST] {
                    for field in
                        find_unknown_fields(object.kind, cursor, release, Preview::default())
                    {
                        visit(field.identify(object.kind, cursor));
                    }
                }
            }
        }
    }
}

/// A NamespacedCloudProfile has no type, and a landscape may run an extension under another name,
/// so the `apiVersion` of a configuration identifies its extension too.
fn find_profile_config(profile: Cursor<'_>) -> Option<DecodedSection> {
    let spec = profile.field("spec");
    let config = spec.field("providerConfig");
    let api_version = *config.field("apiVersion").string();
    let mut providers = provider::ALL.iter().copied();
    let provider = provider::find(*spec.field("type").string())
        .or_else(|| providers.find(|provider| provider.api_version == api_version))
        .filter(|provider| config.is_set() && provider.checks.decoding != Decoding::Lenient)?;
    Some(DecodedSection {
        path: "spec.providerConfig".into(),
        schema: ConfigHeader::read(config).named_type(provider)?,
        extension: Some(provider.name),
    })
}

fn list_shoot_configs(shoot: Cursor<'_>) -> Vec<DecodedSection> {
    let spec = shoot.field("spec");
    let provider = spec.field("provider");
    let networking = spec.field("networking");
    let of_provider = Extension::find_provider(*provider.field("type").string());
    let of_network = Extension::find_network(*networking.field("type").string());
    let mut configs = Vec::new();
    let mut add = |section: ConfigSection,
                   parent: Cursor<'_>,
                   path: FieldPath,
                   by_type: Option<&'static Extension>| {
        let config = parent.field(section.field());
        let api_version = *config.field("apiVersion").string();
        let by_header = || Extension::all().find(|extension| extension.api_version == api_version);
        if config.is_set()
            && let Some(extension) = by_type.or_else(by_header)
        {
            configs.extend(extension.decoded_section(section, path.field(section.field())));
        }
    };
    for section in [ConfigSection::Infrastructure, ConfigSection::ControlPlane] {
        add(section, provider, "spec.provider".into(), of_provider);
    }
    for (index, pool) in provider.field("workers").list(|pool| pool).iter().enumerate() {
        let path = FieldPath::from("spec.provider.workers").index(index);
        add(ConfigSection::Worker, *pool, path, of_provider);
    }
    add(ConfigSection::Network, networking, "spec.networking".into(), of_network);
    let entries = spec.field("extensions").list(|entry| entry);
    for (index, entry) in entries.iter().enumerate() {
        // Nothing decodes the configuration of a disabled entry.
        if entry.field("disabled").boolean().value != Some(true)
            && let Some((addon, section)) = Extension::find_addon(*entry.field("type").string())
        {
            let path = FieldPath::from("spec.extensions").index(index);
            add(section, *entry, path, Some(addon));
        }
    }
    configs
}
