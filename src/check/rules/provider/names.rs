//! Message fragments for provider findings, and lookups of `providerConfig` entries by path.

use crate::base::finding::Severity;
use crate::base::model::cloudprofile::{Capabilities, Capability};
use crate::base::model::path::{FieldPath, PathStep, element};
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::checks::ValidatingComponent;
use crate::gardener::provider::config::{ProviderFlavor, ProviderImage, ProviderVersion};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

/// Maximum number of capabilities per flavor, and values per capability, in a message.
const SHOWN: usize = 8;

/// Describes an image or image version.
pub(super) fn version(key: ImageVersionName<'_>) -> String {
    if key.version.is_empty() {
        format!("image {}", messages::quoted(key.image))
    } else {
        VersionOwner::Image(key.image).version(key.version)
    }
}

/// The extension, as the subject of a sentence.
pub(super) fn extension(view: &ProviderConfigView<'_>) -> String {
    match view.title() {
        // Unquoted, the name reads as an adjective.
        "local" => "the `local` extension".to_owned(),
        title => format!("the {title} extension"),
    }
}

pub(super) fn kind(view: &ProviderConfigView<'_>) -> &'static str {
    view.item.object.kind.as_str()
}

/// The parent's quoted name.
pub(super) fn parent(view: &ProviderConfigView<'_>) -> String {
    messages::quoted(
        view.parent
            .map_or("", |parent| *parent.item.object.meta.name),
    )
}

/// Describes what the extension does with an invalid value, as a clause.
pub(super) fn consequence(view: &ProviderConfigView<'_>) -> String {
    let (extension, kind) = (extension(view), kind(view));
    match view.provided.provider.checks.judge {
        ValidatingComponent::Webhook | ValidatingComponent::WebhookInWords => {
            format!("{extension} rejects the {kind}")
        }
        ValidatingComponent::Controller => {
            format!("the {kind} is admitted, but {extension} reconciles no Shoot that uses it")
        }
        ValidatingComponent::Nobody => {
            format!("{extension} has a rule against it, but does not enforce it")
        }
    }
}

/// The consequence as a ", so ..." suffix if a webhook rejects the value. Otherwise empty, because
/// `report` appends it.
pub(super) fn consequence_suffix(view: &ProviderConfigView<'_>) -> String {
    match view.provided.provider.checks.judge {
        ValidatingComponent::Webhook | ValidatingComponent::WebhookInWords => {
            format!(", so {}", consequence(view))
        }
        ValidatingComponent::Controller | ValidatingComponent::Nobody => String::new(),
    }
}

/// Starts a report for an extension error.
pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    message: impl Into<String>,
) -> FindingBuilder {
    let provider = view.provided.provider;
    let error = provider.error_type(&fault.what);
    let (mut message, mut field) = (message.into(), fault.field.clone());
    if matches!(
        provider.checks.judge,
        ValidatingComponent::Controller | ValidatingComponent::Nobody
    ) {
        message.push_str(&format!("; {}", consequence(view)));
    }
    let absolute = provider
        .checks
        .relative
        .then(|| FieldPath::from("spec.providerConfig").join(&field));
    if let Some(absolute) = absolute.as_ref().filter(|_| error.is_none()) {
        field.clone_from(absolute);
    }
    let report = FindingBuilder::new(fault.span, field, message);
    // Undecodable fields are tracked by absolute path.
    let report = absolute
        .into_iter()
        .chain((provider.settings.in_text)(&fault.field))
        .fold(report, FindingBuilder::needs);
    let report = if provider.checks.judge == ValidatingComponent::Nobody {
        report.severity(Severity::Warning)
    } else {
        report
    };
    match error {
        Some(error) => report.error(error),
        None => report,
    }
}

/// A capability map as it would be written on one line.
pub(super) fn capabilities(map: &Capabilities<'_>) -> String {
    let one = |capability: &Capability<'_>| {
        format!(
            "{}: [{}]",
            *capability.name,
            join_truncated(capability.values.iter().map(|value| value.value))
        )
    };
    format!("`{{{}}}`", join_truncated(map.iter().map(one)))
}

fn join_truncated<T: AsRef<str>>(mut parts: impl Iterator<Item = T>) -> String {
    let mut text = String::new();
    for (n, part) in parts.by_ref().take(SHOWN).enumerate() {
        if n > 0 {
            text.push_str(", ");
        }
        text.push_str(part.as_ref());
    }
    if parts.next().is_some() {
        text.push_str(", …");
    }
    text
}

/// Describes a flavor. An empty one also represents a version without flavors.
pub(super) fn flavor(map: &Capabilities<'_>) -> String {
    if map.is_empty() {
        "the flavor with all values of every capability".to_owned()
    } else {
        format!("flavor {}", capabilities(map))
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
        self.image.map(|image| {
            self::version(ImageVersionName {
                image: *image.name,
                version,
            })
        })
    }

    /// The description as an ` of version ...` suffix, or an empty string.
    pub(super) fn owner_suffix(&self) -> String {
        self.name()
            .map_or_else(String::new, |name| format!(" of {name}"))
    }
}

/// The `providerConfig` entries along a path.
pub(super) fn enclosing_entries<'a>(
    view: &ProviderConfigView<'a>,
    path: &FieldPath,
) -> EnclosingEntries<'a> {
    let mut at = EnclosingEntries::default();
    let Some(part) = &view.provided.part else {
        return at;
    };
    let Some((index, rest)) = element(relative_steps(path), "machineImages") else {
        return at;
    };
    at.image = part.config.images.get(index);
    let Some((index, rest)) = element(rest, "versions") else {
        return at;
    };
    at.version = at.image.and_then(|image| image.versions.get(index));
    let Some((index, _)) = element(rest, "capabilityFlavors") else {
        return at;
    };
    at.flavor = at.version.and_then(|version| version.flavors.get(index));
    at
}

/// Whether an error is in a version that has flavors.
pub(super) fn has_flavors(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> bool {
    enclosing_entries(view, &fault.field)
        .version
        .is_some_and(|version| !version.flavors.is_empty())
}

/// The path relative to `providerConfig`. Extensions report either relative or absolute paths.
fn relative_steps(path: &FieldPath) -> &[PathStep] {
    path.after(["spec", "providerConfig"])
        .unwrap_or(path.steps())
}

/// The absolute path of the field `name` in the entry that contains `path`.
pub(super) fn sibling_path(path: &FieldPath, name: &str) -> FieldPath {
    let steps = relative_steps(path);
    let is_index = |step: &PathStep| step.position().is_some();
    let entry = steps.iter().rposition(is_index).map_or(0, |at| at + 1);
    FieldPath::from("spec.providerConfig")
        .join(&FieldPath::of(&steps[..entry]))
        .field(name)
}

/// Whether `providerConfig` lists the image, in which case it is not suggested for a typo.
pub(super) fn part_has_image(view: &ProviderConfigView<'_>, name: &str) -> bool {
    view.provided
        .part
        .as_ref()
        .is_some_and(|part| part.config.images.iter().any(|image| *image.name == name))
}

/// Whether `providerConfig` lists the machine type.
pub(super) fn part_has_machine_type(view: &ProviderConfigView<'_>, name: &str) -> bool {
    view.provided.part.as_ref().is_some_and(|part| {
        part.config
            .machine_types
            .iter()
            .any(|machine_type| *machine_type.name == name)
    })
}

/// A message suffix for an error path that ends in a nonexistent field, or an empty string.
pub(super) fn field_name_note(path: &FieldPath, real: &[&str]) -> String {
    let name = path.last_name();
    // A list index cannot be mistaken for a field name.
    if real.is_empty() || real.contains(&name) || path.is_element() {
        return String::new();
    }
    format!("; the API server's error calls this field `{name}`")
}

/// A message suffix for a `providerConfig` path whose indices refer to `spec.machineImages`, or an
/// empty string.
pub(super) fn index_note(path: &FieldPath) -> String {
    let below = path.after(["spec", "providerConfig", "machineImages"]);
    if below.is_some_and(|below| !below.is_empty()) {
        ". The extension reports this under `spec.providerConfig`, although the entry is in \
         `spec.machineImages`"
            .to_owned()
    } else {
        String::new()
    }
}
