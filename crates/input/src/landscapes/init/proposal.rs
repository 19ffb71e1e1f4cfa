//! Proposes a `landscapes` section from the sources in a directory, after rendering each of them.
//!
//! A chart that no deployer installs is paired with the values files that helmfile passes to it,
//! with those in its own directory, and with other files that change its Gardener objects. A file
//! that sets only common keys such as `name` counts if the chart reads all of its keys. The files
//! of other charts are never used. A file that has the chart's keys but changes no Gardener object
//! is left out with a note.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages::join_truncated;
use cpcap_base::config::file::{HelmRelease, LandscapeConfig, ManifestSource};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_host::{CliResult, Io};
use ignore::gitignore::Gitignore;

use crate::landscapes::coverage::templates::{list_unfilled_templates, list_unread_templates};
use crate::landscapes::files::config_entries::{format_source, quote_path};
use crate::landscapes::files::content::{ObjectIdentity, object_identities};
use crate::landscapes::init::grouping::{
    ProposedLandscape, abbreviate_sources, group_landscapes, list_names,
};
use crate::landscapes::init::plain_sources::{
    add_plain_sources, describe_shared_profiles, plain_sources, take_plain_landscapes,
};
use crate::landscapes::init::proposed_directories::find_landscape_directories;
use crate::landscapes::init::proposed_exports::{
    AssignedExports, FoundExport, assign_exports, describe_unassigned, find_exports,
};
use crate::landscapes::init::proposed_policy::{
    has_production_export, has_production_shoot, is_production_shoot, propose_create_only,
};
use crate::landscapes::init::proposed_releases::{ReleaseUse, guess_release};
use crate::landscapes::init::proposed_suppliers::add_supplier_sources;
use crate::landscapes::loading::destinations::propose_applications;
use crate::landscapes::loading::loaded::LoadedSources;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::loading::naming::landscape_name;
use crate::landscapes::loading::placeholders::{is_plain_template, load_here_documents};
use crate::landscapes::loading::roots::{DeployerRoot, find_roots};
use crate::landscapes::loading::sources::load_landscape;
use crate::landscapes::rendering::render::RenderOptions;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::{SourceInventory, values_files};
use crate::landscapes::scanning::values_files::ValuesFile;
use crate::landscapes::scanning::values_trials::ValuesTrials;
use crate::landscapes::unit_changes::undeployed_sources::list_undeployed_sources;
use crate::repository::{FileTree, is_within, split_path};

const MAX_FILE_SIZE: u64 = 64 << 20;
/// Limits the values files that are tried with one chart, since each takes a run of Helm.
const MAX_VALUES_FILES: usize = 50;
/// Stands for the landscape of a directory that needs no `landscapes` section.
const UNNAMED: &str = "/";

/// What `cpcap init` found.
#[derive(Default)]
pub struct Proposal {
    /// The `landscapes` section as YAML, or the `stored` setting if nothing has to be rendered.
    pub inputs: String,
    pub missing: MissingKinds,
    /// The templates and scripts with Gardener objects that cpcap cannot evaluate.
    pub templates: Vec<String>,
    /// The patterns to suggest for `check.create-only`, as YAML.
    pub create_only: Vec<String>,
    /// Whether any Gardener object is visible, or may be once a renderer is installed.
    pub has_objects: bool,
    /// Whether a manifest or an export has a Shoot with `purpose: production`.
    pub has_production_shoots: bool,
    /// Why sources were left out or could not be tried.
    pub remarks: Vec<String>,
    /// The proposed settings that are guesses, and those that have to be added.
    pub warnings: Vec<String>,
}

/// The Gardener objects that a source renders.
#[derive(PartialEq)]
enum TrialOutcome {
    Objects(BTreeSet<ObjectIdentity>, Vec<String>),
    Empty,
    Failed(String),
    RendererMissing,
}

struct Proposer<'a> {
    loader: ManifestLoader<'a>,
    landscapes: Vec<ProposedLandscape>,
    remarks: Vec<String>,
    warnings: Vec<String>,
    /// The files that were tried as values, each with the reason if no chart uses it.
    tried_values: BTreeMap<String, Option<String>>,
    /// The values files beyond [`MAX_VALUES_FILES`].
    untried: HashSet<String>,
    /// What the deployers among the tried sources apply.
    deployed: LoadedSources,
}

pub fn propose_landscapes(directory: &Path, io: &Io<'_>) -> CliResult<Proposal> {
    let tree = FileTree::from_directory(directory, MAX_FILE_SIZE)?;
    let mut sources = Sources::default();
    let exclude = Gitignore::empty();
    let mut proposer = Proposer::new(ManifestLoader {
        head: &tree,
        base: None,
        sources: &mut sources,
        display_root: directory,
        exclude: &exclude,
        ignored: Vec::new(),
        options: RenderOptions::new(None, MAX_FILE_SIZE, io),
        cache: LoaderCache::default(),
    });
    let head = proposer.loader.head_revision();
    let inventory = proposer.loader.inventory(head, "");
    for (name, source) in propose_applications(&mut proposer.loader) {
        proposer.try_source(&name, source);
    }
    proposer.try_deployers(&inventory);
    let undeployed = if proposer.landscapes.is_empty() {
        BTreeSet::new()
    } else {
        list_undeployed_sources(&mut proposer.loader, std::mem::take(&mut proposer.deployed))
    };
    let deployer_paths = proposer.loader.cache.deployer_paths.clone();
    for chart in inventory.charts.iter().filter(|chart| !deployer_paths.contains(&chart.file)) {
        proposer.try_chart(&inventory, chart);
    }
    let mut rendered: HashSet<&str> = deployer_paths.iter().map(String::as_str).collect();
    for root in inventory.root_kustomizations() {
        if undeployed.contains(&root.file) {
            rendered.extend(root.inputs.iter().map(String::as_str));
        } else if inventory.builds_gardener_objects(&tree, root)
            && !deployer_paths.contains(&root.file)
        {
            let name = landscape_name(split_path(root.directory()).1);
            proposer.try_source(&name, ManifestSource::Kustomize(root.directory().to_owned()));
            rendered.extend(root.inputs.iter().map(String::as_str));
        }
    }
    rendered.extend(inventory.fragments.iter().map(String::as_str));
    let mut exports = find_exports(&tree);
    exports.retain(|export| !rendered.contains(export.path));
    // Neither an export nor its directory is a source of manifests.
    rendered.extend(exports.iter().map(|export| export.path));
    let left_out: Vec<&String> = undeployed
        .iter()
        .filter(|file| exports.iter().all(|export| export.path != file.as_str()))
        .collect();
    rendered.extend(undeployed.iter().map(String::as_str));
    let templates =
        inventory.foreign_templates.iter().filter(|path| is_plain_template(&proposer.loader, path));
    let files = inventory.object_files.iter().chain(templates).map(String::as_str);
    let mut plain: Vec<&str> = files.filter(|path| !rendered.contains(path)).collect();
    let Proposer {
        mut loader,
        mut landscapes,
        mut remarks,
        mut warnings,
        tried_values,
        untried,
        ..
    } = proposer;
    let mut manifests = plain.iter().filter_map(|path| loader.read_or_skip(head, path)).collect();
    loader.add_embedded(&mut manifests);
    let mut plain_objects = loader.identities(&manifests);
    let mut templates = list_unread_templates(&mut loader, "");
    templates.append(&mut list_unfilled_templates(&loader, &manifests));
    let create_only = propose_create_only(&tree, &plain, &exports);
    group_landscapes(&mut landscapes);
    if landscapes.is_empty() {
        let directories = find_landscape_directories(&tree, &plain, &create_only);
        landscapes = take_plain_landscapes(directories, &mut plain, &rendered);
        warnings.extend(describe_shared_profiles(&tree, &plain, &landscapes));
    }
    // Without landscapes, `check` reads the objects in scripts too.
    if landscapes.is_empty() {
        let inline = load_here_documents(&mut loader, head, "");
        plain_objects.append(&mut loader.identities(&inline));
    }
    add_plain_sources(&mut landscapes, &plain_sources(plain, &rendered));
    add_supplier_sources(&mut loader, &mut landscapes);
    for landscape in &mut landscapes {
        let sources = std::mem::take(&mut landscape.sources);
        landscape.sources = abbreviate_sources(&loader, sources, &untried);
    }
    let mut names: Vec<&str> = landscapes.iter().map(|landscape| landscape.name.as_str()).collect();
    if names.is_empty() && is_one_landscape(&manifests, loader.sources) {
        names.push(UNNAMED);
    }
    let stored = assign_exports(&exports, &names);
    let is_stored = |kind| {
        let has_kind =
            |exports: &Vec<&FoundExport<'_>>| exports.iter().any(|export| export.may_have(kind));
        !names.is_empty() && names.iter().all(|name| stored.get(name).is_some_and(has_kind))
    };
    let has = |kind| {
        is_stored(kind)
            || landscapes.iter().any(|landscape| landscape.has(kind))
            || plain_objects.iter().any(|object| object.0 == kind)
    };
    // A source that was not rendered may have the other half.
    let missing =
        if remarks.is_empty() { find_missing_kinds(&has) } else { MissingKinds::default() };
    remarks.splice(0..0, describe_undeployed(&left_out));
    remarks.extend(tried_values.into_values().flatten());
    if let Some(remark) = describe_unassigned(&exports, &stored) {
        remarks.insert(0, remark);
    }
    let mut exported = exports.iter().flat_map(|export| &export.objects);
    let mut texts = loader.sources.iter().map(|(_, source)| source.text());
    Ok(Proposal {
        has_objects: !landscapes.is_empty() || !plain_objects.is_empty(),
        has_production_shoots: texts.any(has_production_shoot)
            || exported.any(is_production_shoot)
            || has_production_export(&tree),
        inputs: format_inputs(&landscapes, &stored),
        missing,
        templates: templates.into_iter().collect(),
        create_only: create_only
            .iter()
            .map(|directory| quote_path(&format!("{directory}/**")))
            .collect(),
        remarks,
        warnings,
    })
}

fn describe_undeployed(files: &[&String]) -> Option<String> {
    (!files.is_empty()).then(|| {
        format!(
            "left out what Flux does not deploy: {}; add a source for anything that you apply by \
             other means",
            join_truncated(files, 3, 3)
        )
    })
}

/// The kinds that a repository needs for a complete check, but does not have.
#[derive(Clone, Copy, Default)]
pub struct MissingKinds {
    pub profiles: bool,
    pub shoots: bool,
}

/// A repository without any Gardener object lacks no half.
fn find_missing_kinds(has: &dyn Fn(ObjectKind) -> bool) -> MissingKinds {
    let has_objects = ObjectKind::ALL.into_iter().any(has);
    MissingKinds {
        profiles: has_objects && !has(ObjectKind::CloudProfile),
        shoots: has_objects && !has(ObjectKind::Shoot),
    }
}

/// Plain manifests are one landscape, unless they repeat an object.
fn is_one_landscape(manifests: &[InputFile], sources: &Sources) -> bool {
    let texts = manifests.iter().map(|input| sources.get(input.file).text());
    let mut seen = HashSet::new();
    let is_unique = texts.flat_map(object_identities).all(|object| seen.insert(object));
    is_unique && !seen.is_empty()
}

impl<'a> Proposer<'a> {
    fn new(loader: ManifestLoader<'a>) -> Self {
        Self {
            loader,
            landscapes: Vec::new(),
            remarks: Vec::new(),
            warnings: Vec::new(),
            tried_values: BTreeMap::new(),
            untried: HashSet::new(),
            deployed: LoadedSources::default(),
        }
    }

    fn render(&mut self, source: &ManifestSource) -> TrialOutcome {
        let landscape =
            LandscapeConfig { sources: vec![source.clone()], ..LandscapeConfig::default() };
        let head = self.loader.head_revision();
        let loaded = load_landscape(&mut self.loader, head, "", &landscape, false);
        self.deployed.extend_deployed(&loaded);
        let mut manifests = loaded.manifests;
        self.loader.add_embedded(&mut manifests);
        if let Some(failure) = self.loader.cache.failures.drain(..).next() {
            return if failure.error.is_not_installed() {
                TrialOutcome::RendererMissing
            } else {
                TrialOutcome::Failed(failure.error.to_string())
            };
        }
        let texts = manifests.iter().map(|input| self.loader.sources.get(input.file).text());
        let texts: Vec<String> =
            texts.filter(|text| !object_identities(text).is_empty()).map(str::to_owned).collect();
        if texts.is_empty() {
            TrialOutcome::Empty
        } else {
            TrialOutcome::Objects(self.loader.identities(&manifests), texts)
        }
    }

    fn try_deployers(&mut self, inventory: &SourceInventory) {
        let tree = self.loader.head;
        let mut roots = find_roots(tree, inventory, &BTreeSet::new());
        roots.retain(|_, root| !root.deployer.has_destinations());
        for (root, DeployerRoot { deployer, entries }) in roots {
            let name = landscape_name(split_path(&root).1);
            // Flux applies a whole directory, so name single files only if it has other sources too.
            let is_cluster = !root.is_empty()
                && inventory.list_inputs(tree, &root).iter().all(|file| {
                    !inventory.is_relevant(file) || entries.iter().any(|entry| entry == file)
                })
                && !inventory.charts.iter().any(|chart| is_within(&chart.file, &root));
            let entries = if is_cluster { vec![root] } else { entries };
            for source in entries.into_iter().filter_map(|entry| deployer.to_source(entry)) {
                self.try_source(&name, source);
            }
        }
    }

    fn try_source(&mut self, name: &str, source: ManifestSource) {
        let trial = self.render(&source);
        self.record(name, source, trial);
    }

    fn record(&mut self, name: &str, source: ManifestSource, trial: TrialOutcome) {
        let label = format_source(&source);
        let objects = match trial {
            TrialOutcome::Objects(objects, _) => objects,
            TrialOutcome::RendererMissing => {
                self.remarks.push(format!(
                    "`{label}` was not tried, because its renderer is not installed"
                ));
                BTreeSet::new()
            }
            TrialOutcome::Failed(error) => {
                return self.remarks.push(format!("`{label}` was left out: {error}"));
            }
            TrialOutcome::Empty => {
                let help = match source {
                    ManifestSource::Helm(_) => "; add it with a `values` file that enables them",
                    _ => "",
                };
                return self
                    .remarks
                    .push(format!("`{label}` was left out: it renders no Gardener objects{help}"));
            }
        };
        // Two sources that define the same object are alternatives.
        for name in list_names(name) {
            match self.landscapes.iter_mut().find(|landscape| landscape.name == name) {
                Some(landscape) if !landscape.objects.is_disjoint(&objects) => {}
                Some(landscape) => {
                    landscape.sources.push(source);
                    return landscape.objects.extend(objects);
                }
                None => {
                    return self.landscapes.push(ProposedLandscape {
                        name,
                        sources: vec![source],
                        objects,
                    });
                }
            }
        }
    }

    /// Tries the values files that deployers pass to the chart, and those that look like its values.
    fn try_chart(&mut self, inventory: &SourceInventory, chart: &Chart) {
        let tree = self.loader.head;
        let helm = |values: &[&str]| {
            ManifestSource::Helm(HelmRelease {
                chart: chart.directory.clone(),
                values: values.iter().map(|path| (*path).to_owned()).collect(),
                ..HelmRelease::default()
            })
        };
        let mut candidates: Vec<Vec<&str>> = Vec::new();
        for deployer in &inventory.deployers {
            let files = values_files(tree, deployer);
            let is_exact = deployer.values_files.iter().all(|pattern| !pattern.contains('*'));
            if deployer.targets == [chart.directory.as_str()]
                && is_exact
                && !files.is_empty()
                && !candidates.contains(&files)
            {
                candidates.push(files);
            }
        }
        let referenced: HashSet<&str> = candidates.iter().flatten().copied().collect();
        let mut files = tree.manifests_in("");
        let trials = ValuesTrials::new(tree, self.loader.renderer());
        files.retain(|path| !referenced.contains(path) && inventory.may_be_values(chart, path));
        let is_read = |path: &str, known: &[&str]| {
            ValuesFile::parse(path, &tree.read_lossy(path)).is_some_and(|file| {
                let file = file.locate_among(known.iter().copied());
                inventory.find_namesake_chart(&file).is_none()
                    && trials.is_read_by(&file, chart, &[])
            })
        };
        let found: Vec<&str> = files.iter().copied().filter(|path| is_read(path, &[])).collect();
        let directories: HashSet<&str> = found.iter().map(|path| split_path(path).0).collect();
        files.retain(|path| {
            found.contains(path)
                || directories.contains(split_path(path).0) && is_read(path, &found)
        });
        candidates.extend(files.into_iter().map(|path| vec![path]));
        if candidates.len() > MAX_VALUES_FILES {
            let skipped: Vec<String> = candidates
                .split_off(MAX_VALUES_FILES)
                .iter()
                .map(|files| files.join("+"))
                .collect();
            self.untried.extend(skipped.iter().cloned());
            self.remarks.push(format!(
                "too many values files for `{}`; not tried: {}",
                chart.directory,
                join_truncated(&skipped, 3, 3)
            ));
        }
        let defaults = self.render(&helm(&[]));
        let mut is_used = false;
        let mut release_use = ReleaseUse::default();
        for values in candidates {
            let source = helm(&values);
            let last = values[values.len() - 1];
            let trial = self.render(&source);
            // The values of a landscape may only repeat the defaults, so a file's name counts too.
            let is_own = is_within(last, &chart.directory)
                || referenced.contains(last)
                || split_path(last).1.split(['.', '-', '_']).any(|word| word == "values");
            let is_useful = match &trial {
                TrialOutcome::Objects(..) => is_own || trial != defaults,
                TrialOutcome::RendererMissing => true,
                TrialOutcome::Failed(_) | TrialOutcome::Empty => false,
            };
            is_used |= is_useful;
            if is_useful || referenced.contains(last) {
                let (parent, file) = split_path(last);
                let stem = file
                    .split('.')
                    .find(|part| *part != "values")
                    .filter(|part| !file.ends_with(part));
                let stem = stem.unwrap_or(split_path(parent).1).replace("values", "");
                let (source, trial) = self.name_release(&stem, source, trial);
                if let TrialOutcome::Objects(objects, _) = &trial {
                    release_use.add(&source, objects);
                }
                self.record(&landscape_name(&stem), source, trial);
                self.tried_values.insert(last.to_owned(), None);
            } else {
                let remark = describe_unused_values(&source, &trial);
                self.tried_values.entry(last.to_owned()).or_insert(Some(remark));
            }
        }
        if !is_used {
            if let TrialOutcome::Objects(objects, _) = &defaults {
                release_use.add(&helm(&[]), objects);
            }
            self.record(&landscape_name(""), helm(&[]), defaults);
        }
        self.warnings.extend(release_use.describe(chart));
    }

    /// Names a release after its values file, if its Shoots take their names from it.
    fn name_release(
        &mut self,
        stem: &str,
        source: ManifestSource,
        trial: TrialOutcome,
    ) -> (ManifestSource, TrialOutcome) {
        if let (ManifestSource::Helm(release), TrialOutcome::Objects(objects, _)) =
            (&source, &trial)
            && let Some(name) = guess_release(stem, objects)
        {
            let named =
                ManifestSource::Helm(HelmRelease { release: Some(name), ..release.clone() });
            if let outcome @ TrialOutcome::Objects(..) = self.render(&named) {
                return (named, outcome);
            }
        }
        (source, trial)
    }
}

/// Explains why a values file is not proposed. Other commands report such a file as not rendered.
fn describe_unused_values(source: &ManifestSource, trial: &TrialOutcome) -> String {
    let reason = match trial {
        TrialOutcome::Objects(..) => "renders the same Gardener objects as the chart's defaults",
        TrialOutcome::Empty => "renders no Gardener objects",
        TrialOutcome::Failed(_) | TrialOutcome::RendererMissing => "does not render",
    };
    let cause = match trial {
        TrialOutcome::Failed(error) => format!(". {error}"),
        _ => String::new(),
    };
    format!(
        "`{}` was left out: it {reason}; add the values file to a landscape, or to `exclude`{cause}",
        format_source(source)
    )
}

fn format_inputs(landscapes: &[ProposedLandscape], stored: &AssignedExports<'_>) -> String {
    let format_stored = |name: &str, indent: &str| {
        let exports = stored.get(name).into_iter().flatten();
        let paths: Vec<String> = exports.map(|export| quote_path(export.path)).collect();
        if paths.is_empty() {
            String::new()
        } else {
            format!("{indent}stored: [{}]\n", paths.join(", "))
        }
    };
    if landscapes.is_empty() {
        return format_stored(UNNAMED, "");
    }
    let mut section = "landscapes:\n".to_owned();
    for ProposedLandscape { name, sources, .. } in landscapes {
        section += &format!("- name: {}\n  sources:\n", quote_path(name));
        for source in sources {
            section += &format!("  - {}\n", format_source(source));
        }
        section += &format_stored(name, "  ");
    }
    section
}
