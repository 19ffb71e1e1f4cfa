//! Long-running git processes that answer one request after another, so that the number of
//! processes does not depend on the number of questions.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{ChildStdin, ChildStdout, Command, Stdio};
use std::sync::Mutex;
use std::thread;

use cpcap_base::threads::lock;
use cpcap_host::process::ChildGuard;

const ATTRIBUTES: [&str; 6] = ["check-attr", "--stdin", "-z", "filter", "text", "eol"];
const UNSET: &str = "unset";

/// Builds the git command with the given arguments for one repository.
pub(super) type GitCommand<'a> = &'a dyn Fn(&[&str]) -> Command;

/// The processes of one repository. Each is started when it is first needed.
#[derive(Default)]
pub(super) struct BatchProcesses {
    /// Resolves names and reports sizes, so that git never loads an oversized blob.
    headers: ProcessSlot,
    contents: ProcessSlot,
    attributes: ProcessSlot,
}

/// The attributes by which git converts a file between the repository and the work tree.
pub(super) struct FileAttributes {
    pub has_filter: bool,
    /// Whether the filter may decrypt the file, as any but that of Git LFS does.
    pub is_secret: bool,
    /// `None` if neither `text` nor `eol` decides.
    pub is_text: Option<bool>,
}

struct ObjectHeader {
    id: String,
    size: u64,
}

impl BatchProcesses {
    /// Returns the ID of the object that a revision names, or `None` if there is none.
    pub(super) fn find_object(
        &self,
        git: GitCommand<'_>,
        revision: &str,
    ) -> io::Result<Option<String>> {
        if revision.contains('\n') {
            return Ok(None);
        }
        Ok(self.read_header(git, revision)?.map(|header| header.id))
    }

    /// Returns the contents of a blob, or `None` if it is larger than `limit`.
    pub(super) fn read_blob(
        &self,
        git: GitCommand<'_>,
        id: &str,
        limit: u64,
    ) -> io::Result<Option<Vec<u8>>> {
        let missing = || io::Error::other(format!("git cannot read object {id}"));
        if self.read_header(git, id)?.ok_or_else(missing)?.size > limit {
            return Ok(None);
        }
        self.contents.ask(git, &["cat-file", "--batch"], |process| {
            let header = process.request_object(id)?.ok_or_else(missing)?;
            let mut blob = Vec::new();
            (&mut process.stdout).take(header.size).read_to_end(&mut blob)?;
            process.stdout.read_exact(&mut [0])?;
            Ok(Some(blob))
        })
    }

    /// Returns the attributes of each of `paths`, in the same order.
    pub(super) fn read_attributes(
        &self,
        git: GitCommand<'_>,
        paths: &[&str],
    ) -> io::Result<Vec<FileAttributes>> {
        let request: String = paths.iter().flat_map(|path| [path, "\0"]).collect();
        self.attributes.ask(git, &ATTRIBUTES, |process| {
            let BatchProcess { stdin, stdout, child } = process;
            thread::scope(|scope| {
                // git answers while it reads, and would block once the pipe is full.
                thread::Builder::new()
                    .spawn_scoped(scope, || stdin.write_all(request.as_bytes()))?;
                let answers: io::Result<Vec<_>> =
                    paths.iter().map(|_| read_file_attributes(stdout)).collect();
                if answers.is_err() {
                    drop(child.0.kill());
                }
                answers
            })
        })
    }

    fn read_header(&self, git: GitCommand<'_>, revision: &str) -> io::Result<Option<ObjectHeader>> {
        let args = ["cat-file", "--batch-check"];
        self.headers.ask(git, &args, |process| process.request_object(revision))
    }
}

#[derive(Default)]
struct ProcessSlot(Mutex<Option<BatchProcess>>);

impl ProcessSlot {
    fn ask<T>(
        &self,
        git: GitCommand<'_>,
        args: &[&str],
        exchange: impl FnOnce(&mut BatchProcess) -> io::Result<T>,
    ) -> io::Result<T> {
        let mut slot = lock(&self.0);
        let mut process = match slot.take() {
            Some(process) => process,
            None => BatchProcess::start(git, args)?,
        };
        // After an error the process is not put back, because a response may be half read.
        let answer = exchange(&mut process)?;
        *slot = Some(process);
        Ok(answer)
    }
}

struct BatchProcess {
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
    child: ChildGuard,
}

impl BatchProcess {
    fn start(git: GitCommand<'_>, args: &[&str]) -> io::Result<Self> {
        let mut command = git(args);
        // With `GIT_FLUSH=0`, git would keep its answer until it exits.
        command.env("GIT_FLUSH", "1");
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = ChildGuard(command.spawn()?);
        let pipes = child.0.stdin.take().zip(child.0.stdout.take());
        let (stdin, stdout) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(Self { stdin, stdout: BufReader::new(stdout), child })
    }

    /// `cat-file` answers with `ID TYPE SIZE`, or with `NAME missing`.
    fn request_object(&mut self, name: &str) -> io::Result<Option<ObjectHeader>> {
        self.stdin.write_all(format!("{name}\n").as_bytes())?;
        let mut line = String::new();
        self.stdout.read_line(&mut line)?;
        let fields: Vec<&str> = line.split_whitespace().collect();
        if fields.last() == Some(&"missing") {
            return Ok(None);
        }
        if let [id, _, size] = fields[..]
            && let Ok(size) = size.parse()
        {
            return Ok(Some(ObjectHeader { id: id.to_owned(), size }));
        }
        Err(io::Error::other(format!("git cannot read object {name}")))
    }
}

fn read_file_attributes(output: &mut impl BufRead) -> io::Result<FileAttributes> {
    let filter = read_attribute(output)?.filter(|name| name != UNSET);
    let text = read_attribute(output)?;
    let eol = read_attribute(output)?;
    let is_text = match (text, eol) {
        (Some(text), _) => Some(text != UNSET),
        (None, Some(eol)) if eol != UNSET => Some(true),
        (None, _) => None,
    };
    let has_filter = filter.is_some();
    Ok(FileAttributes { has_filter, is_secret: filter.is_some_and(|name| name != "lfs"), is_text })
}

/// Reads a path, the name of an attribute and its value. Returns `None` if it is unspecified.
fn read_attribute(output: &mut impl BufRead) -> io::Result<Option<String>> {
    output.skip_until(0)?;
    output.skip_until(0)?;
    let mut value = Vec::new();
    output.read_until(0, &mut value)?;
    match value.strip_suffix(b"\0") {
        Some(b"unspecified") => Ok(None),
        Some(value) => Ok(Some(String::from_utf8_lossy(value).into_owned())),
        None => Err(io::Error::other("git cannot read the attributes of the files")),
    }
}
