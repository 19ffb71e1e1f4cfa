//! The reasons why a text is not a usable export.

use std::{fmt, io};

use super::{MAX_BYTES, MAX_OBJECT_BYTES, MAX_OBJECTS};
use crate::base::source::FilePosition;

/// How the lines start that kubectl prints when it fails.
const KUBECTL_ERRORS: [&str; 5] = [
    "error: ",
    "Error from server",
    "The connection to the server",
    "Unable to connect to the server",
    "No resources found",
];

#[derive(Debug)]
pub(crate) enum ExportError {
    Io(io::Error),
    Empty,
    /// An error message of kubectl.
    Kubectl(String),
    Table,
    Syntax(FilePosition),
    NotAnObject(FilePosition),
    /// An object without a name or a spec, or of an unsupported API version.
    InvalidObject(FilePosition),
    Truncated,
    /// One page of a longer list.
    Paginated,
    OnlyOtherKinds,
    TooManyObjects,
    TooLarge,
    ObjectTooLarge {
        line: u32,
    },
}

impl ExportError {
    /// Recognizes what kubectl prints instead of objects, or in addition to some of them.
    pub(super) fn from_kubectl_output(text: &str) -> Option<Self> {
        let is_error = |line: &&str| KUBECTL_ERRORS.iter().any(|start| line.starts_with(start));
        if let Some(line) = text.lines().find(is_error) {
            return Some(Self::Kubectl(line.chars().take(300).collect()));
        }
        let header = text.trim_start();
        (header.starts_with("NAME  ") || header.starts_with("NAMESPACE  ")).then_some(Self::Table)
    }
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const SPLIT: &str = "export and check fewer namespaces at a time";
        match self {
            Self::Io(error) => write!(f, "{error}"),
            Self::Empty => f.write_str("it is empty, which usually means that kubectl failed"),
            Self::Kubectl(message) => write!(f, "it contains an error from kubectl: {message}"),
            Self::Table => f.write_str("it is a table; add `-o yaml` to `kubectl get`"),
            Self::Syntax(FilePosition { line, column, .. }) => write!(
                f,
                "invalid YAML or JSON at line {line}, column {column}; the file may be truncated"
            ),
            Self::NotAnObject(FilePosition { line, .. }) => write!(
                f,
                "expected a Kubernetes object or List at line {line}; the file may be truncated"
            ),
            Self::InvalidObject(FilePosition { line, .. }) => write!(
                f,
                "the object at line {line} is not a complete core.gardener.cloud/v1beta1 object; \
                 the file may be truncated"
            ),
            Self::Truncated => f.write_str("the List is truncated; export it again"),
            Self::Paginated => f.write_str("it is one page of a longer list; use `kubectl get`"),
            Self::OnlyOtherKinds => {
                f.write_str("it has objects, but no CloudProfile, NamespacedCloudProfile or Shoot")
            }
            Self::TooManyObjects => write!(f, "it has more than {MAX_OBJECTS} objects; {SPLIT}"),
            Self::TooLarge => write!(
                f,
                "it is larger than {} GiB, or its specs exceed 2 GiB; {SPLIT}",
                MAX_BYTES >> 30
            ),
            Self::ObjectTooLarge { line } => write!(
                f,
                "the object at line {line} is larger than {} MiB",
                MAX_OBJECT_BYTES >> 20
            ),
        }
    }
}

impl std::error::Error for ExportError {}

impl From<io::Error> for ExportError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}
