//! Commands that a message advises. They are values, so that they keep the inputs of the current
//! call, and are quoted for the shell in one place.

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::shell::{quote_argument, quote_path_argument};
use crate::source::{STDIN, Source};

/// How an advised command starts in a message.
pub const COMMAND_START: &str = "`cpcap ";

/// A command line. It is displayed in backticks.
#[derive(Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Advice {
    /// The subcommand and its operands.
    words: Vec<String>,
    paths: Vec<String>,
    /// Long names without their dashes, each with its values.
    options: Vec<(String, Vec<String>)>,
}

impl Advice {
    /// Starts a command that does not depend on the current call.
    pub fn new(command: &str) -> Self {
        Self { words: vec![command.to_owned()], paths: Vec::new(), options: Vec::new() }
    }

    /// Advises the `lint` that shows why a file cannot be read.
    pub fn lint_source(source: &Source) -> Self {
        let advice = Self::new("lint");
        if source.has_own_path() { advice.path(source.name()) } else { advice }
    }

    pub fn word(mut self, word: &str) -> Self {
        self.words.push(word.to_owned());
        self
    }

    pub fn path(mut self, path: &str) -> Self {
        self.paths.push(if path == STDIN { "-" } else { path }.to_owned());
        self
    }

    /// Sets an option without a value.
    pub fn flag(self, name: &str) -> Self {
        self.without(name).add_option(name, Vec::new())
    }

    /// Sets an option, and replaces its earlier values.
    pub fn option(self, name: &str, value: &str) -> Self {
        self.without(name).add_option(name, vec![value.to_owned()])
    }

    /// Adds one more occurrence of an option.
    pub fn add_option(mut self, name: &str, values: Vec<String>) -> Self {
        let option = (name.to_owned(), values);
        if !self.options.contains(&option) {
            self.options.push(option);
        }
        self
    }

    pub fn without(mut self, name: &str) -> Self {
        self.options.retain(|(other, _)| other != name);
        self
    }

    /// Selects one profile instead of the paths and profiles of the call. The repository supplies
    /// the objects that refer to it.
    pub fn for_profile(mut self, source: &Source, qualified_name: &str) -> Self {
        self = self.without("profile-name").without("all-profiles");
        if source.has_own_path() {
            self.paths.clear();
            self.options.retain(|(name, values)| name != "with" || *values != [source.name()]);
            return self.path(source.name()).without("profile");
        }
        self.option("profile", qualified_name)
    }

    /// Widens a selection to a file that the call may have read only as context. Without a file,
    /// the whole repository is selected.
    pub fn including(mut self, file: Option<&str>) -> Self {
        let has_profile = self.options.iter().any(|(name, _)| name == "profile");
        match file {
            _ if self.paths.is_empty() && !has_profile => self,
            Some(file) if self.paths.iter().any(|path| Path::new(file).starts_with(path)) => self,
            Some(file) => self.add_option("profile", vec![file.to_owned()]),
            None => {
                self.paths.clear();
                self.without("profile")
            }
        }
    }
}

impl fmt::Display for Advice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<_> = self.words.iter().map(|word| quote_argument(word)).collect();
        write!(f, "{COMMAND_START}{}", words.join(" "))?;
        for path in &self.paths {
            write!(f, " {}", quote_path_argument(path))?;
        }
        for (name, values) in &self.options {
            write!(f, " --{name}")?;
            for value in values {
                // Such a value would be read as the next option.
                let separator = if value.len() > 1 && value.starts_with('-') { '=' } else { ' ' };
                write!(f, "{separator}{}", quote_argument(value))?;
            }
        }
        f.write_str("`")
    }
}

/// The parsed command line, which only the top layer knows.
pub trait CallArguments: fmt::Debug + Send + Sync {
    /// Starts `command` with those of the paths and input options that it accepts.
    fn advise(&self, command: &str, paths: &[PathBuf]) -> Advice;
}

/// The call that is running. The default is that of a library user, and has no arguments.
#[derive(Clone, Debug, Default)]
pub struct Call {
    arguments: Option<Arc<dyn CallArguments>>,
    paths: Arc<[PathBuf]>,
}

impl Call {
    pub fn new(arguments: impl CallArguments + 'static) -> Self {
        Self { arguments: Some(Arc::new(arguments)), paths: Arc::default() }
    }

    /// Sets the operands that the command reads as paths.
    #[must_use]
    pub fn with_paths(&self, paths: &[PathBuf]) -> Self {
        Self { arguments: self.arguments.clone(), paths: paths.into() }
    }

    /// Starts a command that reads the same inputs as this call.
    pub fn advise(&self, command: &str) -> Advice {
        match &self.arguments {
            Some(arguments) => arguments.advise(command, &self.paths),
            None => Advice::new(command),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Advice;

    #[test]
    fn arguments_are_quoted_for_the_shell() {
        let advice = Advice::new("retire")
            .path("-a b.yaml")
            .word("machine-type")
            .word("m5.*")
            .option("notice", "1d")
            .option("notice", "-1d")
            .flag("write");
        assert_eq!(
            advice.to_string(),
            "`cpcap retire machine-type 'm5.*' './-a b.yaml' --notice=-1d --write`"
        );
    }
}
