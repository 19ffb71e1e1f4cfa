//! Applies the forecast of the next maintenance window to stored Shoots.

use std::sync::Arc;

use cpcap_analysis::Snapshot;
use cpcap_analysis::forecast::{ForecastSubject, Forecaster};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Settings;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::pool::TextPool;
use cpcap_gardener::apply::{ShootVersions, VersionField};
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::shoot::validation::plan_cleanup;

use crate::defaulting::find_readable_profile;
use crate::object::{MaterializedObjects, MergedRequest};
use crate::store::{BATCH_SIZE, Store};

/// A version field, and the version to which maintenance updates it.
pub(super) type VersionUpdate<'t> = (VersionField<'t>, &'t str);

impl Store<'_> {
    /// Maintains every Shoot once. The controller sends all updates of a Shoot in one request, so
    /// none of them takes effect if admission rejects it.
    pub fn run_maintenance(&mut self) {
        let shoots = self.iter().filter(|(_, object)| object.kind() == ObjectKind::Shoot);
        let ids: Vec<usize> = shoots.map(|(id, _)| id).collect();
        let mut requests = Vec::new();
        self.forecast_updates(&ids, &mut |id, updates| {
            let Some(stored) = self.get(id) else { return };

            let mut updated = stored.clone();
            let mut overlay = stored.overlay_copy();
            for (field, target) in updates {
                overlay.set(field.path(), (*target).into());
                updated.foreign_fields.push(field.managed_path());
            }
            updated.overlay = Some(Arc::new(overlay.clone()));
            let content = updated.content();
            let manifest = content.cursor();
            let deployment = self.sources.deployment();
            overlay.extend(plan_cleanup(
                manifest,
                &Shoot::read(manifest),
                deployment,
                stored.base.find_binding_successor(),
            ));
            updated.overlay = Some(Arc::new(overlay));
            requests.push(MergedRequest::new(id, updated, Some(stored.content())));
        });
        for (request, object) in requests.iter().zip(self.with_defaults(&requests, true)) {
            self.set(request.id, Some(object));
        }
    }

    /// Calls `visit` for each of the given Shoots that the next window would update.
    pub(super) fn forecast_updates(
        &self,
        ids: &[usize],
        visit: &mut dyn FnMut(usize, &[VersionUpdate<'_>]),
    ) {
        for batch in ids.chunks(BATCH_SIZE) {
            let (ids, shoots): (Vec<usize>, _) =
                batch.iter().filter_map(|&id| Some((id, self.get(id)?.content()))).unzip();
            let shoots = MaterializedObjects(shoots);
            let profiles = self.profiles();
            let shoots = shoots.landscape();
            let profiles = profiles.landscape();
            let snapshot =
                Snapshot::new(&shoots, &profiles, self.sources, &self.settings.provider_rules);
            let updates = visit_merged(
                [&snapshot],
                &shoots.items,
                |item| [find_readable_profile(&snapshot, item)],
                |[profile], group| list_updates(group, profile, self.settings, &snapshot.text),
            );
            for (id, updates) in ids.into_iter().zip(updates) {
                if !updates.is_empty() {
                    visit(id, &updates);
                }
            }
        }
    }
}

/// Returns the updates of each of the Shoots of one profile.
fn list_updates<'t>(
    shoots: &[&'t DecodedObject<'t>],
    profile: Option<&EffectiveProfile<'_>>,
    settings: &Settings,
    pool: &'t TextPool,
) -> Vec<Vec<VersionUpdate<'t>>> {
    // Whether the provider's webhook accepts a window depends on `providerConfig`.
    let Some(profile) = profile.filter(|profile| profile.has_readable_provider_config()) else {
        return vec![Vec::new(); shoots.len()];
    };
    let now = settings.now;
    let matcher = profile.matcher(settings.preview);
    let maintenance = Maintenance::new(&matcher);
    let catalog = profile.admission_catalog(&matcher, now);
    let forecaster = Forecaster::new(profile, &maintenance, &catalog, (now, now));
    let forecast = |item: &&'t DecodedObject<'t>| {
        let shoot = &Shoot::read(item.cursor());
        let Some(window) = forecaster.forecast_next_window(ForecastSubject { item, shoot }) else {
            return Vec::new();
        };
        let maintained = window.resulting_cluster();
        ShootVersions::read(item.cursor())
            .fields
            .into_iter()
            .filter_map(|field| Some((field, pool.intern(field.value_in(&maintained)?))))
            .filter(|(field, target)| *field.version != *target)
            .collect()
    };
    shoots.iter().map(forecast).collect()
}
