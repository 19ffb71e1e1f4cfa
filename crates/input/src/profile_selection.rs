//! Resolves `--profile`, whose value is either a path or the name of a profile.
//!
//! An existing path always wins. A name is looked up in the positional paths or, if there are none,
//! below the current directory.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::messages::describe_object;
use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_base::shell::quote_path_argument;
use cpcap_base::source::{Source, Sources};
use cpcap_host::paths::resolve_argument;
use cpcap_host::{CliError, CliResult, Io};

use crate::inputs::{self, filter_stored};
use crate::reader::InputReader;

/// The profiles that `--profile` selects.
#[derive(Clone, Default)]
pub struct ProfileSelection {
    values: Vec<PathBuf>,
    /// Whether the profiles are only used to resolve the references of Shoots.
    is_context: bool,
    /// The values that are names, as `NAME` or `NAMESPACE/NAME`.
    names: Vec<String>,
    /// The names of context profiles that no file has, and that a landscape may render.
    unresolved: Vec<String>,
    /// The absolute paths of the other values.
    paths: Vec<PathBuf>,
    /// A selected file that also contains profiles that are not selected.
    shared_file: Option<String>,
}

impl ProfileSelection {
    pub(crate) fn new(values: &[PathBuf], is_context: bool) -> Self {
        Self { values: values.to_vec(), is_context, ..Self::default() }
    }

    /// Selects profiles among files that are already loaded.
    pub(crate) fn by_name(names: Vec<String>) -> Self {
        Self { names, ..Self::default() }
    }

    /// Whether a profile in the primary files is selected. Without names, all of them are.
    pub fn includes(&self, item: &DecodedObject<'_>) -> bool {
        self.names.is_empty() || self.names_profile(item)
    }

    /// Warns if `--profile` is given, but `edited` is only selected because one of the positional
    /// `paths` has it.
    pub fn warn_if_passed_over(
        &self,
        edited: &DecodedObject<'_>,
        paths: &[PathBuf],
        io: &mut Io<'_>,
    ) {
        if paths.is_empty()
            || self.paths.is_empty()
            || edited.source.rendered_from().is_some()
            || self.names_profile(edited)
        {
            return;
        }
        io.complain(&format!(
            "warning: the plan is for {}, although --profile does not name it; to read a file \
             without editing it, pass it with --with",
            describe_object(edited)
        ));
    }

    /// For commands that edit every input: warns if `--profile` is given, but some `edited` files are
    /// only selected by the positional `paths`.
    pub fn warn_about_other_files(&self, edited: &[&Source], paths: &[PathBuf], io: &mut Io<'_>) {
        // A name has already turned the other files into context.
        if paths.is_empty() || self.paths.is_empty() || self.has_names() {
            return;
        }
        let others: Vec<&str> = edited
            .iter()
            .filter(|source| source.rendered_from().is_none() && !self.names_file(source))
            .map(|source| source.name())
            .collect();
        let files = match others[..] {
            [] => return,
            [file] => file.to_owned(),
            [first, ..] => format!("{} files, such as {first}", others.len()),
        };
        io.complain(&format!(
            "warning: --profile adds to the paths, so the edit also changes {files}; to read a file \
             without editing it, pass it with --with"
        ));
    }

    fn names_profile(&self, item: &DecodedObject<'_>) -> bool {
        self.names.iter().any(|name| has_name(item, name)) || self.names_file(item.source)
    }

    fn names_file(&self, source: &Source) -> bool {
        let file = Path::new(source.path());
        self.paths.iter().any(|path| {
            file.starts_with(path)
                || glob::Pattern::new(&path.to_string_lossy())
                    .is_ok_and(|glob| glob.matches_path(file))
        })
    }

    /// For commands that report on whole files: warns if that includes unselected profiles.
    pub fn warn_about_shared_file(&self, io: &mut Io<'_>) {
        if let Some(file) = &self.shared_file {
            io.complain(&format!("warning: the other profiles in {file} are included too"));
        }
    }

    /// For commands that edit whole files: fails if that would include unselected profiles.
    pub fn require_whole_files(&self) -> CliResult<()> {
        match &self.shared_file {
            Some(file) => Err(CliError::usage(format!(
                "{file} also contains other profiles; pass its path to edit all of them"
            ))),
            None => Ok(()),
        }
    }

    /// Returns the one name that selects a profile in a file with others.
    pub fn name_in_shared_file(&self) -> Option<&str> {
        self.shared_file.as_ref().and(self.single_name())
    }

    pub(crate) fn names(&self) -> &[String] {
        &self.names
    }

    pub(crate) fn has_names(&self) -> bool {
        !self.names.is_empty()
    }

    /// Returns the profile name, if exactly one was given.
    pub fn single_name(&self) -> Option<&str> {
        match &self.names[..] {
            [name] => Some(name),
            _ => None,
        }
    }

    /// Adds the files of the profiles to the primary `paths` or to the context paths `with`.
    pub(crate) fn add_paths(
        &mut self,
        paths: &mut Vec<PathBuf>,
        with: &mut Vec<PathBuf>,
        reader: &InputReader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let (mut files, names) = split_paths_and_names(&self.values, &io.cwd);
        self.paths = files
            .iter()
            .map(|path| inputs::absolute_name(&resolve_argument(&io.cwd, path)).into())
            .collect();
        if !names.is_empty() && (self.is_context || paths.is_empty()) {
            let mut sources = Sources::default();
            let scope: Vec<PathBuf> =
                with.iter().filter(|path| path.as_os_str() != "-").cloned().collect();
            let (mut inputs, context, _) =
                reader.read_with_context(&[".".into()], &scope, &mut sources, io);
            inputs.extend(context);
            let parsed = parse_files(&sources, &inputs);
            let landscape = Landscape::new(&parsed);
            for name in &names {
                let profile = match find_by_name(&landscape.items, name)? {
                    Some(profile) => profile,
                    // It may be a stored profile, which is read later.
                    None if !reader.exports().is_empty() => continue,
                    // So may a rendered one.
                    None if self.is_context && reader.lists_rendered_sources() => {
                        self.unresolved.push(name.clone());
                        continue;
                    }
                    None => return Err(build_unknown_name_error(&landscape.items, name)),
                };
                files.push(profile.source.name().into());
                if let ObjectSpec::NamespacedCloudProfile(child) = &profile.body {
                    let parents =
                        landscape.items.iter().filter(|item| has_name(item, *child.parent.name));
                    with.extend(parents.map(|parent| PathBuf::from(parent.source.name())));
                }
            }
        }
        if self.is_context {
            with.extend(files);
        } else {
            paths.extend(files);
            self.names = names;
        }
        Ok(())
    }

    /// Fails if a name that no file has is not among the rendered `inputs` either.
    pub(crate) fn require_rendered(
        &self,
        inputs: &[InputFile],
        sources: &Sources,
    ) -> CliResult<()> {
        if self.unresolved.is_empty() {
            return Ok(());
        }
        let parsed = parse_files(sources, inputs);
        let items = Landscape::new(&parsed).items;
        for name in &self.unresolved {
            if !items.iter().any(|item| has_name(item, name)) {
                return Err(build_unknown_name_error(&items, name));
            }
        }
        Ok(())
    }

    /// Turns the primary files that contain no selected profile into context. If only a stored profile
    /// has one of the names, fails with `stored_advice`.
    pub(crate) fn narrow(
        &mut self,
        primary: &mut Vec<InputFile>,
        context: &mut Vec<InputFile>,
        sources: &Sources,
        stored_advice: &str,
    ) -> CliResult<()> {
        if self.names.is_empty()
            || primary.is_empty() && sources.deployment().stored_files.is_empty()
        {
            return Ok(());
        }
        let inputs = std::mem::take(primary);
        let parsed = parse_files(sources, &inputs);
        let landscape = Landscape::new(&parsed);
        for name in &self.names {
            if find_by_name(&landscape.items, name)?.is_none() {
                // `--profile` also accepts the name of a stored profile.
                let candidates = [&inputs[..], &filter_stored(context, sources)].concat();
                let parsed = parse_files(sources, &candidates);
                let items = Landscape::new(&parsed).items;
                return Err(if items.iter().any(|item| has_name(item, name)) {
                    CliError::input(format!("`{name}` is a live profile; {stored_advice}"))
                } else {
                    build_unknown_name_error(&items, name)
                });
            }
        }
        let selected = landscape.items.iter().filter(|item| self.includes(item));
        let files: HashSet<_> = selected.map(|item| item.file).collect();
        let unselected = landscape.items.iter().find(|item| {
            item.body.profile().is_some() && files.contains(&item.file) && !self.includes(item)
        });
        self.shared_file = unselected.map(|item| item.source.name().to_owned());
        for input in &inputs {
            if files.contains(&input.file) {
                primary.push(*input);
            } else {
                context.push(*input);
            }
        }
        Ok(())
    }
}

/// Separates the values of `--profile` that are paths from those that are names.
pub(crate) fn split_paths_and_names(values: &[PathBuf], cwd: &Path) -> (Vec<PathBuf>, Vec<String>) {
    let (paths, names): (Vec<_>, Vec<_>) =
        values.iter().cloned().partition(|value| is_path(value, cwd));
    let names = names.iter().map(|name| name.display().to_string());
    (paths, names.collect())
}

/// Whether `value` exists on disk or cannot be a profile name.
fn is_path(value: &Path, cwd: &Path) -> bool {
    let is_name = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphanumeric())
            && part.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '.'))
    };
    cwd.join(value).symlink_metadata().is_ok()
        || inputs::has_manifest_extension(value)
        || !value.to_string_lossy().splitn(2, '/').all(is_name)
}

/// Whether `item` is a profile called `NAME` or `NAMESPACE/NAME`.
fn has_name(item: &DecodedObject<'_>, name: &str) -> bool {
    let object = &item.object;
    item.body.profile().is_some()
        && match name.split_once('/') {
            Some((namespace, name)) => {
                *object.meta.namespace == namespace && *object.meta.name == name
            }
            None => *object.meta.name == name,
        }
}

/// Finds the profile called `name`. Fails if several files define it.
fn find_by_name<'a>(
    items: &'a [DecodedObject<'a>],
    name: &str,
) -> CliResult<Option<&'a DecodedObject<'a>>> {
    let matches: Vec<&DecodedObject<'_>> =
        items.iter().filter(|item| has_name(item, name)).collect();
    if matches.iter().all(|item| item.file == matches[0].file) {
        return Ok(matches.first().copied());
    }
    Err(CliError::Ambiguous {
        message: format!("{} profiles are named `{name}`; select one by path:", matches.len()),
        candidates: matches
            .iter()
            .map(|item| format!("--profile {}", quote_path_argument(item.source.name())))
            .collect(),
    })
}

fn build_unknown_name_error(items: &[DecodedObject<'_>], name: &str) -> CliError {
    let profiles = items.iter().filter(|item| item.body.profile().is_some());
    let hint = format_suggestion(name, profiles.map(|item| *item.object.meta.name));
    CliError::input(format!("no file or profile named `{name}`{hint}"))
}
