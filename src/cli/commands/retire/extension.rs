//! `cpcap retire --notice` for a version that a project inherits.

use cpcap_analysis::uses::EntryKey;
use cpcap_base::model::time::Time;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::LoadedInputs;
use cpcap_ops::editing::{EditInputs, EditTarget};
use cpcap_ops::retire::plan_extension;
use cpcap_output::views::retire::extension::ExtensionView;

use super::args::{RetireArgs, RetireFormat};
use super::render_document;
use crate::cli::edits::PendingEdits;

/// Records the override. Returns whether that completes the command. The data formats go on to
/// describe the version with its new date.
pub(super) fn extend_version(
    args: &RetireArgs,
    (project, entry): (&EditTarget, EntryKey<'_>),
    date: Time,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &Io<'_>,
) -> CliResult<bool> {
    let inputs =
        EditInputs { sources: &loaded.sources, inputs: &loaded.all(), asked: loaded.primary.len() };
    let extension = plan_extension(inputs, project, entry, date, &loaded.settings);
    let Some(extension) = extension.map_err(CliError::operation)? else { return Ok(false) };
    let view = ExtensionView { entry, extension: &extension, expand: args.expand };
    edits.record(project.file, &extension.text, vec![view.describe_edit()]);
    if matches!(args.format, RetireFormat::Json | RetireFormat::Csv) || args.group_by.is_some() {
        return Ok(false);
    }
    view.list_remarks().into_iter().for_each(|remark| edits.warn(remark));
    edits.reports.push(render_document(args, view.document(), io));
    Ok(true)
}
