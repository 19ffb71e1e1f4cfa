//! Runs the shell commands of a GitHub workflow or a GitLab job, in the order of the real runner.

use std::collections::BTreeMap;
use std::fs;

use serde_json::Value;

use super::{bash, file, text, yaml};
use crate::common::Dir;

pub(super) struct Runner<'d> {
    pub checkout: &'d Dir,
    pub temp: &'d Dir,
    pub env: BTreeMap<String, String>,
    /// The values of `${{ … }}`.
    pub context: BTreeMap<String, String>,
    pub log: String,
}

impl Runner<'_> {
    pub(super) fn run_script(&mut self, script: &str, own: &BTreeMap<String, String>) -> bool {
        let env = self.env.iter().chain(own).map(|(name, value)| (name.as_str(), value.as_str()));
        let output = bash(self.checkout.path(), script, &env.collect::<Vec<_>>());
        self.log += &text(&output);
        output.status.success()
    }

    /// Returns whether the job passes.
    pub(super) fn run_gitlab(&mut self, pipeline: &Value, name: &str) -> bool {
        let job = &pipeline[name];
        let mut own = self.expand_all(&pipeline["variables"]);
        own.extend(self.expand_all(&job["variables"]));
        own.retain(|name, _| !self.env.contains_key(name));
        let [before, script, after] = ["before_script", "script", "after_script"].map(|name| {
            let lines: Option<Vec<String>> = serde_json::from_value(job[name].clone()).unwrap();
            lines.unwrap_or_default().join("\n")
        });
        let is_passed = self.run_script(&format!("{before}\n{script}"), &own);
        assert!(self.run_script(&after, &own), "{}", self.log);
        is_passed
    }

    /// Returns whether the last job satisfies a required check, as a skipped one does.
    pub(super) fn run_github(&mut self, workflow: &Value) -> bool {
        let jobs = workflow["jobs"].as_object().unwrap().iter();
        let (first, last): (Vec<_>, Vec<_>) = jobs.partition(|(_, job)| job["needs"].is_null());
        let mut is_passed = true;
        for (name, job) in first.into_iter().chain(last) {
            if !self.is_enabled(job, is_passed) {
                return true;
            }
            is_passed = true;
            for step in job["steps"].as_array().unwrap() {
                if self.is_enabled(step, is_passed) {
                    is_passed &= self.run_step(step) || step["continue-on-error"] == true;
                }
            }
            let result = if is_passed { "success" } else { "failure" };
            self.context.insert(format!("needs.{name}.result"), result.to_owned());
        }
        is_passed
    }

    pub(super) fn is_enabled(&self, item: &Value, is_passed: bool) -> bool {
        let condition = item["if"].as_str().unwrap_or_default().trim_matches(['$', '{', '}', ' ']);
        let holds = |term: &str| match term.split(' ').collect::<Vec<_>>()[..] {
            ["" | "always()" | "!cancelled()"] => true,
            [name, operator, value] => {
                (self.look_up(name) == value.trim_matches('\'')) == (operator == "==")
            }
            _ => panic!("unsupported condition: {term}"),
        };
        (is_passed || condition.contains("()")) && condition.split(" && ").all(holds)
    }

    fn look_up(&self, name: &str) -> &str {
        self.context.get(name).map_or("", String::as_str)
    }

    pub(super) fn expand_all(&self, map: &Value) -> BTreeMap<String, String> {
        let expand = |value: &Value| {
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            match text.strip_prefix("${{ ").and_then(|rest| rest.split_once(" }}")) {
                Some((name, rest)) => format!("{}{rest}", self.look_up(name)),
                None => text,
            }
        };
        map.as_object()
            .into_iter()
            .flatten()
            .map(|(key, value)| (key.clone(), expand(value)))
            .collect()
    }

    pub(super) fn run_step(&mut self, step: &Value) -> bool {
        let action = yaml(&file("action.yml"));
        let mut own = self.expand_all(&step["env"]);
        let mut script = step["run"].as_str().unwrap_or_default();
        if step["uses"].as_str().is_some_and(|name| name.contains("/cpcap@")) {
            let mut with = self.expand_all(&step["with"]);
            with.insert("binary".to_owned(), "cpcap".to_owned());
            for (name, input) in action["inputs"].as_object().unwrap() {
                let value = with.remove(name).unwrap_or(input["default"].as_str().unwrap().into());
                self.context.insert(format!("inputs.{name}"), value);
            }
            let main = super::action::step(&action, "Run cpcap");
            own.extend(self.expand_all(&main["env"]));
            script = main["run"].as_str().unwrap();
        }
        for name in ["GITHUB_ENV", "GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY"] {
            self.temp.write(name, "");
            own.insert(name.to_owned(), self.temp.path().join(name).display().to_string());
        }
        let is_passed = self.run_script(script, &own);
        let outputs = format!("steps.{}.outputs", step["id"].as_str().unwrap_or_default());
        for (name, prefix) in [("GITHUB_ENV", "env"), ("GITHUB_OUTPUT", &outputs)] {
            for line in fs::read_to_string(&own[name]).unwrap().lines() {
                let (key, value) = line.split_once('=').unwrap();
                self.context.insert(format!("{prefix}.{key}"), value.to_owned());
            }
        }
        is_passed
    }
}
