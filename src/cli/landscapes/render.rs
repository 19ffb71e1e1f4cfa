//! Runs `kustomize build` and `helm template` on untrusted input.
//!
//! A renderer runs in a temporary directory that holds plain copies of its inputs and nothing else.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::base::config::file::HelmRelease;
use crate::cli::landscapes::error::RenderError;
use crate::cli::landscapes::helm::{CHART_FILE, RenderInput, chart_inputs};
use crate::cli::landscapes::kustomize::Kustomization;
use crate::cli::landscapes::secrets::{SecretWords, may_hold_secrets};
use crate::cli::process::{ProcessError, ProcessLimits, capture_output};
use crate::cli::repository::{FileTree, is_manifest_name, join_path, split_path};

#[derive(Clone, Debug)]
pub(in crate::cli) struct RenderOptions {
    pub allow_remote: bool,
    pub limits: ProcessLimits,
    /// The value of `PATH`.
    pub search_path: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Renderer {
    Kustomize,
    Helm,
}

/// One invocation of a renderer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RenderJob {
    pub renderer: Renderer,
    /// The kustomization directory or the chart.
    pub target: String,
    /// The file that represents the job in reports.
    pub entry_file: String,
    pub inputs: Vec<RenderInput>,
    flags: Vec<String>,
}

/// Resolves a configured path against the directory of the configuration file.
pub(super) fn resolve_path(directory: &str, path: &str) -> Result<String, RenderError> {
    join_path(directory, path).ok_or_else(|| RenderError::OutsideRepository(path.to_owned()))
}

impl RenderJob {
    pub fn kustomize(
        tree: &FileTree,
        target: String,
        options: &RenderOptions,
    ) -> Result<Self, RenderError> {
        let Some(entry_file) = Kustomization::find(tree, &target) else {
            return Err(RenderError::Missing(resolve_path(
                &target,
                "kustomization.yaml",
            )?));
        };
        let kustomization = Kustomization::scan(tree, &entry_file);
        for problem in kustomization.problems {
            if !(options.allow_remote
                && matches!(
                    problem,
                    RenderError::Remote(_) | RenderError::GeneratedPlugin(_)
                ))
            {
                return Err(problem);
            }
        }
        Ok(Self {
            renderer: Renderer::Kustomize,
            target,
            entry_file,
            inputs: kustomization
                .inputs
                .iter()
                .map(|path| RenderInput::in_place(path))
                .collect(),
            flags: Vec::new(),
        })
    }

    pub fn helm(
        tree: &FileTree,
        directory: &str,
        release: &HelmRelease,
    ) -> Result<Self, RenderError> {
        let target = resolve_path(directory, &release.chart)?;
        let mut inputs = chart_inputs(tree, &target)?;
        let mut entry_file = match tree.contains(&target) {
            true => target.clone(),
            false => resolve_path(&target, CHART_FILE)?,
        };
        let mut flags = vec![
            format!(
                "--name-template={}",
                release.release.as_deref().unwrap_or("release-name")
            ),
            format!(
                "--namespace={}",
                release.namespace.as_deref().unwrap_or("default")
            ),
            "--skip-tests".to_owned(),
            // A values schema can refer to URLs and to files outside the chart.
            "--skip-schema-validation".to_owned(),
        ];
        for values in &release.values {
            let path = resolve_path(directory, values)?;
            // Helm parses the flag as CSV, so a comma would start a second path.
            if path.contains([',', '"', '\n']) {
                return Err(RenderError::UnsupportedFileName(path));
            }
            if !tree.contains(&path) {
                return Err(RenderError::Missing(path));
            }
            flags.push(format!("--values=./{path}"));
            let input = RenderInput::in_place(&path);
            if !inputs.contains(&input) {
                inputs.push(input);
            }
            entry_file = path;
        }
        Ok(Self {
            renderer: Renderer::Helm,
            target,
            entry_file,
            inputs,
            flags,
        })
    }

    /// Returns the rendered manifests.
    pub fn run(&self, tree: &FileTree, options: &RenderOptions) -> Result<String, RenderError> {
        let temporary = tempfile::Builder::new()
            .prefix("cpcap-")
            .tempdir()
            .map_err(RenderError::Export)?;
        let directory = temporary.path().join("source");
        self.export(tree, &directory)?;
        let invoke = |program: &'static str, subcommand: &str| {
            let mut command = Command::new(program);
            // The `./` prevents a path from being parsed as a flag, a URL or a chart reference.
            command
                .arg(subcommand)
                .arg(format!("./{}", self.target))
                .args(&self.flags)
                .current_dir(&directory);
            command.envs(options.search_path.iter().map(|path| ("PATH", path)));
            command
                .env("HELM_PLUGINS", temporary.path().join("plugins"))
                .env("KUBECONFIG", temporary.path().join("kubeconfig"));
            command.env(
                "GIT_ALLOW_PROTOCOL",
                if options.allow_remote {
                    "https:ssh"
                } else {
                    "none"
                },
            );
            capture_output(&mut command, Vec::new(), options.limits)
                .map_err(|error| (program, error))
        };
        let output = match self.renderer {
            Renderer::Helm => invoke("helm", "template"),
            Renderer::Kustomize => match invoke("kustomize", "build") {
                missing @ Err((_, ProcessError::NotInstalled)) => {
                    match invoke("kubectl", "kustomize") {
                        Err((_, ProcessError::NotInstalled)) => missing,
                        output => output,
                    }
                }
                output => output,
            },
        };
        match output {
            Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
            Err((program, mut error)) => {
                if let (ProcessError::Failed(message), Ok(real)) =
                    (&mut error, directory.canonicalize())
                {
                    *message = message.replace(&*real.to_string_lossy(), ".");
                }
                if let ProcessError::Failed(message) = &mut error {
                    *message = self.secret_words(tree).mask(message);
                }
                Err(RenderError::Renderer(program, error))
            }
        }
    }

    /// Returns whether the job may produce a Secret. A packaged chart cannot be inspected.
    pub fn may_hold_secrets(&self, tree: &FileTree) -> bool {
        self.inputs.iter().any(|input| {
            input.path.ends_with(".tgz") || may_hold_secrets(&tree.read_lossy(&input.path))
        })
    }

    fn secret_words(&self, tree: &FileTree) -> SecretWords {
        let mut words = SecretWords::default();
        if !self.may_hold_secrets(tree) {
            return words;
        }
        for RenderInput { path, .. } in &self.inputs {
            let text = tree.read_lossy(path);
            let is_public = match self.renderer {
                Renderer::Helm => {
                    path.ends_with(".md")
                        || path.ends_with(CHART_FILE)
                        || path.split('/').any(|part| part == "templates")
                }
                Renderer::Kustomize => {
                    is_manifest_name(path) && text.contains("kind:") && !may_hold_secrets(&text)
                }
            };
            if !is_public {
                words.add_file(&text);
            }
        }
        for input in &self.inputs {
            words.allow(split_path(&input.path).1);
        }
        words
    }

    fn export(&self, tree: &FileTree, directory: &Path) -> Result<(), RenderError> {
        for RenderInput { path, destination } in &self.inputs {
            let bytes = match tree.contains(path) {
                true => tree
                    .read(path)
                    .map_err(|reason| RenderError::Unavailable(path.clone(), reason))?,
                false => tree
                    .read_ignored(path)
                    .ok_or_else(|| RenderError::OutsideRepository(path.clone()))?,
            };
            let file = directory.join(resolve_path("", destination)?);
            fs::create_dir_all(file.parent().unwrap_or(directory))
                .and_then(|()| fs::write(&file, bytes))
                .map_err(RenderError::Export)?;
        }
        Ok(())
    }
}
