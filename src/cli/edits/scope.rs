//! Keeps an edit from reaching further than the command has looked, and says how far it reaches.

use cpcap_analysis::messages;
use cpcap_host::Exit;
use cpcap_input::runner::LoadedInputs;

use super::resolution::LandscapeEdits;
use super::{EditCommand, PendingEdits};

impl EditCommand {
    /// Blocks an edit if a path could not be read, or if a landscape that is not selected has the file.
    pub(super) fn block_unseen_effects(
        &self,
        loaded: &LoadedInputs<'_>,
        edits: &mut PendingEdits,
    ) -> Exit {
        if edits.descriptions.is_empty() || self.force {
            return Exit::Success;
        }
        if !loaded.failures.is_empty() && !edits.is_blocked {
            edits.is_blocked = true;
            edits.warn("an input was not read, and may have Shoots that this edit affects".into());
            edits.add_detail(
                "help: correct that input, remove it from the command, or add it to `exclude`",
            );
        }
        let shared =
            edits.files(false).find_map(|file| loaded.other_landscapes.get_key_value(&file));
        if let Some((file, landscape)) = shared {
            let name = loaded.sources.get(*file).name();
            edits.is_blocked = true;
            edits.warn(format!("editing {name} would also change landscape `{landscape}`"));
            edits.add_detail(
                "help: to change all that share the file, omit --landscape, and pass their \
                 directories or no path",
            );
            return Exit::Failure;
        }
        Exit::Success
    }
}

/// Adds the landscapes in which an edit takes effect, if the repository has several.
pub(super) fn name_landscapes(description: &str, plans: &[LandscapeEdits<'_>]) -> String {
    let has_edit = |(_, edits): &&LandscapeEdits<'_>| {
        edits.descriptions.values().flatten().any(|planned| planned == description)
    };
    let names: Vec<&str> =
        plans.iter().filter(has_edit).filter_map(|(loaded, _)| loaded.landscape()).collect();
    // Discovery names a landscape only if it finds several.
    if names.is_empty() || plans[0].0.reader.landscapes().len() == 1 {
        return description.to_owned();
    }
    let plural = if names.len() == 1 { "" } else { "s" };
    format!("landscape{plural} {}: {description}", messages::quoted_list(names))
}
