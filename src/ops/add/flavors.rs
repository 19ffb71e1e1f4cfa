//! Groups machine types by the flavor that a new version selects for them.

use crate::analysis::landscape::Item;
use crate::analysis::messages;
use crate::analysis::resolution::parents::Parents;
use crate::analysis::resolution::usable::Usable;
use crate::analysis::uses::Key;
use crate::base::source::Sources;
use crate::gardener::capability::Selected;
use crate::gardener::matching::{Matcher, Verdict};

/// The machine types that select the same flavor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Winner {
    /// The flavor's index. Has several entries if ambiguous, and none in the legacy format.
    pub flavors: Vec<usize>,
    /// Their capabilities, or the architecture in the legacy format.
    pub of: Vec<String>,
    /// Whether the version is compatible with these machine types.
    pub fits: bool,
    pub machine_types: Vec<String>,
}

pub(super) fn winners(
    item: &Item<'_>,
    parents: &Parents<'_>,
    entry: Key<'_>,
    sources: &Sources,
) -> Vec<Winner> {
    let Some(Ok(usable)) = Usable::new(item, parents, sources) else {
        return Vec::new();
    };
    let matcher = Matcher::new(&usable.profile);
    let Some(version) = matcher.versions().iter().find(|candidate| {
        *candidate.image.name == entry.image && *candidate.version.version() == entry.name
    }) else {
        return Vec::new();
    };
    let mut found: Vec<Winner> = Vec::new();
    for machine in matcher.machines() {
        let fits = matcher.verdict(machine, version) == Verdict::Fits;
        let flavors = match &matcher.answer(machine, version).selected {
            Selected::One(one) if fits => vec![*one],
            Selected::Ambiguous(tied) if fits => tied.clone(),
            _ => Vec::new(),
        };
        let name = (*machine.machine_type.name).to_owned();
        let labels: Vec<String> = if flavors.is_empty() && fits {
            machine
                .architecture
                .into_iter()
                .map(str::to_owned)
                .collect()
        } else {
            let all = &version.version.capability_flavors;
            let capabilities = flavors.iter().filter_map(|at| all.get(*at));
            capabilities
                .map(|flavor| messages::capabilities(&flavor.capabilities))
                .collect()
        };
        match found
            .iter_mut()
            .find(|known| (&known.flavors, &known.of, known.fits) == (&flavors, &labels, fits))
        {
            Some(known) => known.machine_types.push(name),
            None => found.push(Winner {
                flavors,
                of: labels,
                fits,
                machine_types: vec![name],
            }),
        }
    }
    found.sort_by(|a, b| (!a.fits, &a.flavors).cmp(&(!b.fits, &b.flavors)));
    found
}
