//! Adds stored objects to a landscape, so that each object counts once.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::landscape::export::{ExportedObject, is_export};
use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_base::deployment::{ExportSummary, OwnedObjectKey};
use cpcap_base::listed_profiles::ListedProfiles;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::FileId;

use super::live::ClusterCoverage;
use crate::exports::Precedence;
use crate::runner::{CommandSubject, LoadedInputs};

/// What the positional paths of a command name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::runner) enum NamedPaths {
    /// There are none, or they include the working directory or an export.
    Everything,
    /// At least one directory.
    Directories,
    Files,
}

/// An export that has been added to the sources.
#[derive(Clone)]
pub(super) struct LoadedExport {
    pub name: String,
    pub shoots: InputFile,
    pub profiles: InputFile,
    pub objects: Vec<ExportedObject>,
    pub coverage: ClusterCoverage,
}

/// The objects of a landscape that were read from ordinary input files.
#[derive(Default)]
pub(super) struct ManifestIndex {
    /// The files that define each object. An object that only the old revision has, has none.
    files: HashMap<OwnedObjectKey, Vec<FileId>>,
    /// The exports among the files, which were found in a directory or given as arguments.
    exports: Vec<LoadedExport>,
}

impl ManifestIndex {
    /// Whether an ordinary input file is an export.
    pub(crate) fn finds_export(loaded: &LoadedInputs<'_>) -> bool {
        let mut inputs = loaded.primary.iter().chain(&loaded.context);
        inputs.any(|input| is_export(loaded.sources.get(input.file).text().as_bytes()))
    }

    pub(crate) fn new(loaded: &LoadedInputs<'_>, validates_files: bool) -> Self {
        let mut index = Self::default();
        let current = loaded.current_files();
        for file in parse_files(&loaded.sources, &current) {
            let landscape = Landscape::new(std::slice::from_ref(&file));
            let keys = landscape.items.iter().map(|item| item.object.owned_key());
            if validates_files || !is_export(file.text.as_bytes()) {
                keys.for_each(|key| index.files.entry(key).or_default().push(file.file));
                continue;
            }
            let input = InputFile { file: file.file, fault: None };
            // Exports in different directories may describe different landscapes.
            let identity = file.file.0.into();
            index.exports.push(LoadedExport {
                name: file.source.name().to_owned(),
                shoots: input,
                profiles: input,
                objects: keys.map(|key| ExportedObject { key, identity }).collect(),
                coverage: ClusterCoverage::default(),
            });
        }
        let current: HashSet<FileId> = current.iter().map(|input| input.file).collect();
        let mut old = loaded.old.clone();
        old.retain(|input| validates_files && !current.contains(&input.file));
        for item in &Landscape::new(&parse_files(&loaded.sources, &old)).items {
            index.files.entry(item.object.owned_key()).or_default();
        }
        index
    }

    pub(crate) fn contains(&self, key: &OwnedObjectKey) -> bool {
        self.files.contains_key(key)
    }

    pub(crate) fn namespaces(&self) -> BTreeSet<&str> {
        let namespaces = self.files.keys().map(|key| key.namespace.as_str());
        // A template is not a namespace.
        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        namespaces
            .filter(|namespace| !namespace.is_empty() && namespace.bytes().all(is_name))
            .collect()
    }

    fn primary_has(&self, primary: &HashSet<FileId>, kind: ObjectKind) -> bool {
        let is_kind = |key: &OwnedObjectKey| key.kind == kind.as_str();
        let in_manifests = |(key, files): (&OwnedObjectKey, &Vec<FileId>)| {
            is_kind(key) && files.iter().any(|file| primary.contains(file))
        };
        let in_export = |export: &LoadedExport| {
            primary.contains(&export.shoots.file)
                && export.objects.iter().any(|object| is_kind(&object.key))
        };
        self.files.iter().any(in_manifests) || self.exports.iter().any(in_export)
    }

    /// Adds `exports`, which are in order of precedence, to the landscape of this index.
    pub(crate) fn add_exports(
        &self,
        loaded: &mut LoadedInputs<'_>,
        exports: &[(Precedence, &LoadedExport)],
        subject: CommandSubject,
        named: NamedPaths,
    ) {
        let primary: HashSet<FileId> = loaded.primary.iter().map(|input| input.file).collect();
        let has = |kind| self.primary_has(&primary, kind);
        let names_export = self.exports.iter().any(|export| primary.contains(&export.shoots.file));
        loaded.is_limited = has(ObjectKind::Shoot)
            && !names_export
            && match named {
                NamedPaths::Everything => false,
                // A directory with a CloudProfile is a whole landscape.
                NamedPaths::Directories => !has(ObjectKind::CloudProfile),
                NamedPaths::Files => true,
            };
        let has_profiles = has(ObjectKind::CloudProfile) || has(ObjectKind::NamespacedCloudProfile);
        let shows_profiles =
            subject == CommandSubject::Profiles && (loaded.selection.has_names() || !has_profiles);
        let shows_shoots = subject == CommandSubject::Shoots && !loaded.is_limited;
        let inline = self.exports.iter().map(|export| export.shoots.file.0);
        loaded.sources.deployment_mut().stored_files.extend(inline);
        for (_, export) in exports {
            let roles = [(export.profiles, shows_profiles), (export.shoots, shows_shoots)];
            for (input, is_primary) in roles {
                loaded.sources.deployment_mut().stored_files.push(input.file.0);
                if is_primary && !loaded.sources.get(input.file).text().is_empty() {
                    loaded.primary.push(input);
                } else {
                    loaded.context.push(input);
                }
            }
        }

        let mut superseded: BTreeMap<FileId, HashSet<OwnedObjectKey>> = BTreeMap::new();
        let mut with_manifest: BTreeMap<FileId, HashSet<OwnedObjectKey>> = BTreeMap::new();
        let mut first: HashMap<&OwnedObjectKey, (Precedence, u64, FileId)> = HashMap::new();
        let inline = self.exports.iter().map(|export| (Precedence::OtherArgument, export));
        let mut ordered: Vec<_> = exports.iter().copied().chain(inline).collect();
        ordered.stable_sort_by_key(|(precedence, _)| *precedence);
        for (precedence, export) in ordered {
            let ClusterCoverage { namespaces, profiles } = export.coverage.clone();
            if profiles != ListedProfiles::None {
                loaded.settings.listed_profiles = profiles;
            }
            let mut summary = ExportSummary::new(&export.name, namespaces);
            for ExportedObject { key, identity } in &export.objects {
                let is_shoot = key.is_shoot();
                let file = if is_shoot { export.shoots } else { export.profiles }.file;
                let mut supersede = |file: FileId| {
                    superseded.entry(file).or_default().insert(key.clone());
                };
                match first.get(key) {
                    Some(&(_, _, earlier)) if earlier == file => continue,
                    Some(&(earlier, earlier_identity, _))
                        if earlier < precedence || earlier_identity == *identity =>
                    {
                        supersede(file);
                        summary.count(is_shoot, false);
                        summary.repeated_shoots += usize::from(is_shoot);
                        continue;
                    }
                    _ => drop(first.insert(key, (precedence, *identity, file))),
                }
                summary.count(is_shoot, !self.contains(key));
                let manifests = self.files.get(key).map_or(&[][..], Vec::as_slice);
                // A stored profile that the command operates on does not give way to its context.
                let is_subject = !is_shoot
                    && primary.contains(&file)
                    && !manifests.iter().any(|file| primary.contains(file));
                if !manifests.is_empty() && !is_subject {
                    with_manifest.entry(file).or_default().insert(key.clone());
                }
            }
            loaded.sources.deployment_mut().exports.push(summary);
        }
        for (file, keys) in superseded {
            loaded.sources.supersede(file, keys);
        }
        for (file, keys) in with_manifest {
            loaded.sources.link_manifests(file, keys);
        }
    }

    /// Makes the profiles of an export primary that `--profile` names, unless they have a manifest. The
    /// rest of the export remains context.
    pub(super) fn select_stored_profiles(
        &self,
        loaded: &mut LoadedInputs<'_>,
        export: &LoadedExport,
    ) {
        let file = export.profiles.file;
        let source = loaded.sources.get(file);
        let is_called = |key: &OwnedObjectKey, name: &str| {
            !key.is_shoot()
                && (key.name == name || name.split_once('/') == Some((&key.namespace, &key.name)))
        };
        let mut names = loaded.selection.names().to_vec();
        names.retain(|name| !self.files.keys().any(|key| is_called(key, name)));
        let keys =
            export.objects.iter().map(|object| object.key.clone()).filter(|key| !key.is_shoot());
        let is_superseded = |key: &OwnedObjectKey| source.is_superseded(|| key.clone());
        let (mut named, others): (HashSet<_>, HashSet<_>) = keys
            .partition(|key| !is_superseded(key) && names.iter().any(|name| is_called(key, name)));
        if named.is_empty() {
            return;
        }
        named.extend(others.iter().filter(|key| is_superseded(key)).cloned());
        let copy = source.clone().at(format!("{}#selected", source.path()));
        let copy = loaded.sources.add(copy);
        loaded.sources.supersede(copy, others);
        loaded.sources.supersede(file, named);
        loaded.primary.push(InputFile { file: copy, fault: None });
    }

    /// The number of Shoots that have a manifest in the current revision.
    pub(crate) fn count_shoots(&self) -> usize {
        let shoots = self.files.iter().filter(|(key, _)| key.is_shoot());
        shoots.map(|(_, files)| files.len()).sum()
    }
}
