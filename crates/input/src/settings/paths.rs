//! Keeps the paths in a configuration file inside its repository, since a pull request controls them.

use std::fmt::Display;
use std::path::{Path, PathBuf};

use cpcap_base::model::cursor::Spanned;
use cpcap_host::disk::reject_special_file;
use cpcap_host::paths::{find_checkout_root, identify_path, normalize_path};
use cpcap_host::{CliError, CliResult, Io};

use super::LoadedConfig;
use crate::flags::InputArgs;
use crate::inputs;
use crate::repository::Confinement;

impl LoadedConfig {
    /// Fails if `with` or `stored` names a path outside the repository, unless a flag takes the
    /// place of that setting. `with` has the values of `--with`.
    pub(crate) fn confine_inputs(
        &mut self,
        args: &InputArgs,
        with: &[PathBuf],
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let mut file = self.file.clone();
        let cwd = io.cwd.clone();
        for path in self.remove_outside(&mut file.with, !with.is_empty(), &cwd)? {
            let absolute = identify_path(&cwd, self.dir.join(&path.value));
            if !with.iter().any(|flag| identify_path(&cwd, flag) == absolute) {
                io.complain(&format!(
                    "warning: {}: ignoring `{}`, which is outside the repository",
                    self.format_location(path.span),
                    path.value
                ));
            }
        }
        let names: Vec<String> =
            file.landscapes.iter().map(|landscape| landscape.name.clone()).collect();
        let has_flag = args.stored.live || !args.stored.stored.is_empty();
        let is_overridden =
            has_flag && names.iter().all(|name| overrides_stored(args, name, &names));
        self.remove_outside(&mut file.stored, is_overridden, &cwd)?;
        for landscape in &mut file.landscapes {
            let is_overridden = overrides_stored(args, &landscape.name, &names);
            self.remove_outside(&mut landscape.stored, is_overridden, &cwd)?;
        }
        self.file = file;
        Ok(())
    }

    /// Removes and returns the paths outside the repository. Fails if there is one, unless a flag
    /// overrides the setting.
    fn remove_outside(
        &self,
        paths: &mut Vec<Spanned<String>>,
        is_overridden: bool,
        cwd: &Path,
    ) -> CliResult<Vec<Spanned<String>>> {
        let outside: Vec<_> =
            paths.extract_if(.., |path| self.require_inside(path, cwd).is_err()).collect();
        if !is_overridden && let Some(path) = outside.first() {
            self.require_inside(path, cwd)?;
        }
        if !is_overridden {
            paths.iter().try_for_each(|path| self.require_regular(path))?;
        }
        Ok(outside)
    }

    /// Fails if the `baseline` setting names a path outside the repository.
    pub(crate) fn confine_baseline(&self, cwd: &Path) -> CliResult<()> {
        self.file.baseline.iter().try_for_each(|path| self.confine_file(path, cwd))
    }

    pub(crate) fn confine_catalogs(&self, cwd: &Path) -> CliResult<()> {
        self.file.machine_catalogs.iter().try_for_each(|path| self.confine_file(path, cwd))
    }

    fn confine_file(&self, path: &Spanned<String>, cwd: &Path) -> CliResult<()> {
        self.require_inside(path, cwd)?;
        self.require_regular(path)
    }

    /// Only the command line may name a pipe.
    fn require_regular(&self, path: &Spanned<String>) -> CliResult<()> {
        reject_special_file(&self.dir.join(&path.value)).map_err(|error| self.refuse(path, &error))
    }

    fn refuse(&self, path: &Spanned<String>, reason: &dyn Display) -> CliError {
        CliError::Config(format!("{}: cannot read `{}`: {reason}", self.name(), path.value))
    }

    /// A file that is in no repository is the user's own. One in another repository may also name
    /// the paths of the repository that cpcap runs in.
    fn require_inside(&self, path: &Spanned<String>, cwd: &Path) -> CliResult<()> {
        let directory = normalize_path(&self.dir);
        let Some(root) = find_checkout_root(&directory) else {
            return Ok(());
        };
        let check = |path: &Path| {
            let result = Confinement::at(root).require_inside(path);
            result.or_else(|error| match find_checkout_root(cwd) {
                Some(other) if !root.starts_with(other) => {
                    Confinement::at(other).require_inside(path)
                }
                _ => Err(error),
            })
        };
        let absolute = self.dir.join(&path.value);
        let mut result = check(&absolute);
        // A pattern such as `.*` matches `..` and `.git`.
        if result.is_ok() && path.value.contains(['*', '?', '[', '{']) {
            let files = inputs::find_files(&self.resolve_path(path, cwd), cwd).unwrap_or_default();
            result = files.iter().try_for_each(|(_, file)| check(file));
        }
        result.map_err(|error| self.refuse(path, &error))
    }
}

/// Returns whether the flags replace the `stored` setting of `landscape`, or select another
/// landscape. `names` lists all configured landscapes.
fn overrides_stored(args: &InputArgs, landscape: &str, names: &[String]) -> bool {
    let applies = |flag: &PathBuf| {
        let binding = flag.to_str().and_then(|flag| flag.split_once('='));
        binding.is_none_or(|(name, _)| {
            name == landscape || !names.iter().any(|configured| configured == name)
        })
    };
    let selected = args.landscapes.landscape.as_deref();
    args.stored.live
        || args.stored.stored.iter().any(applies)
        || selected.is_some_and(|selected| selected != landscape)
}
