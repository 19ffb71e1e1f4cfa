//! The page of `cpcap table --format html`: its cells, filters and reasons.

use serde_json::{Value, json};

use crate::common::{Dir, recorded, root, run_in, samples};
use crate::output::browser::answers::profiles;
use crate::output::browser::page::{page, page_of};
use crate::output::browser::{Tab, in_tab};
use crate::output::matrix::{ShownRow, assert_cells_match};

/// Extracts the visible row names, column names and cells of each table.
const SHOWN: &str = "[...document.querySelectorAll('table[data-sheet]')].map(table => ({
    kind: table.dataset.kind,
    rows: [...table.tBodies[0].rows].map(row => row.cells[0].querySelector('.names').textContent),
    columns: [...[...table.tHead.rows].at(-1).cells].slice(-table.tFoot.rows[0].cells.length)
        .map(cell => cell.querySelector('.names')?.textContent).filter(name => name !== undefined),
    cells: [...table.tBodies[0].rows].map(row => [
        row.querySelector('.arch')?.innerText ?? '',
        [...row.querySelectorAll('td:is(.yes, .expired, .no, .gap, .mixed, .wrong, .hole)')].map(cell => cell.innerText),
    ]),
    index: Number(table.dataset.sheet),
}))";

/// Asserts that each table matches its JSON output.
#[track_caller]
fn assert_shows_json(tab: &mut Tab<'_>, dir: &std::path::Path, file: &str) -> usize {
    let out = Dir::new();
    tab.open_file(&page_of(&out, dir, &["table", "--format", "html", file]));
    let shown = tab.eval(SHOWN);
    let data = tab.eval("JSON.parse(document.getElementById('data').textContent)");
    let mut cells = 0;
    for (kind, flags) in [
        ("versions", &[][..]),
        ("machineTypeAvailability", &["--availability"]),
        ("regions", &["--regions"]),
    ] {
        let args = [&["table", "--format", "json", file], flags].concat();
        let ran = run_in(dir, &args, "", &[]);
        let json: Value = serde_json::from_str(&ran.stdout).unwrap_or_default();
        let tables = json["tables"].as_array().into_iter().flatten();
        let found = shown.as_array().unwrap().iter().filter(|table| table["kind"] == kind);
        assert_eq!(found.clone().count(), tables.clone().count(), "{file}: {kind}");
        for (found, expected) in found.zip(tables) {
            let rows: Vec<ShownRow> = serde_json::from_value(found["cells"].clone()).unwrap();
            let index = usize::try_from(found["index"].as_u64().unwrap()).unwrap();
            assert_cells_match(&rows, (&data, index), &expected["table"]);
            cells += expected["table"]["rows"].as_array().unwrap().len();
        }
    }
    cells
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn cells_match_the_json() {
    in_tab(|tab| {
        for file in [
            "testdata/examples/valid.yaml",
            "testdata/fixtures/maintain/profile.yaml",
            "testdata/fixtures/artifacts",
            "testdata/fixtures/regions",
        ] {
            assert!(assert_shows_json(tab, &root(), file) > 2, "{file}");
        }
    });
}

/// A profile of this many machine types and versions.
fn large(machines: usize, versions: usize) -> Dir {
    let types: String = (0..machines)
        .map(|at| {
            let architecture = ["amd64", "arm64", "amd64, arm64"][at % 3];
            format!(
                "  - name: type-{at}\n    cpu: \"2\"\n    gpu: \"0\"\n    memory: 4Gi\n    \
                 capabilities:\n      architecture: [{}]\n      storage: [s{}]\n",
                architecture.split(',').next().unwrap(),
                at % 40
            )
        })
        .collect();
    let images: String = (0..versions)
        .map(|at| {
            format!(
                "    - version: 1.{at}.0\n      capabilityFlavors:\n      - architecture: \
                 [amd64]\n        storage: [s{}, s{}]\n      - architecture: [arm64]\n",
                at % 40,
                at % 7
            )
        })
        .collect();
    let values: Vec<String> = (0..40).map(|at| format!("s{at}")).collect();
    Dir::with(&[(
        "large.yaml",
        &format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
             large}}\nspec:\n  type: example\n  kubernetes:\n    versions:\n    - version: \
             1.34.2\n  machineCapabilities:\n  - name: architecture\n    values: [amd64, arm64]\n  \
             - name: storage\n    values: [{}]\n  machineImages:\n  - name: image\n    \
             versions:\n{images}  machineTypes:\n{types}  regions:\n  - name: one\n    zones:\n    - \
             name: a\n",
            values.join(", ")
        ),
    )])
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn cells_of_a_large_profile_match_the_json() {
    let dir = large(400, 150);
    in_tab(|tab| {
        assert!(assert_shows_json(tab, dir.path(), "large.yaml") > 40);
        tab.eval("document.querySelector('[name=each]').click()");
        let rows = "document.querySelector('table[data-sheet]').tBodies[0].rows.length";
        assert!(tab.eval(rows).as_u64().unwrap() < 400);
        tab.eval("document.querySelector('.sheet-box').scrollTop = 1e6");
        tab.wait_for_frame();
        assert!(tab.eval(rows).as_u64().unwrap() > 40);
        tab.eval("dispatchEvent(new Event('beforeprint'))");
        assert_eq!(tab.eval(rows), 400);
    });
}

/// Uses a sample of the public files unless the run is exhaustive.
#[test]
#[ignore = "requires CPCAP_REAL"]
fn cells_of_public_files_match_the_json() {
    let dir = recorded::required_real_files();
    let dir = dir.join("CloudProfile");
    let entries = std::fs::read_dir(&dir).unwrap();
    let mut files: Vec<String> =
        entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    files.sort();
    in_tab(|tab| {
        let mut pages = 0;
        let mut cells = 0;
        for file in files.iter().step_by(recorded::step(2)) {
            let ran = run_in(&dir, &["table", "--format", "csv", file], "", &[]);
            if ran.stdout.lines().count() > 1 {
                pages += 1;
                cells += assert_shows_json(tab, &dir, file);
            }
        }
        assert!(pages > 5 && cells > 50, "{pages} pages with {cells} rows");
    });
}

const EXAMPLE: &str = "table --format html testdata/fixtures/maintain/profile.yaml";

/// The names of the rows and columns of the first table.
fn names(tab: &mut Tab<'_>) -> Value {
    let shown = tab.eval(SHOWN);
    json!([shown[0]["rows"], shown[0]["columns"]])
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn filters_apply_and_are_stored_in_the_url() {
    let dir = Dir::new();
    let path = page(&dir, EXAMPLE);
    in_tab(|tab| {
        tab.open_file(&path);
        let all = names(tab);
        assert_eq!(all[0], json!(["m5.large", "m4.large", "m6g.large"]));
        tab.click("[name=machine]");
        tab.type_text("m5");
        assert_eq!(names(tab)[0], json!(["m5.large"]));
        let notes = "[...document.querySelectorAll('.shown')].filter(n => n.checkVisibility()).map(n \
                     => n.textContent)";
        assert_eq!(
            tab.eval(notes)[0],
            "Shown: 1 × 7, of 3 × 7. The totals include the hidden entries."
        );
        tab.click("[name=image]");
        tab.type_text("suse");
        assert_eq!(names(tab), json!([["m5.large"], ["15.6.20250901", "15.5.20240101"]]));
        assert_eq!(tab.text("location.hash"), "#machine=m5&image=suse");
        let filtered = names(tab);
        tab.reload();
        assert_eq!(names(tab), filtered);
        assert_eq!(
            tab.eval(
                "[...document.querySelectorAll('.filters input')].map(i => i.value).slice(0, 2)"
            ),
            json!(["m5", "suse"])
        );
        tab.set_fragment("");
        assert_eq!(names(tab), all);
        tab.set_fragment("#arch=arm64");
        assert_eq!(names(tab)[0], json!(["m6g.large"]));
        tab.set_fragment("#each=1&class=supported");
        assert_eq!(names(tab)[1], json!(["1592.8.0", "1443.20.0"]));
        tab.set_fragment("#machine=nothing");
        assert_eq!(names(tab)[0], json!([]));
        assert_eq!(tab.eval(notes)[0], "No machine type matches the filters.");
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn regions_filter_versions_and_zones() {
    let dir = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page(&dir, "table --format html testdata/fixtures/regions/aws.yaml"));
        let regions = tab
            .eval("[...document.querySelector('[name=region]')?.options ?? []].map(o => o.value)");
        let regions: Vec<String> = serde_json::from_value(regions).unwrap();
        assert!(regions.len() > 2, "{regions:?}");
        let last = regions.last().unwrap();
        tab.eval(&format!(
            "(() => {{ const s = document.querySelector('[name=region]'); s.value = {last:?}; \
             s.dispatchEvent(new Event('input', {{bubbles: true}})); }})()"
        ));
        let shown = tab.eval(SHOWN);
        for table in shown.as_array().unwrap().iter().filter(|item| item["kind"] == "regions") {
            let columns = table["columns"].as_array().unwrap();
            assert!(columns.iter().all(|name| name == last.as_str()), "{columns:?}");
        }
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn the_keyboard_opens_cell_explanations() {
    let dir = Dir::new();
    in_tab(|tab| {
        tab.media("", &[("prefers-reduced-motion", "reduce")]);
        tab.open_file(&page(&dir, EXAMPLE));
        let is_cell = "document.activeElement.matches('table[data-sheet] td')";
        let mut presses = 0;
        while tab.eval(is_cell) == false {
            tab.press("Tab");
            presses += 1;
            assert!(presses < 30, "Tab leads to no cell");
            let outline = "getComputedStyle(document.activeElement).outlineStyle";
            assert_eq!(tab.text(outline), "solid", "after {presses} times Tab");
        }
        tab.press("ArrowDown");
        tab.press("ArrowDown");
        for _ in 0..4 {
            tab.press("ArrowRight");
        }
        let panel = "document.querySelector('dialog[open]')?.innerText ?? ''";
        assert_eq!(tab.text(panel), "");
        for key in ["Enter", "Space"] {
            tab.press(key);
            let text = tab.text(panel);
            assert!(text.contains("m6g.large × suse-chost"), "{text}");
            assert!(text.contains("architecture"), "{text}");
            let same = run_in(
                &samples(),
                &[
                    "match",
                    "-p",
                    "testdata/fixtures/maintain/profile.yaml",
                    "-m",
                    "m6g.large",
                    "-i",
                    "suse-chost",
                    "--explain",
                ],
                "",
                &[],
            );
            // The explanation must agree with `match`.
            for word in ["does not support arm64", "amd64 ✗"] {
                assert!(
                    text.contains(word) && same.stdout.contains(word),
                    "{word}: {text}\n{}{}",
                    same.stdout,
                    same.stderr
                );
            }
            tab.press("Escape");
            assert_eq!(tab.text(panel), "");
            assert_eq!(tab.eval(is_cell), true, "focus returns to the cell");
        }
    });
}

/// Filters also work for a region name with invisible characters.
#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn filters_match_names_as_displayed() {
    let dir = Dir::new();
    let text = std::fs::read_to_string(root().join("testdata/fixtures/regions/aws.yaml")).unwrap();
    assert!(text.contains("eu-central-1"), "{text}");
    let text = text.replace("eu-central-1", "\"eu\\u200bcentral\"");
    dir.write("odd.yaml", text);
    let path = page_of(&dir, dir.path(), &["table", "--format", "html", "odd.yaml"]);
    in_tab(|tab| {
        tab.open_file(&path);
        let value = "[...document.querySelector('[name=region]').options]\
                     .map(o => o.value).find(value => value.includes('central'))";
        let name = tab.text(value);
        assert!(name.contains("200b") && !name.contains('\u{200b}'), "{name}");
        tab.eval(&format!(
            "(() => {{ const s = document.querySelector('[name=region]'); s.value = {value}; \
             s.dispatchEvent(new Event('input', {{bubbles: true}})); }})()"
        ));
        let shown = tab.eval(SHOWN);
        let tables = shown.as_array().unwrap();
        assert!(tables.len() > 1, "{shown}");
        for table in tables {
            let columns = table["columns"].as_array().unwrap();
            assert!(!columns.is_empty(), "{}: {shown}", table["kind"]);
        }
    });
}

/// Lists each machine type and version of the first table, and whether the cell is compatible.
const PAIRS: &str = "(() => {
    const table = document.querySelector('table[data-sheet]');
    const images = [...table.querySelectorAll('.group')].flatMap(cell => Array(cell.colSpan).fill(cell.textContent));
    const versions = [...table.tHead.rows[1].cells].map(cell => cell.querySelector('.names').textContent);
    return [...table.tBodies[0].rows].flatMap(row => versions.map((version, at) => {
        const cell = row.cells[row.cells.length - versions.length + at];
        const isCompatible = !cell.textContent.startsWith('✗');
        return [row.querySelector('.names').textContent, images[at], version, isCompatible].join(',');
    })).sort();
})()";

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn each_region_has_the_cells_of_the_command_line() {
    let dir = Dir::new();
    let file = "testdata/fixtures/regions/aws.yaml";
    in_tab(|tab| {
        tab.open_file(&page(&dir, &format!("table --format html {file}")));
        let regions =
            tab.eval("[...document.querySelector('[name=region]').options].map(o => o.value)");
        let regions: Vec<String> = serde_json::from_value(regions).unwrap();
        assert!(regions.len() > 3, "{regions:?}");
        for region in &regions[1..] {
            let args = ["table", "--format", "csv", "--expand", "--region", region, file];
            let table = run_in(&samples(), &args, "", &[]).stdout;
            let select = |line: &str| {
                let fields: Vec<&str> = line.split(',').collect();
                [2, 5, 6, 8].map(|index| fields[index]).join(",")
            };
            let mut expected: Vec<String> = table.lines().skip(1).map(select).collect();
            expected.sort();
            tab.set_fragment(&format!("#each=1&region={region}"));
            assert_eq!(tab.eval(PAIRS), json!(expected), "{region}");
        }
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn filters_take_patterns_and_survive_a_link() {
    let dir = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page(&dir, "table --format html testdata/fixtures/regions/aws.yaml"));
        tab.set_fragment("#each=1&machine=m7g*&image=gardenlinux:3.0.0");
        assert_eq!(tab.eval(PAIRS), json!(["m7g.large,gardenlinux,3.0.0,true"]));

        tab.click("nav a[href='#zones']");
        tab.wait_for_frame();
        let address = tab.text("location.hash");
        assert!(address.contains("machine=m7g*") && address.contains("section=zones"), "{address}");
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn the_panel_stays_open_and_the_focus_stays_visible() {
    let dir = large(400, 150);
    let out = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &["table", "--format", "html", "large.yaml"]));
        tab.set_fragment("#each=1");
        tab.eval("document.querySelector('td[tabindex=\"0\"]').focus()");
        for key in [["ArrowDown"; 35], ["ArrowUp"; 35]].concat().iter().take(65) {
            tab.press(key);
        }
        let is_below_header = "document.activeElement.getBoundingClientRect().top + 1 >= \
            document.querySelector('table[data-sheet]').tHead.getBoundingClientRect().bottom";
        assert_eq!(tab.eval(is_below_header), true);

        tab.press("Enter");
        let is_open_after_click = |offset: i32| {
            format!(
                "(() => {{ const panel = document.querySelector('dialog'); \
             const clientX = panel.getBoundingClientRect().left + {offset}; \
             panel.dispatchEvent(new MouseEvent('click', {{clientX}})); return panel.open; }})()"
            )
        };
        assert_eq!(tab.eval(&is_open_after_click(5)), true);
        assert_eq!(tab.eval(&is_open_after_click(-5)), false);
    });
}

/// Lists the texts of the visible elements that match a selector.
fn texts(tab: &mut Tab<'_>, selector: &str) -> Vec<String> {
    let script = format!(
        "[...document.querySelectorAll({selector:?})].filter(e => e.checkVisibility()).map(e => e.textContent)"
    );
    serde_json::from_value(tab.eval(&script)).unwrap()
}

const REGIONAL: &str = "table --format html testdata/fixtures/regions/aws.yaml";

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn each_machine_type_of_a_row_has_its_own_provider_image() {
    let dir = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page(&dir, REGIONAL));
        tab.set_fragment("#region=us-east-1");
        tab.click(".explained tbody tr:first-child td:nth-child(5)");
        assert_eq!(
            texts(tab, "dialog h3"),
            ["m7i.large × gardenlinux 3.0.0", "m4.large × gardenlinux 3.0.0"]
        );
        assert_eq!(
            texts(tab, "dialog details td"),
            [
                "! ami-30a3; flavor amd64 SCSI is used because the preferred flavor amd64 NVMe has \
                 no provider image in the region",
                "ami-30a3"
            ]
        );
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn an_invalid_entry_is_unknown_in_the_totals() {
    let text = std::fs::read_to_string(root().join("testdata/fixtures/regions/aws.yaml")).unwrap();
    let dir = Dir::with(&[("aws.yaml", &text.replacen("[SCSI]}}", "[SCIS]}}", 1))]);
    in_tab(|tab| {
        tab.open_file(&page_of(&dir, dir.path(), &["table", "--format", "html", "aws.yaml"]));
        assert_eq!(texts(tab, ".explained tbody .count"), ["3 of 6", "3 of 6", "?"]);
        assert_eq!(texts(tab, ".explained tfoot .count")[2], "2 of 3, 1 unknown");
        tab.set_fragment("#machine=m4&region=us-east-1");
        assert_eq!(texts(tab, ".explained tbody .count"), ["?"]);
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn the_page_names_the_selected_region() {
    let dir = profiles();
    let out = Dir::new();
    let args = ["table", "--format", "html", "aws.yaml"];
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &args));
        tab.set_fragment("#region=us-west-2&machine=m4");
        assert_eq!(texts(tab, "#versions .shown"), ["Not offered in us-west-2: m4.large."]);
        assert_eq!(texts(tab, "#zones tbody .hole"), ["✗"]);
        tab.set_fragment("#region=eu-west-1");
        let caption = texts(tab, "#versions caption").concat();
        assert!(
            caption.starts_with("5 machine types × 6 image versions in eu-west-1,"),
            "{caption}"
        );
        tab.set_fragment("#region=mars");
        assert_eq!(texts(tab, ".shown"), ["This table has no region mars."; 3]);
        assert_eq!(texts(tab, "table"), [""; 0]);
        assert_eq!(tab.text("document.querySelector('[name=region]').value"), "mars");
    });
    in_tab(|tab| {
        let regions = ["-r", "us-east-1", "-r", "eu-west-1"];
        tab.open_file(&page_of(&out, dir.path(), &[&args[..], &regions].concat()));
        assert_eq!(
            texts(tab, "h1, h2"),
            [
                "CloudProfile aws",
                "Machine types by image version in eu-west-1",
                "Machine types by image version in us-east-1",
                "Machine types by zone",
                "Provider images by region"
            ]
        );
        tab.click("#versions-2 tbody tr:last-child td:nth-child(5)");
        assert_eq!(texts(tab, "dialog h2"), ["m7g.large × gardenlinux 3.0.0 in us-east-1"]);
        assert!(texts(tab, "dialog p")[0].starts_with("✗ No provider image"));
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn a_table_is_redrawn_from_its_start_only_if_the_matches_change() {
    let dir = large(400, 150);
    let out = Dir::new();
    in_tab(|tab| {
        tab.open_file(&page_of(&out, dir.path(), &["table", "--format", "html", "large.yaml"]));
        tab.set_fragment("#each=1");
        let cell = "document.querySelector('.explained tbody td')";
        let offset = "document.querySelector('.sheet-box').scrollTop";
        tab.eval(&format!("{cell}.isOld = true; {offset} = 200"));
        tab.click("[name=machine]");
        tab.type_text("type-");
        assert_eq!(tab.eval(&format!("[{cell}.isOld, {offset}]")), json!([true, 200]));
        tab.type_text("1");
        assert_eq!(tab.eval(&format!("[{cell}.isOld, {offset}]")), json!([null, 0]));
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn back_closes_the_panel() {
    let dir = Dir::new();
    let state_after = |action: &str| {
        format!(
            "new Promise(done => {{
                const report = () => done([document.querySelector('dialog').open, location.hash]);
                addEventListener('popstate', report, {{ once: true }});
                {action};
            }})"
        )
    };
    in_tab(|tab| {
        tab.size(400, 700);
        tab.open_file(&page(&dir, REGIONAL));
        tab.set_fragment("#machine=m4");
        let open = "document.querySelector('.explained td.gap').click()";
        tab.eval(open);
        assert_eq!(tab.eval(&state_after("history.back()")), json!([false, "#machine=m4"]));
        // A panel that is closed otherwise leaves nothing in the history.
        tab.eval(open);
        tab.eval(&state_after("document.querySelector('.close').click()"));
        assert_eq!(tab.eval(&state_after("history.back()")), json!([false, ""]));
    });
}
