//! Why a source cannot be rendered.

use std::{fmt, io};

use cpcap_base::coverage::UNRENDERED;
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_base::source::rendering::Rendering;
use cpcap_host::CliError;
use cpcap_host::process::ProcessError;

use crate::landscapes::files::ciphertext::CLEAR_TEXT_HELP;
use crate::landscapes::files::limits::Limit;
use crate::repository::{FileTree, SkipReason, is_pattern, is_within, split_path};

#[derive(Debug)]
pub enum RenderError {
    Missing(String),
    /// A pattern among values files that have one already.
    SecondPattern(String),
    OutsideRepository(String),
    Remote(String),
    /// A generator or transformer that is itself built by Kustomize, and so cannot be inspected.
    GeneratedPlugin(String),
    InvalidYaml(String),
    UnsupportedFileName(String),
    TooManyDependencies,
    /// A lock file, and the dependency that it does not satisfy.
    StaleLock(String, String),
    /// Helm cannot package the local dependency in the directory `source`.
    InvalidDependency {
        source: String,
        message: String,
    },
    MissingDependency(String),
    /// A directory with more than one kustomization file.
    SeveralKustomizations(String),
    /// The name of the deployer.
    TooManyDeployerObjects(&'static str),
    /// An input that the deployer does not see, and why.
    NotDeployed(String, &'static str),
    /// Why a deployer rejects a unit whose objects were loaded nonetheless.
    Undeployable(String),
    /// A deployer's object has a mistake in this line.
    InvalidObject {
        line: usize,
        message: String,
    },
    /// An input that the renderer did not get, and the limit that it exceeds.
    ExceededLimit(String, Limit),
    /// A failure that encrypted values may have caused.
    WithCiphertext(Box<RenderError>),
    /// An encrypted value may decide whether a chart has any Gardener object.
    ComparedCiphertext,
    Unavailable(String, SkipReason),
    Renderer(&'static str, ProcessError),
    Export(io::Error),
}

impl RenderError {
    /// The error for a path that `tree` lacks, which may be in a submodule that is not checked out.
    pub(crate) fn for_missing_path(tree: &FileTree, path: &str) -> Self {
        let mut parents = path.match_indices('/').map(|(end, _)| &path[..end]);
        match parents.find(|parent| tree.read(parent) == Err(SkipReason::MissingSubmodule)) {
            Some(submodule) => {
                Self::Unavailable(submodule.to_owned(), SkipReason::MissingSubmodule)
            }
            None => Self::Missing(path.to_owned()),
        }
    }

    /// Returns whether the source itself is invalid, so that it cannot have been deployed. The other
    /// errors depend on where and how cpcap runs.
    pub(crate) fn is_defect(&self) -> bool {
        matches!(
            self,
            Self::Missing(_)
                | Self::SecondPattern(_)
                | Self::InvalidYaml(_)
                | Self::NotDeployed(..)
                | Self::Undeployable(_)
                | Self::InvalidObject { .. }
                | Self::ExceededLimit(..)
                | Self::StaleLock(..)
                | Self::InvalidDependency { .. }
                | Self::SeveralKustomizations(_)
                | Self::Renderer(_, ProcessError::Failed(_))
        )
    }

    pub(crate) fn is_not_installed(&self) -> bool {
        matches!(self, Self::Renderer(_, ProcessError::NotInstalled | ProcessError::CannotStart(_)))
    }
}

impl fmt::Display for RenderError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing(path) if is_pattern(path) => {
                write!(f, "`{path}` matches no source, or git ignores what it matches")
            }
            Self::SecondPattern(path) => write!(
                f,
                "`{path}` is a second pattern in `values`, but each release stands for one match of one pattern"
            ),
            Self::Missing(path) => write!(f, "{path} does not exist, or git ignores it"),
            Self::OutsideRepository(path) => {
                write!(f, "`{path}` is absolute or outside the repository")
            }
            Self::Remote(url) => write!(f, "`{url}` is remote; use --allow-remote if you trust it"),
            Self::GeneratedPlugin(path) => write!(
                f,
                "the plugin configuration built from {path} could load remote files; use --allow-remote if you trust it"
            ),
            Self::InvalidYaml(location) => write!(f, "invalid YAML at {location}"),
            Self::UnsupportedFileName(path) => {
                write!(f, "Helm does not support commas or quotes in the file name `{path}`")
            }
            Self::TooManyDependencies => {
                f.write_str("the chart's local dependencies are circular or too numerous")
            }
            Self::StaleLock(lock, dependency) => write!(
                f,
                "{lock} does not match the dependency `{dependency}`; run `helm dependency update`"
            ),
            Self::InvalidDependency { source, message } => {
                write!(f, "`helm dependency build` failed for ./{source}: {message}")
            }
            Self::MissingDependency(dependency) => write!(
                f,
                "the chart has no archive for the dependency `{dependency}`; run `helm dependency build`"
            ),
            Self::SeveralKustomizations(file) => {
                write!(f, "the directory of {file} has more than one kustomization file")
            }
            Self::TooManyDeployerObjects(name) => {
                write!(f, "the {name} objects are circular or too numerous")
            }
            Self::NotDeployed(path, reason) => write!(f, "{path} is needed, but {reason}"),
            Self::Undeployable(message) | Self::InvalidObject { message, .. } => {
                f.write_str(message)
            }
            Self::ExceededLimit(input, Limit::Aliases) => {
                write!(f, "the aliases in {input} expand too far; write the values without them")
            }
            Self::ExceededLimit(input, Limit::Depth) => {
                write!(f, "the YAML in {input} is nested too deeply; remove some levels")
            }
            Self::WithCiphertext(error) => {
                write!(f, "{error}; if encrypted values are the cause, {CLEAR_TEXT_HELP}")
            }
            Self::ComparedCiphertext => {
                write!(f, "a template compares an encrypted value; {CLEAR_TEXT_HELP}")
            }
            Self::Unavailable(path, reason) => {
                write!(f, "cannot read {path}: {reason}; {}", reason.help())
            }
            Self::Renderer(program, error) => {
                let help = match error {
                    ProcessError::TimedOut(_) => "; raise the limit with --render-timeout",
                    ProcessError::TooMuchOutput => "; raise it with --max-file-size",
                    _ => "",
                };
                write!(f, "`{program}` {error}{help}")
            }
            Self::Export(error) => write!(f, "cannot write a temporary file: {error}"),
        }
    }
}

impl std::error::Error for RenderError {}

/// A [`RenderError`] with the source and revision in which it occurred.
#[derive(Debug)]
pub struct SourceError {
    pub source: String,
    /// The file that most likely needs a correction, as reports name it.
    pub file: String,
    pub line: usize,
    pub error: Box<RenderError>,
    pub causes: Option<Box<FailureCauses>>,
}

/// The mistakes in the inputs because of which a source does not render. There is at least one.
#[derive(Debug)]
pub struct FailureCauses {
    pub findings: Vec<Finding>,
    pub sources: Sources,
}

impl fmt::Display for SourceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot load {}: ", self.source)?;
        // Helm's error already names the line of a template.
        if let Some(causes) = &self.causes
            && let first = &causes.findings[0]
            && first.rule != UNRENDERED.name
        {
            write!(f, "{}: {}; ", causes.sources.place_of(first.place), first.message)?;
        }
        write!(f, "{}", self.error)
    }
}

impl std::error::Error for SourceError {}

impl SourceError {
    /// Takes the causes out of an error, for a command that prints them as findings.
    pub fn take_causes(error: &mut CliError) -> Option<Box<FailureCauses>> {
        let CliError::Operation(cause) = error else { return None };
        cause.downcast_mut::<Self>()?.causes.take()
    }
}

/// A source that could not be rendered in one revision.
pub(super) struct SourceFailure {
    /// Equal in both revisions if the source is defined alike.
    pub fingerprint: String,
    /// The file that represents the source.
    pub file: String,
    pub is_head: bool,
    /// Whether the change touches one of its inputs.
    pub is_changed: bool,
    /// The inputs that the change adds or edits.
    pub changed_inputs: Vec<String>,
    /// The inputs that may explain the error.
    pub rendering: Option<Rendering>,
    pub error: RenderError,
}

impl SourceFailure {
    /// Returns the file and line to annotate. A changed input counts more than an unchanged one.
    pub(super) fn locate(&self) -> (&str, usize) {
        let (output, directory) = match &self.error {
            RenderError::InvalidObject { line, .. } => return (&self.file, *line),
            RenderError::Renderer(_, ProcessError::Failed(output))
            | RenderError::InvalidYaml(output) => (output.as_str(), ""),
            RenderError::InvalidDependency { source, message } => {
                (message.as_str(), source.as_str())
            }
            _ => ("", ""),
        };
        let mut suspects = self.changed_inputs.iter().filter(|path| is_within(path, directory));
        // Helm starts a path with the name of the chart, so only the end can be compared.
        let named = suspects.clone().find_map(|path| {
            let (_, rest) = output.split_once(split_path(path).1)?;
            let digits = rest
                .strip_prefix(':')
                .and_then(|rest| rest.split(|next: char| !next.is_ascii_digit()).next());
            Some((path.as_str(), digits.and_then(|digits| digits.parse().ok()).unwrap_or(1)))
        });
        let fallback = if !directory.is_empty()
            && let Some(in_dependency) = suspects.next()
        {
            in_dependency
        } else if self.changed_inputs.contains(&self.file) {
            &self.file
        } else {
            self.changed_inputs.first().unwrap_or(&self.file)
        };
        named.unwrap_or((fallback, 1))
    }
}
