//! Checks that apply to every kind of page.

use crate::common::{Dir, root, run_in};
use crate::output::browser::page::{assert_quiet, assert_usable, page, page_of};
use crate::output::browser::{Tab, in_tab};

/// A command line for each kind of page.
const KINDS: &[&str] = &[
    "table --format html testdata/examples/valid.yaml testdata/fixtures/maintain/profile.yaml",
    "table --format html testdata/fixtures/artifacts testdata/fixtures/regions --regions",
    "maintain --format html -p testdata/fixtures/maintain/profile.yaml --with testdata/fixtures/maintain/shoots.yaml",
    "maintain --format html testdata/fixtures/maintain --until 2028-01-01",
    "check --format html",
    "diff --format html testdata/fixtures/diff/old.yaml testdata/fixtures/diff/new.yaml --with testdata/fixtures/diff/shoot.yaml",
    "diff --format html testdata/fixtures/maintain/profile.yaml testdata/examples/valid.yaml",
];

/// `KINDS` must cover every command with `--format html`.
#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn every_command_with_html_output_is_covered() {
    use clap::CommandFactory as _;
    let cpcap = cpcap::cli::Cli::command();
    let with_pages = cpcap.get_subcommands().filter(|command| {
        command
            .get_arguments()
            .filter(|arg| arg.get_id() == "format")
            .flat_map(clap::Arg::get_possible_values)
            .any(|value| value.get_name() == "html")
    });
    let names: Vec<&str> = with_pages.map(clap::Command::get_name).collect();
    assert!(!names.is_empty());
    for name in names {
        let known = KINDS.iter().any(|line| line.split(' ').next() == Some(name));
        assert!(known, "the pages of `cpcap {name}` are not tested");
    }
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn pages_are_accessible_and_log_no_errors() {
    let dir = Dir::new();
    in_tab(|tab| {
        for line in KINDS {
            let path = page(&dir, line);
            assert_usable(tab, &path, line);
            assert_quiet(tab, &path, line);
        }
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn pages_are_printable_and_readable_without_scripts() {
    let dir = Dir::new();
    let texts = "[...document.querySelectorAll('h1, h2, th, td, p, main li, dt, dd')].filter(e => \
                 e.checkVisibility()).map(e => e.textContent)";
    in_tab(|tab| {
        for line in KINDS {
            let path = page(&dir, line);
            tab.media("", &[]);
            tab.scripts(false);
            tab.open_file(&path);
            let without = tab.eval(texts);
            assert!(without.as_array().unwrap().len() > 10, "{line}");
            tab.scripts(true);
            tab.open_file(&path);
            // Only a script can open a cell, so it also adds the hint about that.
            let without_hint = texts.replace(" p,", " p:not(.hint),");
            assert_eq!(tab.eval(&without_hint), without, "{line}");
            tab.media("print", &[("prefers-color-scheme", "dark")]);
            assert_eq!(tab.eval(texts), without, "{line}: printed");
            let ground = "getComputedStyle(document.body).backgroundColor";
            assert_eq!(tab.text(ground), "rgb(255, 255, 255)", "{line}: printed");
            let controls = "[...document.querySelectorAll('button, input, select, nav')].filter(e \
                            => e.checkVisibility()).length";
            assert_eq!(tab.eval(controls), 0, "{line}: printed");
            assert_quiet(tab, &path, line);
        }
    });
}

/// Generates a report and returns its pages.
fn report(out: &Dir, cwd: &std::path::Path, paths: &[&str]) -> Vec<std::path::PathBuf> {
    let site = out.path().join("site");
    let args = [&["report", "-o", site.to_str().unwrap()], paths].concat();
    let ran = run_in(cwd, &args, "", &[]);
    let files = std::fs::read_dir(&site).unwrap_or_else(|error| panic!("{error}: {}", ran.stderr));
    let files = files.map(|entry| entry.unwrap().path());
    let mut pages: Vec<_> =
        files.filter(|path| path.extension().is_some_and(|end| end == "html")).collect();
    pages.sort();
    pages
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn report_pages_are_accessible_and_linked_from_the_index() {
    let out = Dir::new();
    let pages = report(
        &out,
        &crate::common::samples(),
        &["testdata/examples", "testdata/fixtures/maintain"],
    );
    assert_eq!(pages.len(), 5, "{pages:?}");
    in_tab(|tab| {
        for path in &pages {
            assert_usable(tab, path, &path.display().to_string());
            assert_quiet(tab, path, &path.display().to_string());
            tab.requests.clear();
        }
        tab.open_file(&out.path().join("site/index.html"));
        let links = tab.eval("[...document.querySelectorAll('main table a')].map(a => a.href)");
        let links: Vec<String> = serde_json::from_value(links).unwrap();
        let known = pages.iter().map(|path| format!("file://{}", path.display()));
        let known: Vec<String> = known.filter(|page| !page.ends_with("index.html")).collect();
        let mut pages: Vec<&str> =
            links.iter().map(|link| link.split('#').next().unwrap()).collect();
        pages.sort_unstable();
        pages.dedup();
        assert_eq!(pages, known);
        let calendars = links.iter().filter(|link| {
            tab.open(link);
            tab.eval("document.querySelector('.cal-chart .cal-word') !== null") == true
        });
        // One profile cannot be decoded, and another has an ambiguous parent.
        assert_eq!(calendars.count(), 2, "{links:?}");
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn the_path_of_an_unreadable_input_fits_a_small_screen() {
    let profile = std::fs::read_to_string(root().join("testdata/examples/valid.yaml")).unwrap();
    let broken = format!("{}.yaml", "long".repeat(40));
    let dir = Dir::with(&[("profile.yaml", &profile), (&broken, &format!("{profile}\n]"))]);
    let out = Dir::new();
    report(&out, dir.path(), &["."]);
    in_tab(|tab| {
        assert_usable(tab, &out.path().join("site/index.html"), "index");
        assert!(tab.text("document.querySelector('main').innerText").contains(&broken));
    });
}

/// Long paths and reasons do not push the numbers of an index out of view.
#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn an_index_fits_a_window() {
    let dir = Dir::new();
    let text = std::fs::read_to_string(root().join("testdata/examples/valid.yaml")).unwrap();
    let long = "landscapes/production/europe/gardens/first/profiles/with-a-long-name";
    dir.write(&format!("{long}/a.yaml"), &text);
    let foreign = text.replacen("type: local", "type: other", 1);
    dir.write(&format!("{long}/b.yaml"), foreign);
    report(&dir, dir.path(), &["landscapes"]);
    in_tab(|tab| {
        tab.size(1280, 800);
        tab.open_file(&dir.path().join("site/index.html"));
        let wide = "(() => { const box = document.querySelector('.scroll'); \
                    return box.scrollWidth - box.clientWidth; })()";
        assert_eq!(tab.eval(wide), 0);
    });
}

/// Strings that would execute or render as markup if they were not escaped.
const HOSTILE: &[&str] = &[
    "<img src=x onerror=\"window.hacked = 1\">",
    "</script><script>window.hacked = 1</script>",
    "\"'`+(window.hacked = 1)+`&lt;&#x3c;",
    "\u{202e}desrever\u{2066}",
    "<!--<script>",
    "</style></title></textarea>",
];

/// Returns a profile and a Shoot that use these strings for every name.
fn hostile() -> Dir {
    let long = "x<b>".repeat(2_500);
    let names: Vec<&str> = HOSTILE.iter().copied().chain([long.as_str()]).collect();
    let quoted = |text: &str| serde_json::to_string(text).unwrap();
    let list = |line: &dyn Fn(usize, &str) -> String| -> String {
        let names = names.iter().enumerate();
        names.map(|(at, name)| line(at, &quoted(name))).collect()
    };
    let types = list(&|at, name| {
        let architecture = ["amd64", "arm64"][at % 2];
        format!(
            "  - name: {name}\n    cpu: \"2\"\n    gpu: \"0\"\n    memory: 4Gi\n    architecture: \
             {architecture}\n"
        )
    });
    let images = list(&|at, name| {
        format!(
            "  - name: {name}\n    versions:\n    - version: 1.{at}.0\n      architectures: \
             [amd64]\n    - version: {name}\n      expirationDate: 2027-01-0{at}T00:00:00Z\n",
            at = at + 1
        )
    });
    let versions = list(&|at, name| {
        format!(
            "    - version: {name}\n      classification: {name}\n    - version: 1.3{at}.1\n      \
             expirationDate: 2027-02-0{}T00:00:00Z\n",
            at + 1
        )
    });
    let regions = list(&|_, name| format!("  - name: {name}\n    zones:\n    - name: {name}\n"));
    let name = quoted(HOSTILE[0]);
    let profile = |versions: &str, types: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata:\n  name: \
             {name}\nspec:\n  type: {name}\n  kubernetes:\n    versions:\n{versions}  \
             machineImages:\n{images}  machineTypes:\n{types}  regions:\n{regions}"
        )
    };
    let shoot = format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: {name}, \
         namespace: {name}}}\nspec:\n  cloudProfile: {{name: {name}}}\n  region: {name}\n  \
         kubernetes: {{version: 1.30.1}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n  \
         provider:\n    type: {name}\n    workers:\n    - name: \
         {name}\n      machine: {{type: {name}, image: {{name: {name}, version: {name}}}}}\n      \
         minimum: 1\n      maximum: 2\n"
    );
    Dir::with(&[
        ("<b>profile.yaml", &profile(&versions, &types)),
        ("shoot.yaml", &shoot),
        ("none/a.yaml", "{apiVersion: v1, kind: ConfigMap}"),
        ("old/profile.yaml", &profile(&versions, &types)),
        (
            "new/profile.yaml",
            &profile(&versions.replace("1.3", "1.2"), &types.replace("amd64", "arm64")),
        ),
    ])
}

/// Only an export gets answers for such names. With `-p`, the page shows the profile's error instead.
const HOSTILE_KINDS: &[&[&str]] = &[
    &["table", "--format", "html", "none", "--stored", "<b>profile.yaml"],
    &["table", "--format", "html", "none", "--stored", "<b>profile.yaml", "--by", "image"],
    &["maintain", "--format", "html", "shoot.yaml", "--stored", "<b>profile.yaml", "--explain"],
    &["maintain", "--format", "html", "-p", "<b>profile.yaml", "--with", "shoot.yaml"],
    &["maintain", "--format", "html", "shoot.yaml", "-p", "<b>profile.yaml", "--explain"],
    &["diff", "--format", "html", "old", "new", "--with", "shoot.yaml", "--expand"],
];

/// Expands every collapsible element.
fn touch(tab: &mut Tab<'_>) {
    tab.eval(
        "(() => { for (const e of document.querySelectorAll('td, summary, button, \
         input[type=checkbox]')) { e.click(); document.querySelector('dialog[open]')?.close(); } })()",
    );
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn untrusted_names_are_rendered_as_text() {
    let dir = hostile();
    let out = Dir::new();
    in_tab(|tab| {
        for args in HOSTILE_KINDS {
            let path = page_of(&out, dir.path(), args);
            let label = format!("{args:?}");
            tab.open_file(&path);
            let before = tab.eval("document.querySelectorAll('script, style').length");
            touch(tab);
            assert_eq!(tab.eval("window.hacked ?? null"), serde_json::Value::Null, "{label}");
            assert_eq!(before, 3, "{label}");
            let strange = "document.querySelectorAll('img, b:not([class]) b, textarea, iframe, \
                           object, embed, [style], [onerror], [onclick]').length";
            assert_eq!(tab.eval(strange), 0, "{label}");
            let text = tab.text("document.body.textContent");
            let names = ["<img src=x onerror=", "</script><script>", "x<b>x<b>x<b>"];
            let shown = if args.contains(&"-p") { &names[..1] } else { &names };
            for name in shown {
                assert!(text.contains(name), "{label}: {name}");
            }
            assert!(!text.contains('\u{202e}'), "{label}");
            assert_quiet(tab, &path, &label);
        }
        tab.requests.clear();
        for path in report(&out, dir.path(), &["<b>profile.yaml", "shoot.yaml"]) {
            let label = path.display().to_string();
            tab.open_file(&path);
            touch(tab);
            assert_eq!(tab.eval("window.hacked ?? null"), serde_json::Value::Null, "{label}");
            assert_eq!(tab.eval("document.images.length"), 0, "{label}");
            assert_quiet(tab, &path, &label);
            tab.requests.clear();
        }
    });
}
