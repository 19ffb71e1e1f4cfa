//! Completes names from the user's profiles, Shoots, exports and configuration file.

use std::collections::{BTreeSet, HashSet};
use std::ffi::OsStr;
use std::io;
use std::path::PathBuf;

use clap::{Args, Command, FromArgMatches};
use clap_complete::engine::{CompletionCandidate, PathCompleter, ValueCompleter};
use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::config::ProviderRules;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::object::ObjectKind;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::Io;
use cpcap_input::exports::ExportSample;
use cpcap_input::flags::InputArgs;
use cpcap_input::reader::InputReader;
use cpcap_input::runner::list_catalog_types;

use crate::cli::commands::completions::command_line::CommandLine;
use crate::cli::commands::completions::manifests::{PROFILE_KINDS, read_manifests};
use crate::cli::commands::completions::quoting::is_plain;

/// Larger files are skipped, because the user is waiting.
const MAX_FILE_SIZE: u64 = 8 << 20;
/// The part of an export that is read. kubectl lists the profiles before the Shoots.
const MAX_EXPORT_SIZE: u64 = 32 << 20;

/// The list of a profile that supplies the candidates.
enum ProfileList {
    MachineTypes,
    Images,
    /// The versions of the matching images, or of all images if there are no patterns.
    ImageVersions(Vec<NamePattern>),
    KubernetesVersions,
    Regions,
    Capabilities,
    /// The values of one capability.
    CapabilityValues(String),
    ProviderImages,
}

impl ProfileList {
    fn for_images<'a>(images: impl IntoIterator<Item = &'a str>) -> Self {
        let names = images.into_iter().filter_map(|image| image.split(':').next());
        Self::ImageVersions(names.filter_map(|name| NamePattern::parse(name).ok()).collect())
    }

    /// Returns each name with its description.
    fn names<'t>(
        &self,
        item: &DecodedObject<'t>,
        profile: &CloudProfile<'t>,
    ) -> Vec<(&'t str, &'t str)> {
        let definitions = profile.machine_capabilities.iter();
        match self {
            Self::MachineTypes => {
                profile.machine_types.iter().map(|machine| (*machine.name, "")).collect()
            }
            Self::Images => profile.machine_images.iter().map(|image| (*image.name, "")).collect(),
            Self::ImageVersions(patterns) => profile
                .machine_images
                .iter()
                .filter(|image| {
                    patterns.is_empty()
                        || patterns.iter().any(|pattern| pattern.matches(*image.name))
                })
                .flat_map(|image| {
                    image.versions.iter().map(move |version| (*version.version(), *image.name))
                })
                .collect(),
            Self::KubernetesVersions => {
                profile.kubernetes_versions.iter().map(|entry| (*entry.version, "")).collect()
            }
            Self::Regions => profile.regions.iter().map(|region| (*region.name, "")).collect(),
            Self::Capabilities => definitions.map(|definition| (*definition.name, "")).collect(),
            Self::CapabilityValues(name) => {
                let named = definitions.filter(|definition| *definition.name == name);
                named
                    .flat_map(|definition| definition.values.iter())
                    .map(|value| (value.value, ""))
                    .collect()
            }
            Self::ProviderImages => {
                let extension = ProfileExtension::at(
                    item.cursor(),
                    *profile.provider_type,
                    &ProviderRules::default(),
                );
                let part = extension.and_then(|extension| extension.part);
                let mut names = Vec::new();
                for (_, _, version) in part.iter().flat_map(|part| part.config.entries()) {
                    let global = version.global_references().map(|reference| *reference.value);
                    let regional = version.mappings().map(|mapping| *mapping.reference);
                    names.extend(global.chain(regional).map(|name| (name, *version.version)));
                }
                names
            }
        }
    }
}

pub(super) fn complete_machine_types(line: &CommandLine) -> Vec<CompletionCandidate> {
    load_candidates(line, &line.positionals, &ProfileList::MachineTypes)
}

pub(super) fn complete_regions(line: &CommandLine) -> Vec<CompletionCandidate> {
    load_candidates(line, &line.positionals, &ProfileList::Regions)
}

pub(super) fn complete_images(line: &CommandLine) -> Vec<CompletionCandidate> {
    complete_image_reference(line, &line.positionals)
}

/// Completes `--version` for the images given with `--image`.
pub(super) fn complete_image_versions(line: &CommandLine) -> Vec<CompletionCandidate> {
    let images = line.values("image").into_iter().flat_map(|list| list.split(','));
    load_candidates(line, &line.positionals, &ProfileList::for_images(images))
}

/// Completes the positional arguments of `add` and `retire`: the entry, then paths.
pub(super) fn complete_entry(line: &CommandLine) -> Vec<CompletionCandidate> {
    let words: Vec<&str> = line.positionals.iter().map(String::as_str).collect();
    let list = match words[..] {
        ["kubernetes"] => ProfileList::KubernetesVersions,
        ["machine-type"] => ProfileList::MachineTypes,
        ["capability"] => return complete_capability(line, &[]),
        ["image"] => return complete_image_reference(line, &[]),
        ["image", image] if !image.contains(':') => ProfileList::for_images([image]),
        _ => {
            return PathCompleter::any()
                .current_dir(&line.cwd)
                .complete(OsStr::new(&line.current_list().join(",")));
        }
    };
    load_candidates(line, &[], &list)
}

/// Like [`complete_entry`], with the machine types of the catalogs instead of those of the profile.
pub(super) fn complete_new_entry(line: &CommandLine) -> Vec<CompletionCandidate> {
    if line.positionals != ["machine-type"] {
        return complete_entry(line);
    }
    with_reader(line, MAX_FILE_SIZE, |reader, io| {
        let flags: Vec<PathBuf> =
            line.values("machine-catalog").into_iter().map(PathBuf::from).collect();
        to_candidates(list_catalog_types(&flags, reader, io))
    })
}

pub(super) fn complete_flavors(line: &CommandLine) -> Vec<CompletionCandidate> {
    complete_capability(line, &line.positionals)
}

/// Completes `NAME`, `!NAME`, `NAME=VALUE` or `NAME!=VALUE`.
pub(super) fn complete_selector(line: &CommandLine) -> Vec<CompletionCandidate> {
    let is_retire = line.positionals.first().is_some_and(|kind| kind == "machine-type");
    let paths = line.positionals.get(if is_retire { 2 } else { 0 }..).unwrap_or_default();
    let word = line.current_list().pop().unwrap_or_default();
    let (prefix, list) = match word.split_once('=') {
        Some((name, _)) => {
            (format!("{name}="), ProfileList::CapabilityValues(name.trim_suffix('!').to_owned()))
        }
        None if word.starts_with('!') => ("!".to_owned(), ProfileList::Capabilities),
        None => (String::new(), ProfileList::Capabilities),
    };
    let candidates = load_candidates(line, paths, &list).into_iter();
    candidates.map(|candidate| candidate.add_prefix(prefix.clone())).collect()
}

pub(super) fn complete_provider_images(line: &CommandLine) -> Vec<CompletionCandidate> {
    load_candidates(line, &line.positionals, &ProfileList::ProviderImages)
}

/// Completes `NAME` or `NAME=VALUE`.
fn complete_capability(line: &CommandLine, paths: &[String]) -> Vec<CompletionCandidate> {
    let Some((name, _)) = line.current_list().pop().and_then(|word| word.split_once('=')) else {
        return load_candidates(line, paths, &ProfileList::Capabilities);
    };
    let values = load_candidates(line, paths, &ProfileList::CapabilityValues(name.to_owned()));
    values.into_iter().map(|value| value.add_prefix(format!("{name}="))).collect()
}

/// Completes `add --like` with the entries that can be copied.
pub(super) fn complete_existing_versions(line: &CommandLine) -> Vec<CompletionCandidate> {
    let list = match line.positionals.first().map(String::as_str) {
        Some("kubernetes") => ProfileList::KubernetesVersions,
        Some("image") => ProfileList::for_images(line.positionals.get(1).map(String::as_str)),
        Some("machine-type") => ProfileList::MachineTypes,
        _ => return Vec::new(),
    };
    load_candidates(line, line.positionals.get(2..).unwrap_or_default(), &list)
}

/// Completes `NAME` or `NAME:VERSION`.
fn complete_image_reference(line: &CommandLine, paths: &[String]) -> Vec<CompletionCandidate> {
    let Some((image, _)) = line.current_list().pop().and_then(|word| word.split_once(':')) else {
        return load_candidates(line, paths, &ProfileList::Images);
    };
    let versions = load_candidates(line, paths, &ProfileList::for_images([image]));
    versions.into_iter().map(|version| version.add_prefix(format!("{image}:"))).collect()
}

/// Completes `NAMESPACE/NAME` from the input paths and the exports.
pub(super) fn complete_shoots(line: &CommandLine) -> Vec<CompletionCandidate> {
    with_reader(line, MAX_EXPORT_SIZE, |reader, io| {
        let paths = line.profile_paths(&line.positionals);
        let (sources, inputs) = read_manifests(line, &paths, &[ObjectKind::Shoot], reader, io);
        let exports = sample_exports(line, reader);
        let mut names = BTreeSet::new();
        for (sources, inputs) in [(&sources, &inputs), (&exports.sources, &exports.shoots)] {
            let files = parse_files(sources, inputs);
            let landscape = Landscape::new(&files);
            let shoots = landscape.items.iter().filter(|item| item.body.profile().is_none());
            names.extend(shoots.map(|shoot| shoot.object.qualified()));
        }
        to_candidates(names)
    })
}

/// Completes `--profile`, which takes a name or a path.
pub(super) fn complete_profiles(line: &CommandLine, current: &OsStr) -> Vec<CompletionCandidate> {
    let paths = PathCompleter::any().current_dir(&line.cwd).complete(current);
    let prefix = current.to_string_lossy();
    if prefix.starts_with(['.', '/', '~']) {
        return paths;
    }
    let mut candidates = with_reader(line, MAX_FILE_SIZE, |reader, io| {
        let (sources, inputs) =
            read_manifests(line, &[PathBuf::from(".")], &PROFILE_KINDS, reader, io);
        let exports = sample_exports(line, reader);
        let mut names = BTreeSet::new();
        for (sources, inputs) in [(&sources, &inputs), (&exports.sources, &exports.profiles)] {
            let files = parse_files(sources, inputs);
            for item in Landscape::new(&files)
                .items
                .iter()
                .filter(|item| item.body.profile().is_some() && !item.hides_key())
            {
                let spellings = [item.object.qualified(), (*item.object.meta.name).to_owned()];
                names.extend(spellings.into_iter().find(|name| name.starts_with(&*prefix)));
            }
        }
        to_candidates(names)
    });
    candidates.extend(paths);
    candidates
}

fn sample_exports(line: &CommandLine, reader: &InputReader<'_>) -> ExportSample {
    let landscape = line.values("landscape").pop();
    ExportSample::read(reader.exports(), landscape, MAX_EXPORT_SIZE, &line.cwd)
}

pub(super) fn complete_landscapes(line: &CommandLine) -> Vec<CompletionCandidate> {
    with_reader(line, MAX_FILE_SIZE, |reader, _| {
        to_candidates(reader.landscapes().iter().map(|landscape| landscape.name.clone()).collect())
    })
}

fn to_candidates(names: BTreeSet<String>) -> Vec<CompletionCandidate> {
    let names = names.into_iter().filter(|name| is_insertable(name));
    names.map(CompletionCandidate::new).collect()
}

/// Control characters separate candidates in the completion protocols.
fn is_insertable(name: &str) -> bool {
    !name.is_empty() && !name.contains(char::is_control)
}

/// Runs `read` with the configuration that the command line selects. Errors are ignored.
fn with_reader(
    line: &CommandLine,
    max_file_size: u64,
    read: impl FnOnce(&InputReader<'_>, &mut Io<'_>) -> Vec<CompletionCandidate>,
) -> Vec<CompletionCandidate> {
    let defaults = InputArgs::augment_args(Command::new("cpcap")).try_get_matches_from(["cpcap"]);
    let Ok(mut options) = defaults.and_then(|matches| InputArgs::from_arg_matches(&matches)) else {
        return Vec::new();
    };
    options.max_file_size = max_file_size;
    options.landscapes.landscape = line.values("landscape").pop().map(str::to_owned);
    options.file.config = line.values("config").last().map(PathBuf::from);
    options.stored.stored = line.values("stored").into_iter().map(PathBuf::from).collect();
    let mut io = Io {
        stdin: &mut io::empty(),
        stdout: &mut io::sink(),
        stderr: &mut io::sink(),
        env: &|name| if name == "PATH" { line.search_path.clone() } else { None },
        cwd: line.cwd.clone(),
        now: line.now,
        stdout_terminal: false,
        stderr_terminal: false,
        width: None,
    };
    InputReader::new(&options, &[], &mut io)
        .map_or_else(|_| Vec::new(), |reader| read(&reader, &mut io))
}

/// Reads the profiles and returns the distinct names in `list`.
fn load_candidates(
    line: &CommandLine,
    paths: &[String],
    list: &ProfileList,
) -> Vec<CompletionCandidate> {
    with_reader(line, MAX_FILE_SIZE, |reader, io| {
        let paths = line.profile_paths(paths);
        let (sources, inputs) = read_manifests(line, &paths, &PROFILE_KINDS, reader, io);
        let files = parse_files(&sources, &inputs);
        let manifests = Landscape::new(&files);
        // The user has chosen a profile, so the stored ones are of no interest.
        let is_cloud_profile =
            |item: &DecodedObject<'_>| matches!(item.body, ObjectSpec::CloudProfile(_));
        let names_profile = paths.iter().all(|path| line.cwd.join(path).is_file())
            && manifests.items.iter().any(is_cloud_profile);
        let exports =
            if names_profile { ExportSample::default() } else { sample_exports(line, reader) };
        let stored_files = parse_files(&exports.sources, &exports.profiles);
        let stored = Landscape::new(&stored_files);
        let items: Vec<_> = manifests.items.iter().chain(&stored.items).collect();
        list_names(line, &items, list)
    })
}

fn list_names(
    line: &CommandLine,
    items: &[&DecodedObject<'_>],
    list: &ProfileList,
) -> Vec<CompletionCandidate> {
    let selected = line.values("profile");
    let is_selected =
        |item: &DecodedObject<'_>| selected.iter().any(|name| *name == *item.object.meta.name);
    let by_name = items.iter().copied().any(is_selected);
    let mut seen = HashSet::new();
    let mut candidates = Vec::new();
    for item in items.iter().filter(|item| !by_name || is_selected(item)) {
        let Some(profile) = item.body.profile() else {
            continue;
        };
        for (name, description) in list.names(item, profile) {
            if is_insertable(name) && seen.insert(name) {
                let is_safe = !description.is_empty() && description.chars().all(is_plain);
                candidates.push(
                    CompletionCandidate::new(name)
                        .help(is_safe.then(|| description.to_owned().into())),
                );
            }
        }
    }
    candidates
}
