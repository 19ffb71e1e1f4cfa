//! The reasons why a file is not a usable export.

use std::{fmt, io};

use cpcap_base::model::object::API_VERSION;
use cpcap_base::source::FilePosition;

use super::{MAX_BYTES, MAX_OBJECT_BYTES, MAX_OBJECTS};

#[derive(Debug)]
pub enum ExportError {
    Io(io::Error),
    Empty,
    /// A compression or archive format other than one layer of gzip.
    Packed(&'static str),
    CorruptGzip(String),
    CompressionRatio,
    Binary {
        line: u32,
    },
    ColorCodes {
        line: u32,
    },
    /// An error message of kubectl.
    Kubectl(String),
    /// A Status object with which the API server refused a request.
    Status {
        line: u32,
        message: String,
    },
    /// Another output format of kubectl.
    OutputFormat(&'static str),
    WebPage,
    LfsPointer,
    Syntax(FilePosition),
    DuplicateKey {
        line: u32,
        key: String,
    },
    NotAnObject {
        line: u32,
    },
    /// A map that has `items`, but also a field that no List has.
    NotAList {
        line: u32,
    },
    MissingField {
        line: u32,
        field: &'static str,
    },
    UnsupportedType {
        line: u32,
    },
    Truncated {
        line: u32,
    },
    /// One page of a longer list.
    Paginated {
        line: u32,
    },
    OnlyOtherKinds,
    TooManyObjects,
    TooLarge,
    ObjectTooLarge {
        line: u32,
    },
}

impl ExportError {
    /// Whether the error can be the result of cutting valid YAML in the wrong place.
    pub(super) fn is_malformed(&self) -> bool {
        matches!(
            self,
            Self::Syntax(_)
                | Self::NotAnObject { .. }
                | Self::NotAList { .. }
                | Self::MissingField { .. }
                | Self::UnsupportedType { .. }
                | Self::Truncated { .. }
        )
    }

    /// Whether a file that was never meant as an export, such as a script, can cause the error.
    pub fn suggests_other_content(&self) -> bool {
        matches!(
            self,
            Self::Binary { .. }
                | Self::ColorCodes { .. }
                | Self::WebPage
                | Self::Syntax(_)
                | Self::DuplicateKey { .. }
                | Self::NotAnObject { .. }
                | Self::OnlyOtherKinds
        )
    }
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const SPLIT: &str = "export and check fewer namespaces at a time";
        const USE_YAML: &str = "use the output of `kubectl get -o yaml`";
        match self {
            Self::Io(error) => write!(f, "{error}"),
            Self::Empty => f.write_str("it is empty, which usually means that kubectl failed"),
            Self::Packed(format) => write!(f, "it is {format}; unpack it first"),
            Self::CorruptGzip(reason) => write!(f, "its gzip data is {reason}"),
            Self::CompressionRatio => f.write_str(
                "it expands far more than a gzip-compressed export does; if you trust it, \
                 decompress it first",
            ),
            Self::Binary { line } => write!(
                f,
                "line {line} is binary data or in an unexpected encoding; save the export as UTF-8"
            ),
            Self::ColorCodes { line } => {
                write!(f, "line {line} contains terminal color codes; export it without colors")
            }
            Self::Kubectl(message) => write!(f, "it contains an error from kubectl: {message}"),
            Self::Status { line, message } => write!(
                f,
                "it contains a failure Status from the API server at line {line}: {message}"
            ),
            Self::OutputFormat(format) => write!(f, "it is {format}; {USE_YAML}"),
            Self::WebPage => f.write_str("it is HTML or XML, such as the error page of a proxy"),
            Self::LfsPointer => f.write_str("it is a Git LFS pointer; run `git lfs pull`"),
            Self::Syntax(FilePosition { line, column, .. }) => {
                write!(f, "invalid YAML or JSON at line {line}, column {column}")
            }
            Self::DuplicateKey { line, key } => write!(f, "duplicate key `{key}` at line {line}"),
            Self::NotAnObject { line } => {
                write!(f, "expected a Kubernetes object or List at line {line}")
            }
            Self::NotAList { line } => write!(
                f,
                "line {line} is not part of a List; remove it, or separate documents with `---`"
            ),
            Self::MissingField { line, field } => {
                write!(f, "the object at line {line} has no `{field}`; {USE_YAML}")
            }
            Self::UnsupportedType { line } => write!(
                f,
                "the object at line {line} is not a CloudProfile, NamespacedCloudProfile or Shoot \
                 of {API_VERSION}"
            ),
            Self::Truncated { line } => {
                write!(f, "it is truncated at line {line}; export it again")
            }
            Self::Paginated { line } => {
                write!(f, "it is one page of a longer list (`continue` at line {line}); {USE_YAML}")
            }
            Self::OnlyOtherKinds => {
                f.write_str("it has objects, but no CloudProfile, NamespacedCloudProfile or Shoot")
            }
            Self::TooManyObjects => write!(f, "it has more than {MAX_OBJECTS} objects; {SPLIT}"),
            Self::TooLarge => write!(
                f,
                "it is larger than {} GiB, or its specs exceed 2 GiB; {SPLIT}",
                MAX_BYTES >> 30
            ),
            Self::ObjectTooLarge { line } => {
                write!(f, "the object at line {line} is larger than {} MiB", MAX_OBJECT_BYTES >> 20)
            }
        }
    }
}

impl std::error::Error for ExportError {}

impl From<io::Error> for ExportError {
    /// Also unwraps the errors that a decoder passes through [`io::Read`].
    fn from(error: io::Error) -> Self {
        error.downcast().unwrap_or_else(Self::Io)
    }
}
