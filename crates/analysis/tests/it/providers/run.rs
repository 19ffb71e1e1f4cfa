//! Builds profiles from a spec and a `providerConfig`, and formats webhook and lookup results as
//! short strings.

use cpcap_analysis::landscape::{InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::resolution::parents;
use cpcap_analysis::resolution::parents::ParentProfile;
use cpcap_base::model::cloudprofile::{
    Capabilities, Capability, CloudProfile, MachineImage, MachineImageVersion,
};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::effective;
use cpcap_gardener::merge;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::fault::WebhookError;
use cpcap_gardener::provider::lookup::{AbsentEntry, Catalog, NoArtifact};
use cpcap_gardener::provider::part::{ProviderConfigSection, Undecodable, Webhook};
use serde_json::Value;

/// A CloudProfile as written, with its `providerConfig`.
pub struct Profile<'t> {
    pub provider: &'static Provider,
    pub text: &'t str,
    pub written: &'t CloudProfile<'t>,
    pub part: Option<&'t ProviderConfigSection<'t>>,
}

/// A NamespacedCloudProfile as written, with its `providerConfig` and its parent.
pub struct Child<'t> {
    pub provider: &'static Provider,
    pub text: &'t str,
    pub written: &'t CloudProfile<'t>,
    pub part: Option<&'t ProviderConfigSection<'t>>,
    pub parent: &'t ParentProfile<'t>,
    pub parent_section: Option<&'t ProviderConfigSection<'t>>,
}

/// Calls `check` with a CloudProfile. `core` is the content of `spec`, and `config` that of
/// `providerConfig` without its header.
#[track_caller]
pub fn on_profile<R>(
    provider: &str,
    core: &str,
    config: &str,
    check: impl FnOnce(&Profile<'_>) -> R,
) -> R {
    let mut sources = Sources::default();
    let inputs = [InputFile {
        file: sources.add(Source::new("p.yaml", profile(provider, core, config))),
        fault: None,
    }];
    let files = parse_files(&sources, &inputs);
    let landscape = Landscape::new(&files);
    let item = &landscape.items[0];
    assert!(item.shape.is_empty(), "{:?}", item.shape);
    let ObjectSpec::CloudProfile(written) = &item.body else { panic!("not a CloudProfile") };
    let provider = cpcap_gardener::provider::find(provider).unwrap();
    let part =
        ProviderConfigSection::read(&item.document.tree, item.text, item.object.node, provider);
    check(&Profile { provider, text: item.text, written, part: part.as_ref() })
}

/// Like [`on_profile`], for a NamespacedCloudProfile. Each pair is `[parent, child]`.
#[track_caller]
pub fn on_child<R>(
    provider: &str,
    core: [&str; 2],
    config: [&str; 2],
    validate: impl FnOnce(&Child<'_>) -> R,
) -> R {
    let mut sources = Sources::default();
    let mut add = |name: &str, text: String| {
        [InputFile { file: sources.add(Source::new(name, text)), fault: None }]
    };
    let parent = add("parent.yaml", profile(provider, core[0], config[0]));
    let child = add("child.yaml", child(provider, core[1], config[1]));
    let parent_files = parse_files(&sources, &parent);
    let files = parse_files(&sources, &child);
    let context = Landscape::new(&parent_files);
    let landscape = Landscape::new(&files);
    let item = &landscape.items[0];
    assert!(item.shape.is_empty(), "{:?}", item.shape);
    let parent = ParentProfile::new(&context.items[0]).unwrap();
    let provider = cpcap_gardener::provider::find(provider).unwrap();
    let part =
        ProviderConfigSection::read(&item.document.tree, item.text, item.object.node, provider);
    let parent_part =
        Cursor::new(&parent.item.document.tree, parent.item.text, parent.item.object.node)
            .elsewhere();
    let parent_part = ProviderConfigSection::at(parent_part, provider);
    let written = &parents::as_namespaced(item).unwrap().spec;
    validate(&Child {
        provider,
        text: item.text,
        written,
        part: part.as_ref(),
        parent: &parent,
        parent_section: parent_part.as_ref(),
    })
}

impl<'t> Profile<'t> {
    /// The validating webhook's errors.
    pub fn faults(&self) -> Result<Vec<WebhookError<'t>>, Undecodable> {
        let mut core = self.written.clone();
        effective::default(&mut core);
        self.provider.validate(&core, &Vocabulary::new(&core.machine_capabilities), self.part)
    }
}

impl<'t> Child<'t> {
    /// The validating webhook's errors.
    pub fn faults(&self) -> Result<Vec<WebhookError<'t>>, Undecodable> {
        let mut core = self.written.clone();
        merge::apply_defaults(&mut core);
        merge::convert_to_parent_format(&mut core, &self.parent.vocabulary);
        self.provider.validate_child(
            &core,
            &self.parent.profile,
            &self.parent.vocabulary,
            self.part,
        )
    }
}

/// The source text that each CloudProfile error points to, in order.
#[track_caller]
pub fn pointed(provider: &str, core: &str, config: &str) -> Vec<String> {
    on_profile(provider, core, config, |profile| texts(profile.text, &profile.faults().unwrap()))
}

/// Like [`pointed`], for a NamespacedCloudProfile.
#[track_caller]
pub fn pointed_in_child(provider: &str, core: [&str; 2], config: [&str; 2]) -> Vec<String> {
    on_child(provider, core, config, |child| texts(child.text, &child.faults().unwrap()))
}

fn texts(text: &str, problems: &[WebhookError<'_>]) -> Vec<String> {
    problems.iter().map(|problem| text[problem.span.range()].to_owned()).collect()
}

/// The validating webhook's errors for an update: type, field and source text in the new manifest.
#[track_caller]
pub fn updated(provider: &str, old: &str, new: &str) -> Vec<String> {
    on_profile(provider, "", old, |old| {
        on_profile(provider, "", new, |new| {
            let problems = new.provider.validate_update(old.part, new.part).unwrap();
            let findings = |problem: &WebhookError<'_>| {
                format!(
                    "{} {} {}",
                    problem.what.error().as_str(),
                    problem.field,
                    &new.text[problem.span.range()]
                )
            };
            problems.iter().map(findings).collect()
        })
    })
}

/// Why a webhook cannot decode `providerConfig` of a CloudProfile.
#[track_caller]
pub fn undecodable(provider: &str, config: &str, webhook: Webhook) -> Option<Undecodable> {
    on_profile(provider, "", config, |profile| profile.part.unwrap().undecodable(webhook))
}

/// The flavors of all versions of a CloudProfile after the mutating webhook, such as `gl@1.0.0
/// {architecture: [amd64]}`.
#[track_caller]
pub fn mutated(provider: &str, core: &str, config: &str) -> Vec<String> {
    on_profile(provider, core, config, |profile| {
        let mut core = profile.written.clone();
        profile.provider.mutate(&mut core, profile.part).unwrap();
        flavors(&core)
    })
}

/// Like [`mutated`], for a NamespacedCloudProfile.
#[track_caller]
pub fn mutated_child(provider: &str, core: [&str; 2], config: [&str; 2]) -> Vec<String> {
    on_child(provider, core, config, |child| {
        let mut core = child.written.clone();
        child.provider.mutate_child(&mut core, &child.parent.vocabulary, child.part).unwrap();
        flavors(&core)
    })
}

/// The images of the merged `providerConfig`.
#[track_caller]
pub fn merged(provider: &str, core: [&str; 2], config: [&str; 2]) -> Value {
    merged_part(provider, core, config)["machineImages"].clone()
}

/// The merged `providerConfig`.
#[track_caller]
pub fn merged_part(provider: &str, core: [&str; 2], config: [&str; 2]) -> Value {
    on_child(provider, core, config, |child| {
        let parent_part = child.parent_section.unwrap();
        let part = child.part.unwrap();
        let merged =
            child.provider.merged(&parent_part.config, &part.config, &child.parent.vocabulary);
        cpcap_gardener::provider::merge::render(child.provider, &merged, parent_part, part).unwrap()
    })
}

/// Looks up `gl@1.0.0` in a region. The machine type is `arm` (arm64) or `any` (no capabilities).
#[track_caller]
pub fn artifact(
    provider: &str,
    core: &str,
    config: &str,
    region: &str,
    machine_type: &str,
) -> String {
    let core = format!(
        "{core}  machineTypes: [{{name: any}}, {{name: arm, capabilities: {{architecture: \
         [arm64]}}}}]\n"
    );
    let architecture = if machine_type == "arm" { "arm64" } else { "amd64" };
    look_up(provider, &core, config, ["gl", "1.0.0", region, machine_type, architecture])
}

/// A worker's image reference and flavor capabilities, or the reason why there is none. `worker` is
/// the image, version, region, machine type and architecture.
#[track_caller]
pub fn look_up(provider: &str, core: &str, config: &str, worker: [&str; 5]) -> String {
    on_profile(provider, core, config, |profile| {
        let stored = effective::stored(profile.written);
        let catalog = Catalog::new(profile.provider, &stored, &profile.part.unwrap().config);
        let [image, version, region, machine_type, architecture] = worker;
        let found = catalog.find(image, version, region, machine_type, architecture);
        match found {
            Ok(artifact) => {
                let fields = artifact
                    .fields
                    .iter()
                    .map(|(field, value)| format!("{field} {} ", value.value))
                    .collect::<String>();
                fields + &written(&artifact.capabilities)
            }
            Err(NoArtifact::UnknownMachineType) => "unknown machine type".to_owned(),
            Err(NoArtifact::Absent(AbsentEntry::Image)) => "no image".to_owned(),
            Err(NoArtifact::Absent(AbsentEntry::Version)) => "no version".to_owned(),
            Err(NoArtifact::Absent(AbsentEntry::Region { elsewhere })) => {
                if elsewhere { "only elsewhere" } else { "nowhere" }.to_owned()
            }
            Err(NoArtifact::Incompatible { flavors }) => {
                format!(
                    "incompatible in {:?}",
                    flavors.iter().map(|(_, clashes)| clashes).collect::<Vec<_>>()
                )
            }
            Err(NoArtifact::Ambiguous(flavors)) => format!("{} flavors alike", flavors.len()),
            Err(NoArtifact::NoArchitecture(_)) => "no architecture".to_owned(),
            Err(NoArtifact::Nameless(_)) => "nameless".to_owned(),
            Err(NoArtifact::Elsewhere) => "elsewhere".to_owned(),
        }
    })
}

fn flavors(core: &CloudProfile<'_>) -> Vec<String> {
    let versions = core
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter().map(move |version| (image, version)));
    let flavor = |(image, version): (&MachineImage<'_>, &MachineImageVersion<'_>)| {
        let flavors: Vec<String> =
            version.capability_flavors.iter().map(|flavor| written(&flavor.capabilities)).collect();
        format!("{}@{} {}", *image.name, *version.version(), flavors.join(" "))
    };
    versions.map(flavor).collect()
}

fn written(capabilities: &Capabilities<'_>) -> String {
    let capability = |capability: &Capability<'_>| {
        let values: Vec<&str> = capability.values.iter().map(|value| value.value).collect();
        format!("{}: [{}]", *capability.name, values.join(", "))
    };
    format!("{{{}}}", capabilities.iter().map(capability).collect::<Vec<_>>().join(", "))
}

pub fn profile(provider: &str, core: &str, config: &str) -> String {
    let config = part(provider, config);
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         p}}\nspec:\n  type: {provider}\n{core}{config}"
    )
}

pub fn child(provider: &str, core: &str, config: &str) -> String {
    let config = part(provider, config);
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: {{name: \
         c, namespace: garden-x}}\nspec:\n  parent: {{kind: CloudProfile, name: p}}\n{core}{config}"
    )
}

/// Adds the `providerConfig` key and header, unless `config` is empty or already has the key.
fn part(provider: &str, config: &str) -> String {
    if config.is_empty() || config.starts_with("  providerConfig") {
        return config.to_owned();
    }
    format!(
        "  providerConfig:\n    apiVersion: \
         {provider}.provider.extensions.gardener.cloud/v1alpha1\n    kind: \
         CloudProfileConfig\n{config}"
    )
}
