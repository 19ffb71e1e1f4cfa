//! Implements `--server-dry-run`. Every write has `--dry-run=server`, so nothing is stored.

use std::io::{self, Read as _, Write as _};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Instant;

use cpcap_base::progress::{Count, Step};
use cpcap_base::threads;
use cpcap_compare::plan::{DryRunAnswer, DryRunRequest, DryRunServer, DryRunVerb};
use cpcap_host::Io;
use cpcap_host::process::{ProcessError, stream_output};
use serde_json::Value as Json;

use super::live::{KubectlOptions, Scope, list_get_arguments, reports_absence};
use super::rejection::{classify_failure, list_warnings, shorten_message};
use crate::flags::StoredArgs;

/// A flag on the command line overrides its default in a `kuberc` file.
const COMMON_FLAGS: [&str; 4] =
    ["--dry-run=server", "--filename=-", "--validate=strict", "--output=name"];
const APPLY_FLAGS: [&str; 3] = ["--prune=false", "--selector=", "--force=false"];
/// An error message may quote the whole object twice.
const MAX_STDERR: usize = 16 << 20;
const MAX_STDOUT: u64 = 64 << 20;
/// Up to this many objects are sent one after another.
const MAX_UNBATCHED: usize = 10;
/// A batch shares one time limit, and is sent again object by object unless all of it is accepted.
const BATCH_SIZE: usize = 20;

/// Sends objects through the user's kubectl.
pub struct DryRunClient(KubectlOptions);

impl DryRunClient {
    pub(crate) fn new(args: &StoredArgs, io: &Io<'_>) -> Self {
        Self(KubectlOptions::new(args, io))
    }

    /// Returns the standard output of kubectl.
    fn run(
        &self,
        arguments: Vec<String>,
        input: String,
        stderr: &mut Vec<u8>,
    ) -> Result<Vec<u8>, ProcessError> {
        let mut command = self.0.build_command(arguments);
        let (reader, mut writer) = io::pipe()?;
        command.stdin(reader);
        // A program that stops reading explains why on standard error.
        thread::Builder::new().spawn(move || drop(writer.write_all(input.as_bytes())))?;
        let mut collect = |text: &[u8]| {
            if stderr.len() < MAX_STDERR {
                stderr.extend_from_slice(text);
            }
        };
        let limit = (Instant::now(), self.0.timeout);
        let mut stdout = Vec::new();
        stream_output(&mut command, limit, &mut collect, |output| {
            output.take(MAX_STDOUT).read_to_end(&mut stdout)
        })??;
        Ok(stdout)
    }

    /// Whether one run of kubectl accepts all objects without a warning. Any other result does not
    /// say which object it is about.
    fn accepts_all(&self, requests: &[&DryRunRequest]) -> bool {
        let [first, _, ..] = requests else { return false };
        let manifests: Vec<_> =
            requests.iter().map(|request| request.manifest.to_string()).collect();
        let mut stderr = Vec::new();
        let result = self.run(list_arguments(&first.verb), manifests.join("\n"), &mut stderr);
        list_warnings(&String::from_utf8_lossy(&stderr)).is_empty()
            && result.is_ok_and(|names| {
                String::from_utf8_lossy(&names).lines().count() == requests.len()
            })
    }

    /// `requests` have the same verb. Ends with the first one that gets no answer.
    fn send_batch(
        &self,
        requests: &[&DryRunRequest],
        count_done: &dyn Fn(usize),
    ) -> Vec<DryRunAnswer> {
        if self.accepts_all(requests) {
            count_done(requests.len());
            return requests
                .iter()
                .map(|_| DryRunAnswer::Accepted { warnings: Vec::new() })
                .collect();
        }
        let mut answers = Vec::new();
        for request in requests {
            answers.push(self.send_one(request));
            count_done(1);
            if ends_in_failure(&answers) {
                break;
            }
        }
        answers
    }

    fn send_one(&self, request: &DryRunRequest) -> DryRunAnswer {
        let mut stderr = Vec::new();
        let result =
            self.run(list_arguments(&request.verb), request.manifest.to_string(), &mut stderr);
        let stderr = String::from_utf8_lossy(&stderr);
        match result {
            Ok(_) => DryRunAnswer::Accepted { warnings: list_warnings(&stderr) },
            Err(ProcessError::Failed(_)) => classify_failure(&stderr),
            Err(error) => DryRunAnswer::Failed(describe_error(&error)),
        }
    }
}

impl DryRunServer for DryRunClient {
    fn send(&self, requests: &[&DryRunRequest]) -> Vec<DryRunAnswer> {
        let is_large = requests.len() > MAX_UNBATCHED;
        let size = if is_large { BATCH_SIZE } else { 1 };
        let thread_count = if is_large { threads::MOST } else { 1 };
        let batches: Vec<_> = requests
            .chunk_by(|first, second| first.verb == second.verb)
            .flat_map(|requests| requests.chunks(size))
            .enumerate()
            .collect();
        let step = Step::start("asking the API server");
        let done = AtomicUsize::new(0);
        let count_done = |count| {
            let done = done.fetch_add(count, Ordering::Relaxed) + count;
            step.set_count(Count::Of(done, requests.len()));
        };
        count_done(0);
        // Without a server, each further request would wait for the time limit.
        let first_failure = AtomicUsize::new(usize::MAX);
        let send = |batch: &[(usize, &[&DryRunRequest])]| {
            let (position, requests) = batch[0];
            if position > first_failure.load(Ordering::Relaxed) {
                return Vec::new();
            }
            let answers = self.send_batch(requests, &count_done);
            if ends_in_failure(&answers) {
                first_failure.fetch_min(position, Ordering::Relaxed);
            }
            answers
        };
        let answers = threads::map_batches(&batches, thread_count, 1, send);
        answers.into_iter().take(first_failure.into_inner().saturating_add(1)).flatten().collect()
    }

    fn list(&self, resource: &str, namespace: &str) -> Result<Vec<Json>, String> {
        let arguments = list_get_arguments(&[resource], Scope::Namespace(namespace));
        let mut stderr = Vec::new();
        let result = self.run(arguments, String::new(), &mut stderr);
        let stderr = String::from_utf8_lossy(&stderr);
        match result {
            Ok(stdout) => {
                let list: Json = serde_json::from_slice(&stdout).unwrap_or_default();
                list["items"]
                    .as_array()
                    .cloned()
                    .ok_or_else(|| "kubectl printed no list".to_owned())
            }
            Err(ProcessError::Failed(_)) if reports_absence(&stderr) => Ok(Vec::new()),
            Err(ProcessError::Failed(_)) => Err(shorten_message(&stderr)),
            Err(error) => Err(describe_error(&error)),
        }
    }
}

fn ends_in_failure(answers: &[DryRunAnswer]) -> bool {
    matches!(answers.last(), Some(DryRunAnswer::Failed(_)))
}

fn describe_error(error: &ProcessError) -> String {
    match error {
        ProcessError::TimedOut(_) => {
            format!("kubectl {error}; raise the limit with --live-timeout")
        }
        _ => shorten_message(&format!("kubectl {error}")),
    }
}

fn list_arguments(verb: &DryRunVerb) -> Vec<String> {
    let (name, flags): (&str, &[&str]) = match verb {
        DryRunVerb::Create => ("create", &["--selector="]),
        DryRunVerb::Replace => ("replace", &["--force=false"]),
        DryRunVerb::ClientSideApply | DryRunVerb::ServerSideApply { .. } => ("apply", &APPLY_FLAGS),
    };
    let arguments = [&[name][..], &COMMON_FLAGS, flags].concat();
    let mut arguments: Vec<String> = arguments.into_iter().map(str::to_owned).collect();
    match verb {
        DryRunVerb::Create | DryRunVerb::Replace => {}
        DryRunVerb::ClientSideApply => {
            arguments.extend(["--server-side=false", "--force-conflicts=false"].map(str::to_owned));
        }
        DryRunVerb::ServerSideApply { forces_conflicts, manager } => {
            arguments.push("--server-side".to_owned());
            arguments.push(if *forces_conflicts {
                "--force-conflicts".to_owned()
            } else {
                "--force-conflicts=false".to_owned()
            });
            arguments.extend(manager.iter().map(|name| format!("--field-manager={name}")));
        }
    }
    arguments
}
