//! `cpcap schema`: prints a JSON Schema.

pub(in crate::cli) mod args;

use clap::ValueEnum;
use cpcap_base::config::baseline::BaselineFile;
use cpcap_base::config::file::Schema;
use cpcap_host::{CliResult, Exit, Io};
use cpcap_linter::rules;
use cpcap_output::findings::JsonReport;
use cpcap_output::{schemas, views};
use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, Transform};

use args::{OutputSchema, SchemaArgs};

pub(in crate::cli) fn run(args: &SchemaArgs, io: &mut Io<'_>) -> CliResult {
    let name = args.of.to_lowercase();
    let Ok(output) = OutputSchema::from_str(&name, true) else {
        serde_json::to_writer_pretty(&mut *io.stdout, &schemas::find(&name))?;
        writeln!(io.stdout)?;
        return Ok(Exit::Success);
    };
    // Describe the serialised form, in which skipped fields are optional.
    let generator = SchemaSettings::draft2020_12().for_serialize().into_generator();
    let mut schema = match output {
        OutputSchema::Lint => generator.into_root_schema_for::<JsonReport<'static>>(),
        OutputSchema::Match => {
            generator.into_root_schema_for::<views::match_::MatchReport<'static>>()
        }
        OutputSchema::Verbs => {
            generator.into_root_schema_for::<views::verbs::VerbsReport<'static>>()
        }
        OutputSchema::Uses => generator.into_root_schema_for::<views::uses::UsesReport<'static>>(),
        OutputSchema::Check => generator.into_root_schema_for::<views::check::CheckJson<'static>>(),
        OutputSchema::Diff => generator.into_root_schema_for::<views::diff::DiffReport<'static>>(),
        OutputSchema::Maintain => {
            generator.into_root_schema_for::<views::maintain::MaintainJson<'static>>()
        }
        OutputSchema::MaintainSummary => {
            generator.into_root_schema_for::<views::maintain::MaintenanceSummary<'static>>()
        }
        OutputSchema::Migrate => {
            generator.into_root_schema_for::<views::migrate::MigrateReport<'static>>()
        }
        OutputSchema::Retire => {
            generator.into_root_schema_for::<views::retire::RetireReport<'static>>()
        }
        OutputSchema::RetireCapability => {
            generator.into_root_schema_for::<views::retire::capability::CapabilityReport<'static>>()
        }
        OutputSchema::AddMachineType => generator
            .into_root_schema_for::<views::new_machine_types::NewMachineTypesReport<'static>>(),
        OutputSchema::Add => generator.into_root_schema_for::<views::add::AddReport<'static>>(),
        OutputSchema::Resolve => {
            generator.into_root_schema_for::<views::resolve::ResolveReport<'static>>()
        }
        OutputSchema::Rules => generator.into_root_schema_for::<views::rules::RuleList<'static>>(),
        OutputSchema::Baseline => generator.into_root_schema_for::<BaselineFile>(),
        OutputSchema::Config => config_schema(),
        // The settings use the configuration file's schema, in which most keys are optional.
        OutputSchema::Settings => {
            let generator = SchemaSettings::draft2020_12().into_generator();
            generator.into_root_schema_for::<views::config::SettingsReport<'static>>()
        }
        OutputSchema::Table => generator.into_root_schema_for::<views::table::Tables<'static>>(),
    };
    RecursiveTransform(unwrap_description).transform(&mut schema);
    serde_json::to_writer_pretty(&mut *io.stdout, &schema)?;
    writeln!(io.stdout)?;
    Ok(Exit::Success)
}

/// Removes the line breaks that descriptions inherit from doc comments.
fn unwrap_description(schema: &mut schemars::Schema) {
    if let Some(serde_json::Value::String(text)) = schema.get_mut("description") {
        let paragraphs: Vec<String> =
            text.split("\n\n").map(|paragraph| paragraph.replace('\n', " ")).collect();
        *text = paragraphs.join("\n\n");
    }
}

/// The schema of the configuration file, with the names of all rules and groups.
fn config_schema() -> schemars::Schema {
    let mut schema =
        SchemaSettings::draft2020_12().into_generator().into_root_schema_for::<Schema>();
    let mut names: Vec<&str> =
        rules::all().flat_map(|rule| [rule.name, rule.group()]).chain(["all"]).collect();
    names.sort_unstable();
    names.dedup();
    let selector = serde_json::json!({"enum": names});
    if let Some(definitions) = schema.get_mut("$defs").and_then(serde_json::Value::as_object_mut) {
        if let Some(selectors) = definitions.get_mut("Selectors") {
            selectors["anyOf"] = serde_json::json!([{"$ref": "#/$defs/Selector"}, {"type": "array", "items": {"$ref": "#/$defs/Selector"}}]);
        }
        definitions.insert("Selector".to_owned(), selector);
        if let Some(overrides) = definitions.get_mut("Override") {
            overrides["properties"]["severity"]["propertyNames"] =
                serde_json::json!({"$ref": "#/$defs/Selector"});
        }
    }
    if let Some(severity) =
        schema.get_mut("properties").and_then(|properties| properties.get_mut("severity"))
    {
        severity["propertyNames"] = serde_json::json!({"$ref": "#/$defs/Selector"});
    }
    schema
}
