//! Resolves `--format FORMAT[=FILE]` and `--output` into output destinations.

use std::ffi::OsStr;
use std::marker::PhantomData;
use std::path::{Path, PathBuf};

use clap::builder::{EnumValueParser, PossibleValue, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, Command, Error, ValueEnum};

use crate::cli::paths::normalize_path;
use crate::cli::repository::Confinement;
use crate::cli::{CliError, CliResult, Io, inputs};
use crate::output::findings::{Checkout, FindingFormat};

/// An output format and its file, or `None` for stdout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Destination<F = FindingFormat> {
    pub format: F,
    pub file: Option<PathBuf>,
}

/// Parses `FORMAT[=FILE]`, reusing the help and suggestions of [`FindingFormat`].
#[derive(Clone, Debug, Default)]
pub(super) struct DestinationParser<F = FindingFormat>(PhantomData<F>);

impl<F: ValueEnum + Send + Sync + 'static> TypedValueParser for DestinationParser<F> {
    type Value = Destination<F>;

    fn parse_ref(
        &self,
        command: &Command,
        arg: Option<&Arg>,
        value: &OsStr,
    ) -> Result<Destination<F>, Error> {
        let text = value.to_string_lossy();
        let (format, file) = text
            .split_once('=')
            .map_or((&*text, None), |(format, file)| (format, Some(file)));
        // Other commands call the default format `table`.
        let format = if format == "table" { "human" } else { format };
        let format = EnumValueParser::<F>::new().parse_ref(command, arg, OsStr::new(format))?;
        match file {
            Some("") => {
                let message = format!(
                    "`--format {text}` is missing a file name; for example, use --format \
                     sarif=findings.sarif\n"
                );
                Err(Error::raw(ErrorKind::InvalidValue, message).with_cmd(command))
            }
            Some("-") | None => Ok(Destination { format, file: None }),
            Some(file) => Ok(Destination {
                format,
                file: Some(file.into()),
            }),
        }
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let values: Vec<PossibleValue> = EnumValueParser::<F>::new().possible_values()?.collect();
        Some(Box::new(values.into_iter()))
    }
}

/// Assigns `output` to the format that has no file. Fails if two formats share a destination.
pub(super) fn resolve_destinations<F: ValueEnum + Default>(
    formats: &[Destination<F>],
    output: Option<PathBuf>,
    io: &mut Io<'_>,
) -> CliResult<Vec<Destination<F>>> {
    let mut all = formats.to_vec();
    let without_file = |all: &[Destination<F>]| {
        all.iter()
            .filter(|destination| destination.file.is_none())
            .count()
    };
    if all.is_empty() || (output.is_some() && without_file(&all) == 0) {
        all.push(Destination {
            format: F::default(),
            file: None,
        });
    }
    if without_file(&all) > 1 {
        return Err(CliError::usage(
            "only one format can be written to stdout; give the others a file, as in \
            --format sarif=findings.sarif",
        ));
    }
    if let Some(output) = output {
        // In kubectl, `-o` selects the format.
        let name = output.to_string_lossy();
        let is_format = F::from_str(&name, false).is_ok() || name == "table";
        if is_format || ["yaml", "wide"].contains(&&*name) {
            let format: &str = if is_format { &name } else { "FORMAT" };
            io.complain(&format!("warning: `-o {name}` writes to a file named `{name}`; to select the output format, \
                 use `--format {format}`"));
        }
        for destination in all
            .iter_mut()
            .filter(|destination| destination.file.is_none())
        {
            destination.file = Some(output.clone());
        }
    }
    let confinement = Confinement::new(&io.cwd);
    for (index, destination) in all.iter().enumerate() {
        if let Some(file) = &destination.file {
            confinement
                .check(&io.cwd.join(file))
                .map_err(|error| CliError::write(file.display(), std::io::Error::other(error)))?;
        }
        let same = |file: &PathBuf, other: &Destination<F>| {
            other
                .file
                .as_ref()
                .is_some_and(|other| is_same_path(&io.cwd, file, other))
        };
        if let Some(file) = destination
            .file
            .as_ref()
            .filter(|file| all[..index].iter().any(|other| same(file, other)))
        {
            return Err(CliError::usage(format!(
                "two formats would be written to {}",
                file.display()
            )));
        }
    }
    Ok(all)
}

/// Compares two paths lexically, since the files may not exist yet.
fn is_same_path(cwd: &Path, a: &Path, b: &Path) -> bool {
    let absolute = |path: &Path| normalize_path(&cwd.join(path));
    absolute(a) == absolute(b)
}

/// Finds the git checkout that contains `cwd`. CI formats name files relative to its root.
pub(super) fn find_checkout(cwd: &Path) -> Option<Checkout> {
    let root = cwd.ancestors().find(|dir| dir.join(".git").exists())?;
    Some(Checkout::new(
        &inputs::name(root),
        &inputs::name(cwd.strip_prefix(root).ok()?),
    ))
}
