//! Runs a command once for each landscape.

use cpcap_base::progress::Step;
use cpcap_host::{CliError, CliResult, Exit, Io};

use super::LoadedInputs;

/// Fails if there are several landscapes, because `subject` applies to only one.
pub fn require_one_landscape<'n>(
    names: impl Iterator<Item = Option<&'n str>>,
    subject: &str,
) -> CliResult<()> {
    let candidates: Vec<String> =
        names.flatten().map(|name| format!("--landscape {name}")).collect();
    if candidates.len() <= 1 {
        return Ok(());
    }
    Err(CliError::Ambiguous {
        message: format!("{subject} applies to one landscape at a time; select one:"),
        candidates,
    })
}

/// Runs `command` under a heading for each landscape, and returns the highest exit code.
pub fn for_each_landscape(
    landscapes: &[LoadedInputs<'_>],
    io: &mut Io<'_>,
    command: &mut dyn FnMut(&LoadedInputs<'_>, &mut Io<'_>) -> CliResult,
) -> CliResult {
    if let [only] = landscapes {
        return command(only, io);
    }
    let mut worst = Exit::Success;
    for (index, loaded) in landscapes.iter().enumerate() {
        let _step = Step::enter_landscape(loaded.landscape(), index, landscapes.len());
        let separator = if index == 0 { "" } else { "\n" };
        let name = loaded.landscape().unwrap_or_default();
        writeln!(io.stdout, "{separator}# Landscape {name}\n")?;
        io.stdout.flush()?;
        let exit = match command(loaded, io) {
            Ok(exit) => exit,
            Err(error @ CliError::Output(_)) => return Err(error),
            Err(error) => {
                error.report(io);
                Exit::Failure
            }
        };
        worst = std::cmp::max_by_key(worst, exit, |exit| exit.code());
    }
    Ok(worst)
}
