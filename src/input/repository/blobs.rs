//! Reads blobs on demand from long-running `git cat-file` processes.

use std::cell::RefCell;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{ChildStdin, ChildStdout, Stdio};

use crate::host::process::ChildGuard;
use crate::input::repository::git::Repository;

pub(super) struct BlobReader {
    pub repository: Repository,
    /// One process reports sizes and the other contents, so that git never loads an oversized blob.
    processes: RefCell<Option<(BatchProcess, BatchProcess)>>,
}

impl BlobReader {
    pub(crate) fn new(repository: Repository) -> Self {
        Self { repository, processes: RefCell::new(None) }
    }

    /// Returns the contents of a blob, or `None` if it is larger than `limit`.
    pub(crate) fn read(&self, id: &str, limit: u64) -> io::Result<Option<Vec<u8>>> {
        let start = |mode| BatchProcess::start(&self.repository, mode);
        // After an error the processes are not put back, because a response may be half read.
        let (mut sizes, mut contents) = match self.processes.take() {
            Some(processes) => processes,
            None => (start("--batch-check")?, start("--batch")?),
        };
        let mut blob = None;
        if sizes.request(id)? <= limit {
            let size = contents.request(id)?;
            (&mut contents.stdout).take(size).read_to_end(blob.insert(Vec::new()))?;
            contents.stdout.read_exact(&mut [b'\n'])?;
        }
        self.processes.replace(Some((sizes, contents)));
        Ok(blob)
    }
}

struct BatchProcess {
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
    _child: ChildGuard,
}

impl BatchProcess {
    fn start(repository: &Repository, mode: &str) -> io::Result<Self> {
        let mut command = repository.command(&["cat-file", mode]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = ChildGuard(command.spawn()?);
        let pipes = child.0.stdin.take().zip(child.0.stdout.take());
        let (stdin, stdout) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(Self { stdin, stdout: BufReader::new(stdout), _child: child })
    }

    /// Requests an object and returns the size from the response header, `ID blob SIZE`.
    fn request(&mut self, id: &str) -> io::Result<u64> {
        self.stdin.write_all(format!("{id}\n").as_bytes())?;
        let mut header = String::new();
        self.stdout.read_line(&mut header)?;
        let size = header.split_whitespace().nth(2).and_then(|size| size.parse().ok());
        size.ok_or_else(|| io::Error::other(format!("git cannot read object {id}")))
    }
}
