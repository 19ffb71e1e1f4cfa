//! Implements `--live` by running `kubectl get`, which only reads.

use std::collections::BTreeSet;
use std::fmt;
use std::process::Command;
use std::time::{Duration, Instant};

use crate::analysis::landscape::export::{ExportError, ExportReader};
use crate::base::model::object::GROUP;
use crate::cli::flags::StoredArgs;
use crate::cli::process::{ProcessError, stream_output};

const DEFAULT_TIMEOUT: u32 = 300;
const NAMESPACED_RESOURCES: [&str; 2] = ["shoots", "namespacedcloudprofiles"];

#[derive(Debug)]
pub(super) enum LiveError {
    Kubectl(ProcessError),
    Output(ExportError),
}

impl LiveError {
    fn is_forbidden(&self) -> bool {
        matches!(self, Self::Kubectl(ProcessError::Failed(stderr)) if stderr.contains("(Forbidden)"))
    }
}

impl fmt::Display for LiveError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kubectl(error @ ProcessError::TimedOut(_)) => {
                write!(
                    f,
                    "--live: kubectl {error}; raise the limit with --live-timeout"
                )
            }
            Self::Kubectl(error) if self.is_forbidden() => {
                write!(
                    f,
                    "--live: kubectl {error}; select what you may list with --namespace"
                )
            }
            Self::Kubectl(error) => write!(f, "--live: kubectl {error}"),
            Self::Output(error) => write!(f, "--live: cannot use the output of kubectl: {error}"),
        }
    }
}

impl std::error::Error for LiveError {}

/// The user's kubectl, with one time limit for all calls.
pub(super) struct Kubectl<'a> {
    args: &'a StoredArgs,
    env: &'a dyn Fn(&str) -> Option<String>,
    started: Instant,
}

impl<'a> Kubectl<'a> {
    pub(crate) fn new(args: &'a StoredArgs, env: &'a dyn Fn(&str) -> Option<String>) -> Self {
        let started = Instant::now();
        Self { args, env, started }
    }

    /// The name of the cluster in reports.
    pub(crate) fn cluster_name(&self) -> String {
        match &self.args.kube_context {
            Some(context) => format!("cluster {context}"),
            None => "the cluster".to_owned(),
        }
    }

    /// Reads the three kinds. Returns the namespaces that were read, unless they are all.
    ///
    /// A user who may not list all namespaces gets those of `manifest_namespaces` that are allowed.
    pub(crate) fn read(
        &self,
        manifest_namespaces: &BTreeSet<&str>,
        reader: &mut ExportReader<'_>,
    ) -> Result<Option<Vec<String>>, LiveError> {
        self.get("cloudprofiles", None, reader)?;
        let selected = &self.args.kube_namespaces;
        if !selected.is_empty() {
            let selected = BTreeSet::from_iter(selected);
            for namespace in &selected {
                for resource in NAMESPACED_RESOURCES {
                    self.get(resource, Some(&format!("--namespace={namespace}")), reader)?;
                }
            }
            return Ok(Some(selected.into_iter().cloned().collect()));
        }
        let mut readable: Option<Vec<String>> = None;
        for resource in NAMESPACED_RESOURCES {
            let forbidden = match self.get(resource, Some("--all-namespaces"), reader) {
                Err(error) if error.is_forbidden() => error,
                result => {
                    result?;
                    continue;
                }
            };
            let mut allowed = Vec::new();
            for namespace in manifest_namespaces {
                match self.get(resource, Some(&format!("--namespace={namespace}")), reader) {
                    Ok(()) => allowed.push((*namespace).to_owned()),
                    Err(error) if error.is_forbidden() => {}
                    Err(error) => return Err(error),
                }
            }
            // A missing NamespacedCloudProfile is reported with each Shoot that needs it.
            if allowed.is_empty() && resource == "shoots" {
                return Err(forbidden);
            }
            if resource == "shoots" {
                readable = Some(allowed);
            }
        }
        Ok(readable)
    }

    fn get(
        &self,
        resource: &str,
        scope: Option<&str>,
        reader: &mut ExportReader<'_>,
    ) -> Result<(), LiveError> {
        let mut command = Command::new("kubectl");
        command
            .args(["get", &format!("{resource}.{GROUP}")])
            .args(scope)
            .args(["--output=json", "--show-managed-fields"]);
        if let Some(context) = &self.args.kube_context {
            command.arg(format!("--context={context}"));
        }
        for name in ["PATH", "HOME", "KUBECONFIG"] {
            command.envs((self.env)(name).map(|value| (name, value)));
        }
        let timeout = Duration::from_secs(self.args.live_timeout.unwrap_or(DEFAULT_TIMEOUT).into());
        stream_output(&mut command, (self.started, timeout), |output| {
            reader.append(output)
        })
        .map_err(LiveError::Kubectl)?
        .map_err(LiveError::Output)
    }
}
