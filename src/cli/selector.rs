//! `--selector`: selects machine types by capability.

use std::collections::BTreeSet;

use clap::Args;
use cpcap_analysis::Snapshot;
use cpcap_analysis::messages::{quoted, suggest_alternatives};
use cpcap_gardener::capability::{ARCHITECTURE, Vocabulary};
use cpcap_gardener::matching::{CapabilityRequirement, CapabilitySelector};
use cpcap_host::{CliError, CliResult};

// Shared by `match`, `table` and `retire`.
#[derive(Debug, Args)]
pub(super) struct SelectorArgs {
    /// Select machine types by capability.
    ///
    /// NAME=VALUE selects those that support the value, NAME!=VALUE those that do not, and !NAME
    /// those that omit the capability, and so claim every value. Commas combine requirements.
    #[arg(long, short = 'l', value_name = "SELECTOR", value_delimiter = ',', value_parser = CapabilityRequirement::parse)]
    selector: Vec<CapabilityRequirement>,
}

impl SelectorArgs {
    pub(crate) fn is_set(&self) -> bool {
        !self.selector.is_empty()
    }

    pub(crate) fn to_selector(&self) -> CapabilitySelector {
        CapabilitySelector(self.selector.clone())
    }

    /// Fails if no profile defines a capability or value of the selector.
    pub(crate) fn require_defined(&self, snapshot: &Snapshot<'_>) -> CliResult<()> {
        if !self.is_set() {
            return Ok(());
        }
        let profiles = snapshot.objects().iter().filter_map(|item| item.body.profile());
        let vocabularies: Vec<_> =
            profiles.map(|profile| Vocabulary::new(&profile.machine_capabilities)).collect();
        let mut problems = self.selector.iter();
        match problems.find_map(|requirement| describe_undefined(requirement, &vocabularies)) {
            Some(problem) if !vocabularies.is_empty() => {
                Err(CliError::input(format!("--selector: {problem}")))
            }
            _ => Ok(()),
        }
    }
}

fn describe_undefined(
    requirement: &CapabilityRequirement,
    vocabularies: &[Vocabulary<'_>],
) -> Option<String> {
    let capability = requirement.capability.as_str();
    let defined = vocabularies.iter().filter_map(|own| requirement.list_defined_values(own));
    let values: BTreeSet<&str> = defined.flatten().collect();
    if values.is_empty() {
        let definitions = vocabularies.iter().flat_map(Vocabulary::definitions);
        let names = definitions.map(|definition| *definition.name).chain([ARCHITECTURE]).collect();
        let hint = suggest_alternatives(capability, "capabilities", &names);
        return Some(format!("unknown capability {}{hint}", quoted(capability)));
    }
    let value = requirement.value.as_deref().filter(|value| !values.contains(value))?;
    let hint = suggest_alternatives(value, "values", &values);
    Some(format!("unknown value {} of capability {}{hint}", quoted(value), quoted(capability)))
}
