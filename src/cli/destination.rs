//! Resolves `--format FORMAT[=FILE]` and `--output` into output destinations.

use std::collections::HashSet;
use std::ffi::OsStr;
use std::marker::PhantomData;
use std::path::{Path, PathBuf};

use clap::builder::{EnumValueParser, PossibleValue, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, Command, Error, ValueEnum};
use cpcap_host::paths::{find_checkout_root, normalize_path, resolve_argument};
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::inputs;
use cpcap_input::repository::Confinement;
use cpcap_output::findings::{Checkout, FindingFormat};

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
        let (format, file) =
            text.split_once('=').map_or((&*text, None), |(format, file)| (format, Some(file)));
        // Other commands call the default format `table`.
        let is_alias = format == "table" && F::from_str(format, false).is_err();
        let format = if is_alias { "human" } else { format };
        let format = EnumValueParser::<F>::new().parse_ref(command, arg, OsStr::new(format))?;
        match file {
            Some("") => {
                let message = format!("`--format {text}` is missing a file name after `=`\n");
                Err(Error::raw(ErrorKind::InvalidValue, message).with_cmd(command))
            }
            Some("-") | None => Ok(Destination { format, file: None }),
            Some(file) => Ok(Destination { format, file: Some(file.into()) }),
        }
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let values: Vec<PossibleValue> = EnumValueParser::<F>::new().possible_values()?.collect();
        Some(Box::new(values.into_iter()))
    }
}

/// Parses `FORMAT[=FILE]` for a command with one format. [`super::output_file`] reads the file.
pub(super) fn parse_format<F>() -> impl TypedValueParser<Value = F>
where
    F: ValueEnum + Default + Send + Sync + 'static,
{
    DestinationParser::<F>::default().map(|destination| destination.format)
}

/// Assigns `output` to the format that has no file. Fails if two formats share a destination.
pub(super) fn resolve_destinations<F: ValueEnum + Default>(
    formats: &[Destination<F>],
    output: Option<PathBuf>,
    io: &mut Io<'_>,
) -> CliResult<Vec<Destination<F>>> {
    let mut destinations = formats.to_vec();
    let count_without_file = |destinations: &[Destination<F>]| {
        destinations.iter().filter(|destination| destination.file.is_none()).count()
    };
    if destinations.is_empty() || (output.is_some() && count_without_file(&destinations) == 0) {
        destinations.push(Destination { format: F::default(), file: None });
    }
    if count_without_file(&destinations) > 1 {
        return Err(CliError::usage(
            "only one format can be written to stdout; give the others a file, as in \
            --format sarif=findings.sarif",
        ));
    }
    if let Some(output) = output {
        let values = F::value_variants().iter().filter_map(ValueEnum::to_possible_value);
        let names: Vec<_> = values.map(|value| value.get_name().to_owned()).collect();
        warn_about_format_name(&output, names.iter().map(String::as_str).chain(["table"]), io);
        for destination in destinations.iter_mut().filter(|destination| destination.file.is_none())
        {
            destination.file = Some(output.clone());
        }
    }
    let mut paths = HashSet::new();
    for file in destinations.iter().flat_map(|destination| &destination.file) {
        let path = confine_output(file, io)?;
        // The files may not exist yet, so their paths are compared lexically.
        if !paths.insert(normalize_path(&path)) {
            return Err(CliError::usage(format!(
                "two formats would be written to {}",
                file.display()
            )));
        }
    }
    Ok(destinations)
}

/// In kubectl, `-o` selects the format.
pub(super) fn warn_about_format_name<'a>(
    output: &Path,
    formats: impl IntoIterator<Item = &'a str>,
    io: &mut Io<'_>,
) {
    let name = output.to_string_lossy();
    let is_format = formats.into_iter().any(|format| format == name);
    if is_format || ["yaml", "wide"].contains(&&*name) {
        let format: &str = if is_format { &name } else { "FORMAT" };
        io.complain(&format!(
            "warning: `-o {name}` writes to a file named `{name}`; to select the output format, use \
             `--format {format}`"
        ));
    }
}

/// Returns the path of an output file, unless a link in the repository leads it elsewhere.
pub(super) fn confine_output(file: &Path, io: &Io<'_>) -> CliResult<PathBuf> {
    let path = resolve_argument(&io.cwd, file);
    Confinement::new(&io.cwd)
        .check(&path)
        .map_err(|error| CliError::write(file.display(), std::io::Error::other(error)))?;
    Ok(path)
}

/// Finds the git checkout that contains `cwd`. CI formats name files relative to its root.
pub(super) fn find_checkout(cwd: &Path) -> Option<Checkout> {
    let root = find_checkout_root(cwd)?;
    Some(Checkout::new(
        &inputs::format_path(root),
        &inputs::format_path(cwd.strip_prefix(root).ok()?),
    ))
}
