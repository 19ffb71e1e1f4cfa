//! Message fragments for provider findings, and lookups of `providerConfig` entries by path.

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::path::{FieldPath, PathStep, element};
use cpcap_base::model::schema::extensions::local;
use cpcap_gardener::provider::config::{ProviderFlavor, ProviderImage, ProviderVersion};
use cpcap_gardener::provider::fault::ImageVersionName;

use crate::rules::walk::VersionOwner;
use crate::rules::{ProviderConfigView, messages};

/// Describes an image or image version.
pub(super) fn describe_version(key: ImageVersionName<'_>) -> String {
    if key.version.is_empty() {
        format!("image {}", messages::quoted(key.image))
    } else {
        VersionOwner::Image(key.image).version(key.version)
    }
}

/// The extension, as the subject of a sentence.
pub(super) fn describe_extension(view: &ProviderConfigView<'_>) -> String {
    match view.title() {
        // Unquoted, the name reads as an adjective.
        local::NAME => format!("the `{}` extension", local::NAME),
        title => format!("the {title} extension"),
    }
}

pub(super) fn object_kind(view: &ProviderConfigView<'_>) -> &'static str {
    view.item.object.kind.as_str()
}

/// The parent's quoted name.
pub(super) fn quote_parent(view: &ProviderConfigView<'_>) -> String {
    messages::quoted(view.parent.map_or("", |parent| *parent.item.object.meta.name))
}

/// ``flavor `amd64 uefi` ``. An empty flavor also represents a version without flavors.
pub(super) fn describe_flavor<'a>(view: &ProviderConfigView<'a>, map: &Capabilities<'a>) -> String {
    if map.is_empty() {
        "the flavor with all values of every capability".to_owned()
    } else {
        format!("flavor {}", messages::quoted(&view.matcher.name_capabilities(map)))
    }
}

/// The `providerConfig` entries along a path.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EnclosingEntries<'a> {
    pub(super) image: Option<&'a ProviderImage<'a>>,
    pub(super) version: Option<&'a ProviderVersion<'a>>,
    pub(super) flavor: Option<&'a ProviderFlavor<'a>>,
}

impl EnclosingEntries<'_> {
    /// Describes the image or version, if the path is inside one.
    pub(super) fn name(&self) -> Option<String> {
        let version = self.version.map_or("", |version| *version.version);
        self.image
            .map(|image| self::describe_version(ImageVersionName { image: *image.name, version }))
    }
}

/// The `providerConfig` entries along a path.
pub(super) fn enclosing_entries<'a>(
    view: &ProviderConfigView<'a>,
    path: &FieldPath,
) -> EnclosingEntries<'a> {
    let mut entries = EnclosingEntries::default();
    let Some((index, steps)) = element(relative_steps(path), "machineImages") else {
        return entries;
    };
    entries.image = view.images().get(index);
    let Some((index, steps)) = element(steps, "versions") else {
        return entries;
    };
    entries.version = entries.image.and_then(|image| image.versions.get(index));
    let Some((index, _)) = element(steps, "capabilityFlavors") else {
        return entries;
    };
    entries.flavor = entries.version.and_then(|version| version.flavors.get(index));
    entries
}

/// The path relative to `providerConfig`. Extensions report either relative or absolute paths.
fn relative_steps(path: &FieldPath) -> &[PathStep] {
    path.after(["spec", "providerConfig"]).unwrap_or(path.steps())
}

/// The absolute path of the field `name` in the entry that contains `path`.
pub(super) fn sibling_path(path: &FieldPath, name: &str) -> FieldPath {
    let steps = relative_steps(path);
    let is_index = |step: &PathStep| step.position().is_some();
    let entry = steps.iter().rposition(is_index).map_or(0, |index| index + 1);
    FieldPath::from("spec.providerConfig").join(&FieldPath::of(&steps[..entry])).field(name)
}

/// Names entries of one kind, as in ``regions `a` and `b` ``, listing at most about `limit`.
pub(super) fn describe_names<'n>(
    noun: &str,
    names: impl IntoIterator<Item = &'n str>,
    limit: usize,
) -> String {
    let names = Vec::from_iter(names);
    let suffix = if names.len() == 1 { "" } else { "s" };
    format!("{noun}{suffix} {}", messages::quoted_short_list(names, limit))
}

/// The verb for a subject that consists of `count` names.
pub(super) fn is_or_are(count: usize) -> &'static str {
    if count == 1 { "is" } else { "are" }
}
