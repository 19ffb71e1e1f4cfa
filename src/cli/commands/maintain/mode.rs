//! Decides what `cpcap maintain` forecasts.

use cpcap_analysis::landscape::Landscape;
use cpcap_host::{CliResult, Io};
use cpcap_input::input_errors;
use cpcap_input::reader::InputReader;
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};

use super::args::MaintainArgs;

/// What the command does for one landscape.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MaintainMode {
    /// Simulates the maintenance windows of its Shoots.
    Shoots,
    /// Checks the upgrade paths of its profiles.
    Profiles,
    /// Skips it: it has no Shoots to summarize, but another landscape may.
    Skip,
}

impl MaintainMode {
    pub(super) fn select(
        args: &MaintainArgs,
        request: &InputRequest<'_>,
        loaded: &LoadedInputs<'_>,
        input: &Landscape<'_>,
    ) -> Self {
        let is_one_of_several = request.per_landscape
            && args.input.landscapes.landscape.is_none()
            && loaded.landscape().is_some();
        if request.subject == CommandSubject::Shoots && !lacks_shoots(args, input) {
            Self::Shoots
        } else if args.is_summary() && is_one_of_several {
            Self::Skip
        } else {
            Self::Profiles
        }
    }
}

/// `--profile` on its own asks about the profile, unless there is an export with its Shoots.
pub(super) fn select_subject(args: &MaintainArgs, io: &mut Io<'_>) -> CliResult<CommandSubject> {
    if !args.has_only_profiles() {
        return Ok(CommandSubject::Shoots);
    }
    let reader = InputReader::new(&args.input, &args.context.with, io)?;
    let has_export = reader.exports().paths().iter().any(|path| path.exists());
    Ok(if has_export { CommandSubject::Shoots } else { CommandSubject::Profiles })
}

/// Returns whether the input has profiles, but no Shoots to forecast.
fn lacks_shoots(args: &MaintainArgs, landscape: &Landscape<'_>) -> bool {
    !args.shoots.is_set()
        && !landscape.items.is_empty()
        && landscape.items.iter().all(|item| item.body.profile().is_some())
        && input_errors::files_with_syntax_problems(&[landscape]).is_empty()
}
