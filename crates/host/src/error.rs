//! Errors that stop a command.

use std::error::Error;
use std::{fmt, io};

use crate::disk;
use crate::io::{Exit, Io};

/// The result of a command, or of one of its steps.
pub type CliResult<T = Exit> = Result<T, CliError>;

/// An error that stops a command with exit code 2.
#[derive(Debug)]
pub enum CliError {
    /// The arguments are invalid or conflict with each other.
    Usage(String),
    /// The configuration file, the baseline or the feature gates are invalid.
    Config(String),
    /// The input does not contain what the command needs.
    Input(String),
    /// Several objects match, and the user has to choose one.
    Ambiguous { message: String, candidates: Vec<String> },
    /// A file or directory could not be written.
    Write { name: String, source: io::Error },
    /// A library operation or a subprocess failed.
    Operation(Box<dyn Error>),
    /// Writing to stdout failed. This is what `?` turns an [`io::Error`] into.
    Output(io::Error),
}

impl CliError {
    pub fn usage(message: impl Into<String>) -> Self {
        Self::Usage(message.into())
    }

    pub fn input(message: impl Into<String>) -> Self {
        Self::Input(message.into())
    }

    pub fn write(name: impl fmt::Display, source: io::Error) -> Self {
        let name = name.to_string();
        Self::Write { name, source }
    }

    pub fn operation(error: impl Into<Box<dyn Error>>) -> Self {
        Self::Operation(error.into())
    }

    /// Prints the error to stderr.
    pub fn report(&self, io: &mut Io<'_>) {
        io.complain(&self.to_string());
        if let Self::Ambiguous { candidates, .. } = self {
            candidates.iter().for_each(|line| io.print_detail(line));
        }
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(message)
            | Self::Config(message)
            | Self::Input(message)
            | Self::Ambiguous { message, .. } => f.write_str(message),
            Self::Write { name, source } => {
                write!(f, "cannot write {name}: {}", disk::describe_io_error(source))
            }
            Self::Operation(error) => write!(f, "{error}"),
            Self::Output(error) => {
                write!(f, "cannot write the output: {}", disk::describe_io_error(error))
            }
        }
    }
}

impl Error for CliError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Write { source, .. } | Self::Output(source) => Some(source),
            Self::Operation(error) => error.source(),
            Self::Usage(_) | Self::Config(_) | Self::Input(_) | Self::Ambiguous { .. } => None,
        }
    }
}

impl From<io::Error> for CliError {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl From<serde_json::Error> for CliError {
    fn from(error: serde_json::Error) -> Self {
        Self::Output(error.into())
    }
}
