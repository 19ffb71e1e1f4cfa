//! Adds stored objects to a landscape, so that each object counts once.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use crate::analysis::landscape::export::{ExportedObject, is_export};
use crate::analysis::landscape::{InputFile, Landscape, parse_files};
use crate::base::deployment::{ExportSummary, OwnedObjectKey};
use crate::base::source::FileId;
use crate::cli::exports::Precedence;
use crate::cli::runner::LoadedInputs;

/// What a command does with stored objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::cli) enum StoredRole {
    /// Applies the manifests to them, so it gets both forms of an object.
    Apply,
    /// Edits profiles that the stored Shoots use.
    Edit,
    /// Lists the stored Shoots that use a profile.
    Usage,
    /// Forecasts the stored Shoots.
    Forecast,
    /// Shows each Shoot, from its manifest if it has one.
    Shoots,
    /// Lints the manifests, and lists the Shoots that use each profile.
    Report,
    /// Shows profiles, and needs no Shoots.
    Profiles,
}

impl StoredRole {
    /// Whether the stored state of a Shoot replaces its manifest. That of a profile never does.
    fn prefers_stored_shoots(self) -> bool {
        matches!(self, Self::Edit | Self::Usage | Self::Forecast)
    }

    /// Whether the command operates on the stored profiles if it has no others.
    fn shows_profiles(self) -> bool {
        matches!(self, Self::Usage | Self::Report | Self::Profiles)
    }

    fn shows_shoots(self) -> bool {
        matches!(self, Self::Forecast | Self::Shoots)
    }
}

/// An export that has been added to the sources.
#[derive(Clone)]
pub(super) struct LoadedExport {
    pub name: String,
    pub shoots: InputFile,
    pub profiles: InputFile,
    pub objects: Vec<ExportedObject>,
    /// The namespaces that were read, unless they are all.
    pub namespaces: Option<Vec<String>>,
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

    pub(crate) fn new(loaded: &LoadedInputs<'_>, role: StoredRole) -> Self {
        let mut index = Self::default();
        let current = loaded.current_files();
        for file in parse_files(&loaded.sources, &current) {
            let landscape = Landscape::new(std::slice::from_ref(&file));
            let keys = landscape.items.iter().map(|item| item.object.owned_key());
            if role == StoredRole::Apply || !is_export(file.text.as_bytes()) {
                keys.for_each(|key| index.files.entry(key).or_default().push(file.file));
                continue;
            }
            let input = InputFile {
                file: file.file,
                fault: None,
            };
            // Exports in different directories may describe different landscapes.
            let identity = file.file.0.into();
            index.exports.push(LoadedExport {
                name: file.source.name().to_owned(),
                shoots: input,
                profiles: input,
                objects: keys.map(|key| ExportedObject { key, identity }).collect(),
                namespaces: None,
            });
        }
        let current: HashSet<FileId> = current.iter().map(|input| input.file).collect();
        let mut old = loaded.old.clone();
        old.retain(|input| role == StoredRole::Apply && !current.contains(&input.file));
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

    fn primary_has(&self, primary: &HashSet<FileId>, shoots: bool) -> bool {
        let is_kind = |key: &OwnedObjectKey| key.is_shoot() == shoots;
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
    /// `names_files` says whether the command was given files rather than directories.
    pub(crate) fn add_exports(
        &self,
        loaded: &mut LoadedInputs<'_>,
        exports: &[(Precedence, &LoadedExport)],
        role: StoredRole,
        names_files: bool,
    ) {
        let primary: HashSet<FileId> = loaded.primary.iter().map(|input| input.file).collect();
        // A command that is asked about particular Shoots does not add the configured fleet.
        let is_narrowed = role.shows_shoots()
            && names_files
            && self.primary_has(&primary, true)
            && exports
                .iter()
                .all(|(precedence, _)| *precedence >= Precedence::LandscapeSetting)
            && self.exports.is_empty();
        let shows_profiles = role.shows_profiles()
            && (loaded.selection.has_names() || !self.primary_has(&primary, false));
        for (_, export) in exports {
            let roles = [
                (export.profiles, shows_profiles),
                (export.shoots, role.shows_shoots() && !is_narrowed),
            ];
            for (input, is_primary) in roles {
                loaded
                    .sources
                    .deployment_mut()
                    .stored_files
                    .push(input.file.0);
                if is_primary && !loaded.sources.get(input.file).text().is_empty() {
                    loaded.primary.push(input);
                } else {
                    loaded.context.push(input);
                }
            }
        }

        let mut superseded: BTreeMap<FileId, HashSet<OwnedObjectKey>> = BTreeMap::new();
        let mut first: HashMap<&OwnedObjectKey, (Precedence, u64, FileId)> = HashMap::new();
        let inline = self.exports.iter();
        let inline = inline.map(|export| (Precedence::OtherArgument, export));
        let mut ordered: Vec<_> = exports.iter().copied().chain(inline).collect();
        ordered.sort_by_key(|(precedence, _)| *precedence);
        for (precedence, export) in ordered {
            let mut summary = ExportSummary::new(&export.name, export.namespaces.clone());
            for ExportedObject { key, identity } in &export.objects {
                let is_shoot = key.is_shoot();
                let file = if is_shoot {
                    export.shoots
                } else {
                    export.profiles
                }
                .file;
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
                        continue;
                    }
                    _ => drop(first.insert(key, (precedence, *identity, file))),
                }
                summary.count(is_shoot, !self.contains(key));
                match self.files.get(key).map_or(&[][..], Vec::as_slice) {
                    _ if role == StoredRole::Apply => {}
                    [] => {}
                    [manifest] if is_shoot && role.prefers_stored_shoots() && !is_narrowed => {
                        supersede(*manifest);
                    }
                    // An export that the command operates on does not give way to its context.
                    manifests
                        if primary.contains(&file)
                            && !manifests.iter().any(|file| primary.contains(file)) => {}
                    _ => supersede(file),
                }
            }
            loaded.sources.deployment_mut().exports.push(summary);
        }
        for (file, keys) in superseded {
            loaded.sources.supersede(file, keys);
        }
    }

    /// The number of Shoots that have a manifest in the current revision.
    pub(crate) fn count_shoots(&self) -> usize {
        let shoots = self.files.iter().filter(|(key, _)| key.is_shoot());
        shoots.map(|(_, files)| files.len()).sum()
    }
}
