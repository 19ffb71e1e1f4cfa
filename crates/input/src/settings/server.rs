//! Determines the Gardener release and the feature gates of a landscape.

use cpcap_analysis::garden::{GardenGate, INFO_NAME, read_garden_gates, read_published_version};
use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{GATES, Gates, gate_names, known_gate};
use cpcap_base::release::{GardenerRelease, SHOOT_FEATURE_GATES};
use cpcap_base::source::Sources;
use cpcap_host::{CliError, CliResult};

use super::LoadedConfig;
use super::args::GateArgs;

/// Returns the release that the flags or the configuration file select, if they do.
pub(crate) fn chosen_release(
    args: &GateArgs,
    config: Option<&LoadedConfig>,
) -> Option<GardenerRelease> {
    let flag = args.release.gardener_version;
    flag.or_else(|| Some(config?.file.gardener_release?.value))
}

/// Returns the release that the flags or the configuration file select.
pub fn selected_release(args: &GateArgs, config: Option<&LoadedConfig>) -> GardenerRelease {
    chosen_release(args, config).unwrap_or(GardenerRelease::ASSUMED)
}

/// Records the release and the Shoot gates in `sources`. Returns the other gates and any warnings.
///
/// Flags override the configuration file, which overrides a Garden or `gardener-info` in `inputs`.
pub fn configure_server(
    args: &GateArgs,
    config: Option<&LoadedConfig>,
    inputs: &[InputFile],
    sources: &mut Sources,
) -> CliResult<(Gates, Vec<String>)> {
    let mut warnings = Vec::new();
    let published = match chosen_release(args, config) {
        Some(_) => None,
        None => find_published_release(inputs, sources, &mut warnings),
    };
    let release = published.unwrap_or_else(|| selected_release(args, config));
    sources.deployment_mut().is_release_published = published.is_some();
    warnings.extend(release.range_notice());
    let mut chosen: Vec<(&str, bool)> = Vec::new();
    if let Some(config) = config {
        for gate in &config.file.feature_gates {
            let (name, enabled) = &gate.value;
            chosen.push((name, *enabled));
            if let Err(reason) = known_gate(name) {
                warnings.push(format!("{}: {reason}", config.format_location(gate.span)));
            }
        }
    }
    for (name, enabled) in &args.feature_gates {
        chosen.push((name, *enabled));
        warnings.extend(known_gate(name).err());
    }
    let garden = read_garden_gates(sources, inputs);
    for name in gate_names() {
        if chosen.iter().all(|(explicit, _)| *explicit != name) {
            let enabled = garden_value(name, &garden, release, sources, &mut warnings);
            chosen.extend(enabled.map(|enabled| (name, enabled)));
        }
    }
    for gate in SHOOT_FEATURE_GATES.iter().filter(|gate| gate.is_locked(release)) {
        let name = gate.name;
        let value = gate.is_on_by_default(release);
        if chosen.contains(&(name, !value)) {
            warnings.push(format!(
                "ignoring feature gate {name}: Gardener {release} locks it to {value}"
            ));
            chosen.push((name, value));
        }
    }
    let gates =
        Gates::chosen(Some(release.minor()), chosen.iter().copied()).map_err(CliError::Config)?;
    for (name, enabled) in SHOOT_FEATURE_GATES
        .iter()
        .map(|gate| (gate.name, gate.is_on_by_default(release)))
        .chain(chosen)
    {
        sources.deployment_mut().set_gate(name, enabled);
    }
    sources.set_release(release);
    Ok((gates, warnings))
}

fn find_published_release(
    inputs: &[InputFile],
    sources: &Sources,
    warnings: &mut Vec<String>,
) -> Option<GardenerRelease> {
    let published = read_published_version(sources, inputs)?;
    if published.release.is_none() {
        warnings.push(format!(
            "{}: ignoring {INFO_NAME}, which has no Gardener version; set it with --gardener-version",
            sources.place_of(published.place)
        ));
    }
    published.release
}

/// Returns the value of a gate if a Garden sets it and all Gardens agree.
fn garden_value(
    name: &str,
    gates: &[GardenGate],
    release: GardenerRelease,
    sources: &Sources,
    warnings: &mut Vec<String>,
) -> Option<bool> {
    let mut gates = gates.iter().filter(|gate| gate.name == name);
    let first = gates.clone().find(|gate| gate.is_set)?;
    let default = Gates::for_version(release.minor()).is_on(name)
        || SHOOT_FEATURE_GATES
            .iter()
            .any(|gate| gate.name == name && gate.is_on_by_default(release));
    let reason = if first.enabled.is_none() {
        "its value is not a boolean".to_owned()
    } else if GATES.iter().any(|gate| gate.name == name && !gate.exists_in(release)) {
        format!("Gardener {release} does not have it")
    } else if let Some(other) = gates.find(|gate| gate.enabled.or(Some(default)) != first.enabled) {
        format!(
            "the Garden at {} differs; set it with --feature-gate",
            sources.place_of(other.place)
        )
    } else {
        return first.enabled;
    };
    warnings
        .push(format!("{}: ignoring feature gate {name}: {reason}", sources.place_of(first.place)));
    None
}
