//! Selects one flavor and provider image, with the code of `cpcap match`.

use std::collections::BTreeMap;
use std::fmt;

use cpcap_analysis::landscape::parse_files;
use cpcap_analysis::messages::artifacts::describe_lookup_failure;
use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::{Manifests, Snapshot, Uncertainty};
use cpcap_base::config::ProviderRules;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::image_selection::ImageSelector;
use cpcap_gardener::matching::CapabilitySelector;
use cpcap_gardener::matching::{Query, ValueOrigins, regions_without_machine_type};
use cpcap_gardener::provider::lookup::{MissingArtifact, NoArtifact};
use cpcap_linter::lint::describe_uncertainty;
use cpcap_ops::match_::{
    HardwareSplit, MatchOptions, NameLookup, ProfileMatch, find_unreadable_field,
    require_known_names,
};

use super::ManifestSet;

/// The argument of [`ManifestSet::select_image`].
#[derive(Clone, Debug)]
pub struct ImageQuery<'a> {
    machine_type: &'a str,
    image: &'a str,
    version: &'a str,
    region: &'a str,
    profile: Option<&'a str>,
}

impl<'a> ImageQuery<'a> {
    /// Takes exact names and a full version, as the profile has them.
    #[must_use]
    pub fn new(machine_type: &'a str, image: &'a str, version: &'a str, region: &'a str) -> Self {
        Self { machine_type, image, version, region, profile: None }
    }

    /// Selects one of several profiles: `NAME`, or `NAMESPACE/NAME` for a NamespacedCloudProfile.
    #[must_use]
    pub fn in_profile(self, profile: &'a str) -> Self {
        Self { profile: Some(profile), ..self }
    }
}

/// The image that a machine type gets in a region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SelectedImage {
    flavor: BTreeMap<String, Vec<String>>,
    provider_image: Option<BTreeMap<String, String>>,
}

impl SelectedImage {
    /// The flavor's values of each capability. Empty if the profile defines no capabilities.
    #[must_use]
    pub fn flavor(&self) -> &BTreeMap<String, Vec<String>> {
        &self.flavor
    }

    /// The fields of `providerConfig` that identify the image, such as `ami` or `urn`. `None` if
    /// cpcap does not know the provider, or if the provider looks for the image outside the profile.
    #[must_use]
    pub fn provider_image(&self) -> Option<&BTreeMap<String, String>> {
        self.provider_image.as_ref()
    }
}

/// Why [`ManifestSet::select_image`] found no image.
#[derive(Clone, Debug)]
pub struct ImageError(String);

impl fmt::Display for ImageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ImageError {}

pub(super) fn select_image(
    set: &ManifestSet,
    query: &ImageQuery<'_>,
) -> Result<SelectedImage, ImageError> {
    let files = parse_files(&set.sources, &set.files);
    let manifests = Manifests::new(&files, &[]);
    let snapshot = manifests.snapshot(&set.sources, &ProviderRules::default());
    let options = MatchOptions {
        query: Query::default(),
        selector: CapabilitySelector::default(),
        regions: &[query.region.to_owned()],
        requirements: None,
        bastion: false,
        split: HardwareSplit::Nothing,
    };
    let profile = find_profile(&snapshot, query.profile, &options)?;
    let matched = ProfileMatch::new(&profile, &options, &snapshot);
    require_known_names(&[&NameLookup::new(&matched, &options.query)], &options)
        .map_err(|error| ImageError(error.to_string()))?;
    select_in_profile(&matched, query)
}

/// Returns the only profile with that name, if everything that the selection needs is readable.
fn find_profile<'a>(
    snapshot: &Snapshot<'a>,
    name: Option<&str>,
    options: &MatchOptions<'_>,
) -> Result<EffectiveProfile<'a>, ImageError> {
    let sources = snapshot.sources;
    let explain = |reason: Uncertainty<'_>| ImageError(describe_uncertainty(&reason, sources));
    if let Some(problem) = snapshot.input_problems().into_iter().next() {
        return Err(explain(problem));
    }
    let mut profiles = snapshot
        .input
        .items
        .iter()
        .filter(|item| name.is_none_or(|name| item.object.qualified() == name))
        .filter(|item| !item.is_shoot());
    let Some(item) = profiles.next() else {
        let name = name.map(|name| format!(" `{name}`")).unwrap_or_default();
        return Err(ImageError(format!("the files contain no profile{name}")));
    };
    if profiles.next().is_some() {
        return Err(ImageError(
            "several profiles match; pass a unique name to `in_profile`".to_owned(),
        ));
    }
    let profile = EffectiveProfile::new(item, snapshot.parents(), sources).and_then(Result::ok);
    let profile = profile.ok_or_else(|| explain(Uncertainty::MissingProfile(item)))?;
    if let Some((item, path)) =
        find_unreadable_field(&profile, options, snapshot.parents(), sources)
    {
        return Err(explain(Uncertainty::UnreadableField(item, path)));
    }
    snapshot.require_unambiguous(profile.item).map_err(explain)?;
    if profile.artifacts.as_ref().is_some_and(|artifacts| artifacts.undecodable.is_some()) {
        return Err(ImageError("the provider extension cannot decode `providerConfig`".to_owned()));
    }
    Ok(profile)
}

fn select_in_profile(
    matched: &ProfileMatch<'_, '_>,
    query: &ImageQuery<'_>,
) -> Result<SelectedImage, ImageError> {
    let ImageQuery { machine_type, image, version, region, .. } = *query;
    let matcher = &matched.matcher;
    let spec = matcher.profile();
    let machine_index = find_index(
        "machine type",
        machine_type,
        spec.machine_types.iter().map(|entry| *entry.name),
    )?;
    let image_index =
        find_index("image", image, spec.machine_images.iter().map(|entry| *entry.name))?;
    let versions = spec.machine_images[image_index].versions.iter().map(|entry| *entry.version());
    let version_index =
        matcher.range_of(image_index).start + find_index("version", version, versions)?;

    let fail = |reason: &str| {
        ImageError(format!("{machine_type} cannot use {image} {version} in {region}: {reason}"))
    };
    if regions_without_machine_type(spec, machine_type).any(|entry| *entry.name == region) {
        return Err(fail("the machine type is unavailable in every zone"));
    }
    let selector = ImageSelector { matcher, catalog: matched.catalog.as_ref() };
    let selected = selector.select_in_region(
        &matcher.machines()[machine_index],
        &matcher.versions()[version_index],
        region,
    );
    if !selected.is_compatible {
        return Err(fail("they are incompatible"));
    }
    let artifact = match selected.artifact {
        Some(Ok(artifact)) => Some(artifact),
        None | Some(Err(MissingArtifact { why: NoArtifact::Elsewhere, .. })) => None,
        Some(Err(missing)) => return Err(fail(&describe_lookup_failure(&missing.why))),
    };
    let flavor = match selected.flavor {
        SelectionOutcome::One(index) => list_values(matched, version_index, index),
        SelectionOutcome::Nothing => BTreeMap::new(),
        SelectionOutcome::Ambiguous(_) => return Err(fail("several flavors match equally well")),
    };
    let provider_image = artifact.map(|artifact| {
        artifact.names().map(|(field, value)| (field.to_owned(), value.to_owned())).collect()
    });
    Ok(SelectedImage { flavor, provider_image })
}

fn find_index<'a>(
    noun: &str,
    name: &str,
    names: impl Iterator<Item = &'a str> + Clone,
) -> Result<usize, ImageError> {
    names.clone().position(|known| known == name).ok_or_else(|| {
        ImageError(format!("unknown {noun} `{name}`{}", format_suggestion(name, names)))
    })
}

/// Lists a flavor's values of each capability, including the defaults.
fn list_values(
    matched: &ProfileMatch<'_, '_>,
    version: usize,
    flavor: usize,
) -> BTreeMap<String, Vec<String>> {
    let flavors = ValueOrigins::new(&matched.written).flavors(&matched.matcher, version);
    let names = matched.matcher.vocabulary().names().map(str::to_owned);
    let values = flavors
        .get(flavor)
        .into_iter()
        .flatten()
        .map(|capability| capability.values.iter().copied().map(str::to_owned).collect());
    names.zip(values).collect()
}
