//! The JSON output of `match --bastion`.

use cpcap_analysis::messages::bastion as describe;
use cpcap_gardener::matching::{
    BastionChoice, BastionChoiceReason, BastionSelection, MachineExclusion, NoBastion,
    VersionExclusion, machine_exclusions,
};
use cpcap_ops::match_::MappedResult;
use schemars::JsonSchema;
use serde::Serialize;

use super::{JsonArtifact, convert_artifact};
use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::bastion::{candidate_versions, is_incompatible, unavailable_regions};

/// The selection for a bastion. Fields that could not be determined are omitted.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct JsonBastion<'a> {
    /// Whether a bastion can start in any requested region.
    works: bool,
    /// The machine type.
    #[serde(skip_serializing_if = "Option::is_none")]
    machine_type: Option<JsonChosen<'a>>,
    /// The machine type's architecture.
    #[serde(skip_serializing_if = "Option::is_none")]
    architecture: Option<&'a str>,
    /// The image.
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<JsonChosen<'a>>,
    /// The version as listed in the profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<JsonChosen<'a>>,
    /// The version that the extension looks up, normalized to three components.
    #[serde(skip_serializing_if = "Option::is_none")]
    canonical_version: Option<String>,
    /// Whether the version is compatible with the machine type. Gardener does not check this for a
    /// configured version.
    #[serde(skip_serializing_if = "Option::is_none")]
    fits: Option<bool>,
    /// The reason why no bastion can be selected.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = NoBastion::CODES))]
    reason: Option<NoBastion<'a>>,
    /// A human-readable description of the reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    /// The provider images by region. Omitted if the provider is not supported.
    #[serde(skip_serializing_if = "Option::is_none")]
    artifacts: Option<Vec<JsonArtifact<'a>>>,
    /// The regions in which no zone offers the machine type.
    unavailable_in: Vec<&'a str>,
    /// The architectures that a smaller machine type needs in order to replace an earlier
    /// candidate. Empty means any.
    wanted_architectures: Vec<&'a str>,
    /// The candidates that were considered. Present only with `--explain`.
    #[serde(skip_serializing_if = "Option::is_none")]
    candidates: Option<Candidates<'a>>,
}

/// A selected machine type, image or version.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonChosen<'a> {
    /// The selected name or version.
    name: &'a str,
    /// The selection rule: set in `spec.bastion`, first usable machine type, fewer CPUs, first
    /// image with a compatible supported version, or highest such version.
    #[schemars(with = "String", extend("enum" = BastionChoiceReason::CODES))]
    by: BastionChoiceReason,
}

/// The candidates that were considered.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Candidates<'a> {
    /// The candidate machine types. Empty if `spec.bastion` specifies one.
    machine_types: Vec<MachineCandidate<'a>>,
    /// The candidate versions, up to and including those of the selected image.
    versions: Vec<VersionCandidate<'a>>,
}

/// A candidate machine type.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct MachineCandidate<'a> {
    /// The machine type.
    machine_type: &'a str,
    /// The reason why it was skipped. Omitted for the selected machine type.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = MachineExclusion::CODES))]
    reason: Option<MachineExclusion>,
}

/// A candidate image version.
#[derive(Debug, Serialize, JsonSchema)]
struct VersionCandidate<'a> {
    /// The image.
    image: &'a str,
    /// The version.
    version: &'a str,
    /// The reason why it is not eligible, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = VersionExclusion::CODES))]
    reason: Option<VersionExclusion<'a>>,
}

pub(super) fn convert_bastion<'v>(
    view: &MappedResult<'v>,
    bastion: &BastionSelection<'v>,
    options: MatchDisplayOptions,
) -> JsonBastion<'v> {
    let matcher = view.matcher;
    let resolved = view.resolve_bastion(bastion);
    let machine = bastion.machine.map(|chosen| &matcher.machines()[chosen.index]);
    let machine_choice = |BastionChoice { index, by }: BastionChoice| JsonChosen {
        name: *matcher.machines()[index].machine_type.name,
        by,
    };
    let image_choice = |BastionChoice { index, by }: BastionChoice| JsonChosen {
        name: view.image_name(index),
        by,
    };
    let version_choice = |BastionChoice { index, by }: BastionChoice| JsonChosen {
        name: *matcher.versions()[index].version.version(),
        by,
    };
    JsonBastion {
        works: view.can_start_bastion(bastion),
        machine_type: bastion.machine.map(machine_choice),
        architecture: machine.and_then(|machine| machine.architecture),
        image: bastion.image.map(image_choice),
        version: bastion.version.map(version_choice),
        fits: resolved.as_ref().map(|resolved| !is_incompatible(view, resolved)),
        reason: bastion.fault,
        message: describe::describe_failure(matcher, bastion, view.answers.now),
        canonical_version: resolved.as_ref().map(|resolved| resolved.version.clone()),
        artifacts: view
            .artifacts
            .and(resolved)
            .map(|resolved| resolved.artifacts.into_iter().map(convert_artifact).collect()),
        unavailable_in: unavailable_regions(view, bastion),
        wanted_architectures: bastion.wanted.iter().copied().collect(),
        candidates: options.explain.then(|| convert_candidates(view, bastion)),
    }
}

fn convert_candidates<'v>(
    view: &MappedResult<'v>,
    bastion: &BastionSelection<'v>,
) -> Candidates<'v> {
    let matcher = view.matcher;
    let is_named = bastion.machine.is_some_and(|machine| machine.by == BastionChoiceReason::Name);
    let machines = if is_named { &[][..] } else { matcher.machines() };
    let machine_types = machines
        .iter()
        .zip(machine_exclusions(matcher.machines(), &bastion.wanted))
        .map(|(machine, reason)| MachineCandidate {
            machine_type: *machine.machine_type.name,
            reason,
        });
    let versions = candidate_versions(view, bastion).into_iter().map(|(image, version, reason)| {
        VersionCandidate {
            image: view.image_name(image),
            version: *matcher.versions()[version].version.version(),
            reason,
        }
    });
    Candidates { machine_types: machine_types.collect(), versions: versions.collect() }
}
