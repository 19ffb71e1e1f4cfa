//! Reads the landscape that precedes the edited one in `check.promotion-order`.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::STDIN;
use cpcap_base::source::Sources;
use cpcap_host::Io;
use cpcap_input::flags::{InputArgs, StoredArgs};
use cpcap_input::runner::{InputRequest, LoadedInputs, Loader};

use crate::cli::edits::landscape_policy;

pub(super) struct StageFiles {
    pub name: String,
    pub sources: Sources,
    pub manifests: Vec<InputFile>,
}

impl StageFiles {
    /// Returns the texts that the manifests are rendered from.
    pub(super) fn list_source_texts(&self) -> Vec<String> {
        let sources = &self.sources;
        let inputs =
            self.manifests.iter().filter_map(|input| sources.get(input.file).rendered_from());
        let files: BTreeSet<_> = inputs.flatten().collect();
        files.into_iter().map(|file| sources.get(*file).text().to_owned()).collect()
    }
}

/// Reads only the manifests, so no access to that landscape's cluster is needed.
pub(super) fn read_previous_stage(
    options: &InputArgs,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> Option<StageFiles> {
    let stages = &landscape_policy(loaded).policy.promotion_order;
    let position = stages.iter().position(|stage| Some(stage.as_str()) == loaded.landscape())?;
    let name = stages[..position].last()?.as_str().to_owned();
    let mut options = InputArgs { stored: StoredArgs::default(), ..options.clone() };
    STDIN.clone_into(&mut options.stdin_filename);
    options.landscapes.landscape = Some(name.clone());
    let request = InputRequest::new(&options, &[]);
    match Loader::new(&request, io).and_then(|loader| loader.read_landscapes(io)) {
        Ok(landscapes) => {
            let stage = landscapes?.pop()?;
            Some(StageFiles { name, sources: stage.sources, manifests: stage.primary })
        }
        Err(error) => {
            io.complain(&format!(
                "warning: cannot copy image references from landscape `{name}`: {error}"
            ));
            None
        }
    }
}
