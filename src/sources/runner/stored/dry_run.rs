//! Implements `--server-dry-run`. Every request has `--dry-run=server`, so nothing is stored.

use std::io::{self, Read as _, Write as _};
use std::thread;
use std::time::Instant;

use super::live::KubectlOptions;
use super::rejection::{classify_failure, list_warnings, shorten_message};
use crate::host::process::{ProcessError, stream_output};
use crate::host::{CliError, Io};
use crate::ops::diff::{DryRunAnswer, DryRunFailure, DryRunRequest, DryRunVerb};
use crate::sources::flags::StoredArgs;

/// A flag on the command line overrides its default in a `kuberc` file.
const COMMON_FLAGS: [&str; 4] =
    ["--dry-run=server", "--filename=-", "--validate=strict", "--output=name"];
const APPLY_FLAGS: [&str; 3] = ["--prune=false", "--selector=", "--force=false"];
/// An error message may quote the whole object twice.
const MAX_STDERR: usize = 16 << 20;
const MAX_STDOUT: u64 = 1 << 20;

/// Sends objects through the user's kubectl.
pub(crate) struct DryRunClient(KubectlOptions);

impl DryRunClient {
    pub(crate) fn new(args: &StoredArgs, io: &Io<'_>) -> Self {
        Self(KubectlOptions::new(args, io))
    }

    pub(crate) fn send(&self, request: &DryRunRequest) -> DryRunAnswer {
        let mut stderr = Vec::new();
        let result = self.run(request, &mut stderr);
        let stderr = String::from_utf8_lossy(&stderr);
        match result {
            Ok(()) => DryRunAnswer::Accepted { warnings: list_warnings(&stderr) },
            Err(ProcessError::Failed(_)) => classify_failure(&stderr),
            Err(error @ ProcessError::TimedOut(_)) => DryRunAnswer::Failed(format!(
                "kubectl {error}; raise the limit with --live-timeout"
            )),
            Err(error) => DryRunAnswer::Failed(shorten_message(&format!("kubectl {error}"))),
        }
    }

    fn run(&self, request: &DryRunRequest, stderr: &mut Vec<u8>) -> Result<(), ProcessError> {
        let mut command = self.0.build_command(list_arguments(&request.verb));
        let (reader, mut writer) = io::pipe()?;
        command.stdin(reader);
        let manifest = request.manifest.to_string();
        // A program that stops reading explains why on standard error.
        thread::Builder::new().spawn(move || drop(writer.write_all(manifest.as_bytes())))?;
        let mut collect = |text: &[u8]| {
            if stderr.len() < MAX_STDERR {
                stderr.extend_from_slice(text);
            }
        };
        let limit = (Instant::now(), self.0.timeout);
        let result = stream_output(&mut command, limit, &mut collect, |output| {
            io::copy(&mut output.take(MAX_STDOUT), &mut io::sink())
        });
        result??;
        Ok(())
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
            arguments.push(match forces_conflicts {
                true => "--force-conflicts".to_owned(),
                false => "--force-conflicts=false".to_owned(),
            });
            arguments.extend(manager.iter().map(|name| format!("--field-manager={name}")));
        }
    }
    arguments
}

impl From<DryRunFailure> for CliError {
    fn from(failure: DryRunFailure) -> Self {
        let subject = &failure.subject;
        let object = format!("{} {}", subject.kind(), subject.qualified());
        let problem = match failure.is_forbidden {
            true => format!("you may not write {object}, which a dry run requires too"),
            false => format!("there is no answer for {object}"),
        };
        let message = format!("--server-dry-run: {problem}: {}", failure.message);
        Self::operation(io::Error::other(shorten_message(&message)))
    }
}
