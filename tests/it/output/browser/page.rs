//! Generates pages and provides shared assertions.

use std::path::{Path, PathBuf};

use crate::common::{Dir, run_in, samples};
use crate::output::browser::Tab;
use crate::output::browser::axe::assert_accessible;

/// Runs a command on the samples and saves its page. `check` gets its own repository.
pub fn page(dir: &Dir, args: &str) -> PathBuf {
    let args: Vec<&str> = args.split_whitespace().collect();
    match args[0] {
        "check" => page_of(dir, crate::commands::check::rejected_change().path(), &args),
        _ => page_of(dir, &samples(), &args),
    }
}

/// Runs a command in the given directory and saves its page.
pub fn page_of(dir: &Dir, cwd: &Path, args: &[&str]) -> PathBuf {
    let ran = run_in(cwd, args, "", &[]);
    assert!(ran.stdout.starts_with("<!DOCTYPE html>"), "{args:?}: {}", ran.stderr);
    dir.write("page.html", &ran.stdout);
    dir.path().join("page.html")
}

/// Asserts that there were no errors, policy violations or additional requests.
#[track_caller]
pub fn assert_quiet(tab: &Tab<'_>, path: &Path, label: &str) {
    assert_eq!(tab.complaints, [""; 0], "{label}");
    let own = format!("file://{}", path.display());
    let own = |url: &&String| url.split('#').next() == Some(&own);
    let others: Vec<&String> = tab.requests.iter().filter(|url| !own(url)).collect();
    assert!(others.is_empty(), "{label} asks for {others:?}");
}

/// Asserts accessibility in both themes and on a small screen.
#[track_caller]
pub fn assert_usable(tab: &mut Tab<'_>, path: &Path, label: &str) {
    for scheme in ["light", "dark"] {
        tab.media("", &[("prefers-color-scheme", scheme), ("prefers-reduced-motion", "reduce")]);
        tab.open_file(path);
        assert_accessible(tab, &format!("{label}, {scheme}"));
    }
    tab.size(400, 700);
    let width = "document.documentElement.scrollWidth";
    assert!(
        tab.eval(width).as_u64().unwrap() <= 400,
        "{label} is {} wide on a small screen",
        tab.eval(width)
    );
    tab.size(1280, 800);
}
