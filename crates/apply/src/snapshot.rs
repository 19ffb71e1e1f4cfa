//! Applies the manifests of a snapshot to their stored objects, for `resolve` and `report`.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::pairing::StoredObjects;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::model::object::ObjectKind;
use cpcap_linter::lint::{LintOutcome, LintedUpdate, lint_snapshot};

use crate::object::MaterializedObjects;
use crate::update::{replace_rejections, simulate_update};

/// The stored objects that have a manifest in a snapshot.
pub struct StoredForms<'a> {
    objects: Vec<DecodedObject<'a>>,
    /// Empty, because a snapshot has no old revision.
    pairs: StoredObjects<'a>,
}

/// The result of applying the input of a snapshot.
pub struct AppliedSnapshot<'a> {
    /// The findings of `lint`, with the API server's rejections of the updates.
    pub outcome: LintOutcome,
    /// The Shoots that the manifests of stored Shoots ask for, even if they are rejected.
    pub shoots: MaterializedObjects<'a>,
}

impl<'a> StoredForms<'a> {
    /// There are none if the settings simulate a create.
    pub fn new(snapshot: &Snapshot<'a>, settings: &Settings) -> Self {
        let forms = snapshot.other_forms().filter(|form| {
            settings.operation == Operation::Update && form.is_stored_state(snapshot.sources)
        });
        Self {
            objects: forms.map(|form| form.with_content(None)).collect(),
            pairs: StoredObjects::default(),
        }
    }

    /// Lints the input of `snapshot`, and applies its manifests.
    pub fn apply<'s>(
        &'s self,
        snapshot: &Snapshot<'a>,
        settings: &'s Settings,
    ) -> AppliedSnapshot<'s> {
        let update = LintedUpdate {
            input: snapshot.input,
            context: snapshot.context,
            old: Landscape::empty(),
            pairs: &self.pairs,
            exports: &self.objects,
        };
        let simulation = (!self.objects.is_empty())
            .then(|| simulate_update(&update, snapshot.sources, settings));
        let shoots = simulation.as_ref().map(|simulation| {
            let mut requests: Vec<_> =
                simulation.objects.iter().map(|object| object.request).collect();
            requests.retain(|request| {
                request.kind() == ObjectKind::Shoot && simulation.export(request.id).is_some()
            });
            simulation.defaulted(&requests)
        });
        let outcome = lint_snapshot(snapshot, settings, |findings| {
            if let Some(simulation) = simulation {
                replace_rejections(simulation, findings);
            }
        });
        AppliedSnapshot { outcome, shoots: shoots.unwrap_or_default() }
    }
}
