//! Why cpcap cannot tell what an Application deploys, or how.

use std::fmt;

use crate::landscapes::files::syntax::SyntaxError;

const USE_RENDERED: &str =
    "render the objects in your pipeline, and use `cpcap check --rendered OLD NEW`";

/// Completes a sentence that starts with the Application or ApplicationSet.
#[derive(Clone, Debug)]
pub(super) enum Unknown {
    Field(String),
    /// A generator, or one of its fields.
    Generator(String),
    Expression(String),
    /// Why the evaluation of a Go template fails.
    Template(String),
    /// Why Helm could not be asked to evaluate a Go template.
    Helm(String),
    MissingParameter(String),
    ParameterFile(String),
    /// A file of a git generator that is not valid YAML, and the error.
    ParameterSyntax(String, SyntaxError),
    DuplicateName(String),
    /// A mistake that Argo CD reports too.
    Invalid(&'static str),
    TooLarge,
    RemoteChart(String),
    OtherRepository(String),
    MissingRevision(String),
    Plugin,
    Jsonnet(String),
    SyncOption(String),
    Hook(&'static str),
    JqPath(String),
}

impl Unknown {
    /// Whether Argo CD may fail too, so that not even unmodified manifests count as applied.
    pub(crate) fn may_stop_sync(&self) -> bool {
        matches!(
            self,
            Self::Template(_)
                | Self::MissingParameter(_)
                | Self::ParameterFile(_)
                | Self::ParameterSyntax(..)
                | Self::DuplicateName(_)
                | Self::Invalid(_)
                | Self::TooLarge
        )
    }

    pub(crate) fn help(&self) -> &'static str {
        match self {
            Self::MissingParameter(_)
            | Self::ParameterFile(_)
            | Self::ParameterSyntax(..)
            | Self::DuplicateName(_)
            | Self::Invalid(_) => "correct the mistake",
            Self::OtherRepository(_) => {
                "in a fork or mirror, add the `repoURL` with `git remote add upstream URL`; otherwise use `cpcap check --rendered OLD NEW`"
            }
            Self::Template(_) => "correct the template, or use `cpcap check --rendered OLD NEW`",
            Self::Helm(_) => "make sure that `helm template` can run",
            Self::MissingRevision(_) => "fetch that revision",
            Self::SyncOption(_) | Self::Hook(_) => "remove it, and use `ServerSideApply=true`",
            Self::JqPath(_) => "use `jsonPointers`, or a path without filters",
            _ => USE_RENDERED,
        }
    }
}

impl fmt::Display for Unknown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Field(path) => write!(f, "uses the unsupported field `{path}`"),
            Self::Generator(path) => write!(f, "uses the unsupported `{path}` in a generator"),
            Self::Expression(text) => {
                write!(f, "uses the unsupported expression `{{{{ {text} }}}}`")
            }
            Self::Template(reason) => write!(f, "has a template that fails: {reason}"),
            Self::Helm(reason) => write!(f, "needs Helm for its template functions, but {reason}"),
            Self::MissingParameter(text) => write!(f, "has no parameter for `{{{{ {text} }}}}`"),
            Self::ParameterFile(path) => {
                write!(f, "reads {path}, which is not a map or a list of maps")
            }
            Self::ParameterSyntax(path, error) => write!(f, "reads {path}, which has {error}"),
            Self::DuplicateName(name) => write!(f, "generates the name `{name}` more than once"),
            Self::Invalid(problem) => f.write_str(problem),
            Self::TooLarge => f.write_str("generates too much to check"),
            Self::RemoteChart(name) => write!(f, "installs the remote chart `{name}`"),
            Self::OtherRepository(url) => write!(f, "reads `{url}`, which is not this repository"),
            Self::MissingRevision(name) => {
                write!(f, "reads the revision `{name}`, which this clone does not have")
            }
            Self::Plugin => f.write_str("uses a plugin"),
            Self::Jsonnet(path) => write!(f, "evaluates the Jsonnet file {path}"),
            Self::SyncOption(option) => write!(f, "uses the unsupported sync option `{option}`"),
            Self::Hook(name) => write!(f, "runs a Gardener object as a hook (`{name}`)"),
            Self::JqPath(path) => write!(f, "ignores the unsupported jq path `{path}`"),
        }
    }
}
