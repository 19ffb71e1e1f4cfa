//! Renders a release whose values are partly encrypted, once for each set of stand-ins.

use std::collections::BTreeMap;

use cpcap_host::process::ProcessError;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::ciphertext::{EncryptedValues, StandIns, ValueType, digest};
use crate::landscapes::files::content::contains_gardener_objects;
use crate::landscapes::rendering::comparisons::MARKER;
use crate::landscapes::rendering::varying_objects::TrialOutputs;

/// Runs Helm with other texts for the values files. The flag says whether it enforces the schema.
type RunHelm<'r> = &'r dyn Fn(BTreeMap<String, String>, bool) -> Result<String, RenderError>;
/// Gets other texts for the values files, and the output of an earlier run.
type ComparesMarker<'r> = &'r dyn Fn(BTreeMap<String, String>, &str) -> Result<bool, RenderError>;

pub(super) struct EncryptedRelease<'r> {
    pub values: &'r EncryptedValues,
    /// Whether the values have to match a schema.
    pub has_schema: bool,
    pub run_helm: RunHelm<'r>,
    pub compares_marker: ComparesMarker<'r>,
}

impl EncryptedRelease<'_> {
    /// Returns the output with a placeholder in each field that depends on an encrypted value.
    pub(super) fn render(&self) -> Result<String, RenderError> {
        let trials = self.values.plan_trials();
        let mut validated = self.validate(&trials)?;
        let mut accepted = Vec::new();
        let mut outputs = Vec::new();
        let mut first_error = None;
        for stand_ins in &trials {
            match validated.take().map_or_else(|| self.run_unvalidated(stand_ins), Ok) {
                Ok(output) => {
                    accepted.push(stand_ins);
                    outputs.push(output);
                }
                Err(error @ RenderError::Renderer(_, ProcessError::Failed(_))) => {
                    first_error.get_or_insert(error);
                }
                Err(error) => return Err(error),
            }
        }
        if outputs.is_empty()
            && let Some(error) = first_error
        {
            return Err(RenderError::WithCiphertext(Box::new(error)));
        }
        let ciphertexts: Vec<&str> = self.values.types.keys().map(String::as_str).collect();
        let has_varied = |ciphertext: &&str| {
            accepted.iter().any(|other| other[ciphertext] != accepted[0][ciphertext])
        };
        let is_compared = self.is_compared(accepted[0], &outputs[0])?;
        if is_compared && !outputs.iter().any(|output| contains_gardener_objects(output)) {
            return Err(RenderError::ComparedCiphertext);
        }
        let trial_outputs = TrialOutputs {
            outputs: &outputs,
            is_compared,
            is_conclusive: !is_compared && ciphertexts.iter().all(has_varied),
            ciphertext_digest: digest(&ciphertexts),
        };
        Ok(trial_outputs.merge(&|| self.run_unvalidated(accepted[0]).ok()))
    }

    /// Whether the template of a Gardener object compares an encrypted text or number. The trials
    /// already have both values of a boolean.
    fn is_compared(&self, stand_ins: &StandIns<'_>, output: &str) -> Result<bool, RenderError> {
        let mut marked = stand_ins.clone();
        for (ciphertext, value_type) in &self.values.types {
            match value_type {
                ValueType::Boolean => None,
                ValueType::Number => marked.insert(ciphertext, MARKER.into()),
                ValueType::Text | ValueType::Any => {
                    marked.insert(ciphertext, MARKER.to_string().into())
                }
            };
        }
        Ok(marked != *stand_ins && (self.compares_marker)(self.values.fill(&marked), output)?)
    }

    /// Enforces the values schema for the clear values. Returns the output of the first trial if the
    /// schema happens to accept its stand-ins.
    fn validate(&self, trials: &[StandIns<'_>]) -> Result<Option<String>, RenderError> {
        if !self.has_schema {
            return Ok(None);
        }
        let error = match self.run_validated(&trials[0]) {
            Ok(output) => return Ok(Some(output)),
            Err(error) => error,
        };
        // An encrypted switch can decide which constraints apply.
        let is_rejected = |stand_ins: &StandIns<'_>| {
            let output = self.run_validated(stand_ins);
            output.is_err_and(|error| self.keep_clear_violations(error).is_some())
        };
        match self.keep_clear_violations(error) {
            Some(error) if trials.get(1).is_none_or(is_rejected) => Err(error),
            _ => Ok(None),
        }
    }

    /// Reduces Helm's error to the violations that cannot be due to a stand-in, if it has any.
    fn keep_clear_violations(&self, error: RenderError) -> Option<RenderError> {
        let RenderError::Renderer(renderer, ProcessError::Failed(message)) = error else {
            return None;
        };
        let mut parts = message.split("- ");
        let heading = parts.next().filter(|heading| heading.contains("schema(s)"))?;
        let is_clear = |violation: &&str| {
            violation.to_lowercase().contains("additional propert")
                || read_violated_key(violation).is_some_and(|key| !self.values.keys.contains(key))
        };
        let mut violations: Vec<&str> = parts.filter(is_clear).map(str::trim_end).collect();
        // Helm lists them in a random order.
        violations.sort_unstable();
        let message = format!("{heading}- {}", violations.join(" - "));
        (!violations.is_empty())
            .then_some(RenderError::Renderer(renderer, ProcessError::Failed(message)))
    }

    fn run_unvalidated(&self, stand_ins: &StandIns<'_>) -> Result<String, RenderError> {
        (self.run_helm)(self.values.fill(stand_ins), false)
    }

    fn run_validated(&self, stand_ins: &StandIns<'_>) -> Result<String, RenderError> {
        (self.run_helm)(self.values.fill(stand_ins), true)
    }
}

/// Returns the last key in `at '/a/b/0': …`, which older versions of Helm write as `a.b.0: …`.
fn read_violated_key(violation: &str) -> Option<&str> {
    let (location, _) = violation.split_once(": ")?;
    let (path, separator) = match location.strip_prefix("at '") {
        Some(pointer) => (pointer.strip_suffix('\'')?, '/'),
        None => (location, '.'),
    };
    let key = path.rsplit(separator).find(|key| key.parse::<usize>().is_err())?;
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_".contains(letter);
    (!key.is_empty() && key.chars().all(is_plain)).then_some(key)
}
