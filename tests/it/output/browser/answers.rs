//! The panel of each cell, and each total, agree with `match --region`.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::common::{Dir, root};
use crate::output::browser::page::page_of;
use crate::output::browser::{Tab, in_tab};

const REGIONS: [&str; 5] = ["eu-west-1", "eu-central-1", "us-east-1", "us-west-2", "ap-south-1"];

/// The file of each profile on the page, and its number of machine types.
const PROFILES: &[(&str, usize)] = &[("aws.yaml", 5), ("project.yaml", 6)];

const PROJECT: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: shop, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
  machineTypes:
  - {name: own, cpu: '2', gpu: '0', memory: 8Gi, capabilities: {architecture: [arm64]}}
  machineImages:
  - name: gardenlinux
    versions: [{version: 2.0.0, expirationDate: '2099-01-01T00:00:00Z'}]
";

/// Adds a project, and every other reason why a pair does not run, to a profile with regional gaps.
pub(super) fn profiles() -> Dir {
    let mut text =
        std::fs::read_to_string(root().join("testdata/fixtures/regions/aws.yaml")).unwrap();
    for (old, new) in [
        (
            "  - {name: us-west-2}\n",
            "  - {name: us-west-2, zones: [{name: a, unavailableMachineTypes: [m4.large]}]}\n",
        ),
        (
            "  machineTypes:\n",
            "  machineTypes:\n  - {name: old, cpu: '2', gpu: '0', memory: 8Gi, usable: false, \
             capabilities: {architecture: [amd64]}}\n  - {name: c7g.large, cpu: '2', gpu: '0', \
             memory: 4Gi, capabilities: {architecture: [amd64]}}\n",
        ),
        ("{version: 2.0.0, ", "{version: 2.0.0, expirationDate: '2026-01-01T00:00:00Z', "),
        ("{version: 2.1.0, ", "{version: 2.1.0, kubeletVersionConstraint: '< 1.30', "),
    ] {
        assert!(text.contains(old), "{old}");
        text = text.replacen(old, new, 1);
    }
    Dir::with(&[("aws.yaml", &text), ("project.yaml", PROJECT)])
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct ShownCell {
    machine: String,
    image: String,
    /// Empty in a table by image.
    version: String,
    row_total: String,
    column_total: String,
    /// `None` if the cell has no panel.
    panel: Option<Panel>,
}

#[derive(Debug, Deserialize)]
struct Panel {
    heading: String,
    verdict: String,
    lifecycle: String,
    images: Vec<String>,
}

/// Opens every cell of the compatibility table of each profile.
const CELLS: &str = r"[...document.querySelectorAll('table.sheet:is([data-kind=versions], [data-kind=flavors], [data-kind=images])')].map(table => {
    const groups = [...table.querySelectorAll('.group')].flatMap(cell => Array(cell.colSpan).fill(cell.textContent));
    const names = [...table.tHead.querySelectorAll('.names')].map(name => name.textContent);
    const dialog = document.querySelector('dialog');
    return [...table.tBodies[0].rows].flatMap(row => names.map((name, at) => {
        const fromEnd = (line) => [...line.cells].at(at - names.length);
        fromEnd(row).click();
        const panel = dialog.open ? {
            heading: dialog.querySelector('h2').textContent,
            verdict: dialog.querySelector('.part p').textContent,
            lifecycle: (dialog.querySelector('summary') ?? dialog.querySelector('.part > p:last-child')).textContent,
            images: [...dialog.querySelectorAll('details td')].map(cell => cell.textContent),
        } : null;
        dialog.close();
        return {
            machine: row.querySelector('.names').textContent,
            image: groups[at] ?? name,
            version: groups.length ? name : '',
            rowTotal: row.querySelector('.count').textContent,
            columnTotal: fromEnd(table.tFoot.rows[0]).textContent,
            panel,
        };
    }));
})";

/// Returns the cells of each profile in a region.
fn read_cells(tab: &mut Tab<'_>, region: &str) -> Vec<Vec<ShownCell>> {
    // One script, so that a closed panel cannot go back in the history between the two steps.
    let script = format!(
        "(() => {{ const form = document.querySelector('form'); form.each.checked = true; \
         form.region.value = {region:?}; form.dispatchEvent(new Event('input')); return {CELLS}; }})()"
    );
    let tables: Vec<Vec<ShownCell>> = serde_json::from_value(tab.eval(&script)).unwrap();
    assert_eq!(tables.len(), PROFILES.len());
    tables
}

/// What `match` prints for a pair, on one line and without backticks.
struct Matched {
    text: String,
    /// The part after the names of the pair, which starts with a symbol.
    verdict: String,
}

impl Matched {
    fn new(dir: &Dir, file: &str, region: &str, cell: &ShownCell, flags: &[&str]) -> Self {
        let mut args =
            vec!["match", "-p", file, "-r", region, "-m", &cell.machine, "-i", &cell.image];
        if file != "aws.yaml" {
            args.extend(["--with", "aws.yaml"]);
        }
        if !cell.version.is_empty() {
            args.extend(["--version", &cell.version]);
        }
        let output = dir.run(&[&args, flags].concat()).stdout;
        let text = output.replace('`', "").split_whitespace().collect::<Vec<_>>().join(" ");
        let verdict =
            [format!("{} × {}: ", cell.machine, cell.image), format!("{}: ", cell.machine)]
                .iter()
                .find_map(|names| Some(text.split_once(names)?.1.to_owned()));
        Self { verdict: verdict.unwrap_or_else(|| panic!("{args:?}: {output}")), text }
    }

    fn runs(&self) -> bool {
        self.verdict.starts_with('✓')
    }
}

#[track_caller]
fn assert_panel_agrees(cell: &ShownCell, region: &str, short: &Matched, explained: &Matched) {
    let ShownCell { machine, image, version, .. } = cell;
    let panel = cell.panel.as_ref().unwrap();
    let context = format!("{cell:?}\n{}\n{}", short.text, explained.text);
    assert_eq!(panel.heading, format!("{machine} × {image} {version} in {region}"));
    // For an expired version without a provider image, either reason can come first.
    let symbols = [&panel.verdict, &short.verdict].map(|text| text.chars().next().unwrap());
    let is_expired_gap = symbols == ['✗', '–'] && explained.text.contains("no provider image");
    assert!(symbols[0] == symbols[1] || is_expired_gap, "{context}");
    if short.verdict.contains("not usable") {
        assert!(panel.verdict.contains("Not usable"), "{context}");
        return;
    }
    let flavor = short
        .verdict
        .split_once("gets the flavor ")
        .and_then(|(_, rest)| Some(rest.split_once(&format!(" of {version}"))?.0));
    let shown = panel.verdict.split_once("Gets the flavor ");
    assert_eq!(shown.and_then(|(_, rest)| rest.split([',', '.']).next()), flavor, "{context}");
    let lifecycle = panel.lifecycle.strip_prefix(&format!("{image} {version}: ")).unwrap();
    assert!(explained.text.contains(&format!("{version} {lifecycle}")), "{context}");
    let place = format!("{version} in {region}: ");
    assert_eq!(panel.images.len(), explained.text.matches(&place).count(), "{context}");
    for text in &panel.images {
        let text = text.trim_start_matches(['✗', '!', ' ']);
        assert!(explained.text.contains(&format!("{place}{text}")), "{context}");
    }
}

/// `runs` says for each cell whether `match` accepts it.
#[track_caller]
fn assert_totals_agree(cells: &[ShownCell], runs: &[bool]) {
    let count = |is_member: &dyn Fn(&ShownCell) -> bool| {
        let members: Vec<_> = cells.iter().zip(runs).filter(|(cell, _)| is_member(cell)).collect();
        format!("{} of {}", members.iter().filter(|(_, runs)| **runs).count(), members.len())
    };
    for cell in cells {
        assert_eq!(cell.row_total, count(&|other| other.machine == cell.machine), "{cell:?}");
        let is_in_column =
            |other: &ShownCell| other.image == cell.image && other.version == cell.version;
        assert_eq!(cell.column_total, count(&is_in_column), "{cell:?}");
    }
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn panels_and_totals_agree_with_match() {
    let dir = profiles();
    let out = Dir::new();
    let mut verdicts = String::new();
    let mut row_totals = BTreeMap::new();
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &["table", "-f", "html", "."]));
        for region in REGIONS {
            for ((file, types), cells) in PROFILES.iter().copied().zip(read_cells(tab, region)) {
                assert_eq!(cells.len(), 6 * (types - usize::from(region == "us-west-2")));
                let mut runs = Vec::new();
                for cell in &cells {
                    let short = Matched::new(&dir, file, region, cell, &[]);
                    let explained = Matched::new(&dir, file, region, cell, &["--explain"]);
                    assert_panel_agrees(cell, region, &short, &explained);
                    runs.push(short.runs());
                    verdicts += &cell.panel.as_ref().unwrap().verdict;
                    row_totals.insert((file, region, cell.machine.clone()), cell.row_total.clone());
                }
                assert_totals_agree(&cells, &runs);
            }
        }
    });
    for kind in [
        "✓ Gets the flavor amd64 NVMe",
        "✓ Gets the flavor amd64 SCSI",
        "but does not boot",
        "– Compatible, but the version is expired",
        "✗ Incompatible",
        "✗ Not usable",
        "Kubernetes",
        "The provider webhook rejects the Shoot",
    ] {
        assert!(verdicts.contains(kind), "{kind}");
    }
    // A version counts once, however many flavors it has.
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &["table", "-f", "html", ".", "--by", "flavor"]));
        for region in REGIONS {
            for ((file, _), cells) in PROFILES.iter().copied().zip(read_cells(tab, region)) {
                assert!(cells.len() > 30);
                for cell in cells {
                    assert_eq!(cell.row_total, row_totals[&(file, region, cell.machine.clone())]);
                }
            }
        }
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn totals_of_default_versions_agree_with_match() {
    let dir = profiles();
    let out = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &["table", "-f", "html", ".", "--by", "image"]));
        for region in REGIONS {
            for ((file, _), cells) in PROFILES.iter().copied().zip(read_cells(tab, region)) {
                let default_runs = |cell| {
                    let matched = Matched::new(&dir, file, region, cell, &["--explain"]);
                    matched.text.contains("✓ A pool with image")
                };
                let runs: Vec<bool> = cells.iter().map(default_runs).collect();
                assert!(runs.contains(&true) && runs.contains(&false), "{cells:?}");
                assert_totals_agree(&cells, &runs);
            }
        }
    });
}
