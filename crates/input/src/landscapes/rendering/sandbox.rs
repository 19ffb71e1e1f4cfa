//! Runs a renderer in a temporary directory that holds plain copies of its inputs and nothing else.

use std::fs;
use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use cpcap_base::progress::count_render;
use cpcap_host::process::{ProcessError, ProcessLimits, capture_group_output, capture_output};
use cpcap_host::{disk, signals};

use crate::landscapes::error::RenderError;
use crate::landscapes::rendering::resolve_path;

/// What a renderer may do.
#[derive(Clone, Copy)]
pub(super) struct SandboxOptions<'o> {
    pub allow_remote: bool,
    pub limits: ProcessLimits,
    /// The value of `PATH`.
    pub search_path: Option<&'o str>,
}

pub(super) struct Sandbox<'s> {
    temporary: &'s Path,
    /// Stands for the root of the repository.
    root: PathBuf,
    options: SandboxOptions<'s>,
}

impl Sandbox<'_> {
    /// Calls `action` with an empty sandbox, and then removes it.
    pub(super) fn enter<T>(
        options: SandboxOptions<'_>,
        action: impl FnOnce(&Sandbox<'_>) -> Result<T, RenderError>,
    ) -> Result<T, RenderError> {
        // The copies may hold secrets, so a termination signal has to wait until they are removed.
        count_render();
        signals::with_signals_deferred(|| {
            let directory = disk::create_private_directory().map_err(RenderError::Export)?;
            let temporary = directory.path();
            action(&Sandbox { temporary, root: temporary.join("source"), options })
        })
    }

    /// Whether a program runs at all. The shim of a version manager may fail like a renderer.
    pub(super) fn can_start(&self, program: &'static str) -> bool {
        let mut command = self.command(program, &["--help"], "");
        self.run(program, command.current_dir(self.temporary)).is_ok()
    }

    /// Returns the location of the copy of `path`.
    pub(super) fn locate(&self, path: &str) -> Result<PathBuf, RenderError> {
        Ok(self.root.join(resolve_path("", path)?))
    }

    /// Returns a location that no input has.
    pub(super) fn private_path(&self, name: &str) -> PathBuf {
        self.temporary.join(name)
    }

    pub(super) fn write(&self, path: &str, bytes: &[u8]) -> Result<(), RenderError> {
        let file = self.locate(path)?;
        fs::create_dir_all(file.parent().unwrap_or(&self.root))
            .and_then(|()| fs::write(&file, bytes))
            .map_err(RenderError::Export)
    }

    /// Prepares `program` to run its `subcommand` for the directory or archive `target`.
    pub(super) fn command(&self, program: &str, subcommand: &[&str], target: &str) -> Command {
        let mut command = Command::new(program);
        // The `./` prevents a path from being parsed as a flag, a URL or a chart reference.
        command.args(subcommand).arg(format!("./{target}")).current_dir(&self.root);
        command.envs(self.options.search_path.map(|path| ("PATH", path)));
        let protocols = if self.options.allow_remote { "https:ssh" } else { "none" };
        command
            .env("HELM_PLUGINS", self.private_path("plugins"))
            .env("KUBECONFIG", self.private_path("kubeconfig"))
            .env("GIT_ALLOW_PROTOCOL", protocols);
        command
    }

    /// Returns the standard output of `command`, which errors call `name`.
    pub(super) fn run(
        &self,
        name: &'static str,
        command: &mut Command,
    ) -> Result<String, RenderError> {
        // For a remote base, ssh may have to ask for a passphrase.
        let output = if self.options.allow_remote && std::io::stdin().is_terminal() {
            capture_output(command, Vec::new(), self.options.limits)
        } else {
            capture_group_output(command, self.options.limits)
        };
        match output {
            Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
            Err(mut error) => {
                if let (ProcessError::Failed(message), Ok(real)) =
                    (&mut error, self.root.canonicalize())
                {
                    *message = message.replace(&*real.to_string_lossy(), ".");
                }
                Err(RenderError::Renderer(name, error))
            }
        }
    }
}
