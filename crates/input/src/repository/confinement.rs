//! Keeps the paths that a pull request controls inside the checkout.

use std::fmt;
use std::path::{Component, Path, PathBuf};

use cpcap_host::paths::{find_checkout_root, normalize_path};

/// The maximum number of symbolic links in one path, as on Linux.
const MAX_LINKS: usize = 40;

/// Why a path must not be read or written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfinementError {
    Outside,
    LinkLeavesRepository,
}

impl fmt::Display for ConfinementError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Outside => "it is outside the repository; pass it on the command line instead",
            Self::LinkLeavesRepository => {
                "a symbolic link leads out of the repository; if you trust its target, pass that \
                 on the command line"
            }
        })
    }
}

impl std::error::Error for ConfinementError {}

/// The git checkout that contains the working directory. Outside a checkout, every path is allowed.
pub struct Confinement {
    /// The root as the working directory spells it, and with symbolic links resolved.
    roots: Option<[PathBuf; 2]>,
}

impl Confinement {
    pub fn new(cwd: &Path) -> Self {
        find_checkout_root(cwd).map_or(Self { roots: None }, Self::at)
    }

    pub fn at(root: &Path) -> Self {
        Self { roots: Some([normalize_path(root), resolve_links(root, &mut |_| {})]) }
    }

    /// Fails if a symbolic link in the checkout takes the absolute `path` out of it. A path that the
    /// user spelled out can be anywhere. The file need not exist.
    pub fn check(&self, path: &Path) -> Result<(), ConfinementError> {
        let Some([_, root]) = &self.roots else {
            return Ok(());
        };
        let mut has_link = false;
        let real = resolve_links(path, &mut |link| has_link |= link.starts_with(root));
        if has_link && !is_in_work_tree(&real, root) {
            Err(ConfinementError::LinkLeavesRepository)
        } else {
            Ok(())
        }
    }

    /// Like `check`, for a path from a file in the checkout, which must not name the outside either.
    pub fn require_inside(&self, path: &Path) -> Result<(), ConfinementError> {
        match &self.roots {
            Some([root, _]) if !is_in_work_tree(&normalize_path(path), root) => {
                Err(ConfinementError::Outside)
            }
            _ => self.check(path),
        }
    }
}

/// `.git` does not count, because CI systems keep their access token there.
fn is_in_work_tree(path: &Path, root: &Path) -> bool {
    path.strip_prefix(root)
        .is_ok_and(|path| !path.iter().any(|part| part.eq_ignore_ascii_case(".git")))
}

/// Resolves the links in `path`, including broken ones, and passes the location of each to `visit`.
fn resolve_links(path: &Path, visit: &mut dyn FnMut(&Path)) -> PathBuf {
    let mut real = PathBuf::new();
    let mut pending = path.to_owned();
    let mut links = 0;
    loop {
        let mut parts = pending.components();
        let Some(part) = parts.next() else {
            return real;
        };
        let mut rest = parts.as_path().to_owned();
        match part {
            Component::CurDir => {}
            Component::ParentDir => drop(real.pop()),
            part => real.push(part),
        }
        if links <= MAX_LINKS
            && let Ok(target) = real.read_link()
        {
            visit(&real);
            real.pop();
            rest = target.join(rest);
            links += 1;
        }
        pending = rest;
    }
}
