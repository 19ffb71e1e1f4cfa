//! Loads the nearest configuration file and combines it with the flags, which take precedence.

pub mod args;
pub(crate) mod fields;
mod paths;
pub mod server;

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};

use cpcap_analysis::landscape::{self, InputFile};
use cpcap_base::config::file::{
    self, ConfigProblem, Configuration, NAME, RuleChoice, ValueParsers,
};
use cpcap_base::config::{ProviderRules, RuleSelection, SelectionLayer};
use cpcap_base::finding::Severity;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::{FileId, LineColumn, Place, Sources, Span};
use cpcap_host::disk::reject_special_file;
use cpcap_host::paths::{
    identify_path, matches_file, matches_patterns, normalize_path, resolve_argument,
};
use cpcap_host::{CliError, CliResult, Io};
use cpcap_linter::lint;
use ignore::gitignore::{Gitignore, GitignoreBuilder};

use crate::flags::{ConfigFileArgs, ProviderArgs};
use crate::repository::Confinement;
use crate::settings::args::SettingsArgs;
use crate::{inputs, values};

/// The maximum size of a configuration file.
const MAX_FILE_SIZE: u64 = 1 << 20;

/// A parsed configuration file.
#[derive(Clone, Debug)]
pub struct LoadedConfig {
    /// The base directory for the paths in the file.
    pub dir: PathBuf,
    pub file: Configuration,
    /// Contains only the configuration file.
    sources: Sources,
    id: FileId,
}

impl LoadedConfig {
    pub fn name(&self) -> &str {
        self.sources.get(self.id).name()
    }

    /// Returns the line and column at which `span` starts.
    pub fn position(&self, span: Span) -> LineColumn {
        self.sources.get(self.id).position(span.start)
    }

    /// Formats the start of `span` as `file:line:column`.
    pub(crate) fn format_location(&self, span: Span) -> String {
        self.sources.get(self.id).place_of(span.start)
    }

    pub fn text(&self) -> &str {
        self.sources.get(self.id).text()
    }

    /// Converts a path in the file to one that is relative to `cwd`.
    pub(crate) fn resolve_path(&self, path: &Spanned<String>, cwd: &Path) -> PathBuf {
        relative_path(cwd, &self.dir.join(&path.value))
    }
}

/// Finds and parses the configuration file. Prints a source excerpt to stderr for each problem.
pub fn load_config(args: &ConfigFileArgs, io: &mut Io<'_>) -> CliResult<Option<LoadedConfig>> {
    let path = match &args.config {
        _ if args.no_config => return Ok(None),
        Some(path) => resolve_argument(&io.cwd, path),
        None => match io
            .cwd
            .ancestors()
            .map(|dir| dir.join(NAME))
            .find(|path| path.symlink_metadata().is_ok())
        {
            Some(path) => path,
            None => {
                warn_if_misnamed(io);
                return Ok(None);
            }
        },
    };
    let name = args.config.clone().unwrap_or_else(|| relative_path(&io.cwd, &path));
    let mut sources = Sources::default();
    let unreadable = |reason: &dyn std::fmt::Display| {
        CliError::Config(format!("cannot read the configuration file {}: {reason}", name.display()))
    };
    Confinement::new(&io.cwd).check(&path).map_err(|error| unreadable(&error))?;
    // `--config` may name a pipe of the shell.
    if args.config.is_none() {
        reject_special_file(&path).map_err(|error| unreadable(&error))?;
    }
    let input = inputs::read_file(&path, &name, MAX_FILE_SIZE, &mut sources)
        .map_err(|error| unreadable(&error))?;
    let file = parse_or_report(input, &sources, io)?;
    for ConfigProblem { span, field, message, .. } in &file.warnings {
        let location = sources.get(input.file).place_of(span.start);
        io.complain(&format!("warning: {location}: {field}: {message}"));
    }
    let dir = path.parent().map_or_else(|| io.cwd.clone(), Path::to_path_buf);
    Ok(Some(LoadedConfig { dir, file, sources, id: input.file }))
}

/// Warns about a `.cpcap.yml`, which would otherwise be ignored silently.
fn warn_if_misnamed(io: &mut Io<'_>) {
    if let Some(path) =
        io.cwd.ancestors().map(|dir| dir.join(".cpcap.yml")).find(|path| path.is_file())
    {
        let name = relative_path(&io.cwd, &path);
        io.complain(&format!(
            "warning: ignoring {}; rename it to {NAME} or pass it with --config",
            name.display()
        ));
    }
}

/// Parses and validates a configuration file. Returns no configuration if the YAML is invalid.
pub fn validate_config(
    input: InputFile,
    sources: &Sources,
) -> (Option<Configuration>, Vec<ConfigProblem>) {
    // Reuse the lint rules for syntax errors and duplicate keys.
    let files = landscape::parse_files(sources, &[input]);
    let findings = lint::find_syntax_errors(sources, files.iter());
    if !findings.is_empty() {
        // The rest of a message is about kubectl, which only applies to manifests.
        let errors = findings.into_iter().map(|finding| ConfigProblem {
            field: String::new(),
            message: finding.summary().to_owned(),
            help: finding.help.clone(),
            span: finding.place.span,
        });
        return (None, errors.collect());
    }
    let parsers = ValueParsers {
        selector: |text| values::parse_rule_selector(text).map_err(|error| error.to_string()),
        provider: |text| values::parse_provider_rules(text).map_err(|error| error.to_string()),
        pattern: |text| values::parse_path_pattern(text).map_err(|error| error.to_string()),
    };
    let (file, problems) = files.first().map_or_else(Default::default, |file| {
        file::read_configuration(&file.documents, file.text, parsers)
    });
    (Some(file), problems)
}

fn parse_or_report(
    input: InputFile,
    sources: &Sources,
    io: &mut Io<'_>,
) -> CliResult<Configuration> {
    let name = sources.get(input.file).name();
    let (file, errors) = validate_config(input, sources);
    for error in &errors {
        let title = match error.field.as_str() {
            "" => "error".to_owned(),
            field => format!("error: {field}"),
        };
        let place = Place { file: input.file, span: error.span };
        io.print_excerpt(&title, &error.message, error.help.as_deref(), place, sources);
    }
    let file =
        file.ok_or_else(|| CliError::Config(format!("cannot read the configuration file {name}")))?;
    let Some(start) = errors.iter().map(|error| error.span.start).min() else {
        return Ok(file);
    };
    let line = sources.get(input.file).position(start).line;
    Err(CliError::Config(format!(
        "the configuration file {name} has invalid settings, first in line {line}; see \
         `cpcap schema config`"
    )))
}

/// Returns the provider validation to apply.
pub fn provider_rules(args: &ProviderArgs, config: Option<&LoadedConfig>) -> ProviderRules {
    let configured = || config?.file.provider_rules.as_ref().map(|rules| rules.value.clone());
    args.rules().or_else(configured).unwrap_or_default()
}

pub fn failing_severity(args: &SettingsArgs, config: Option<&LoadedConfig>) -> Severity {
    let configured = || config?.file.deny.map(|deny| deny.value);
    args.deny.map(Severity::from).or_else(configured).unwrap_or(Severity::Error)
}

/// Returns the minimum severity to show. Findings that fail the run are always shown.
pub fn minimum_severity(args: &SettingsArgs, config: Option<&LoadedConfig>) -> Severity {
    let configured = || config?.file.level.map(|level| level.value);
    args.level
        .map(Severity::from)
        .or_else(configured)
        .unwrap_or(Severity::Warning)
        .min(failing_severity(args, config))
}

/// Returns the patterns that directory searches skip.
pub(crate) fn exclude_patterns(config: Option<&LoadedConfig>) -> Gitignore {
    config
        .map_or_else(Gitignore::empty, |config| compile_patterns(&config.dir, &config.file.exclude))
}

/// Records which of `inputs` match `check.create-only`.
pub fn mark_create_only(
    config: Option<&LoadedConfig>,
    inputs: &[InputFile],
    sources: &mut Sources,
) {
    let Some(config) = config else { return };
    let patterns = compile_patterns(&config.dir, &config.file.policy.create_only);
    let matches = |file: FileId| {
        // A rendered or embedded manifest has the path `FILE#OBJECT`.
        let path = sources.get(file).path();
        let container = path.rsplit_once('#').map_or(path, |(container, _)| container);
        [path, container].iter().any(|path| matches_patterns(&patterns, Path::new(path)))
    };
    let files = inputs.iter().map(|input| input.file).filter(|file| matches(*file));
    let files = files.map(|file| file.0).collect();
    sources.deployment_mut().create_only_files = files;
}

/// Builds the rule selection from the configuration file, its overrides and the flags.
pub fn build_rule_selection(
    args: &SettingsArgs,
    config: Option<&LoadedConfig>,
    inputs: &[InputFile],
    sources: &Sources,
    cwd: &Path,
) -> RuleSelection {
    let mut layers = Vec::new();
    if let Some(config) = config {
        layers.push(build_layer(&config.file.rules, None));
        let paths = LazyCell::new(|| {
            let locate = |input: &InputFile| identify_path(cwd, sources.get(input.file).name());
            Vec::from_iter(inputs.iter().map(|input| (input.file, locate(input))))
        });
        for path_override in &config.file.overrides {
            let patterns = compile_patterns(&config.dir, &path_override.paths);
            let matched = paths.iter().filter(|(_, path)| matches_file(&patterns, path));
            let files = matched.map(|(file, _)| *file);
            layers.push(build_layer(&path_override.rules, Some(files.collect())));
        }
    }
    layers.push(SelectionLayer {
        files: None,
        select: args.select.clone(),
        ignore: args.ignore.clone(),
        severities: args.severity.iter().cloned().collect(),
    });
    RuleSelection { layers }
}

fn build_layer(rules: &RuleChoice, files: Option<BTreeSet<FileId>>) -> SelectionLayer {
    let strings =
        |strings: &[Spanned<String>]| strings.iter().map(|text| text.value.clone()).collect();
    let severities = rules.severity.iter().map(|severity| severity.value.clone()).collect();
    SelectionLayer {
        files,
        select: strings(&rules.select),
        ignore: strings(&rules.ignore),
        severities,
    }
}

/// Compiles `.gitignore` patterns, which were validated when the file was parsed.
fn compile_patterns(dir: &Path, patterns: &[Spanned<String>]) -> Gitignore {
    let mut builder = GitignoreBuilder::new(normalize_path(dir));
    for pattern in patterns {
        drop(builder.add_line(None, &pattern.value));
    }
    builder.build().unwrap_or_else(|_| Gitignore::empty())
}

/// Returns `to` relative to the directory `from`.
pub fn relative_path(from: &Path, to: &Path) -> PathBuf {
    let to = normalize_path(to);
    let shared = from.components().zip(to.components()).take_while(|(a, b)| a == b).count();
    // If the paths share only the root, the absolute path is easier to read.
    if shared < 2 && from.components().count() > 1 {
        return to;
    }
    let up = from.components().skip(shared).map(|_| Component::ParentDir);
    let path: PathBuf = up.chain(to.components().skip(shared)).collect();
    if path.as_os_str().is_empty() { PathBuf::from(".") } else { path }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn makes_paths_relative() {
        let relative_text = |from: &str, to: &str| {
            relative_path(Path::new(from), Path::new(to)).display().to_string()
        };
        assert_eq!(relative_text("/a/b", "/a/b/c/./d"), "c/d");
        assert_eq!(relative_text("/a/b/c", "/a/b/../x.yaml"), "../../x.yaml");
        assert_eq!(relative_text("/a/b", "/a/b"), ".");
        assert_eq!(relative_text("/a/b", "/c/d"), "/c/d");
    }
}
