//! The versioned JSON format of `match`, independent of the internal types.

mod bastion;

use std::collections::BTreeMap;
use std::io;

use cpcap_analysis::messages::artifacts;
use cpcap_analysis::profile_errors::{AnswerKind, UnknownAnswer};
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::{self, CapabilityRow, EliminationStep, FlavorSelection};
use cpcap_gardener::flavor_map::kubelets::KubeletRestriction;
use cpcap_gardener::matching::{
    CapabilityComparison, ComparedValues, DefaultFault, DefaultImageVersion, ImageAnswer,
    MachineGroup, PairVerdict, QueriedSide, TieBreak, ValuesOrigin, VersionGroup,
};
use cpcap_gardener::provider::lookup::{InRegions, NoArtifact};
use cpcap_ops::match_::MappedResult;
use cpcap_ops::table::MachineTypeDetails;
use schemars::JsonSchema;
use serde::ser::SerializeSeq as _;
use serde::{Serialize, Serializer};

use crate::views::match_::artifacts::{find_fallback, look_up_artifacts};
use crate::views::match_::{MatchDisplayOptions, messages, regions};

use bastion::JsonBastion;

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap match --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MatchReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The reference time for classifications, in RFC 3339 format.
    now: String,
    /// Whether a new worker pool can use any requested combination, or the bastion can start. If
    /// so, the exit code is 0.
    fits: bool,
    /// The profiles that contain a requested entry.
    profiles: Vec<JsonProfile<'a>>,
}

/// The result of the query for one profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonProfile<'a> {
    /// The profile's kind.
    #[schemars(extend("enum" = ["CloudProfile", "NamespacedCloudProfile"]))]
    kind: &'a str,
    /// The namespace of a NamespacedCloudProfile.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// The profile's name.
    name: &'a str,
    /// The parent that a NamespacedCloudProfile was merged with.
    #[serde(skip_serializing_if = "Option::is_none")]
    parent: Option<&'a str>,
    /// The file that contains the profile.
    file: &'a str,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// Whether the profile uses capabilities or the legacy architecture fields.
    #[schemars(extend("enum" = ["capabilities", "legacy"]))]
    format: &'a str,
    /// `spec.machineCapabilities`, in order of preference; empty in the legacy format.
    machine_capabilities: Vec<Definition<'a>>,
    /// With `--region`: the size of the machine types, and the zones there that lack them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    machine_types: Vec<MachineTypeDetails<'a>>,
    /// The results. Each applies to every combination of its machine types and versions.
    answers: Vec<JsonAnswer<'a>>,
    /// The defaults for worker pools that omit the image or version.
    defaults: Vec<JsonDefault<'a>>,
    /// The constraints of image versions that exclude an offered Kubernetes version. Omitted if empty.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    kubelet_constraints: Vec<KubeletRestriction<'a>>,
    /// The answers that are left out, because they depend on an entry that Gardener rejects.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unknown: &'a [UnknownAnswer],
    /// The bastion selection. Present only with `--bastion`, which leaves `answers` and `defaults`
    /// empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    bastion: Option<JsonBastion<'a>>,
}

/// A capability and its values.
#[derive(Debug, Serialize, JsonSchema)]
struct Definition<'a> {
    /// The capability.
    name: &'a str,
    /// Its values, most preferred first.
    values: Vec<&'a str>,
}

/// The result for a group of machine types and a group of image versions.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonAnswer<'a> {
    /// Machine types that are equivalent for matching.
    machine_types: Vec<&'a str>,
    /// The image.
    image: &'a str,
    /// Versions that differ only in their lifecycle, newest first.
    versions: Vec<JsonVersion<'a>>,
    /// Whether a new worker pool can use any of the versions now: the verdict is `fits`, the
    /// machine types are usable, and a version is active.
    fits: bool,
    /// The admission result, ignoring classifications.
    #[schemars(with = "String", extend("enum" = PairVerdict::CODES))]
    verdict: PairVerdict,
    /// Whether the machine types are usable. The API server rejects new pools with unusable ones.
    usable: bool,
    /// The requested regions in which no zone offers the machine types. Omitted if empty.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unavailable_in: Vec<&'a str>,
    /// The machine types' capabilities after defaulting.
    machine_type: Vec<JsonSide<'a>>,
    /// The flavors in profile order. In the legacy format, a single flavor represents the version's
    /// architectures.
    flavors: Vec<JsonFlavor<'a>>,
    /// The flavor selection, independent of the region. Omitted in the legacy format.
    #[serde(skip_serializing_if = "Option::is_none")]
    selection: Option<JsonSelection<'a>>,
    /// The selection according to the operator guide, if its result differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    documented: Option<JsonSelection<'a>>,
    /// The bit table. Present only with `--explain`.
    #[serde(skip_serializing_if = "Option::is_none")]
    rows: Option<JsonRows<'a>>,
}

/// A version.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonVersion<'a> {
    /// The version.
    version: &'a str,
    /// The field path.
    field: String,
    /// Its classification now; usually `unavailable`, `preview`, `supported`, `deprecated` or
    /// `expired`.
    classification: &'a str,
    /// Whether it is neither expired nor unavailable.
    active: bool,
    /// All past and future classification changes.
    changes: Vec<Change<'a>>,
    /// The provider images by region. Omitted if the provider is not supported.
    #[serde(skip_serializing_if = "Option::is_none")]
    artifacts: Option<Vec<JsonArtifact<'a>>>,
}

/// The provider image for a group of regions.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct JsonArtifact<'a> {
    /// The regions. For a provider with global images, all requested regions.
    regions: Vec<&'a str>,
    /// The `providerConfig` fields that identify the image. Omitted if no image is found.
    #[serde(skip_serializing_if = "Option::is_none")]
    artifact: Option<BTreeMap<&'static str, &'a str>>,
    /// The index in `capabilityFlavors` of `providerConfig`. Omitted in the legacy format.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor: Option<usize>,
    /// The index of the flavor in `spec.machineImages` that workers get because the selected one has
    /// no provider image in these regions.
    #[serde(skip_serializing_if = "Option::is_none")]
    fallback_flavor: Option<usize>,
    /// The reason why no image is found.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("enum" = NoArtifact::CODES))]
    reason: Option<&'static str>,
    /// A human-readable description of the reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
}

/// A classification change.
#[derive(Debug, Serialize, JsonSchema)]
struct Change<'a> {
    /// The time after which it takes effect, in RFC 3339 format.
    time: String,
    /// The new classification.
    classification: &'a str,
}

/// The values of one capability for a machine type or flavor.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonSide<'a> {
    /// The capability.
    capability: &'a str,
    /// The values.
    values: Vec<&'a str>,
    /// Whether the values are explicit, defaulted to all defined values, or converted from legacy
    /// architectures.
    #[schemars(with = "String", extend("enum" = ValuesOrigin::CODES))]
    origin: ValuesOrigin,
}

/// A flavor compared with the machine types.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonFlavor<'a> {
    /// Its name in the text output. Omitted in the legacy format.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    /// The zero-based index in `capabilityFlavors`.
    index: usize,
    /// Whether the flavor is compatible.
    compatible: bool,
    /// The flavor's capabilities after defaulting.
    capabilities: Vec<JsonSide<'a>>,
    /// The capabilities in which it has no value in common with the machine types.
    clashes: Vec<&'a str>,
}

/// A flavor selection. Numbers are indexes into `capabilityFlavors`.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonSelection<'a> {
    /// The compatible flavors.
    compatible: Vec<usize>,
    /// The elimination steps, in order.
    steps: Vec<JsonStep<'a>>,
    /// The selected flavor, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    selected: Option<usize>,
    /// Equally preferred flavors. The API server accepts them, but machine creation fails.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ambiguous: Vec<usize>,
}

/// An elimination step.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonStep<'a> {
    /// The capability.
    capability: &'a str,
    /// The value that a flavor must list to remain a candidate.
    value: &'a str,
    /// Whether this is the candidates' most preferred value for the capability, or an additional
    /// one.
    #[schemars(with = "String", extend("enum" = TieBreak::CODES))]
    rule: TieBreak,
    /// The remaining flavors.
    kept: Vec<usize>,
    /// The eliminated flavors.
    dropped: Vec<usize>,
}

/// Capabilities as bit strings, with one character per column.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonRows<'a> {
    /// The columns, most preferred first.
    columns: Vec<JsonColumn<'a>>,
    /// The row of the machine types.
    machine_type: String,
    /// The rows of the flavors.
    flavors: Vec<String>,
}

/// A column of the bit table.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonColumn<'a> {
    /// The capability.
    capability: &'a str,
    /// The value.
    value: &'a str,
}

/// The default for a worker pool that omits the image or version.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonDefault<'a> {
    /// The machine types of the worker pool.
    machine_types: Vec<&'a str>,
    /// The image that the pool specifies, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<&'a str>,
    /// The version or version prefix that the pool specifies, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<&'a str>,
    /// The defaulted version. Omitted if the pool is unchanged or rejected.
    #[serde(skip_serializing_if = "Option::is_none")]
    gets: Option<Gets<'a>>,
    /// The reason why the API server rejects the Shoot, if it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>", extend("enum" = DefaultFault::CODES))]
    refused: Option<&'a DefaultFault>,
}

/// A defaulted image version.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Gets<'a> {
    /// The image.
    image: &'a str,
    /// The version.
    version: &'a str,
    /// Its classification now.
    classification: &'a str,
    /// Whether all compatible candidates are deprecated.
    only_deprecated: bool,
    /// Whether admission accepts the version. It rejects expired and unavailable ones, and those
    /// that exclude every offered Kubernetes version.
    admitted: bool,
}

/// Passes the view of each profile in turn.
pub type ProfileViews<'p> = &'p dyn Fn(&mut dyn FnMut(&MappedResult<'_>));

/// Writes a [`MatchReport`] while only one profile is in memory.
pub fn write_json(
    views: ProfileViews<'_>,
    is_compatible: bool,
    now: Time,
    options: MatchDisplayOptions,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct StreamedReport<'p> {
        schema_version: u32,
        now: String,
        fits: bool,
        profiles: StreamedProfiles<'p>,
    }
    let report = StreamedReport {
        schema_version: SCHEMA_VERSION,
        now: now.to_string(),
        fits: is_compatible,
        profiles: StreamedProfiles(views, options),
    };
    crate::json::write(&report, out)
}

struct StreamedProfiles<'p>(ProfileViews<'p>, MatchDisplayOptions);

impl Serialize for StreamedProfiles<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(views, options) = self;
        let mut list = serializer.serialize_seq(None)?;
        let mut result = Ok(());
        views(&mut |view| {
            if result.is_ok() {
                result = list.serialize_element(&convert_profile(view, *options));
            }
        });
        result.and_then(|()| list.end())
    }
}

fn convert_profile<'v>(view: &MappedResult<'v>, options: MatchDisplayOptions) -> JsonProfile<'v> {
    let vocabulary = view.matcher.vocabulary();
    let definition = |definition: &'v capability::Definition<'_>| Definition {
        name: *definition.name,
        values: definition.values.iter().map(|value| value.value).collect(),
    };
    let mut answers = Vec::new();
    let mut defaults = Vec::new();
    for group in &view.result.answers.machines {
        for image in &group.images {
            answers.extend(
                image
                    .groups
                    .iter()
                    .map(|versions| convert_result(view, group, image, versions, options)),
            );
            let name = view.image_name(image.image);
            defaults.push(convert_default(view, group, Some(name), &image.default));
        }
        if view.answers.asked != QueriedSide::Image {
            defaults.push(convert_default(view, group, None, &group.default));
        }
    }
    defaults.retain(|default| {
        let kind = default.image.map_or(AnswerKind::DefaultImage, |_| AnswerKind::DefaultVersion);
        default.gets.is_some()
            || default.refused.is_some()
            || !view.unknown.iter().any(|answer| answer.is_about(kind, default.image))
    });
    JsonProfile {
        kind: view.name.kind.as_str(),
        namespace: Some(view.name.namespace).filter(|namespace| !namespace.is_empty()),
        name: view.name.name,
        parent: view.name.parent,
        file: view.file,
        document: view.document,
        format: if vocabulary.is_empty() { "legacy" } else { "capabilities" },
        machine_capabilities: vocabulary.definitions().iter().map(definition).collect(),
        machine_types: regions::describe_machine_types(view),
        answers,
        defaults,
        kubelet_constraints: view.list_restrictions(),
        unknown: view.unknown,
        bastion: view
            .result
            .bastion
            .as_ref()
            .map(|selection| bastion::convert_bastion(view, selection, options)),
    }
}

fn convert_result<'v>(
    view: &MappedResult<'v>,
    group: &'v MachineGroup<'_, '_, '_>,
    image: &'v ImageAnswer<'_, '_, '_>,
    versions: &'v VersionGroup,
    options: MatchDisplayOptions,
) -> JsonAnswer<'v> {
    let matcher = view.matcher;
    let machine = group.machines[0];
    let first = versions.versions[0];
    let compared = matcher.compare(view.origins, machine, first);
    let selection =
        |selection: &FlavorSelection<'v>| self::convert_selection(view, first, selection);
    let can_start = |version: &usize| {
        matcher.current(*version, view.answers.now).is_active() && view.can_start(machine, *version)
    };
    JsonAnswer {
        machine_types: messages::plain_machine_names(view, group),
        image: view.image_name(image.image),
        versions: versions
            .versions
            .iter()
            .map(|version| self::convert_version(view, machine, *version))
            .collect(),
        fits: group.usable
            && versions.verdict == PairVerdict::Fits
            && versions.versions.iter().any(can_start),
        verdict: versions.verdict,
        usable: group.usable,
        unavailable_in: if view.in_regions {
            view.regions_without_type(machine)
        } else {
            Vec::new()
        },
        machine_type: convert_values(&compared, &compared.machine),
        flavors: convert_flavors(view, first, &compared),
        selection: (!matcher.vocabulary().is_empty()).then(|| selection(&compared.selection)),
        documented: compared.documented.as_ref().map(selection),
        rows: (options.explain && !matcher.vocabulary().is_empty())
            .then(|| build_bit_rows(view, machine, first)),
    }
}

fn convert_version<'v>(view: &MappedResult<'v>, machine: usize, index: usize) -> JsonVersion<'v> {
    let version = &view.matcher.versions()[index];
    let state = view.matcher.current(index, view.answers.now);
    let changes = version.version.expirable.transitions().into_iter();
    let dot = if view.prefix.is_root() { "" } else { "." };
    JsonVersion {
        version: *version.version.version(),
        field: format!(
            "{}{dot}{}.machineImages[{}].versions[{}]",
            view.prefix, view.root, version.image_index, version.version_index
        ),
        classification: state.as_str(),
        active: state.is_active(),
        changes: changes
            .map(|(time, to)| Change { time: time.to_string(), classification: to.as_str() })
            .collect(),
        artifacts: view.artifacts.map(|_| {
            look_up_artifacts(view, machine, index)
                .iter()
                .map(|regional| JsonArtifact {
                    fallback_flavor: find_fallback(view, (machine, index), regional)
                        .map(|fallback| fallback.used),
                    ..convert_artifact(regional.clone())
                })
                .collect()
        }),
    }
}

pub(super) fn convert_artifact<'v>(regional: InRegions<'v, 'v>) -> JsonArtifact<'v> {
    let artifact = regional.found.as_ref().ok();
    let failure = regional.found.as_ref().err();
    JsonArtifact {
        regions: regional.regions,
        artifact: artifact.map(|artifact| artifact.names().collect()),
        flavor: artifact.and_then(|artifact| artifact.flavor),
        fallback_flavor: None,
        reason: failure.map(NoArtifact::code),
        message: failure.map(artifacts::describe_lookup_failure),
    }
}

fn convert_values<'t>(
    compared: &CapabilityComparison<'t>,
    sides: &[ComparedValues<'t>],
) -> Vec<JsonSide<'t>> {
    let side = |(name, side): (&&'t str, &ComparedValues<'t>)| JsonSide {
        capability: name,
        values: side.values.clone(),
        origin: side.origin,
    };
    compared.capabilities.iter().zip(sides).map(side).collect()
}

fn convert_flavors<'t>(
    view: &MappedResult<'t>,
    version: usize,
    compared: &CapabilityComparison<'t>,
) -> Vec<JsonFlavor<'t>> {
    let matcher = view.matcher;
    let has_names = !matcher.vocabulary().is_empty();
    let flavors = compared.flavors.iter().enumerate();
    let flavors = flavors.map(|(index, flavor)| JsonFlavor {
        name: has_names.then(|| matcher.flavor_name(&matcher.versions()[version], index)),
        index,
        compatible: flavor.fits(),
        capabilities: convert_values(compared, &flavor.values),
        clashes: messages::clashing_capabilities(compared, flavor),
    });
    flavors.collect()
}

fn convert_selection<'v>(
    view: &MappedResult<'v>,
    version: usize,
    selection: &FlavorSelection<'v>,
) -> JsonSelection<'v> {
    let step = |step: &EliminationStep<'v>| JsonStep {
        capability: step.bit.capability,
        value: step.bit.value,
        rule: view.matcher.tie_break(version, step),
        kept: step.kept.clone(),
        dropped: step.dropped.clone(),
    };
    let (selected, ambiguous) = selection.selected.parts();
    JsonSelection {
        compatible: selection.compatible.clone(),
        steps: selection.steps.iter().map(step).collect(),
        selected,
        ambiguous: ambiguous.to_vec(),
    }
}

fn build_bit_rows<'v>(view: &MappedResult<'v>, machine: usize, version: usize) -> JsonRows<'v> {
    let layout = view.matcher.layout();
    let row = |row: &CapabilityRow<'_>| {
        layout.bits().map(|(index, _)| if row.has(index) { '1' } else { '0' }).collect::<String>()
    };
    JsonRows {
        columns: layout
            .bits()
            .map(|(_, bit)| JsonColumn { capability: bit.capability, value: bit.value })
            .collect(),
        machine_type: row(&view.matcher.machines()[machine].row),
        flavors: view.matcher.versions()[version].flavors.iter().map(row).collect(),
    }
}

fn convert_default<'v>(
    view: &MappedResult<'v>,
    group: &'v MachineGroup<'_, '_, '_>,
    image: Option<&'v str>,
    default: &'v Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
) -> JsonDefault<'v> {
    let mut gets = None;
    if let Ok(DefaultImageVersion::Chosen { version, only_deprecated }) = default {
        let state = version.version.expirable.classification_at(view.answers.now);
        gets = Some(Gets {
            image: *version.image.name,
            version: *version.version.version(),
            classification: state.as_str(),
            only_deprecated: *only_deprecated,
            admitted: state.is_active()
                && !view.lacks_kubernetes(view.matcher.position_of(version)),
        });
    }
    JsonDefault {
        machine_types: messages::plain_machine_names(view, group),
        image,
        version: view.version,
        gets,
        refused: default.as_ref().err(),
    }
}
