//! Merged NamespacedCloudProfiles as YAML and JSON.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::rendered::{ProviderConfigMerge, RenderShape, RenderedProfile};
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::sanitize;
use cpcap_base::source::Sources;
use cpcap_base::yaml::{self, AnnotationStep};
use cpcap_gardener::merge::{EntryProvenance, MergedEntry};

/// An object and how to print it.
#[derive(Clone, Copy, Debug)]
pub struct RenderOutput<'r, 'p, 'a> {
    pub rendered: &'r RenderedProfile<'p, 'a>,
    pub sources: &'r Sources,
    pub shape: RenderShape,
    /// Annotate each entry with its origin. YAML only.
    pub provenance: bool,
}

/// `NamespacedCloudProfile namespace/name (file)`
#[must_use]
pub fn name(item: &DecodedObject<'_>, sources: &Sources) -> String {
    let text = format!(
        "{} {} ({})",
        item.object.kind.as_str(),
        item.object.qualified(),
        sources.get(item.file).name()
    );
    sanitize::escape_prose(&text).into_owned()
}

/// Adds the header and the provenance to the YAML of the object.
pub fn comment_yaml(printed: &RenderOutput<'_, '_, '_>, document: String) -> String {
    let rendered = printed.rendered;
    let mut text = format!("# {}\n", name(rendered.item, printed.sources));
    text.push_str(&format!(
        "# merged by cpcap into {}\n",
        name(rendered.parent.item, printed.sources)
    ));
    if rendered.provider_part == ProviderConfigMerge::Unknown {
        text.push_str("# without providerConfig, which the provider extension merges\n");
    }
    if !printed.provenance {
        return text + &document;
    }
    text.push_str("# fields of the merged spec without a comment come from the parent\n");
    text + &yaml::annotate(document, &provenance_comments(rendered, printed.shape))
}

/// Returns a provenance comment for each list entry, and for each field that the child contributes
/// to.
fn provenance_comments(
    rendered: &RenderedProfile<'_, '_>,
    shape: RenderShape,
) -> Vec<(Vec<AnnotationStep>, String)> {
    let key = |name: &&str| AnnotationStep::Key((*name).to_owned());
    let root: Vec<AnnotationStep> = shape.path().iter().map(key).collect();
    let mut out = Vec::new();
    let below = |path: &[AnnotationStep], names: &[&str]| {
        path.iter().cloned().chain(names.iter().map(key)).collect::<Vec<_>>()
    };
    let merged = &rendered.together.merged;
    let sources = &merged.sources;
    let has_date = |version: &ExpirableVersion<'_>| version.expiration_date.is_set();
    let dates: Vec<bool> = merged.profile.kubernetes_versions.iter().map(has_date).collect();
    let path = below(&root, &["kubernetes", "versions"]);
    annotate_list(&path, &sources.kubernetes, &dates, "", &mut out);
    let path = below(&root, &["machineTypes"]);
    annotate_list(&path, &sources.machine_types, &[], "architecture", &mut out);
    let path = below(&root, &["volumeTypes"]);
    annotate_list(&path, &sources.volume_types, &[], "", &mut out);
    let images = merged.profile.machine_images.iter().zip(&sources.machine_images);
    for (index, (image, entry)) in images.enumerate() {
        let mut image_path = below(&root, &["machineImages"]);
        image_path.push(AnnotationStep::Item(index));
        let dates = image.versions.iter().map(|version| has_date(&version.expirable));
        let dates: Vec<bool> = dates.collect();
        let path = below(&image_path, &["versions"]);
        annotate_list(&path, &entry.versions, &dates, "architectures", &mut out);
        out.push((image_path, describe_origin(entry.source, None)));
    }
    let mut annotate =
        |names: &[&str], text: &str| out.push((below(&root, names), text.to_owned()));
    if rendered.item.raw().field("caBundle").is_some() {
        let text = match rendered.parent.item.raw().field("caBundle") {
            Some(_) => "both: the child's appended to the parent's",
            None => "child",
        };
        annotate(&["caBundle"], text);
    }
    if rendered.together.uniform.max_nodes_total.is_some_and(|limit| limit > 0) {
        annotate(&["limits", "maxNodesTotal"], "child");
    }
    if let ProviderConfigMerge::Merged { .. } = rendered.provider_part {
        let text = "both: merged as the provider extension does";
        annotate(&["providerConfig"], text);
    }
    out
}

/// Adds the comments for one list. `dates` says which versions have an expiration date after
/// merging.
fn annotate_list(
    path: &[AnnotationStep],
    entries: &[MergedEntry],
    dates: &[bool],
    computed_field: &str,
    out: &mut Vec<(Vec<AnnotationStep>, String)>,
) {
    for (index, entry) in entries.iter().enumerate() {
        let mut comment = describe_origin(entry.source, dates.get(index).copied());
        if entry.filled {
            comment += &format!("; {computed_field} computed");
        }
        out.push(([path, &[AnnotationStep::Item(index)]].concat(), comment));
    }
}

/// Describes an entry's origin. For a version, `date` says whether it has an expiration date after
/// merging.
fn describe_origin(source: EntryProvenance, date: Option<bool>) -> String {
    let word = match (source, date) {
        (EntryProvenance::Parent, _) => "parent",
        (EntryProvenance::Child, _) => "child",
        (EntryProvenance::Replaced, _) => "child, instead of the parent's",
        (EntryProvenance::Adjusted, None) => "both",
        (EntryProvenance::Adjusted, Some(true)) => {
            "both: the parent's with the child's expirationDate"
        }
        (EntryProvenance::Adjusted, Some(false)) => {
            "both: the parent's without an expirationDate, as the child has none"
        }
    };
    word.to_owned()
}
