//! Runs a maintenance window on stored Shoots.

use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::base::model::object::ObjectKind;
use crate::base::model::shoot::Shoot;
use crate::check::apply::admission::is_rejection;
use crate::check::apply::defaulting::readable_profile;
use crate::check::apply::object::{MaterializedObjects, MergedRequest};
use crate::check::apply::store::{BATCH_SIZE, Store};
use crate::check::lint;
use crate::gardener::apply::{ShootVersions, VersionField};
use crate::gardener::maintenance::Cluster;
use crate::gardener::shoot::validation::plan_cleanup;

/// A version field, and the version to which maintenance updates it.
pub(super) type VersionUpdate<'t> = (VersionField<'t>, &'t str);

impl Store<'_> {
    /// Maintains every Shoot once. The controller sends all updates of a Shoot in one request, so
    /// none of them takes effect if admission rejects it.
    pub fn run_maintenance(&mut self) {
        let shoots = self
            .iter()
            .filter(|(_, object)| object.kind() == ObjectKind::Shoot);
        let ids: Vec<usize> = shoots.map(|(id, _)| id).collect();
        let mut requests = Vec::new();
        self.plan_maintenance(&ids, &mut |id, updates| {
            let Some(stored) = self.get(id) else { return };

            let (mut updated, mut overlay) = (stored.clone(), stored.overlay_copy());
            for (field, target) in updates {
                overlay.set(field.path(), (*target).into());
                updated.foreign_fields.push(field.managed_path());
            }
            updated.overlay = Some(Arc::new(overlay.clone()));
            let content = updated.content();
            let (manifest, deployment) = (content.cursor(), self.sources.deployment());
            overlay.extend(plan_cleanup(manifest, &Shoot::read(manifest), deployment));
            updated.overlay = Some(Arc::new(overlay));
            requests.push(MergedRequest::new(id, updated, Some(stored.content())));
        });
        let findings = self.validate(&requests.iter().collect::<Vec<_>>());
        let defaulted = self.with_defaults(&requests, true);
        for ((request, object), findings) in requests.iter().zip(defaulted).zip(findings) {
            if !findings.iter().any(is_rejection) {
                self.set(request.id, Some(object));
            }
        }
    }

    /// Calls `visit` for each of the given Shoots that the next window would update.
    pub(super) fn plan_maintenance(
        &self,
        ids: &[usize],
        visit: &mut dyn FnMut(usize, &[VersionUpdate<'_>]),
    ) {
        for batch in ids.chunks(BATCH_SIZE) {
            let (ids, shoots): (Vec<usize>, _) = batch
                .iter()
                .filter_map(|&id| Some((id, self.get(id)?.content())))
                .unzip();
            let (shoots, profiles) = (MaterializedObjects(shoots), self.profiles());
            let (shoots, profiles) = (shoots.landscape(), profiles.landscape());
            let snapshot = Snapshot::new(
                &shoots,
                &profiles,
                self.sources,
                &self.settings.provider_rules,
            );
            let matchers = snapshot.referred().matchers(self.settings.preview);
            let planners = lint::build_planners(&matchers, self.settings.now);
            for (id, shoot) in ids.into_iter().zip(&shoots.items) {
                let Some(planner) =
                    readable_profile(&snapshot, shoot).and_then(|index| planners.get(&index))
                else {
                    continue;
                };
                let cluster = Cluster::new(&Shoot::read(shoot.cursor()));
                let maintained = cluster.after(&planner.of(&cluster));
                let updates: Vec<_> = ShootVersions::read(shoot.cursor())
                    .fields
                    .into_iter()
                    .filter_map(|field| Some((field, field.value_in(&maintained)?)))
                    .filter(|(field, target)| *field.version != *target)
                    .collect();
                if !updates.is_empty() {
                    visit(id, &updates);
                }
            }
        }
    }
}
