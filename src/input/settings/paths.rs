//! Keeps the paths in a configuration file inside its repository, since a pull request controls them.

use std::path::{Path, PathBuf};

use super::LoadedConfig;
use crate::base::model::cursor::Spanned;
use crate::host::paths::{find_checkout_root, identify_path, normalize_path};
use crate::host::{CliError, CliResult, Io};
use crate::input::flags::InputArgs;
use crate::input::inputs;
use crate::input::repository::Confinement;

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
        let confine = |paths: &mut Vec<Spanned<String>>, is_overridden: bool| {
            let is_outside = |path: &mut Spanned<String>| self.require_inside(path, &cwd).is_err();
            let outside: Vec<_> = paths.extract_if(.., is_outside).collect();
            if let Some(path) = outside.first().filter(|_| !is_overridden) {
                self.require_inside(path, &cwd)?;
            }
            Ok::<_, CliError>(outside)
        };
        for path in confine(&mut file.general.with, !with.is_empty())? {
            let absolute = identify_path(&cwd, self.dir.join(&path.value));
            if !with.iter().any(|flag| identify_path(&cwd, flag) == absolute) {
                io.complain(&format!(
                    "warning: {}: ignoring `{}`, which is outside the repository",
                    self.format_location(path.span),
                    path.value
                ));
            }
        }
        let names: Vec<String> = file.landscapes.iter().map(|item| item.name.clone()).collect();
        let is_overridden = |landscape: &String| {
            let applies = |flag: &PathBuf| {
                let binding = flag.to_str().and_then(|flag| flag.split_once('='));
                binding
                    .is_none_or(|(name, _)| name == landscape || !names.iter().any(|n| n == name))
            };
            let selected = args.landscapes.landscape.as_ref();
            args.stored.live
                || args.stored.stored.iter().any(applies)
                || selected.is_some_and(|selected| selected != landscape)
        };
        let has_flag = args.stored.live || !args.stored.stored.is_empty();
        confine(&mut file.stored, has_flag && names.iter().all(is_overridden))?;
        for landscape in &mut file.landscapes {
            confine(&mut landscape.stored, is_overridden(&landscape.name))?;
        }
        self.file = file;
        Ok(())
    }

    /// Fails if the `baseline` setting names a path outside the repository.
    pub(crate) fn confine_baseline(&self, cwd: &Path) -> CliResult<()> {
        self.file.baseline.iter().try_for_each(|path| self.require_inside(path, cwd))
    }

    pub(crate) fn confine_catalogs(&self, cwd: &Path) -> CliResult<()> {
        self.file.machine_catalogs.iter().try_for_each(|path| self.require_inside(path, cwd))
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
        result.map_err(|error| {
            let name = self.name();
            CliError::Config(format!("{name}: cannot read `{}`: {error}", path.value))
        })
    }
}
