//! `cpcap add machine-type`: adds machine types from a catalog.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::parse_files;
use cpcap_analysis::uses::EntryKind;
use cpcap_base::source::Sources;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::LoadedInputs;
use cpcap_ops::add::machine_types::{MachineTypeAddition, MachineTypeRequest, add_machine_types};
use cpcap_ops::editing::{EditInputs, ProfileChoice};
use cpcap_output::json;
use cpcap_output::views::new_machine_types::{self, NewMachineTypesReport};

use super::args::{AddArgs, AddFormat};
use crate::cli::edits::PendingEdits;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::shoots;

/// Fails for an option that only applies to versions.
pub(super) fn reject_version_options(args: &AddArgs) -> CliResult<()> {
    let options = [
        ("--artifacts", !args.artifacts.is_empty()),
        ("--deprecate-previous", args.deprecate_previous),
        ("--classification", args.classification.is_some()),
    ];
    match options.into_iter().find(|(_, is_set)| *is_set) {
        Some((option, _)) => {
            Err(CliError::usage(format!("{option} does not apply to machine types")))
        }
        None => Ok(()),
    }
}

pub(super) fn add_to_landscape(
    args: &AddArgs,
    name: &str,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &mut Io<'_>,
) -> CliResult {
    let pattern = NamePattern::new(name).map_err(|error| CliError::usage(error.to_string()))?;
    let is_incomplete = check_before_editing(AnalysisCommand::Add, loaded, io);
    let request = MachineTypeRequest {
        name,
        pattern: &pattern,
        like: args.like.as_deref(),
        profiles: ProfileChoice {
            name: args.profile_name.as_deref().or(loaded.selection.single_name()),
            is_selected: &|item| loaded.selection.includes(item),
            edits_all: args.all_profiles || loaded.has_variants_of_one_profile(),
        },
    };
    let inputs =
        EditInputs { sources: &loaded.sources, inputs: &loaded.all(), asked: loaded.primary.len() };
    let (additions, texts) =
        add_machine_types(inputs, request, &loaded.settings).map_err(CliError::operation)?;
    for addition in &additions {
        let document = new_machine_types::build_document(addition, args.expand);
        match args.format {
            AddFormat::Table => {
                edits.reports.push(io.render(document, args.display.quiet, args.display.color));
            }
            AddFormat::Markdown => {
                edits.reports.push(document.quiet(args.display.quiet).markdown());
            }
            AddFormat::Json => {}
        }
        if !addition.added.is_empty() {
            let description = new_machine_types::describe_edit(addition);
            edits.record_shared(addition.file_id, &texts[&addition.file_id], vec![description]);
            edits.mark_draft(&addition.missing_entries, EntryKind::MachineType);
        }
        let prefix =
            if additions.len() > 1 { format!("{}: ", addition.profile) } else { String::new() };
        for remark in new_machine_types::list_remarks(addition) {
            edits.warn(format!("{prefix}{remark}"));
        }
    }
    if args.format == AddFormat::Json {
        edits.reports.push(json::to_pretty_string(&NewMachineTypesReport::new(&additions))?);
    }
    record_catalogs(loaded, &edits.sources);
    let fails = additions.iter().any(MachineTypeAddition::fails) && !args.force;
    if fails {
        edits.warn("help: to add such a machine type anyway, use --write --force".to_owned());
    }
    // An unreadable file may contain one of the profiles.
    edits.is_blocked = fails || args.all_profiles && (is_incomplete || !loaded.failures.is_empty());
    Ok(shoots::exit_code(!is_incomplete, fails))
}

/// Records the edited profiles, so that the warnings about the catalogs are printed as in `lint`.
fn record_catalogs(loaded: &LoadedInputs<'_>, sources: &Sources) {
    let files = parse_files(sources, &loaded.current_files());
    let manifests = Manifests::new(&files, &[]);
    loaded.record_catalog_use(&manifests.snapshot(sources, &loaded.settings.provider_rules));
}
