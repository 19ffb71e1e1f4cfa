//! Runs cpcap and git in temporary directories. Shared by all test targets.
#![allow(dead_code, reason = "each test target uses a part")]

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

use snapbox::assert::Action;
use snapbox::data::DataFormat;

/// A directory outside any repository in which `testdata` leads to the samples. In the checkout, a
/// command would take all of them for parts of one repository.
#[cfg(unix)]
pub fn samples() -> PathBuf {
    static DIRECTORY: std::sync::LazyLock<Dir> = std::sync::LazyLock::new(|| {
        let dir = Dir::new();
        std::os::unix::fs::symlink(root().join("testdata"), dir.path().join("testdata")).unwrap();
        dir
    });
    DIRECTORY.path().to_owned()
}

#[cfg(not(unix))]
pub use root as samples;

/// The root of the checkout.
pub fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// Compares `actual` with a checked-in file, or rewrites the file if `CPCAP_UPDATE` is set.
pub fn compare_golden(path: impl AsRef<Path>, actual: &str) -> Result<(), String> {
    let path = root().join(path);
    if fs::read_to_string(&path).is_ok_and(|expected| expected == actual) {
        return Ok(());
    }
    let action = match std::env::var_os("CPCAP_UPDATE") {
        Some(_) => Action::Overwrite,
        None => Action::Verify,
    };
    let expected = snapbox::Data::read_from(&path, Some(DataFormat::Text)).raw();
    snapbox::Assert::new()
        .action(action)
        .try_eq(None, snapbox::Data::text(actual), expected)
        .map_err(|diff| format!("{diff}\nrun the test with CPCAP_UPDATE=1 and review the diff"))
}

/// Like [`compare_golden`], but panics on a difference.
#[track_caller]
pub fn golden(path: impl AsRef<Path>, actual: &str) {
    if let Err(diff) = compare_golden(path, actual) {
        panic!("{diff}");
    }
}

/// The result of a command line.
pub struct Ran {
    pub exit: cpcap::cli::Exit,
    pub stdout: String,
    pub stderr: String,
}

/// A temporary directory that commands run in.
pub struct Dir(tempfile::TempDir);

impl Dir {
    pub fn new() -> Self {
        let parent = std::env::temp_dir().canonicalize().unwrap();
        Self(tempfile::TempDir::with_prefix_in("cpcap-test-", parent).unwrap())
    }

    pub fn with(files: &[(&str, &str)]) -> Self {
        let dir = Self::new();
        for (name, text) in files {
            dir.write(name, text);
        }
        dir
    }

    /// Overwrites a file in place. Truncating it first can make the file system flush to disk, and
    /// tests rewrite the same file thousands of times.
    pub fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        let path = self.path().join(name);
        let contents = contents.as_ref();
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let mut options = fs::OpenOptions::new();
        let mut file = options.write(true).create(true).truncate(false).open(path).unwrap();
        file.write_all(contents).unwrap();
        file.set_len(contents.len() as u64).unwrap();
    }

    pub fn path(&self) -> &Path {
        self.0.path()
    }

    /// Runs a command line in this directory. Panics if the arguments do not parse.
    #[track_caller]
    pub fn run(&self, args: &[&str]) -> Ran {
        self.run_with(args, "", &[])
    }

    /// Runs a command line with standard input and environment variables.
    #[track_caller]
    pub fn run_with(&self, args: &[&str], stdin: &str, env: &[(&str, &str)]) -> Ran {
        run_in(self.path(), args, stdin, env)
    }

    /// Runs a command line whose arguments must not parse.
    #[track_caller]
    pub fn run_invalid(&self, args: &[&str]) -> Ran {
        assert!(find_usage_error(args).is_some(), "{args:?} is a valid command line");
        self.run_unchecked(args)
    }

    /// Runs a command line that need not parse. The caller must check the error message.
    pub fn run_unchecked(&self, args: &[&str]) -> Ran {
        run_unchecked(self.path(), args, "", &[], None)
    }

    /// Runs a command line returned by [`parse_args`].
    pub fn run_parsed(&self, cli: &cpcap::cli::Cli) -> Ran {
        ran(self.path(), &[], &|_| None, None, |io| cpcap::cli::run_parsed(cli, io))
    }
}

/// Parses a command line once for repeated runs.
pub fn parse_args(args: &[&str]) -> cpcap::cli::Cli {
    clap::Parser::try_parse_from(with_program_name(args)).unwrap()
}

/// Runs a command line in a directory, with the clock at a fixed time and no terminal.
#[track_caller]
pub fn run_in(cwd: &Path, args: &[&str], stdin: &str, env: &[(&str, &str)]) -> Ran {
    run_at(cwd, args, stdin, env, None)
}

/// Like [`run_in`], with a terminal of the given width.
#[track_caller]
pub fn run_at(
    cwd: &Path,
    args: &[&str],
    stdin: &str,
    env: &[(&str, &str)],
    width: Option<usize>,
) -> Ran {
    let ran = run_unchecked(cwd, args, stdin, env, width);
    reject_usage_error(args, ran.exit);
    ran
}

/// Keeps a test from passing because its command never ran.
#[track_caller]
fn reject_usage_error(args: &[&str], exit: cpcap::cli::Exit) {
    if exit.code() == 2
        && let Some(error) = find_usage_error(args)
    {
        panic!("{args:?} does not parse; use `run_invalid` if that is intended\n{error}");
    }
}

fn find_usage_error(args: &[&str]) -> Option<clap::Error> {
    let parsed: Result<cpcap::cli::Cli, _> = clap::Parser::try_parse_from(with_program_name(args));
    // The help and the version are errors too.
    parsed.err().filter(clap::Error::use_stderr)
}

/// Like [`run_at`], for tests that compare the whole output or generate arbitrary arguments.
pub fn run_unchecked(
    cwd: &Path,
    args: &[&str],
    stdin: &str,
    env: &[(&str, &str)],
    width: Option<usize>,
) -> Ran {
    let lookup =
        |name: &str| env.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned());
    let args = with_program_name(args).map(Into::into);
    ran(cwd, stdin.as_bytes(), &lookup, width, |io| cpcap::cli::run(args, io))
}

/// Prepends the program name to the arguments.
fn with_program_name<'a>(args: &'a [&str]) -> impl Iterator<Item = &'a str> {
    std::iter::once("cpcap").chain(args.iter().copied())
}

/// Calls `run` in a directory and captures its output.
fn ran(
    cwd: &Path,
    mut stdin: &[u8],
    env: &dyn Fn(&str) -> Option<String>,
    width: Option<usize>,
    run: impl FnOnce(&mut cpcap::cli::Io<'_>) -> cpcap::cli::Exit,
) -> Ran {
    let mut stdout = Vec::new();
    let mut stderr = Vec::new();
    let exit = run(&mut cpcap::cli::Io {
        stdin: &mut stdin,
        stdout: &mut stdout,
        stderr: &mut stderr,
        env,
        cwd: cwd.to_path_buf(),
        now: cpcap_base::model::time::Time::parse("2026-11-27T00:00:00Z").unwrap(),
        stdout_terminal: false,
        stderr_terminal: false,
        width,
    });
    Ran {
        exit,
        stdout: String::from_utf8(stdout).unwrap(),
        stderr: String::from_utf8(stderr).unwrap(),
    }
}

/// Runs a command line with the given stdout and time, and an empty stdin. Returns the exit code
/// and stderr.
#[track_caller]
pub fn run_to(
    cwd: &Path,
    args: &[&str],
    stdout: &mut dyn std::io::Write,
    now: cpcap_base::model::time::Time,
) -> (cpcap::cli::Exit, String) {
    let mut stderr = Vec::new();
    let exit = cpcap::cli::run(
        with_program_name(args).map(Into::into),
        &mut cpcap::cli::Io {
            stdin: &mut std::io::empty(),
            stdout,
            stderr: &mut stderr,
            env: &|_| None,
            cwd: cwd.to_path_buf(),
            now,
            stdout_terminal: false,
            stderr_terminal: false,
            width: None,
        },
    );
    reject_usage_error(args, exit);
    (exit, String::from_utf8(stderr).unwrap())
}

/// Every file below a directory of the checkout, sorted.
pub fn files_below(path: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut open = vec![root().join(path)];
    while let Some(dir) = open.pop() {
        for entry in fs::read_dir(&dir).unwrap_or_else(|error| panic!("{}: {error}", dir.display()))
        {
            let path = entry.unwrap().path();
            if path.is_dir() {
                open.push(path);
            } else {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

/// Every Rust file in the `src` directories of the workspace.
pub fn source_files() -> Vec<PathBuf> {
    let crates = fs::read_dir(root().join("crates")).unwrap();
    let crates = crates.map(|entry| format!("crates/{}/src", entry.unwrap().file_name().display()));
    let mut files: Vec<_> =
        crates.chain(["src".to_owned()]).flat_map(|dir| files_below(&dir)).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "rs"));
    files.sort();
    files
}

/// Runs git with a fixed identity and date, so that commit IDs are reproducible.
pub fn git(cwd: &Path, args: &[&str]) -> String {
    let output = Command::new("git")
        .args(["-c", "user.name=test", "-c", "user.email=test@example.com"])
        // Otherwise, each commit starts another process, and each repository gets sample hooks.
        .args(["-c", "maintenance.auto=false", "-c", "init.templateDir="])
        .args(args)
        .env("GIT_CONFIG_GLOBAL", "/dev/null")
        .env("GIT_CONFIG_NOSYSTEM", "1")
        .env("GIT_AUTHOR_DATE", "2026-11-27T00:00:00Z")
        .env("GIT_COMMITTER_DATE", "2026-11-27T00:00:00Z")
        .current_dir(cwd)
        .output()
        .unwrap();
    assert!(output.status.success(), "git {args:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}
