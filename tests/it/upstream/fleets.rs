//! Compares `cpcap maintain` with the windows that Gardener's maintenance controller ran.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{assert_none, items, read_cases, run_for_release, text};
use crate::common::Dir;

/// The scalar values of a Shoot's spec, by path.
type Fields = BTreeMap<String, Value>;

/// What a window does to a Shoot.
#[derive(Debug, PartialEq)]
struct Window {
    date: String,
    /// The new versions.
    updates: Fields,
    is_rejected: bool,
    /// The versions without an upgrade path. Gardener does not report them for a rejected window.
    failed: BTreeSet<String>,
}

/// What maintenance does to a Shoot over time.
#[derive(Debug, Default, PartialEq)]
struct History {
    windows: Vec<Window>,
    /// The new values of all other fields by date, with null for a removal.
    settings: BTreeMap<String, Fields>,
}

impl History {
    /// Skips a window that does nothing or only repeats a failure, as the forecast does.
    fn add_window(&mut self, window: Window) {
        let fails = window.is_rejected || !window.failed.is_empty();
        let is_repeated = self.windows.last().is_some_and(|last| {
            last.is_rejected == window.is_rejected && last.failed == window.failed
        });
        if !window.updates.is_empty() || fails && !is_repeated {
            self.windows.push(window);
        }
    }

    fn add_settings(&mut self, date: &str, changes: Fields) {
        if !changes.is_empty() {
            self.settings.entry(date.to_owned()).or_default().extend(changes);
        }
    }
}

#[test]
fn forecasts_agree() {
    let mut differences = Vec::new();
    let mut shoots = 0;
    let mut windows = 0;
    for case in read_cases("fleets") {
        let report = forecast_fleet(&case);
        for shoot in items(&case["input"]["shoots"]) {
            let name = text(&shoot["metadata"], "name");
            let recorded = read_recording(shoot, &case["expect"][name]);
            let forecast = read_forecast(shoot, &report, text(&case, "now"));
            if recorded != forecast {
                let id = text(&case, "id");
                differences.push(format!(
                    "{id} {name}:\n  recorded {recorded:?}\n  forecast {forecast:?}"
                ));
            }
            shoots += 1;
            windows += items(&case["expect"][name]).count();
        }
    }
    println!("fleets: {}/{shoots} Shoots, in {windows} windows", shoots - differences.len());
    assert_none(&differences);
}

/// The generator drops whatever a release rejects, which must not empty the comparison.
#[test]
fn fleets_cover_each_feature() {
    let recording = Value::from(read_cases("fleets")).to_string();
    for feature in [
        r#""capabilityFlavors":"#,
        r#""lifecycle":"#,
        r#""expirationDate":"#,
        r#""featureGates":"#,
        r#""AutoInPlaceUpdate""#,
        r#""ManualInPlaceUpdate""#,
        r#""rejected":true"#,
        r#""failed":["kubernetes""#,
        "pool-0/kubernetes",
        "pool-0/image",
    ] {
        assert!(recording.contains(feature), "no fleet has {feature}");
    }
}

fn forecast_fleet(case: &Value) -> Value {
    let input = &case["input"];
    let objects: Vec<String> = [&input["profile"], &input["child"]]
        .into_iter()
        .chain(items(&input["bindings"]))
        .chain(items(&input["shoots"]))
        .map(ToString::to_string)
        .collect();
    let dir = Dir::with(&[("fleet.yaml", &format!("---\n{}", objects.join("\n---\n")))]);
    run_for_release(
        &dir,
        &["maintain", "fleet.yaml", "--until=365d", "--now", text(case, "now")],
        case,
    )
}

fn read_recording(shoot: &Value, windows: &Value) -> History {
    let mut history = History::default();
    let mut fields = flatten("spec", &shoot["spec"]);
    for window in items(windows) {
        let date = text(window, "date");
        let result =
            window.get("spec").map_or_else(|| fields.clone(), |spec| flatten("spec", spec));
        let (updates, settings) =
            list_changes(&fields, &result).into_iter().partition(|(path, _)| {
                path.ends_with("kubernetes.version") || path.ends_with("image.version")
            });
        history.add_settings(date, settings);
        history.add_window(Window {
            date: date.to_owned(),
            updates,
            is_rejected: window["rejected"] == true,
            failed: items(&window["failed"])
                .map(|name| name.as_str().unwrap().to_owned())
                .collect(),
        });
        fields = result;
    }
    history
}

fn read_forecast(shoot: &Value, report: &Value, start: &str) -> History {
    let metadata = &shoot["metadata"];
    let mut history = History::default();
    let forecast = items(&report["shoots"]).find(|forecast| forecast["name"] == metadata["name"]);
    for window in items(&forecast.expect("every Shoot has a forecast")["windows"]) {
        history.add_window(read_forecast_window(shoot, window, start));
    }
    let name = format!("{}/{}", text(metadata, "namespace"), text(metadata, "name"));
    let mut fields = flatten("spec", &shoot["spec"]);
    for setting in items(&report["settings"]) {
        if setting["shoot"] == name && setting["blocked"] == false {
            let path = text(setting, "field");
            let mut result = fields.clone();
            result.retain(|field, _| !is_within(field, path));
            result.extend(flatten(path, &setting["value"]));
            let changes = list_changes(&fields, &result);
            assert!(!changes.is_empty(), "{setting} changes nothing");
            history.add_settings(setting["date"].as_str().unwrap_or(start), changes);
            fields = result;
        }
    }
    history
}

fn read_forecast_window(shoot: &Value, forecast: &Value, start: &str) -> Window {
    let mut window = Window {
        date: forecast["date"].as_str().unwrap_or(start).to_owned(),
        updates: Fields::new(),
        is_rejected: items(&forecast["versions"])
            .any(|version| version["fault"] == "updateRejected"),
        failed: BTreeSet::new(),
    };
    for version in items(&forecast["versions"]) {
        if let Some(after) = version.get("after") {
            window.updates.insert(find_version_path(shoot, version), after["version"].clone());
        } else if version["outcome"] == "fails" && !window.is_rejected {
            let pool = version["pool"].as_str().map(|pool| format!("{pool}/"));
            window.failed.insert(pool.unwrap_or_default() + text(version, "what"));
        }
    }
    window
}

fn find_version_path(shoot: &Value, version: &Value) -> String {
    let field = if version["what"] == "image" { "machine.image" } else { "kubernetes" };
    match items(&shoot["spec"]["provider"]["workers"])
        .position(|pool| pool["name"] == version["pool"])
    {
        Some(index) => format!("spec.provider.workers[{index}].{field}.version"),
        None => format!("spec.{field}.version"),
    }
}

fn flatten(path: &str, value: &Value) -> Fields {
    match value {
        Value::Null => Fields::new(),
        Value::Object(fields) => fields
            .iter()
            .flat_map(|(name, field)| flatten(&format!("{path}.{name}"), field))
            .collect(),
        Value::Array(list) => list
            .iter()
            .enumerate()
            .flat_map(|(index, item)| flatten(&format!("{path}[{index}]"), item))
            .collect(),
        scalar => Fields::from([(path.to_owned(), scalar.clone())]),
    }
}

fn is_within(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

fn list_changes(old: &Fields, new: &Fields) -> Fields {
    old.keys()
        .chain(new.keys())
        .filter(|path| old.get(*path) != new.get(*path))
        .map(|path| (path.clone(), new.get(path).cloned().unwrap_or_default()))
        .collect()
}
