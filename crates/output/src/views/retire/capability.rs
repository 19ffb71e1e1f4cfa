//! Renders the plan of `cpcap retire capability`.

use std::mem::discriminant;

use cpcap_analysis::messages::{join_truncated, join_with_and, pluralize};
use cpcap_base::advice::{Advice, Call};
use cpcap_ops::retire::capability::{CapabilityNeed, CapabilityPlan, RetiredCapability};
use schemars::JsonSchema;
use serde::Serialize;

use super::{SCHEMA_VERSION, write_step};
use crate::{Document, ListMarker};

/// A sentence names about this many entries.
const NAMED: usize = 5;
/// With more needs of one kind than this, the others are only counted.
const MAX_STEPS: usize = 8;

/// The output of `cpcap retire capability --format json`.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CapabilityReport<'a> {
    /// The version of this format.
    schema_version: u32,
    #[serde(flatten)]
    retired: RetiredCapability<'a>,
    /// The plan for each selected profile.
    profiles: &'a [CapabilityPlan],
}

impl<'a> CapabilityReport<'a> {
    pub fn new(retired: RetiredCapability<'a>, profiles: &'a [CapabilityPlan]) -> Self {
        Self { schema_version: SCHEMA_VERSION, retired, profiles }
    }
}

#[derive(Clone, Copy)]
pub struct CapabilityView<'v> {
    pub retired: RetiredCapability<'v>,
    pub plan: &'v CapabilityPlan,
    pub call: &'v Call,
    /// Whether to print lists in full.
    pub expand: bool,
}

impl CapabilityView<'_> {
    pub fn document(self) -> Document {
        let mut out = Document::default();
        let is_needed = !self.plan.needs.is_empty();
        let state = if is_needed { "is still needed" } else { "can be removed now" };
        let title = format!(
            "The {} in {} {state} ({})",
            self.retired.title(),
            self.plan.profile,
            self.plan.profile.file
        );
        out.heading(title.replace('`', ""));
        let mut steps = self.list_needs();
        let removal = self.describe_removal();
        steps.push(if is_needed {
            format!("Then repeat this command with `--write`, to {removal}.")
        } else {
            format!("Now: {removal}. `--write` makes this edit.")
        });
        for (index, step) in steps.iter().enumerate() {
            out.blank();
            out.item(ListMarker::Number(index + 1), |out| write_step(index, step, out));
        }
        out
    }

    /// Describes each need, with what resolves it.
    pub fn list_needs(self) -> Vec<String> {
        let mut steps = Vec::new();
        for needs in self.plan.needs.chunk_by(|a, b| discriminant(a) == discriminant(b)) {
            if let [CapabilityNeed::MachineType { .. }, _, ..] = needs {
                steps.push(self.describe_machine_types(needs));
                continue;
            }
            let shown = if self.expand { needs.len() } else { needs.len().min(MAX_STEPS) };
            steps.extend(needs[..shown].iter().map(|need| self.describe_need(need)));
            if shown < needs.len() {
                steps.push(format!(
                    "{} more like this (`--expand` shows all).",
                    needs.len() - shown
                ));
            }
        }
        steps
    }

    /// Names the machine types that are in use, however many others there are.
    fn describe_machine_types(self, needs: &[CapabilityNeed]) -> String {
        let mut names = Vec::new();
        let mut used = Vec::new();
        for need in needs {
            if let CapabilityNeed::MachineType { name, pools } = need {
                names.push(name.clone());
                if !pools.is_empty() {
                    used.push(format!(" {name} is used by {}.", self.name(pools)));
                }
            }
        }
        let selector = self.plan.selector.to_string();
        format!(
            "{} have only `{}`: {}.{} Remove them first; {} plans the steps.",
            pluralize(names.len(), "machine type"),
            self.retired.value.unwrap_or(self.retired.capability),
            self.name(&names),
            used.concat(),
            self.advise_retire("machine-type").word("*").option("selector", &selector)
        )
    }

    pub fn describe_edit(self) -> String {
        format!("removed {} from {}", self.retired.title(), self.plan.profile)
    }

    fn describe_removal(self) -> String {
        let removal = &self.plan.removal;
        let counts = [(removal.machine_types, "machine type"), (removal.edited_flavors, "flavor")];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let places: Vec<String> = counts.map(|(count, noun)| pluralize(count, noun)).collect();
        let mut text = "remove it from the profile".to_owned();
        if !places.is_empty() {
            text += &format!(". That edits {}", join_with_and(&places));
        }
        if !removal.versions_with_removed_flavors.is_empty() {
            let versions =
                self.name(&Vec::from_iter(removal.versions_with_removed_flavors.iter().cloned()));
            text += &format!(
                ". It also removes the flavors that have only this value from {versions}, with their \
                 provider images"
            );
        }
        text
    }

    fn describe_need(self, need: &CapabilityNeed) -> String {
        let RetiredCapability { capability, value } = self.retired;
        let spelling =
            value.map_or_else(|| capability.to_owned(), |value| format!("{capability}={value}"));
        let word = value.unwrap_or(capability);
        match need {
            CapabilityNeed::MachineType { name, pools } => {
                let users = if pools.is_empty() {
                    String::new()
                } else {
                    format!(", and is used by {}", self.name(pools))
                };
                let retire = self.advise_retire("machine-type").word(name);
                format!(
                    "Machine type {name} has only `{word}`{users}. Remove it first; {retire} plans the steps."
                )
            }
            CapabilityNeed::Version { image, version, architecture } => {
                let kind = architecture.as_ref().map(|name| format!("{name} ")).unwrap_or_default();
                let retire = self.advise_retire("image").word(image).word(version);
                let alternative = architecture.as_ref().map(|name| {
                    let retire =
                        self.advise_retire("capability").word(&format!("architecture={name}"));
                    format!(" If you no longer need {name}, start with {retire} instead.")
                });
                format!(
                    "Every {kind}flavor of {image} {version} has only `{word}`. Remove that version first; {retire} plans the steps.{}",
                    alternative.unwrap_or_default()
                )
            }
            CapabilityNeed::Pools { pools, before, after } => {
                let outcome = match after {
                    Some(after) if value.is_some() => format!("the flavor {after}"),
                    Some(_) => "a different image".to_owned(),
                    None => "no image".to_owned(),
                };
                let remedy = match (value, after) {
                    (None, _) => "Retire the other values first".to_owned(),
                    (Some(_), None) => "Give each pool another version or machine type".to_owned(),
                    (Some(_), Some(_)) => format!(
                        "Move `{word}` to the end of its `values` in a change of its own. Running nodes \
                         keep `{word}` until something else replaces them"
                    ),
                };
                format!(
                    "{} would get {outcome} instead of the flavor {before}. {remedy}.",
                    self.name(pools)
                )
            }
            CapabilityNeed::Answers { machine_types, version, before, after } => {
                let before = before
                    .as_ref()
                    .map_or_else(|| "incompatible".to_owned(), |flavor| format!("flavor {flavor}"));
                let remedy = if value.is_some() {
                    "Add a flavor for the hardware, or retire the machine types".to_owned()
                } else {
                    let retire =
                        self.advise_retire("capability").word(&format!("{capability}=VALUE"));
                    format!("First retire all but one of its values: {retire}")
                };
                format!(
                    "With {version}, the result for {} would change from {before} to: {after}. {remedy}",
                    self.name(machine_types)
                )
            }
            CapabilityNeed::UnknownValue { machine_types } => format!(
                "The `{capability}` of {} is unknown, and the removal would select a different image. \
                 State it in `capabilities`, or pass the cloud's list with `--machine-catalog`.",
                self.name(machine_types)
            ),
            CapabilityNeed::UnknownPools => {
                "Some machine types would get a different image, and the input does not show every pool that runs them. \
                 Pass all Shoots with `--live` or `--stored`. If there are no others, add `--force` to `--write` in the last step."
                    .to_owned()
            }
            CapabilityNeed::Project { name, is_stored: true, .. } => {
                format!(
                    "NamespacedCloudProfile {name} names `{word}`, and has no manifest. Remove it there in the cluster."
                )
            }
            CapabilityNeed::Project { name, path, .. } => {
                let retire = self
                    .call
                    .advise("retire")
                    .including(path.as_deref())
                    .option("profile-name", name)
                    .word("capability")
                    .word(&spelling);
                format!("NamespacedCloudProfile {name} names `{word}`. Remove it there: {retire}")
            }
        }
    }

    /// Starts a `retire` for the profile of this plan.
    fn advise_retire(self, kind: &str) -> Advice {
        let advice = self.call.advise("retire").word(kind);
        match self.plan.profile.project_name() {
            // Otherwise `retire` would edit the parent's entry of the same name.
            Some(name) => advice.option("profile-name", &name),
            None => advice,
        }
    }

    fn name(self, names: &[String]) -> String {
        join_truncated(names, NAMED, if self.expand { names.len() } else { NAMED })
    }
}
