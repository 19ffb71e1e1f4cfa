//! Implements `--live` by running `kubectl get`, which only reads.

use std::collections::BTreeSet;
use std::fmt;
use std::io::{self, BufRead as _, BufReader, IsTerminal as _, Read};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use cpcap_analysis::garden::{INFO_NAME, INFO_NAMESPACE};
use cpcap_analysis::landscape::export::{ExportError, ExportReader};
use cpcap_base::listed_profiles::ListedProfiles;
use cpcap_base::model::object::GROUP;
use cpcap_host::Io;
use cpcap_host::process::{ProcessError, stream_output};

use super::relay::StderrRelay;
use crate::flags::StoredArgs;

const DEFAULT_TIMEOUT: u32 = 300;
const SHOOTS: &str = "shoots";
const NAMESPACED_PROFILES: &str = "namespacedcloudprofiles";
/// All but the first two override the defaults of a `kuberc` file that would change the result.
/// `KUBERC=off` would also disable the user's allowlist of credential plugins.
const GET_FLAGS: [&str; 6] = [
    "--output=json",
    "--show-managed-fields",
    "--selector=",
    "--field-selector=",
    "--ignore-not-found=false",
    "--watch=false",
];
/// What kubectl prints on standard output if the context has no credentials.
const USERNAME_PROMPT: &[u8] = b"Please enter Username";

#[derive(Debug)]
pub(super) enum LiveError {
    Kubectl {
        error: ProcessError,
        /// Whether the user has been shown other messages of kubectl.
        has_shown_text: bool,
    },
    NoCredentials,
    Output(ExportError),
}

impl LiveError {
    fn is_forbidden(&self) -> bool {
        matches!(
            self,
            Self::Kubectl { error: ProcessError::Failed(stderr), .. } if stderr.contains("(Forbidden)")
        )
    }

    /// Whether the object or its kind does not exist.
    fn is_absent(&self) -> bool {
        match self {
            Self::Kubectl { error: ProcessError::Failed(stderr), .. } => reports_absence(stderr),
            Self::Output(ExportError::OnlyOtherKinds | ExportError::Empty) => true,
            _ => false,
        }
    }
}

/// Whether kubectl failed because an object or its kind does not exist.
pub(super) fn reports_absence(stderr: &str) -> bool {
    stderr.contains("(NotFound)") || stderr.contains("have a resource type")
}

/// How to run the user's kubectl.
pub(super) struct KubectlOptions {
    context: Option<String>,
    variables: Vec<(&'static str, String)>,
    pub timeout: Duration,
}

impl KubectlOptions {
    pub(super) fn new(args: &StoredArgs, io: &Io<'_>) -> Self {
        Self {
            context: args.kube_context.clone(),
            variables: ["PATH", "HOME", "KUBECONFIG"]
                .into_iter()
                .filter_map(|name| Some((name, (io.env)(name)?)))
                .collect(),
            timeout: Duration::from_secs(args.live_timeout.unwrap_or(DEFAULT_TIMEOUT).into()),
        }
    }

    pub(super) fn build_command(&self, arguments: Vec<String>) -> Command {
        let mut command = Command::new("kubectl");
        command.args(arguments);
        command.args(self.context.iter().map(|name| format!("--context={name}")));
        command.envs(self.variables.iter().cloned());
        command
    }
}

impl fmt::Display for LiveError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("--live: ")?;
        match self {
            Self::Kubectl { error, has_shown_text } => match error {
                ProcessError::TimedOut(_) if *has_shown_text => write!(
                    f,
                    "kubectl {error}; log in first if it asked you to, or raise the limit with \
                     --live-timeout"
                ),
                ProcessError::TimedOut(_) => {
                    write!(f, "kubectl {error}; raise the limit with --live-timeout")
                }
                ProcessError::Failed(message) if message.is_empty() && *has_shown_text => {
                    f.write_str("kubectl failed with the message above")
                }
                ProcessError::Failed(message)
                    if self.is_forbidden() && !message.contains("in the namespace") =>
                {
                    write!(f, "kubectl {error}; select what you may list with --namespace")
                }
                _ => write!(f, "kubectl {error}"),
            },
            Self::NoCredentials => f.write_str(
                "the kubeconfig context has no credentials; select another with --context",
            ),
            Self::Output(error) => write!(f, "cannot use the output of kubectl: {error}"),
        }
    }
}

impl std::error::Error for LiveError {}

/// What a command needs from the cluster.
pub(super) struct LiveQuery<'a> {
    pub needs_shoots: bool,
    /// Whether no flag or setting gives the Gardener version.
    pub needs_version: bool,
    pub manifest_namespaces: BTreeSet<&'a str>,
}

/// How much of the cluster was read.
#[derive(Clone, Default)]
pub(super) struct ClusterCoverage {
    /// The namespaces whose Shoots were read, unless they are all.
    pub namespaces: Option<Vec<String>>,
    pub profiles: ListedProfiles,
}

#[derive(Clone, Copy)]
pub(super) enum Scope<'a> {
    /// The namespace of the kubeconfig context, or none for a cluster-scoped kind.
    Default,
    Namespace(&'a str),
    AllNamespaces,
}

/// The user's kubectl, with one time limit for all calls.
pub(super) struct Kubectl<'a, 'r, 'io> {
    args: &'a StoredArgs,
    reader: &'a mut ExportReader<'r>,
    io: &'a mut Io<'io>,
    started: Instant,
}

impl<'a, 'r, 'io> Kubectl<'a, 'r, 'io> {
    pub(super) fn new(
        args: &'a StoredArgs,
        reader: &'a mut ExportReader<'r>,
        io: &'a mut Io<'io>,
    ) -> Self {
        Self { args, reader, io, started: Instant::now() }
    }

    /// The name of the cluster in reports.
    pub(super) fn cluster_name(&self) -> String {
        match &self.args.kube_context {
            Some(context) => format!("cluster {context}"),
            None => "the cluster".to_owned(),
        }
    }

    /// Reads what the query needs.
    pub(super) fn read(&mut self, query: &LiveQuery<'_>) -> Result<ClusterCoverage, LiveError> {
        let coverage = self.read_profiles_and_shoots(query)?;
        if query.needs_shoots {
            let resource = format!("controllerregistrations.{GROUP}");
            self.get_if_available(&[&resource], Scope::Default);
        }
        // Users may read this ConfigMap only by name.
        if query.needs_version {
            let scope = Scope::Namespace(INFO_NAMESPACE);
            self.get_if_available(&["configmap", INFO_NAME], scope);
        }
        Ok(coverage)
    }

    /// Reads objects that not every garden has, and not every user may read.
    fn get_if_available(&mut self, objects: &[&str], scope: Scope<'_>) {
        match self.get_objects(objects, scope) {
            Err(error) if !error.is_forbidden() && !error.is_absent() => {
                let name = objects.join(" ");
                self.io.complain(&format!("warning: {error}; continuing without {name}"));
            }
            _ => {}
        }
    }

    fn read_profiles_and_shoots(
        &mut self,
        query: &LiveQuery<'_>,
    ) -> Result<ClusterCoverage, LiveError> {
        self.get("cloudprofiles", Scope::Default)?;
        let selected = BTreeSet::from_iter(&self.args.kube_namespaces);
        if !selected.is_empty() {
            for namespace in &selected {
                if query.needs_shoots {
                    self.get(SHOOTS, Scope::Namespace(namespace))?;
                }
                self.get(NAMESPACED_PROFILES, Scope::Namespace(namespace))?;
            }
            let names: Vec<String> = selected.into_iter().cloned().collect();
            let profiles = ListedProfiles::InNamespaces(names.clone());
            return Ok(ClusterCoverage { namespaces: Some(names), profiles });
        }
        let namespaces = if query.needs_shoots { self.get_permitted(SHOOTS, query)? } else { None };
        let profiles = match self.get_permitted(NAMESPACED_PROFILES, query) {
            // A missing NamespacedCloudProfile is also reported with each Shoot that needs it.
            Err(error) if error.is_forbidden() => {
                self.io.complain(
                    "warning: --live: you may not list NamespacedCloudProfiles in all namespaces; \
                     select yours with --namespace",
                );
                ListedProfiles::InNamespaces(Vec::new())
            }
            result => result?.map_or(ListedProfiles::All, ListedProfiles::InNamespaces),
        };
        Ok(ClusterCoverage { namespaces, profiles })
    }

    /// Reads all namespaces, or else those of the context and the manifests that the user may list.
    /// In that case, returns their names.
    fn get_permitted(
        &mut self,
        resource: &str,
        query: &LiveQuery<'_>,
    ) -> Result<Option<Vec<String>>, LiveError> {
        let forbidden = match self.get(resource, Scope::AllNamespaces) {
            Err(error) if error.is_forbidden() => error,
            result => return result.map(|()| None),
        };
        let known = self.reader.namespaces().len();
        let has_default = self.get_unless_forbidden(resource, Scope::Default)?;
        // The objects show which namespace that was.
        let namespaces = self.reader.namespaces().skip(known);
        let mut permitted: BTreeSet<String> = namespaces.map(str::to_owned).collect();
        for namespace in &query.manifest_namespaces {
            if !permitted.contains(*namespace)
                && self.get_unless_forbidden(resource, Scope::Namespace(namespace))?
            {
                permitted.insert((*namespace).to_owned());
            }
        }
        match (permitted.is_empty(), has_default) {
            (true, false) => Err(forbidden),
            (true, true) => Ok(Some(vec!["the namespace of the context".to_owned()])),
            (false, _) => Ok(Some(permitted.into_iter().collect())),
        }
    }

    fn get_unless_forbidden(
        &mut self,
        resource: &str,
        scope: Scope<'_>,
    ) -> Result<bool, LiveError> {
        match self.get(resource, scope) {
            Err(error) if error.is_forbidden() => Ok(false),
            result => result.map(|()| true),
        }
    }

    fn get(&mut self, resource: &str, scope: Scope<'_>) -> Result<(), LiveError> {
        self.get_objects(&[&format!("{resource}.{GROUP}")], scope)
    }

    /// `objects` are a resource, and optionally a name.
    fn get_objects(&mut self, objects: &[&str], scope: Scope<'_>) -> Result<(), LiveError> {
        let options = KubectlOptions::new(self.args, self.io);
        let mut command = options.build_command(list_get_arguments(objects, scope));
        // A credential plugin may ask for a password. Piped input belongs to cpcap.
        command.stdin(if self.io.stderr_terminal && io::stdin().is_terminal() {
            Stdio::inherit()
        } else {
            Stdio::null()
        });
        let mut relay = StderrRelay::new(self.io.stderr);
        let mut asks_for_username = false;
        let consume = |output: &mut dyn Read| {
            let mut output = BufReader::new(output);
            asks_for_username = output.fill_buf()?.starts_with(USERNAME_PROMPT);
            if asks_for_username {
                Err(ExportError::Empty)
            } else {
                self.reader.append(&mut output)
            }
        };
        let limit = (self.started, options.timeout);
        let result = stream_output(&mut command, limit, &mut |text| relay.push(text), consume);
        let stderr = relay.finish();
        let has_shown_text = stderr.has_shown_text;
        if asks_for_username {
            return Err(LiveError::NoCredentials);
        }
        if let Err(ProcessError::Failed(_)) = result {
            return Err(LiveError::Kubectl {
                error: ProcessError::Failed(stderr.errors),
                has_shown_text,
            });
        }
        if !stderr.errors.is_empty() {
            self.io.complain(&format!("warning: kubectl: {}", stderr.errors));
        }
        result
            .map_err(|error| LiveError::Kubectl { error, has_shown_text })?
            .map_err(LiveError::Output)
    }
}

pub(super) fn list_get_arguments(objects: &[&str], scope: Scope<'_>) -> Vec<String> {
    let scope = match scope {
        Scope::Default => None,
        Scope::Namespace(namespace) => Some(format!("--namespace={namespace}")),
        Scope::AllNamespaces => Some("--all-namespaces".to_owned()),
    };
    let words = ["get"].iter().chain(objects).copied().map(str::to_owned);
    words.chain(scope).chain(GET_FLAGS.map(str::to_owned)).collect()
}
