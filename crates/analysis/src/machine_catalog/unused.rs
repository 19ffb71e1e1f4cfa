//! Finds the columns and values of CSV catalogs, and the keys of `catalog-capabilities`, that match
//! nothing in the profiles.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::config::file::{ConfigProblem, ConfiguredMapping};
use cpcap_base::hardware_words::FEATURES;
use cpcap_base::machine_catalog::{CapabilityColumn, MachineCatalog};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_gardener::hardware::{
    HardwareIndex, ListedValue, Size, has_mostly_unknown_cells, read_listed_value,
};

use crate::messages::{closest_match, pluralize, quoted, suggest_alternatives};

/// The other columns of `gcloud compute machine-types list` and `openstack flavor list`, and one of Azure.
const CLI_COLUMNS: [&str; 21] = [
    "creation_timestamp",
    "deprecated",
    "description",
    "disk",
    "ephemeral",
    "guest_accelerator_type",
    "id",
    "image_space_gb",
    "is public",
    "is_shared_cpu",
    "kind",
    "maximum_persistent_disks",
    "maximum_persistent_disks_size_gb",
    "premiumio",
    "properties",
    "rxtx factor",
    "self_link",
    "shared_cpu",
    "state",
    "swap",
    "zone",
];

pub(super) const MAX_PROBLEMS_PER_COLUMN: usize = 10;

/// A part of a catalog that is ignored.
#[derive(Clone, Debug)]
pub struct CatalogProblem {
    pub file: String,
    pub line: u64,
    pub message: String,
}

/// The capabilities that the profiles define, and what they read from the catalogs.
#[derive(Clone, Debug, Default)]
pub struct CapabilityUsage {
    definitions: BTreeMap<String, BTreeSet<String>>,
    /// The values that capabilities stand for, by the names of a catalog and of its feature.
    meanings: BTreeMap<(String, String), BTreeSet<String>>,
}

impl CapabilityUsage {
    pub(super) fn add_definitions(&mut self, profile: &CloudProfile<'_>) {
        for definition in profile.machine_capabilities.iter() {
            let values = definition.values.iter().map(|value| value.value.to_owned());
            self.definitions.entry((*definition.name).to_owned()).or_default().extend(values);
        }
    }

    pub(super) fn add_mappings(&mut self, index: &HardwareIndex<'_>) {
        for catalog in &index.catalogs {
            for mapping in &index.mappings {
                let key = (catalog.name.clone(), mapping.feature.clone());
                let values = mapping.values.iter().map(|(_, meaning)| meaning.clone());
                self.meanings.entry(key).or_default().extend(values);
            }
        }
    }

    /// Unless the run `is_complete`, another profile may use a column, so only typos are reported.
    pub(super) fn check_column(
        &self,
        catalog: &MachineCatalog,
        column: &CapabilityColumn,
        is_complete: bool,
    ) -> Vec<CatalogProblem> {
        let meanings = self.meanings.get(&(catalog.name.clone(), column.name.clone()));
        let is_read = meanings.is_some() || FEATURES.iter().any(|known| known.name == column.name);
        let meanings = Vec::from_iter(meanings.into_iter().flatten().map(String::as_str));
        let message = if !is_read {
            self.describe_unused_column(&column.name, is_complete)
        } else if has_mostly_unknown_cells(catalog, &column.name, &meanings) {
            describe_unknown_column(column, &meanings)
        } else {
            return check_values(catalog, column, &meanings);
        };
        let file = catalog.name.clone();
        Vec::from_iter(message.map(|message| CatalogProblem { file, line: column.line, message }))
    }

    fn describe_unused_column(&self, name: &str, is_complete: bool) -> Option<String> {
        if CLI_COLUMNS.iter().any(|known| known.eq_ignore_ascii_case(name)) {
            return None;
        }
        let headings = self.definitions.keys().map(String::as_str);
        let headings = headings.chain(FEATURES.map(|feature| feature.name));
        let advice = match closest_match(name, headings.chain(Size::ALL.map(Size::field))) {
            Some(intended) => format!("did you mean {}?", quoted(intended)),
            None if is_complete => "rename or remove it".to_owned(),
            None => return None,
        };
        Some(format!(
            "the column {} is ignored, because it matches no size or capability; {advice}",
            quoted(name)
        ))
    }

    /// Unless the run `is_complete`, another profile may use a key, so only typos are reported.
    pub fn check_setting(
        &self,
        setting: &ConfiguredMapping,
        is_complete: bool,
    ) -> Vec<ConfigProblem> {
        let capability = &setting.mapping.capability;
        let field = format!("catalog-capabilities.{capability}");
        let check = |key: &str, span, known: &BTreeSet<&str>, noun: &str, plural: &str| {
            let is_typo = || closest_match(key, known.iter().copied()).is_some();
            (!known.contains(key) && (is_complete || is_typo())).then(|| ConfigProblem {
                span,
                field: field.clone(),
                message: format!(
                    "{} is ignored, because no profile defines this {noun}{}",
                    quoted(key),
                    suggest_alternatives(key, plural, known)
                ),
                help: None,
            })
        };
        let Some(defined) = self.definitions.get(capability) else {
            let names = self.definitions.keys().map(String::as_str).collect();
            return Vec::from_iter(check(
                capability,
                setting.span,
                &names,
                "capability",
                "capabilities",
            ));
        };
        let defined = defined.iter().map(String::as_str).collect();
        let keys = setting.mapping.values.iter().zip(&setting.value_spans);
        keys.filter_map(|((key, _), span)| check(key, *span, &defined, "value", "values")).collect()
    }
}

fn describe_unknown_column(column: &CapabilityColumn, meanings: &[&str]) -> Option<String> {
    let example = column
        .values
        .iter()
        .find(|listed| !read_listed_value(&listed.value, &column.name, meanings).is_understood())?;
    Some(format!(
        "the column {} is ignored, because most of its cells have a value that no profile \
         defines, such as {} in line {}{}",
        quoted(&column.name),
        quoted(&example.value),
        example.first_line,
        suggest_alternatives(&example.value, "values", &meanings.iter().copied().collect())
    ))
}

fn check_values(
    catalog: &MachineCatalog,
    column: &CapabilityColumn,
    meanings: &[&str],
) -> Vec<CatalogProblem> {
    let name = quoted(&column.name);
    let problems = column.values.iter().filter_map(|listed| {
        let mut subject = format!("{} in the column {name}", quoted(&listed.value));
        if listed.count > 1 {
            subject += &format!(" (also in {})", pluralize(listed.count - 1, "later row"));
        }
        let message = match read_listed_value(&listed.value, &column.name, meanings) {
            ListedValue::Known => return None,
            ListedValue::Misspelled(intended) => format!(
                "{subject} looks misspelled, so its cell is ignored; did you mean {}?",
                quoted(intended)
            ),
            ListedValue::OtherModel => format!(
                "{subject} is ignored, because no profile defines this value{}",
                suggest_alternatives(&listed.value, "values", &meanings.iter().copied().collect())
            ),
            ListedValue::Undefined => format!(
                "{subject} is not defined by any profile, so its cell is ignored{}",
                suggest_alternatives(&listed.value, "values", &meanings.iter().copied().collect())
            ),
        };
        let file = catalog.name.clone();
        Some((CatalogProblem { file, line: listed.first_line, message }, listed.count))
    });
    let mut problems: Vec<_> = problems.collect();
    // `Gen1 & 2` is one mistake.
    problems.dedup_by_key(|(problem, count)| (problem.line, *count));
    let mut problems: Vec<_> = problems.into_iter().map(|(problem, _)| problem).collect();
    let omitted = problems.len().saturating_sub(MAX_PROBLEMS_PER_COLUMN);
    if omitted > 1 {
        problems.truncate(MAX_PROBLEMS_PER_COLUMN + 1);
        problems[MAX_PROBLEMS_PER_COLUMN].message =
            format!("{omitted} more values in the column {name} are ignored, from this line on");
    }
    problems
}
